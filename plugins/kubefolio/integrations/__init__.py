"""The tools that kubefolio understands: one module each, which says what to read and what it shows.

Permissions, unread resources, orphans, the routes found in Git and a page of the guide follow from this registry.
Read `shared.base.Integration` first, and then `volsync.list_backups` as an example.
`guide/docs/contributing/add-a-tool.md` shows how to add a tool, and when the `kinds` option is enough.

Terms:

- A `Kind`, also called a *row*, names a Kubernetes kind and the path of each field of its fact. A `Wire` is the shape
  of a part of the API's JSON.
- *Evidence* is what a tool's facts show, in a form that's the same for all tools. Its types are in `shared/`, and
  their docstrings have the rules for each.
- A *doubt* is a reason why the objects don't settle a question. It leads to "not known" where the answer would be "no"
  for a backup, or "open to the internet" for a route.
- A *claim* is a PersistentVolumeClaim here, and an *entrance* is a Gateway or an ingress controller.

Rules:

- Yield evidence, and leave the verdict to `model`, which sees all tools. Do no I/O.
- Get facts with `facts.merge.seen`, so that an unread kind raises nothing. Name the fields that you depend on in
  `backup_fields`, `exposure_fields` and the like, or the model takes an unread kind for an empty one.
- Your functions also run on public facts, where names are aliases and private fields are empty. Decide what depends
  on a real name or address in the `Kind`, or with a `shared.recogniser.Recogniser`.
- Only the paths that a `Kind` names are decoded. `shared/` must not import a tool's module.
"""

from importlib import import_module
from itertools import chain

from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import Kind

__all__ = ["FORWARDERS", "INTEGRATIONS", "KINDS", "Kind"]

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
