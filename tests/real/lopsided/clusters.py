"""Seeded lopsided clusters: extreme sizes side by side, long names, many hosts, and trouble of every kind."""

from datetime import UTC, datetime
from random import Random

from tests.model.manifests import thing

HOUR = 3600
MIB = 2**20
GIB = 2**30
TIB = 2**40
GATEWAY_API = "gateway.networking.k8s.io/v1"
SHAPES = ((14, 3), (1, 1), (300, 60), (45, 7), (6, 28), (110, 2), (28, 5))
"""Numbers of applications and of nodes."""
_SIZES = (MIB, 100 * MIB, GIB, 10 * GIB, 1023 * GIB, 2 * TIB, 100 * TIB)
_SOFTWARE = (
    *("grafana/grafana", "jellyfin/jellyfin", "library/postgres", "library/redis", "ollama/ollama"),
    *("vaultwarden/server", "homeassistant/home-assistant", "library/nextcloud", "minio/minio", "pihole/pihole"),
)
_WORDS = ("api", "billing", "notification", "reconciliation", "internationalization", "eu", "worker", "photos", "db")
_TAGS = (
    "1.2.3",
    "latest",
    "",
    "2026.12.0-distroless-libc.20261201",
    "sha-4f2a1bc",
    "v3",
    "RELEASE.2026-10-15T17-29-55Z",
)
_CLASSES = ("local-path", "nfs", "ceph-filesystem-erasure-coded-retain-with-snapshots-every-night")
_SYSTEMS = (("Talos (v1.13.4)", "v1.34.6"), ("Amazon Linux 2023.9.20261110", "v1.33.5-eks-ecaa3a6"))
_TROUBLES = ("", "", "", "", "crashing", "pending", "out-of-memory", "stopped", "rejected")
UNSCHEDULABLE = (
    "0/60 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, "
    "59 Insufficient memory. preemption: 0/60 nodes are available: 60 No preemption victims found for incoming pod."
)


class LopsidedCluster:
    """The objects of a cluster at a Unix time; the same for the same seed."""

    def __init__(self, seed, now, shape=None):
        """Build the objects. The seed chooses one of `SHAPES`, unless a shape is given."""
        self._random = Random(seed)  # noqa: S311  # no secret
        self._now = now
        applications, nodes = shape or SHAPES[seed % len(SHAPES)]
        self._has_argo = self._random.random() < 0.6
        self._has_long_nodes = self._random.random() < 0.5
        self._usual_sizes = _SIZES if seed % 3 == 2 else _SIZES[:4]
        self._namespaces = [
            "kube-system",
            "nothing-here",
            *(self._name(number) for number in range(applications // 2 + 1)),
        ]
        self.nodes = [self._build_node(number) for number in range(nodes)]
        self.objects = [*self.nodes, *self._list_platform()]
        self.objects += self._list_workload("kube-system/coredns", {"k8s-app": "kube-dns"}, [], "")
        self.names = [self._name(number) for number in range(applications)]
        for number, name in enumerate(self.names):
            self.objects += self._list_application(name, is_extreme=number == 0)
        self.backed_up = self._namespaces[3::4]

    def list_kind(self, kind):
        """Return the objects of a kind."""
        return [item for item in self.objects if item["kind"] == kind]

    def _name(self, number):
        words = self._random.choices(_WORDS, k=self._random.choice([1, 1, 2, 3, 30]) if number else 30)
        separator = "" if number % 9 == 5 else "-"
        return f"{separator.join(words)[:59].rstrip('-')}-{number}"

    def _stamp(self, hours_ago):
        return f"{datetime.fromtimestamp(self._now - hours_ago * HOUR, UTC):%Y-%m-%dT%H:%M:%SZ}"

    def _make(self, version, kind, place, spec=None, **parts):
        return thing(version, kind, place, spec, uid=f"{kind}/{place}", creationTimestamp=self._stamp(900), **parts)

    def _build_node(self, number):
        choose = self._random.choice
        name = (
            f"gke-production-europe-west4-preemptible-highmem-{number:08x}-x7k2qz"
            if self._has_long_nodes
            else f"n{number}"
        )
        capacity = {"cpu": choose(["1", "4", "192"]), "memory": choose(["1Gi", "16Gi", "2Ti"]), "pods": "110"}
        labels = {"topology.kubernetes.io/zone": choose(["", "australiasoutheast-1", "a"])}
        if not number:
            labels |= {"node-role.kubernetes.io/control-plane": "", "nvidia.com/gpu.count": "1"}
            capacity |= {"nvidia.com/gpu": "12", "devices.kubevirt.io/kvm": "1k"}
        is_down = number == 2
        ready = "Unknown" if is_down else "True"
        effects = ("NoSchedule", "NoExecute") if is_down else ()
        system, kubelet = choose(_SYSTEMS)
        status = {
            "capacity": capacity,
            "allocatable": capacity,
            "conditions": [{"type": "Ready", "status": ready, "lastTransitionTime": self._stamp(0)}],
            "addresses": [{"type": "InternalIP", "address": f"192.168.7.{number + 1}"}],
            "nodeInfo": {"osImage": system, "kubeletVersion": kubelet, "architecture": "amd64"},
        }
        taints = [{"key": "node.kubernetes.io/unreachable", "effect": effect} for effect in effects]
        return self._make("v1", "Node", f"/{name}", {"taints": taints}, labels=labels, status=status)

    def _list_platform(self):
        for name in self._namespaces:
            yield self._make("v1", "Namespace", f"/{name}", status={"phase": "Active"})
        for name in ("gateways.gateway.networking.k8s.io", "httproutes.gateway.networking.k8s.io"):
            yield self._make("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"/{name}")
        for name in (*_CLASSES, "unused"):
            yield self._make("storage.k8s.io/v1", "StorageClass", f"/{name}") | {
                "provisioner": f"{name}.csi.example.io"
            }
        listener = {
            "name": "websecure",
            "protocol": "HTTPS",
            "port": 443,
            "allowedRoutes": {"namespaces": {"from": "All"}},
        }
        for name, address in (
            ("external", "1.1.1.1"),
            ("internal-gateway-of-the-home-network", "fd12:3456:789a:1::ffff"),
        ):
            spec = {"gatewayClassName": "envoy", "listeners": [listener]}
            status = {"addresses": [{"type": "IPAddress", "value": address}]}
            yield self._make(GATEWAY_API, "Gateway", f"kube-system/{name}", spec, status=status)

    def _list_application(self, name, *, is_extreme):
        choose = self._random.choice
        namespace = choose(self._namespaces[2:])
        place = f"{namespace}/{name}"
        labels = {"app.kubernetes.io/name": name, "app.kubernetes.io/instance": name}
        if self._random.random() < 0.3:
            labels["team"] = choose(["web", "platform-reliability-engineering-europe"])
        trouble = choose(_TROUBLES)
        sizes = _SIZES if is_extreme else self._random.choices(self._usual_sizes, k=choose([0, 0, 1, 2]))
        claims = [f"{name[-50:].lstrip('-')}-data{number}" for number in range(len(sizes))]
        parts = [*self._list_workload(place, labels, claims, trouble)]
        for claim, size in zip(claims, sizes, strict=True):
            parts += self._list_storage(namespace, claim, size)
        parts += self._list_network(place, labels, 40 if is_extreme else choose([0, 1, 1, 3]), trouble)
        return [*parts, self._build_argo_application(place, parts)] if self._has_argo else parts

    def _list_workload(self, place, labels, claims, trouble):
        choose = self._random.choice
        name = place.partition("/")[2]
        repository = choose([*_SOFTWARE, *[f"registry.internal.example.org:5000/platform/{name}"] * 10])
        container = {"name": name, "image": f"{repository}:{choose(_TAGS)}".rstrip(":")}
        container["resources"] = choose([{}, {"requests": {"cpu": "1m", "memory": choose(["1Mi", "1Gi", "900Gi"])}}])
        volumes = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}} for claim in claims]
        pod = {"containers": [container], "volumes": volumes}
        template = {"metadata": {"labels": labels}, "spec": pod}
        if not claims and self._random.random() < 0.15:
            spec = {"schedule": "0,15,30,45 */2 * * MON-FRI", "jobTemplate": {"spec": {"template": template}}}
            status = {"lastScheduleTime": self._stamp(2), "lastSuccessfulTime": self._stamp(choose([1, 3]))}
            yield self._make("batch/v1", "CronJob", place, spec, labels=labels, status=status)
            return
        replicas = 0 if trouble == "stopped" else choose([1, 1, 1, 2, 5])
        pods = [self._build_pod(place, number, labels, pod, trouble) for number in range(replicas)]
        ready = sum(item["status"]["conditions"][0]["status"] == "True" for item in pods)
        spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
        status = {"replicas": replicas, "updatedReplicas": replicas, "readyReplicas": ready, "observedGeneration": 1}
        yield self._make("apps/v1", "StatefulSet", place, spec, labels=labels, status=status)
        yield from pods

    def _build_pod(self, place, number, labels, spec, trouble):
        name = place.partition("/")[2]
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "controller": True}
        metadata = {"labels": labels, "ownerReferences": [owner]}
        if trouble == "pending":
            waits = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": UNSCHEDULABLE}
            status = {"phase": "Pending", "conditions": [waits]}
            return self._make("v1", "Pod", f"{place}-{number}", spec, status=status, **metadata)
        node = self._random.choice(self.nodes)
        is_ready = trouble != "crashing" and not node["spec"]["taints"]
        container = {"name": name, "ready": is_ready, "restartCount": 0, "state": {"running": {}}}
        if trouble in ("crashing", "out-of-memory"):
            stop = {"exitCode": 137, "reason": "OOMKilled", "startedAt": self._stamp(30), "finishedAt": self._stamp(2)}
            container |= {"restartCount": self._random.choice([1, 12345]), "lastState": {"terminated": stop}}
        if trouble == "crashing":
            container["state"] = {"waiting": {"reason": "CrashLoopBackOff"}}
        status = {"phase": "Running", "startTime": self._stamp(900), "containerStatuses": [container]}
        status["conditions"] = [{"type": "Ready", "status": str(is_ready)}]
        placed = spec | {"nodeName": node["metadata"]["name"]}
        return self._make("v1", "Pod", f"{place}-{number}", placed, status=status, **metadata)

    def _list_storage(self, namespace, claim, size):
        amount = {"storage": str(size)}
        common = {"accessModes": ["ReadWriteOnce"], "storageClassName": self._random.choice(_CLASSES)}
        spec = common | {"volumeName": claim, "resources": {"requests": amount}}
        status = {"phase": "Bound", "capacity": amount}
        yield self._make("v1", "PersistentVolumeClaim", f"{namespace}/{claim}", spec, status=status)
        spec = common | {"capacity": amount, "claimRef": {"namespace": namespace, "name": claim}}
        spec["csi"] = {"driver": "disk.example.io", "volumeHandle": claim}
        yield self._make("v1", "PersistentVolume", f"/{claim}", spec, status={"phase": "Bound"})

    def _list_network(self, place, labels, hosts, trouble):
        choose = self._random.choice
        name = place.partition("/")[2]
        spec = {"type": "ClusterIP", "selector": labels, "ports": [{"port": 80}]}
        status = {}
        if self._random.random() < 0.2:
            spec["type"] = "LoadBalancer"
            cloud = {"hostname": "k8s-platform-external-0123456789-0123456789abcdef.elb.eu-central-1.amazonaws.com"}
            on_nodes = [{"ip": node["status"]["addresses"][0]["address"]} for node in self.nodes]
            status = {"loadBalancer": {"ingress": choose([[], [cloud], [{"ip": "192.168.7.200"}], on_nodes])}}
        yield self._make("v1", "Service", place, spec, labels=labels, status=status)
        if not hosts:
            return
        parent = {"namespace": "kube-system", "name": choose(["external", "internal-gateway-of-the-home-network"])}
        domains = self._random.choices(
            ["home.example.org", "example.net", "staging.eu-west-1.internal.example.org"], k=hosts
        )
        names = [f"{name}.{domain}" if not at else f"site{at}.{domain}" for at, domain in enumerate(domains)]
        spec = {"parentRefs": [parent], "hostnames": names, "rules": [{"backendRefs": [{"name": name, "port": 80}]}]}
        accepted = {"type": "Accepted", "status": str(trouble != "rejected"), "reason": "NotAllowedByListeners"}
        status = {"parents": [{"parentRef": parent, "conditions": [accepted]}]}
        yield self._make(GATEWAY_API, "HTTPRoute", place, spec, labels=labels, status=status)

    def _build_argo_application(self, place, parts):
        choose = self._random.choice
        namespace, _, name = place.partition("/")
        spec = {
            "source": {"repoURL": "https://git.example.org/platform/gitops.git", "path": f"apps/{place}"},
            "destination": {"server": "https://kubernetes.default.svc", "namespace": namespace},
            "syncPolicy": choose([{}, {"automated": {}}, {"automated": {}}]),
        }
        managed = [part for part in parts if part["kind"] not in ("Pod", "PersistentVolume")]
        resources = [
            {"kind": part["kind"], "namespace": namespace, "name": part["metadata"]["name"]} for part in managed
        ]
        sync = {"status": choose(["Synced", "Synced", "Synced", "OutOfSync"])}
        history = [{"deployedAt": self._stamp(choose([3, 50, 400])), "revision": "4f2a1bc" * 5 + "00000"}]
        status = {"sync": sync, "health": {"status": "Healthy"}, "resources": resources, "history": history}
        annotations = {"argocd.argoproj.io/sync-wave": choose(["0", "0", "0", "-100"])}
        place = f"kube-system/{name}"
        return self._make("argoproj.io/v1alpha1", "Application", place, spec, annotations=annotations, status=status)
