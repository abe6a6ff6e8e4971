"""Open CustomResourceDefinitions for all that Argo CD and Traefik watch, beside what kubefolio reads."""

from __future__ import annotations

from typing import Any

from tests.real.servers.definitions import build_crd, build_crds

_GATEWAY = "gateway.networking.k8s.io"
_WATCHED = (
    ("argoproj.io", ["v1alpha1"], "AppProject"),
    (_GATEWAY, ["v1", "v1beta1"], "ReferenceGrant"),
    (_GATEWAY, ["v1"], "BackendTLSPolicy GRPCRoute TLSRoute"),
    ("traefik.io", ["v1alpha1"], "IngressRouteTCP IngressRouteUDP MiddlewareTCP TraefikService"),
    ("traefik.io", ["v1alpha1"], "ServersTransport ServersTransportTCP TLSOption TLSStore"),
)
_DEFAULTS = {
    f"gateways.{_GATEWAY}": {
        "listeners[].allowedRoutes": {},
        "listeners[].allowedRoutes.kinds[].group": _GATEWAY,
        "listeners[].allowedRoutes.namespaces": {},
        "listeners[].allowedRoutes.namespaces.from": "Same",
        "listeners[].tls.certificateRefs[].group": "",
        "listeners[].tls.certificateRefs[].kind": "Secret",
        "listeners[].tls.mode": "Terminate",
    },
    f"httproutes.{_GATEWAY}": {
        "parentRefs[].group": _GATEWAY,
        "parentRefs[].kind": "Gateway",
        "rules": [{}],
        "rules[].backendRefs[].group": "",
        "rules[].backendRefs[].kind": "Service",
        "rules[].backendRefs[].weight": 1,
        "rules[].filters[].requestRedirect.statusCode": 302,
        "rules[].matches": [{}],
        "rules[].matches[].headers[].type": "Exact",
        "rules[].matches[].path": {},
        "rules[].matches[].path.type": "PathPrefix",
        "rules[].matches[].path.value": "/",
        "rules[].matches[].queryParams[].type": "Exact",
    },
}
"""The Gateway API's defaults below `spec`. Traefik relies on them, and Argo CD compares them with Git."""
_OPEN = {"x-kubernetes-preserve-unknown-fields": True}


def build_controller_crds() -> list[dict[str, Any]]:
    """Return the definitions of a cluster in which Argo CD and Traefik run."""
    definitions = build_crds()
    for group, versions, kinds in _WATCHED:
        definitions += [build_crd(group, kind, versions) for kind in kinds.split()]
    by_name = {definition["metadata"]["name"]: definition for definition in definitions}
    for version in by_name["applicationsets.argoproj.io"]["spec"]["versions"]:
        version["subresources"] = {"status": {}}
    for name, defaults in _DEFAULTS.items():
        for version in by_name[name]["spec"]["versions"]:
            for path, default in defaults.items():
                _add_field(version["schema"]["openAPIV3Schema"], f"spec.{path}")["default"] = default
    return list(by_name.values())


def _add_field(schema: dict[str, Any], path: str) -> dict[str, Any]:
    """Return the schema at a path, after adding what's missing on the way."""
    for step in path.split("."):
        schema["type"] = "object"
        schema = schema.setdefault("properties", {}).setdefault(step.removesuffix("[]"), dict(_OPEN))
        if step.endswith("[]"):
            schema["type"] = "array"
            schema = schema.setdefault("items", dict(_OPEN))
    return schema
