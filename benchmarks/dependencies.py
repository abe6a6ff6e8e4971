"""What dependencies, node failures and advice add to a build of 1,000 applications on 100 nodes."""

from __future__ import annotations

import json
from pathlib import Path

from msgspec.structs import replace

from benchmarks.building import LARGE
from benchmarks.costs import gather, measure_together
from benchmarks.facts import build_facts
from benchmarks.own_site import BIN, create_site_about, environment_of
from benchmarks.table import Line, Report, share
from kubefolio.facts.base import NOT_RECORDED
from kubefolio.facts.factset import FactSet


def measure_dependencies(report: Report, folder: Path, rounds: int) -> None:
    """Compare the build with that of the same cluster without connections, sync waves and scheduling rules."""
    facts = build_facts(LARGE)
    full = _create_site(facts, folder / "with")
    bare = _create_site(_strip(facts), folder / "without")
    command: list[str | Path] = [BIN / "kubefolio", "build"]
    runs = [measure_together(command, (full, bare), environment_of(folder)) for _ in range(rounds)]
    with_them, without = map(gather, zip(*runs, strict=True))

    edges = len(json.loads((full / "site/facts.json").read_bytes())["dependencies"])
    if edges < LARGE:
        raise SystemExit(f"the benchmark's cluster has only {edges} dependencies")
    if "What would help" not in (full / "site/dependencies/index.html").read_text("utf-8"):
        raise SystemExit("the benchmark's cluster gets no advice")
    report.table(
        f"Building {LARGE} applications, both at once on one core",
        [(f"With {edges} dependencies, node failures and advice", with_them, without), ("Without", without, None)],
    )
    added = "Dependencies, node failures and advice add to the build"
    page_kb = (full / "site/dependencies/index.html").stat().st_size / 1000
    report.hold(
        share(f"{added}: CPU", 15, with_them.cpu_s - without.cpu_s, without.cpu_s),
        share(f"{added}: memory", 15, with_them.memory_mb - without.memory_mb, without.memory_mb),
        Line("Page of dependencies and node failures", 150, page_kb, "kB"),
    )


def _strip(facts: FactSet) -> FactSet:
    pods = tuple(replace(pod, rules=None) for pod in facts.pods.known)
    nodes = tuple(replace(node, rules=None) for node in facts.nodes.known)
    deployments = tuple(replace(workload, connections=NOT_RECORDED) for workload in facts.deployments.known)
    cron_jobs = tuple(replace(workload, connections=NOT_RECORDED) for workload in facts.cron_jobs.known)
    applications = tuple(replace(application, sync_wave=0) for application in facts.argocd_applications.known)
    return replace(
        facts,
        argocd_applications=replace(facts.argocd_applications, value=applications),
        pods=replace(facts.pods, value=pods),
        nodes=replace(facts.nodes, value=nodes),
        deployments=replace(facts.deployments, value=deployments),
        cron_jobs=replace(facts.cron_jobs, value=cron_jobs),
    )


def _create_site(facts: FactSet, folder: Path) -> Path:
    """Create a site that shows its weak points."""
    folder.mkdir()
    site = create_site_about(facts, folder)
    config = site / "mkdocs.yml"  # sites of one name would replace each other's cache
    config.write_text(config.read_text("utf-8").replace("Benchmark", f"Benchmark {folder.name}", 1), "utf-8")
    with (site / "public.yml").open("a", encoding="utf-8") as decisions:
        decisions.write("gaps: publish\n")
    return site
