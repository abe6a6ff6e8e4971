"""The first and a later round of `kubefolio build --into` on the example, compared with `kubefolio build`."""

from __future__ import annotations

import shutil
import tempfile
from pathlib import Path

from benchmarks.costs import alternate, measure
from benchmarks.own_site import BIN, environment_of, without_cache
from benchmarks.table import Comparison, Line, Report, share

_ROOT = Path(__file__).parents[1]


def measure_publishing(report: Report, folder: Path, rounds: int) -> None:
    """Measure both commands in alternating rounds, with an empty cache as in a new pod, and with a full one."""
    site = copy_example(folder / "example")
    env = environment_of(folder)
    build: list[str | Path] = [BIN / "kubefolio", "build"]
    publish = [*build, "--into", folder / "published"]
    measure(publish, site, env)
    commands = [
        lambda: measure(build, site, without_cache(folder)),
        lambda: measure([*build, "--into", tempfile.mkdtemp(prefix="new-", dir=folder)], site, without_cache(folder)),
        lambda: measure(build, site, env),
        lambda: measure(publish, site, env),
    ]
    uncached, first, built, later = alternate(commands, rounds)
    report.table(
        "Publishing the example",
        [
            ("`kubefolio build`, with an empty cache", uncached, None),
            ("`build --into`, the first round", first, uncached),
            ("`kubefolio build`", built, None),
            ("`build --into`, a later round", later, built),
        ],
    )
    report.compare(Comparison("First `build --into`: CPU", "`build`", 125, first.cpu_s, uncached.cpu_s))
    what = "A later round of `build --into` on the example"
    report.hold(
        share(f"{what}, compared with `build`: CPU", 110, later.cpu_s, built.cpu_s),
        Line(f"{what}: memory", 200, later.memory_mb, "MB"),
    )


def copy_example(site: Path) -> Path:
    """Copy the demo's site into a new folder, and return that folder."""
    for name in ("docs", "hooks"):
        shutil.copytree(_ROOT / name, site / name)
    for name in ("mkdocs.yml", "mkdocs.es.yml", "claims.yml", "measures.yml"):
        shutil.copy(_ROOT / name, site)
    return site
