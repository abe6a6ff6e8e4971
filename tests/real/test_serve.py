"""`mkdocs serve`: edits use cached facts; Enter reads the cluster again."""

from __future__ import annotations

import os
import pty
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from tests.engines.mkdocs.test_plugins import write_site
from tests.forking import forked
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.preview import read_page

TIMEOUT_S = 60

pytestmark = pytest.mark.usefixtures("own_cache")


def until(true: Callable[[], bool]) -> None:
    """Wait until a condition is true."""
    end = time.monotonic() + TIMEOUT_S
    while not true():
        assert time.monotonic() < end
        time.sleep(0.05)


class Served:
    """A running `mkdocs serve` with its terminal."""

    def __init__(self, folder: Path, kubeconfig: Path) -> None:
        """Start it with only a cluster configured."""
        facts = {"kubefolio": {"sources": {"kubernetes": {"kubeconfig": str(kubeconfig)}}}}
        self.config = write_site(folder, {}, [facts])
        self.terminal, ours = pty.openpty()
        self.log, self.url = folder / "log", f"http://{LOOPBACK}:{(port := free_port())}/"
        command = [*forked("mkdocs"), "serve", "--dev-addr", f"{LOOPBACK}:{port}"]
        with self.log.open("w") as log:
            self.process = subprocess.Popen(command, cwd=folder, stdin=ours, stdout=log, stderr=log)
        os.close(ours)

    def shows(self, text: str) -> bool:
        """Return whether the home page has a text."""
        return text in read_page(self.url, TIMEOUT_S)

    def end(self) -> None:
        """End it."""
        self.process.terminate()
        self.process.wait()
        os.close(self.terminal)


@pytest.fixture
def served(tmp_path: Path, apiserver: ApiServer) -> Iterator[Served]:
    """Return a served site once its home page is available."""
    site = Served(tmp_path, apiserver.kubeconfig)
    try:
        until(lambda: site.shows("Home"))
        yield site
    finally:
        site.end()


def test_an_edit_uses_cached_facts_and_enter_reads_the_cluster(served: Served, apiserver: ApiServer) -> None:
    def lists() -> int:
        return sum(event["requestURI"].startswith("/api/v1/pods?") for event in apiserver.audit_events())

    asked = lists()
    assert asked > 0
    (served.config.parent / "docs/index.md").write_text("# Home\n\nAn edit.\n")
    until(lambda: served.shows("An edit."))
    assert lists() == asked
    assert "showing data from" in served.log.read_text()
    assert "Press Enter to read it again now" in served.log.read_text()
    os.write(served.terminal, b"\n")
    until(lambda: lists() > asked)


def test_serving_continues_after_a_macro_error(tmp_path: Path) -> None:
    write_starter(build_starter(Answers("Ann")), tmp_path)
    address = f"{LOOPBACK}:{free_port()}"
    command = [*forked("mkdocs"), "serve", "--dev-addr", address]
    home = tmp_path / "docs/index.md"
    home.write_text("# Home\n\n{{ mesure('nodes.total') }}\n")

    def shows(text: str) -> bool:
        return text in read_page(f"http://{address}/", TIMEOUT_S)

    server = subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.DEVNULL)
    try:
        until(lambda: shows("docs/index.md:3: 'mesure' is undefined"))
        home.write_text("# Home\n\n{{ measure('nodes.total') }} nodes\n")
        until(lambda: shows(" nodes</p>"))
        home.write_text("# Home\n\n{{ measure('nodes.total') \n")
        until(lambda: shows("docs/index.md:3: unexpected end of template"))
    finally:
        server.terminate()
        server.wait()


def test_a_mistake_in_mkdocs_yml_is_one_line_until_it_is_corrected(served: Served) -> None:
    good = served.config.read_text()
    served.config.write_text(f"{good}\nextra:\n\t- 1\n")
    until(lambda: "error parsing the configuration file" in served.log.read_text())
    served.config.write_text(good)
    (served.config.parent / "docs/index.md").write_text("# Home\n\nCorrected.\n")
    until(lambda: served.shows("Corrected."))
    assert "Traceback" not in served.log.read_text()
