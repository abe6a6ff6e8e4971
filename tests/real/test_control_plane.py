"""The servers of the tests themselves: pinned programs, generated CRDs, and a cluster with controllers."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tests.comparisons import read_upstream_crds
from tests.real.servers import pinned
from tests.real.servers.control_plane import build_node
from tests.real.servers.definitions import build_crds
from tests.real.servers.faults import Answer, reply
from tests.real.servers.process import wait_until
from tests.real.servers.programs import REPOSITORY

DATABASE = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      nodeSelector: {kubernetes.io/hostname: spare}
      containers: [{name: main, image: "postgres:18"}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


def build_pod(name, image, *, init_image="setup", restart="Always"):
    """Return a pod with one init container."""
    spec = {
        "restartPolicy": restart,
        "initContainers": [{"name": "setup", "image": init_image}],
        "containers": [{"name": "main", "image": image}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}


def test_kubectl_sees_pods_fare_as_their_images_say(control_plane):
    expected = {
        "1/1 Running": build_pod("a", "web"),
        "0/1 Running": build_pod("b", "slow"),
        "0/1 ImagePullBackOff": build_pod("c", "missing"),
        "0/1 CrashLoopBackOff": build_pod("d", "crash"),
        "0/1 Init:CrashLoopBackOff": build_pod("e", "web", init_image="crash"),
        "0/1 Init:0/1": build_pod("f", "web", init_image="endless"),
        "0/1 Completed": build_pod("g", "report", restart="Never"),
        "0/1 Error": build_pod("h", "crash", restart="Never"),
    }
    control_plane.apply(expected.values(), "fates")
    wait_until(lambda: all("startTime" in pod["status"] for pod in control_plane.pods("fates")), "all pods started")
    table = control_plane.server.kubectl("get", "pods", "--namespace=fates", "--no-headers")
    control_plane.server.raw("DELETE", "/api/v1/namespaces/fates/pods")
    assert [" ".join(row.split()[1:3]) for row in table.splitlines()] == list(expected)


@pytest.mark.nightly
def test_a_workload_fails_and_recovers_with_its_node(control_plane):
    path = "/apis/apps/v1/namespaces/failing/statefulsets/database"

    def count_ready():
        return control_plane.server.get(path)["status"].get("readyReplicas", 0)

    with control_plane.extra_node(build_node("spare")):
        control_plane.apply(DATABASE, "failing")
        control_plane.wait_for_rollout("failing", "statefulset/database")
        with control_plane.failed_node("spare"):
            wait_until(lambda: count_ready() == 0, "the replica is lost")
        control_plane.wait_for_rollout("failing", "statefulset/database")
        assert count_ready() == 1
        control_plane.server.kubectl("delete", "namespace", "failing")


@pytest.mark.comparison
def test_generated_definitions_have_the_name_and_scope_of_the_real_ones():
    def describe(definitions):
        specs = [definition["spec"] for definition in definitions]
        return {(spec["group"], spec["names"]["kind"]): (spec["names"]["plural"], spec["scope"]) for spec in specs}

    ours = describe(build_crds())
    theirs = describe(read_upstream_crds())
    in_both = ours.keys() & theirs.keys()
    assert len(in_both) > 20
    assert [kind for kind in in_both if ours[kind] != theirs[kind]] == []


@pytest.mark.parametrize(("status", "complaint"), [(200, "pinned hash"), (404, "Can't download")])
def test_a_wrong_download_leaves_nothing_in_the_cache(status, complaint, start_faulty_http, tmp_path):
    pytest.importorskip("rattler", reason="programs are only pinned for Linux")
    mirror = start_faulty_http()
    mirror.faults.set("/linux-64/", reply(Answer(status, b"something else")))
    with pytest.raises(pinned.DownloadError, match=complaint):
        pinned.install(pinned.PACKAGES[0], cache=tmp_path, channel=f"{mirror.url}/conda-forge")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.skipif(not pinned.list_packages(), reason="programs are only pinned for Linux")
@pytest.mark.parametrize(("required", "exit_code"), [("", 0), ("1", 1)])
def test_a_failed_download_only_stops_a_run_that_requires_servers(required, exit_code, start_faulty_http, tmp_path):
    mirror = start_faulty_http()
    mirror.faults.set("/linux-64/", reply(Answer(404)))
    variables = {
        "CI": "true",
        "KUBEFOLIO_REQUIRE_SERVERS": required,
        "XDG_CACHE_HOME": str(tmp_path),
        "CONDA_FORGE_URL": f"{mirror.url}/conda-forge",
    }
    command = [sys.executable, "-m", pinned.__name__]
    done = subprocess.run(command, cwd=REPOSITORY, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == exit_code
    assert "Can't download kubernetes-server" in done.stderr
    assert ("Tests that find no traefik are skipped" in done.stderr) == (not required)
