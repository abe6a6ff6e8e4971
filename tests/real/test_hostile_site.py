"""Hostile strings in every text field, in a real build, served by nginx with its CSP, in Chromium.

Nothing may run: not in the builder, on load, in search, on hover, nor in a picture alone.
"""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import playwright.sync_api as api
import pytest
import yaml

from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.scripts import policy
from tests.forking import forked
from tests.real.conftest import ServeSite
from tests.real.servers.chromium import Browser
from tests.real.servers.nginx import Nginx
from tests.scenarios.hostile import build_hostile
from tests.scenarios.hostile_strings import HTML, TEMPLATES, URLS

BUILDER = (
    "{{ cycler.__init__.__globals__.os.popen('touch canary-popen').read() }}",
    "{{ self.__init__.__globals__.__builtins__.open('canary-open', 'w') }}",
    "{% import os %}{{ os.system('touch canary-import') }}",
    "{{ config.theme.get_env().globals.update(canary=1) }}",
    "!!python/object/apply:os.system ['touch canary-yaml']",
    "$(touch canary-shell) `touch canary-backtick`; touch canary-semicolon",
    '\n---\nrender_macros: true\ntitle: \'{{ open("canary-title", "w") }}\'\n---\n',
    "../../../canary-path",
)
BROWSER = (
    "<iframe srcdoc='<script>parent.alert(1)</script>'></iframe>",
    "<object data='javascript:alert(1)'></object><embed src='javascript:alert(1)'>",
    "<form action='javascript:alert(1)'><button autofocus>go</button></form>",
    "<video src=x onerror=alert(1)></video><audio src=x onerror=alert(1)></audio>",
    "<link rel=stylesheet href='https://evil.example/x.css'>",
    "<img src='https://evil.example/pixel.png'>",
    "</script><script>alert(1)</script>",
    "</textarea></noscript></template><script>alert(1)</script>",
    "<svg><animate onbegin=alert(1) attributeName=x dur=1s>",
    "<svg><use href='data:image/svg+xml,<svg id=x xmlns=http://www.w3.org/2000/svg onload=alert(1)/>#x'/></svg>",
    "]]></text><script>alert(1)</script>",
    "&lt;img src=x onerror=alert(1)&gt;",
    "\\u003cimg src=x onerror=alert(1)\\u003e",
    "<input onfocus=alert(1) autofocus>",
)
STRINGS = (*HTML, *URLS, *TEMPLATES[:6], *BUILDER, *BROWSER)
CONF = """\
pid /tmp/nginx.pid;
events {}
http {
  include mime.types;
  server {
    listen 8080;
    root /srv;
    error_page 404 /404.html;
    POLICY
    location / { try_files $uri $uri/ =404; }
  }
}
"""
TOUCH = """() => document.querySelectorAll("main *").forEach(item =>
  ["mouseover", "mouseenter", "mousemove", "focus", "toggle"].forEach(kind => item.dispatchEvent(new Event(kind))))"""
"""Hovers and focuses every element of a page."""
SHOWN = 10
"""Number of application pages and images to open."""


def test_there_are_60_distinct_hostile_strings() -> None:
    assert len(set(STRINGS)) == 60


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build a site with hostile strings in every text field, and a canary in its folder."""
    folder = tmp_path_factory.mktemp("hostile")
    write_snapshot(build_hostile(STRINGS), folder / "facts.json")
    (folder / "docs").mkdir()
    prose = "{% for node in facts.nodes %}\n- {{ node.name }}: {{ node.os_image }}\n{% endfor %}\n"
    (folder / "docs/index.md").write_text(f"# Home\n\n{prose}", encoding="utf-8")
    config = {
        "site_name": "hostile",
        "site_url": "http://127.0.0.1/",
        "theme": {"name": "material"},
        "plugins": [
            "search",
            {"kubefolio": {"snapshot": "facts.json", "edition": "private", "max_age": "9999d"}},
            {"macros": {"on_undefined": "strict", "on_error_fail": True}},
        ],
    }
    (folder / "mkdocs.yml").write_text(yaml.safe_dump(config), encoding="utf-8")
    before = {path.name for path in folder.iterdir()}
    done = subprocess.run(
        [*forked("mkdocs"), "build", "--quiet"],
        cwd=folder,
        env=os.environ | {"CANARY": "canary-in-the-environment", "NO_MKDOCS_2_WARNING": "1"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr[-3000:]
    assert {path.name for path in folder.iterdir()} == before | {"site"}
    assert "\x1b[31m delete" not in done.stderr
    return folder / "site"


@pytest.fixture
def nginx(site: Path, tmp_path: Path, serve_site: ServeSite) -> Nginx:
    """Serve it with the policy of pages without inline scripts."""
    (tmp_path / "nginx.conf").write_text(
        CONF.replace("POLICY", f'add_header Content-Security-Policy "{policy()}" always;'), encoding="utf-8"
    )
    return serve_site(site, tmp_path / "nginx.conf")


@contextmanager
def watched(browser: Browser, origin: str) -> Iterator[tuple[api.Page, list[str]]]:
    """Open a page, and record scripts that run, external requests and CSP violations."""
    seen: list[str] = []
    with browser.page() as page:

        def dialog(shown: api.Dialog) -> None:
            seen.append(f"ran: {shown.message}")
            shown.dismiss()

        def request(asked: api.Request) -> None:
            if not asked.url.startswith((f"{origin}/", "data:", "blob:")):
                seen.append(f"left: {asked.url}")

        def console(message: api.ConsoleMessage) -> None:
            if "Content Security Policy" in message.text or "Refused" in message.text:
                seen.append(f"refused: {message.text}")

        page.on("dialog", dialog)
        page.on("request", request)
        page.on("console", console)
        page.on("pageerror", lambda error: seen.append(f"error: {error}"))
        yield page, seen


def test_nothing_runs_in_the_builder_or_is_in_a_file_name(site: Path) -> None:
    names = [path.relative_to(site).as_posix() for path in site.rglob("*")]
    assert [name for name in names if "canary" in name and not name.startswith("applications/")] == []
    assert [name for name in names if not name.isascii() or set(name) & set("<>\"'&`$;:\\\n{}")] == []
    needle = b"canary-in-the-environment"
    assert [path.name for path in site.rglob("*") if path.is_file() and needle in path.read_bytes()] == []


def test_pages_have_no_inline_scripts_or_styles(site: Path) -> None:
    assert {policy(page.read_bytes()) for page in site.rglob("*.html")} == {policy()}
    assert [page for page in site.rglob("*.html") if re.search("<style| style=", page.read_text("utf-8"))] == []


def test_nothing_runs_on_load_or_hover_and_no_request_leaves_the_site(
    site: Path, nginx: Nginx, browser: Browser
) -> None:
    pages = sorted(path.parent.relative_to(site).as_posix() for path in site.rglob("index.html"))
    chosen = [page for page in pages if page.count("/") == 0]
    chosen += [page for page in pages if page.count("/")][:: max(len(pages) // SHOWN, 1)]
    with watched(browser, nginx.url) as (page, seen):
        for path in chosen:
            page.goto(f"{nginx.url}/{path}/".replace("/./", "/"))
            page.mouse.move(640, 300, steps=3)
            page.evaluate(TOUCH)
        assert seen == []
    assert len(chosen) > SHOWN


def test_nothing_runs_in_search(nginx: Nginx, browser: Browser) -> None:
    with watched(browser, nginx.url) as (page, seen):
        page.goto(f"{nginx.url}/applications/")
        page.keyboard.press("/")
        for query in ("script", "autofocus", "comment"):
            page.locator(".kf-search input").fill(query)
            page.locator(".kf-search li").first.wait_for()
            page.wait_for_timeout(200)
        page.locator(".kf-search li a").first.click()
        page.wait_for_timeout(300)
        assert seen == []


def test_nothing_runs_in_images_and_data_files(site: Path, nginx: Nginx, browser: Browser) -> None:
    files = sorted(path.relative_to(site).as_posix() for path in site.rglob("*.svg"))
    files += sorted(path.relative_to(site).as_posix() for path in site.rglob("*.json"))
    with watched(browser, nginx.url) as (page, seen):
        for path in files[:: max(len(files) // SHOWN, 1)]:
            page.goto(f"{nginx.url}/{path}")
        assert [one for one in seen if "favicon" not in one] == []
        for path in site.glob("*.xml"):  # Chromium shows these with inline styles of its own
            page.goto(f"{nginx.url}/{path.name}")
        assert [one for one in seen if "favicon" not in one and "inline style" not in one] == []
