"""Run all benchmarks: `python -m benchmarks [--quick] [--write]`.

Worlds of 30, 100 and 1,000 applications are read from a real API server, and built with 10,000 as well. Each command is
a whole process, measured by what the kernel counted for it: start-up, reading and writing included. With `--write` the
comparisons go into guide/docs/benchmarks.md. Ends with 1 when a line is missed.
"""

from __future__ import annotations

import argparse
import os
import tempfile
from pathlib import Path

from benchmarks.building import HUGE, LARGE, hold_building, measure_building
from benchmarks.collecting import hold_cluster, install, measure_cluster, measure_others
from benchmarks.dependencies import measure_dependencies
from benchmarks.publishing import measure_publishing
from benchmarks.serving import measure_serving, measure_writing
from benchmarks.table import Report
from benchmarks.traffic import measure_traffic
from benchmarks.trying import measure_trying
from benchmarks.uptime import measure_uptime
from benchmarks.visitor import measure_filter, measure_visits


def main() -> None:
    """Run and print the benchmarks; exit with 1 if a target is missed."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description=__doc__)
    parser.add_argument("--quick", action="store_true", help="one round, 30 and 100 applications")
    parser.add_argument("--write", action="store_true", help="put the result into guide/docs/benchmarks.md")
    options = parser.parse_args()
    for name in [name for name in os.environ if name.startswith("KUBEFOLIO_")]:
        del os.environ[name]
    rounds = 1 if options.quick else 3
    sizes = (30, 100) if options.quick else (30, 100, LARGE, HUGE)
    report = Report()
    with tempfile.TemporaryDirectory(prefix="kubefolio-benchmarks-") as folder:
        measure_all(report, Path(folder), sizes, rounds)
    for line in report.lines:
        print(line.row)
    if options.write:
        report.write(rounds=rounds)
    raise SystemExit(0 if all(line.held for line in report.lines) else 1)


def measure_all(report: Report, folder: Path, sizes: tuple[int, ...], rounds: int) -> None:
    """Measure reading, building, page loads and edits at every size."""
    loaded = [size for size in sizes if size <= LARGE]
    program = install(_new(folder, "installed"))
    for size in loaded:
        costs = measure_cluster(report, program, size, _new(folder, f"cluster-{size}"), rounds)
        if size == LARGE:
            hold_cluster(report, size, *costs)
    measure_others(report, loaded[-1], _new(folder, "others"), files=500 if rounds == 1 else 4000, rounds=rounds)
    measure_trying(report, _new(folder, "try"), rounds)
    measure_uptime(report, _new(folder, "uptime"))
    built = {}
    for size in sizes:
        built[size] = measure_building(report, size, _new(folder, f"site-{size}"), rounds if size in loaded else 1)
    hold_building(report, built)
    measure_writing(report, _new(folder, "writing"), rounds)
    measure_publishing(report, _new(folder, "example"), rounds)
    if LARGE in built:
        measure_traffic(report, _new(folder, "traffic"), rounds)
        measure_dependencies(report, _new(folder, "dependencies"), rounds)
        measure_visits(report, built[sizes[0]], built[LARGE])
        measure_filter(report, built[sizes[-1]])
        measure_serving(report, built[LARGE])


def _new(folder: Path, name: str) -> Path:
    (folder / name).mkdir()
    return folder / name


if __name__ == "__main__":
    main()
