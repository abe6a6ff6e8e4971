"""Run this folder's tests in a second pytest, inside the network namespace, and report them in the first.

A process with threads can't enter a user namespace, hence the second one. The first sends the name of one test at a
time, so selecting tests, `--exitfirst` and workers behave as usual. For `--pdb` or `-s`, start inside:
`tests/isolated/enter pytest tests/isolated`.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from multiprocessing.connection import Connection, Pipe
from pathlib import Path

import pytest

from tests.real.servers.network import is_isolated
from tests.real.servers.pinned import CACHE
from tests.real.servers.process import last_lines, tied_to_us

_FOLDER = Path(__file__).parent
_ENTER = _FOLDER / "enter"


@cache
def find_obstacle() -> str:
    """Return why this machine can't make the namespace, or "" if it can."""
    if sys.platform != "linux":
        return "this isn't Linux"
    attempt = subprocess.run([_ENTER, "true"], capture_output=True, text=True, check=False)
    if attempt.returncode == 0:
        return ""
    return " ".join(attempt.stderr.split()) or f"{_ENTER} failed"


class Outside:
    """The plugin of the first pytest."""

    def __init__(self) -> None:
        """Start nothing until a test needs it."""
        self._stack = ExitStack()
        self._connection: Connection | None = None

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
        """Have a test of this folder run inside."""
        if not _belongs_inside(item) or is_isolated() or find_obstacle():
            return None
        item.ihook.pytest_timeout_cancel_timer(item=item)  # the second pytest has its own
        item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
        following = _name(nextitem) if _belongs_inside(nextitem) else None
        for report in self._run(item, following):
            report.nodeid = item.nodeid
            item.ihook.pytest_runtest_logreport(report=report)
        item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
        if following is None:
            self._stop()
        return True

    def pytest_sessionfinish(self) -> None:
        """Stop the second pytest if the run ends early."""
        self._stop()

    def _run(self, item: pytest.Item, following: str | None) -> list[pytest.TestReport]:
        if self._connection is None:
            self._log = Path(self._stack.enter_context(tempfile.TemporaryDirectory()), "pytest.log")
            self._connection = self._stack.enter_context(_running_inside(item.session, self._log))
        try:
            self._connection.send((_name(item), following))
            reports = self._connection.recv()
        except EOFError, ConnectionError:
            complaint = f"pytest ended inside the namespace; its last words:\n{last_lines(self._log)}"
            self._stop()
            return [pytest.TestReport(item.nodeid, item.location, {}, "failed", complaint, "call")]
        return [item.ihook.pytest_report_from_serializable(config=item.config, data=report) for report in reports]

    def _stop(self) -> None:
        self._connection = None
        self._stack.close()


class _Inside:
    """The plugin of the second pytest."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._reports: list[pytest.TestReport] = []

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._reports.append(report)

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        config = session.config
        items = {_name(item): item for item in session.items}
        while True:
            try:
                name, following = self._connection.recv()
            except EOFError:
                return True
            config.hook.pytest_runtest_protocol(item=items[name], nextitem=items.get(following))
            serialize = config.hook.pytest_report_to_serializable
            self._connection.send([serialize(config=config, report=report) for report in self._reports])
            self._reports.clear()


def _belongs_inside(item: pytest.Item | None) -> bool:
    return item is not None and item.path.is_relative_to(_FOLDER)


def _name(item: pytest.Item) -> str:
    """Return the ID of a test, without the group that a worker appends."""
    return f"{item.parent.nodeid}::{item.name}"


@contextmanager
def _running_inside(session: pytest.Session, log: Path) -> Iterator[Connection]:
    """Run the second pytest, which ends when its connection is closed."""
    option = session.config.option
    files = sorted({item.path for item in session.items if _belongs_inside(item)})
    arguments = ["-m", "", "-p", "no:cacheprovider", f"--tb={option.tbstyle}", f"--verbosity={option.verbose}"]
    if option.basetemp:
        arguments.append(f"--basetemp={Path(option.basetemp).resolve()}-isolated")
    ours, theirs = Pipe()
    with theirs, log.open("wb") as output:
        process = subprocess.Popen(
            [*tied_to_us(), _ENTER, sys.executable, "-m", __name__, str(theirs.fileno()), *arguments, *files],
            cwd=session.config.rootpath,
            # The real cache has the pinned programs. The second pytest moves the variable again before a test runs.
            env=os.environ | {"PYTEST_ADDOPTS": "", "XDG_CACHE_HOME": str(CACHE.parent)},
            pass_fds=[theirs.fileno()],
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
    with process, ours:
        yield ours


if __name__ == "__main__":
    sys.exit(pytest.main(sys.argv[2:], plugins=[_Inside(Connection(int(sys.argv[1])))]))
