"""`kubefolio serve` names a mistake while the owner writes, on both engines, and goes on."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from tests.real.servers.preview import read_page
from tests.real.test_serve import TIMEOUT_S, until
from tests.scenarios.small_example import SMALL, write_small_example

CLAIMS = "- {id: nodes, says: some nodes, measure: nodes.total, expect: '> 0'}\n"


@dataclass
class Preview:
    """The folder of a site that's being served, and the output of the command."""

    folder: Path
    log: Path

    def write(self, path: str, text: str) -> None:
        """Write one of the owner's files."""
        (self.folder / path).write_text(text, "utf-8")

    def has_said(self, pattern: str) -> bool:
        """Return whether the output has a match."""
        return bool(re.search(pattern, self.log.read_text("utf-8")))

    def shows(self, page: str, text: str) -> bool:
        """Return whether a page has a text."""
        url = re.search(r"http://127\.0\.0\.1:\d+", self.log.read_text("utf-8"))
        html = read_page(f"{url[0]}/{page}", TIMEOUT_S) if url else ""
        return bool(html) and text in html


@pytest.fixture(scope="module", params=["mkdocs", "zensical"])
def preview(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Preview]:
    site = Preview(tmp_path_factory.mktemp("site"), tmp_path_factory.mktemp("log") / "log")
    write_starter(build_starter(Answers("Ann")), site.folder)
    write_small_example(site.folder)
    site.write("claims.yml", CLAIMS)
    command = [sys.executable, "-m", "kubefolio", "serve", "--port=0", "--engine", request.param]
    with site.log.open("w") as log:
        server = subprocess.Popen(
            [*command, "--from", SMALL["snapshot"]], cwd=site.folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log
        )
    try:
        until(lambda: site.shows("", "Ann"))
        yield site
    finally:
        os.kill(server.pid, signal.SIGTERM)
        server.wait()


@pytest.mark.parametrize(
    ("mistake", "message"),
    [
        ("[a node](claim:nodse)", r"✗ docs/rack\.md: unknown claim 'nodse'"),
        ("`{{ .Values.tag }}`\nimage: {{ .Values.image }}", r"✗ docs/rack\.md:4: unexpected '\.'.*\{% raw %\}"),
        ("`${{ secrets.A }}`\ntoken: ${{ secrets.TOKEN }}", r"✗ docs/rack\.md:4: 'secrets' is undefined"),
        ("[The attic](attic.md)", r"! .*rack\.md.*attic\.md"),
    ],
)
def test_a_mistake_is_named_and_the_corrected_page_is_shown(preview: Preview, mistake: str, message: str) -> None:
    preview.write("docs/rack.md", f"# Rack\n\n{mistake}\n")
    until(lambda: preview.has_said(message))
    preview.write("docs/rack.md", f"# Rack\n\nCorrected {len(mistake)}.\n")
    until(lambda: preview.shows("rack/", f"Corrected {len(mistake)}."))


def test_a_failed_macro_in_a_project_with_lessons_stops_nothing(preview: Preview) -> None:
    front = "---\ntitle: Rack\nsummary: A rack.\nlessons: [{title: A, happened: It fell., changed: Screws.}]\n---\n"
    preview.write("docs/projects/rack.md", front + "{{ shelves }}\n")
    until(lambda: preview.has_said(r"docs/projects/rack\.md:\d+: 'shelves' is undefined"))
    until(lambda: preview.shows("projects/rack/", "is undefined"))
    preview.write("docs/projects/rack.md", front + "Three shelves.\n")
    until(lambda: preview.shows("projects/rack/", "Screws."))
    assert not preview.has_said("Traceback")


def test_pasted_code_is_shown_as_typed(preview: Preview) -> None:
    preview.write("docs/rack.md", "# Rack\n\n`{{ .Values.image }} of {{ config.site_name }}`\n")
    until(lambda: preview.shows("rack/", "<code>{{ .Values.image }} of Ann</code>"))


def test_a_page_that_is_deleted_is_gone(preview: Preview) -> None:
    preview.write("docs/old.md", "# Old\n")
    until(lambda: preview.shows("old/", "Old"))
    (preview.folder / "docs/old.md").unlink()
    until(lambda: not preview.shows("old/", "Old"))
    assert not preview.has_said("Traceback|No issues found")


def test_a_page_that_moves_into_a_folder_keeps_its_address(preview: Preview) -> None:
    preview.write("docs/attic.md", "# Attic\n\nBefore.\n")
    until(lambda: preview.shows("attic/", "Before."))
    (preview.folder / "docs/attic").mkdir()
    (preview.folder / "docs/attic.md").rename(preview.folder / "docs/attic/index.md")
    preview.write("docs/attic/index.md", "# Attic\n\nMoved.\n")
    until(lambda: preview.shows("attic/", "Moved."))


def test_pages_that_are_deleted_while_they_are_built_stop_nothing(preview: Preview) -> None:
    pages = [f"docs/short-lived-{number}.md" for number in range(60)]
    for page in pages:
        preview.write(page, "# Long\n\n" + "Some *text*.\n\n" * 300)
    until(lambda: any(preview.shows(f"short-lived-{number}/", "Long") for number in range(0, 60, 10)))
    for page in pages:
        (preview.folder / page).unlink()
    preview.write("docs/rack.md", "# Rack\n\nStill served.\n")
    until(lambda: preview.shows("rack/", "Still served."))
    assert not preview.has_said("Traceback|has stopped")


def test_a_claim_that_is_taken_from_the_ledger_is_named_on_the_page_that_has_it(preview: Preview) -> None:
    preview.write("docs/rack.md", "# Rack\n\nIt has [some nodes](claim:nodes).\n")
    until(lambda: preview.shows("rack/", "some nodes"))
    preview.write("claims.yml", CLAIMS.replace("id: nodes", "id: machines"))
    until(lambda: preview.has_said(r"✗ docs/rack\.md: unknown claim 'nodes'"))
