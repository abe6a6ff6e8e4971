"""The parts of a simulated cluster. Times are seconds since the test began, so the past is negative."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from hashlib import sha256
from math import inf
from typing import NamedTuple
from uuid import UUID

MINUTE = 60
HOUR = 60 * MINUTE
DAY = 24 * HOUR
MIB = 2**20
GIB = 2**30
LONG_AGO = -9 * DAY
POD_START_S = 7
"""The time from any pod's creation until its containers run."""


def make_id(*names: object) -> str:
    """Return 64 hexadecimal digits that only depend on the names."""
    return sha256(repr(names).encode()).hexdigest()


class Span(NamedTuple):
    """The time from a start until just before an end."""

    start: float = LONG_AGO
    end: float = inf

    def has(self, time: float) -> bool:
        """Return whether a time is in the span."""
        return self.start <= time < self.end

    def overlap(self, start: float, end: float) -> float:
        """Return the seconds that the span shares with another."""
        return max(0, min(end, self.end) - max(start, self.start))


class Burst(NamedTuple):
    """CPU and memory that are used for a time, on top of the usual."""

    span: Span
    cores: float
    memory: float = 0


@dataclass(frozen=True)
class Run:
    """A container from its start to its end, or all that a machine runs outside pods."""

    container: str
    cores: float
    memory: float
    """The working set, in bytes."""
    span: Span = Span()  # noqa: RUF009 - it's a tuple
    bursts: tuple[Burst, ...] = ()
    cached: float = 0
    """The bytes of the working set that are cached files, which the kernel counts as available."""

    def count_cpu_seconds(self, start: float, end: float) -> float:
        """Return the CPU time that the run used between two times."""
        seconds = self.cores * self.span.overlap(start, end)
        for burst in self.bursts:
            seconds += burst.cores * burst.span.overlap(max(start, self.span.start), min(end, self.span.end))
        return seconds

    def read_memory(self, time: float) -> float:
        """Return the working set at a time."""
        if not self.span.has(time):
            return 0
        return self.memory + sum(burst.memory for burst in self.bursts if burst.span.has(time))


@dataclass(frozen=True, eq=False)
class FileSystem:
    """A partition, a ZFS pool, a volume or a share. The size beyond `used` and `available` is reserved for root."""

    kind: str
    used: float
    available: float
    reserved: float = 0
    growth: float = 0
    """Bytes that are written in a second, so that no two scrapes of it agree."""

    @property
    def size(self) -> float:
        """Return the bytes that `df` takes for 100%."""
        return self.used + self.available

    def read_used(self, time: float) -> float:
        """Return the bytes in use at a time."""
        return self.used + self.growth * time


class Mount(NamedTuple):
    """A place where a machine has mounted a file system."""

    device: str
    path: str
    file_system: FileSystem
    """What `statfs` reports there: for ZFS, a dataset rather than its pool."""
    is_read_only: bool = False


@dataclass(frozen=True, eq=False)
class Machine:
    """A computer with a node exporter, or a virtual node."""

    name: str
    host_name: str
    address: str
    cores: int
    memory: float
    system: Run
    """What the machine uses outside pods."""
    disks: tuple[FileSystem, ...] = ()
    """The machine's own file systems, each once: the truth that `mounts` obscures."""
    mounts: tuple[Mount, ...] = ()
    boots: tuple[Span, ...] = (Span(),)
    iowait: float = 0.002
    steal: float = 0

    @property
    def is_up(self) -> bool:
        """Return whether the machine runs during the test."""
        return any(boot.has(0) for boot in self.boots)


@dataclass(frozen=True)
class Pod:
    """A pod, with every run of its containers."""

    name: str
    node: Machine
    runs: tuple[Run, ...]
    owner: str = ""
    """The name of the pod's ReplicaSet or Job, if that isn't the workload itself."""
    deleted_at: float = inf
    succeeded_at: float = inf

    @property
    def span(self) -> Span:
        """Return the time in which the API server has the pod."""
        return Span(min(run.span.start for run in self.runs) - POD_START_S, self.deleted_at)

    @property
    def uid(self) -> str:
        """Return the UID, which differs from that of an earlier pod of the same name."""
        return str(UUID(make_id(self.name, self.span.start)[:32]))

    @property
    def claims_to_run(self) -> bool:
        """Return whether the pod's phase is Running during the test, as it still is on a dead node."""
        return self.span.has(0) and self.succeeded_at > 0

    def group_runs(self) -> dict[str, list[Run]]:
        """Return the runs of each container, the earliest first."""
        runs: dict[str, list[Run]] = {}
        for run in self.runs:
            runs.setdefault(run.container, []).append(run)
        return runs


class Claim(NamedTuple):
    """A PersistentVolumeClaim, with the file system that it's on."""

    name: str
    source: str
    """The key in its volume's spec: `csi` for Longhorn, `nfs`, `local` or `hostPath`."""
    requested_gib: int
    file_system: FileSystem

    @property
    def has_own_file_system(self) -> bool:
        """Return whether all bytes on the file system are this claim's."""
        return self.source == "csi"


@dataclass(frozen=True)
class Workload:
    """A workload with its present and earlier pods. Static pods have the kind `Node`, and no application."""

    application: str
    kind: str
    name: str
    pods: tuple[Pod, ...]
    claims: tuple[Claim, ...] = ()

    @property
    def namespace(self) -> str:
        """Return the namespace: each application has its own."""
        return self.application or "kube-system"

    def find_owner(self, pod: Pod) -> tuple[str, str]:
        """Return the kind and name of a pod's controller."""
        if self.kind == "Node":
            return "Node", pod.node.name
        kind = {"Deployment": "ReplicaSet", "CronJob": "Job"}.get(self.kind, self.kind)
        return kind, pod.owner or self.name

    def name_volume(self, claim: Claim) -> str:
        """Return the name of a claim's PersistentVolume."""
        return f"pvc-{UUID(make_id(self.namespace, claim.name)[:32])}"


@dataclass(frozen=True, eq=False)
class Cluster:
    """The nodes and workloads of a cluster, and the other machines that its monitoring scrapes."""

    nodes: tuple[Machine, ...]
    virtual_node: Machine
    other_machines: tuple[Machine, ...]
    workloads: tuple[Workload, ...]

    @property
    def applications(self) -> list[str]:
        """Return the names of the applications."""
        return sorted({workload.application for workload in self.workloads} - {""})

    def list_pods(self, node: Machine | None = None) -> Iterator[tuple[Workload, Pod]]:
        """Yield every pod that ever existed, on one node or on all."""
        for workload in self.workloads:
            for pod in workload.pods:
                if node in (None, pod.node):
                    yield workload, pod

    def list_runs(self, machine: Machine) -> list[Run]:
        """Return all that ever ran on a machine, in pods and outside."""
        system = machine.system
        runs = [Run("", system.cores, system.memory, boot, system.bursts) for boot in machine.boots]
        for _workload, pod in self.list_pods(machine):
            runs += pod.runs
        return runs


def add_cpu_seconds(runs: list[Run], start: float, end: float) -> float:
    """Return the CPU time that runs used together between two times."""
    return sum(run.count_cpu_seconds(start, end) for run in runs)


def add_unavailable_memory(runs: list[Run], time: float) -> float:
    """Return the bytes that runs hold at a time, without the cached files that the kernel could drop."""
    return sum(run.read_memory(time) - run.cached for run in runs if run.span.has(time))
