"""Notes about applications, which are shown on the application's page."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.engines.mkdocs.test_plugins import build_site, write_site
from tests.scenarios.small_example import SMALL

NOTE = """\
# Restoring photos

See [home](../index.md). The cluster has {{ measure("nodes.total") }} nodes.

## First the database

Then the library.
"""


def build(folder: Path, notes: dict[str, str]) -> Path:
    """Build a small site with these notes, and return its folder."""
    plugins = ["search", {"kubefolio": SMALL}, {"macros": {"on_undefined": "strict"}}]
    return build_site(write_site(folder, notes, plugins))


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a built site with a note about immich."""
    return build(tmp_path_factory.mktemp("notes"), {"apps/immich.md": NOTE})


def test_note_is_on_its_applications_page(site: Path) -> None:
    page = (site / "applications/immich/index.html").read_text("utf-8")
    assert page.index("is healthy") < page.index('id="notes"')
    assert '<h3 id="restoring-photos">Restoring photos' in page
    assert '<h4 id="first-the-database">First the database' in page
    assert '<a href="../..">home</a>' in page or '<a href="../../">home</a>' in page
    assert ">3</data></a> nodes." in page
    assert "Then the library" in (site / "search/search_index.json").read_text("utf-8")


def test_note_has_no_page_of_its_own(site: Path) -> None:
    assert not (site / "apps").exists()
    assert "apps/immich" not in (site / "search/search_index.json").read_text("utf-8")
    assert (site.parent / "docs/apps/immich.md").read_text("utf-8") == NOTE


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "hint"),
    [("imich", "Did you mean 'immich'?"), ("zzz", "Use its name on the Applications page")],
)
def test_note_without_an_application_is_reported(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, name: str, hint: str
) -> None:
    site = build(tmp_path, {f"apps/{name}.md": "Lost words.\n"})
    warnings = [record.getMessage() for record in caplog.records if record.levelname == "WARNING"]
    assert len(warnings) == 1
    assert f"docs/apps/{name}.md: unknown application '{name}'" in warnings[0]
    assert hint in warnings[0]
    assert not any("Lost words" in page.read_text("utf-8") for page in site.rglob("*.html"))


def test_page_without_a_note_has_no_heading_for_one(site: Path) -> None:
    assert 'id="notes"' not in (site / "applications/cilium/index.html").read_text("utf-8")


@pytest.mark.slow
def test_folder_of_notes_may_have_an_index_page(tmp_path: Path) -> None:
    site = build(tmp_path, {"apps/index.md": "# How we write notes\n"})
    assert (site / "apps/index.html").exists()
