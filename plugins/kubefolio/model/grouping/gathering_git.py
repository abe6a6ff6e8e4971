"""Build applications from Git alone. A route goes to the application that it leads to, a PVC to the one mounting it."""

import re
from collections import defaultdict
from collections.abc import Sequence
from itertools import product

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.kinship import has_hidden_alias
from kubefolio.facts.network import Route
from kubefolio.facts.repository import UNKNOWN_CLASS, DeclaredApplication
from kubefolio.facts.storage import VolumeClaim
from kubefolio.model.declared import Declared, check_unread, list_declared, name_environments
from kubefolio.model.draft import ENGINES, Draft

_PLACEHOLDER = re.compile(r"[${<\s]")
_NOT_IN_GIT = Missing("Git doesn't declare the claim", "undecidable")


def gather_declared(facts: FactSet, *, with_steps: bool = False) -> list[Draft]:
    """Return the applications that Git declares; `with_steps` adds the Flux Kustomizations that run nothing."""
    declarations = list_declared(facts)
    drafts: list[Draft | None] = []
    for declared in declarations:
        application = declared.application
        is_idle_step = with_steps and application.role == "kustomization" and application.runs_nothing
        drafts.append(_start(facts, declared) if application.is_application or is_idle_step else None)
    listed = list(filter(None, drafts))
    check_unread(facts, sum(draft.has_page for draft in listed))
    users = _Users()
    for declared, draft in zip(declarations, drafts, strict=True):
        if draft:
            users.add(declared.application, draft)
    for declared, draft in zip(declarations, drafts, strict=True):
        application = declared.application
        names = (application.runs_in or application.namespace, application.name, *application.former_names)
        is_hidden = (draft or application.role == "app") and any(map(has_hidden_alias, names))
        takers = _Users() if is_hidden else users  # no other page may show what it declares
        takers.hand_out_routes(application, draft)
        takers.hand_out_claims(application, draft)
    _add_undeclared_claims(declarations, drafts)
    for draft in listed:  # several units may apply one file
        draft.routes = list(dict.fromkeys(draft.routes))
        draft.claims = list(dict.fromkeys(draft.claims))
    return listed


def _start(facts: FactSet, declared: Declared) -> Draft:
    application = declared.application
    draft = Draft(application.name, application.runs_in or application.namespace, ENGINES[application.engine])
    draft.declare(declared)
    draft.has_page = application.is_application
    draft.ways += application.ways
    draft.environments = name_environments(facts, application)
    if not declared.is_part:
        draft.bonds.add("unit")
    return draft


def _add_undeclared_claims(declarations: Sequence[Declared], drafts: Sequence[Draft | None]) -> None:
    """Add the PVCs that applications mount and Git doesn't declare, unless Git may have them under another name."""
    names = defaultdict[object, set[str]](set)
    with_placeholders: set[tuple[object, str]] = set()
    for declared in declarations:
        for cluster, claim in product(declared.application.clusters, declared.application.claims):
            names[cluster].add(claim.name)
            if _PLACEHOLDER.search(claim.name):
                with_placeholders.add((cluster, claim.namespace))
    for declared, draft in zip(declarations, drafts, strict=True):
        application = declared.application
        if draft is None or (application.cluster, draft.namespace) in with_placeholders:
            continue
        if not {claim.name for claim in draft.claims} <= set(application.mounts):
            continue
        for name in application.mounts:
            if name not in names[application.cluster] and not _PLACEHOLDER.search(name):
                draft.claims.append(_describe_undeclared(name, Untrusted(draft.namespace)))


def _describe_undeclared(name: Untrusted, namespace: Untrusted) -> VolumeClaim:
    return VolumeClaim(
        name=name,
        namespace=namespace,
        phase=Untrusted(""),
        storage_class=UNKNOWN_CLASS,
        volume=Untrusted(""),
        requested_bytes=_NOT_IN_GIT,
        capacity_bytes=_NOT_IN_GIT,
    )


class _Users:
    """Adds the routes and PVCs in Git to the applications that serve or mount them."""

    def __init__(self) -> None:
        self._by_backend = defaultdict[tuple[object, Backend], list[Draft]](list)
        self._by_claim = defaultdict[tuple[object, str, str], list[Draft]](list)

    def add(self, application: DeclaredApplication, draft: Draft) -> None:
        for cluster, backend in product(application.clusters, application.backends):
            self._by_backend[cluster, backend].append(draft)
        for claim in application.mounts:
            self._by_claim[application.cluster, draft.namespace, claim].append(draft)

    def hand_out_routes(self, application: DeclaredApplication, declarer: Draft | None) -> None:
        for route in application.routes:
            reached = defaultdict[Draft | None, set[Backend]](set)
            for backend in route.backends:
                servers = [each for cluster in application.clusters for each in self._by_backend[cluster, backend]]
                fallback = declarer if servers or application.may_serve(route, backend.namespace) else None
                for server in servers if servers and declarer not in servers else [fallback]:
                    reached[server].add(backend)
            for owner in filter(None, reached or [declarer]):
                owner.routes.append(_narrow(route, reached[owner]) if len(reached) > 1 else route)

    def hand_out_claims(self, application: DeclaredApplication, declarer: Draft | None) -> None:
        for claim in application.claims:
            users: list[Draft] = []
            for cluster in application.clusters:
                users += self._by_claim[cluster, claim.namespace, claim.name]
            may_mount_it = application.is_rendered is not True or claim.name in application.mounts
            if declarer and (may_mount_it or not users):
                users.append(declarer)
            for user in users:
                user.claims.append(claim)


def _narrow(route: Route, backends: set[Backend]) -> Route:
    """Return the part of a route that leads to these Services."""
    ways = tuple(way for way in route.ways if not way.backends or backends.intersection(way.backends))
    hosts = tuple(host for host in route.hosts if any(host in way.hosts for way in ways))
    return replace(route, ways=ways or route.ways, hosts=hosts)
