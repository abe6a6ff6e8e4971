"""The first round of `kubefolio build --into` on the example, compared with `kubefolio build`."""

from __future__ import annotations

import shutil
import tempfile
from functools import partial
from pathlib import Path

from benchmarks.costs import gather, measure, share_core
from benchmarks.own_site import BIN, environment_of, without_cache
from benchmarks.table import Line, Report, share

_ROOT = Path(__file__).parents[1]


def measure_publishing(report: Report, folder: Path, rounds: int) -> None:
    """Measure both commands at once on one core, with an empty cache as in a new pod."""
    built = copy_example(folder / "built")
    published = copy_example(folder / "published")
    build: list[str | Path] = [BIN / "kubefolio", "build"]
    publish_again = partial(measure, [*build, "--into", folder / "www"], published, environment_of(folder))
    publish_again()
    commands = [
        lambda: measure(build, built, without_cache(folder)),
        lambda: measure(
            [*build, "--into", tempfile.mkdtemp(prefix="new-", dir=folder)], published, without_cache(folder)
        ),
    ]
    uncached, first = share_core(commands, rounds)
    rows = [("`kubefolio build`", uncached, None), ("`build --into`, the first round", first, uncached)]
    report.table("Publishing the example with an empty cache, on one core", rows)
    report.hold(share("First `build --into`: CPU, against `build`", 125, first.cpu_s, uncached.cpu_s))
    later = gather([publish_again()])
    report.hold(Line("A later round of `build --into` on the example: memory", 200, later.memory_mb, "MB"))


def copy_example(site: Path) -> Path:
    """Copy the demo's site into a new folder, and return that folder."""
    for name in ("docs", "hooks"):
        shutil.copytree(_ROOT / name, site / name)
    for name in ("mkdocs.yml", "mkdocs.es.yml", "claims.yml", "measures.yml"):
        shutil.copy(_ROOT / name, site)
    return site
