"""What the applications of `tests/node/usage.yaml` and their node use: by the kubelet's summary, df and the kernel.

Prometheus and the judges never look at the same instant, and a busy machine changes in between. So the judges look
again and again, and a true value is a span: from the least to the most that Prometheus may have seen.

The summary can't judge the node's CPU and memory. It has those of the node's cgroup, and the exporter the machine's.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import product
from typing import Any, NamedTuple

APPLICATIONS = ("twins", "rolled", "stored")
"""Each is alone in a namespace of its name."""
VOLUME = "/var/lib/small"

_SCRAPE_INTERVAL_S = 10
_NO_DISKS = ("/boot", "/mnt", "/media", VOLUME)
"""Debian's node exporter leaves out /mnt and /media."""

# A scrape is about a second from the nearest reading, in a period of about 50 s.
_NODE_CPU_MARGIN = 0.02
# What other processes may take and give back between two readings, as a share of the whole.
_NODE_MEMORY_MARGIN = 0.01
_DISK_MARGIN = 0.002
# A container's start is only known to a second, and its samples span 20 s or more.
_CONTAINER_CPU_MARGIN = 0.05
# The containers allocate once. After that, only the kernel's batches of 256 KiB for each core move their working set.
_CONTAINER_MEMORY_MARGIN = 0.02


class Reading(NamedTuple):
    """What the judges said at one moment."""

    at: float
    """In seconds since 1970."""
    stat: str
    """The lines about CPUs in `/proc/stat`."""
    meminfo: str
    df: str
    """The device, used bytes, available bytes and path of the volume, and of each writable mount of a disk."""
    summary: dict[str, Any]


class Span(NamedTuple):
    """The least and the most that a number may be."""

    least: float
    most: float

    def overlaps(self, other: Span) -> bool:
        """Return whether a number can be in both spans."""
        return self.least <= other.most and other.least <= self.most

    def times(self, factor: float) -> Span:
        """Return the span of the number's multiple."""
        return Span(self.least * factor, self.most * factor)


class _FileSystem(NamedTuple):
    used: int
    available: int

    @property
    def size(self) -> int:
        return self.used + self.available

    @property
    def fullness(self) -> float:
        return self.used / self.size


def judge(readings: Sequence[Reading], asked_at: float) -> dict[str, Span]:
    """Return the true value of each quantity.

    Args:
        readings: The node exporter's first scrape lies between the first two.
        asked_at: Prometheus was asked between this time and the last reading.
    """
    oldest_scrape_at = asked_at - _SCRAPE_INTERVAL_S
    first_recent = max(index for index, reading in enumerate(readings) if reading.at < oldest_scrape_at)
    recent = readings[first_recent:]
    truth = _judge_node(readings[:2], recent) | _judge_disks(recent) | _judge_volume(readings[-1])
    for application in APPLICATIONS:
        truth[f"cores of {application}"] = _judge_cores(readings, application)
        truth[f"memory of {application}"] = _judge_memory(readings[-1], application)
    return truth


def _span(values: Iterable[float], margin: float = 0) -> Span:
    """Return the span of some values, wider by a margin on each side."""
    ordered = sorted(values)
    return Span(ordered[0] - margin, ordered[-1] + margin)


def _judge_node(early: Sequence[Reading], recent: Sequence[Reading]) -> dict[str, Span]:
    """Return the node's CPU since the early readings, and its present memory."""
    cores = len(re.findall(r"(?m)^cpu\d", early[0].stat))
    memory_bytes = _read_meminfo(early[0], "MemTotal")
    cpu = _span((_find_work_share(start, end) for start, end in product(early, recent)), _NODE_CPU_MARGIN)
    memory_shares = [1 - _read_meminfo(reading, "MemAvailable") / memory_bytes for reading in recent]
    memory = _span(memory_shares, _NODE_MEMORY_MARGIN)
    return {
        "share of CPU": cpu,
        "used cores": cpu.times(cores),
        "all cores": _span([cores]),
        "share of memory": memory,
        "used memory": memory.times(memory_bytes),
        "all memory": _span([memory_bytes]),
    }


def _read_meminfo(reading: Reading, name: str) -> int:
    """Return the bytes in a line of `/proc/meminfo`."""
    return 1024 * int(re.search(rf"{name}: +(\d+) kB", reading.meminfo)[1])


def _find_work_share(start: Reading, end: Reading) -> float:
    """Return the share of the CPU time between two readings that was work."""
    work_before, rest_before = _count_ticks(start)
    work_after, rest_after = _count_ticks(end)
    work = work_after - work_before
    rest = rest_after - rest_before
    return work / (work + rest)


def _count_ticks(reading: Reading) -> tuple[int, int]:
    """Return the ticks of all CPUs that were work, and those that weren't."""
    user, nice, system, idle, iowait, irq, softirq, steal = map(int, reading.stat.split()[1:9])
    return user + nice + system + irq + softirq, idle + iowait + steal


def _read_df(reading: Reading) -> Iterator[tuple[str, str, _FileSystem]]:
    """Yield the device, the path and the file system in each line of df's output."""
    for line in reading.df.splitlines()[1:]:
        device, used, available, path = line.split(maxsplit=3)
        yield device, path, _FileSystem(int(used), int(available))


def _judge_disks(recent: Sequence[Reading]) -> dict[str, Span]:
    """Return how full the node's disks are. The node has several mounts of one device."""
    fullest = []
    totals = []
    for reading in recent:
        by_device = {device: disk for device, path, disk in _read_df(reading) if not path.startswith(_NO_DISKS)}
        disks = by_device.values()
        fullest.append(max(disk.fullness for disk in disks))
        totals.append(_FileSystem(sum(disk.used for disk in disks), sum(disk.available for disk in disks)))
    margin_bytes = _DISK_MARGIN * totals[-1].size
    return {
        "share of the fullest disk": _span(fullest, _DISK_MARGIN),
        "share of all disks": _span((total.fullness for total in totals), _DISK_MARGIN),
        "used disk space": _span((total.used for total in totals), margin_bytes),
        "all disk space": _span((total.size for total in totals), margin_bytes),
    }


def _judge_volume(reading: Reading) -> dict[str, Span]:
    """Return how full the volume is. Nothing writes to it, so there's no margin."""
    (volume,) = (file_system for _, path, file_system in _read_df(reading) if path == VOLUME)
    return {
        "share of the volume": _span([volume.fullness]),
        "data in the volume": _span([volume.used]),
        "size of the volume": _span([volume.size]),
    }


def _index_containers(reading: Reading, namespace: str) -> dict[tuple[str, str], dict[str, Any]]:
    """Return the summary of each container in a namespace, by the names of its pod and itself."""
    pods = [pod for pod in reading.summary["pods"] if pod["podRef"]["namespace"] == namespace]
    return {(pod["podRef"]["name"], container["name"]): container for pod in pods for container in pod["containers"]}


def _judge_memory(reading: Reading, namespace: str) -> Span:
    """Return the working set of a namespace's containers."""
    containers = _index_containers(reading, namespace).values()
    working_set = sum(container["memory"]["workingSetBytes"] for container in containers)
    return _span([working_set], _CONTAINER_MEMORY_MARGIN * working_set)


def _judge_cores(readings: Sequence[Reading], namespace: str) -> Span:
    """Return the average CPU of the containers that run in a namespace at the last reading."""
    counters = defaultdict(dict)
    for reading in readings:
        for name, container in _index_containers(reading, namespace).items():
            counter = counters[name]
            counter[_parse_time(container["startTime"])] = 0
            if cpu := container.get("cpu"):
                counter[_parse_time(cpu["time"])] = cpu.get("usageCoreNanoSeconds", 0) / 1e9
    averages = [_find_average(counters[name]) for name in _index_containers(readings[-1], namespace)]
    least = sum(average.least for average in averages)
    most = sum(average.most for average in averages)
    return Span(least * (1 - _CONTAINER_CPU_MARGIN), most * (1 + _CONTAINER_CPU_MARGIN))


def _find_average(cpu_seconds: dict[float, float]) -> Span:
    """Return a container's average cores, from its CPU seconds by time.

    On a busy machine it gets less than its limit, and unevenly, so the period matters. That begins with the container
    or with one of its first two samples, and ends with one of the last two.
    """
    times = sorted(cpu_seconds)
    periods = [(start, end) for start, end in product(times[:3], times[-2:]) if end - start >= _SCRAPE_INTERVAL_S]
    return _span((cpu_seconds[end] - cpu_seconds[start]) / (end - start) for start, end in periods)


def _parse_time(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()
