"""How many workers to start, and how to end child processes on every system."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from contextlib import suppress
from typing import Protocol

_MAX_WORKERS = 2
"""Each one needs memory, and a pod's limit is the same on a node with 2 cores and on one with 128."""


class Process(Protocol):
    """A process that we started, such as a `Popen`."""

    pid: int

    def poll(self) -> int | None: ...
    def wait(self, timeout: float | None = None) -> int: ...


def count_workers() -> int:
    """Return how many processes or threads may compute at once."""
    return min(os.cpu_count() or 1, _MAX_WORKERS)


def kill_tree(process: Process) -> None:
    """Kill a process that leads its process group, and its children, which may hold its pipes open."""
    with suppress(OSError):  # it has ended already
        if sys.platform == "win32":
            command = ["taskkill", "/F", "/T", "/PID", str(process.pid)]
            subprocess.run(command, capture_output=True, check=False)  # noqa: S603  # part of Windows
        else:
            os.killpg(process.pid, signal.SIGKILL)
