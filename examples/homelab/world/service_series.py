"""Metrics of the services: availability, resource usage, restarts, bans and volumes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from examples.homelab.world.curves import (
    STEP_S,
    Grid,
    at_night,
    clock_text,
    constant,
    counter,
    drift,
    hundredths,
    outages,
    switch,
    unseen,
    wave,
)
from examples.homelab.world.inventory import App, Cluster
from examples.homelab.world.names import NOW, Obj, identity, number, parse_time
from examples.homelab.world.series import Family, Series
from examples.homelab.world.storage import parse_bytes
from examples.homelab.world.traffic_series import NO_LINE

_ROUTES = ("portfolio", "chat", "git", "auth", "demo")
_UPGRADE = (clock_text("2026-11-08 03:10"), timedelta(minutes=30))
"""Rolling reboot of the nodes; with a single control plane, the API was down."""
_NO_POWER = (clock_text("2026-09-14 06:10"), timedelta(hours=2, minutes=15))
"""Power cut: everything was down, including Prometheus, so there's no data."""
_NEW_VERSION = ("immich", clock_text("2026-11-20 08:20"))
"""Since this deployment, the application needs 40 % more memory."""
_IDLE = frozenset({"freshrss", "podinfo", "qdrant"})
"""Applications without usage this week."""
_HOUSEHOLD = frozenset({"ai", "forgejo", "home-assistant", "immich", "jellyfin", "paperless-ngx", "vaultwarden"})
"""Namespaces with end-user applications."""
_MIB = 2**20
_BANS = {
    ("CAPI", "http:scan"): (11_800, 15_400),
    ("CAPI", "http:bruteforce"): (3_900, 4_700),
    ("crowdsec", "crowdsecurity/http-probing"): (3, 19),
    ("crowdsec", "crowdsecurity/http-bad-user-agent"): (2, 11),
    ("crowdsec", "crowdsecurity/http-cve-probing"): (1, 6),
    ("crowdsec", "firix/authentik-bf"): (0, 3),
}
"""Addresses banned at a time, lowest and highest, by origin and reason."""
_ALERTS = (("Watchdog", {}), ("KubePodCrashLooping", {"namespace": "paperless-ngx", "container": "paperless-ngx"}))
_WATTS = (58, 96)
"""Power of the three nodes at night and in the evening, in watts."""
_DAYS_OF_PHOTOS = 100
"""The time in which the photos would have grown to their size."""
_USUAL_MIB = {
    "csi-attacher": 16,
    "csi-provisioner": 19,
    "csi-resizer": 15,
    "csi-snapshotter": 13,
    "instance-manager": 780,
    "istiod": 68,
    "kube-apiserver": 1350,
    "longhorn-csi-plugin": 27,
    "longhorn-manager": 190,
}
"""The memory of a pod whose request says little about it, by its first container."""
_WATCHED = 6
"""Number of volumes with a metric."""


def reach_families(grid: Grid, cluster: Cluster) -> Iterator[Family]:
    """Yield the availability and power metrics, with a gap during the power cut."""
    watts = Series({"entity": "sensor.rack_power"}, wave(grid, "watts", *_WATTS))
    plug = Family("homeassistant_sensor_power_w", "gauge", (watts,))
    for family in (_up(grid, cluster), *_probes(grid), plug):
        seen = (Series(each.labels, unseen(grid, each.values, _NO_POWER)) for each in family.series)
        yield replace(family, series=tuple(seen))


def service_families(grid: Grid, apps: Sequence[App], world: Sequence[Obj]) -> Iterator[Family]:
    """Yield the metrics of the applications."""
    groups = [group for app in apps if (group := _main_pod(app, world))]
    others = _other_workloads(apps, world, groups)
    yield from _use(grid, groups, [*others, *_pods_of_no_application(world, [*groups, *others])])
    yield from _bans(grid)
    yield _volumes(grid, world)
    firing = ({"alertname": name, "alertstate": "firing"} | labels for name, labels in _ALERTS)
    yield Family("ALERTS", "gauge", tuple(Series(each, constant(grid, 1)) for each in firing))
    volumes = [each for each in world if each["kind"] == "Volume"]
    used = (Series(_claim_labels(each), _fill(grid, each)) for each in volumes)
    yield Family("kubelet_volume_stats_used_bytes", "gauge", tuple(used))
    sizes = (Series(_claim_labels(each), constant(grid, int(each["spec"]["size"]))) for each in volumes)
    yield Family("kubelet_volume_stats_capacity_bytes", "gauge", tuple(sizes))


def _fill(grid: Grid, volume: Obj) -> list[int]:
    """Return the used bytes of a volume. Photos grow steadily, metrics are compacted daily, and the rest stays."""
    now = volume["status"]["actualSize"] * 19 // 20
    namespace = _claim_labels(volume)["namespace"]
    ages = [grid.times[-1] - time for time in grid.times]
    if namespace == "immich":
        return [now - now * age // (_DAYS_OF_PHOTOS * 86400) for age in ages]
    if namespace == "monitoring":
        return [now - now * (age % 86400) // (12 * 86400) for age in ages]
    return [now] * len(ages)


def _up(grid: Grid, cluster: Cluster) -> Family:
    upgrade, always = outages(grid, (_UPGRADE,)), constant(grid, 1)
    main = next(node.address for node in cluster.nodes if node.role == "control-plane")
    series = [Series({"job": "apiserver", "instance": f"{main}:6443"}, upgrade)]
    series += [Series({"job": "kube-etcd", "instance": f"{main}:2381"}, upgrade)]
    series += [Series({"job": "prometheus", "instance": "127.0.0.1:9090"}, always)]
    series += [Series({"job": "node-exporter", "instance": f"{node.address}:9100"}, always) for node in cluster.nodes]
    series += [Series({"job": "kubelet", "instance": f"{node.address}:10250"}, always) for node in cluster.nodes]
    return Family("up", "gauge", tuple(series))


def _probes(grid: Grid) -> Iterator[Family]:
    labels = [{"job": "probe/monitoring/public-routes", "instance": f"https://{each}.example.net"} for each in _ROUTES]
    success = outages(grid, (_UPGRADE, NO_LINE))
    yield Family("probe_success", "gauge", tuple(Series(each, success) for each in labels))
    slow = [[f"0.{value:03d}" for value in wave(grid, f"probe/{each['instance']}", 60, 320)] for each in labels]
    pairs = zip(labels, slow, strict=True)
    yield Family("probe_duration_seconds", "gauge", tuple(Series(each, values) for each, values in pairs))


@dataclass(frozen=True)
class _Group:
    """A workload's pods, represented by one of them. They share its CPU and memory."""

    labels: dict[str, str]
    workload: tuple[str, str]
    """Kind, as kube-prometheus-stack writes it, and name of the workload."""
    cpu_millicores: int
    memory_bytes: int
    restarts: int
    broken_since: datetime | None
    pods: tuple[str, ...]
    containers: Mapping[str, int]
    """The memory that each container of a pod requests, or would."""
    is_idle: bool = False


def _main_pod(app: App, world: Sequence[Obj]) -> _Group | None:
    """Return the application's first pod, or None.

    Its workload is the first that its charts make; else the one of its own name, the first of its manifests, or what
    an operator made in its namespace.
    """
    names = [title.split()[1] for entry in app.workloads for title in entry] or [app.name]
    names += [
        identity(each)[2] for each in world if _delivered(each, app) and each["kind"] in {"Deployment", "CronJob"}
    ]
    pods = [each for each in world if each["kind"] == "Pod" and identity(each)[1] == app.namespace]
    found = [pod for name in names for pod in pods if identity(pod)[2].startswith(f"{name}-")]
    if not found and app.name == app.namespace:
        found = pods
    known = [pod for pod in found if pod["metadata"]["ownerReferences"][0]["kind"] != "Cluster"]
    return _group(app, [*known, *found][0], pods) if found else None


def _other_workloads(apps: Sequence[App], world: Sequence[Obj], main: Sequence[_Group]) -> list[_Group]:
    """Return the running workloads that aren't an application's first."""
    groups = {(group.labels["namespace"], group.workload): group for group in main}
    for app in apps:
        pods = [each for each in world if each["kind"] == "Pod" and identity(each)[1] == app.namespace]
        for pod in pods:
            if pod["status"]["phase"] == "Running" and _workload(pod)[0] not in ("", "node"):
                groups.setdefault((app.namespace, _workload(pod)), _group(app, pod, pods))
    return [group for group in groups.values() if group not in main]


def _pods_of_no_application(world: Sequence[Obj], groups: Sequence[_Group]) -> Iterator[_Group]:
    """Yield each running pod that's in none of the groups, such as a static pod."""
    grouped = {(group.labels["namespace"], name) for group in groups for name in group.pods}
    for pod in (each for each in world if each["kind"] == "Pod" and each["status"]["phase"] == "Running"):
        _, namespace, name = identity(pod)
        if (namespace, name) not in grouped:
            container = pod["spec"]["containers"][0]
            requests = container.get("resources", {}).get("requests", {})
            yield _Group(
                labels={"namespace": namespace, "pod": name, "container": container["name"]},
                workload=_workload(pod),
                cpu_millicores=_millicores(requests.get("cpu", "20m")),
                memory_bytes=parse_bytes(requests.get("memory", "96Mi")),
                restarts=0,
                broken_since=None,
                pods=(name,),
                containers=_weigh_containers(pod),
                is_idle=False,
            )


def _delivered(item: Obj, app: App) -> bool:
    tracking = item["metadata"].get("annotations", {}).get("argocd.argoproj.io/tracking-id", "")
    return bool(tracking.startswith(f"{app.name}:"))


def _group(app: App, pod: Obj, pods: Sequence[Obj]) -> _Group:
    container = pod["spec"]["containers"][0]
    containers = [each for one in pods if _workload(one) == _workload(pod) for each in one["spec"]["containers"]]
    requests = [each.get("resources", {}).get("requests", {}) for each in containers]
    status = pod["status"]["containerStatuses"][0]
    fault = next(iter(app.faults.values()), None)
    return _Group(
        labels={"namespace": app.namespace, "pod": identity(pod)[2], "container": container["name"]},
        workload=_workload(pod),
        cpu_millicores=sum(_millicores(each.get("cpu", "20m")) for each in requests),
        memory_bytes=sum(parse_bytes(each.get("memory", "96Mi")) for each in requests),
        restarts=status["restartCount"],
        broken_since=parse_time(fault.since) if fault else None,
        pods=tuple(identity(one)[2] for one in pods if _workload(one) == _workload(pod)),
        containers=_weigh_containers(pod),
        is_idle=app.name in _IDLE,
    )


def _weigh_containers(pod: Obj) -> dict[str, int]:
    """Return the memory request of a pod's containers and sidecars; a small one for those without any."""
    sidecars = [each for each in pod["spec"].get("initContainers", ()) if each.get("restartPolicy") == "Always"]
    containers = (*pod["spec"]["containers"], *sidecars)
    requests = {each["name"]: each.get("resources", {}).get("requests", {}) for each in containers}
    return {name: parse_bytes(amounts.get("memory", "96Mi")) for name, amounts in requests.items()}


def _share(group: _Group, values: Sequence[int]) -> Iterator[tuple[dict[str, str], list[int]]]:
    """Yield the labels of each container of a group, and its part of the values."""
    whole = len(group.pods) * sum(group.containers.values())
    for container, weight in group.containers.items():
        part = [value * weight // whole for value in values]
        for pod in group.pods:
            yield group.labels | {"pod": pod, "container": container}, part


def _workload(pod: Obj) -> tuple[str, str]:
    """Return kind and name of a pod's workload, as in kube-prometheus-stack's rules."""
    owner = pod["metadata"].get("ownerReferences", [{"kind": "", "name": ""}])[0]
    if owner["kind"] == "ReplicaSet":
        return "deployment", owner["name"].rpartition("-")[0]
    return owner["kind"].lower(), owner["name"]


def _millicores(quantity: str) -> int:
    return int(quantity[:-1]) if quantity.endswith("m") else int(quantity) * 1000


def _use(grid: Grid, main: Sequence[_Group], others: Sequence[_Group]) -> Iterator[Family]:
    groups = [*main, *others]
    cpu = (Series(labels, hundredths(part)) for each in groups for labels, part in _share(each, _cpu(grid, each)))
    yield Family("container_cpu_usage_seconds_total", "counter", tuple(cpu))
    memory = (Series(labels, part) for each in groups for labels, part in _share(each, _memory(grid, each)))
    yield Family("container_memory_working_set_bytes", "gauge", tuple(memory))
    yield from _traffic(grid, main)
    owned = (Series(_owned(each) | {"pod": pod}, constant(grid, 1)) for each in groups for pod in each.pods)
    yield Family("namespace_workload_pod:kube_pod_owner:relabel", "gauge", tuple(owned))
    restarts = (Series(each.labels, _restarts(grid, each)) for each in main)
    yield Family("kube_pod_container_status_restarts_total", "counter", tuple(restarts))


def _owned(group: _Group) -> dict[str, str]:
    kind, name = group.workload
    pod = {key: group.labels[key] for key in ("namespace", "pod")}
    return pod | {"workload": name, "workload_type": kind}


def _traffic(grid: Grid, groups: Sequence[_Group]) -> Iterator[Family]:
    """Yield the pods' network traffic, in proportion to their CPU usage."""
    for direction, share in (("receive", 110), ("transmit", 170)):
        series = []
        for each in groups:
            busy = (
                100
                if each.is_idle
                else share * (10 + number(f"traffic/{each.labels['pod']}", 200)) * max(1, each.cpu_millicores // 50)
            )
            rates = wave(grid, f"{direction}/{each.labels['pod']}", busy // 8, busy)
            labels = {key: each.labels[key] for key in ("namespace", "pod")} | {"interface": "eth0"}
            series.append(Series(labels, counter(grid, rates)))
        yield Family(f"container_network_{direction}_bytes_total", "counter", tuple(series))


def _cpu(grid: Grid, group: _Group) -> list[int]:
    """Return hundredths of a second: from a twentieth to three fifths of what is requested.

    What the household uses follows its day, each application in its own way; everything else runs evenly.
    """
    most = 2 if group.is_idle else group.cpu_millicores * 3 // 5 + 2
    least, key = min(most, group.cpu_millicores // 20), f"cpu/{group.labels['pod']}"
    millicores = drift(grid, key, least + (most - least) // 4, most // 2 + 1)
    if group.labels["namespace"] in _HOUSEHOLD:
        day = wave(grid, key, least, most)
        millicores = [(2 * one + own) // 3 for one, own in zip(day, millicores, strict=True)]
    if group.labels["container"] == "instance-manager":  # it makes Longhorn's backups
        millicores = at_night(grid, millicores, 900)
    millicores = [max(1, value) for value in _fall_when_crashing(grid, group, millicores)]
    return [value // 10 for value in counter(grid, millicores)]


def _memory(grid: Grid, group: _Group) -> list[int]:
    low = group.memory_bytes * (55 + number(group.labels["pod"], 25)) // 100
    if usual := _USUAL_MIB.get(group.labels["container"]):
        low = usual * _MIB * len(group.pods)
    values = wave(grid, f"memory/{group.labels['pod']}", low, low + max(4 * _MIB, low // 6))
    values = _fall_when_crashing(grid, group, values)
    name, since = _NEW_VERSION
    raised = grid.index(since) if group.labels["namespace"] == name else len(values)
    return [value * 7 // 5 if place >= raised else value for place, value in enumerate(values)]


def _fall_when_crashing(grid: Grid, group: _Group, values: list[int]) -> list[int]:
    """Return the usage of a workload. In a crash loop, it only runs for seconds at a time."""
    broken = grid.index(group.broken_since) if group.broken_since and group.restarts else len(values)
    return [value // 25 if place >= broken else value for place, value in enumerate(values)]


def _restarts(grid: Grid, group: _Group) -> list[int]:
    """Return the restart counter: steady since a fault began, or all restarts a few days ago."""
    if group.broken_since is None:
        return switch(grid, 0, group.restarts, NOW - timedelta(days=6, hours=number(group.labels["pod"], 48)))
    begin, end = int(group.broken_since.timestamp()), int(NOW.timestamp())
    return [max(0, time - begin) * group.restarts // (end - begin) for time in grid.times]


def _bans(grid: Grid) -> Iterator[Family]:
    base = {"job": "crowdsec-lapi", "namespace": "crowdsec", "action": "ban"}
    active = (
        Series(base | {"origin": origin, "reason": reason}, wave(grid, f"bans/{reason}", low, high))
        for (origin, reason), (low, high) in _BANS.items()
    )
    yield Family("cs_active_decisions", "gauge", tuple(active))
    own = [reason for origin, reason in _BANS if origin == "crowdsec"]
    overflows = (
        Series({"job": "crowdsec-agent", "namespace": "crowdsec", "name": each}, _bursts(grid, each)) for each in own
    )
    yield Family("cs_bucket_overflowed_total", "counter", tuple(overflows))


def _bursts(grid: Grid, reason: str) -> list[int]:
    """Return a counter of detected attacks, which only grows in a few busy hours."""
    total, values, limit = 0, [], 2 + number(reason, 5)
    for time in grid.times:
        total += number(f"{reason}/{time // 3600}", 40) < limit and number(f"{reason}/{time // STEP_S}", 3) == 0
        values.append(total)
    return values


def _volumes(grid: Grid, world: Sequence[Obj]) -> Family:
    """Return Longhorn's robustness of some volumes: 1 is healthy, 2 degraded."""
    volumes = [each for each in world if each["kind"] == "Volume"]
    degraded = [each for each in volumes if each["status"]["robustness"] == "degraded"]
    healthy = [each for each in volumes if each["status"]["robustness"] == "healthy"]
    series = (Series(_volume_labels(each), _robustness(grid, each)) for each in (*degraded, *healthy[:_WATCHED]))
    return Family("longhorn_volume_robustness", "gauge", tuple(series))


def _volume_labels(volume: Obj) -> dict[str, str]:
    claim, name = volume["status"]["kubernetesStatus"], identity(volume)[2]
    where = {"volume": name, "pvc": claim["pvcName"], "pvc_namespace": claim["namespace"]}
    return where | {"job": "longhorn-backend", "node": volume["status"]["currentNodeID"]}


def _claim_labels(volume: Obj) -> dict[str, str]:
    claim = volume["status"]["kubernetesStatus"]
    return {"namespace": claim["namespace"], "persistentvolumeclaim": claim["pvcName"], "job": "kubelet"}


def _robustness(grid: Grid, volume: Obj) -> list[int]:
    final = 2 if volume["status"]["robustness"] == "degraded" else 1
    return switch(grid, 1, final, clock_text("2026-11-21 22:05"))
