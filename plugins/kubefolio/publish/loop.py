"""Build a site again and again: `kubefolio build --every 10m --into DIR`."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import NoReturn

import msgspec
from prometheus_client import CollectorRegistry, Counter, Gauge, start_http_server

from kubefolio.collect.reading.last_data import find_volume
from kubefolio.config.overrides import export_overrides
from kubefolio.publish.alerts import Topic, read_of_pod
from kubefolio.publish.kept_site import keep_site, restore_site, withdraw_restored_site
from kubefolio.publish.memory import OWN_CGROUP, wait_within_limit
from kubefolio.publish.record import read_record
from kubefolio.publish.work_folders import LONGEST_BUILD_S
from kubefolio.support.processes import kill_tree

_RETRY_S = 60.0
"""Longest wait after a failed build, and the first wait after a failed source."""
_START_S = 5.0
"""First wait after a build that saw its own pod starting, and a new pod's longest wait for git-sync."""
_BUILDING = ".building"
"""A file that exists during a build, so that a builder that was killed knows it afterwards."""
_RAISE_LIMIT = "raise the builder's limit: resources.limits.memory in the chart's values"
_ALL_ADDRESSES = "::" if Path("/proc/net/if_inet6").exists() else "0.0.0.0"  # noqa: S104  # in a pod
"""On Linux, a socket for IPv6 takes IPv4 too."""


class Status(msgspec.Struct, frozen=True):
    """The file `data/status.json` of a site."""

    oldest: datetime | None = None
    """When the oldest fact of the site was observed."""
    max_age_s: float = 24 * 3600
    """The age from which facts count as old."""


class Metrics:
    """Metrics about the builds, for Prometheus."""

    def __init__(self) -> None:
        """Register the metrics. Both results of a build start at 0, so that Prometheus sees the first increase."""
        self.registry = CollectorRegistry()
        self._builds = Counter("kubefolio_builds", "Builds by result.", ["result"], registry=self.registry)
        for result in ("good", "failed"):
            self._builds.labels(result)
        self._duration = self._gauge("build_duration_seconds", "How long the last build took.")
        self._success = self._gauge("last_success_timestamp_seconds", "When the last good build ended.")
        self._oldest = self._gauge("data_timestamp_seconds", "When the oldest fact that is served was observed.")
        self._max_age = self._gauge("data_max_age_seconds", "The age from which facts count as old.")
        self._claims = self._gauge("claims_failed", "Missed targets and results, and claims without severity: warn.")
        self._alerts = Gauge("kubefolio_alert", "What needs the owner now.", Topic._fields, registry=self.registry)
        self._sources = self._gauge("sources_failed", "Sources of the site that failed, as a whole or in part.")
        self._problems = self._gauge("build_problems", "Problems of the site that need its owner.")
        self._warnings = self._gauge("build_warnings", "Warnings in the log of the site's build, problems included.")

    def _gauge(self, name: str, meaning: str) -> Gauge:
        """Register and return a gauge with kubefolio's prefix. `meaning` is its help text."""
        return Gauge(f"kubefolio_{name}", meaning, registry=self.registry)

    def record(self, site: Path, duration_s: float, *, good: bool) -> None:
        """Record a build, and the problems and the age of the site that's served."""
        self._builds.labels("good" if good else "failed").inc()
        self._duration.set(duration_s)
        if good:
            self._success.set_to_current_time()
        record = read_record(site.parent)
        self._claims.set(record.claims_failed)
        self._alerts.clear()
        for topic in read_of_pod(site.parent):
            self._alerts.labels(*topic).set(1)
        self._sources.set(record.sources_failed)
        self._problems.set(record.problems)
        self._warnings.set(record.warnings)
        with suppress(OSError, msgspec.MsgspecError):
            # The topmost one, wherever the site has its generated pages. Without any, reading the folder fails.
            file = min(site.rglob("data/status.json"), key=lambda path: len(path.parts), default=site)
            status = msgspec.json.decode(file.read_bytes(), type=Status)
            self._max_age.set(status.max_age_s)
            if status.oldest:
                self._oldest.set(status.oldest.timestamp())


def build_again(
    command: Sequence[str],
    folder: Path,
    into: Path,
    every_s: float,
    port: int | None,
    *,
    address: str = _ALL_ADDRESSES,
    cgroup: Path = OWN_CGROUP,
) -> NoReturn:
    """Run the build `command` in `folder` now, at each interval, and when git-sync points `folder` at a new commit.

    The command publishes into `into`. The next build comes sooner if this one or a source failed, or if the site's pods
    were starting. With a `port`, serve metrics there. `cgroup` has the container's memory limit.
    """
    signal.signal(signal.SIGTERM, lambda _number, _frame: sys.exit(0))
    metrics = Metrics()
    if port is not None:
        start_http_server(port, address, registry=metrics.registry)
    if (into / _BUILDING).exists() and (into / "current").exists():
        sys.stderr.write(
            f"The last build was killed, so the next one waits. If it ran out of memory, {_RAISE_LIMIT}.\n"
        )
        metrics.record(into / "current/site", 0, good=False)
        _wait(every_s, folder, os.path.realpath(folder))
    volume = find_volume()
    if volume and not (into / "current").exists():
        source = os.path.realpath(folder)
        _wait(0 if folder.is_dir() else _START_S, folder, source)
        restore_site(volume, folder, into)
    source_retry_s = _RETRY_S
    start_retry_s = _START_S
    while True:
        source = os.path.realpath(folder)
        withdraw_restored_site(Path(source), into)
        began_s = time.monotonic()
        with _noting_build(into):
            good = _run(command, folder, cgroup)
            if good and volume:
                keep_site(volume, Path(source), into)
        metrics.record(into / "current/site", time.monotonic() - began_s, good=good)
        record = read_record(into / "current")
        if not good:
            wait_s = _RETRY_S
        elif record.is_site_starting:
            wait_s = start_retry_s
            start_retry_s = min(every_s, 2 * start_retry_s)
        elif record.sources_failed:
            wait_s = source_retry_s
            source_retry_s = min(every_s, 2 * source_retry_s)  # it may be overloaded, or stay away
        else:
            wait_s = every_s
            source_retry_s = _RETRY_S
            start_retry_s = _START_S
        _wait(min(every_s, wait_s), folder, source)


def _wait(wait_s: float, folder: Path, source: str) -> None:
    """Wait this long, or until `folder` no longer leads to `source`."""
    due_s = time.monotonic() + wait_s
    while time.monotonic() < due_s and os.path.realpath(folder) == source:
        time.sleep(min(1, max(0, due_s - time.monotonic())))


@contextmanager
def _noting_build(into: Path) -> Iterator[None]:
    """Keep a marker file in `into` during a build. If it's there at the next start, the builder was killed."""
    with suppress(OSError):  # nothing is published yet, or the build says what's wrong
        (into / _BUILDING).touch()
    try:
        yield
    finally:
        with suppress(OSError):
            (into / _BUILDING).unlink()


def _run(command: Sequence[str], folder: Path, cgroup: Path) -> bool:
    """Return whether a command succeeded; kill it with its children if it takes too much time or memory."""
    if not folder.is_dir():
        sys.stderr.write(f"There's no folder {folder} yet.\n")
        return False
    child = subprocess.Popen(command, cwd=folder, env=export_overrides(), start_new_session=True)  # noqa: S603  # ours
    try:
        code = wait_within_limit(child, LONGEST_BUILD_S, cgroup)
    except MemoryError as limit:
        sys.stderr.write(f"The build was ended near {limit} of memory. To let it finish, {_RAISE_LIMIT}.\n")
        return False
    except subprocess.TimeoutExpired:
        sys.stderr.write(f"The build took longer than {LONGEST_BUILD_S // 60} minutes and was ended.\n")
        return False
    finally:
        kill_tree(child)
        child.wait()
    if code < 0:
        advice = f" If it ran out of memory, {_RAISE_LIMIT}." if code == -signal.SIGKILL else ""
        sys.stderr.write(f"The build was killed by signal {-code}, so the old site stays.{advice}\n")
    return code == 0
