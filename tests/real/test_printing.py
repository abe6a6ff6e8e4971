"""What Chromium prints of pages that have a notice about old data."""

import re
from datetime import datetime, timedelta

import pytest
from msgspec.structs import replace

from kubefolio.collect.read import read_example
from kubefolio.facts.snapshot import encode_snapshot
from tests.engines.sites import SmallSite

PAGES = {
    "cv.md": "---\ntitle: CV\n---\n\n## Work\n\n### Engineer | 2022 to now\n\n- Runs [3](measure:nodes.total) nodes.\n",
    "projects/index.md": "# Projects\n",
    "projects/stack.md": '---\ntitle: Stack\n---\n\n{{ portfolio("diagram") }}\n',
    "map.md": '# Our cluster\n\n{{ portfolio("map") }}\n',
}


@pytest.fixture(scope="module")
def old_site(tmp_path_factory):
    site = SmallSite(tmp_path_factory.mktemp("printed"))
    (site.folder / "old.json").write_bytes(encode_snapshot(replace(read_example(), example=False)))
    site.configure(
        snapshot="old.json",
        max_age="1h",
        only=["architecture", "applications", "evidence"],
        portfolio={"name": "Ana", "cv": "cv.md"},
    )
    for path, text in PAGES.items():
        site.write(f"docs/{path}", text)
    site.succeed("build", "--no-strict")
    return site.folder / "site"


def count_sheets(page):
    return len(re.findall(rb"/Type\s*/Page\b", page.pdf(prefer_css_page_size=True)))


@pytest.mark.parametrize(("address", "words"), [("cv/", "was checked on"), ("projects/stack/", "This data is")])
def test_it_prints_on_one_sheet_with_the_date_or_age_of_its_data(old_site, serve_site, browser, address, words):
    with browser.page() as page:
        page.goto(f"{serve_site(old_site).url}/{address}")
        page.emulate_media(media="print")
        assert re.findall("was checked on|This data is", page.inner_text("main")) == [words]
        assert count_sheets(page) == 1


@pytest.mark.parametrize("address", ["architecture/", "map/"])
def test_what_stands_above_the_map_gets_no_sheet_of_its_own(old_site, serve_site, browser, address):
    with browser.page() as page:
        page.goto(f"{serve_site(old_site).url}/{address}")
        page.evaluate("document.querySelector('.kf-map').replaceChildren('A small map')")
        page.evaluate("""() => {
            for (let part = document.querySelector('.kf-map'); part !== document.body; part = part.parentElement) {
                while (part.nextElementSibling) part.nextElementSibling.remove();
            }
        }""")
        assert count_sheets(page) == 1


def test_a_page_says_its_age_once_and_by_the_readers_clock(old_site, serve_site, browser):
    with browser.page() as page:
        page.goto(f"{serve_site(old_site).url}/applications/")
        since = datetime.fromisoformat(page.locator("[data-since]").get_attribute("data-since"))
        page.clock.set_fixed_time(since + timedelta(days=900, hours=12))
        page.reload()
        assert re.findall(r"\d+ days (?:old|ago)", page.inner_text("main")) == ["900 days old"]


def test_the_age_is_in_the_first_paint_however_late_the_script_comes(old_site, serve_site, browser):
    def delay(route):
        page.wait_for_timeout(500)
        route.continue_()

    with browser.page() as page:
        page.route("**/kubefolio*.js*", delay)
        page.add_init_script("Date.now = () => new Date('2126-11-23').getTime()")
        page.add_init_script("requestAnimationFrame(() => { window.painted = document.body.innerText })")
        page.goto(f"{serve_site(old_site).url}/applications/")
        page.locator("h1").hover()  # waits for a frame
        assert re.search(r"This data is 36,5\d\d days old", page.evaluate("window.painted"))
