"""Turn Helm values, and the settings of custom resources, into the routes that are usually made of them."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kubefolio.facts.values import Body, dotted, mapping, mappings, sequence, string, strings
from kubefolio.integrations import tailscale
from kubefolio.integrations.shared.addresses import zone_of
from kubefolio.integrations.shared.mentions import list_url_hosts
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart
from kubefolio.sources.gitops.render.known_charts import find_chart
from kubefolio.sources.gitops.render.operated import describes_program, read_ingress_settings
from kubefolio.support.go_yaml import Plain

_RELEASE_NAME = "{{ .Release.Name }}"
_INGRESS_KEY = re.compile(r"ingress(es)?|[a-z]+Ingress|ingressGrpc")
_ROUTE_KEY = re.compile(r"httproute|gatewayapi", re.IGNORECASE)
_ROUTE_LIST_KEY = re.compile(r"(extra|additional)?(http)?routes?", re.IGNORECASE)
_HOSTS_KEY = re.compile(r"(extra|additional)?(host(name)?|fqdn)s?|domains", re.IGNORECASE)
_SETTINGS_KEY = re.compile(r"spec|hosts?|tls|ssl|cert-?manager|certificates?|acme|letsencrypt", re.IGNORECASE)
"""Keys in a chart's `ingress` values that hold settings, and aren't the names of further Ingresses."""
_PART_HOST_KEY = re.compile(r"(app|api|web|ui|frontend|admin|dashboard|public)Host(name)?")
_OWN_URL_KEY = re.compile(r"(app|external|public|root|site)_?url", re.IGNORECASE)
_OWN_HOSTS = (
    *("hostname", "host", "fqdn", "global.hostname", "global.host", "global.domain"),
    *("nextcloud.host", "zitadel.configmapConfig.ExternalDomain"),
)
_CLASS_PATHS = ("className", "ingressClassName", "ingressClass", "class", "spec.ingressClassName")
_CLASS_ANNOTATION = "kubernetes.io/ingress.class"
_GATEWAY_KEYS = frozenset({"parentRefs", "hostnames", "gateway", "gatewayName"})
_PORT_KINDS = ("TCPRoute", "UDPRoute")
_GATEWAY_KINDS = ("GRPCRoute", "TLSRoute", *_PORT_KINDS)
"""The Gateway API's kinds of routes besides HTTPRoute."""
_NOT_IN_HOST = re.compile(r"^/|^[^{]*,")
"""Shows that a value is a path like `/api` or a comma-separated list, and so isn't a host."""
_LISTEN_ADDRESS = re.compile(r"[\d.:\[\]]+|localhost")


class RouteManifest(NamedTuple):
    """A route guessed from Helm values, as an unparsed manifest. Without a name, it gets the release's name."""

    kind: str
    metadata: Body
    spec: Body


def read_route_values(chart: UnrenderedChart) -> Body:
    """Return a chart's values adjusted for how known charts enable and name routes, as Rancher's has one by default."""
    values = chart.values
    if chart.name == app_template.CHART:
        return app_template.name_routes(values, chart.full_name, chart.version)
    known = find_chart(chart.name)
    ingress = mapping(values.get("ingress"))
    if known.has_ingress_by_default or _is_ingress_for(string(values.get("host")), ingress):
        return values | {"ingress": {"enabled": True} | ingress}
    shared = mapping(dotted(values, "global.ingress"))
    if (hosts := known.list_shared_hosts(values)) and _is_shared(shared):
        return values | {"ingress": shared | {"hosts": list(hosts)}}
    expose = mapping(values.get("expose"))
    if expose.keys() & {"type", "ingress"}:  # `type` chooses one of its sections
        chosen = string(expose.get("type")).lower() or "ingress"
        return values | {"expose": {key: value for key, value in expose.items() if key.lower() in (chosen, "enabled")}}
    return values


def list_chart_routes(values: Body) -> Iterator[RouteManifest]:
    """Yield the routes that a chart's values ask for."""
    return _routes_in_values(_share_ingress_settings(values), _find_own_host(values))


def list_operator_routes(obj: Obj) -> Iterator[RouteManifest]:
    """Yield the routes that a custom resource asks its operator for."""
    ingress = mapping(obj.spec.get("ingress"))
    if describes_program(obj):
        yield from _routes_in_values(read_ingress_settings(obj))
    elif _read_class(ingress) or ingress.get("enabled") is True:
        yield from _routes_in_values({"ingress": ingress})


def _routes_in_values(values: Body, own_host: str = "") -> Iterator[RouteManifest]:
    """Yield the routes that Helm values define at any depth, by `hostnames` or a section such as `ingress`.

    A route that names no host may take `own_host`, as from `global.domain`, or that of a value like `externalUrl`.
    """
    yield from _list_direct_routes(values)
    url_host = _find_own_url_host(values)
    for key, section in values.items():
        for entry in mappings(section):  # a list, like `ingresses` or `routes`
            yield from _routes_in_values(_as_section(key, entry))
        if not isinstance(section, dict) or section.get("enabled") is False or is_object(section):
            continue
        is_enabled = section.get("enabled", section.get("create")) is True
        names_gateway = "parentRefs" in section or (is_enabled and _name_gateway(section))
        is_gateway_route = _ROUTE_KEY.fullmatch(key) or names_gateway
        # Some charts call a section `ingress` although it makes an HTTPRoute.
        is_ingress = _INGRESS_KEY.fullmatch(key) and not (section.get("hostnames") and is_gateway_route)
        if is_ingress:
            own_services = mapping(values.get("service"))
            yield from _list_ingresses(section, own_host, url_host if key == "ingress" else "", own_services)
        elif is_enabled and (route := _read_other_section(key, section, own_host)):  # Traefik, Istio or OpenShift
            yield route
        elif is_gateway_route and (hosts := _infer_hostnames(section, url_host, is_enabled=is_enabled)):
            yield from _routes_in_values(section | {"hostnames": hosts})
        else:
            yield from _routes_in_values(section, _find_component_host(key, section, own_host))


def _list_direct_routes(values: Body) -> Iterator[RouteManifest]:
    """Yield the routes that a section itself describes: by the Gateway API's fields, or by `ingressHost`."""
    has_only_a_port = values.get("kind") in _PORT_KINDS and mappings(values.get("parentRefs"))
    if sequence(values.get("hostnames")) or has_only_a_port:
        kind = values["kind"] if values.get("kind") in _GATEWAY_KINDS else "HTTPRoute"
        metadata = {"name": values.get("forceRename"), "labels": values.get("labels")}
        yield RouteManifest(kind, metadata, _name_gateway(values) | values)
    if host := string(values.get("ingressHost")):
        yield _ingress(values, [host])


def _infer_hostnames(route: Body, url_host: str, *, is_enabled: bool) -> list[str]:
    """Return hosts for a Gateway API route that lacks `hostnames`. A TCPRoute or UDPRoute has none."""
    if "hostnames" in route or route.get("kind") in _PORT_KINDS:
        return []
    may_take_url = is_enabled or "parentRefs" in route
    return _list_hosts(route) or strings([url_host] if may_take_url else [])


def _find_component_host(key: str, section: Body, chart_host: str) -> str:
    """Return the host for the routes of a subchart or a component that name none."""
    if section.keys() & {"ingress", "route"} and (host := _find_own_host(section)):
        return host
    return chart_host if key == "server" else ""  # in Argo CD's chart, `server.ingress` uses `global.domain`


def _read_other_section(key: str, section: Body, own_host: str) -> RouteManifest | None:
    """Return the route that enabled values like `ingressRoute`, `virtualService` or OpenShift's `route` ask for."""
    metadata = {"annotations": section.get("annotations")}
    hosts = _list_hosts(section)
    gateways = strings(section.get("gateways")) or strings([section.get("gateway")])
    if rules := _list_traefik_rules(key, section):
        return RouteManifest("IngressRoute", {"name": f"{_RELEASE_NAME}-{key}"}, section | {"routes": rules})
    if key.lower() == "virtualservice" and hosts and gateways:
        return RouteManifest("VirtualService", metadata, {"hosts": hosts, "gateways": gateways})
    host = next(iter(hosts), own_host)
    if key == "route" and host and not section.keys() & _GATEWAY_KEYS:
        return RouteManifest("Route", metadata, {"host": host})
    return None


def _share_ingress_settings(values: Body) -> Body:
    """Return Helm values in which each Ingress inherits the class and annotations of `ingress` or `global.ingress`."""
    top = mapping(values.get("ingress"))
    is_charts_own = top.get("enabled") is True and _infer_hosts(top, _find_own_host(values), _find_own_url_host(values))
    candidates = mappings([None if is_charts_own else top, dotted(values, "global.ingress")])
    shared = next(filter(_is_shared, candidates), None)
    return _with_ingress_defaults(values, shared) if shared else values


def _is_shared(ingress: Body) -> bool:
    return bool(_read_class(ingress)) and not _list_hosts(ingress) and ingress.get("enabled") is not False


def _with_ingress_defaults(values: Body, shared: Body) -> Body:
    completed = dict(values)
    for key, section in values.items():
        if isinstance(section, dict):
            is_ingress = _INGRESS_KEY.fullmatch(key)
            completed[key] = _inherit(section, shared) if is_ingress else _with_ingress_defaults(section, shared)
    return completed


def _inherit(ingress: Body, shared: Body) -> Body:
    """Return an Ingress's values with the shared class and annotations, unless the Ingress names a class."""
    annotations = mapping(shared.get("annotations")) | mapping(ingress.get("annotations"))
    if _read_class(ingress) or _CLASS_ANNOTATION in annotations:
        return ingress
    return ingress | {"className": _read_class(shared), "annotations": annotations}


def _read_class(ingress: Body) -> str:
    return next(filter(None, (string(dotted(ingress, path)) for path in _CLASS_PATHS)), "")


def _is_ingress_for(host: str, ingress: Body) -> bool:
    """Return whether `ingress` values with a class but no `enable` or `create` seem meant for the chart's `host`."""
    has_switch = bool(ingress.keys() & {"enable", "create"})
    if has_switch or not _read_class(ingress):
        return False
    return "." in host and bool(_find_url_host(host.removeprefix("*.")))


def _as_section(list_key: str, entry: Body) -> Body:
    """Wrap an entry of a list like `ingresses` or `routes` as the section `ingress` or `route` of a chart's values."""
    if list_key.lower().endswith("ingresses"):  # a list called `ingress` has a tunnel's or a network policy's rules
        return {"ingress": entry}
    if not (_ROUTE_LIST_KEY.fullmatch(list_key) or "parentRefs" in entry):
        return {"entry": entry | {"hostnames": None}}  # as of `hostAliases`
    return {"route": _name_gateway(entry) | entry}


def _name_gateway(section: Body) -> Body:
    """Return `parentRefs` for route values that name their Gateway by `gateway.name` or `gatewayName`."""
    by_keys = {"name": section.get("gatewayName"), "namespace": section.get("gatewayNamespace")}
    gateway = mapping(section.get("gateway")) or by_keys
    return {"parentRefs": [gateway]} if gateway.get("name") else {}


def _list_traefik_rules(key: str, section: Body) -> list[Body]:
    """Return the rules of Traefik's dashboard, or of a chart's `ingressRoute`."""
    if "matchRule" in section:
        return [{"match": section["matchRule"], "middlewares": section.get("middlewares")}]
    if key.lower() != "ingressroute":
        return []
    rules: list[Body] = []
    for rule in mappings(section.get("routes")) or [section]:
        match = string(rule.get("match") or rule.get("rule"))
        match = match or " || ".join(f"Host(`{host}`)" for host in _list_hosts(rule))
        if match:
            rules.append({"match": match, "middlewares": mappings(rule.get("middlewares"))})
    return rules


def _find_own_host(values: Body) -> str:
    """Return a chart's general host, from values like `hostname` or `global.domain`, for an Ingress without one."""
    cookies = mappings(dotted(values, "configMap.session.cookies"))  # Authelia's
    if cookies and (domain := string(cookies[0].get("domain"))):
        return f"{string(cookies[0].get('subdomain'))}.{domain}".lstrip(".")
    hosts = (string(dotted(values, path)) for path in _OWN_HOSTS)
    return next((host for host in hosts if host and not _LISTEN_ADDRESS.fullmatch(host)), "")


def _find_own_url_host(values: Body) -> str:
    urls = (string(url) for key, url in values.items() if _OWN_URL_KEY.fullmatch(key))
    return next(filter(None, (_find_url_host(url) for url in urls if "://" in url)), "")


def _list_ingresses(section: Body, own_host: str, url_host: str, own_services: Body) -> list[RouteManifest]:
    """Return the routes that a chart's `ingress` values ask for: one Ingress, or several as in `ingress.main`."""
    gateway = mapping(section.get("gatewayAPI"))
    hostnames = strings(gateway.get("hostnamesOverride")) or _list_hosts({"host": own_host or url_host})
    if hostnames and gateway.get("enabled") is True:  # then Authelia's chart makes an HTTPRoute instead
        return list(_routes_in_values({"hostnames": hostnames} | gateway))
    for_gateways = {key: child for key, child in section.items() if key.lower() == "httproute" or _is_attached(child)}
    if http_routes := list(_routes_in_values(for_gateways)):
        # Beside an HTTPRoute like `ingress.httpRoute`, the chart's general host is no sign of an Ingress too.
        others = {key: child for key, child in section.items() if key not in for_gateways}
        return http_routes + _list_ingresses(others, own_host="", url_host="", own_services=own_services)
    if ingresses := _list_ingresses_with_hosts(section, own_services):
        return ingresses
    # Hosts are only guessed for an Ingress that's expressly enabled.
    if section.get("enabled") is True and (hosts := _infer_hosts(section, own_host, url_host)):
        return [_ingress(section, hosts)]
    return []


def _list_ingresses_with_hosts(section: Body, own_services: Body) -> list[RouteManifest]:
    """Return the Ingresses of `ingress` and its children like `ingress.main` that list hosts, and aren't disabled."""
    ingresses: list[RouteManifest] = []
    children = mappings([child for key, child in section.items() if not _SETTINGS_KEY.fullmatch(key)])
    if _is_shared(section):
        children = [_inherit(child, section) for child in children]
    for candidate in (section, *children):
        hosts = _list_hosts(candidate)
        if hosts and candidate.get("enabled", candidate.get("enable", True)) is True:
            ingresses += _divide_by_service(candidate, hosts, own_services)
    return ingresses


def _divide_by_service(ingress: Body, hosts: Sequence[str], own_services: Body) -> Iterator[RouteManifest]:
    """Yield up to two Ingresses for `ingress` values: one to the chart's own Services, and one to other Services."""
    rules: list[Body] = []
    own_hosts = list(hosts)
    for entry in mappings(ingress.get("hosts")):
        host = _read_host(entry)
        names = [string(dotted(path, "service.name")) for path in mappings(entry.get("paths"))]
        others = [name for name in names if name and name not in own_services and "{" not in name]
        if others and host in own_hosts:
            rules.append(
                {"host": host, "http": {"paths": [{"backend": {"service": {"name": name}}} for name in others]}}
            )
            if others == names:
                own_hosts.remove(host)
    if own_hosts:
        yield _ingress(ingress, own_hosts)
    if rules:
        manifest = _ingress(ingress, ())
        yield manifest._replace(spec=manifest.spec | {"rules": rules})


def _is_attached(route: object) -> bool:
    return mapping(route).keys() >= {"hostnames", "parentRefs"}


def _infer_hosts(ingress: Body, own_host: str, url_host: str) -> list[str]:
    """Return hosts for `ingress` values that list none: from `url`, the chart's host, `tls` or keys like `apiHost`."""
    if host := _find_url_host(string(ingress.get("url"))) or own_host:
        return [host]
    certified = [host for entry in mappings(ingress.get("tls")) for host in strings(entry.get("hosts"))]
    named = [string(host) for key, host in ingress.items() if _PART_HOST_KEY.fullmatch(key)]
    may_be_short = _read_class(ingress) == tailscale.CLASS
    for hosts in (certified, named, [url_host]):
        whole = (host for host in hosts if host and ("." in host or may_be_short))
        if exact := [host for host in whole if "*" not in host]:
            return exact
    return []


def _find_url_host(url: str) -> str:
    """Return the host of a URL, which may lack its scheme; empty if it only works inside the cluster."""
    host = "".join(list_url_hosts(url if "://" in url else f"https://{url}")[:1])
    return "" if _LISTEN_ADDRESS.fullmatch(host) or zone_of(host) == "inside" else host


def _list_hosts(values: Body) -> list[str]:
    """Return the hosts in a route's Helm values, from keys like `host` or `hosts`; `domain` completes a short name."""
    entries = []
    for key in filter(_HOSTS_KEY.fullmatch, values):
        value = values[key]
        by_name = mapping(value).values() if key.endswith("s") else ()
        entries += [*sequence(value), *by_name] or [value]
    rules = values.get("rulesOverride") or values.get("rules") or dotted(values, "spec.rules")
    entries += [rule.get("host") for rule in (*mappings(rules), *mappings(values.get("extraRules")))]
    hosts = list(filter(None, map(_read_host, entries)))
    domain = string(values.get("domain") or values.get("domainName"))
    if not domain or (hosts and _read_class(values) == tailscale.CLASS):
        return hosts
    short_names = hosts or strings([values.get("subdomain")])
    return [host if _is_whole(host) else f"{host}.{domain}" for host in short_names] or [domain]


def _read_host(entry: Plain) -> str:
    if isinstance(entry, dict) and entry.get("enabled") is not False:
        name = string(entry.get("name"))  # a short one only labels the entry
        entry = entry.get("host") or entry.get("hostname") or (name if _is_whole(name) else "")
    return entry if isinstance(entry, str) and not _NOT_IN_HOST.match(entry) else ""


def _is_whole(host: str) -> bool:
    return "." in host or "{" in host


def _ingress(values: Body, hosts: Sequence[str]) -> RouteManifest:
    spec: Body = {
        "rules": [{"host": host} for host in hosts],
        "ingressClassName": _read_class(values) or None,
        "tls": [{}] if values.get("tls") else [],
    }
    return RouteManifest("Ingress", {"annotations": values.get("annotations")}, spec)
