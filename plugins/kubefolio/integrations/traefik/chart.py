"""What the values of Traefik's chart tell without rendering it."""

import re
from collections.abc import Callable, Iterable, Iterator

from kubefolio.facts.dependencies import DeclaredClass
from kubefolio.facts.values import Body, dotted, mapping, strings
from kubefolio.integrations.shared.charts import KnownChart, Release, declare_class
from kubefolio.integrations.traefik.middlewares import split_middlewares

_NGINX_PROVIDERS = ("providers.kubernetesIngressNGINX", "providers.kubernetesIngressNginx")
"""Versions of the chart spell it differently."""
_MIDDLEWARES_OPTION = re.compile(r"--entrypoints\.[\w-]{1,63}\.http\.middlewares=(.*)", re.IGNORECASE)


def _list_classes(release: Release) -> Iterator[DeclaredClass]:
    """Yield the ingress classes that Traefik serves, and its GatewayClass and Gateway if that provider is on."""
    read = release.read
    if read("ingressClass.enabled") != "false":
        is_default = read("ingressClass.isDefaultClass") != "false"
        yield from declare_class("IngressClass", read("ingressClass.name") or release.full_name, is_default=is_default)
    yield from declare_class("IngressClass", read("providers.kubernetesIngress.ingressClass"))
    yield from declare_class("IngressClass", read("providers.kubernetesCRD.ingressClass"))
    yield from declare_class("IngressClass", find_nginx_class(read))
    if read("providers.kubernetesGateway.enabled") == "true":
        class_name = read("gatewayClass.name") or "traefik"
        yield from declare_class("GatewayClass", class_name)
        if read("gateway.enabled") != "false":
            name = f"{read('gateway.namespace') or release.namespace}/{read('gateway.name') or 'traefik-gateway'}"
            yield from declare_class("Gateway", name, class_name)


def find_nginx_class(read: Callable[[str], object]) -> str:
    """Return the class that Traefik serves in place of ingress-nginx, if any. `read` gives the value at a path."""
    for provider in _NGINX_PROVIDERS:
        if read(f"{provider}.enabled") in (True, "true"):
            return str(read(f"{provider}.ingressClass") or "nginx")
    return ""


def _list_middlewares(values: Body) -> Iterable[str]:
    """Return the middlewares of the entry points, from `additionalArguments` and `ports`."""
    options = map(_MIDDLEWARES_OPTION.match, strings(values.get("additionalArguments")))
    lists = [option[1] for option in options if option]
    for port in mapping(values.get("ports")).values():
        lists += strings(dotted(port, "http.middlewares") or dotted(port, "middlewares"))
    return split_middlewares(",".join(lists))


CHART = KnownChart(
    name="traefik",
    list_proxy_classes=_list_classes,
    list_middlewares=_list_middlewares,
    is_persistence_off=True,
)
