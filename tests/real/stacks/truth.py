"""The true value of each number, by its definition. Nothing here reads a series, or uses the product's code."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from tests.real.stacks.charts import NO_BOOT_TIME, NO_HOST_METRICS, NO_START_DURATIONS, Lack
from tests.real.stacks.objects import REQUESTED_BYTES, REQUESTED_CORES
from tests.real.stacks.pages import CLUSTER_ROW, OTHER_APPLICATIONS, OUTSIDE_PODS, OWN_PODS
from tests.real.stacks.parts import (
    DAY,
    MINUTE,
    POD_START_S,
    Cluster,
    FileSystem,
    Machine,
    Pod,
    add_cpu_seconds,
    add_unavailable_memory,
)
from tests.real.stacks.samples import HISTORY

_WINDOW_S = 15 * MINUTE
_MINUTES = range(int(HISTORY.start) + _WINDOW_S, 0, MINUTE)
_BUSY_AT_NIGHT = ("photoprism", "kopia")
_RANKED = {"memory": 8, "cpu": 3}
"""The ranking has so many of the largest users of each resource."""
_RANKED_VOLUMES = 5
_RESOURCES = ("cpu", "memory")
_OF_HOSTS = (NO_HOST_METRICS,)


class Truth(NamedTuple):
    """What a number has to be."""

    value: float | None
    """None if there must be no number."""
    leeway: float = 0
    """How far a number may be from the value, beyond the usual 2%."""
    needs: tuple[Lack, ...] = ()
    """A stack that lacks one of these can't measure it."""
    may_be_lower_bound: bool = False
    """Whether a part of it can't be seen, so that the site may add `≥`."""
    is_optional: bool = False
    """Whether the site may leave it out, on any stack."""
    is_audit: bool = False
    """Whether only the private site may have it."""


_Truths = Iterator[tuple[str, Truth]]


def find_truths(cluster: Cluster, now: float) -> dict[str, Truth]:
    """Return the truth about each number at a time, by the number's name."""
    truths = [
        *_list_totals(cluster, now),
        *_list_nodes(cluster, now),
        *_list_ranking(cluster, now),
        *_list_volumes(cluster),
    ]
    for application in cluster.applications:
        truths += _list_application(cluster, application, now)
    return dict(truths)


def _use_of_node(cluster: Cluster, node: Machine, resource: str, now: float) -> float:
    """Return the cores that worked, on average while the node was up; or the bytes that aren't available."""
    runs = cluster.list_runs(node)
    if resource == "memory":
        return add_unavailable_memory(runs, now)
    seconds_up = sum(boot.overlap(now - _WINDOW_S, now) for boot in node.boots)
    return add_cpu_seconds(runs, now - _WINDOW_S, now) / seconds_up


def _use_of_cluster(cluster: Cluster, resource: str, now: float) -> float:
    return sum(_use_of_node(cluster, node, resource, now) for node in cluster.nodes if node.is_up)


def _use_of_pods(pods: Iterable[Pod], resource: str, now: float) -> float:
    """Return the working set of the containers that run now, or their cores in the window or since they started."""
    runs = [run for pod in pods for run in pod.runs if run.span.has(now)]
    if resource == "memory":
        return sum(run.read_memory(now) for run in runs)
    start = now - _WINDOW_S
    return sum(run.count_cpu_seconds(start, now) / run.span.overlap(start, now) for run in runs)


def _size_of_node(node: Machine, resource: str) -> float:
    return node.cores if resource == "cpu" else node.memory


def _add_fullness(disks: Iterable[FileSystem]) -> float:
    used, sizes = zip(*((disk.used, disk.size) for disk in disks), strict=True)
    return sum(used) / sum(sizes)


def _list_pods(cluster: Cluster, *applications: str) -> list[Pod]:
    return [pod for workload, pod in cluster.list_pods() if workload.application in applications]


def _list_totals(cluster: Cluster, now: float) -> _Truths:
    nodes = [node for node in cluster.nodes if node.is_up]
    pods = [pod for _workload, pod in cluster.list_pods() if pod.claims_to_run and pod.node.is_up]
    containers = sum(len(pod.group_runs()) for pod in pods)
    for resource, request in zip(_RESOURCES, (REQUESTED_CORES, REQUESTED_BYTES), strict=True):
        used = _use_of_cluster(cluster, resource, now)
        size = sum(_size_of_node(node, resource) for node in nodes)
        yield f"total/{resource}/used", Truth(used, needs=_OF_HOSTS)
        yield f"total/{resource}/size", Truth(size, needs=_OF_HOSTS)
        yield f"total/{resource}/requested", Truth(containers * request, needs=_OF_HOSTS)
        yield f"ranking/{CLUSTER_ROW}/{resource}", Truth(used, needs=_OF_HOSTS)
        yield f"measure/{resource}.usage", Truth(used / size, needs=_OF_HOSTS)
        yield f"headline/{resource}", Truth(used / size, is_optional=True)  # a dead node may be a reason for none
    disks = [disk for node in nodes for disk in node.disks]
    for name, amount in {"used": sum(disk.used for disk in disks), "size": sum(disk.size for disk in disks)}.items():
        yield f"total/disk/{name}", Truth(amount, needs=_OF_HOSTS, may_be_lower_bound=True)  # ZFS hides its snapshots
    yield "measure/disk.usage", Truth(_add_fullness(disks), needs=_OF_HOSTS)
    first_boot = min(node.boots[-1].start for node in nodes)
    yield "measure/cluster.uptime", Truth((now - first_boot) / DAY, needs=(NO_BOOT_TIME, NO_HOST_METRICS))
    yield "measure/pods.startup_time", Truth(POD_START_S, needs=(NO_START_DURATIONS,))


def _list_nodes(cluster: Cluster, now: float) -> _Truths:
    yield "node/rows-of-no-node", Truth(0)
    for node in cluster.nodes:
        yield f"node/{node.name}/pods", Truth(sum(pod.claims_to_run for _workload, pod in cluster.list_pods(node)))
        shares = {"disk": max(disk.used / disk.size for disk in node.disks)}
        for resource in _RESOURCES:
            shares[resource] = _use_of_node(cluster, node, resource, now) / _size_of_node(node, resource)
            yield f"peak/{node.name}/{resource}", _find_peak(cluster, node, resource)
        for resource, share in shares.items():
            yield f"node/{node.name}/{resource}", Truth(share if node.is_up else None, needs=_OF_HOSTS)
        all_disks = Truth(_add_fullness(node.disks), needs=_OF_HOSTS, is_optional=not node.is_up)
        yield f"peak/{node.name}/disk", all_disks


def _find_peak(cluster: Cluster, node: Machine, resource: str) -> Truth:
    """Return the highest share of a node, at any minute."""
    most = max(_use_of_node(cluster, node, resource, time) for time in _MINUTES)
    share = most / _size_of_node(node, resource)
    return Truth(share, needs=_OF_HOSTS, may_be_lower_bound=resource == "cpu", is_optional=not node.is_up)


def _find_peak_of_pods(pods: list[Pod], resource: str) -> Truth:
    """Return the most that pods used together. Of several containers, a minimum that covers the largest will do."""
    total = max(_use_of_pods(pods, resource, time + 1) for time in _MINUTES)
    largest = max(_use_of_pods([pod], resource, time + 1) for pod in pods for time in _MINUTES)
    return Truth(total, total - largest, may_be_lower_bound=len(pods) > 1 or resource == "cpu")


def _use_of_applications(cluster: Cluster, applications: Iterable[str], resource: str, now: float) -> Truth:
    """Return what applications use. Nobody knows whether a pod on a silent node still runs."""
    pods = _list_pods(cluster, *applications)
    has_silent_pod = any(pod.claims_to_run and not pod.node.is_up for pod in pods)
    used = _use_of_pods(pods, resource, now)
    return Truth(used, may_be_lower_bound=has_silent_pod, is_optional=not used)


def _count_written(cluster: Cluster, application: str) -> Truth:
    """Return the bytes in the volumes that an application has to itself."""
    workloads = [workload for workload in cluster.workloads if workload.application == application]
    claims = [claim for workload in workloads for claim in workload.claims]
    own = [claim.file_system.used for claim in claims if claim.has_own_file_system]
    return Truth(sum(own) if own else None, may_be_lower_bound=len(own) < len(claims))


def _list_application(cluster: Cluster, application: str, now: float) -> _Truths:
    for resource in _RESOURCES:
        for place in ("list", "csv", "page"):
            yield f"{place}/{application}/{resource}", _use_of_applications(cluster, [application], resource, now)
    if any(workload.claims for workload in cluster.workloads if workload.application == application):
        yield f"page/{application}/written", _count_written(cluster, application)
    pods = _list_pods(cluster, application)
    restarts = [run.span.start for pod in pods for runs in pod.group_runs().values() for run in runs[1:]]
    is_failing = any(not pod.node.is_up for pod in pods)  # its page has the failure instead
    yield f"page/{application}/restarts", Truth(len(restarts), is_optional=is_failing)
    for resource in _RESOURCES if application in _BUSY_AT_NIGHT else ():
        yield f"page/{application}/peak/{resource}", _find_peak_of_pods(pods, resource)


def rank_applications(cluster: Cluster, now: float) -> list[str]:
    """Return the applications that have a row of their own in the ranking, in the order of their names."""
    ranked = set()
    for resource, count in _RANKED.items():
        uses = {name: _use_of_pods(_list_pods(cluster, name), resource, now) for name in cluster.applications}
        ranked.update(sorted(uses, key=uses.__getitem__)[-count:])
    return sorted(ranked)


def _list_ranking(cluster: Cluster, now: float) -> _Truths:
    ranked = rank_applications(cluster, now)
    others = [application for application in cluster.applications if application not in ranked]
    rows = {application: [application] for application in ranked} | {OTHER_APPLICATIONS: others, OWN_PODS: [""]}
    for resource, request in zip(_RESOURCES, (REQUESTED_CORES, REQUESTED_BYTES), strict=True):
        for row, applications in rows.items():
            containers = sum(len(pod.group_runs()) for pod in _list_pods(cluster, *applications) if pod.claims_to_run)
            yield f"ranking/{row}/{resource}-requested", Truth(containers * request, is_audit=True)
            yield f"ranking/{row}/{resource}", _use_of_applications(cluster, applications, resource, now)
        total = _use_of_cluster(cluster, resource, now)
        outside = total - _use_of_pods((pod for _workload, pod in cluster.list_pods()), resource, now)
        # A difference has the errors of the total, which is larger.
        yield f"ranking/{OUTSIDE_PODS}/{resource}", Truth(outside if outside > 0 else None, total / 100, _OF_HOSTS)
    for application in ranked:
        yield f"ranking/{application}/data", _count_written(cluster, application)
    unmeasured = sum(not _use_of_pods(_list_pods(cluster, application), "memory", now) for application in others)
    # The row may count the applications without usage, or leave them to a sentence.
    yield f"ranking/{OTHER_APPLICATIONS}/count", Truth(len(others) - unmeasured / 2, unmeasured / 2)


def _list_volumes(cluster: Cluster) -> _Truths:
    """Yield the rows of "Fullest volumes". No kubelet reports on a hostPath, and no Helm value changes that."""
    claims = [claim for workload in cluster.workloads for claim in workload.claims if claim.source != "hostPath"]
    file_systems = dict.fromkeys(claim.file_system for claim in claims)
    fullest = sorted(file_systems, key=lambda disk: -disk.used / disk.size)
    for place, disk in enumerate(fullest[:_RANKED_VOLUMES], 1):
        yield f"volume/{place}/fullness", Truth(disk.used / disk.size)
        yield f"volume/{place}/size", Truth(disk.size)
