"""`kubefolio build --every` as a process: metrics, signals and crashes."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import urllib3

from kubefolio.support.files import write_whole
from tests.real.servers.ports import free_ports

ROOT = Path(__file__).parents[2]


class Builder:
    """Starts builders of tiny sites that publish into a folder."""

    def __init__(self, folder: Path) -> None:
        """Publish below a folder."""
        self.folder, self.into, self.counter, self.log = folder, folder / "www", folder / "counter", folder / "log"
        self.children: list[subprocess.Popen[str]] = []

    def start(self, *options: str) -> subprocess.Popen[str]:
        """Start a builder; without `--every` it builds once."""
        command = [sys.executable, "-m", "tests.publish.tiny", str(self.into), str(self.counter), *options]
        with self.log.open("a") as log:
            child = subprocess.Popen(
                command, env={**os.environ, "PYTHONPATH": str(ROOT)}, stdout=log, stderr=log, text=True
            )
        self.children.append(child)
        return child

    def number(self) -> int:
        """Return the number of the served generation; 0 before the first."""
        page = self.into / "current/site/index.html"
        found = re.search(r"Generation (\d+)", page.read_text()) if page.exists() else None
        return int(found[1]) if found else 0


def wait(ready: Callable[[], bool], timeout_s: float = 30) -> None:
    deadline = time.monotonic() + timeout_s
    while not ready():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def find_child(pid: int) -> int:
    """Return the only child of a process."""
    return int(Path(f"/proc/{pid}/task/{pid}/children").read_text())


@pytest.fixture
def builder(tmp_path: Path) -> Iterator[Builder]:
    made = Builder(tmp_path)
    yield made
    for child in made.children:
        child.kill()
        child.wait()


@pytest.mark.slow
def test_the_site_is_rebuilt_after_the_interval_with_metrics(builder: Builder) -> None:
    (port,) = free_ports(1)
    builder.start("--every=0.2", f"--port={port}")
    wait(lambda: builder.number() >= 3)
    answer = urllib3.request("GET", f"http://127.0.0.1:{port}/metrics")
    metrics = answer.data.decode()
    assert re.search(r'^kubefolio_builds_total\{result="good"\} [2-9]', metrics, re.MULTILINE)
    assert 'kubefolio_builds_total{result="failed"} 0.0' in metrics
    assert "kubefolio_data_max_age_seconds 3600.0" in metrics
    assert "kubefolio_data_timestamp_seconds 1.795" in metrics


@pytest.mark.slow
def test_a_failed_build_keeps_the_last_site_and_is_counted(builder: Builder) -> None:
    (port,) = free_ports(1)
    assert builder.start().wait() == 0
    (builder.folder / "broken").touch()
    builder.start("--every=0.2", f"--port={port}")

    def failed() -> bool:
        try:
            metrics = urllib3.request("GET", f"http://127.0.0.1:{port}/metrics", retries=False).data.decode()
        except urllib3.exceptions.HTTPError:
            return False
        return bool(re.search(r'result="failed"\} [1-9]', metrics))

    wait(failed)
    assert builder.number() == 1


@pytest.mark.slow
def test_a_build_that_saw_its_own_pod_starting_is_soon_followed_by_another(builder: Builder) -> None:
    (builder.folder / "starting").touch()
    builder.start("--every=3600")
    wait(lambda: builder.number() == 2)


@pytest.mark.slow
def test_a_symlink_switched_by_git_sync_triggers_a_build(builder: Builder) -> None:
    for name in "ab":
        (builder.folder / name).mkdir()
    (builder.folder / "link").symlink_to("a")
    (builder.folder / "other").symlink_to("b")
    builder.start("--every=3600", f"--folder={builder.folder / 'link'}")
    wait(lambda: builder.number() == 1)
    (builder.folder / "other").replace(builder.folder / "link")
    wait(lambda: builder.number() == 2)


@pytest.mark.slow
@pytest.mark.parametrize("moment_s", [0.0, 0.8, 1.5])
def test_sigterm_always_stops_the_builder_and_its_children(builder: Builder, moment_s: float) -> None:
    assert builder.start().wait() == 0
    child = builder.start("--every=0.1", "--slow=0.5")
    time.sleep(moment_s)
    child.send_signal(signal.SIGTERM)
    assert child.wait(10) in (0, -signal.SIGTERM)  # Python may not have started yet
    count = builder.counter.read_text()
    time.sleep(0.7)
    assert builder.counter.read_text() == count
    assert builder.number() in (int(count), int(count) - 1)
    assert "Traceback" not in builder.log.read_text()


@pytest.mark.slow
def test_sigkill_during_a_build_keeps_the_old_site(builder: Builder) -> None:
    assert builder.start().wait() == 0
    child = builder.start("--slow=5")
    wait(lambda: builder.counter.read_text() == "2")
    child.kill()
    child.wait()
    assert builder.number() == 1
    assert builder.start().wait() == 0
    assert builder.number() == 3


@pytest.mark.slow
def test_a_build_that_is_killed_is_logged(builder: Builder) -> None:
    loop = builder.start("--every=3600", "--slow=60")
    wait(builder.counter.exists)
    os.kill(find_child(loop.pid), signal.SIGKILL)
    wait(lambda: "killed by signal 9" in builder.log.read_text())
    assert loop.poll() is None


@pytest.mark.slow
def test_a_build_is_ended_before_the_memory_limit_and_cached_files_dont_count(builder: Builder) -> None:
    cgroup = builder.folder / "cgroup"
    write_whole(cgroup / "memory.max", b"1073741824\n")
    write_whole(cgroup / "memory.stat", b"anon 70000000\nfile 1000000000\nshmem 0\n")
    loop = builder.start("--every=0.1", "--slow=0.5")
    wait(builder.number)
    write_whole(cgroup / "memory.stat", b"anon 1000000000\nfile 40000000\nshmem 40000000\n")
    wait(lambda: "near 1024Mi" in builder.log.read_text())
    served = builder.number()
    wait(lambda: builder.log.read_text().count("resources.limits.memory") > 3)
    assert (builder.number(), loop.poll()) == (served, None)
    write_whole(cgroup / "memory.max", b"max\n")
    wait(lambda: builder.number() > served)


@pytest.mark.slow
@pytest.mark.parametrize(("ending", "waits"), [(signal.SIGKILL, True), (signal.SIGTERM, False)])
def test_only_a_builder_that_was_killed_in_a_build_waits_before_the_next(builder: Builder, ending, *, waits) -> None:
    assert builder.start().wait() == 0
    loop = builder.start("--every=3600", "--slow=60")
    wait(lambda: builder.counter.read_text() == "2")
    build = find_child(loop.pid)
    loop.send_signal(ending)
    loop.wait()
    if waits:
        os.kill(build, signal.SIGKILL)  # the kernel kills the whole container
    loop = builder.start("--every=3600")
    wait(lambda: builder.number() == 3 or "the next one waits" in builder.log.read_text())
    assert ("the next one waits" in builder.log.read_text()) is waits
    if waits:
        time.sleep(1)
        assert (builder.counter.read_text(), loop.poll()) == ("2", None)
