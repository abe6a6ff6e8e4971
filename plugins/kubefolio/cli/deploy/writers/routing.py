"""The chart's values that attach the site to an entrance, modelled on a route that already uses it."""

from __future__ import annotations

from dataclasses import field, replace
from fnmatch import fnmatchcase
from itertools import chain
from statistics import multimode
from typing import Any

from kubefolio.cli.deploy.writers.cluster import read_object
from kubefolio.cli.deploy.writers.entrances import EntranceChoice
from kubefolio.facts.network import GatewayListener, Route
from kubefolio.facts.routing import Middleware
from kubefolio.integrations.external_dns import spell_annotation
from kubefolio.integrations.traefik.middlewares import OF_CRD, list_names
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.frozen import frozen

CLUSTER_ISSUER = "cert-manager.io/cluster-issuer"
MIDDLEWARES = "traefik.ingress.kubernetes.io/router.middlewares"
_CERT_RESOLVER = "traefik.ingress.kubernetes.io/router.tls.certresolver"
_ENTRY_POINTS = "traefik.ingress.kubernetes.io/router.entrypoints"
_ALB_PORTS = "alb.ingress.kubernetes.io/listen-ports"
SHARED_ANNOTATIONS = (
    CLUSTER_ISSUER,
    _ALB_PORTS,
    "alb.ingress.kubernetes.io/scheme",
    "alb.ingress.kubernetes.io/ssl-redirect",
    "alb.ingress.kubernetes.io/target-type",
    *spell_annotation("cloudflare-proxied"),
    *spell_annotation("target"),
    "kubernetes.io/ingress.class",
    "nginx.ingress.kubernetes.io/force-ssl-redirect",
    "nginx.ingress.kubernetes.io/ssl-redirect",
    _ENTRY_POINTS,
    "traefik.ingress.kubernetes.io/router.tls",
    _CERT_RESOLVER,
)
"""Annotations that describe the entrance. Others, such as a login, belong to one application."""
_NAME_LABEL = "kubernetes.io/metadata.name"
_GATEWAY_API = "gateway.networking.k8s.io"
_TRAEFIK_API = "traefik.io/v1alpha1"
_REDIRECT_NAME = "site-to-https"


@frozen
class Routing:
    """How the site is exposed."""

    values: dict[str, Any] = field(default_factory=dict)
    namespace_labels: dict[str, str] = field(default_factory=dict)
    """Labels without which the Gateway doesn't accept the namespace's routes."""
    warning: str = ""
    model: Route | None = field(default=None, compare=False)
    """The Ingress or IngressRoute that the site's is modelled on."""


def plan_routing(entrance: EntranceChoice, address: str, namespace: str, cluster: KubernetesSettings | None) -> Routing:
    """Return how to expose an address through an entrance. `cluster` is asked for details that facts don't have."""
    if entrance.kind == "Gateway":
        gateway = read_object(cluster, "Gateway", *entrance.name.split("/"))
        routing = _plan_http_route(entrance, gateway, address, namespace)
        if gateway and (redirects := _read_host_redirects(entrance, address, namespace, cluster)):
            return _add_http_redirect(routing, gateway, _list_listeners(entrance, address), redirects[0], namespace)
        return routing
    model = max(entrance.list_models(address) or entrance.routes, key=lambda route: route.tls)
    redirect = next((middleware for route, middleware in entrance.redirects if route is model), None)
    manifest = read_object(cluster, entrance.kind, model.namespace, model.name)
    if entrance.kind == "Ingress":
        return _plan_ingress(model, manifest, namespace, redirect)
    return _plan_ingress_route(model, manifest, address, redirect, entrance.twins)


def _read_host_redirects(
    entrance: EntranceChoice, address: str, namespace: str, cluster: KubernetesSettings | None
) -> list[dict[str, Any]]:
    """Return the neighbours' redirects to HTTPS as HTTPRoute specs for an address; none if one already covers it."""
    specs = []
    sections = {"", *(listener.name for listener in _list_listeners(entrance, address))}
    for route in entrance.routes:
        if route.backends or route.namespace == namespace:
            continue
        manifest = read_object(cluster, "HTTPRoute", route.namespace, route.name)
        rules = manifest.get("spec", {}).get("rules") or ()
        for step in chain.from_iterable(rule.get("filters") or () for rule in rules):
            redirect = {"statusCode": 302, **step.get("requestRedirect", {})}  # Argo CD compares defaults too
            if redirect.get("scheme") != "https" or redirect.keys() & {"hostname", "path"}:
                continue
            is_attached = any(each.section in sections and each.accepted is not False for each in route.parent_refs)
            if is_attached and any(fnmatchcase(address, host) for host in route.hosts or ("*",)):
                return []
            matches = [{"path": {"type": "PathPrefix", "value": "/"}}]
            filters = [step | {"requestRedirect": redirect}]
            specs.append({"hostnames": [address], "rules": [{"matches": matches, "filters": filters}]})
    return specs


def _add_http_redirect(
    routing: Routing, gateway: dict[str, Any], listeners: list[GatewayListener], spec: dict[str, Any], namespace: str
) -> Routing:
    """Add an HTTPRoute with a redirect's spec on the HTTP listener, if the site is only served over HTTPS."""
    own = routing.values["gateway"]
    plain = [listener.name for listener in listeners if listener.protocol == "HTTP"]
    if routing.warning or own.get("sectionName") in (None, *plain):
        return routing
    manifests = {listener.get("name", ""): listener for listener in gateway["spec"]["listeners"]}
    labels = _find_required_labels(manifests.get(plain[0], {}), own["namespace"], namespace) if plain else None
    if labels is None:
        return replace(routing, warning="The site has no redirect to HTTPS: no HTTP listener accepts its routes")
    parent = {"group": _GATEWAY_API, "kind": "Gateway", "name": own["name"], "namespace": own["namespace"]}
    parents = {"parentRefs": [parent | {"sectionName": plain[0]}]}
    route = _build_redirect(f"{_GATEWAY_API}/v1", "HTTPRoute", parents | spec)
    return Routing(routing.values | {"extraObjects": [route]}, routing.namespace_labels | labels)


def _build_redirect(api_version: str, kind: str, spec: dict[str, Any]) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": _REDIRECT_NAME}, "spec": spec}


def _plan_http_route(entrance: EntranceChoice, gateway: dict[str, Any], address: str, namespace: str) -> Routing:
    gateway_namespace, name = entrance.name.split("/")
    values = {"gateway": {"enabled": True, "name": name, "namespace": gateway_namespace}}
    listeners = _list_listeners(entrance, address)
    others = replace(entrance, routes=tuple(route for route in entrance.routes if route.namespace != namespace))
    ports = _choose_ports(others, address)
    chosen = [listener for listener in listeners if not ports or listener.port in ports]
    names_listener = bool(ports) and (len(ports) == 1 or chosen != listeners)
    if not chosen:
        place = f" on port {max(ports)}" if listeners else ""
        warning = f"{entrance.label} has no listener for {address}{place}. Add one"
        return Routing(values, warning=warning if gateway else "")  # a snapshot's host names may be aliases
    if names_listener:
        chosen = chosen[:1]
        values["gateway"]["sectionName"] = chosen[0].name
    if not gateway:
        return Routing(values)
    manifests = {listener.get("name", ""): listener for listener in gateway["spec"]["listeners"]}
    for listener in chosen:
        labels = _find_required_labels(manifests.get(listener.name, {}), gateway_namespace, namespace)
        if labels is not None:
            return Routing(values, labels)
    refusal = f"{entrance.label} doesn't accept routes from the namespace {namespace}"
    return Routing(values, warning=f"{refusal}. Add it to allowedRoutes of the listener {chosen[0].name}")


def _list_listeners(entrance: EntranceChoice, address: str) -> list[GatewayListener]:
    """Return the listeners for an address: HTTPS first, and then the closest host name, which gets its requests."""

    def rank(listener: GatewayListener) -> tuple[bool, int]:
        return listener.protocol == "HTTPS", len(listener.hostname.lstrip("*"))

    for_web = [listener for listener in entrance.listeners if listener.protocol in ("HTTP", "HTTPS")]
    matching = [listener for listener in for_web if fnmatchcase(address, listener.hostname or "*")]
    return sorted(matching, key=rank, reverse=True)


def _choose_ports(entrance: EntranceChoice, address: str) -> frozenset[int]:
    """Return the ports that most neighbours use; empty for all. Names won't do: each host may have a listener."""
    secure = frozenset(listener.port for listener in entrance.listeners if listener.protocol == "HTTPS")
    usual = multimode(_find_ports(entrance, route) for route in entrance.list_models(address))
    if usual:
        return max(usual, key=lambda ports: bool(ports) and ports <= secure)
    return secure if entrance.has_http_redirect else frozenset()


def _find_ports(entrance: EntranceChoice, route: Route) -> frozenset[int]:
    """Return the ports of the listeners that a route asks for; empty if it takes all."""
    ports = set[int]()
    for parent in route.parent_refs:
        if f"{parent.kind} {parent.namespace}/{parent.name}" != entrance.label or parent.accepted is False:
            continue
        if not (parent.section or parent.port):
            return frozenset()
        named = [listener for listener in entrance.listeners if parent.section in ("", listener.name)]
        ports.update(listener.port for listener in named if parent.port in (None, listener.port))
    return frozenset(ports)


def _find_required_labels(listener: dict[str, Any], gateway_namespace: str, namespace: str) -> dict[str, str] | None:
    """Return the labels that make a listener accept a namespace's routes; None if no labels would."""
    allowed = listener.get("allowedRoutes", {}).get("namespaces", {})
    if allowed.get("from") == "All":
        return {}
    if allowed.get("from") != "Selector":
        return {} if gateway_namespace == namespace else None
    selector = allowed.get("selector", {})
    labels = {_NAME_LABEL: namespace, **selector.get("matchLabels", {})}
    for expression in selector.get("matchExpressions", ()):
        key = expression["key"]
        choices = expression.get("values", ())
        if expression["operator"] == "Exists":
            labels.setdefault(key, "true")
        elif expression["operator"] == "In" and labels.get(key) not in choices:
            labels[key] = choices[0]
        elif expression["operator"] == "NotIn" and labels.get(key) in choices:
            return None
    required_name = labels.pop(_NAME_LABEL)
    return labels if required_name == namespace else None


def _copy_annotations(manifest: dict[str, Any]) -> dict[str, str]:
    annotations = manifest.get("metadata", {}).get("annotations") or {}
    return {key: annotations[key] for key in SHARED_ANNOTATIONS if key in annotations}


def _copy_redirect(model: Route, redirect: Middleware) -> dict[str, str]:
    """Return the annotation with a neighbour's reference to its redirect; none if Traefik refuses that neighbour."""
    if model.ways and not any(way.through for way in model.ways):
        return {}
    references = [name for rule in model.rules for name in rule.middlewares if "@" not in name]
    normalized, safe = list_names(redirect)
    in_chain = safe if "_" in references[0] else normalized  # the whole chain may have a login too
    name = next((name for name in references if name in (normalized, safe)), in_chain)
    return {MIDDLEWARES: name + OF_CRD}


def _plan_ingress(model: Route, manifest: dict[str, Any], release: str, redirect: Middleware | None) -> Routing:
    annotations = _copy_annotations(manifest)
    if model.entry_points:
        annotations.setdefault(_ENTRY_POINTS, ",".join(model.entry_points))
    is_at_aws = any(key.startswith("alb.ingress.") for key in manifest.get("metadata", {}).get("annotations") or ())
    if is_at_aws and model.tls:  # the neighbour's certificate implies this port, but its name has the account's ID
        annotations.setdefault(_ALB_PORTS, '[{"HTTPS": 443}]')
    if redirect and len(model.entry_points) != 1:  # on a single entry point, it would redirect all requests or none
        annotations |= _copy_redirect(model, redirect)
    ingress: dict[str, Any] = {"enabled": True, "tls": model.tls, "annotations": annotations}
    if model.parents and "kubernetes.io/ingress.class" not in annotations:  # older servers refuse both
        ingress["className"] = model.parents[0]
    warning = ""
    if not manifest:
        warning = (
            f"The annotations of Ingress {model.namespace}/{model.name} weren't read.\n"
            "Copy those for its certificate and its redirect to ingress.annotations"
        )
    elif is_at_aws and model.tls:  # in its neighbours' group, a missing certificate would stop their updates too
        warning = "The site gets a load balancer of its own. Check that ACM has a certificate for its host"
    elif model.tls and CLUSTER_ISSUER not in annotations and _CERT_RESOLVER not in annotations:
        warning = (
            f"Nothing issues the certificate {release}-tls.\n"
            "Unless your default certificate covers the site, create that Secret.\n"
            f"If cert-manager has a ClusterIssuer, you can instead add {CLUSTER_ISSUER} to ingress.annotations"
        )
    return Routing({"ingress": ingress}, warning=warning, model=model)


def _plan_ingress_route(
    model: Route, manifest: dict[str, Any], address: str, redirect: Middleware | None, twins: tuple[Route, ...]
) -> Routing:
    tls = manifest.get("spec", {}).get("tls") or {}
    route = {
        "enabled": True,
        "entryPoints": list(model.parents),
        "tls": model.tls,
        "certResolver": tls.get("certResolver", ""),
        "annotations": _copy_annotations(manifest),
    }
    if class_name := manifest.get("spec", {}).get("ingressClassName"):  # older definitions lack this field
        route["className"] = class_name
    warning = ""
    if "secretName" in tls and not route["certResolver"]:
        warning = f"The site has no certificate of its own. Check that one of Traefik's covers {address}"
    values: dict[str, Any] = {"ingressRoute": route}
    middleware = _build_redirect(_TRAEFIK_API, "Middleware", {"redirectScheme": {"scheme": "https", "permanent": True}})
    if redirect and not model.tls and len(model.parents) != 1:  # a copy, because Traefik may refuse another namespace's
        route["middlewares"] = [{"name": _REDIRECT_NAME}]
        values["extraObjects"] = [middleware]
    elif twins and model.tls:
        rule = {"kind": "Rule", "match": f"Host(`{address}`)", "middlewares": [{"name": _REDIRECT_NAME}]}
        rule["services"] = [{"kind": "TraefikService", "name": "noop@internal"}]
        twin = _build_redirect(_TRAEFIK_API, "IngressRoute", {"entryPoints": list(twins[0].parents), "routes": [rule]})
        twin["metadata"]["annotations"] = _copy_annotations(manifest)
        if class_name:
            twin["spec"]["ingressClassName"] = class_name
        values["extraObjects"] = [middleware, twin]
    return Routing(values, warning=warning, model=model)
