"""The applications of a cluster, whether Argo CD, Flux, Helm or a person deployed them.

`facts.grouping` decides which objects form one application. The corrections in `mkdocs.yml` are applied last.

With only Git or only the cluster, the lists can differ. Besides the common cases in the manual:

- Only Git can divide an Application or Kustomization whose workloads are unread, or in another cluster.
- A route to KEDA's interceptor belongs to the application in Git, and to KEDA in the cluster.
- Git gives the PVCs of a StatefulSet's first 32 replicas.
- Only the cluster lists the controllers from `flux bootstrap`.
"""

from collections.abc import Iterable, Iterator

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.recognised import Identity
from kubefolio.facts.software import Group, Software
from kubefolio.model.application_type import Application
from kubefolio.model.draft import Draft
from kubefolio.model.exposure import judge_ways, list_ways
from kubefolio.model.grouping.drafts import list_drafts
from kubefolio.model.grouping.short_names import add_short_names, find_stems
from kubefolio.model.reach.dead_ends import find_route_gap
from kubefolio.model.recognition import SHARED_BY, recall_software, recognise_software
from kubefolio.model.software import find_reworded, plain, reword, software_catalogue
from kubefolio.model.status.drift import Comparison, compare_with_git
from kubefolio.model.status.health import NOTHING_RUNS, Health, add_dead_ends, deny_serving, judge_health, name_status
from kubefolio.model.status.partial_look import qualify, qualify_version
from kubefolio.model.status.plain_manifests import find_manifests
from kubefolio.model.unlisted import UnlistedSoftware
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.model.version import (
    COMMIT,
    NO_VERSION,
    Version,
    find_commit_tag,
    judge_version,
    list_all_images,
    list_charts,
)
from kubefolio.model.zones import locate

__all__ = ["COMMIT", "SHARED_BY", "Application", "applications", "list_copies"]


@once
def applications(facts: FactSet) -> tuple[Application, ...]:
    """Return every application, sorted by name, without those that only contain others (app-of-apps)."""
    facts = locate(facts)
    drafts = list_drafts(facts)
    namespace_teams = {str(namespace.name): namespace.team for namespace in seen(facts.namespaces)}
    identities = {(each.namespace, each.name, each.environments): each for each in facts.identities}
    finished = []
    for draft, software in zip(drafts, recognise_software(drafts, facts), strict=True):
        team = _find_team(draft) or namespace_teams.get(draft.namespace, "")
        is_stated = software in facts.software  # the owner's entries are added after redaction
        identity = identities.get((draft.namespace, draft.stated_name or draft.name, draft.environments))
        finished.append(_finish(draft, facts, software, team, None if is_stated else identity))
    finished.sort(key=lambda application: (application.name, application.namespace, application.key))
    renamed = {draft.stated_name for draft in drafts}
    return tuple(add_short_names(finished, renamed, find_stems(finished, facts)))


def list_copies(known: Iterable[Application]) -> Iterator[tuple[Application, str]]:
    """Yield (application, suffix) for each environment of each application; the suffix is like ` (prod)` or empty."""
    for application in known:
        for environment in application.environments or ("",):
            yield application, f" ({environment})" if environment else ""


def _finish(
    draft: Draft, facts: FactSet, software: Software | None, team: str, identity: Identity | None
) -> Application:
    catalogue = software_catalogue(facts)
    if identity:
        software = recall_software(identity, software, catalogue)
    listed = catalogue.by_name.get(plain(software.id)) if isinstance(software, UnlistedSoftware) else software
    ways = list_ways(draft, facts)
    exposure = judge_ways(ways, draft, facts)
    is_remote = draft.gitops and not draft.gitops.is_local
    route_gap = None if is_remote else find_route_gap(facts, draft.namespace, ways)
    health = add_dead_ends(_judge_whole_health(draft, facts), ways, route_gap)
    version_verdict = qualify_version(judge_version(draft, listed, catalogue, identity), draft, facts)
    version = version_verdict.value if isinstance(version_verdict, Shown) else Version("")
    if draft.stated_name:
        draft.former.append((draft.namespace, draft.name))
        software = listed or catalogue.find(draft.stated_name, (), ()) or software
    reworded = find_reworded(software.id if software else draft.stated_name or draft.name, facts)
    return Application(
        name=draft.stated_name or draft.name,
        namespace=draft.namespace,
        deployed_by=draft.deployed_by,
        gitops=draft.gitops,
        declared=draft.declared,
        workloads=tuple(draft.workloads),
        pods=tuple(pod for pod in draft.pods if not pod.is_finished),
        finished_pods=tuple(pod for pod in draft.pods if pod.is_finished),
        services=tuple(draft.services),
        routes=tuple(draft.routes),
        claims=tuple(draft.claims),
        health=name_status(health),
        health_verdict=health,
        images=list_all_images(draft),
        charts=list_charts(draft),
        version="" if version.is_pending else version.number,
        version_verdict=version_verdict,
        commit_tag=find_commit_tag(draft, listed, catalogue) if version_verdict == NO_VERSION else "",
        git_verdict=qualify(_compare_whole(draft, facts, version.image), draft, facts),
        software=software and reword(software, facts),
        icon=reworded.icon if reworded else "",
        zone="unknown" if isinstance(exposure, NotKnown) else exposure.value,
        ways=ways,
        exposure=exposure,
        team=team,
        bonds=tuple(sorted(draft.bonds)),
        former=tuple(dict.fromkeys(draft.former)),
        is_part=draft.is_part,
        declarations=tuple(part.declared for part in (draft, *draft.merged) if part.declared),
        environments=draft.environments,
        manifests=find_manifests(draft, facts),
    )


def _judge_whole_health(draft: Draft, facts: FactSet) -> Shown[Health] | NotKnown:
    """Return the worst health among an application and the applications that `mkdocs.yml` merges into it."""
    verdicts = [judge_health(part, facts) for part in (draft, *draft.merged)]
    verdicts = [verdict for verdict in verdicts if verdict is not NOTHING_RUNS] or verdicts
    if not all(isinstance(verdict, Shown) and verdict.value.is_serving for verdict in verdicts):
        verdicts = list(map(deny_serving, verdicts))
    for status in ("Degraded", "Missing", "Unknown", "Progressing"):
        for verdict in verdicts:
            if name_status(verdict) == status:
                return verdict
    return verdicts[0]


def _compare_whole(draft: Draft, facts: FactSet, main_image: str) -> Shown[Comparison] | NotKnown:
    """Return whether an application matches Git, including the applications that `mkdocs.yml` merges into it."""
    verdicts = [compare_with_git(part, facts, main_image) for part in (draft, *draft.merged)]
    differing = [verdict for verdict in verdicts if isinstance(verdict, Shown) and not verdict.value.is_same]
    unknown = [verdict for verdict in verdicts if isinstance(verdict, NotKnown)]
    return (differing or unknown or verdicts)[0]


def _find_team(draft: Draft) -> str:
    if draft.gitops and draft.gitops.team:
        return draft.gitops.team
    for workload in draft.workloads:
        if workload.team:
            return workload.team
    return draft.declared.application.team if draft.declared else ""


def find_group(application: Application) -> Group:
    """Return the group of an application, from its software. Unknown images are the owner's own software."""
    if application.software:
        return application.software.group
    is_own = application.images or application.routes or application.exposed
    return "people" if is_own and "gateway" not in application.name else "platform"


def may_have_dead_end(application: Application) -> bool:
    """Return whether an application counts as healthy although its routes weren't checked."""
    verdict = application.health_verdict
    return isinstance(verdict, Shown) and verdict.value.route_gap is not None


def is_switched_off(application: Application) -> bool:
    """Return whether an application is scaled to zero or suspended. One with a paused rollout still runs."""
    verdict = application.health_verdict
    return not isinstance(verdict, NotKnown) and verdict.value.state in ("stopped", "suspended")
