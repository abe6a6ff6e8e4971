"""Measure every kind of page with Lighthouse, as a phone sees it: `make lighthouse`.

    python -m tools.lighthouse FOLDER [PAGE …] [--runs N]

A PAGE is a kind in `tests/real/kinds.py`, or an address in the demo. Prints the median of each figure, and fails if a
page's performance is below the target. The reports of the runs in the middle are in FOLDER. Needs Debian's nginx and
chromium. Run it on a machine that does nothing else: a busy one measures the others' work.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

import click

from tests.real.kinds import OF_THE_DEMO, OF_TWO_CLUSTERS, publish_two_clusters
from tests.real.servers.chromium import ARGUMENTS
from tests.real.servers.errors import ServerFailed
from tests.real.servers.nginx import running_nginx
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import listens, run_tool, running
from tests.real.servers.programs import find_program
from tests.real.site import ROOT, publish

type Report = dict[str, Any]

TARGET = 95
PROGRAM = ROOT / ".cache/npm/node_modules/lighthouse/cli/index.js"
KINDS = OF_THE_DEMO | OF_TWO_CLUSTERS
UNTIMED = ("accessibility", "best-practices", "seo")
"""Categories that are the same in every run, so only the first has them."""
TIMES = {
    "FCP": "first-contentful-paint",
    "LCP": "largest-contentful-paint",
    "TBT": "total-blocking-time",
    "SI": "speed-index",
}


@click.command()
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@click.argument("pages", nargs=-1)
@click.option("--runs", default=3, type=click.IntRange(1), show_default=True, help="How often each page is measured.")
@click.option(
    "--slowdown", default=4.0, show_default=True, help="How much slower than this machine a phone is taken to be."
)
def main(folder: Path, pages: tuple[str, ...], runs: int, slowdown: float) -> None:
    """Measure every kind of page, or only PAGES, and keep the reports in FOLDER."""
    if unknown := [page for page in pages if page not in KINDS and "/" not in page]:
        raise click.UsageError(f"{unknown[0]} is no address, and none of {', '.join(KINDS)}")
    folder.mkdir(parents=True, exist_ok=True)
    slow = []
    with ExitStack() as stack:
        urls = _serve_pages(stack, pages or tuple(KINDS))
        measure = partial(_measure, stack.enter_context(_running_chromium()), slowdown)
        for page, url in urls.items():
            reports = [measure(url, () if run else UNTIMED) for run in range(runs)]
            click.echo(f"{page:13} {_describe(reports)}")
            middle = sorted(reports, key=_score)[runs // 2]
            (folder / f"{page.strip('/').replace('/', '-') or 'home'}.json").write_text(json.dumps(middle), "utf-8")
            if median(map(_score, reports)) < TARGET:
                slow.append(page)
    if slow:
        raise click.ClickException(f"performance is below {TARGET}: {' '.join(slow)}. The reports are in {folder}")


def _serve_pages(stack: ExitStack, pages: Sequence[str]) -> dict[str, str]:
    """Publish the sites that have these pages, and return the URL of each page."""
    origins = {}
    urls = {}
    for page in pages:
        publisher = publish_two_clusters if page in OF_TWO_CLUSTERS else _publish_demo
        if publisher not in origins:
            origins[publisher] = stack.enter_context(_serving(publisher))
        urls[page] = origins[publisher] + KINDS.get(page, page.lstrip("/"))
    return urls


def _publish_demo(folder: Path, url: str) -> Path:
    return publish(folder, url).parents[1]


@contextmanager
def _serving(publisher: Callable[[Path, str], Path]) -> Iterator[str]:
    """Serve a site with our nginx.conf at its `site_url`, and yield that."""
    port = free_port()
    url = f"http://{LOOPBACK}:{port}/"
    with TemporaryDirectory() as place:
        published = publisher(Path(place) / "site", url)
        with running_nginx(Path(place) / "nginx", published, ROOT / "nginx.conf", port=port):
            yield url


@contextmanager
def _running_chromium() -> Iterator[int]:
    """Yield the port of one browser for all runs. Lighthouse opens a new tab for each, and empties the cache."""
    port = free_port()
    with TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        options = ("--headless", "--no-sandbox", f"--remote-debugging-port={port}", f"--user-data-dir={profile}")
        command = [find_program("chromium"), *ARGUMENTS, *options, "about:blank"]
        with running(command, name="chromium", log=Path(profile) / "log", ready=partial(listens, port)):
            yield port


def _measure(browser_port: int, slowdown: float, url: str, categories: Sequence[str]) -> Report:
    options = [
        "--output=json",
        "--quiet",
        "--no-enable-error-reporting",
        "--disable-full-page-screenshot",
        f"--port={browser_port}",
        f"--only-categories={','.join(('performance', *categories))}",
        f"--throttling.cpuSlowdownMultiplier={slowdown}",
    ]
    if url.endswith(KINDS["404"]):  # any other page that's missing is an error
        options.append("--ignore-status-code")
    report: Report = json.loads(_run_lighthouse([url, *options]))
    return report


def _run_lighthouse(arguments: Sequence[str], attempts: int = 3) -> str:
    """Return Lighthouse's output. A run in which Chromium lost the trace has no score, and only that is repeated."""
    try:
        return run_tool([Path(sys.executable).parent / "node", PROGRAM, *arguments])
    except ServerFailed as error:
        if "NO_NAVSTART" not in str(error) or attempts == 1:
            raise click.ClickException(f"{arguments[0]}: {error}") from error
    click.echo(f"Chromium lost the trace of {arguments[0]}; running it again", err=True)
    return _run_lighthouse(arguments, attempts - 1)


def _score(report: Report, category: str = "performance") -> int:
    """Return a score from 0 to 100; 0 if Lighthouse couldn't give one."""
    return round(100 * (report["categories"][category]["score"] or 0))


def _describe(reports: Sequence[Report]) -> str:
    def read_median(audit: str) -> float:
        return float(median(report["audits"][audit].get("numericValue", float("nan")) for report in reports))

    scores = [_score(report) for report in reports]
    figures = [
        f"performance {median(scores):.0f} ({' '.join(map(str, scores))})",
        *(f"{name} {read_median(audit):.0f} ms" for name, audit in TIMES.items()),
        f"CLS {read_median('cumulative-layout-shift'):.3f}",
        f"{read_median('total-byte-weight') / 1000:.0f} kB",
        *(f"{category} {_score(reports[0], category)}" for category in UNTIMED),
        f"load {os.getloadavg()[0]:.1f}",
    ]
    return ", ".join(figures)


if __name__ == "__main__":
    main()
