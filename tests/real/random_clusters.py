"""Seeded random clusters, each on nodes and in a namespace of its own, so that they can share a control plane."""

from random import Random

from tests.real.servers.control_plane import build_node

CLUSTER = "test.example.com/cluster"
APPLICATION = "app.kubernetes.io/instance"
HOST = "kubernetes.io/hostname"
ZONE = "topology.kubernetes.io/zone"
GPU = "example.com/gpu"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
APPLICATIONS = 16
IMAGES = ("example/app:1", "example/app:1", "oauth2-proxy/oauth2-proxy:v7")
"""The last is known to allow a second replica."""
_AT_ONCE = {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute", "tolerationSeconds": 0}
_OWN_NODES = {"key": CLUSTER, "operator": "Exists"}


class RandomCluster:
    """Three to five nodes, and applications with up to two constraints each. Not all of them find a node."""

    def __init__(self, seed, prefix="random"):
        """Build the objects; the same for the same seed."""
        self.name = f"{prefix}-{seed}"
        self.loses_zone = seed % 3 == 2
        self._random = Random(seed)  # noqa: S311  # no secret
        self.nodes = [self._build_node(number) for number in range(self._random.randint(3, 5))]
        self.storage = []
        self.workloads = [self._build_workload(f"{self.name}-app{number}") for number in range(APPLICATIONS)]

    def _build_node(self, number):
        choose = self._random.choice
        labels = {
            CLUSTER: self.name,
            ZONE: f"{self.name}-zone{number % 3}",
            "disk": choose(["ssd", "hdd"]),
            "generation": choose(["8", "9", "10"]),
        }
        taints = [{"key": CLUSTER, "effect": "NoSchedule"}]
        if number and self._random.random() < 0.25:
            taints.append({"key": "team", "value": choose("ab"), "effect": choose(["NoSchedule", "PreferNoSchedule"])})
        size = {"cpu": choose(["2", "4", "8"]), "memory": choose(["4Gi", "8Gi", "16Gi"])}
        node = build_node(f"{self.name}-node{number}", labels=labels, taints=taints, **size)
        node["status"]["capacity"][GPU] = node["status"]["allocatable"][GPU] = choose("012")
        return node

    def _build_workload(self, name):
        choose = self._random.choice
        requests = {"cpu": choose(["10m", "100m", "500m"]), "memory": choose(["64Mi", "256Mi", "512Mi", "1Gi"])}
        pod = {
            "containers": [{"name": "main", "image": choose(IMAGES), "resources": {"requests": requests}}],
            "nodeSelector": {CLUSTER: self.name},
            "tolerations": [dict(_AT_ONCE), _OWN_NODES],
            "affinity": {},
        }
        constraints = [self._choose_nodes, self._tolerate, self._request, self._relate, self._spread, self._mount]
        for constrain in self._random.sample(constraints, choose([0, 1, 1, 2])):
            constrain(name, pod)
        if self._random.random() < 0.15:
            pod["priorityClassName"] = choose(["system-cluster-critical", "system-node-critical"])
        labels = {APPLICATION: name, "app.kubernetes.io/name": name}
        if self._random.random() < 0.5:  # the scheduler would keep most replicas apart
            together = {"labelSelector": {"matchLabels": labels}, "topologyKey": HOST}
            pod["affinity"].setdefault("podAffinity", {})[PREFERRED] = [{"weight": 100, "podAffinityTerm": together}]
        kind = "StatefulSet" if self._random.random() < 0.15 else "Deployment"
        return _wrap_pod(pod, self.name, labels, kind, replicas=choose([1, 1, 1, 2]))

    def _pick_value(self, key):
        return self._random.choice(self.nodes)["metadata"]["labels"][key]

    def _choose_nodes(self, _name, pod):
        key = self._random.choice([HOST, ZONE, "disk"])
        terms = [
            {"matchExpressions": [_require(key, "In", self._pick_value(key))]},
            {"matchExpressions": [_require(key, "NotIn", self._pick_value(key)), _require("disk", "Exists")]},
            {"matchExpressions": [_require("generation", self._random.choice(["Gt", "Lt"]), "9")]},
            {"matchFields": [_require("metadata.name", "In", self._pick_value(HOST))]},
        ]
        if chosen := self._random.sample(terms, self._random.randint(0, 2)):
            pod["affinity"]["nodeAffinity"] = {REQUIRED: {"nodeSelectorTerms": chosen}}
        else:
            pod["nodeSelector"][key] = self._pick_value(key)

    def _tolerate(self, _name, pod):
        pod["tolerations"].append({"key": "team", "value": self._random.choice("ab")})
        if self._random.random() < 0.3:
            del pod["tolerations"][0]["tolerationSeconds"]

    def _request(self, _name, pod):
        container = pod["containers"][0]
        match self._random.choice(["memory", "init", "device", "port"]):
            case "memory":
                container["resources"]["requests"]["memory"] = "6Gi"
            case "init":
                pod["initContainers"] = [container | {"name": "first", "resources": {"requests": {"cpu": "3"}}}]
            case "device":
                container["resources"]["limits"] = {GPU: "1"}
            case "port":
                container["ports"] = [{"containerPort": 80, "hostPort": 80}]

    def _pick_term(self, name):
        other = f"{self.name}-app{self._random.randrange(APPLICATIONS)}"
        return {
            "labelSelector": {"matchLabels": {APPLICATION: self._random.choice([name, other])}},
            "topologyKey": self._random.choice([HOST, ZONE]),
        }

    def _relate(self, name, pod):
        relation = self._random.choice(["podAntiAffinity", "podAntiAffinity", "podAffinity"])
        pod["affinity"][relation] = {REQUIRED: [self._pick_term(name)]}

    def _spread(self, name, pod):
        options = [{}, {"maxSkew": 2}, {"minDomains": 4}, {"nodeTaintsPolicy": "Honor"}]
        constraint = {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", **self._random.choice(options)}
        pod["topologySpreadConstraints"] = [self._pick_term(name) | constraint]

    def _mount(self, name, pod):
        """Add a volume on one node, in one zone, or for all nodes. None needs a driver."""
        key = self._random.choice([HOST, ZONE, CLUSTER])
        modes = [self._random.choice(["ReadWriteOnce", "ReadWriteMany", "ReadWriteOncePod"])]
        terms = [{"matchExpressions": [_require(key, "In", self._pick_value(key))]}]
        source = {"local": {"path": "/data"}} if key == HOST else {"nfs": {"server": "nas.example", "path": "/"}}
        volume = {
            "accessModes": modes,
            "capacity": {"storage": "1Gi"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": terms}},
            "claimRef": {"namespace": self.name, "name": name},
            **source,
        }
        claim = {
            "accessModes": modes,
            "resources": {"requests": {"storage": "1Gi"}},
            "storageClassName": "",
            "volumeName": name,
        }
        metadata = {"name": name, "namespace": self.name, "labels": {CLUSTER: self.name}}
        for kind, spec in (("PersistentVolume", volume), ("PersistentVolumeClaim", claim)):
            self.storage.append({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec})
        pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]


class CrowdedCluster:
    """Two nodes with an anchor each; the second is full. The last workload must join an anchor, and outranks all."""

    name = "crowded"
    storage = ()

    def __init__(self):
        """Build the objects."""
        taints = [{"key": CLUSTER, "effect": "NoSchedule"}]
        hosts = ("crowded-node0", "crowded-node1")
        self.nodes = [build_node(host, labels={CLUSTER: self.name}, taints=taints, memory="4Gi") for host in hosts]
        first, second = ({HOST: host} for host in hosts)
        anchors = {"labelSelector": {"matchExpressions": [_require(APPLICATION, "In", "anchor0", "anchor1")]}}
        joining = {"podAffinity": {REQUIRED: [anchors | {"topologyKey": HOST}]}}
        self.workloads = [
            self._build_workload("anchor0", "1Gi", nodeSelector=first),
            self._build_workload("anchor1", "1Gi", nodeSelector=second, priorityClassName="system-cluster-critical"),
            self._build_workload("filler", "3Gi", nodeSelector=second),
            self._build_workload("urgent", "1Gi", affinity=joining, priorityClassName="system-node-critical"),
        ]

    def _build_workload(self, name, memory, **rules):
        labels = {APPLICATION: name, "app.kubernetes.io/name": name}
        container = {"name": "main", "image": IMAGES[0], "resources": {"requests": {"memory": memory}}}
        pod = {"containers": [container], "tolerations": [_AT_ONCE, _OWN_NODES], **rules}
        return _wrap_pod(pod, self.name, labels, "Deployment", replicas=1)


def _wrap_pod(pod, namespace, labels, kind, replicas):
    """Return a workload with this pod as its template, named after its application's label."""
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {"name": labels[APPLICATION], "namespace": namespace, "labels": labels},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod},
        },
    }


def _require(key, operator, *values):
    return {"key": key, "operator": operator, "values": list(values)}
