"""What it costs until `mkdocs serve` shows an edit of a hand-written page."""

from __future__ import annotations

import contextlib
import os
import subprocess
import time
import urllib.request
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from benchmarks.own_site import BIN
from tests.real.servers.ports import free_port

TIMEOUT_S = 180
POLL_S = 0.1


class Edit(NamedTuple):
    """What one saved page costs."""

    wall_s: float
    cpu_s: float
    """Of the server."""


def measure_edits(folder: Path, env: Mapping[str, str], times: int) -> list[Edit]:
    """Serve a site, edit its home page several times, and return what each edit costs until it's shown.

    Raises:
        SystemExit: the site, or a change, was not shown in time.
    """
    port = free_port()
    url = f"http://127.0.0.1:{port}/"
    command = [BIN / "mkdocs", "serve", "--quiet", "--dev-addr", f"127.0.0.1:{port}"]
    served = subprocess.Popen(command, cwd=folder, env={**os.environ, **env}, stdout=subprocess.DEVNULL)
    try:
        _wait_for(url, "<main")
        edits = []
        for _ in range(times):
            time.sleep(1)  # the server looks at its files from the first answer on
            text = f"An edit at {time.time_ns()}."
            before_s = _read_cpu_s(served.pid)
            save_page(folder, text)
            edits.append(Edit(_wait_for(url, text), _read_cpu_s(served.pid) - before_s))
        return edits
    finally:
        served.terminate()
        served.wait()


def save_page(folder: Path, text: str) -> None:
    """Add a paragraph to the home page of the site in a folder."""
    page = folder / "docs" / "index.md"
    page.write_text(f"{page.read_text()}\n{text}\n")


def _read_cpu_s(pid: int) -> float:
    """Return the user and system time of a process so far."""
    after_name = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, after_name[11:13])) / os.sysconf("SC_CLK_TCK")


def _wait_for(url: str, text: str) -> float:
    began = time.monotonic()
    while (waited := time.monotonic() - began) < TIMEOUT_S:
        with contextlib.suppress(OSError), urllib.request.urlopen(url, timeout=TIMEOUT_S) as answer:
            if text in answer.read().decode():
                return waited
        time.sleep(POLL_S)
    raise SystemExit(f"{url} did not show {text!r} in {TIMEOUT_S} s")
