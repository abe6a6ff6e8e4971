"""The chart's values that attach the site to an entrance, modelled on a route that already uses it."""

from __future__ import annotations

import json
from dataclasses import field
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from kubefolio.core.errors import SourceError
from kubefolio.core.frozen import frozen
from kubefolio.facts.network import Route
from kubefolio.scaffold.entrances import Entrance
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.sources.kubernetes.dump_objects import find_dumped

CLUSTER_ISSUER = "cert-manager.io/cluster-issuer"
MIDDLEWARES = "traefik.ingress.kubernetes.io/router.middlewares"
SHARED_ANNOTATIONS = (
    CLUSTER_ISSUER,
    "alb.ingress.kubernetes.io/scheme",
    "alb.ingress.kubernetes.io/target-type",
    "external-dns.alpha.kubernetes.io/cloudflare-proxied",
    "external-dns.alpha.kubernetes.io/target",
    "kubernetes.io/ingress.class",
    "traefik.ingress.kubernetes.io/router.entrypoints",
    "traefik.ingress.kubernetes.io/router.tls",
    "traefik.ingress.kubernetes.io/router.tls.certresolver",
)
"""Annotations that describe the entrance. Others, such as a login, belong to one application."""
_RESOURCES = {
    "Gateway": ("gateway.networking.k8s.io", "v1", "gateways"),
    "Ingress": ("networking.k8s.io", "v1", "ingresses"),
    "IngressRoute": ("traefik.io", "v1alpha1", "ingressroutes"),
}
_NAME_LABEL = "kubernetes.io/metadata.name"


@frozen
class Routing:
    """How the site is exposed."""

    values: dict[str, Any] = field(default_factory=dict)
    namespace_labels: dict[str, str] = field(default_factory=dict)
    """Labels without which the Gateway doesn't accept the namespace's routes."""
    warning: str = ""
    model: Route | None = field(default=None, compare=False)
    """The Ingress or IngressRoute that the site's is modelled on."""


def plan_routing(entrance: Entrance, address: str, namespace: str, cluster: KubernetesSettings | None) -> Routing:
    """Return how to expose an address through an entrance. `cluster` is asked for details that facts don't have."""
    if entrance.kind == "Gateway":
        gateway = _read_object(cluster, "Gateway", *entrance.name.split("/"))
        return _plan_http_route(entrance, gateway, address, namespace)
    replaced = [route for route in entrance.routes if address in route.hosts]
    model = (replaced or entrance.list_neighbours(address) or entrance.routes)[0]
    manifest = _read_object(cluster, entrance.kind, model.namespace, model.name)
    if entrance.kind == "Ingress":
        return _plan_ingress(model, manifest, namespace)
    return _plan_ingress_route(model, manifest, address)


def _read_object(cluster: KubernetesSettings | None, kind: str, namespace: str, name: str) -> dict[str, Any]:
    """Return an object of the cluster; empty if it can't be read."""
    if cluster is None:
        return {}
    group, version, resource = _RESOURCES[kind]
    try:
        if cluster.dump:
            return find_dumped(Path(cluster.dump).expanduser(), group, kind, namespace, name)
        path = f"/apis/{group}/{version}/namespaces/{namespace}/{resource}/{name}"
        return dict(json.loads(connect(cluster).get(path)))
    except (FetchError, SourceError, ValueError):
        return {}


def _plan_http_route(entrance: Entrance, gateway: dict[str, Any], address: str, namespace: str) -> Routing:
    gateway_namespace, name = entrance.name.split("/")
    values = {"gateway": {"enabled": True, "name": name, "namespace": gateway_namespace}}
    if not gateway:
        return Routing(values)
    listeners = [listener for listener in gateway["spec"]["listeners"] if _serves(listener, address)]
    if not listeners:
        return Routing(values, warning=f"{entrance.label} has no listener for {address}. Add one")
    for listener in sorted(listeners, key=lambda listener: listener["protocol"] != "HTTPS"):
        labels = _find_required_labels(listener, gateway_namespace, namespace)
        if labels is not None:
            return Routing(values, labels)
    warning = f"{entrance.label} doesn't accept routes from the namespace {namespace}. Add it to allowedRoutes"
    return Routing(values, warning=warning)


def _serves(listener: dict[str, Any], address: str) -> bool:
    return listener["protocol"] in ("HTTP", "HTTPS") and fnmatchcase(address, listener.get("hostname", "*"))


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


def _plan_ingress(model: Route, manifest: dict[str, Any], release: str) -> Routing:
    annotations = _copy_annotations(manifest)
    ingress: dict[str, Any] = {"enabled": True, "tls": model.tls, "annotations": annotations}
    if model.parents and "kubernetes.io/ingress.class" not in annotations:  # older servers refuse both
        ingress["className"] = model.parents[0]
    warning = ""
    if model.tls and CLUSTER_ISSUER not in annotations:
        warning = (
            f"Nothing issues the certificate {release}-tls.\n"
            f"Unless your default certificate covers the site, add {CLUSTER_ISSUER} to ingress.annotations"
        )
    return Routing({"ingress": ingress}, warning=warning, model=model)


def _plan_ingress_route(model: Route, manifest: dict[str, Any], address: str) -> Routing:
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
    if "secretName" in tls:
        warning = f"The site has no certificate of its own. Check that one of Traefik's covers {address}"
    return Routing({"ingressRoute": route}, warning=warning, model=model)
