"""A tiny site with its generation's number in every file, published like by `kubefolio build`.

    python -m tests.publish.tiny DIR COUNTER [--slow SECONDS] [--every SECONDS] [--port PORT]

COUNTER is a file that holds the number of the last generation; the next one is written there and into the site.
"""

from __future__ import annotations

import argparse
import sys
import time
from pathlib import Path

from kubefolio.publish.files import finish_site
from kubefolio.publish.generations import add_generation
from kubefolio.publish.loop import build_again
from kubefolio.publish.record import BuildRecord, write_record

OLD_PAGES = 5
"""Number of temporary pages `only/N/` in each generation."""

PAGE = """<!doctype html><html lang="en"><head><title>{number}</title>
<link rel="stylesheet" href="{root}assets/site.css"><link rel="icon" href="{root}assets/mark.svg">
<script src="{root}assets/site.js"></script></head>
<body><h1>Generation {number}</h1><img alt="" src="{root}assets/mark.svg">{filler}</body></html>
"""


def main() -> None:
    """Publish the site once or repeatedly."""
    parser = argparse.ArgumentParser()
    parser.add_argument("into", type=Path)
    parser.add_argument("counter", type=Path)
    parser.add_argument("--slow", type=float, default=0.0)
    parser.add_argument("--every", type=float)
    parser.add_argument("--port", type=int)
    parser.add_argument("--folder", type=Path, default=Path.cwd())
    given = parser.parse_args()
    if given.every is not None:
        command = [sys.executable, "-m", __spec__.name, str(given.into), str(given.counter), f"--slow={given.slow}"]
        cgroup = given.counter.with_name("cgroup")
        build_again(command, given.folder, given.into, given.every, given.port, cgroup=cgroup)
    if given.counter.with_name("broken").exists():
        sys.exit("broken")
    number = int(given.counter.read_text()) + 1 if given.counter.exists() else 1
    given.counter.write_text(str(number))
    publish(given.into, number, given.slow)
    is_starting = given.counter.with_name("starting").exists()
    is_private = given.counter.with_name("private").exists()
    write_record(BuildRecord(is_public=not is_private, is_site_starting=is_starting), given.into / "current")


def publish(into: Path, number: int, slow_s: float = 0) -> None:
    """Publish a generation."""
    with add_generation(into) as site:
        write_site(site, number, slow_s)
        finish_site(site)


def write_site(site: Path, number: int, slow_s: float = 0) -> None:
    """Write a generation slowly, file by file."""
    parts = {
        "index.html": page(number, ""),
        "page/index.html": page(number, "../"),
        **{f"only/{one}/index.html": page(number, "../../") for one in range(number, max(0, number - OLD_PAGES), -1)},
        "404.html": page(number, "/"),
        "assets/site.css": f"/* generation {number} */ body {{ background: url(mark.svg) }} /*{'x' * 2000}*/",
        "assets/site.js": f"/* generation {number} */" + " " * 2000,
        "assets/mark.svg": f'<svg xmlns="http://www.w3.org/2000/svg"><title>{number}</title></svg>',
        "data/status.json": f'{{"oldest": "2026-11-22T12:00:{number % 60:02}Z", "max_age_s": 3600}}',
    }
    for path, text in parts.items():
        (site / path).parent.mkdir(parents=True, exist_ok=True)
        (site / path).write_text(text)
        time.sleep(slow_s / len(parts))


def page(number: int, root: str) -> str:
    """Return a page; the filler makes it long enough to compress."""
    return PAGE.format(number=number, root=root, filler="<p>filler</p>" * 200)


if __name__ == "__main__":
    main()
