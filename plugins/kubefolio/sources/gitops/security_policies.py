"""Find the SecurityPolicies of Envoy Gateway that a route in Git inherits from its Gateways."""

from collections import defaultdict
from collections.abc import Iterator

from kubefolio.facts.network import DeclaredNetwork, Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import SecurityPolicy


class SecurityPolicies:
    """The policies of one cluster. Charts name their routes, so one that may be a route's own counts as that."""

    def __init__(self) -> None:
        self._of_gateways: dict[tuple[str, str, str], str] = {}
        self._of_routes = defaultdict[str, list[SecurityPolicy]](list)
        self._routes = defaultdict[str, set[str]](set)

    def add(self, application: DeclaredApplication) -> None:
        """Note the policies and routes that an application or a step declares."""
        for route in application.routes:
            self._routes[route.namespace].add(route.name)
        for policy in (application.network or DeclaredNetwork()).security_policies:
            gateways = [target for target in policy.targets if target.kind == "Gateway"]
            for gateway in gateways:
                self._of_gateways[policy.namespace, gateway.name, gateway.section] = f"{policy.namespace}/{policy.name}"
            if not gateways:
                self._of_routes[policy.namespace].append(policy)

    def list_inherited(self, route: Route) -> Iterator[str]:
        """Yield each as `namespace/name`. A route's own replaces its listener's, which replaces the Gateway's."""
        if route.kind != "HTTPRoute" or not self._of_gateways or self._may_have_own(route):
            return
        for parent in route.parent_refs:
            of_listener = self._of_gateways.get((parent.namespace, parent.name, parent.section))
            if policy := of_listener or self._of_gateways.get((parent.namespace, parent.name, "")):
                yield policy

    def _may_have_own(self, route: Route) -> bool:
        for policy in self._of_routes[route.namespace]:
            if policy.selectors:
                return True
            for target in policy.targets:
                meant = [name for name in self._routes[route.namespace] if f"{target.name}-".startswith(f"{name}-")]
                if route.name in meant or not meant:
                    return True
        return False
