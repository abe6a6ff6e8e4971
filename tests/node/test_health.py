"""Our verdicts on workloads whose status a real kubelet wrote. Each is judged in a state that the kubelet confirms."""

import json
import re
from dataclasses import dataclass, field

import pytest
import yaml

from kubefolio import api
from tests.node.busybox import BUSYBOX
from tests.node.cluster import run, wait_for
from tests.node.owner import KUBEFOLIO


@dataclass(frozen=True)
class Case:
    """A workload in a namespace of its own."""

    kind: str
    script: str
    sign: str
    """A pattern that the YAML of the workload's status, or of its pod's, matches once it's in the state to judge."""
    verdict: str
    """A pattern too: the kubelet's own reason alternates for a container that can't be run."""
    container: dict = field(default_factory=dict)
    pod: dict = field(default_factory=dict)
    spec: dict = field(default_factory=dict)


RESTARTED = "restartCount: [3-9]"
FOREVER = "sleep 9999"
SMALL = {"resources": {"limits": {"memory": "32Mi"}}}
NO_SECRET = {"envFrom": [{"secretRef": {"name": "absent"}}]}
NEVER_READY = {"readinessProbe": {"tcpSocket": {"port": 80}}}
FAILING_INIT = {"initContainers": [{"name": "migrate", "image": BUSYBOX, "command": ["false"]}]}
HANGING_INIT = {"initContainers": [{"name": "wait", "image": BUSYBOX}]}
SOON = {"progressDeadlineSeconds": 20}
CASES = {
    "steady": Case("Deployment", FOREVER, "readyReplicas: 1", "healthy"),
    "crashes": Case("Deployment", "exit 1", RESTARTED, "crashing"),
    "exits": Case("Deployment", "sleep 3", RESTARTED, "crashing"),
    "hungry": Case("Deployment", "tail /dev/zero", f"(?s)OOMKilled.*{RESTARTED}", "crashing", SMALL),
    "failing-init": Case("Deployment", FOREVER, RESTARTED, "crashing", pod=FAILING_INIT),
    "no-program": Case("Deployment", "", "reason: StartError", "cannot-start|crashing", {"command": ["/absent"]}),
    "no-secret": Case("Deployment", FOREVER, "CreateContainerConfigError", "cannot-start", NO_SECRET),
    "no-image": Case(
        "Deployment",
        FOREVER,
        "ErrImageNeverPull",
        "no-image",
        {"image": "localhost/absent", "imagePullPolicy": "Never"},
    ),
    "never-ready": Case("Deployment", FOREVER, "ProgressDeadlineExceeded", "update-failed", NEVER_READY, spec=SOON),
    "hanging-init": Case("Deployment", FOREVER, "ProgressDeadlineExceeded", "update-failed", {}, HANGING_INIT, SOON),
    "job-done": Case("Job", "true", "type: Complete", "completed"),
    "job-hungry": Case("Job", "tail /dev/zero", "type: Failed", "run-failed", SMALL),
    "job-endless": Case("Job", FOREVER, "phase: Running", "running"),
    "job-too-long": Case("Job", FOREVER, "type: Failed", "run-failed", spec={"activeDeadlineSeconds": 20}),
}


def build_manifests(name, case):
    container = {"name": "main", "image": BUSYBOX, "command": ["sh", "-c", case.script], **case.container}
    pod = {"containers": [container], "terminationGracePeriodSeconds": 1, **case.pod}
    spec = {"template": {"metadata": {"labels": {"app": name}}, "spec": pod}, **case.spec}
    if case.kind == "Job":
        version = "batch/v1"
        pod["restartPolicy"] = "Never"
        spec["backoffLimit"] = 0
    else:
        version = "apps/v1"
        spec["selector"] = {"matchLabels": {"app": name}}
    yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    yield {"apiVersion": version, "kind": case.kind, "metadata": {"name": name, "namespace": name}, "spec": spec}


@pytest.fixture(scope="module")
def verdicts(cluster):
    """Return each case's health, from the first snapshot that was taken right after its sign was seen."""
    manifests = [manifest for name, case in CASES.items() for manifest in build_manifests(name, case)]
    cluster.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(manifests))
    folder = cluster.folder / "health"
    folder.mkdir()
    states = {}

    def judge_those_with_their_sign():
        listing = cluster.kubectl("get", "deployments,jobs,pods", "--all-namespaces", "--output=json")
        due = set()
        for item in json.loads(listing)["items"]:
            name = item["metadata"]["namespace"]
            is_open = name in CASES and name not in states
            if is_open and re.search(CASES[name].sign, yaml.safe_dump(item["status"])):
                due.add(name)
        if due:
            run(*cluster.client, KUBEFOLIO, "snapshot", "-C", folder, "--from=-", "--private")
            for application in api.applications(api.read_snapshot(folder / "private.json")):
                if application.namespace in due:
                    states[application.namespace] = application.health_verdict.value.state
        return states.keys() == CASES.keys()

    wait_for(judge_those_with_their_sign, "each case has been judged")
    cluster.kubectl("delete", "namespace", "--wait=false", *CASES)
    return states


@pytest.mark.parametrize("name", CASES)
def test_a_real_workload_gets_the_right_health(verdicts, name):
    assert re.fullmatch(CASES[name].verdict, verdicts[name])
