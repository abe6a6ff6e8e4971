"""The demo on a phone: Metrics and an application's page are short, and each value has its label."""

import pytest

from tests.engines.mkdocs.test_plugins import build_site, write_site
from tests.real.lopsided.test_layout import FLAWS, OVERLAPS

WIDTH = 390
FIND_UNLABELLED = """() => {
  const isShown = (element) => {
    for (let parent = element; parent; parent = parent.parentElement) {
      if (getComputedStyle(parent).clipPath !== "none") return false;
    }
    return element.checkVisibility() && element.innerText.trim() !== "";
  };
  const hasOwnLabel = (cell, heading) =>
    getComputedStyle(cell, "::before").content.includes(heading.textContent.trim()) ||
    cell.innerText.startsWith(heading.textContent.trim());
  const flaws = new Set();
  document.querySelectorAll("main details").forEach((fold) => (fold.open = true));
  for (const table of document.querySelectorAll("main table:has(thead)")) {
    const headings = [...table.tHead.rows[0].cells];
    const tops = headings.filter(isShown).map((heading) => heading.getBoundingClientRect().top);
    if (new Set(tops).size > 1) flaws.add(`several lines of headings: ${table.tHead.innerText}`);
    // The cards of results and protections have values that speak for themselves, such as "Verified".
    if (!table.matches(".kf-amounts, .kf-ref, .kf-table, .kf-apps, .kf-plain")) continue;
    for (const cell of [...table.querySelectorAll("td")].filter(isShown)) {
      const heading = headings[cell.cellIndex];
      const [above, below] = [heading, cell].map((each) => each.getBoundingClientRect());
      const isInColumn = isShown(heading) && ["left", "right"].some((edge) => Math.abs(above[edge] - below[edge]) < 2);
      const isDefinition = cell.matches(".kf-measures :last-child");
      if (cell.matches(".kf-plain :has([scope=rowgroup]) td:nth-child(-n + 3)")) continue; // as in "Ready" and "12 CPU"
      if (!isInColumn && !hasOwnLabel(cell, heading) && !isDefinition) flaws.add(`no label: ${heading.textContent}`);
    }
  }
  return [...flaws];
}"""


@pytest.fixture
def visit(published_site, serve_site, browser):
    """Return a function that opens an address on a phone, with JavaScript turned off."""
    url = serve_site(published_site).url
    with browser.page(width=WIDTH, height=844, scripts=False) as page:

        def open_page(address):
            page.goto(f"{url}/{address}")
            return page

        yield open_page


@pytest.mark.parametrize(("address", "most"), [("metrics/", 5500), ("applications/immich/", 7200)])
def test_a_page_is_short(visit, address, most):
    box = visit(address).locator("html").bounding_box()
    assert most / 2 < box["height"] <= most


def test_each_value_in_a_table_is_below_its_heading_or_has_a_label(visit, published_site):
    files = [file for file in published_site.rglob("index.html") if "<thead" in file.read_text("utf-8")]
    addresses = [file.relative_to(published_site).as_posix() for file in files]
    addresses = [address for address in addresses if not address.startswith("es/")]
    assert {"metrics/index.html", "applications/immich/index.html"} <= set(addresses)
    flaws = []
    for address in (*addresses, "es/metrics/"):
        flaws += [f"{address}: {flaw}" for flaw in visit(address).evaluate(FIND_UNLABELLED)]
    assert not flaws, "\n".join(flaws)


def test_the_headings_of_a_long_table_stay_in_sight(visit):
    table = visit("metrics/").locator("#applications table.is-first")
    table.locator("tbody tr").last.evaluate("row => row.scrollIntoView()")
    assert table.bounding_box()["y"] < 0
    assert table.locator("thead").bounding_box()["y"] == pytest.approx(0, abs=1)


def test_materials_header_does_not_cover_those_headings(tmp_path, serve_site, browser):
    site = build_site(write_site(tmp_path, {"index.md": "# Lab\n"}, [{"kubefolio": {"look": False}}]))
    with browser.page(width=WIDTH, height=844) as page:
        page.goto(f"{serve_site(site).url}/metrics/")
        table = page.locator("#applications table.is-first")
        table.locator("tbody tr").nth(4).evaluate("row => row.scrollIntoView()")
        header = page.locator(".md-header").bounding_box()
        assert table.locator("thead").bounding_box()["y"] == pytest.approx(header["height"], abs=1)


@pytest.mark.parametrize(
    ("address", "words"),
    [
        ("metrics/", "the scheduler doesn't count"),
        ("metrics/", "for all public applications"),
        ("applications/immich/", "ClusterIP"),
        ("applications/immich/", "Velero nightly"),
    ],
)
def test_what_holds_for_several_rows_is_said_once(visit, address, words):
    assert visit(address).locator("main").inner_text().count(words) == 1


@pytest.mark.parametrize("address", ["metrics/", "es/metrics/"])
def test_a_large_number_stays_on_one_line(visit, address):
    amounts = visit(address).locator(".kf-traffic .is-amount")
    assert len({amount.bounding_box()["height"] for amount in amounts.all()}) == 1
    assert all(amount.bounding_box()["x"] + amount.bounding_box()["width"] < WIDTH for amount in amounts.all())


def test_a_long_amount_stays_in_its_column(visit):
    page = visit("metrics/")
    amounts = page.locator("#applications table.is-first").locator("td span, td.is-number")
    for amount in amounts.all():
        amount.evaluate("amount => amount.textContent = amount.textContent.replace(/[0-9.]+/, '1,114,318')")
    assert "1,114,318" in amounts.first.inner_text()
    assert page.evaluate(FLAWS) + page.evaluate(OVERLAPS) + page.evaluate(FIND_UNLABELLED) == []


def test_each_volume_in_the_diagram_has_its_name(visit):
    names = visit("applications/immich/").locator(".kf-tank > span").all_inner_texts()
    assert sorted(names) == ["immich-db-1", "immich-db-2", "immich-library", "immich-model-cache"]
