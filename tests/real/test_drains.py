"""What `init` writes for Talos, while real controllers drain its nodes and give one up. No volume is attached."""

import json
import sys
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4

import pytest

from tests.cli.writers.test_fitting_in import storage
from tests.cli.writers.test_values import ROUTE
from tests.model.manifests import thing
from tests.real.servers.control_plane import NODES, running_control_plane
from tests.real.servers.definitions import build_crds
from tests.real.servers.kubelets import read_readiness
from tests.real.servers.process import wait_until
from tests.real.test_init_deploy import Computer

pytestmark = [pytest.mark.nightly, pytest.mark.timeout(900)]

NAME = "portfolio"
TALOS_ADMISSION = """
apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: PodSecurity
    configuration:
      apiVersion: pod-security.admission.config.k8s.io/v1
      kind: PodSecurityConfiguration
      defaults: {enforce: baseline, audit: restricted, warn: restricted}
      exemptions: {namespaces: [kube-system]}
"""


@pytest.fixture
def plane(tmp_path):
    """Return a cluster whose scheduler never tries a pod again just because it has waited."""
    admission = tmp_path / "admission.yaml"
    admission.write_text(TALOS_ADMISSION)
    options = [f"--admission-control-config-file={admission}"]
    folder = tmp_path / "plane"
    with running_control_plane(folder, crds=build_crds(), node_grace_s=30, retry_s=3600, options=options) as running:
        for name in NODES:
            system = {"nodeInfo": {"osImage": "Talos (v1.11.0)"}}
            running.server.patch(f"/api/v1/nodes/{name}/status", {"status": system})
        running.apply([thing("traefik.io/v1alpha1", "IngressRoute", "default/web", ROUTE)])
        yield running


def kubectl(plane, line):
    return plane.server.kubectl(f"--namespace={NAME}", *line.split())


def install(plane, home, storage_class):
    """Deploy a new site without an edit, and return what `init` said."""
    plane.apply([storage_class])
    computer = Computer(home, Path(sys.executable).with_name("kubefolio"))
    options = ("--name=Ann", "--deploy=argocd", "--address=me.example.net", "--from=-")
    said = computer.run(home, "kubefolio", "init", *options, KUBECONFIG=str(plane.server.kubeconfig))
    site = home / NAME
    place = (f"--namespace={NAME}", "--create-namespace")
    plane.helm("install", NAME, site / "vendor/kubefolio", f"--values={site}/deploy/values.yaml", *place)
    plane.wait_for_rollout(NAME, f"deployment/{NAME}")
    return said


def find_serving_nodes(plane):
    staying = [pod for pod in plane.pods(NAME) if "deletionTimestamp" not in pod["metadata"]]
    return {pod["spec"]["nodeName"] for pod in staying if read_readiness(pod) == "True"}


def roll_out(plane):
    """Replace the pods. `rollout restart` would refuse to do that twice in a second."""
    kubectl(plane, f"set env deployment/{NAME} ROLLOUT={uuid4()} --warnings-as-errors")
    plane.wait_for_rollout(NAME, f"deployment/{NAME}")


@contextmanager
def staying_online(plane):
    """Check that the Service had a ready endpoint after every change during the block."""
    path = f"/apis/discovery.k8s.io/v1/namespaces/{NAME}/endpointslices"
    wait_until(lambda: '"ready": true' in json.dumps(plane.server.get(path)), "an endpoint is ready")
    version = plane.server.get(path)["metadata"]["resourceVersion"]
    yield
    events = kubectl(plane, f"get --raw {path}?watch=true&resourceVersion={version}&timeoutSeconds=3").splitlines()
    assert events
    for event in map(json.loads, events):
        assert any(endpoint["conditions"]["ready"] for endpoint in event["object"]["endpoints"]), event


def drain_in_turn(plane):
    for name in NODES:
        kubectl(plane, f"drain {name} --delete-emptydir-data --timeout=100s")
        kubectl(plane, f"uncordon {name}")
    wait_until(lambda: len(find_serving_nodes(plane)) == 2, "two nodes serve")


def test_with_longhorn_the_site_stays_online_through_drains_and_a_death(plane, tmp_path):
    assert "one node" not in install(plane, tmp_path, storage("longhorn", numberOfReplicas="3"))
    with staying_online(plane):
        drain_in_turn(plane)
        roll_out(plane)
        dying, _ = find_serving_nodes(plane)
        with plane.failed_node(dying):
            others = set(NODES) - {dying}
            wait_until(lambda: find_serving_nodes(plane) == others, "the replica is replaced", timeout_s=200)


def test_on_two_workers_the_replicas_are_apart_after_drains_and_a_rollout(plane, tmp_path):
    kubectl(plane, f"taint node {NODES[0]} node-role.kubernetes.io/control-plane:NoSchedule")
    install(plane, tmp_path, storage("longhorn"))
    with staying_online(plane):
        drain_in_turn(plane)
        roll_out(plane)
    assert find_serving_nodes(plane) == set(NODES[1:])


def test_with_an_unshared_volume_a_rollout_stays_on_the_node_and_a_drain_leaves_it_at_once(plane, tmp_path):
    assert "runs on one node" in install(plane, tmp_path, storage("longhorn", migratable="true"))
    (first,) = find_serving_nodes(plane)
    with staying_online(plane):
        for _ in range(3):
            roll_out(plane)
            assert find_serving_nodes(plane) == {first}

    pod = plane.wait_for_pod(NAME, NAME)["metadata"]["name"]
    plane.server.patch(f"/api/v1/namespaces/{NAME}/pods/{pod}", {"metadata": {"finalizers": ["example.com/ending"]}})
    kubectl(plane, f"drain {first} --delete-emptydir-data --skip-wait-for-delete-timeout=1")
    wait_until(lambda: find_serving_nodes(plane) - {first}, "the new pod has a node while the old one is ending")
    roll_out(plane)
