"""The tools that kubefolio understands: one module each, which says what to read and what it shows.

Permissions, unread resources, orphans, the routes found in Git and a page of the guide follow from this registry.
guide/docs/contributing/add-a-tool.md shows how to add a tool.
"""

from importlib import import_module
from itertools import chain

from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import Kind

__all__ = ["FORWARDERS", "INTEGRATIONS", "KINDS", "Integration", "Kind"]

_MODULES = (
    "kubernetes",
    "metrics_server",
    "openshift",
    "argocd",
    "argo_rollouts",
    "flux",
    "gateway_api",
    "traefik",
    "ingress_nginx",
    "aws_load_balancer",
    "envoy_gateway",
    "istio_routing",
    "external_dns",
    "cloudflare_tunnel",
    "tailscale",
    "other_forwarders",
    "cilium",
    "ordered_policies",
    "istio",
    "linkerd",
    "cert_manager",
    "external_secrets",
    "sealed_secrets",
    "secret_servers",
    "prometheus_operator",
    "velero",
    "longhorn",
    "cloudnative_pg",
    "volsync",
    "kopiur",
    "k8up",
    "other_backups",
    "rook_ceph",
    "apisix",
    "cloudflare_operator",
    "contour",
    "knative",
    "nginx_ingress",
    "other_charts",
)
"""The modules that have an `INTEGRATION`, in the order in which their evidence is listed."""

INTEGRATIONS: tuple[Integration, ...] = tuple(import_module(f"{__name__}.{name}").INTEGRATION for name in _MODULES)
KINDS: tuple[Kind, ...] = tuple(chain.from_iterable(integration.kinds for integration in INTEGRATIONS))
FORWARDERS = tuple(chain.from_iterable(integration.forwarders for integration in INTEGRATIONS))
