"""The applications of a cluster, whether Argo CD, Flux, Helm or a person deployed them.

`facts.grouping` decides which objects form one application. The corrections in `mkdocs.yml` are applied last.
A unit that runs nothing is no application: it joins the one that it serves, or is listed apart.

With only Git or only the cluster, the lists can differ:

- Workloads that only share a folder are one application in Git, and several in the cluster.
- Manifests that are applied by hand are named after their folder in Git, and their labels or namespace in the cluster.
- In Git, a remote chart that wasn't rendered is guessed, and can't be split.
- Only Git can divide an Application or Kustomization whose workloads are unread, or in another cluster.
- A route to KEDA's interceptor belongs to the application in Git, and to KEDA in the cluster.
- Git gives the PVCs of a StatefulSet's first 32 replicas.
- Only the cluster shows that manifests in another repository have no workloads, or that a Gateway has its own pods.
- Only the cluster lists the controllers from `flux bootstrap`.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from msgspec.structs import asdict

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.grouping.idle import IdleUnit
from kubefolio.facts.kinship import ALIASED, has_hidden_alias
from kubefolio.facts.merge import seen
from kubefolio.facts.recognised import Identity
from kubefolio.facts.software import Group, Software
from kubefolio.model.application_type import Application
from kubefolio.model.draft import Draft
from kubefolio.model.exposure import is_only_entrance, judge_ways, list_ways
from kubefolio.model.grouping.drafts import combine, list_drafts_with_steps
from kubefolio.model.grouping.idle_units import name_unit
from kubefolio.model.grouping.namesakes import find_qualifiers
from kubefolio.model.grouping.short_names import add_short_names, find_stems
from kubefolio.model.ownership import Key
from kubefolio.model.reach.dead_ends import find_route_gap
from kubefolio.model.recognition import recall_software, recognise_software
from kubefolio.model.software import find_reworded, plain, reword, software_catalogue
from kubefolio.model.status.drift import Comparison, compare_with_git
from kubefolio.model.status.health import NOTHING_RUNS, Health, add_dead_ends, deny_serving, judge_health, name_status
from kubefolio.model.status.partial_look import qualify, qualify_version
from kubefolio.model.status.plain_manifests import find_manifests
from kubefolio.model.unlisted import UnlistedSoftware
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.model.version import (
    NO_VERSION,
    Version,
    find_commit_tag,
    judge_version,
    list_all_images,
    list_charts,
)
from kubefolio.model.zones import locate

__all__ = ["Application", "applications", "list_copies"]


_Place = tuple[str, str]


class _Listing(NamedTuple):
    applications: tuple[Application, ...]
    apart: tuple[Application, ...]
    units: Mapping[Application, Application]
    idle: tuple[IdleUnit, ...]


def applications(facts: FactSet) -> tuple[Application, ...]:
    """Return every application, sorted by name: not what only contains others (app-of-apps), or runs nothing."""
    return _list_all(facts).applications


def list_apart(facts: FactSet) -> tuple[Application, ...]:
    """Return the units that run nothing and belong to no application, sorted by name."""
    return _list_all(facts).apart


@once
def list_with_apart(facts: FactSet) -> tuple[Application, ...]:
    """Return all that can have a page: the applications, and the units that are listed apart."""
    return tuple(dict.fromkeys(index_units(facts).values()))


def list_units(facts: FactSet) -> tuple[Application, ...]:
    """Return the applications and the units that run nothing, before any of those has joined an application.

    The owner's choices are about these: hiding a folder of routes doesn't hide the application behind them.
    """
    return tuple(index_units(facts))


def index_units(facts: FactSet) -> Mapping[Application, Application]:
    """Return, for each of `list_units`, what's listed for it: an application, or a unit that's listed apart."""
    return _list_all(facts).units


def list_idle_units(facts: FactSet) -> tuple[IdleUnit, ...]:
    """Return the units that run nothing, each with the application that it serves."""
    return _list_all(facts).idle


@once
def list_exposed_apart(facts: FactSet) -> tuple[Application, ...]:
    """Return the units that are listed apart and have an address which leads to no application, as to a NAS."""
    exposed = [unit for unit in list_apart(facts) if unit.has_address]
    counted = {way.hops for application in applications(facts) for way in application.ways} if exposed else set()
    return tuple(unit for unit in exposed if any(way.through and way.hops not in counted for way in unit.ways))


def list_counted_for_exposure(facts: FactSet) -> list[Application]:
    """Return what a count of exposed applications is about: no gateways, but also the folders that lead elsewhere."""
    every = (*applications(facts), *list_exposed_apart(facts))
    return [application for application in every if not is_only_entrance(application.ways)]


def may_join(unit: _Place, served: _Place) -> bool:
    """Return whether a unit may be shown as a part of an application, given their namespaces and public names.

    Not if either is hidden, or if the unit's name would tell what's behind the application's alias.
    """
    if any(map(has_hidden_alias, (*unit, *served))):
        return False
    return bool(ALIASED.search(unit[1])) or not ALIASED.search(served[1])


@once
def _list_all(facts: FactSet) -> _Listing:
    facts = locate(facts)
    drafts = list_drafts_with_steps(facts)
    units = _finish_units([draft for draft in drafts if draft.has_page], facts)
    steps = {draft: _finish(draft, facts, None, "", None) for draft in drafts if not draft.has_page}
    listed = units | steps
    homes = {}
    for draft, serving in _index_serving(listed).items():
        listed[draft] = _join(listed[draft], combine(draft, serving), [listed.pop(unit) for unit in serving], facts)
        homes.update(dict.fromkeys(serving, draft))
    qualifiers = find_qualifiers(each for each in listed.values() if not each.runs_nothing)
    for draft, application in listed.items():
        if application in qualifiers:
            listed[draft] = replace(application, qualifier=qualifiers[application])
    return _Listing(
        applications=tuple(each for each in listed.values() if not each.runs_nothing),
        apart=tuple(sorted((each for each in listed.values() if each.runs_nothing), key=_rank)),
        units={unit: listed[homes.get(draft, draft)] for draft, unit in units.items()},
        idle=tuple(_describe_idle(drafts)),
    )


def _rank(application: Application) -> tuple[str, str, Key]:
    return application.name, application.namespace, application.key


def _finish_units(drafts: Sequence[Draft], facts: FactSet) -> dict[Draft, Application]:
    """Return the application of each draft, sorted by name."""
    namespace_teams = {str(namespace.name): namespace.team for namespace in seen(facts.namespaces)}
    identities = {(each.namespace, each.name, each.environments): each for each in facts.identities}
    finished = {}
    for draft, software in zip(drafts, recognise_software(drafts, facts), strict=True):
        team = _find_team(draft) or namespace_teams.get(draft.namespace, "")
        is_stated = software in facts.software  # the owner's entries are added after redaction
        identity = identities.get((draft.namespace, draft.stated_name or draft.name, draft.environments))
        finished[draft] = _finish(draft, facts, software, team, None if is_stated else identity)
    ordered = sorted(finished, key=lambda draft: _rank(finished[draft]))
    every = [finished[draft] for draft in ordered]
    renamed = {draft.stated_name for draft in drafts}
    return dict(zip(ordered, add_short_names(every, renamed, find_stems(every, facts)), strict=True))


def _index_serving(units: Mapping[Draft, Application]) -> dict[Draft, list[Draft]]:
    """Return the units that join each application. One that the owner has renamed or added to stays as it is."""
    wholes = {part: draft for draft in units for part in (draft, *draft.merged)}
    serving = defaultdict[Draft, list[Draft]](list)
    for draft, unit in units.items():
        if draft.serves is None or draft.stated_name or draft.merged:
            continue
        whole = wholes[draft.serves]
        if may_join((unit.namespace, unit.name), (units[whole].namespace, units[whole].name)):
            serving[whole].append(draft)
    return serving


def _join(application: Application, whole: Draft, units: Sequence[Application], facts: FactSet) -> Application:
    """Return an application with the objects, the exposure and the failures of the units that serve it."""
    combined = _finish(whole, facts, application.software, application.team, None)
    # Argo CD keeps a unit Progressing for as long as an Ingress has no address, so only failures carry over.
    judged = combined if combined.health in ("Degraded", "Missing") else application
    return replace(
        application,
        joined=tuple(units),
        services=combined.services,
        routes=combined.routes,
        claims=combined.claims,
        ways=combined.ways,
        exposure=combined.exposure,
        zone=combined.zone,
        health=judged.health,
        health_verdict=judged.health_verdict,
        git_verdict=combined.git_verdict,
        declarations=combined.declarations,
    )


def _describe_idle(drafts: Iterable[Draft]) -> Iterator[IdleUnit]:
    for draft in drafts:
        for part in (draft, *draft.merged):
            if part.runs_nothing:
                served = name_unit(part.serves) if part.serves else None
                yield IdleUnit(**asdict(name_unit(part)), serves=served)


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
        runs_nothing=all(part.runs_nothing for part in (draft, *draft.merged)),
        has_page=draft.has_page,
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
