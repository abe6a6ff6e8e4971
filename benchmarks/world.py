"""An untidy cluster of any size as manifests, as a platform team has it. The same size gives the same objects."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from benchmarks.application import GATEWAY_CONTROLLER, LOAD_BALANCER, Application, Layout, name_of, namespace_of
from benchmarks.manifests import (
    DAY_S,
    GATEWAY,
    NOW_S,
    RUN_S,
    Meta,
    Object,
    build_conditions,
    build_daemon_set,
    build_deployment,
    build_object,
    build_service,
    format_time,
    list_runs,
)

CONTROL_PLANE = "node-role.kubernetes.io/control-plane"
_CONTROL_PLANES = 3
_APPLICATIONS_PER_NODE = 10
_DAEMONS = {"cilium": "quay.io/cilium/cilium:v1.18.2", "node-exporter": "quay.io/prometheus/node-exporter:v1.9.1"}


def list_approved(applications: int) -> list[str]:
    """Return the applications that the owner publishes: every second one."""
    return [name_of(number) for number in range(0, applications, 2)]


def count_nodes(applications: int) -> int:
    """Return how many nodes a cluster with this many applications has."""
    return max(_CONTROL_PLANES, applications // _APPLICATIONS_PER_NODE)


def build_world(applications: int, layout: Layout = "mixed") -> Iterator[Object]:
    """Yield every object of a cluster with this many applications, beside those of its platform."""
    nodes = [f"node-{number:03}" for number in range(count_nodes(applications))]
    for number, name in enumerate(nodes):
        yield _build_node(number, name)
    yield from _build_namespaces(sorted({namespace_of(number, layout) for number in range(applications)}))
    for name, image in _DAEMONS.items():
        meta = Meta(name, "kube-system", {"app.kubernetes.io/name": name})
        yield from build_daemon_set(meta, {"containers": [{"name": name, "image": image}]}, nodes)
    yield from _build_traefik(nodes)
    yield from _build_gateway()
    yield build_object("storage.k8s.io/v1", "StorageClass", Meta("block")) | {"provisioner": "ebs.csi.aws.com"}
    yield from _build_backups()
    for number in range(applications):
        yield from Application(number, layout, nodes).build()


def _build_node(number: int, name: str) -> Object:
    labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": f"zone-{number % 3}"}
    if number < _CONTROL_PLANES:
        labels[CONTROL_PLANE] = ""
    amounts = {"cpu": "16", "memory": "65536Mi", "pods": "110", "ephemeral-storage": "500Gi"}
    status = build_conditions("Ready") | {
        "capacity": amounts,
        "allocatable": amounts,
        "addresses": [{"type": "InternalIP", "address": f"10.0.{number // 250}.{number % 250 + 1}"}],
        "nodeInfo": {
            "kernelVersion": "6.18.34-talos",
            "osImage": "Talos (v1.13.4)",
            "containerRuntimeVersion": "containerd://2.1.6",
            "kubeletVersion": "v1.34.6",
            "operatingSystem": "linux",
            "architecture": "amd64",
        },
    }
    return build_object("v1", "Node", Meta(name, labels=labels), status=status)


def _build_namespaces(of_applications: Sequence[str]) -> Iterator[Object]:
    for name in (*of_applications, "argocd", "traefik", "kube-system", "velero"):
        yield build_object("v1", "Namespace", Meta(name, labels={"kubernetes.io/metadata.name": name}))
    deny_all = {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    for name in of_applications:
        yield build_object("networking.k8s.io/v1", "NetworkPolicy", Meta("default-deny", name), deny_all)


def _build_traefik(nodes: Sequence[str]) -> Iterator[Object]:
    meta = Meta("traefik", "traefik", {"app.kubernetes.io/name": "traefik"})
    arguments = [
        "--entryPoints.websecure.address=:8080",
        "--providers.kubernetesingress",
        "--providers.kubernetesgateway",
        "--metrics.prometheus=true",
    ]
    container = {"name": "traefik", "image": "docker.io/traefik:v3.5.2", "args": arguments}
    yield from build_deployment(meta, {"containers": [container]}, 2, nodes)
    service = build_service(meta, 443, serial=0)
    service["spec"]["type"] = "LoadBalancer"
    yield service | {"status": LOAD_BALANCER}
    ingress_class = {"controller": "traefik.io/ingress-controller"}
    yield build_object("networking.k8s.io/v1", "IngressClass", Meta("traefik"), ingress_class)


def _build_gateway() -> Iterator[Object]:
    yield build_object(f"{GATEWAY}/v1", "GatewayClass", Meta("traefik"), {"controllerName": GATEWAY_CONTROLLER})
    listener = {
        "name": "https",
        "port": 443,
        "protocol": "HTTPS",
        "tls": {"certificateRefs": [{"name": "wildcard"}]},
        "allowedRoutes": {"namespaces": {"from": "All"}},
    }
    spec = {"gatewayClassName": "traefik", "listeners": [listener]}
    status = build_conditions("Accepted", "Programmed") | {"addresses": [{"type": "IPAddress", "value": "10.0.9.1"}]}
    yield build_object(f"{GATEWAY}/v1", "Gateway", Meta("internal", "traefik"), spec, status)


def _build_backups() -> Iterator[Object]:
    """Yield Velero's nightly schedule, and a month of its backups."""
    meta = Meta("nightly", "velero", {"velero.io/schedule-name": "nightly"})
    schedule = "0 0 * * *"
    plan = {"includedNamespaces": ["*"], "ttl": "720h0m0s", "snapshotVolumes": True}
    runs = list_runs(schedule, NOW_S - 30 * DAY_S, NOW_S)
    status = {"phase": "Enabled", "lastBackup": format_time(runs[-1])}
    yield build_object("velero.io/v1", "Schedule", meta, {"schedule": schedule, "template": plan}, status)
    for start in runs:
        times = {"startTimestamp": format_time(start), "completionTimestamp": format_time(start + RUN_S)}
        yield build_object("velero.io/v1", "Backup", meta.derive(str(start)), plan, {"phase": "Completed", **times})
