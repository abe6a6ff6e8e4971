"""What stands in the way of a missed claim."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from functools import cached_property, partial

from kubefolio.authoring.wanted import list_wanted
from kubefolio.cli.site import OwnSite
from kubefolio.cli.terminal.output import count
from kubefolio.collect.policy import INSPECTION
from kubefolio.facts.base import Missing, Namespaced, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Fleet
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.storage import VolumeClaim
from kubefolio.measures.availability import Objective, list_outages
from kubefolio.measures.base import Measure, format_value
from kubefolio.model.applications import list_counted_for_exposure, list_with_apart
from kubefolio.model.data.backups import Backups, find_backups
from kubefolio.model.ownership import find_managed_workloads
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.model.verdict import NotKnown, Shown, Verdict
from kubefolio.pipeline.steps import read_facts
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.condition import describe_condition
from kubefolio.rendering.pages.dependencies.advice import describe_advice
from kubefolio.rendering.pages.other_workloads import describe_other_failures
from kubefolio.support.errors import KubefolioError
from kubefolio.support.owner_file import read_duration
from kubefolio.support.problems import ignore
from kubefolio.support.terminal import plain

_MAX_LINES = 10
_ListObstacles = Callable[[FactSet], Iterable[str]]


def _list_changes(facts: FactSet) -> Iterator[str]:
    advice = describe_advice(facts)
    if advice is None and facts.edition == "public":
        yield "Public data doesn't say what would help. Read the cluster: kubefolio check --from CONTEXT"
    for row in advice.rows if advice else ():
        place = f"{row.setting} in {row.folder}" if row.folder else row.setting
        change = f"{row.change} ({place})" if place else row.change
        yield f"{change}. {row.condition}: {row.effect}." if row.condition else f"{change}. {row.detail}"


def _list_unmanaged(facts: FactSet) -> Iterator[str]:
    for workload in find_managed_workloads(facts).unmanaged:
        yield f"Not managed by GitOps: {workload.kind} {_name(workload)}"


def _list_volumes(judge: Callable[[Backups, VolumeClaim], Verdict[bool]], words: str, facts: FactSet) -> Iterator[str]:
    own = (claim for claim in facts.volume_claims.known if claim.holds_own_data)
    verdicts = [(claim, judge(find_backups(facts), claim)) for claim in own]
    yield from (f"{words}: {_name(claim)}" for claim, each in verdicts if isinstance(each, Shown) and not each.value)
    yield from (f"Not known: {_name(claim)}" for claim, each in verdicts if isinstance(each, NotKnown))


def _name(subject: Namespaced) -> str:
    return "(hidden)" if is_hidden(subject.namespace, subject.name) else f"{subject.namespace}/{subject.name}"


def _list_outages(objective: Objective, window: str, facts: FactSet) -> Iterator[str]:
    """Yield the outages of a window, the costliest first."""
    since = (facts.queries.origin.observed_at or datetime.now(UTC)) - read_duration(window)
    for outage in sorted(list_outages(facts, objective), key=lambda outage: -outage.down_min):
        if outage.is_measured and outage.end > since:
            after = "some time after " if outage.is_estimate else ""
            yield f"Outage: {after}{outage.start:%Y-%m-%d %H:%M} UTC, for {format_value(outage.minutes, 'minutes')}"


def _list_failing(facts: FactSet) -> Iterator[str]:
    """Yield dead nodes and the workloads outside of applications first, since the rest may follow from those.

    What the site only counts is only counted here too.
    """
    yield from _list_nodes_down(facts)
    others = describe_other_failures(facts)
    for workload in others.named:
        place = "/".join(filter(None, (workload.namespace, workload.name)))
        yield f"{workload.condition.word}: {workload.kind} {place}"
    if others.unnamed:
        yield f"Failing: {count(others.unnamed, 'unnamed workload')}"
    failing = [each for each in list_with_apart(facts) if each.health in ("Degraded", "Missing", "Progressing")]
    named = (each for each in failing if not each.is_hidden)
    states = {each: describe_condition(each, facts.observed_at, has_git=False) for each in named}
    for application in sorted(states, key=lambda each: states[each].tone != "bad"):
        yield f"{states[application].word}: {application.name}"
    if hidden := sum(application.is_hidden for application in failing):
        yield f"Not healthy: {count(hidden, 'hidden application')}"


def _list_nodes_down(facts: FactSet) -> Iterator[str]:
    return (f"Not ready: node {name}" for name in sorted(list_nodes_down(facts)))


def _list_on_internet(facts: FactSet) -> Iterator[str]:
    for application in list_counted_for_exposure(facts):
        if application.zone == "internet":
            name = "(hidden)" if application.is_hidden else application.name
            yield f"Open to the internet: {name}"


_WHAT_RUNS: dict[str, _ListObstacles] = {
    "applications.healthy": _list_failing,
    "applications.degraded": _list_failing,
    "applications.internet": _list_on_internet,
    "nodes.ready": _list_nodes_down,
}
_WEAK_POINTS: dict[str, _ListObstacles] = {
    "failure.critical_nodes": _list_changes,
    "failure.applications_down": _list_changes,
    "gitops.share": _list_unmanaged,
    "gitops.owned": _list_unmanaged,
    "gitops.unmanaged": _list_unmanaged,
    "storage.backed_up": partial(_list_volumes, Backups.judge_working, "No working backup"),
    "storage.off_cluster": partial(_list_volumes, Backups.judge_working_off_cluster, "No working off-cluster backup"),
}


class Obstacles:
    """Explains the missed claims of a site. Unless the output is private, it only says what the public site does."""

    def __init__(self, site: OwnSite, *, is_private: bool) -> None:
        self._site = site
        self._is_private = is_private

    def explain(self, measure: Measure) -> list[str]:
        """Return a few lines on what keeps a measure from being better."""
        cluster, name, application = parse_measure_name(measure.id)
        if application:  # these lists are about all applications
            return []
        edition = self._site.edition
        for objective in self._site.measured.catalogue.objectives:
            if name.startswith((f"{objective.id}.availability.", f"{objective.id}.error_budget.")):
                return _collect(partial(_list_outages, objective, measure.window), edition.clusters, cluster)
        if name in _WHAT_RUNS and not measure.is_owners:
            clusters = self._private_clusters if self._is_private else edition.clusters
            return _collect(_WHAT_RUNS[name], clusters, cluster)
        if name not in _WEAK_POINTS:
            return []
        if self._is_private:
            return _collect(_WEAK_POINTS[name], self._private_clusters, cluster)
        if edition.decisions.gaps == "publish" or edition.facts.example:
            return _collect(_WEAK_POINTS[name], edition.clusters, cluster)
        return ["The details are private. To see them: kubefolio check --private"]

    @cached_property
    def _private_clusters(self) -> Fleet:
        """The clusters with their real names, if there's more than a public snapshot to read."""
        site = self._site
        if site.settings.edition == "private":
            return site.edition.clusters
        try:
            private = site.project.with_settings(edition="private")
            wanted = replace(list_wanted(private), catalogue=site.measured.catalogue)
            return read_facts(private, wanted, INSPECTION, ignore).edition.clusters
        except KubefolioError:
            return site.edition.clusters


def _collect(list_obstacles: _ListObstacles, clusters: Fleet, only: str) -> list[str]:
    lines: list[str] = []
    for cluster in clusters:
        obstacles = attempt(partial(list[str], list_obstacles(cluster.facts))) if only in ("", cluster.name) else []
        if not isinstance(obstacles, Missing):
            prefix = f"{cluster.name}: " if cluster.name else ""
            lines += [f"- {prefix}{plain(obstacle)}" for obstacle in obstacles]
    if len(lines) > _MAX_LINES:
        lines[_MAX_LINES:] = [f"- and {len(lines) - _MAX_LINES} more"]
    return lines
