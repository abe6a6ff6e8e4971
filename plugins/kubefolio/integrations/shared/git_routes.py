"""How an integration reads the hosts and Services of a kind of route from a manifest in Git."""

from collections.abc import Callable, Iterable

from kubefolio.facts.network import Backend
from kubefolio.facts.routing import RouteRule
from kubefolio.facts.values import Body, string, text
from kubefolio.support.frozen import frozen


@frozen
class RouteInGit:
    """A kind of route, and how to read its manifests."""

    group: str
    kind: str
    usual_class: str
    """The ingress class of a route that names none."""
    read_rules: Callable[[Body, str], Iterable[RouteRule]]
    """Takes the manifest and its namespace. A rule without a host is left out."""


def make_rule(hosts: Iterable[object], namespace: str, services: Iterable[object]) -> RouteRule:
    """Return a rule from the values in a manifest. A Service may be written as `NAMESPACE/NAME`."""
    backends = set()
    for service in filter(None, map(string, services)):
        other_namespace, _, name = service.rpartition("/")
        backends.add(Backend(text(other_namespace or namespace), text(name)))
    return RouteRule(tuple(text(host) for host in map(string, hosts) if host), tuple(sorted(backends)))
