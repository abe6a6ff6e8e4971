"""Paths to a Service whose host also has a more open route to another Service, which may pass the requests on.

This is split DNS with a proxy: the private gateway leads straight to the application, and the public one to a proxy
whose upstreams aren't Kubernetes objects. A sign-in proxy gets a whole host for no other purpose than to pass it on.
Any other Service may be a proxy too, or may answer the requests itself, so the path through it is unknown.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.exposure import Backend, Way
from kubefolio.integrations.shared.entrances import Attachment
from kubefolio.integrations.shared.proxies import SIGN_IN_PROXY
from kubefolio.model.reach.ports import doubt
from kubefolio.model.reach.statements import EVERYTHING, Statements, list_names

MAY_BE_PASSED_ON = Missing("its host is public at another Service, which may pass requests on", "undecidable")


def list_root_backends(attachment: Attachment) -> tuple[Backend, ...]:
    """Return the Services to which a route's rule sends `/`, and so every path that no other rule takes."""
    paths = attachment.rule.paths or attachment.route.paths
    roots = (path for path in paths if path.match == "prefix" and path.path in ("", "/"))
    return tuple(target.backend for path in roots for target in path.targets)


def has_sign_in_proxy(backends: Iterable[Backend]) -> bool:
    """Return whether one of these Services is named like that of a sign-in proxy."""
    return any(SIGN_IN_PROXY.search(backend.service) for backend in backends)


def index_passed_on(ways: Iterable[Way], statements: Statements) -> dict[Backend, list[Way]]:
    """Return the paths through another Service to each Service, given the paths to the Services that get `/`."""
    by_host = defaultdict[Untrusted, list[Way]](list)
    for way in ways:
        for host in way.hosts:
            if "*" not in host:
                by_host[host].append(way)
    passed_on = defaultdict[Backend, list[Way]](list)
    for host, same_host in by_host.items():
        for outer, backend in _pair_with_backends(same_host):
            passed_on[backend] += _pass_on(outer, host, backend, statements)
    return dict(passed_on)


def _pair_with_backends(same_host: Sequence[Way]) -> Iterator[tuple[Way, Backend]]:
    """Yield each path that may pass the internet's requests on, with each Service that may get them.

    Of the paths that differ only in their route, one is enough to show that. A host can have thousands of routes, and
    a path through each public one to each private Service would make millions.
    """
    not_public = dict.fromkeys(way.backends for way in same_host if way.zone != "internet")
    for alike in _group_alike(filter(_may_pass_on, same_host)):
        outer_by_backend: dict[Backend, Way] = {}
        for backends in not_public:
            through_others = (way for way in alike if set(backends).isdisjoint(way.backends))
            if outer := next(through_others, None):
                outer_by_backend |= dict.fromkeys(backends, outer)
        for backend, outer in outer_by_backend.items():
            yield outer, backend


def _group_alike(ways: Iterable[Way]) -> Iterator[list[Way]]:
    """Yield the groups of paths that are the same up to their route, with one path for each set of Services."""
    groups = defaultdict[tuple[Way, bool], dict[tuple[Backend, ...], Way]](dict)
    for way in ways:
        up_to_route = replace(way, hops=way.hops[:-1], backends=(), hosts=(), unlinked_hosts=())
        groups[up_to_route, has_sign_in_proxy(way.backends)].setdefault(way.backends, way)
    for by_backends in groups.values():
        yield list(by_backends.values())


def _may_pass_on(way: Way) -> bool:
    """Return whether the internet reaches a path's Services, or may reach a sign-in proxy among them."""
    return way.zone == "internet" or (way.zone == "unknown" and has_sign_in_proxy(way.backends))


def _pass_on(outer: Way, host: Untrusted, backend: Backend, statements: Statements) -> Iterator[Way]:
    """Yield the path that goes on from another route's Service to `backend`, unless `exposure` rules that out."""
    way = replace(outer, hosts=(host,), backends=(backend,))
    if has_sign_in_proxy(outer.backends):
        yield way
        return
    statement = statements.find(list_names("service", f"{backend.namespace}/{backend.service}"))
    if statement is None or statement.entry == EVERYTHING:
        # Without a host, the suggested entry is the Service. The host's entry would also settle the other route.
        yield doubt(replace(way, hosts=()), MAY_BE_PASSED_ON)
    elif statement.opens:
        yield replace(way, is_stated=True, is_inferred=False)
