"""The output of `kubectl get` as a source."""

import json
from datetime import UTC, datetime

import msgspec
import pytest
import yaml

from kubefolio.config.environment import apply_overrides, find_source
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.model.applications import applications
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.support.errors import SourceError
from tests.reports import add_texts, fail_at_problem


def build_object(api_version, kind, name, namespace="", **fields):
    metadata = {"name": name, "namespace": namespace, "resourceVersion": "7"}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def as_list(*items):
    return {"apiVersion": "v1", "items": list(items), "kind": "List"}


CONTAINER = {"name": "shop", "image": "acme/shop:1.27", "env": [{"name": "KEY", "value": "canary"}]}
SHOP = build_object("apps/v1", "Deployment", "shop", "shop", spec={"template": {"spec": {"containers": [CONTAINER]}}})
SECRET = build_object("v1", "Secret", "canary", "shop", stringData={"key": "canary"})
PRINTED = yaml.safe_dump(as_list(SHOP, SECRET))
FORMS = {
    "YAML": PRINTED.encode(),
    "saved by PowerShell": PRINTED.replace("\n", "\r\n").encode("utf-16"),
    "appended YAML": (PRINTED + PRINTED + yaml.safe_dump(as_list())).encode(),
    "documents": yaml.safe_dump_all([SECRET, SHOP]).encode(),
    "JSON": json.dumps(as_list(SHOP, SECRET), indent=4).encode(),
    "appended JSON": f"{json.dumps(as_list(SECRET), indent=4)}\n{json.dumps(SHOP, indent=4)}\n".encode(),
}


def read_dump(folder, content, report=fail_at_problem):
    (folder / "dump.yaml").write_bytes(content)
    settings = KubernetesSettings(dump=str(folder))
    return FactSet(**kubernetes.read(settings, datetime.now(UTC), lambda _: None, report))


@pytest.mark.parametrize("form", FORMS)
def test_a_dump_gives_its_applications_and_no_secrets(tmp_path, form):
    facts = read_dump(tmp_path, FORMS[form])
    assert [(shown.name, shown.version, shown.zone) for shown in applications(facts)] == [("shop", "1.27", "unknown")]
    assert b"canary" not in msgspec.json.encode(facts)
    assert find_source(str(tmp_path), {})[0] == find_source(str(tmp_path / "dump.yaml"), {})[0] == "dump"


def test_what_a_dump_lacks_is_not_known(tmp_path):
    definition = build_object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "certificates.cert-manager.io")
    facts = read_dump(tmp_path, json.dumps(as_list(SHOP, definition)).encode())
    assert facts.ingresses.value.cause == facts.certificates.value.cause == "not-dumped"
    assert facts.http_routes.value.cause == facts.admin_policies.value.cause == "absent"
    assert facts.deployments.gap("shop") is None
    assert facts.deployments.gap().missing == "the dump has only some namespaces"


def test_a_copied_dump_is_as_old_as_its_last_heartbeat(tmp_path):
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": "2025-03-01T12:00:00Z"}
    node = build_object("v1", "Node", "one", status={"conditions": [ready]})
    assert read_dump(tmp_path, json.dumps(node).encode()).observed_at == datetime(2025, 3, 1, 12, tzinfo=UTC)


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (PRINTED.removesuffix("kind: List\n"), "dump.yaml: the list is cut off"),
        ("apiVersion: v1\nitems: canary: [", "dump.yaml:2: it isn't valid YAML"),
        ('{"apiVersion": "canary', "dump.yaml: it isn't valid JSON"),
        ("items: [{a: &a canary, b: *a}]", "it has YAML anchors"),
        (yaml.safe_dump(SECRET), "has no objects that kubefolio reads"),
    ],
)
def test_a_damaged_dump_fails_with_one_line(tmp_path, content, problem):
    warnings = []
    assert read_dump(tmp_path, content.encode(), add_texts(warnings)).deployments.value.cause == "failed"
    [warning] = warnings
    assert problem in warning
    assert "canary" not in warning


def test_manifests_and_snapshots_are_not_dumps(tmp_path):
    (tmp_path / "shop.yaml").write_text(PRINTED.replace("resourceVersion", "generation"))
    write_snapshot(FactSet(), tmp_path / "facts.json")
    assert find_source(str(tmp_path), {})[0] == "gitops"
    assert find_source(str(tmp_path / "facts.json"), {})[0] == "snapshot"


def test_a_dump_and_a_context_replace_each_other(tmp_path):
    (tmp_path / "dump.yaml").write_text(PRINTED)
    dumped = apply_overrides({"sources": {"kubernetes": "homelab"}}, {"sources": [str(tmp_path)]})
    assert dumped["sources"] == {"kubernetes": {"context": None, "dump": str(tmp_path)}}
    assert apply_overrides(dumped, {"sources": ["-"]})["sources"] == {"kubernetes": {"context": None}}


def test_the_current_context_never_stands_in_for_a_dump(tmp_path):
    with pytest.raises(SourceError, match="is a dump"):
        connect(KubernetesSettings(dump=str(tmp_path), kubeconfig=str(tmp_path / "none")))


def unversioned(kind, **fields):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"}, **fields}


RUNNING = unversioned("Pod", status={"phase": "Running"})
SERVICES = [unversioned("Service", status={"loadBalancer": {}})] * 2
FOLDERS = {
    "Node": ("dump", unversioned("Node", status={"capacity": {"cpu": "2"}}), *SERVICES),
    "uid": ("dump", unversioned("Service", metadata={"name": "a", "uid": "0a1b"})),
    "status": ("dump", RUNNING),
    "empty status": ("gitops", *SERVICES),
    "one pasted object": ("gitops", RUNNING, *SERVICES),
    "labels for a Node": ("gitops", unversioned("Node", status={})),
    "uid of another object": ("gitops", unversioned("PersistentVolume", spec={"claimRef": {"uid": "0a1b"}})),
    "published CRD": ("gitops", unversioned("CustomResourceDefinition", status={"storedVersions": ["v1"]})),
    "schema": ("gitops", unversioned("CustomResourceDefinition", spec={"resourceVersion": {"type": "string"}})),
}


@pytest.mark.parametrize("write", [json.dumps, yaml.safe_dump])
@pytest.mark.parametrize("name", FOLDERS)
def test_a_folder_is_a_dump_if_a_server_wrote_its_objects(tmp_path, name, write):
    expected, *objects = FOLDERS[name]
    without_anchors = json.loads(json.dumps(as_list(*objects)))
    (tmp_path / "all.yaml").write_text(write(without_anchors))
    assert find_source(str(tmp_path), {})[0] == expected


@pytest.mark.parametrize("name", ["uid", "status", "published CRD"])
def test_empty_lists_do_not_decide_what_a_folder_is(tmp_path, name):
    expected, *objects = FOLDERS[name]
    (tmp_path / "all.json").write_text(json.dumps(as_list(*objects)))
    for resource in ("ingresses", "jobs"):
        (tmp_path / f"{resource}.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": []}))
    assert find_source(str(tmp_path), {})[0] == expected


@pytest.mark.parametrize("name", ["uid", "status", "empty status", "published CRD"])
def test_a_file_too_large_to_sample_is_judged_by_its_beginning(tmp_path, name):
    expected, *objects = FOLDERS[name]
    beginning = json.dumps(as_list(*objects)).removesuffix('], "kind": "List"}')
    (tmp_path / "all.json").write_text(beginning + ",{}" * 1_100_000 + '], "kind": "List"}')
    assert find_source(str(tmp_path), {})[0] == expected


@pytest.mark.parametrize("marker", [".git", "kustomization.yaml", "Chart.yaml"])
def test_a_status_does_not_make_a_repository_a_dump(tmp_path, marker):
    (tmp_path / "pod.yaml").write_text(yaml.safe_dump(RUNNING))
    (tmp_path / marker).touch()
    assert find_source(str(tmp_path), {})[0] == "gitops"


@pytest.mark.parametrize(("manifests", "expected"), [(1, "dump"), (2, "gitops")])
def test_a_node_decides_only_a_tie_with_manifests(tmp_path, manifests, expected):
    node = unversioned("Node", status={"nodeInfo": {"kubeletVersion": "v1.34.0"}})
    (tmp_path / "nodes.json").write_text(json.dumps(node))
    for number in range(manifests):
        (tmp_path / f"{number}.json").write_text(json.dumps(unversioned("Service")))
    assert find_source(str(tmp_path), {})[0] == expected


@pytest.mark.parametrize("is_raw", [False, True])
def test_a_dump_gives_the_usage_of_nodes_and_pods(tmp_path, is_raw):
    usage = {"cpu": "500000000n", "memory": "2Ki"}
    node = build_object("metrics.k8s.io/v1beta1", "NodeMetrics", "w1", usage=usage)
    pod = build_object("metrics.k8s.io/v1beta1", "PodMetrics", "shop", "shop", containers=[{"usage": usage}])
    lists = [as_list(node, pod)]
    if is_raw:
        lists = [
            {"kind": f"{item.pop('kind')}List", "apiVersion": item.pop("apiVersion"), "items": [item]}
            for item in (node, pod)
        ]
    facts = read_dump(tmp_path, "\n".join(map(json.dumps, lists)).encode())
    for reading in (facts.node_usage, facts.pod_usage):
        assert [(used.cpu_cores, used.memory_bytes) for used in reading.known] == [(0.5, 2048)]
