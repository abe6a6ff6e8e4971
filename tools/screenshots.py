"""Take screenshots of every type of page, at three widths, light and dark: `make screenshots`.

    python -m tools.screenshots SITE FOLDER [PAGE …]

SITE is a built site. The pictures are `<page>-<width>-<scheme>.png`. Needs Debian's chromium.
For the README's picture, build a site that `kubefolio init` has just made, then:

    python -m tools.screenshots --readme SITE guide/docs/assets/screenshots
"""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from pathlib import Path

import click
from PIL import Image
from playwright.sync_api import Browser, sync_playwright

from tests.real.servers.chromium import settle

WIDTHS = (390, 820, 1440)
SCHEMES = ("light", "dark")
PAGES = {
    "home": "",
    "architecture": "architecture/",
    "checks": "checks/",
    "inventory": "applications/",
    "application": "applications/immich/",
    "delivery": "delivery/",
    "reliability": "reliability/",
    "evidence": "evidence/",
    "projects": "projects/",
    "project": "projects/homelab/",
    "blog": "blog/",
    "incidents": "incidents/",
    "incident": "incidents/2026-11-08/",
    "cv": "cv/",
    "measures": "measures/",
    "data": "data/",
    "404": "404.html",
    "home-es": "es/",
    "architecture-es": "es/architecture/",
    "inventory-es": "es/applications/",
    "application-es": "es/applications/immich/",
    "project-es": "es/projects/homelab/",
    "evidence-es": "es/evidence/",
    "cv-es": "es/cv/",
}
MAX_HEIGHT = 4000
README_PAGES = ("architecture/", "applications/", "metrics/")
"""The pages in the README's picture, from left to right."""
README_PAGE_SIZE = 1200
README_MARGIN = 12


@click.command()
@click.argument("site", type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@click.argument("pages", nargs=-1)
@click.option("--top", is_flag=True, help="Only what a visitor sees first.")
@click.option("--readme", is_flag=True, help="Only the README's picture: three pages of a new site.")
def main(site: Path, folder: Path, pages: tuple[str, ...], *, top: bool, readme: bool) -> None:
    """Save screenshots of a built SITE in FOLDER: of all types of pages, or of PAGES by name or URL."""
    folder.mkdir(parents=True, exist_ok=True)
    chosen = {name: PAGES.get(name, name) for name in (README_PAGES if readme else pages)} or PAGES
    if missing := [address for address in chosen.values() if not (site / address).exists()]:
        raise click.ClickException(f"{site} has no {', '.join(missing)}")
    with _serve(site) as origin, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
        if readme:
            for scheme in SCHEMES:
                picture = _photograph_side_by_side(browser, origin, scheme)
                picture.quantize(method=Image.Quantize.FASTOCTREE).save(
                    folder / f"new-site-{scheme}.png", optimize=True
                )
        else:
            for name, address in chosen.items():
                stem = folder / name.strip("/").replace("/", "-")
                for file in _photograph(browser, f"{origin}/{address}", stem, top=top):
                    click.echo(file)
        browser.close()


def _photograph(browser: Browser, url: str, name: Path, *, top: bool) -> Iterator[Path]:
    for width in WIDTHS:
        for scheme in SCHEMES:
            height = 844 if width == WIDTHS[0] else 900
            page = browser.new_page(
                viewport={"width": width, "height": height},
                color_scheme="dark" if scheme == "dark" else "light",
                reduced_motion="reduce",
            )
            settle(page, url)
            full = 0 if top else min(MAX_HEIGHT, page.evaluate("document.documentElement.scrollHeight"))
            page.set_viewport_size({"width": width, "height": max(height, full)})
            file = name.with_name(f"{name.name}-{width}-{scheme}.png")
            page.screenshot(path=file)
            page.close()
            yield file


def _photograph_side_by_side(browser: Browser, origin: str, scheme: str) -> Image.Image:
    """Return the tops of the README's pages in one row, each in a grey frame."""
    page = browser.new_page(
        viewport={"width": README_PAGE_SIZE, "height": README_PAGE_SIZE},
        color_scheme="dark" if scheme == "dark" else "light",
        reduced_motion="reduce",
    )
    step = README_PAGE_SIZE + README_MARGIN
    size = (step * len(README_PAGES) + README_MARGIN, step + README_MARGIN)
    picture = Image.new("RGB", size, "#30363d" if scheme == "dark" else "#d0d7de")
    for index, address in enumerate(README_PAGES):
        settle(page, f"{origin}/{address}")
        picture.paste(Image.open(BytesIO(page.screenshot())), (README_MARGIN + index * step, README_MARGIN))
    page.close()
    return picture


@contextmanager
def _serve(site: Path) -> Iterator[str]:
    class Quiet(SimpleHTTPRequestHandler):
        def log_message(self, format: str, *args: object) -> None:  # noqa: A002  # the name of the base class
            """Say nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=str(site)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        server.shutdown()
        server.server_close()


if __name__ == "__main__":
    main()
