"""The dependencies between applications. There may always be more, since addresses in Secrets aren't read."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from kubefolio.facts.factset import FactSet, once
from kubefolio.model.applications import Application, list_with_apart
from kubefolio.model.dependencies.edges import KINDS, Dependency, Kind, Resource, Target, software_id
from kubefolio.model.dependencies.evidence import Evidence
from kubefolio.model.dependencies.roles import IDENTITY_PROVIDERS, ROLES

__all__ = ["Dependencies", "Dependency", "Resource", "Target", "find_dependencies"]


class Dependencies:
    """The dependency graph, with at most one edge from each application to each thing that it uses."""

    def __init__(self, edges: Iterable[Dependency] = ()) -> None:
        self.edges = tuple(edges)
        self._by_user = defaultdict[Application, list[Dependency]](list)
        self._by_target = defaultdict[Target, list[Dependency]](list)
        for edge in self.edges:
            self._by_user[edge.user].append(edge)
            self._by_target[edge.used].append(edge)

    @property
    def targets(self) -> tuple[Target, ...]:
        """Every application, storage class, Gateway and database that some application uses."""
        return tuple(self._by_target)

    def uses(self, application: Application) -> Sequence[Dependency]:
        """Return an application's dependencies, sorted by kind and name."""
        return self._by_user.get(application, ())

    def used_by(self, target: Target) -> Sequence[Dependency]:
        """Return the dependencies on a target, sorted by the name of the application that uses the target."""
        return self._by_target.get(target, ())


@once
def find_dependencies(facts: FactSet) -> Dependencies:
    """Return the dependency graph, corrected by `mkdocs.yml`; raise NotReadError if the applications aren't known."""
    candidates = sorted(_list_candidates(facts), key=_rank)
    removed: set[tuple[str, ...]] = {(*edge.user, *edge.used) for edge in facts.stated_edges if edge.is_removed}
    merged: dict[tuple[Application, Target], Dependency] = {}
    for edge in _without_redundant(candidates):
        if (*_place(edge.user), *_place(edge.used)) in removed:  # by the owner
            continue
        # Of several edges with the same ends, the first stays. It cites the sources of all: cluster, Git or owner.
        ends = (edge.user, edge.used)
        first = merged.setdefault(ends, edge)
        if first.sources != edge.sources:
            merged[ends] = replace(first, sources=tuple(sorted({*first.sources, *edge.sources})))
    return Dependencies(merged.values())


def _list_candidates(facts: FactSet) -> list[Dependency]:
    """Return the edges that are seen or stated in each environment. An application that names none is in all."""
    by_environment = defaultdict[str, list[Application]](list)
    everywhere = sorted({name for application in list_with_apart(facts) for name in application.environments}) or [""]
    for application in list_with_apart(facts):
        for environment in application.environments or everywhere:
            by_environment[environment].append(application)
    candidates: list[Dependency] = []
    for environment, users in by_environment.items():
        evidence = Evidence(facts, list_with_apart(facts), environment)
        for user in users:
            if not user.runs_nothing:  # or more applications would use something than there are
                candidates.extend(evidence.list_uses(user))
        candidates += list(_list_added(facts, users, [edge.used for edge in candidates]))
    return candidates


def _without_redundant(edges: Sequence[Dependency]) -> Iterator[Dependency]:
    """Yield the edges, except those that point back to their application, or that another edge explains better."""
    tunnelled: set[tuple[Target, Target]] = {(edge.used, edge.user) for edge in edges if edge.reason == "tunnel"}
    signed_in = {(edge.user, edge.used) for edge in edges if edge.reason in ("issuer", "guard")}
    for edge in edges:
        ends = (edge.user, edge.used)
        # A tunnel's rules have an application's address, but it's the application that depends on the tunnel.
        is_tunnel_rule = edge.reason == "address" and ends in tunnelled
        # Signing in at an identity provider says more than also reading that provider's database.
        is_providers_store = edge.kind in ("database", "cache") and ends in signed_in
        if not (_is_own(edge) or is_tunnel_rule or is_providers_store):
            yield edge


def _is_own(edge: Dependency) -> bool:
    """Return whether a dependency points back to its application, or by a URL to another copy of that software."""
    software = software_id(edge.user) if edge.reason == "endpoint" else ""
    return edge.user is edge.used or bool(software and software == software_id(edge.used))


def _place(target: Target) -> tuple[str, str]:
    return target.namespace, target.name


def _rank(edge: Dependency) -> tuple[str, bool, int, str, bool]:
    return edge.user.name, edge.reason == "stated", KINDS.index(edge.kind), edge.used.name, edge.reason == "guard"


def _list_added(facts: FactSet, users: Sequence[Application], targets: Sequence[Target]) -> Iterator[Dependency]:
    anywhere = {_place(target): target for target in (*targets, *list_with_apart(facts))}
    here = {_place(user): user for user in users}
    for edge in facts.stated_edges:
        user = here.get(edge.user)
        used = here.get(edge.used) or anywhere.get(edge.used)
        if user and used and not edge.is_removed:
            software = software_id(used)
            kind: Kind = "sign-in" if software in IDENTITY_PROVIDERS else ROLES.get(software, "application")
            yield Dependency(user, used, kind, "stated", ("owner",))
