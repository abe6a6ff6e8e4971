"""Every Kubernetes number on the site matches kubectl."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import pytest

from examples.homelab.record import Stage, without_endpoint
from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, readings
from kubefolio.integrations import KINDS
from kubefolio.measures import Measurement, measure_all
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.real.kubectl_counts import Listed, Obj, count_all, list_with_kubectl
from tests.scenarios import scenario

NUMBERS = [
    name
    for name, one in measure_all(scenario("healthy")).items()
    if one.measure.unit not in ("text", "days")
    and not name.startswith(("delivery.", "failure."))
    and not name.startswith("dependencies.")
    and not name.startswith(("backups.", "databases.", "restores."))  # of a window, or of each volume's last copy
    and name not in ("storage.backed_up", "storage.off_cluster")  # verdicts, which kubectl has no count of
    and {origin.source for origin in one.origins} == {"kubernetes"}
]


def odd(api_version: str, kind: str, **fields: Any) -> Obj:  # any manifest
    meta = {"namespace": "default", "name": f"odd-{kind.lower()}", "labels": fields.pop("labels", {})}
    return {"apiVersion": api_version, "kind": kind, "metadata": meta, **fields}


def odd_pod(name: str, phase: str, cpu: str, memory: str, **spec: Any) -> Obj:  # any spec
    asking = {"image": "a", "resources": {"requests": {"cpu": cpu, "memory": memory}}}
    containers = [{"name": "one", **asking}, {"name": "two", "image": "a"}]
    pod = odd("v1", "Pod", spec={"containers": containers, "initContainers": [{"name": "first", **asking}], **spec})
    pod["metadata"]["name"] = name
    return pod | {"status": {"phase": phase}}


NODE_INFO = (
    *("machineID", "systemUUID", "bootID", "kernelVersion", "osImage"),
    *("containerRuntimeVersion", "kubeletVersion", "kubeProxyVersion", "operatingSystem", "architecture"),
)
NOTHING_SAID = {"project": "default", "destination": {}, "source": {"repoURL": "https://git.example/a", "path": "a"}}
POLICY = {"podSelector": {}, "policyTypes": ["Ingress"]}
BACKEND = {"service": {"name": "a", "port": {"number": 80}}}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "5G"}}}
SELECTING = {"selector": {"matchLabels": {"a": "b"}}}
TEMPLATE = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "one", "image": "a"}]}}

ODD_ONES = [
    odd_pod("waits", "Pending", "7", "1G"),
    odd_pod("failed", "Failed", "7", "1G", nodeName="odd-node"),
    odd_pod("runs", "Running", "1500m", "300M", nodeName="odd-node"),
    odd(
        "v1",
        "Node",
        labels={"node-role.kubernetes.io/master": ""},
        spec={"unschedulable": True},
        status={
            "conditions": [{"type": "Ready", "status": "Unknown"}],
            "capacity": {"cpu": "3", "memory": "7Gi"},
            "allocatable": {"cpu": "2500m", "memory": "6500000k"},
            "nodeInfo": dict.fromkeys(NODE_INFO, "") | {"osImage": "Talos (v1.13.4)"},
        },
    ),
    odd("apps/v1", "Deployment", spec={**SELECTING, "template": TEMPLATE}),
    odd("v1", "PersistentVolumeClaim", spec=CLAIM, status={"phase": "Pending"}),
    odd("networking.k8s.io/v1", "Ingress", spec={"defaultBackend": BACKEND}),
    odd("networking.k8s.io/v1", "NetworkPolicy", spec=POLICY),
    odd("argoproj.io/v1alpha1", "Application", spec=NOTHING_SAID),
]
"""Edge cases that the example lacks: nothing ready or bound, no host or status, unusual units."""


@dataclass(frozen=True)
class World:
    """The same server, as read by kubefolio and by kubectl."""

    facts: FactSet
    measured: dict[str, Measurement]
    listed: Listed


@pytest.fixture(scope="module", name="world")
def _world(stage: Stage) -> World:
    stage.server.create_many(ODD_ONES)
    settings = KubernetesSettings(kubeconfig=str(stage.server.kubeconfig), page_size=50)
    facts = read_live(Settings(sources=SourcesSettings(kubernetes=settings)), stage.now)
    return World(facts, measure_all(facts), list_with_kubectl(stage.server))


@pytest.fixture(scope="module", name="counted")
def _counted(world: World) -> dict[str, float]:
    return count_all(world.listed)


@pytest.mark.parametrize("name", [name for name in NUMBERS if name not in ("cpu.used", "memory.used")])
def test_kubectl_and_the_site_agree(name: str, world: World, counted: dict[str, float]) -> None:
    assert world.measured[name].value == pytest.approx(counted[name], rel=1e-12)


def test_the_example_has_objects_to_count(counted: dict[str, float]) -> None:
    assert [name for name, number in counted.items() if not number] == ["etcd.failures_tolerated"]
    assert (counted["nodes.total"], counted["nodes.ready"]) == (4, 3)
    assert counted["workloads.available"] < counted["workloads.total"]


@pytest.mark.parametrize("name", ["cpu.used", "memory.used"])
def test_usage_is_missing_without_metrics_server(name: str, world: World) -> None:
    value = world.measured[name].value
    assert isinstance(value, Missing)
    assert (value.missing, value.cause) == ("the cluster does not serve nodes (metrics.k8s.io)", "absent")


def test_the_clusters_age_is_that_of_kube_system(world: World) -> None:
    (born,) = [
        n["metadata"]["creationTimestamp"]
        for n in world.listed.of("namespaces")
        if n["metadata"]["name"] == "kube-system"
    ]
    assert world.facts.observed_at
    days = (world.facts.observed_at - datetime.fromisoformat(born)).total_seconds() / 86400
    assert world.measured["cluster.age"].value == pytest.approx(days)


def test_the_version_matches_kubectl(world: World, stage) -> None:
    versions = json.loads(stage.server.kubectl("version", "--output=json"))
    assert world.measured["cluster.version"].value == versions["serverVersion"]["gitVersion"]
    kubelets = {node["status"]["nodeInfo"]["kubeletVersion"] for node in world.listed.of("nodes")} - {""}
    assert kubelets == {world.measured["nodes.kubelet"].value}


@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.field)
def test_every_count_matches_kubectl(kind: Any, world: World) -> None:  # any kind
    value = getattr(world.facts, kind.field).value
    served = [f"{kind.resource}.{group}".rstrip(".") for group in kind.groups]
    if any(resource in world.listed.items for resource in served) and kind.keep is not list:  # only its failures
        assert len(value) <= len(world.listed.of(*served))
    elif any(resource in world.listed.items for resource in served):
        assert len(value) == len(world.listed.of(*served))
    else:
        assert value.cause == "absent"


@pytest.mark.parametrize("output", ["yaml", "json"])
def test_the_output_of_kubectl_gives_the_same_facts_as_the_server(world: World, stage, tmp_path, output) -> None:
    kinds = ",".join(world.listed.items)
    printed = stage.server.kubectl("get", kinds, "-A", "--show-managed-fields", "-o", output)
    (tmp_path / f"objects.{output}").write_text(printed)
    (tmp_path / f"version.{output}").write_text(stage.server.kubectl("version", "-o", output))
    dumped = read_live(Settings(sources=SourcesSettings(kubernetes=KubernetesSettings(dump=str(tmp_path)))), stage.now)
    complete = {field: reading.value for field, reading in readings(dumped) if not reading.gap()}
    assert complete.keys() >= {"version", "nodes", "pods", "deployments", "ingresses", "volume_claims"}
    assert complete.pop("version") == without_endpoint(world.facts.version).value  # a dump doesn't name its server
    assert [field for field in complete if complete[field] != getattr(world.facts, field).value] == []
