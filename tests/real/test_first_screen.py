"""The home page that `init` writes, with any profile, on a phone and on a wide screen."""

import re
import shutil
from itertools import combinations, product

import pytest
import yaml
from bs4 import BeautifulSoup
from click.testing import CliRunner

from kubefolio.cli import main
from tests.engines.sites import SmallSite
from tests.installing import ROOT
from tests.real.servers.preview import serve
from tests.scenarios.deployed_cluster import write_deployed_cluster

pytestmark = pytest.mark.xdist_group("first screen")

PHONE = {"width": 390, "height": 844}
WIDE = {"width": 1440, "height": 900}
BROWSER_BARS_PX = 180
"""What Safari's bars take of that phone's screen."""
OPTIONS = {
    "name": "Maximiliane Wolfeschlegelsteinhausenbergerdorff-Oyelaran",
    "role": "Senior site reliability and platform engineer",
    "says": "I run platforms and show my working.",
    "lead": "At home, three second-hand PCs look after my family's photos, passwords and heating. " * 2,
    "photo": {"file": "assets/portrait.svg", "alt": "A robin"},
    "location": "Llanfairpwllgwyngyll, Wales",
    "available": {"text": "Open to new roles", "details": "from February, remote or in the north of Wales"},
    "email": "maximiliane.wolfeschlegelsteinhausenbergerdorff@mail.example",
    "links": [{"name": name, "url": f"https://example.org/{name}"} for name in ("GitHub", "LinkedIn", "Mastodon")],
    "cv": "cv.md",
    "targets": [{"measure": "applications.healthy/applications.active", "target": "all"}],
}
_SITES_OF_OPTION = dict(zip(OPTIONS, combinations(range(6), 4), strict=False))
"""Any two of these sets overlap, and neither has all of the other."""
PROFILES = [
    (),
    tuple(OPTIONS),
    *(tuple(name for name, sites in _SITES_OF_OPTION.items() if site in sites) for site in range(6)),
]
LAYOUT = """() => {
    const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
    const [headline, hero, photo] = ["h1", ".kf-hero", ".kf-portrait"].map(box);
    const isBeside = photo && photo.top < headline.bottom && headline.top < photo.bottom;
    const gap = parseFloat(getComputedStyle(document.querySelector(".kf-hero")).columnGap);
    const parts = [...document.querySelectorAll("header *, main *, footer *")]
        .filter((part) => part.checkVisibility() && !part.closest(".kf-hidden, svg"));
    const spills = (part) => part.getBoundingClientRect().right > innerWidth + 1
        || (part.scrollWidth > part.clientWidth + 1 && part.matches("h1, h1 span, p"));
    return {
        headline: headline.width,
        column: isBeside ? photo.left - gap - hero.left : hero.width,
        page: document.documentElement.scrollWidth,
        spilled: parts.filter(spills).map((part) => part.outerHTML.slice(0, 80)),
    };
}"""


@pytest.fixture(scope="module")
def new_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("new")
    write_deployed_cluster(folder / "home.json", "https://git.example.com/ann/lab.git")
    arguments = ["init", str(folder / "site"), "--from", str(folder / "home.json"), "--name", "Kim Alder", "--yes"]
    result = CliRunner().invoke(main, arguments, catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return folder


def copy_site(new_site, folder, **profile):
    site = SmallSite(shutil.copytree(new_site, folder / "copy") / "site")
    name = profile.setdefault("name", "Kim Alder")
    option = f"      portfolio: {yaml.safe_dump(profile, default_flow_style=True, width=9999)}"
    config = re.sub(r"(?m)^      portfolio:\n(?:        .*\n)+", option, site.read("mkdocs.yml"))
    site.write("mkdocs.yml", config.replace("Kim Alder", name))
    return site


def test_the_profiles_have_every_pair_of_options_on_and_off():
    for first, second in combinations(OPTIONS, 2):
        tried = {(first in profile, second in profile) for profile in PROFILES}
        assert tried == set(product([True, False], repeat=2))


@pytest.mark.parametrize("names", PROFILES, ids=lambda names: "+".join(names) or "nothing")
def test_the_headline_has_the_columns_width_and_nothing_overflows(names, new_site, tmp_path, serve_site, browser):
    site = copy_site(new_site, tmp_path, **{name: OPTIONS[name] for name in names})
    shutil.copy(ROOT / "docs/assets/portrait.svg", site.folder / "docs/assets")
    site.write("docs/cv.md", "I run platforms.\n")
    site.succeed("build", "--no-strict")
    url = serve_site(site.folder / "site").url
    for screen in (PHONE, WIDE):
        with browser.page(**screen) as page:
            page.goto(url)
            page.evaluate("document.fonts.ready")
            layout = page.evaluate(LAYOUT)
            assert layout["headline"] == pytest.approx(layout["column"], abs=1)
            assert layout["headline"] > (340 if screen is PHONE else 600)
            assert (layout["page"], layout["spilled"]) == (screen["width"], [])
            assert page.evaluate((ROOT / "tests/real/overlaps.js").read_text("utf-8")) == []


def test_a_phones_first_screen_has_the_first_project(new_site, tmp_path, serve_site, browser):
    site = copy_site(new_site, tmp_path, role="Platform engineer")
    site.succeed("build", "--no-strict")
    with browser.page(**PHONE) as page:
        page.goto(serve_site(site.folder / "site").url)
        title = page.get_by_role("link", name="The cluster").bounding_box()
    assert title["y"] + title["height"] < PHONE["height"] - BROWSER_BARS_PX


@pytest.mark.parametrize("has_targets", [True, False])
def test_one_picture_follows_the_projects_and_each_fact_stands_once(has_targets, new_site, tmp_path):
    site = copy_site(new_site, tmp_path, targets=OPTIONS["targets"] if has_targets else [])
    site.succeed("build", "--no-strict")
    page = BeautifulSoup(site.read("site/index.html"), "html.parser").main
    parts = [part["class"][-1] for part in page.select(".kf-hero, .kf-targets, .kf-work, .kf-layers, .kf-map")]
    assert parts == ["kf-hero", *["kf-targets"] * has_targets, "kf-work", "is-stack"]
    assert page.find("a", string="See the architecture")["href"] == "architecture/"
    assert len(page.select("time")) == 1


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_only_the_private_preview_shows_what_is_left_to_write(engine, new_site, tmp_path):
    site = copy_site(new_site, tmp_path, cv="cv.md")
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace('engine: "mkdocs"', f"engine: {engine}"))
    pages = {"": "index.md", "cv/": "cv.md", "projects/cluster/": "projects/cluster.md"}

    with serve(site.folder, "kubefolio", "serve", engine=engine) as preview:
        shown = {address: BeautifulSoup(preview.read(address), "html.parser") for address in pages}
    for address, path in pages.items():
        written = re.findall(r"(?m)^TODO:.*", site.read(f"docs/{path}").replace("`", ""))
        prompts = [prompt.get_text().partition("|---")[0] for prompt in shown[address].select(".kf-prompt")]
        assert written
        assert [prompt[: len(line)] for prompt, line in zip(prompts, written, strict=True)] == written
    assert shown[""].find("a", string="Read my CV")
    assert shown[""].select_one(".kf-nav").find("a", string="CV")
    assert shown["cv/"].select_one("main h2").text.startswith("Work")

    with serve(site.folder, "kubefolio", "serve", "--public", engine=engine) as preview:
        visited = [preview.read(address) for address in pages]
    site.succeed("build", "--no-strict", "--private")
    visited += [site.read(f"site-private/{address}index.html") for address in pages]
    assert [page for page in visited if "TODO" in page or "Read my CV" in page] == []
