"""ingress-nginx: aliases, sign-in and allow lists in the annotations of an Ingress."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend, Clients
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route, Service, ServicePort
from kubefolio.facts.routing import RouteRule
from kubefolio.integrations import aws_load_balancer
from kubefolio.integrations.other_proxies import list_without_upstreams
from kubefolio.integrations.shared.addresses import classify_clients, split_list
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import ChartClass, KnownChart
from kubefolio.integrations.shared.decode import Text, convert
from kubefolio.integrations.shared.entrances import Attachment, Entrance, Guard, Upstream, find_controllers, list_rules
from kubefolio.integrations.shared.routes import BASIC_AUTH, NAMESPACE, name_external_auth, services

_ANNOTATION = "metadata.annotations[nginx.ingress.kubernetes.io/{}]"
_DENIES_ALL = re.compile(r"\bdeny\s+all\b|\$remote_addr\s+!|0\.0\.0\.0/[01]\b")
_DENIALS = ("denylist-source-range", "configuration-snippet", "server-snippet")
_REDIRECTS = tuple(map(_ANNOTATION.format, ("permanent-redirect", "temporal-redirect")))
_STREAM_PORT = re.compile(r"(.+-)?[0-9]+-(tcp|udp)")
"""How its chart names the ports for `tcp` and `udp`."""
_OWN_PORTS = (80, 443, 8443, 10254)
_OWN_PORT_NAME = re.compile(r"https?\b|web|metrics|prometheus|health")
_BYPASSES = tuple(map(_ANNOTATION.format, ("ssl-passthrough", "canary")))
"""With one of these, the Ingress's own allow list and sign-in may not apply."""
_IMITATED = Missing("Traefik serves it in place of ingress-nginx, and may ignore its allow list", "undecidable")


def _read_sign_in(url: str | None, auth_type: str | None, passthrough: str | None, canary: str | None) -> str:
    if "true" in (passthrough, canary):
        return ""
    return BASIC_AUTH if auth_type in ("basic", "digest") else name_external_auth(url)


def read_clients(
    ranges: str | None,
    older_name: str | None,
    satisfy: str | None,
    url: str | None,
    auth_type: str | None,
    *denials: str | None,
) -> Clients:
    """Return whom an Ingress admits. With `satisfy: any`, its ranges only say who needn't sign in."""
    if satisfy == "any" and (url or auth_type):
        return "any"
    clients = classify_clients(split_list(ranges, older_name))
    may_deny_all = any(map(_DENIES_ALL.search, filter(None, denials)))
    return "listed" if clients == "any" and may_deny_all else clients


def read_effective_clients(passthrough: str | None, canary: str | None, *annotations: str | None) -> Clients:
    """Return whom an Ingress admits, from the values at `CLIENT_PATHS`."""
    clients = read_clients(*annotations)
    return "listed" if clients == "private" and "true" in (passthrough, canary) else clients


SIGN_IN = convert(_read_sign_in, _ANNOTATION.format("auth-url"), _ANNOTATION.format("auth-type"), *_BYPASSES)
CLIENT_PATHS = _BYPASSES + tuple(
    map(
        _ANNOTATION.format,
        ("allowlist-source-range", "whitelist-source-range", "satisfy", "auth-url", "auth-type", *_DENIALS),
    )
)


def _read_aliases(annotation: str | None) -> tuple[Text, ...]:
    return tuple(map(Text, (annotation or "").replace(",", " ").split()))


HOST_ALIASES = convert(_read_aliases, _ANNOTATION.format("server-alias"))
DEFAULT_BACKEND = convert(
    lambda namespace, name: services(namespace, [], name),
    NAMESPACE,
    _ANNOTATION.format("default-backend"),
    types=[str, str],
)
REDIRECTS = convert(lambda *urls: any(urls), *_REDIRECTS, types=[str, str])


def may_run(entrance: Entrance) -> bool:
    """Return whether an entrance may be ingress-nginx. Its annotations often stay behind after a migration."""
    is_other = entrance.is_exact or aws_load_balancer.is_own_class(entrance.class_name)
    return not is_other and entrance.product in ("", "nginx")


def add_aliases(facts: FactSet, ingress: Route) -> Iterator[RouteRule]:
    """Yield the rules of an Ingress with all names of their hosts. An alias counts for every Ingress with the host."""
    for rule in list_rules(ingress):
        aliases: list[Text] = []
        for host in rule.hosts:
            aliases += _index_aliases(facts).get((ingress.parents, host), ())
        patterns = [alias for alias in aliases if alias.startswith("~") or alias.endswith("*")]
        hosts = (*rule.hosts, *(alias for alias in aliases if alias not in patterns))
        yield replace(rule, hosts=tuple(dict.fromkeys(hosts)))
        if patterns:
            yield replace(rule, hosts=(), has_host_pattern=True)


@once
def _index_aliases(facts: FactSet) -> Mapping[object, list[Text]]:
    by_server = defaultdict[object, list[Text]](list)
    for ingress in seen(facts.ingresses):
        for host in ingress.hosts:
            by_server[ingress.parents, host] += ingress.host_aliases
    return by_server


def _list_stream_ports(facts: FactSet, controller: Service) -> list[int]:
    """Return the ports that a controller's Service opens for TCP or UDP. Only its ConfigMap tells where they lead."""
    if controller.type == "ClusterIP" or Backend(controller.namespace, controller.name) in list_without_upstreams(
        facts
    ):
        return []
    return [port.port for port in controller.ports if _is_stream_port(port)]


def _is_stream_port(port: ServicePort) -> bool:
    is_own = port.port in _OWN_PORTS or port.target in map(str, _OWN_PORTS) or _OWN_PORT_NAME.search(port.name)
    return bool(_STREAM_PORT.fullmatch(port.name)) or not (is_own or _OWN_PORT_NAME.search(port.target))


@once
def list_stream_targets(facts: FactSet) -> set[Backend]:
    """Return the likeliest targets of its ports for TCP and UDP: the Services with the same port."""
    controllers = find_controllers(facts, "nginx")
    numbers = {number for controller in controllers for number in _list_stream_ports(facts, controller)}
    targets = (service for service in seen(facts.services) if any(port.port in numbers for port in service.ports))
    return {Backend(service.namespace, service.name) for service in targets if service not in controllers}


def list_upstreams(facts: FactSet) -> Iterator[Upstream]:
    """Yield each controller with a port for TCP or UDP, which can lead to any port of any Service."""
    for controller in find_controllers(facts, "nginx"):
        if _list_stream_ports(facts, controller):
            yield Upstream(Backend(controller.namespace, controller.name))


def list_guards(_facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield what the annotations of an Ingress put in front of it."""
    route = attachment.route
    entrance = attachment.entrance
    is_imitated = entrance.product == "traefik" and "nginx" in f"{entrance.class_name} {entrance.name}"
    if route.kind == "Ingress" and may_run(entrance):
        yield Guard(route.sign_in, route.clients or "any")
    elif is_imitated and route.clients in ("private", "listed"):
        yield Guard(unread=_IMITATED)


_CLASS = ChartClass(
    usual_name="nginx",
    name_at="controller.ingressClassResource.name",
    default_at=("controller.ingressClassResource.default", "controller.watchIngressWithoutClass"),
)

INTEGRATION = Integration(
    name="ingress-nginx",
    understood=(
        "The Ingress annotations for server aliases, sign-in and IP allow lists, but not the controller's ConfigMaps."
    ),
    list_upstreams=list_upstreams,
    list_guards=list_guards,
    charts=(KnownChart(name="ingress-nginx", list_proxy_classes=_CLASS),),
)
