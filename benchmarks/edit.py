"""What it costs until a preview shows an edit of a hand-written page."""

from __future__ import annotations

import contextlib
import ctypes
import os
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from benchmarks.own_site import BIN
from tests.real.servers.ports import free_port

TIMEOUT_S = 180
POLL_S = 0.1
_SAVE_POLL_S = 0.005
"""A save shows within a tenth of a second, so it needs finer steps."""
MKDOCS = ("mkdocs", "serve")
_REBUILT = "Reloading browsers"
"""MkDocs logs this at the end of a rebuild."""


class Edit(NamedTuple):
    """What one saved page costs."""

    wall_s: float
    """Until the page is served."""
    cpu_s: float
    """Of the server, in that time."""
    whole_cpu_s: float
    """With the rest of MkDocs' rebuild, which may go on after that."""


def measure_edits(folder: Path, env: Mapping[str, str], times: int, command: Sequence[str] = MKDOCS) -> list[Edit]:
    """Serve a site, edit its home page several times, and return what each edit costs.

    Raises:
        SystemExit: the site, or a change, was not shown in time.
    """
    address = f"127.0.0.1:{free_port()}"
    url = f"http://{address}/"
    program, *options = command
    arguments = [str(BIN / program), *options, "--dev-addr", address]
    with tempfile.NamedTemporaryFile() as log:
        served = subprocess.Popen(
            arguments, cwd=folder, env={**os.environ, **env}, stdin=subprocess.DEVNULL, stdout=log, stderr=log
        )
        try:
            wait_for(url, "<main")
            edits = []
            for earlier in range(times):
                time.sleep(1)  # the server looks at its files from the first answer on
                text = f"An edit at {time.time_ns()}."
                before_s = _read_cpu_s(served.pid)
                save_page(folder, text)
                wall_s = wait_for(url, text, _SAVE_POLL_S)
                cpu_s = _read_cpu_s(served.pid) - before_s
                if program == "mkdocs":
                    _wait_for_rebuilds(Path(log.name), earlier + 1)
                edits.append(Edit(wall_s, cpu_s, _read_cpu_s(served.pid) - before_s))
            return edits
        finally:
            served.terminate()
            served.wait()


def save_page(folder: Path, text: str) -> None:
    """Add a paragraph to the home page of the site in a folder."""
    with (folder / "docs" / "index.md").open("a") as page:
        page.write(f"\n{text}\n")


def _read_cpu_s(pid: int) -> float:
    """Return the user and system time of a process so far, with that of its ended workers."""
    clock = ctypes.c_int()  # /proc counts in ticks of 10 ms, which is too coarse for one page
    ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock))
    after_name = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    workers_s = sum(map(int, after_name[13:15])) / os.sysconf("SC_CLK_TCK")
    return time.clock_gettime(clock.value) + workers_s


def wait_for(url: str, text: str, poll_s: float = POLL_S) -> float:
    """Return the seconds until a page has arrived with a text. The server may hold a request back while it builds."""
    began = time.monotonic()
    while time.monotonic() - began < TIMEOUT_S:
        with contextlib.suppress(OSError), urllib.request.urlopen(url, timeout=TIMEOUT_S) as answer:
            if text in answer.read().decode():
                return time.monotonic() - began
        time.sleep(poll_s)
    raise SystemExit(f"{url} did not show {text!r} in {TIMEOUT_S} s")


def _wait_for_rebuilds(log: Path, count: int) -> None:
    began = time.monotonic()
    while log.read_text().count(_REBUILT) < count:
        if time.monotonic() - began > TIMEOUT_S:
            raise SystemExit(f"a rebuild did not end in {TIMEOUT_S} s:\n{log.read_text()}")
        time.sleep(POLL_S)
