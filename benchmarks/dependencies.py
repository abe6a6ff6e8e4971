"""What dependencies, node failures and advice add to a build of 1,000 applications on 100 nodes."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

from msgspec.structs import replace

from benchmarks.building import LARGE
from benchmarks.costs import gather, measure_together
from benchmarks.facts import add_usage, read_objects
from benchmarks.own_site import BIN, create_site_about, environment_of
from benchmarks.table import Line, Report, share
from benchmarks.world import SINCE, Object, build_world, name_of
from kubefolio.facts.base import NOT_RECORDED
from kubefolio.facts.factset import FactSet

NODES = 100
SHARED = 20
"""Each application uses one of the first few, and its neighbour."""
_WEAK_EVERY = 5
"""One in so many applications has a single pod with a Longhorn volume, and stays down without its node."""


def measure_dependencies(report: Report, folder: Path, rounds: int) -> None:
    """Compare the build with that of the same cluster without connections, sync waves and scheduling rules."""
    facts = add_usage(read_objects(_weaken(_connect(build_world(LARGE, NODES)))), LARGE)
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
        f"Building {LARGE} applications on {NODES} nodes, both at once on one core",
        [(f"With {edges} dependencies, node failures and advice", with_them, without), ("Without", without, None)],
    )
    added = "Dependencies, node failures and advice add to the build"
    page_kb = (full / "site/dependencies/index.html").stat().st_size / 1000
    report.hold(
        share(f"{added}: CPU", 15, with_them.cpu_s - without.cpu_s, without.cpu_s),
        share(f"{added}: memory", 15, with_them.memory_mb - without.memory_mb, without.memory_mb),
        Line("Page of dependencies and node failures", 150, page_kb, "kB"),
    )


def _connect(world: Iterator[Object]) -> Iterator[Object]:
    number = 0
    for item in world:
        if item["kind"] == "Deployment":
            settings = item["spec"]["template"]["spec"]["containers"][0]["env"]
            for key, used in (("SHARED_URL", number % SHARED), ("NEIGHBOUR_URL", (number + 1) % LARGE)):
                settings.append({"name": key, "value": f"http://{name_of(used)}.{name_of(used)}.svc"})
            number += 1
        yield item


def _weaken(world: Iterator[Object]) -> Iterator[Object]:
    weak = {name_of(number): number // _WEAK_EVERY for number in range(0, LARGE, _WEAK_EVERY)}
    for item in world:
        name = item["metadata"].get("namespace")
        if name not in weak:
            yield item
        elif item["kind"] == "Deployment":
            yield item | {"spec": item["spec"] | {"replicas": 1}, "status": dict.fromkeys(item["status"], 1)}
        elif item["kind"] != "Pod":
            yield item
        elif item["metadata"]["name"].endswith("-00000"):
            nodes = [f"node-{(weak[name] + offset) % NODES:03}" for offset in range(2)]
            item["spec"] |= {"nodeName": nodes[0], "volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]}
            yield item
            yield from _build_volume(name, nodes)


def _build_volume(name: str, nodes: list[str]) -> Iterator[Object]:
    claim = {"volumeName": name, "accessModes": ["ReadWriteOnce"]}
    volume = {"csi": {"driver": "driver.longhorn.io"}}
    yield _build("v1", "PersistentVolumeClaim", name, "data", claim)
    yield _build("v1", "PersistentVolume", "", name, volume)
    for node in nodes:
        replica = {"volumeName": name, "nodeID": node, "healthyAt": SINCE}
        yield _build("longhorn.io/v1beta2", "Replica", "longhorn-system", f"{name}-r-{nodes.index(node)}", replica)


def _build(version: str, kind: str, namespace: str, name: str, spec: Object) -> Object:
    return {"apiVersion": version, "kind": kind, "metadata": {"namespace": namespace, "name": name}, "spec": spec}


def _strip(facts: FactSet) -> FactSet:
    pods = tuple(replace(pod, rules=None) for pod in facts.pods.known)
    nodes = tuple(replace(node, rules=None) for node in facts.nodes.known)
    deployments = tuple(replace(workload, connections=NOT_RECORDED) for workload in facts.deployments.known)
    applications = tuple(replace(application, sync_wave=0) for application in facts.argocd_applications.known)
    return replace(
        facts,
        argocd_applications=replace(facts.argocd_applications, value=applications),
        pods=replace(facts.pods, value=pods),
        nodes=replace(facts.nodes, value=nodes),
        deployments=replace(facts.deployments, value=deployments),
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
