"""APISIX: the hosts and Services of its ApisixRoutes."""

from collections.abc import Iterator

from kubefolio.facts.routing import RouteRule
from kubefolio.facts.values import Body, dotted, mappings, strings
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.entrances import describe_forwarder
from kubefolio.integrations.shared.git_routes import RouteInGit, make_rule


def _read_rules(manifest: Body, namespace: str) -> Iterator[RouteRule]:
    """Yield nothing for a rule with only `upstreams`, which are outside the cluster."""
    for rule in mappings(dotted(manifest, "spec.http")):
        if services := [backend.get("serviceName") for backend in mappings(rule.get("backends"))]:
            yield make_rule(strings(dotted(rule, "match.hosts")), namespace, services)


INTEGRATION = Integration(
    name="APISIX",
    understood=(
        "The hosts of ApisixRoutes in Git. If APISIX runs in the cluster, you have to state which applications "
        "it exposes."
    ),
    routes_in_git=(RouteInGit("apisix.apache.org", "ApisixRoute", "apisix", _read_rules),),
    forwarders=(describe_forwarder("APISIX", "apache/apisix", "apisix"),),
)
