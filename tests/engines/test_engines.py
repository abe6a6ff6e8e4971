"""The same site from every engine: `make engines`."""

from __future__ import annotations

import shutil
import subprocess
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import urljoin

import pytest

ROOT = Path(__file__).parents[2]
OTHERS = ("properdocs", "zensical")
pytestmark = pytest.mark.nightly


def build(folder: Path, engine: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", "kubefolio", "build", "--engine", engine],
        cwd=folder,
        capture_output=True,
        text=True,
        check=False,
    )


def write(folder: Path) -> Path:
    for name in ("docs", "hooks"):
        shutil.copytree(ROOT / name, folder / name)
    for file in ROOT.glob("*.yml"):
        shutil.copy(file, folder)
    return folder


@pytest.fixture(scope="module")
def sites(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """Return the example's site by each engine."""
    found = {}
    for engine in ("mkdocs", *OTHERS):
        folder = write(tmp_path_factory.mktemp(engine))
        done = build(folder, engine)
        assert done.returncode == 0, done.stderr
        found[engine] = folder / "site"
    return found


class Seen(HTMLParser):
    """The text, the links and the state classes of a page."""

    def __init__(self, file: Path, site: Path) -> None:  # noqa: D107
        super().__init__()
        self.url = f"http://site/{file.relative_to(site)}".removesuffix("index.html")
        self.found: list[str] = []
        self._is_body = False
        self.feed(file.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: D102
        self._is_body = self._is_body or tag == "body"
        given = dict(attrs)
        if self._is_body and given.get("class") != "headerlink":
            self.found += [str(given[name]) for name in ("class", "lang", "aria-current") if name in given]
            self.found += [urljoin(self.url, str(given[name])) for name in ("href", "src") if name in given]

    def handle_data(self, data: str) -> None:  # noqa: D102
        self.found += data.split() if self._is_body else []


@pytest.mark.parametrize("engine", OTHERS)
def test_all_engines_give_the_same_text_search_results_and_links(sites: dict[str, Path], engine: str) -> None:
    site, other = sites["mkdocs"], sites[engine]
    pages = [page.relative_to(site) for page in site.rglob("*.html")]
    assert len(pages) > 100
    assert [page for page in pages if Seen(site / page, site).found != Seen(other / page, other).found] == []


@pytest.mark.parametrize("engine", OTHERS)
def test_all_engines_give_the_same_previews_feeds_and_data(sites: dict[str, Path], engine: str) -> None:
    site, other = sites["mkdocs"], sites[engine]
    files = [file.relative_to(site) for name in ("*.png", "*.json", "feed.xml") for file in site.rglob(name)]
    files = [file for file in files if file.name != "search_index.json"]
    assert [file for file in files if (site / file).read_bytes() != (other / file).read_bytes()] == []
    for page in ("index.html", "es/projects/ai-chat/index.html"):
        heads = [
            [
                line.replace('"./', '"')
                for line in (one / page).read_text("utf-8").partition("</head>")[0].split("\n")
                if line
            ]
            for one in (site, other)
        ]
        assert heads[0] == heads[1]
