"""What it costs a private build that all applications share a namespace."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

from benchmarks.application import Layout
from benchmarks.costs import Cost, measure, share_core
from benchmarks.facts import build_facts
from benchmarks.own_site import BIN, create_site_about, environment_of
from benchmarks.table import Report, share

_CPU_AIM = 115


def measure_namespaces(report: Report, applications: int, folder: Path, rounds: int) -> None:
    """Build the same applications in one namespace and in a namespace each, at once on one core."""
    builds = [prepare_build(applications, layout, folder / layout) for layout in ("shared", "separate")]
    shared, separate = share_core(builds, rounds)
    rows = [("In one namespace", shared, separate), ("In a namespace each", separate, None)]
    report.table(f"Building {applications} applications, private", rows)
    what = f"Build {applications:,} applications in one namespace, private: CPU, against a namespace for each"
    report.hold(share(what, _CPU_AIM, shared.cpu_s, separate.cpu_s))


def prepare_build(applications: int, layout: Layout, folder: Path) -> Callable[[], Cost]:
    """Return the build of a new site, once that has filled its own cache."""
    folder.mkdir()
    site = create_site_about(build_facts(applications, layout), folder)
    build = partial(measure, [BIN / "kubefolio", "build", "--private"], site, environment_of(folder))
    build()
    return build
