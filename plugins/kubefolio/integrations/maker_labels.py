"""Labels by which operators and distributions mark what they create without an owner reference."""

from collections.abc import Mapping

DISTRIBUTION = "distribution"
_MAKERS = {
    "longhorn.io/managed-by": "longhornio/longhorn-manager",
    "velero.io/repo-name": "velero/velero",
    "gateway.envoyproxy.io/owning-gateway-name": "envoyproxy/gateway",
    "gateway.envoyproxy.io/owning-gatewayclass": "envoyproxy/gateway",
    "tailscale.com/parent-resource": "tailscale/k8s-operator",
    "upgrade.cattle.io/plan": "rancher/system-upgrade-controller",
    "addon.kops.k8s.io/name": DISTRIBUTION,
    "addonmanager.kubernetes.io/mode": DISTRIBUTION,
    "doks.digitalocean.com/managed": DISTRIBUTION,
    "eks.amazonaws.com/component": DISTRIBUTION,
    "k0s.k0sproject.io/stack": DISTRIBUTION,
    "kubernetes.azure.com/managedby": DISTRIBUTION,
    "objectset.rio.cattle.io/hash": DISTRIBUTION,
    "svccontroller.k3s.cattle.io/svcname": DISTRIBUTION,
}
"""The image of the operator, by the key of its label."""


def read_maker(labels: Mapping[str, str]) -> str:
    """Return the image of the operator that marked an object, or DISTRIBUTION; empty without such a label."""
    return next((maker for key, maker in _MAKERS.items() if key in labels), "")
