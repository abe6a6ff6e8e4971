"""A site that's built in the cluster sees its own pods start. Its visitors and its history don't."""

import json
from datetime import timedelta

import pytest
from click.testing import CliRunner

from benchmarks.facts import NOW, read_objects
from kubefolio.cli import main
from kubefolio.collect.reading.own_pods import finish_own_start
from kubefolio.model.status.workload_health import judge_replicas
from kubefolio.publish.record import read_record
from tests.model.manifests import deployment, thing

CONFIG = """
site_name: x
theme: {name: material, font: false}
plugins: [kubefolio: {sources: {kubernetes: {dump: cluster.json}}}]
"""


@pytest.fixture(autouse=True)
def _in_a_pod(monkeypatch):
    monkeypatch.setenv("HOSTNAME", "site-new-own")


def pod(name, *, ready=True, minutes=1, kind="ReplicaSet", waiting="", **metadata):
    owner = {"kind": kind, "name": name.rpartition("-")[0], "controller": True}
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
    if waiting:
        status["containerStatuses"] = [{"name": "main", "state": {"waiting": {"reason": waiting}}}]
    metadata |= {"ownerReferences": [owner], "creationTimestamp": (NOW - timedelta(minutes=minutes)).isoformat()}
    spec = {"containers": [{"name": "main", "image": "example/app:1.0"}]}
    return thing("v1", "Pod", f"web/{name}", spec, status=status, **metadata)


def site(ready, desired=1, reason="ReplicaSetUpdated"):
    manifest = deployment("web/site", ready=ready)
    manifest["spec"]["replicas"] = desired
    conditions = [{"type": "Progressing", "reason": reason}]
    manifest["status"] |= {"observedGeneration": 1, "availableReplicas": ready, "conditions": conditions}
    return manifest


def application(health, *deployments):
    resources = [{"group": "apps", "kind": "Deployment", "namespace": "web", "name": name} for name in deployments]
    spec = {"destination": {"server": "https://kubernetes.default.svc", "namespace": "web"}}
    status = {"health": {"status": health}, "sync": {"status": "Synced"}, "resources": resources}
    return thing("argoproj.io/v1alpha1", "Application", "argocd/site", spec, status=status)


OWN = pod("site-new-own")
UNREADY = pod("site-new-own", ready=False)
OLD = pod("site-old-first", minutes=60)
DONE = "NewReplicaSetAvailable"
TOO_LATE = "ProgressDeadlineExceeded"


@pytest.mark.parametrize(
    "objects",
    [
        [OWN, site(1, reason=DONE), application("Healthy", "site")],
        [pod("site-new-own", ready=False, kind="Job")],
        [pod("site-new-own", minutes=60), pod("site-new-second", ready=False, minutes=60), site(1, 2)],
        [OWN, pod("shop-new-first", ready=False)],
        [pod("site-new-second", ready=False)],
        [OWN, site(1, reason="ReplicaSetCreateError")],
        [OWN, site(1, reason=DONE), application("Degraded", "site")],
        [OWN, site(1, reason=DONE), application("Progressing", "site", "shop")],
    ],
)
def test_only_the_start_of_the_sites_own_pods_counts(objects):
    assert finish_own_start(read_objects(objects), NOW) is None


@pytest.mark.parametrize(
    ("objects", "state", "ready"),
    [
        ([UNREADY, site(0)], "healthy", 1),
        ([pod("site-new-own", ready=False, waiting="ContainerCreating"), site(0)], "healthy", 1),
        ([pod("site-new-own", ready=False, minutes=60), site(0, reason=TOO_LATE)], "healthy", 1),
        ([OWN, site(0)], "healthy", 1),
        ([UNREADY, OLD, site(1)], "healthy", 1),
        ([OWN, pod("site-new-first", deletionTimestamp=NOW.isoformat()), site(1, reason=DONE)], "healthy", 1),
        ([UNREADY, pod("site-new-second", ready=False), site(0, 2)], "healthy", 2),
        ([UNREADY, pod("site-new-second", ready=False, minutes=4), site(0, 2)], "updating", 1),
        ([UNREADY, pod("site-new-second", ready=False, waiting="ImagePullBackOff"), site(0, 2)], "no-image", 1),
        ([OWN, pod("site-next-first", ready=False, waiting="CrashLoopBackOff"), site(1)], "crashing", 1),
    ],
)
def test_the_site_is_shown_as_it_is_when_served_and_real_trouble_stays(objects, state, ready):
    facts = finish_own_start(read_objects(objects), NOW)
    health = judge_replicas(facts.deployments.known[0], facts)
    assert (health.state, health.ready) == (state, ready)


@pytest.mark.parametrize(("reason", "health"), [("ReplicaSetUpdated", "Progressing"), (TOO_LATE, "Degraded")])
def test_argo_cd_only_waits_for_this_build(reason, health):
    facts = finish_own_start(read_objects([UNREADY, site(0, reason=reason), application(health, "site")]), NOW)
    assert facts.argocd_applications.known[0].health == "Healthy"


@pytest.mark.slow
def test_the_first_page_is_healthy_and_the_history_begins_when_the_own_pod_is_ready(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(CONFIG)
    starting = [UNREADY, site(0), application("Progressing", "site")]
    started = [OWN, site(1, reason=DONE), application("Healthy", "site")]
    shown = []
    for items in (starting, started):
        (tmp_path / "cluster.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        result = CliRunner().invoke(main, ["build", "--no-strict", "--into=www"])
        assert result.exit_code == 0, result.output
        assert read_record(tmp_path / "www/current").is_site_starting is (items is starting)
        assert (tmp_path / "history.jsonl").exists() is (items is started)
        measures = json.loads((tmp_path / "www/current/site/facts.json").read_text())["measures"]
        shown.append({measure["id"]: measure["value"] for measure in measures})
    assert shown[0]["applications.healthy"] == 1
    assert shown[0] == shown[1]
