"""Make the pictures of the manual and the README: `make pictures`.

A picture shows the demo, or the site that a reader has after following a page of the manual.
"""

from __future__ import annotations

import shlex
import tempfile
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Literal, NamedTuple

import click
from PIL import Image
from playwright.sync_api import Browser, sync_playwright

from examples.homelab.world.names import NOW
from tests.manual.computer import Shell, running_computer
from tests.manual.replay import GUIDE, replay
from tests.real.servers.chromium import settle
from tools.screenshots import serve_site

_ROOT = Path(__file__).parents[1]
_WIDTH = 1240
_MARGIN = 24
_FRAME = 12
_DEMO = "demo"
_FIRST_SITE = "tutorials/your-first-site.md"
_TWO_CLUSTERS = "../../tests/manual/two-clusters.md"
_README = "new-site"


class _Picture(NamedTuple):
    site: str
    """The demo, or the page whose steps make the site."""
    address: str
    height: int = 800
    part: str = ""
    """The selector of the element to show, instead of the page from its header on."""


PICTURES = {
    "home": _Picture(_DEMO, "", 860),
    "architecture": _Picture(_DEMO, "architecture/", 900),
    "applications": _Picture(_DEMO, "applications/"),
    "application": _Picture(_DEMO, "applications/immich/"),
    "services": _Picture(_DEMO, "applications/lists/services/"),
    "metrics": _Picture(_DEMO, "metrics/"),
    "reliability": _Picture(_DEMO, "reliability/"),
    "dependencies": _Picture(_DEMO, "dependencies/"),
    "delivery": _Picture(_DEMO, "delivery/"),
    "upgrades": _Picture(_DEMO, "delivery/", part="#upgrades"),
    "checks": _Picture(_DEMO, "checks/"),
    "evidence": _Picture(_DEMO, "evidence/"),
    "measures": _Picture(_DEMO, "measures/"),
    "data": _Picture(_DEMO, "data/"),
    "project": _Picture(_DEMO, "projects/homelab/"),
    "stack": _Picture(_DEMO, "projects/homelab/", 1000, "section:has(#the-stack)"),
    "track-record": _Picture(_DEMO, "projects/homelab/", part="section:has(#how-it-grew)"),
    "incident": _Picture(_DEMO, "incidents/2026-11-08/"),
    "spanish": _Picture(_DEMO, "es/applications/", 680),
    "first-site": _Picture(_FIRST_SITE, ""),
    "runbook": _Picture("tutorials/your-first-runbook.md", "runbooks/restore-photos/", 900),
    "existing-site": _Picture("how-to/use-an-existing-site.md", "cluster/applications/"),
    "results": _Picture("how-to/check-your-claims.md", "results/", 480),
    "inventory": _Picture("how-to/use-cluster-data-in-your-pages.md", "inventory/", 500),
    "own-charts": _Picture(
        "how-to/add-your-own-measures.md", "metrics/", part="section:has-text('Memory of the photo library')"
    ),
    "clusters": _Picture(_TWO_CLUSTERS, "clusters/", 620),
    "environments": _Picture(_TWO_CLUSTERS, "clusters/production/environments/", 600),
}


@click.command()
@click.argument("names", nargs=-1, type=click.Choice([*PICTURES, _README]))
def main(names: tuple[str, ...]) -> None:
    """Save all pictures, or those with these NAMES."""
    with (
        tempfile.TemporaryDirectory() as folder,
        running_computer(Path(folder), days=31) as computer,
        sync_playwright() as playwright,
    ):
        browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
        build = cache(lambda site: _build(site, computer.copy_to(Path(folder, Path(site).stem))))
        for name in names or (*PICTURES, _README):
            if name == _README:
                _save(f"{name}-light", _photograph_side_by_side(browser, build(_FIRST_SITE), "light"))
                _save(f"{name}-dark", _photograph_side_by_side(browser, build(_FIRST_SITE), "dark"))
            else:
                picture = PICTURES[name]
                _save(name, _photograph(browser, build(picture.site), picture, "light"))


def _build(site: str, shell: Shell) -> Path:
    """Return the folder of the private site, which is what a preview shows."""
    if site == _DEMO:
        shell.folder = _ROOT
    else:
        replay((GUIDE / site).read_text("utf-8"), shell)
    built = shell.home / "built"
    shell.succeed(f"kubefolio build --private --no-strict --site-dir {shlex.quote(str(built))}")
    return built


def _photograph(browser: Browser, site: Path, picture: _Picture, scheme: Literal["light", "dark"]) -> Image.Image:
    with (
        serve_site(site) as origin,
        browser.new_page(
            viewport={"width": _WIDTH, "height": picture.height}, color_scheme=scheme, reduced_motion="reduce"
        ) as page,
    ):
        page.clock.set_fixed_time(NOW)
        settle(page, f"{origin}/{picture.address}")
        box = page.locator(picture.part or "header").first.bounding_box()
        if box is None:
            raise click.ClickException(f"{picture} isn't visible")
        top, height = box["y"], float(picture.height)
        if picture.part:
            top -= _MARGIN
            height = min(height, box["height"] + 2 * _MARGIN)
        png = page.screenshot(full_page=True, clip={"x": 0, "y": top, "width": _WIDTH, "height": height})
    return Image.open(BytesIO(png))


def _photograph_side_by_side(browser: Browser, site: Path, scheme: Literal["light", "dark"]) -> Image.Image:
    """Return the tops of three pages in one row, each in a grey frame."""
    addresses = ("architecture/", "applications/", "metrics/")
    step = _WIDTH + _FRAME
    size = (step * len(addresses) + _FRAME, step + _FRAME)
    row = Image.new("RGB", size, "#30363d" if scheme == "dark" else "#d0d7de")
    for index, address in enumerate(addresses):
        image = _photograph(browser, site, _Picture(_FIRST_SITE, address, _WIDTH), scheme)
        row.paste(image, (_FRAME + index * step, _FRAME))
    row.thumbnail((2 * _WIDTH, _WIDTH))
    return row


def _save(name: str, image: Image.Image) -> None:
    file = GUIDE / f"assets/screenshots/{name}.webp"
    image.save(file, quality=80, method=6)
    click.echo(file.relative_to(_ROOT))


if __name__ == "__main__":
    main()
