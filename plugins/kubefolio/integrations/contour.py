"""Contour: the hosts and Services of its HTTPProxies."""

from collections.abc import Iterator

from kubefolio.facts.routing import RouteRule
from kubefolio.facts.values import Body, dotted, mapping, mappings, string
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.entrances import describe_forwarder
from kubefolio.integrations.shared.git_routes import RouteInGit, make_rule


def _read_rules(manifest: Body, namespace: str) -> Iterator[RouteRule]:
    """Yield nothing for a root that only hands its host to other namespaces."""
    spec = mapping(manifest.get("spec"))
    rules = (*mappings(spec.get("routes")), mapping(spec.get("tcpproxy")))
    services = [service.get("name") for rule in rules for service in mappings(rule.get("services"))]
    included = {string(proxy.get("namespace")) or namespace for proxy in mappings(spec.get("includes"))}
    if services or included == {namespace}:
        yield make_rule([dotted(spec, "virtualhost.fqdn")], namespace, services)


INTEGRATION = Integration(
    name="Contour",
    understood=(
        "The hosts of HTTPProxies in Git. If Contour runs in the cluster, you have to state which applications "
        "it exposes."
    ),
    routes_in_git=(RouteInGit("projectcontour.io", "HTTPProxy", "contour", _read_rules),),
    forwarders=(describe_forwarder("Contour", "contour", "contour"),),
)
