"""Measures of applications, the GitOps repository, and the share of workloads that it manages."""

from collections.abc import Callable

from msgspec.structs import replace

from kubefolio.facts.base import Missing, NotReadError, Partial, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import known_gitops_applications
from kubefolio.measures.base import Bounds, Measure, Value, Windowed, share
from kubefolio.model.applications import (
    Application,
    applications,
    is_switched_off,
    list_apart,
    list_counted_for_exposure,
    list_exposed_apart,
    may_have_dead_end,
)
from kubefolio.model.declared import check_unread
from kubefolio.model.exposure import NO_ANSWER, can_rule_out_internet, find_public_doubt
from kubefolio.model.ownership import find_managed_workloads, list_orphans
from kubefolio.model.status.other_workloads import list_other_failures
from kubefolio.model.verdict import NotKnown, Verdict
from kubefolio.support.language import tr, tr_known, trn

RULE = (
    "Deployments, StatefulSets, DaemonSets, Rollouts, CronJobs and Jobs, without those that an operator or another "
    "controller creates, and those that come with the distribution."
)
OBJECT_RULE = (
    "Services, routes, Gateways, network policies, volume claims, disruption budgets, autoscalers and quotas, "
    "without those of operators and of the distribution."
)

BY_CONTROLLER = ("synced", "out_of_sync", "automated")
"""Only Argo CD and Flux tell these."""
_Test = Callable[[Application], bool]


def _applications(suffix: str, title: str, definition: str, holds: _Test, *, counts_apart: bool = False) -> Measure:
    """Return a measure that counts applications; Git alone only tells their total.

    A count of failures also `counts_apart`: the units that run nothing, which would otherwise be in no number.
    """

    def count(facts: FactSet) -> Value | Windowed:
        everything = applications(facts)
        if counts_apart:
            everything += tuple(filter(holds, list_apart(facts)))
        is_seen = any(application.gitops or application.workloads for application in everything)
        if suffix != "total" and not is_seen and isinstance(facts.deployments.value, Missing):
            return facts.deployments.value
        if is_seen and suffix in BY_CONTROLLER:
            known_gitops_applications(facts)  # else nobody could say it
        if suffix in ("healthy", "degraded"):
            _check_known(facts, [application.health_verdict for application in everything])
            unchecked = sum(map(may_have_dead_end, everything))
            return _qualify_health(suffix, sum(map(holds, everything)), unchecked, len(list_other_failures(facts)))
        if suffix in ("synced", "out_of_sync"):
            _check_known(facts, [application.git_verdict for application in everything if application.gitops])
        return sum(map(holds, everything))

    return Measure(f"applications.{suffix}", title, definition, count, adds_up=True)


def _is_degraded(application: Application) -> bool:
    """Return whether it's Degraded. A missing application shows in the totals, but a missing folder wouldn't."""
    return application.health == "Degraded" or (application.runs_nothing and application.health == "Missing")


def _qualify_health(suffix: str, count: int, unchecked: int, others: int) -> int | Windowed:
    """Return the count of healthy or degraded applications, with the number of `others` that fail outside of them.

    The routes of `unchecked` healthy applications may be dead ends.
    """
    if suffix == "healthy":
        bounds = Bounds(count - unchecked, count)
        scope = trn("while {count} other workload fails", "while {count} other workloads fail", others)
    else:
        count += others
        bounds = Bounds(count, count + unchecked)
        scope = trn("including {count} other workload", "including {count} other workloads", others)
    if not unchecked:
        return Windowed(count, None, "", scope=scope) if others else count
    note = tr("Only counts the part of the cluster that could be read.")
    return Windowed(count, None, note, bounds, tr("(routes not checked)"), scope=scope if others else "")


def _check_known(facts: FactSet, verdicts: list[Verdict[object]]) -> None:
    """Mark a count as partial if some verdicts aren't known; raise NotReadError if none is."""
    reasons = [verdict.reason for verdict in verdicts if isinstance(verdict, NotKnown)]
    if not reasons:
        return
    if len(reasons) == len(verdicts):
        raise NotReadError(reasons[0])
    note_origins(replace(facts.pods.origin, partial=Partial(reasons[0])))


def _count_on_internet(facts: FactSet) -> Value | Windowed:
    counted = list_counted_for_exposure(facts)
    doubts = list(filter(None, (find_public_doubt(each.exposure, each.ways) for each in counted)))
    count = sum(application.zone == "internet" for application in counted)
    if doubts and count:  # those that are known can already miss a target
        note = tr("For some applications, it isn't known: {reason}.", reason=tr_known(doubts[0].missing))
        return Windowed(count, None, note, Bounds(count, count + len(doubts)), tr("or more"))
    if doubts:
        return doubts[0]
    every = (*applications(facts), *list_exposed_apart(facts))
    if not count and not can_rule_out_internet(facts, (application.exposure for application in every)):
        return NO_ANSWER
    return count


def _count_declared(facts: FactSet) -> int:
    declared = facts.declared_applications.known
    listed = [application for application in declared if application.is_application]
    check_unread(facts, len(listed))
    return sum(not application.runs_nothing for application in listed)


def _share(facts: FactSet) -> Value | Windowed:
    workloads = find_managed_workloads(facts)
    owned = len(workloads.owned)
    decided = owned + len(workloads.unmanaged)
    if not owned or not workloads.undecided:
        return share(owned, decided)
    return _at_least(owned / (decided + len(workloads.undecided)), owned / decided)


def _count_unmanaged(facts: FactSet) -> int | Windowed:
    workloads = find_managed_workloads(facts)
    count = len(workloads.unmanaged)
    return _at_least(count, count + len(workloads.undecided)) if workloads.undecided else count


def _at_least(low: float, high: float) -> Windowed:
    note = tr("For some workloads, it isn't known whether an operator runs them for something in Git.")
    return Windowed(low, None, note, Bounds(low, high), tr("or more"))


MEASURES = (
    _applications(
        "total",
        "Applications",
        "Workloads, grouped by what deploys them (Argo CD, Flux or Helm), or else by their labels, names and "
        "namespace. Unrelated programs that are synced together count separately. App-of-apps parents and folders "
        "that run nothing aren't counted, and the owner can split or merge applications.",
        lambda _: True,
    ),
    _applications(
        "active",
        "Applications switched on",
        "All applications except those that are scaled to zero or suspended.",
        lambda application: not is_switched_off(application),
    ),
    _applications(
        "healthy",
        "Applications healthy",
        "Applications whose pods are ready and up to date, with no failure of a job or in Argo CD or Flux.",
        lambda application: application.health == "Healthy",
    ),
    _applications(
        "degraded",
        "Applications degraded",
        "Applications with failing or missing pods, a failed update or job, or a failure in Argo CD or Flux. "
        "Any other workload that fails counts too, and so does a folder that runs nothing.",
        _is_degraded,
        counts_apart=True,
    ),
    Measure(
        "applications.internet",
        "Applications open to the internet, not counting gateways",
        "Applications that are reachable from the internet, according to the cluster's objects or the owner. Gateways "
        "don't count, but a folder with only a route out of the cluster does. It's a lower bound while the "
        "internet may reach another application, and 0 needs the owner's word.",
        _count_on_internet,
        adds_up=True,
    ),
    _applications(
        "synced",
        "Applications in sync",
        "Applications that match Git, as compared by Argo CD or Flux, or by the versions that run.",
        lambda application: application.sync == "Synced",
    ),
    _applications(
        "out_of_sync",
        "Applications out of sync",
        "Applications that differ from Git, as compared by Argo CD or Flux, or by the versions that run. A folder "
        "that runs nothing counts if it differs.",
        lambda application: application.sync == "OutOfSync",
        counts_apart=True,
    ),
    _applications(
        "automated",
        "Applications with auto-sync",
        "Applications with an automated sync policy (Flux: not suspended).",
        lambda application: application.gitops is not None and application.gitops.automated,
    ),
    Measure(
        "applications.parents",
        "Parent applications",
        "Applications that only deploy other applications (app-of-apps).",
        lambda facts: sum(application.is_parent for application in known_gitops_applications(facts)),
        adds_up=True,
    ),
    Measure(
        "application_sets.total",
        "ApplicationSets",
        "All ApplicationSet objects.",
        lambda facts: len(facts.application_sets.known),
        adds_up=True,
    ),
    Measure(
        "git.applications",
        "Applications declared in Git",
        "Applications that Git declares with Argo CD, Flux or plain manifests, without app-of-apps parents and "
        "folders that run nothing.",
        _count_declared,
    ),
    Measure(
        "git.documents",
        "Manifests in Git",
        "Kubernetes documents in the YAML and JSON files of the repository, deployed or not.",
        lambda facts: len(facts.documents.known),
    ),
    Measure(
        "gitops.share",
        "Workloads managed by GitOps",
        f"Share of workloads that an Argo CD Application, a Flux Kustomization or a HelmRelease manages. {RULE}",
        _share,
        "ratio",
    ),
    Measure(
        "gitops.owned",
        "Managed workloads",
        f"Workloads that a GitOps controller manages. {RULE}",
        lambda facts: len(find_managed_workloads(facts).owned),
        adds_up=True,
    ),
    Measure(
        "gitops.unmanaged",
        "Unmanaged workloads",
        f"Workloads that no GitOps controller manages. {RULE}",
        _count_unmanaged,
        adds_up=True,
    ),
    Measure(
        "gitops.strays",
        "Orphaned resources",
        f"Objects other than workloads that no GitOps controller manages. {OBJECT_RULE}",
        lambda facts: len(list_orphans(facts)),
    ),
)
