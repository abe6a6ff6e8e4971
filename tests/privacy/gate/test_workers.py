"""The scan of a site shares its work between processes, and gives the same result where it can't."""

import os
import signal
import subprocess
import sys
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from tests.real.servers.process import wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks, and lists children in /proc")

FILES = 40
SCAN = """
import multiprocessing, pathlib, sys, threading, time
from kubefolio.privacy.gate import scan_site

def scan():
    print(scan_site(pathlib.Path(sys.argv[1]), processes=2).total, flush=True)
"""
ENDLESS = """
while True:
    scan()
    for page in pathlib.Path(sys.argv[1]).iterdir():
        page.write_text(page.read_text() + "<p>Some text</p>" * 2000)
"""
"""The pages grow, so that even a fast machine's workers come to last long enough to be seen at work."""
WITH_A_THREAD = """
import resource

threading.Thread(target=time.sleep, args=[300], daemon=True).start()
scan()
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime > 0)
"""
WITHOUT_SEMAPHORES = """
import multiprocessing.synchronize, _multiprocessing

def refuse(*_):
    raise OSError(30, "Read-only file system")

_multiprocessing.SemLock = refuse
scan()
"""
SECOND_FORK_FAILS = """
import os

def refuse():
    raise BlockingIOError(11, "Resource temporarily unavailable")

os.register_at_fork(after_in_parent=lambda: setattr(os, "fork", refuse))
scan()
"""
DIES_WHILE_SENDING = """
import multiprocessing.connection, os

def send_half(pipe, message):
    os.write(pipe.fileno(), message[:5])
    os._exit(1)

os.register_at_fork(after_in_child=lambda: setattr(multiprocessing.connection.Connection, "_send", send_half))
scan()
"""
DIES_AT_ITS_START = """
import functools, multiprocessing.resource_tracker, shutil
from kubefolio.core.workers import NO_WORKERS, map_in_workers

threading.Thread(target=time.sleep, args=[300], daemon=True).start()
multiprocessing.resource_tracker.ensure_running()
multiprocessing.set_executable(shutil.which("false"))
try:
    list(map_in_workers(str, [1], 2, functools.partial(len, "more than a pipe holds" * 100_000)))
except NO_WORKERS:
    scan()
"""
IN_A_DAEMON = """
daemon = multiprocessing.get_context("fork").Process(target=scan, daemon=True)
daemon.start()
daemon.join()
"""


@pytest.fixture
def site(tmp_path):
    for number in range(FILES):
        (tmp_path / f"{number}.html").write_text(f"<p>10.1.1.{number}</p>" + "<p>Some text</p>\n" * 2000)
    return tmp_path


@contextmanager
def scanning(site, code):
    command = [sys.executable, "-c", SCAN + code, site]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdout=pipe, stderr=pipe, text=True, start_new_session=True) as process:
        try:
            yield process
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def signal_a_worker(process, number):
    """Wait until a worker is at work, and send it a signal."""
    children = Path(f"/proc/{process.pid}/task/{process.pid}/children")

    def is_sent():
        with suppress(OSError, IndexError):
            worker = int(children.read_text().split()[0])
            ticks = int(Path(f"/proc/{worker}/stat").read_text().split()[13])
            if ticks > 1:
                os.kill(worker, number)
                return True
        return False

    wait_until(is_sent, "a worker is at work", poll_s=0.01)


@pytest.mark.slow
@pytest.mark.parametrize(
    "code",
    [WITHOUT_SEMAPHORES, IN_A_DAEMON, SECOND_FORK_FAILS, DIES_WHILE_SENDING, DIES_AT_ITS_START],
    ids=["no-semaphores", "daemon", "second-fork-fails", "dies-while-sending", "dies-at-its-start"],
)
def test_the_scan_is_whole_whatever_becomes_of_its_workers(site, code):
    with scanning(site, code) as process:
        assert process.communicate() == (f"{FILES}\n", "")


@pytest.mark.slow
def test_a_process_with_threads_spawns_its_workers(site):
    with scanning(site, WITH_A_THREAD) as process:
        assert process.communicate() == (f"{FILES}\nTrue\n", "")


def test_the_files_of_a_killed_worker_are_scanned_all_the_same(site):
    with scanning(site, ENDLESS) as process:
        signal_a_worker(process, signal.SIGKILL)
        assert [process.stdout.readline() for _ in range(3)] == [f"{FILES}\n"] * 3


def test_workers_end_with_a_killed_parent(site):
    with scanning(site, ENDLESS) as process:
        signal_a_worker(process, signal.SIGCONT)
        process.kill()
        _, errors = process.communicate(timeout=60)  # returns when no worker has the pipes
        assert "Traceback" not in errors
