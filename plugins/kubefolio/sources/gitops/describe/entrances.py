"""Find what leads to an application's routes, or past them: Gateways, Services, tunnels, DNS records and policies."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.exposure import Hop
from kubefolio.facts.network import DeclaredForwarder, DeclaredNetwork, DeclaredTraefik, Service
from kubefolio.facts.routing import TunnelConfiguration
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, text
from kubefolio.facts.workloads import Owner
from kubefolio.integrations import FORWARDERS, KINDS, cloudflare_tunnel, external_dns, tailscale
from kubefolio.integrations.listeners import MERGED_CLASS
from kubefolio.integrations.shared.entrances import hop
from kubefolio.integrations.traefik.chart import find_nginx_class
from kubefolio.integrations.traefik.instances import INGRESS_CONTROLLER
from kubefolio.sources.gitops.describe.network import ReleaseName, parse_declared, parse_object
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart
from kubefolio.sources.gitops.render.images import of_objects
from kubefolio.sources.gitops.render.operated import describes_program
from kubefolio.support.go_yaml import YamlError

_KINDS = {kind.field: kind for kind in KINDS if kind.field in DeclaredNetwork.__struct_fields__}
_NONE = (0, "0")
_HOSTNAME = "/hostname"
_SERVICE_KEY = re.compile(r"services?|serviceTemplate|(?P<part>[a-z]+)ServiceTemplate")
"""Matches keys that configure a Service. For `webServiceTemplate`, operators add `-web` to the Service's name."""
_OPEN_TYPES = ("LoadBalancer", "NodePort")
_ENVOY_SERVICE = "provider.kubernetes.envoyService"
_ENDPOINTS = ("Endpoints", "EndpointSlice")
_TRAEFIK_SECTIONS = ("providers.kubernetesCRD", "providers.kubernetesIngress", "ports.websecure")


def read_network(
    objects: Sequence[Obj],
    unrendered: Sequence[UnrenderedChart],
    place: ReleaseName,
    gateway_settings: Sequence[Obj] = (),
) -> DeclaredNetwork:
    """Return the Gateways, Services, tunnels and policies in an application's manifests, Helm values and patches.

    `gateway_settings` has the GatewayClasses and EnvoyProxies of all applications.
    """
    facts = defaultdict[str, list[Any]](list)
    settings = (*objects, *gateway_settings)
    for obj in objects:
        for field, kind in _KINDS.items():
            if obj.kind == kind.name and obj.group in kind.groups:
                facts[field].append(parse_object(kind, _with_own_hosts(obj, objects), place))
        facts["forwarders"] += _find_forwarders(obj, place.of(obj))
        if obj.kind in ("Gateway", "GatewayClass"):
            facts["services"] += _find_envoy_service(obj, settings, place.of(obj))
            facts["gateway_services"] += _name_gateway_service(obj, settings, place.of(obj).namespace)
        if obj.kind == "ConfigMap":
            facts["tunnels"] += _find_tunnels(mapping(obj.body.get("data")), place.of(obj))
    facts["tunnels"] += _find_patched_tunnels(unrendered, place)
    has_rendered_services = any(service.type != "ClusterIP" for service in facts["services"])
    has_rendered_tunnel = bool(facts["tunnels"])
    written = set(_list_hops(facts))
    charts = [chart for chart in unrendered if chart.release]
    for chart in charts:
        home = place._replace(namespace=place.of_chart(chart).namespace)
        if not has_rendered_services:
            facts["services"] += _find_services(chart.values, home)
        if not has_rendered_tunnel:
            facts["tunnels"] += _find_tunnels(chart.values, home)
        if _asks_for_host_ports(chart.values):
            facts["on_nodes"].append(Hop(text(home.namespace), text(home.name), text("Helm release")))
    facts["guessed"] = sorted(set(_list_hops(facts)) - written, key=str) + facts["on_nodes"]
    for obj in filter(describes_program, objects):
        facts["services"] += _find_services(obj.spec, place.of(obj)._replace(name=obj.name))
    values = [chart.values for chart in charts]
    facts["traefiks"] += _find_traefiks(values, place) or _find_traefik_classes(objects)
    if values and not facts["forwarders"] and all(map(_is_scaled_to_zero, values)):
        namespaces = (place.of_chart(chart).namespace for chart in charts)
        facts["forwarders"] += (DeclaredForwarder("", text(name), has_replicas=False) for name in namespaces)
    return DeclaredNetwork(**{field: tuple(dict.fromkeys(declared)) for field, declared in facts.items()})


def _list_hops(facts: Mapping[str, list[Any]]) -> Iterator[Hop]:
    """Yield the Services and tunnels as network paths name them."""
    yield from (hop("Service", service) for service in facts["services"])
    for forwarder in cloudflare_tunnel.INTEGRATION.forwarders:
        yield from (hop(forwarder.name, tunnel) for tunnel in facts["tunnels"])


def _with_own_hosts(obj: Obj, objects: Sequence[Obj]) -> Obj:
    """Return a Service with its hostname annotations under external-dns's key; without them if it selects no pods."""
    if obj.kind != "Service":
        return obj
    selector = mapping(obj.spec.get("selector"))
    if selector and "kube-apiserver" not in selector.values():
        return obj.with_metadata(annotations=_with_usual_prefix(obj.annotations))
    others = {key: value for key, value in obj.annotations.items() if not key.endswith(_HOSTNAME)}
    is_tailscales = obj.spec.get("loadBalancerClass") == tailscale.CLASS
    if is_tailscales and not selector and not any(other.kind in _ENDPOINTS for other in objects):
        others[tailscale.HOSTNAME] = obj.annotations.get(tailscale.HOSTNAME)  # kustomize's labels give it a selector
    return obj.with_metadata(annotations=others)


def _with_usual_prefix(annotations: Body) -> Body:
    """Return annotations with the hosts from keys like `internal-dns.example.com/hostname` under external-dns's key."""
    keys = (key for key in annotations if key.endswith(_HOSTNAME) and "dns" in key)
    hosts = ",".join(string(annotations[key]) for key in keys)
    return annotations | {external_dns.HOSTNAME: hosts}


def _find_forwarders(obj: Obj, place: ReleaseName) -> Iterator[DeclaredForwarder]:
    for image in sorted(of_objects([obj])):
        for forwarder in FORWARDERS:
            if forwarder.is_in(image):
                has_replicas = obj.kind not in ("Job", "CronJob") and obj.spec.get("replicas") not in _NONE
                yield DeclaredForwarder(forwarder.name, text(place.namespace), has_replicas)


def _asks_for_host_ports(values: Any) -> bool:  # noqa: ANN401  # any part of a chart's values
    """Return whether Helm values switch on `hostNetwork` or set a `hostPort`, outside the parts that they disable."""
    if isinstance(values, list):
        return any(map(_asks_for_host_ports, values))
    if not isinstance(values, dict) or values.get("enabled") is False:
        return False
    for key in ("hostNetwork", "hostPort"):
        option = values.get(key)
        if isinstance(option, dict):
            option = option.get("enabled")
        if isinstance(option, int) and option and values.get("hostIP") not in ("127.0.0.1", "::1"):
            return True
    return any(map(_asks_for_host_ports, values.values()))


def _is_scaled_to_zero(values: Body) -> bool:
    sections = list(mapping(values.get("controllers")).values()) or [values]
    return all(section.get("replicas", section.get("replicaCount")) in _NONE for section in map(mapping, sections))


def _find_traefiks(values: Sequence[Any], place: ReleaseName) -> list[DeclaredTraefik]:
    """Return the ingress classes of each Traefik that Helm values configure, directly or as a chart's dependency."""
    traefiks = []
    for chart_values in values:
        own = mapping(chart_values.get("traefik")) or chart_values
        is_named = "traefik" in place.name and "ingressClass" in own
        nginx_class = find_nginx_class(partial(dotted, own))
        if is_named or nginx_class or any(dotted(own, path) is not None for path in _TRAEFIK_SECTIONS):
            release = place.name if "traefik" in place.name else f"{place.name}-traefik"
            classes = (
                dotted(own, "ingressClass.name") or own.get("fullnameOverride") or release,
                dotted(own, "providers.kubernetesIngress.ingressClass"),
                dotted(own, "providers.kubernetesCRD.ingressClass") or "traefik",
                dotted(own, "gatewayClass.name"),
                nginx_class,
            )
            traefiks.append(DeclaredTraefik(tuple(text(string(name)) for name in classes if string(name))))
    return traefiks


def _find_traefik_classes(objects: Sequence[Obj]) -> list[DeclaredTraefik]:
    classes = (obj for obj in objects if obj.kind == "IngressClass")
    names = (text(obj.name) for obj in classes if obj.spec.get("controller") == INGRESS_CONTROLLER)
    return [DeclaredTraefik((name, text("traefik"))) for name in names]


def _find_spec(objects: Sequence[Obj], kind: str, name: object, namespace: object = "") -> Body:
    """Return the spec of the first such object. A namespace that isn't known fits any."""
    for obj in objects:
        is_in_namespace = not namespace or obj.namespace in ("", namespace)
        if obj.kind == kind and obj.name == name and is_in_namespace:
            return obj.spec
    return {}


def _find_class_proxy(owner: Obj, objects: Sequence[Obj]) -> Body:
    """Return the spec of the EnvoyProxy that a GatewayClass names, or the class of a Gateway."""
    class_name = owner.name if owner.kind == "GatewayClass" else owner.spec.get("gatewayClassName")
    reference = mapping(_find_spec(objects, "GatewayClass", class_name).get("parametersRef"))
    return _find_spec(objects, "EnvoyProxy", reference.get("name"), reference.get("namespace"))


def _find_envoy_proxy(owner: Obj, objects: Sequence[Obj], namespace: str) -> Body:
    """Return the spec of the EnvoyProxy that applies to a Gateway or a GatewayClass; empty if there's none."""
    of_class = _find_class_proxy(owner, objects)
    own_name = dotted(owner.spec, "infrastructure.parametersRef.name")
    if own_name and of_class.get("mergeGateways") is not True:
        return _find_spec(objects, "EnvoyProxy", own_name, namespace)
    return of_class


def _name_envoy_service(proxy: Body) -> str:
    options = mapping(dotted(proxy, _ENVOY_SERVICE))
    return string(dotted(options, "patch.value.metadata.name") or options.get("name"))


def _name_gateway_service(owner: Obj, objects: Sequence[Obj], namespace: str) -> Iterator[tuple[str, str]]:
    """Yield a Gateway with the name of its Service, if an EnvoyProxy sets one."""
    name = _name_envoy_service(_find_envoy_proxy(owner, objects, namespace))
    if name and owner.kind == "Gateway":
        yield text(f"{namespace}/{owner.name}"), text(name)


def _find_envoy_service(owner: Obj, objects: Sequence[Obj], place: ReleaseName) -> Iterator[Service]:
    """Yield the Service that Envoy Gateway makes for a Gateway; with `mergeGateways`, for a whole class."""
    is_class = owner.kind == "GatewayClass"
    if is_class != (_find_class_proxy(owner, objects).get("mergeGateways") is True):
        return
    proxy = _find_envoy_proxy(owner, objects, place.namespace)
    options: Body = {"type": "LoadBalancer"} | mapping(dotted(proxy, _ENVOY_SERVICE))
    name = _name_envoy_service(proxy)
    if name:  # a tunnel may lead to that name, so the Service needs the Gateway's address
        inherited = mapping(dotted(owner.spec, "infrastructure.annotations"))
        options["annotations"] = inherited | mapping(options.get("annotations"))
    usual_name = f"envoy-{owner.name}" if is_class else f"envoy-{place.namespace}-{owner.name}"
    service = _parse_service(options, place._replace(name=name or usual_name))
    if service is None:
        return
    has_address = service.external_addresses or service.requested_addresses or service.on_tailnet
    if is_class:
        yield replace(service, labels=((text(MERGED_CLASS), text(owner.name)),))
    elif has_address:
        yield replace(service, owner=Owner(text("Gateway"), text(owner.name)))


def _find_services(values: Body, place: ReleaseName) -> Iterator[Service]:
    """Yield the exposed Services, such as LoadBalancers, that Helm values or a custom resource's spec ask for."""
    if values.get("serviceType") in _OPEN_TYPES:
        values = values | {"service": _merge_flat_options(values)}
    for key, section in values.items():
        if not isinstance(section, dict) or section.get("enabled") is False:
            continue
        match = _SERVICE_KEY.fullmatch(key)
        if not match or key == "services":  # which may also be a chart's word for its components
            yield from _find_services(section, place)
            yield from _find_additional_services(section, place)
        if not match:
            continue
        own = place._replace(name=f"{place.name}-{match['part']}") if match["part"] else place
        by_name = [mapping(entry) for name, entry in section.items() if name not in ("metadata", "spec")]
        for options in (section, *by_name):
            if options.get("enabled") is not False and (service := _parse_service(options, own)):
                yield service


def _merge_flat_options(values: Body) -> Body:
    """Return the `service` section of Helm values, with the options beside it, such as `serviceType`."""
    section = mapping(values.get("service"))
    return section | {
        "type": "LoadBalancer" if section.get("type") == "LoadBalancer" else values["serviceType"],
        "loadBalancerIP": values.get("loadBalancerIP") or section.get("loadBalancerIP"),
        "annotations": mapping(section.get("annotations")) | mapping(values.get("serviceAnnotations")),
    }


def _find_additional_services(section: Body, place: ReleaseName) -> Iterator[Service]:
    """Yield the exposed Services in CloudNativePG's `managed.services.additional`."""
    for entry in mappings(section.get("additional")):
        if name := string(dotted(entry, "serviceTemplate.metadata.name")):
            yield from _find_services(entry, place._replace(name=name))


def _parse_service(options: Body, place: ReleaseName) -> Service | None:
    spec = options | mapping(options.get("spec"))
    annotations = mapping(options.get("annotations") or dotted(options, "metadata.annotations"))
    metadata = {"name": place.name, "annotations": _with_usual_prefix(annotations)}
    service: Service = parse_declared(_KINDS["services"], metadata, {"type": "LoadBalancer", **spec}, place)
    if spec.get("type") not in _OPEN_TYPES and service.on_tailnet:
        service = replace(service, dns_names=())
    has_address = service.external_addresses or service.requested_addresses or service.on_tailnet
    return service if has_address or spec.get("type") in _OPEN_TYPES else None


def _find_tunnels(data: Body, place: ReleaseName) -> Iterator[TunnelConfiguration]:
    """Yield cloudflared's ingress rules from Helm values or a ConfigMap, also from a config file embedded as text."""
    for section in nested(data):
        files = [value for value in section.values() if isinstance(value, str) and "ingress:" in value]
        for configuration in (section, *(_parse_file(place.fill(file)) for file in files)):
            if rules := cloudflare_tunnel.parse_rules(configuration, place.namespace):
                yield TunnelConfiguration(text(place.namespace), text(place.name), rules)


def _find_patched_tunnels(bases: Sequence[UnrenderedChart], place: ReleaseName) -> Iterator[TunnelConfiguration]:
    """Yield a tunnel without rules for each unrendered base whose rules are patched: the outcome isn't known."""
    for base in bases:
        if any(_find_tunnels({"patches": list(base.patched)}, place)):
            yield TunnelConfiguration(text(base.namespace or place.namespace), text(place.name), ())


def _parse_file(content: str) -> Body:
    try:
        return mapping(documents.parse(content))
    except YamlError:
        return {}  # the tunnel then counts as one whose rules can't be read
