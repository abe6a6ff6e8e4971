"""The order in which to restore a cluster's applications, and the dependency cycles that hinder a restore."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from kubefolio.facts.delivery import ApplicationSource, GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication, DeclaredSource
from kubefolio.facts.software import plain
from kubefolio.model.applications import Application, list_with_apart
from kubefolio.model.data.backups import find_backups
from kubefolio.model.data.declared_backups import list_declared_backups
from kubefolio.model.dependencies import find_dependencies
from kubefolio.model.dependencies.edges import Kind, software_id
from kubefolio.model.dependencies.graph import list_components
from kubefolio.model.dependencies.roles import CONTROLLERS, FOUNDATION
from kubefolio.model.dependencies.secret_supply import list_supplies
from kubefolio.model.dependencies.start import index_awaited
from kubefolio.model.dependencies.waves import index_main_waves
from kubefolio.model.ownership import identify
from kubefolio.support.frozen import frozen

SecretKeeper = Literal["sealed-secrets", "sops", "external-secrets"]
_NEEDED_TO_START: tuple[Kind, ...] = ("storage", "database", "cache")
_Rank = tuple[int, int]
"""An application's place in the start order: its sync wave, and its position within that wave."""


@frozen
class Stage:
    """Applications that can start together."""

    applications: list[Application]
    is_foundation: bool = False
    """Whether this is the first stage: the CNI plugin, DNS and the GitOps controller."""


class _Start(NamedTuple):
    foundation: list[Application]
    needs: Mapping[Application, set[Application]]
    """What each of the others waits for."""
    unmet: list[tuple[Application, Application]]
    """Each application that has to start before one that supplies its Secrets, with that one."""


@once
def _plan_start(facts: FactSet) -> _Start:
    needs = _index_needs(facts, _NEEDED_TO_START)
    _add_backup_tools(facts, needs)
    foundation = [application for application in needs if software_id(application) in FOUNDATION]
    foundation.sort(key=lambda application: FOUNDATION.index(software_id(application)))
    for application in foundation:
        del needs[application]
    needs = {user: targets.difference(foundation) for user, targets in needs.items()}
    unmet = _add_secret_suppliers(facts, needs)
    return _Start(foundation, needs, unmet)


@once
def list_stages(facts: FactSet) -> list[Stage]:
    """Return the start order: by sync wave, each application after its `dependsOn`, data and Secrets."""
    foundation, needs, _ = _plan_start(facts)
    ranks = _rank(needs, index_main_waves(facts))
    needed = set[Application]().union(*needs.values())
    last_of_wave = dict(sorted(ranks.values()))
    last_of_wave[0] = max(1, last_of_wave.get(0, 0))  # where the owner set no wave, the platform goes first
    by_rank = defaultdict[_Rank, list[Application]](list)
    for application in needs:
        wave, position = ranks[application]
        is_for_people = application.software is None or application.software.group == "people"
        if is_for_people and application not in needed:
            position = last_of_wave[wave]
        by_rank[wave, position].append(application)
    stages = [Stage(by_rank[rank]) for rank in sorted(by_rank)]
    return [Stage(foundation, is_foundation=True), *stages] if foundation else stages


def _add_backup_tools(facts: FactSet, needs: Mapping[Application, set[Application]]) -> None:
    """Make each application wait for the tools that restore its volumes."""
    by_software = {plain(software_id(application)): application for application in needs}
    for application, targets in needs.items():
        tools = {plain(backup.tool) for backup in list_declared_backups(facts, application)}
        for claim in application.claims:
            tools.update(plain(copy.tool) for copy in find_backups(facts).answer(claim).copies)
        targets.update(by_software[tool] for tool in tools if tool in by_software)


def _add_secret_suppliers(
    facts: FactSet, needs: Mapping[Application, set[Application]]
) -> list[tuple[Application, Application]]:
    """Make each application wait for what supplies its Secrets, unless that needs it, as a Vault needs its storage.

    Return those exceptions, each with its supplier.
    """
    unmet = []
    for supply in list_supplies(facts):
        for user, supplier in supply.list_waits():
            if user is supplier or user not in needs or supplier not in needs:
                continue
            if user in _list_prior(supplier, needs):
                unmet.append((user, supplier))
            else:
                needs[user].add(supplier)
    return unmet


def list_secret_circles(facts: FactSet) -> list[list[Application]]:
    """Return the cycles in which an application needs a Secret from another that needs it, sorted by name."""
    _, needs, unmet = _plan_start(facts)
    if not unmet:
        return []
    all_needs = {user: set(targets) for user, targets in needs.items()}
    for user, supplier in unmet:
        all_needs[user].add(supplier)
    early = {user for user, _ in unmet}
    return _sort_circles([circle for circle in list_components(all_needs) if not early.isdisjoint(circle)])


def _list_prior(application: Application, needs: Mapping[Application, set[Application]]) -> set[Application]:
    """Return an application, and all that it needs directly or indirectly."""
    prior = {application}
    waiting = [application]
    while waiting:
        further = needs[waiting.pop()] - prior
        prior |= further
        waiting += further
    return prior


def _rank(
    needs: Mapping[Application, Collection[Application]], waves: Mapping[Application, int]
) -> dict[Application, _Rank]:
    """Map each application to its earliest start, (sync wave, step in the wave); those in a cycle start together."""
    ranks: dict[Application, _Rank] = {}
    for component in list_components(needs):
        earliest = [(waves.get(member, 0), 0) for member in component]
        for member in component:
            before = (ranks[need] for need in needs[member] if need in ranks)
            earliest.extend((wave, position + 1) for wave, position in before)
        ranks.update(dict.fromkeys(component, max(earliest)))
    return ranks


@once
def list_circles(facts: FactSet) -> list[list[Application]]:
    """Return the dependency cycles: groups of applications that use or wait for each other, sorted by name."""
    needs = _index_needs(facts, (*_NEEDED_TO_START, "sign-in", "application"))
    circles = [component for component in list_components(needs) if len(component) > 1]
    for edge in find_dependencies(facts).edges:
        if edge.reason == "repository" and isinstance(edge.used, Application):
            deploys_its_source = edge.used.deployed_by == CONTROLLERS[software_id(edge.user)]
            if deploys_its_source and not any({edge.user, edge.used}.issubset(circle) for circle in circles):
                circles.append([edge.user, edge.used])
    return _sort_circles(circles)


def _sort_circles(circles: list[list[Application]]) -> list[list[Application]]:
    for circle in circles:
        circle.sort(key=lambda member: (member.name, member.key))
    return sorted(circles, key=lambda circle: [(member.name, member.key) for member in circle])


def _index_needs(facts: FactSet, kinds: Collection[Kind]) -> dict[Application, set[Application]]:
    """Return the applications that each local application needs: by `dependsOn`, or a dependency of these kinds."""
    listed = (application for application in list_with_apart(facts) if not application.is_hidden)
    here = [application for application in listed if application.is_local or not application.gitops]
    local = frozenset(here)
    awaited = index_awaited(facts)
    needs = {application: set(awaited[application]) & local for application in here}
    for edge in find_dependencies(facts).edges:
        is_needed = edge.kind in kinds and edge.reason != "guard"  # a guard is needed by the route, not by the pods
        if is_needed and isinstance(edge.used, Application) and {edge.user, edge.used} <= local:
            needs[edge.user].add(edge.used)
    return needs


def list_secret_keepers(facts: FactSet) -> Iterator[SecretKeeper]:
    """Yield the secret tools in use, such as SOPS, each of which needs its key before Secrets can be restored."""
    kinds = {document.kind for document in seen(facts.documents)}
    if seen(facts.sealed_secrets) or "SealedSecret" in kinds:
        yield "sealed-secrets"
    has_encrypted_files = any(problem.kind_of_problem == "encrypted" for problem in seen(facts.document_problems))
    if has_encrypted_files or any(step.decrypts is True for step in seen(facts.flux_kustomizations)):
        yield "sops"
    if seen(facts.external_secrets) or "ExternalSecret" in kinds:
        yield "external-secrets"


def list_reordered(facts: FactSet, declared: Mapping[Application, int]) -> list[Application]:
    """Return the applications that a rebuild starts out of a declared order: first, or after one of a later wave."""
    reordered = []
    latest = min(declared.values())
    for stage in list_stages(facts):
        members = [application for application in stage.applications if application in declared]
        if stage.is_foundation:
            earliest = min((declared[other] for other in declared if other not in members), default=latest)
            reordered += [member for member in members if declared[member] > earliest]
        else:
            reordered += [member for member in members if declared[member] < latest]
            latest = max([latest, *(declared[member] for member in members)])
    return reordered


def list_roots(facts: FactSet) -> list[GitopsApplication | DeclaredApplication]:
    """Return what has to be applied by hand so that Argo CD or Flux deploys the other applications."""
    units = seen(facts.argocd_applications, facts.flux_kustomizations)
    if not units:
        declared = seen(facts.declared_applications)
        return [
            unit
            for unit in declared
            if unit.role in ("app-of-apps", "kustomization") and unit.parent in ("", "bootstrap")
        ]
    children = {identify(unit): {(each.kind, each.namespace, each.name) for each in unit.objects} for unit in units}
    managed = {child for key, own in children.items() for child in own if child != key}  # a root may sync itself
    by_hand = [unit for unit in units if identify(unit) not in managed and not unit.owner]
    by_hand.sort(key=lambda unit: not unit.is_parent)
    return list(by_hand)


def list_root_generators(facts: FactSet) -> Iterator[tuple[str, Sequence[ApplicationSource | DeclaredSource]]]:
    """Yield each ApplicationSet that no root syncs, once with the sources of each of its Applications."""
    has_roots = bool(list_roots(facts))
    units = seen(facts.argocd_applications)
    synced = {each.name for unit in units for each in unit.objects if each.kind == "ApplicationSet"}
    for unit in units:
        if unit.owner and not (has_roots and unit.owner in synced):
            yield unit.owner, unit.sources
    for declared in () if has_roots or units else seen(facts.declared_applications):
        kind, _, name = declared.parent.partition("/")
        if kind == "ApplicationSet":
            yield name, declared.sources
