"""The URL of each of our stylesheets and scripts changes with its content, and its path stays."""

from __future__ import annotations

from hashlib import sha256
from urllib.parse import urljoin, urlsplit

import pytest
from bs4 import BeautifulSoup

from tests.engines.mkdocs.test_plugins import build_site, write_site
from tests.engines.sites import ENGINES, SmallSite
from tests.scenarios.small_example import SMALL

GUEST = {"look": False, "prefix": "cluster/"}


def list_loaded(site, page):
    """Return the file and the query of each stylesheet and script in a page, resolved as by a browser."""
    soup = BeautifulSoup((site / page).read_text("utf-8"), "html.parser")
    links = [tag.get("href") or tag["src"] for tag in soup.select("link[rel=stylesheet], script[src]")]
    urls = [urlsplit(urljoin(f"https://small.example.org/{page}", link)) for link in links]
    return {site / url.path.lstrip("/"): url.query for url in urls}


def hash_file(file):
    return sha256(file.read_bytes()).hexdigest()[:16]


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, GUEST], ids=["our look", "guest"])
@pytest.mark.parametrize("engine", ENGINES)
def test_pages_ask_for_the_version_that_is_published(tmp_path, engine, options):
    owner = SmallSite(tmp_path, engine)
    owner.configure(**options)
    owner.succeed("build")
    prefix = options.get("prefix", "")
    for page in ("index.html", "404.html", f"{prefix}data/index.html"):
        loaded = list_loaded(tmp_path / "site", page)
        ours = {file: query for file, query in loaded.items() if file.parent == tmp_path / f"site/{prefix}assets"}
        assert {file.name for file in ours} >= {"kubefolio.css", "kubefolio.js"}
        assert ours == {file: f"v={hash_file(file)}" for file in ours}


@pytest.mark.slow
def test_nginx_gets_hashed_names_instead(tmp_path):
    owner = SmallSite(tmp_path)
    owner.configure()
    owner.succeed("build", "--into", str(tmp_path / "www"))
    site = tmp_path / "www/current/site"
    loaded = list_loaded(site, "data/index.html")
    assert set(loaded.values()) == {""}
    for suffix in ("css", "js"):
        assert site / f"assets/kubefolio.{hash_file(site / f'assets/kubefolio.{suffix}')}.{suffix}" in loaded


@pytest.mark.slow
def test_links_lead_to_files_after_a_minifier_has_renamed_ours(tmp_path):
    SmallSite(tmp_path).write("docs/own.mjs", "")
    minify = {"minify_css": True, "css_files": ["cluster/assets/kubefolio.css"]}
    plugins = [{"kubefolio": {**SMALL, **GUEST, "only": ["data"]}}, {"minify": minify}]
    site = build_site(write_site(tmp_path, {}, plugins, extra_javascript=[{"path": "own.mjs", "defer": True}]))
    loaded = list_loaded(site, "index.html")
    assert {file.name for file in loaded} >= {"kubefolio.min.css", "kubefolio.js", "own.mjs"}
    assert [file for file in loaded if not file.is_file()] == []
