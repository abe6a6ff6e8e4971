"""Released constants that the product no longer has. Changing one has no effect."""

import re

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.integrations import cloudnative_pg, longhorn, velero
from kubefolio.integrations.kubernetes import storage
from kubefolio.rendering.components.tone import State

ARGOCD = {
    "deploy/application.yaml": "application.yaml",
    "deploy/values.yaml": "values.yaml",
    "Dockerfile": "Dockerfile",
}
COLUMNS = {
    "internet": ("The internet", 26),
    "network": ("Private network", 166),
    "unknown": ("Have an address", 26),
    "inside": ("Inside only", 250),
}
KINDS = (*storage.KINDS, *longhorn.INTEGRATION.kinds, *velero.INTEGRATION.kinds, *cloudnative_pg.INTEGRATION.kinds)
NO_OPENSHIFT = Missing("the cluster isn't OpenShift", "absent")
OPENSHIFT = frozenset({"cluster_versions", "openshift_routes"})
RECONCILED = "status.history[].firstReconciled"
THEMES = ("material", "zensical")
UNLOCATED_DRIVERS = ("io.openebs.csi-mayastor", "linstor.csi.linbit.com", "pxd.portworx.com")

MAX_STARS = 8
MAX_STEPS = 200_000
NESTED_REPEAT = re.compile(r"[+*}][^()]*\)+[+*{]|\(\S*\|\S*\)[+*{]")

Chip = tuple[str, str, str, State | None]
Finding = tuple[str, Markup]
Step = tuple[str, str | Markup, str]

AVAILABLE = "node_memory_MemAvailable_bytes"
FIRING = 'ALERTS{alertstate="firing", alertname!~"Watchdog|InfoInhibitor"}'
IDLE = 'rate(node_cpu_seconds_total{mode="idle"}[15m])'
LOCAL = 'fstype!~"tmpfs|overlay|squashfs|ramfs|nfs.*|cifs|fuse.*"'
FREE = f"max by (instance, device) (node_filesystem_avail_bytes{{{LOCAL}}})"
SIZE = f"max by (instance, device) (node_filesystem_size_bytes{{{LOCAL}}})"
MEMORY = "node_memory_MemTotal_bytes"
MUTUAL_TLS = '{connection_security_policy="mutual_tls"}[24h]'
NODE_NAME = "* on (instance) group_left (nodename) node_uname_info"
OF_WORKLOAD = (
    "* on (namespace, pod) group_left (workload, workload_type) max by (namespace, pod, workload, workload_type) "
    "(label_replace(last_over_time(namespace_workload_pod:kube_pod_owner:relabel[4h]), "
    '"workload", "$1", "workload", "(.+)-[0-9]{8,}"))'
)
BY_WORKLOAD = f"sum by (namespace, workload, workload_type) (sum by (namespace, pod) (METRIC) {OF_WORKLOAD})"

SCP = re.compile(r"^(?:[\w.-]+@)?([\w.-]+):(?!/)(.+)$")
