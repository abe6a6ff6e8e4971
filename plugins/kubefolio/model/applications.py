"""The applications of a cluster, whoever deployed them.

`facts.grouping` has the rules, for a cluster as for Git. The owner's corrections come last.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from kubefolio.facts.base import NOT_RECORDED
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.exposure import Way
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.grouping.members import Bond
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route, Service, Zone
from kubefolio.facts.repository import Chart
from kubefolio.facts.software import Software
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.model.declared import Declared
from kubefolio.model.draft import Deployer, Draft
from kubefolio.model.drafts import list_drafts
from kubefolio.model.drift import NO_CONTROLLER, Comparison, compare_with_git
from kubefolio.model.exposure import judge_ways, list_ways
from kubefolio.model.health import NO_CLUSTER, Health, judge_health, name_status
from kubefolio.model.ownership import Key, identify
from kubefolio.model.partial_look import qualify, qualify_version
from kubefolio.model.recognition import SHARED_BY, recognise_software
from kubefolio.model.software import plain, software_catalogue
from kubefolio.model.unlisted import UnlistedSoftware
from kubefolio.model.verdict import NotKnown, Shown, Verdict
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

_UNJUDGED = NotKnown(NOT_RECORDED)


@dataclass(frozen=True, eq=False)
class Application:
    """An application, whoever deployed it. Compared by identity."""

    name: str
    namespace: str
    """Destination; empty if each object has its own."""
    deployed_by: Deployer
    """Empty if it was applied by hand."""
    gitops: GitopsApplication | None
    """Its Argo CD Application, HelmRelease or Kustomization."""
    declared: Declared | None
    workloads: tuple[Workload, ...]
    """Without the Jobs of a CronJob."""
    pods: tuple[Pod, ...]
    """Including those that operators created for it, but not those that have finished."""
    services: tuple[Service, ...]
    routes: tuple[Route, ...]
    claims: tuple[VolumeClaim, ...]
    health: str
    """As Argo CD calls it; empty if only Git is known."""
    images: tuple[str, ...]
    charts: tuple[Chart, ...]
    version: str
    """As in `v2.9.1`; never that of a chart or a commit. Empty while none of its pods has started."""
    software: Software | None
    zone: Zone
    team: str
    """Empty in the public edition."""
    ways: tuple[Way, ...] = ()
    exposure: Verdict[Zone] = _UNJUDGED
    """The verdict behind `zone`."""
    finished_pods: tuple[Pod, ...] = ()
    health_verdict: Shown[Health] | NotKnown = NO_CLUSTER
    version_verdict: Shown[Version] | NotKnown = NO_VERSION
    git_verdict: Shown[Comparison] | NotKnown = NO_CONTROLLER
    bonds: tuple[Bond, ...] = ()
    """Why its objects are one application."""
    former: tuple[tuple[str, str], ...] = ()
    """Namespace and name of the applications that its objects are in without a division or a correction."""
    is_part: bool = False
    """Whether its unit applies other applications, too."""
    declarations: tuple[Declared, ...] = ()
    """Its own, and those of the applications that the owner has merged into it."""
    commit_tag: str = ""
    """As in `sha-4f2a1bc`, if its image has such a tag and nothing names a version."""
    environments: tuple[str, ...] = ()
    """Those that deploy it, if Git alone shows several together."""

    @property
    def may_have_more(self) -> bool:
        """Return whether only Git is known, and its charts may add volumes, routes and images."""
        is_rendered = all(declared.application.is_rendered is True for declared in self.declarations)
        return not (self.is_local or is_rendered)

    @property
    def former_names(self) -> tuple[str, ...]:
        """Return the other names by which addresses, notes and options may still refer to it."""
        return tuple(sorted({name for _, name in self.former} - {self.name}))

    @property
    def key(self) -> Key:
        """Return kind, namespace and name, which are unique within an environment."""
        if self.gitops and not self.is_part:
            return identify(self.gitops)
        place = self.declared.place if self.declared else ""
        return (self.deployed_by or place, self.namespace or place, self.name)

    @property
    def sync(self) -> str:
        """Return its sync status; empty without a GitOps controller."""
        if isinstance(self.git_verdict, Shown):
            return "Synced" if self.git_verdict.value.is_same else "OutOfSync"
        return "Unknown" if self.gitops else ""

    @property
    def product(self) -> str:
        """Return the name by which its icon is found."""
        return (self.software.icon or self.software.name if self.software else "") or str(self.name)

    @property
    def is_local(self) -> bool:
        """Return whether it runs in the cluster that was read."""
        return self.gitops.is_local if self.gitops else bool(self.workloads or self.pods or self.finished_pods)

    @property
    def has_address(self) -> bool:
        """Return whether something leads to it from outside the cluster, wherever from."""
        return any(way.through and way.zone != "inside" for way in self.ways)

    @property
    def exposed(self) -> tuple[Service, ...]:
        """Return its Services that can be reached without a route."""
        return tuple(service for service in self.services if service.zone != "inside")


@once
def applications(facts: FactSet) -> tuple[Application, ...]:
    """Return every application, sorted by name, without those that only contain others (app-of-apps)."""
    facts = locate(facts)
    drafts = list_drafts(facts)
    namespace_teams = {str(namespace.name): namespace.team for namespace in seen(facts.namespaces)}
    finished = []
    for draft, software in zip(drafts, recognise_software(drafts, facts), strict=True):
        team = _find_team(draft) or namespace_teams.get(draft.namespace, "")
        finished.append(_finish(draft, facts, software, team))
    finished.sort(key=lambda application: (application.name, application.namespace, application.key))
    return tuple(finished)


def list_copies(known: Iterable[Application]) -> Iterator[tuple[Application, str]]:
    """Yield each application for each of its environments, with the suffix of its name in the history."""
    for application in known:
        for environment in application.environments or ("",):
            yield application, f" ({environment})" if environment else ""


def _finish(draft: Draft, facts: FactSet, software: Software | None, team: str) -> Application:
    catalogue = software_catalogue(facts)
    listed = catalogue.by_name.get(plain(software.id)) if isinstance(software, UnlistedSoftware) else software
    ways = list_ways(draft, facts)
    exposure = judge_ways(ways, draft, facts)
    health = _judge_whole_health(draft, facts)
    version_verdict = qualify_version(judge_version(draft, listed, catalogue), draft, facts)
    version = version_verdict.value if isinstance(version_verdict, Shown) else Version("")
    if draft.stated_name:
        draft.former.append((draft.namespace, draft.name))
        software = listed or catalogue.find(draft.stated_name, (), ()) or software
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
        software=software,
        zone="unknown" if isinstance(exposure, NotKnown) else exposure.value,
        ways=ways,
        exposure=exposure,
        team=team,
        bonds=tuple(sorted(draft.bonds)),
        former=tuple(dict.fromkeys(draft.former)),
        is_part=draft.is_part,
        declarations=tuple(part.declared for part in (draft, *draft.merged) if part.declared),
        environments=draft.environments,
    )


def _judge_whole_health(draft: Draft, facts: FactSet) -> Shown[Health] | NotKnown:
    """Return its health. What the owner has merged into it has a controller of its own, which may know worse."""
    verdicts = [judge_health(part, facts) for part in (draft, *draft.merged)]
    for status in ("Degraded", "Missing", "Unknown", "Progressing"):
        for verdict in verdicts:
            if name_status(verdict) == status:
                return verdict
    return verdicts[0]


def _compare_whole(draft: Draft, facts: FactSet, main_image: str) -> Shown[Comparison] | NotKnown:
    """Return whether it's as in Git, with all that the owner has merged into it."""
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
