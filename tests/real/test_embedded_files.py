"""Chromium loads a site's own files wherever it's served, and those of another origin with the printed option."""

import shutil
import wave
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml
from PIL import Image

from kubefolio.privacy.media.origins import hash_file
from tests.deploy.rendered import render
from tests.engines.sites import SmallSite
from tests.forking import forked
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.preview import read_page
from tests.real.servers.process import running

ROOT = Path(__file__).parents[2]
PAGE = """# Files

<div>
<link rel="stylesheet" href="AT/linked.css">
<img src="AT/a.png?src"> <img srcset="AT/a.png?srcset 1x">
<picture><source srcset="AT/a.png?picture"><img></picture>
<video src="AT/a.wav?video" crossorigin><track default src="AT/a.vtt"></video>
<audio controls><source src="AT/a.wav?audio"></audio>
<iframe src="AT/a.svg?iframe"></iframe> <object data="AT/a.svg?object"></object> <embed src="AT/a.svg?embed">
<script type="module" src="AT/a.mjs"></script>
<p id="styled">Text</p>
</div>
"""
STYLES = "@font-face {font-family: Own; src: url(AT/a.woff2)} #styled {font-family: Own; background: url(AT/a.png?css)}"
DRAWING = '<svg xmlns="http://www.w3.org/2000/svg"><rect width="9" height="9" style="fill: red"/></svg>'
RECORD = """window.blocked = [];
addEventListener("securitypolicyviolation", event => blocked.push(event.effectiveDirective.replace("-elem", "")))"""
LOADED = (
    "[...document.querySelectorAll('main img')].filter(image => image.naturalWidth == 4).length == 3",
    "[...document.querySelectorAll('video, audio')].every(player => player.duration == 1)",
    "document.querySelector('track').track.cues?.length == 1",
    "[...document.fonts].some(font => font.family == 'Own' && font.status == 'loaded')",
    "getComputedStyle(styled).order == 7",
    "window.ran",
)
OPEN_TO_ALL = "add_header Access-Control-Allow-Origin * always;"


def write_site(site, address, **options):
    """Write a site whose home page loads one file of each kind from an address."""
    script = {"file": "index.html", "kind": "script", "value": "another origin", "reason": "It's the owner's"}
    site.configure(exempt=[script] if "://" in address else [], **options)
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "extra_css: [own.css]\n")
    site.write("docs/index.md", PAGE.replace("AT", address))
    site.write("docs/own.css", STYLES.replace("AT", address))
    site.write("docs/files/linked.css", "#styled {order: 7}")
    site.write("docs/files/a.mjs", "window.ran = true")
    site.write("docs/files/a.svg", DRAWING)
    site.write("docs/files/a.vtt", "WEBVTT\n\n00:00.000 --> 00:01.000\nHello\n")
    files = site.folder / "docs/files"
    Image.new("RGB", (4, 4)).save(files / "a.png")
    shutil.copy(next((ROOT / "plugins").rglob("geist-latin.woff2")), files / "a.woff2")
    with wave.open(str(files / "a.wav"), "wb") as sound:
        sound.setparams((1, 1, 8000, 0, "NONE", ""))
        sound.writeframes(bytes(8000))
    site.write("public.yml", f"text: [file-{hash_file(files / 'a.wav')}]\n")


def wait_for(page, condition):
    for _ in range(200):  # the policy forbids the `eval` of Playwright's own function
        if page.evaluate(condition):
            return
        page.wait_for_timeout(100)
    pytest.fail(f"{condition}; blocked: {page.evaluate('blocked')}")


def assert_all_loads(browser, url):
    with browser.page() as page:
        page.add_init_script(RECORD)
        page.goto(url)
        for condition in (*LOADED, "window.length == 3"):
            wait_for(page, condition)
        fills = [frame.locator("rect").evaluate("rect => getComputedStyle(rect).fill") for frame in page.frames[1:]]
        assert fills == ["rgb(255, 0, 0)"] * 3
        assert page.evaluate("blocked") == []
        page.evaluate("new Image().src = location.href.replace('127.0.0.1', 'localhost')")
        wait_for(page, "blocked.includes('img-src')")


@contextmanager
def previewing(site):
    port = free_port()
    url = f"http://{LOOPBACK}:{port}/"

    def is_ready():
        return "styled" in read_page(url)

    command = [*forked("kubefolio"), "serve", "--public", f"--port={port}", "-C", site.folder]
    with running(command, name="kubefolio", log=site.folder / "log", ready=is_ready):
        yield url


@pytest.fixture(params=["mkdocs", pytest.param("zensical", marks=pytest.mark.nightly)])
def site(request, tmp_path):
    return SmallSite(tmp_path, request.param)


@pytest.fixture
def serve_plainly(serve_site, tmp_path):
    """Return a function that serves a folder as a static host does: without a policy, and to every origin."""
    lines = [line for line in (ROOT / "nginx.conf").read_text().splitlines() if "add_header" not in line]
    (tmp_path / "plain.conf").write_text("\n".join(lines).replace("sendfile on;", OPEN_TO_ALL))
    return lambda folder: serve_site(folder, tmp_path / "plain.conf").url


@pytest.fixture
def assert_loads_everywhere(site, serve_site, serve_plainly, browser):
    def check():
        assert "Policy" not in site.succeed("build") + site.succeed("build", "--into=www")
        assert_all_loads(browser, serve_plainly(site.folder / "site"))
        manifests = render("image", contentSecurityPolicy={"frame-src": ["https://videos.example.net"]})
        (files,) = (manifest["data"] for manifest in manifests if manifest["kind"] == "ConfigMap")
        site.write("chart.conf", files["nginx.conf"])
        for conf in (ROOT / "nginx.conf", site.folder / "chart.conf"):
            assert_all_loads(browser, serve_site(site.folder / "www", conf).url)
        with previewing(site) as url:
            assert_all_loads(browser, url)

    return check


def test_the_sites_own_files_load(site, assert_loads_everywhere, serve_site, browser):
    write_site(site, "files")
    assert_loads_everywhere()
    url = serve_site(site.folder / "www", ROOT / "nginx.conf").url
    with browser.page() as page:
        part = page.request.get(f"{url}/files/a.wav", headers={"Range": "bytes=8-11"})
        assert (part.status, part.headers["content-type"], part.body()) == (206, "audio/wav", b"WAVE")


def test_the_printed_option_allows_what_the_browser_blocked(site, assert_loads_everywhere, serve_plainly, browser):
    other = serve_plainly(site.folder / "docs/files")
    write_site(site, other)
    output = site.succeed("build")
    option = yaml.safe_load(output[output.index("content_security_policy:") :].splitlines()[0])
    with browser.page() as page:
        page.add_init_script(RECORD)
        page.goto(serve_plainly(site.folder / "site"))
        wait_for(page, "new Set(blocked).size >= 7")
        assert option["content_security_policy"] == {directive: [other] for directive in page.evaluate("blocked")}
    write_site(site, other, **option)
    assert_loads_everywhere()


def test_a_public_preview_reloads_with_the_option_once_it_is_saved(site, serve_plainly, browser):
    other = serve_plainly(site.folder / "docs/files")
    write_site(site, other)
    with previewing(site) as url, browser.page() as page:
        page.add_init_script(RECORD)
        page.goto(url)
        wait_for(page, "blocked.includes('img-src')")
        site.write("docs/index.md", site.read("docs/index.md") + "\nEdited\n")
        page.get_by_text("Edited").wait_for()
        if site.engine == "zensical":  # it only reads its configuration when it starts
            return
        config = yaml.safe_load(site.read("mkdocs.yml"))
        config["plugins"][0]["kubefolio"]["content_security_policy"] = {"img-src": [other]}
        site.write("mkdocs.yml", yaml.safe_dump(config))
        page.locator(f'meta[content*="{other}"]').wait_for(state="attached")
        wait_for(page, LOADED[0])
