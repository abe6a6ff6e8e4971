"""The Service and the routes that the chart will create, so that their exposure is known before they're applied."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec
from msgspec.structs import replace

from kubefolio.cli.deploy.argocd import SiteApplication
from kubefolio.cli.deploy.writers.layout import find_values
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Gateway, Route, Service
from kubefolio.facts.routing import Middleware, SecurityPolicy
from kubefolio.facts.values import mapping, mappings
from kubefolio.integrations import KINDS
from kubefolio.support.errors import SettingsError


def add_planned(facts: FactSet, site: SiteApplication, values: dict[str, Any]) -> FactSet:
    """Return the facts as they will be once these values are synced."""
    shapes = {kind.field: kind.shape for kind in KINDS}
    for field, manifest in _list_manifests(site, values):
        try:
            planned = shapes[field].parse(msgspec.json.decode(msgspec.json.encode(manifest), type=shapes[field].wire))
        except msgspec.ValidationError as error:
            raise SettingsError(f"{find_values()}: the route isn't valid ({error}). Correct its values") from error
        if field == "ingresses":
            planned = _assign_address(planned, facts)
        elif field == "services" and planned.type == "LoadBalancer":
            planned = _assign_balancer(planned, facts)
        reading = getattr(facts, field)
        others = [fact for fact in seen(reading) if (fact.namespace, fact.name) != (planned.namespace, planned.name)]
        if field == "gateways" and len(others) < len(seen(reading)):
            continue  # the one that runs has its address
        facts = replace(facts, **{field: replace(reading, value=(*others, planned))})
    return facts


def _list_manifests(site: SiteApplication, values: dict[str, Any]) -> Iterator[tuple[str, object]]:
    """Yield the FactSet field and the manifest of the chart's own objects, and of such objects in `extraObjects`."""
    for field, spec, own_annotations in _list_specs(site.name, values):
        metadata = {"name": site.name, "namespace": site.namespace, "annotations": own_annotations}
        yield field, {"metadata": metadata, "spec": spec}
    kinds = [kind for kind in KINDS if kind.fact in (Route, Service, Gateway, Middleware, SecurityPolicy)]
    for extra in mappings(values.get("extraObjects")):
        for kind in kinds:
            if extra.get("kind") == kind.name and extra.get("apiVersion") in kind.versions:
                yield kind.field, extra | {"metadata": {"namespace": site.namespace, **mapping(extra.get("metadata"))}}


def _list_specs(name: str, values: dict[str, Any]) -> Iterator[tuple[str, object, object]]:
    """Yield the FactSet field, the spec and the annotations of each object, as in the chart's templates."""
    host = values.get("host") or ""
    backends = [{"name": name, "port": 80}]
    yield "services", {"type": "ClusterIP", "ports": [{"name": "http", "port": 80}]}, None

    gateway = read_section(values, "gateway")
    if gateway.get("enabled"):
        yield "http_routes", {"parentRefs": [gateway], "hostnames": [host], "rules": [{"backendRefs": backends}]}, None

    ingress = read_section(values, "ingress")
    if ingress.get("enabled"):
        path = {"path": "/", "backend": {"service": {"name": name, "port": {"name": "http"}}}}
        spec = {
            "ingressClassName": ingress.get("className"),
            "rules": [{"host": host, "http": {"paths": [path]}}],
            "tls": [{"hosts": [host]}] if ingress.get("tls", True) else None,
        }
        yield "ingresses", spec, ingress.get("annotations")

    traefik = read_section(values, "ingressRoute")
    if traefik.get("enabled"):
        spec = {
            "ingressClassName": traefik.get("className"),
            "entryPoints": traefik.get("entryPoints"),
            "routes": [{"match": f"Host(`{host}`)", "middlewares": traefik.get("middlewares"), "services": backends}],
            "tls": {} if traefik.get("tls") or traefik.get("certResolver") else None,
        }
        yield "ingress_routes", spec, traefik.get("annotations")


def _assign_address(ingress: Route, facts: FactSet) -> Route:
    """Return an Ingress with the addresses that its controller gave to the Ingresses like it."""
    addresses = list(ingress.addresses)
    for other in seen(facts.ingresses):
        if (other.parents, other.scheme) == (ingress.parents, ingress.scheme):
            addresses += other.addresses
    return replace(ingress, addresses=tuple(sorted(set(addresses))), has_address=True)


def _assign_balancer(service: Service, facts: FactSet) -> Service:
    """Return a LoadBalancer with the address that it has or asks for, or else with those that others were given."""
    balancers = [other for other in seen(facts.services) if other.type == service.type]
    running = [other for other in balancers if (other.namespace, other.name) == (service.namespace, service.name)]
    given = sorted({address for other in running or balancers for address in other.external_addresses})
    return replace(
        service, external_addresses=service.external_addresses or service.requested_addresses or tuple(given)
    )
