"""What the objects of one named kind add to a private snapshot, compared with kubectl's table of them."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Any

import yaml

from benchmarks.costs import alternate, measure
from benchmarks.figures import Figure
from benchmarks.own_site import BIN
from benchmarks.table import Comparison, Report
from kubefolio.facts.named_kinds import Counts
from kubefolio.facts.snapshot import read_snapshot
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.definitions import build_crd

OBJECTS = 10_000
_NAMESPACES = 100
_GROUP = "queues.example.org"
_KIND = f"topics.{_GROUP}"
_COLUMNS = (
    ("Cluster", "string", ".metadata.labels.cluster"),
    ("Partitions", "integer", ".spec.partitions"),
    ("Address", "string", ".status.address"),
    ("Ready", "string", '.status.conditions[?(@.type=="Ready")].status'),
    ("Age", "date", ".metadata.creationTimestamp"),
)


def measure_named_kind(report: Report, folder: Path, objects: int, rounds: int) -> None:
    """Save a snapshot of a real API server with and without the option `kinds`, and run `kubectl get -A`."""
    with running_apiserver(folder / "apiserver", audit=False, crds=[_define_kind()]) as server:
        names = [f"team-{number}" for number in range(_NAMESPACES)]
        server.create_many({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names)
        server.create_many(_build_topic(number, names[number % _NAMESPACES]) for number in range(objects))
        env = {"KUBECONFIG": str(server.kubeconfig), "XDG_CACHE_HOME": str(folder / "cache")}
        snapshot: list[str | Path] = [BIN / "kubefolio", "snapshot", "--private"]
        commands = [
            partial(measure, [server.kubectl_program, "get", _KIND, "-A"], folder, env),
            partial(measure, snapshot, _write_site(folder / "plain", []), env),
            partial(measure, snapshot, _write_site(folder / "named", [_KIND]), env),
        ]
        alternate(commands, 1)  # fills the caches of Python and kubectl
        theirs, plain, named = alternate(commands, rounds)
    (kind,) = read_snapshot(folder / "named" / "private.json").named_kinds
    if kind.counts.value != (Counts(objects, objects, objects - objects // 10),):
        raise SystemExit(f"the snapshot doesn't have {objects} objects of {_KIND}: {kind.counts.value}")
    report.table(
        f"Reading {objects:,} objects of a named kind",
        [
            ("`kubectl get … -A`", theirs, None),
            ("`kubefolio snapshot --private`", plain, None),
            ("The same with `kinds`", named, plain),
        ],
    )
    what = f"Add {objects:,} objects of a named kind"
    report.compare(
        Comparison(f"{what}: CPU", "kubectl", 100, _subtract(named.cpu_s, plain.cpu_s), theirs.cpu_s),
        Comparison(
            f"{what}: memory", "kubectl", 100, _subtract(named.memory_mb, plain.memory_mb), theirs.memory_mb, "MB"
        ),
    )


def _subtract(larger: Figure, smaller: Figure) -> Figure:
    return Figure(tuple(one - other for one, other in zip(larger.values, smaller.values, strict=True)))


def _write_site(folder: Path, kinds: list[str]) -> Path:
    folder.mkdir()
    options = {"sources": {"kubernetes": "-"}, "kinds": kinds}
    (folder / "mkdocs.yml").write_text(
        yaml.safe_dump({"site_name": "Topics", "plugins": [{"kubefolio": options}]}), "utf-8"
    )
    return folder


def _define_kind() -> dict[str, Any]:
    definition = build_crd(_GROUP, "Topic", ["v1"], scope="Namespaced")
    (version,) = definition["spec"]["versions"]
    version["subresources"] = {}  # so one request stores an object with its status
    version["additionalPrinterColumns"] = [
        {"name": name, "type": form, "jsonPath": path} for name, form, path in _COLUMNS
    ]
    return definition


def _build_topic(number: int, namespace: str) -> dict[str, Any]:
    name = f"topic-{number:05}"
    labels = {"cluster": "main", "app.kubernetes.io/instance": namespace, "app.kubernetes.io/managed-by": "Helm"}
    annotations = {"argocd.argoproj.io/tracking-id": f"{namespace}:{_GROUP}/Topic:{namespace}/{name}"}
    ready = {"type": "Ready", "status": "True" if number % 10 else "False", "reason": "Reconciled"}
    ready |= {"message": "The brokers have the topic's configuration", "lastTransitionTime": "2026-03-01T09:00:00Z"}
    return {
        "apiVersion": f"{_GROUP}/v1",
        "kind": "Topic",
        "metadata": {"name": name, "namespace": namespace, "labels": labels, "annotations": annotations},
        "spec": {"partitions": 1 + number % 12, "replicas": 3, "config": {"retention.ms": 604_800_000}},
        "status": {"address": f"kafka://main.{namespace}.svc:9092/{name}", "conditions": [ready]},
    }
