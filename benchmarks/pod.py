"""A later round of `kubefolio build --every`, as the site's pod runs it, compared with that of release 1.4.0."""

from __future__ import annotations

import os
import re
import signal
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from benchmarks.costs import choose_core
from benchmarks.earlier import create_site_with, export_commit, install_version, resolve_commit
from benchmarks.figures import Figure
from benchmarks.own_site import environment_of
from benchmarks.table import Report, share
from tests.installing import ROOT
from tests.real.servers.process import running, wait_until

BASELINE = "992b242e"
CPU_AIM = 70
"""The target, as a percentage of that commit's CPU time."""
APPLICATIONS = 30
INTERVAL = timedelta(minutes=10)
_OBSERVED = re.compile(r'(?<="observed_at":")[^"]+')
_LOOK_S = 1.1
"""A builder looks for a new commit once a second."""


@dataclass(frozen=True)
class Pod:
    """A running builder, and the folder with its snapshot, its site and what it publishes."""

    pid: int
    folder: Path

    def ask_for_round(self) -> Path:
        """Let ten minutes pass, and switch the site's link as git-sync does. Return the site that's served now."""
        advance_clock(self.folder / "private.json")
        link = self.folder / "link"
        commit = link.resolve().rename(self.folder / f"commit-{time.time_ns()}")
        link.unlink()
        link.symlink_to(commit)
        return (self.folder / "www/current").resolve()

    def wait_for_round(self, served: Path) -> None:
        """Wait until another site is published."""
        wait_until(lambda: _has_published(self.folder, served), f"a new site; see {self.folder / 'log'}")


def measure_pod(report: Report, folder: Path, rounds: int) -> None:
    """Install both versions, and let their builders do each round at once, on one core."""
    earlier = export_commit(resolve_commit(BASELINE), folder / "source")
    versions = [install_version(ROOT, folder / "new"), install_version(earlier, folder / "old")]
    with ExitStack() as stack:
        pods = [
            stack.enter_context(running_pod(scripts, create_site_with(scripts, APPLICATIONS))) for scripts in versions
        ]
        runs = [measure_round(pods) for _ in range(rounds)]
    ours, theirs = map(Figure, zip(*runs, strict=True))
    report.say(f"A later round in the pod: this checkout {ours.show('s', 2)}, `{BASELINE}` {theirs.show('s', 2)}")
    report.hold(share(f"A later round in the pod: CPU, against our commit `{BASELINE}`", CPU_AIM, ours, theirs))


@contextmanager
def running_pod(scripts: Path, site: Path) -> Iterator[Pod]:
    """Start a builder on the shared core, and yield it after its first round."""
    folder = site.parent
    (folder / "link").symlink_to(site)
    pinned = ["taskset", "--cpu-list", str(choose_core())]
    build: list[str | Path] = [scripts / "kubefolio", "build", "-C", folder / "link", "--into", folder / "www"]
    with running(
        [*pinned, *build, "--every=1h"],
        name="kubefolio build",
        log=folder / "log",
        ready=lambda: _has_published(folder),
        env=environment_of(folder),
    ) as child:
        yield Pod(child.pid, folder)


def measure_round(pods: Sequence[Pod]) -> list[float]:
    """Return the CPU seconds that each builder and all its processes spend on one round."""
    for pod in pods:
        os.kill(pod.pid, signal.SIGSTOP)  # so that all begin in the same moment
    try:
        served = [pod.ask_for_round() for pod in pods]
        time.sleep(_LOOK_S)
        before_s = [_read_cpu_s(pod.pid) for pod in pods]
    finally:
        for pod in pods:
            os.kill(pod.pid, signal.SIGCONT)
    for pod, site in zip(pods, served, strict=True):
        pod.wait_for_round(site)
    return [_read_cpu_s(pod.pid) - began_s for pod, began_s in zip(pods, before_s, strict=True)]


def advance_clock(snapshot: Path) -> None:
    """Date a snapshot one interval later. Pages say when they were checked, so few can be reused."""

    def advance(moment: re.Match[str]) -> str:
        return f"{datetime.fromisoformat(moment[0]) + INTERVAL:%Y-%m-%dT%H:%M:%SZ}"

    snapshot.write_text(_OBSERVED.sub(advance, snapshot.read_text("utf-8")), "utf-8")


def _has_published(folder: Path, served: Path | None = None) -> bool:
    """Return whether a round has ended, with another site than `served`."""
    current = folder / "www/current"
    return current.exists() and current.resolve() != served and not (folder / "www/.building").exists()


def _read_cpu_s(pid: int) -> float:
    """Return the user and system time of a process and of all below it, also of those that have ended."""
    process = Path(f"/proc/{pid}")
    ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:15]))
    children = [child for listing in process.glob("task/*/children") for child in listing.read_text().split()]
    return ticks / os.sysconf("SC_CLK_TCK") + sum(_read_cpu_s(int(child)) for child in children)
