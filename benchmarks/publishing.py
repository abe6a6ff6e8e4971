"""A later round of `kubefolio build --into` on the example, compared with `kubefolio build`."""

from __future__ import annotations

import shutil
from pathlib import Path

from benchmarks.costs import measure, middle
from benchmarks.own_site import BIN, environment_of
from benchmarks.table import Line, Report, share

_ROOT = Path(__file__).parents[1]


def measure_publishing(report: Report, folder: Path, rounds: int) -> None:
    """Measure both commands in alternating rounds, after the first round of publishing."""
    site = _copy_example(folder / "example")
    env = environment_of(folder)
    build: list[str | Path] = [BIN / "kubefolio", "build"]
    publish = [*build, "--into", folder / "published"]
    first = measure(publish, site, env)
    runs = [(measure(build, site, env), measure(publish, site, env)) for _ in range(rounds)]
    built, later = map(middle, zip(*runs, strict=True))
    report.table(
        "Publishing the example",
        [
            ("`kubefolio build`", built, None),
            ("`build --into`, the first round", first, built),
            ("`build --into`, a later round", later, built),
        ],
    )
    what = "A later round of `build --into` on the example"
    report.hold(
        share(f"{what}, compared with `build`: CPU", 110, later.cpu_s, built.cpu_s),
        Line(f"{what}: memory", 200, later.memory_mb, "MB"),
    )


def _copy_example(site: Path) -> Path:
    for name in ("docs", "hooks"):
        shutil.copytree(_ROOT / name, site / name)
    for name in ("mkdocs.yml", "mkdocs.es.yml", "claims.yml", "measures.yml"):
        shutil.copy(_ROOT / name, site)
    return site
