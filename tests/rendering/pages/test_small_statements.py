"""Two places that show one fact agree."""

from dataclasses import replace

import pytest

from benchmarks.facts import read_objects
from kubefolio.measures.base import format_value
from kubefolio.rendering.components.tone import MarkedState, node_state
from kubefolio.rendering.components.usage import qualify
from tests.model.manifests import thing
from tests.model.running import judge, pod, workload
from tests.rendering.pages.rendered import read_texts
from tests.rendering.single_cluster import render
from tests.scenarios import SITE


def test_a_node_under_pressure_is_not_plainly_ready():
    status = {"conditions": [{"type": name, "status": "True"} for name in ("Ready", "DiskPressure")]}
    (node,) = read_objects([thing("v1", "Node", "/attic", status=status)]).nodes.known
    assert node_state(node) == MarkedState("DiskPressure", "warn")


def test_no_amount_is_both_a_lower_and_an_upper_bound():
    assert qualify(format_value(0.00001, "cores"), is_partial=True).split() == ["≥", "0"]


def test_a_limit_without_a_request_is_the_request():
    limited = workload()
    limited["spec"]["template"]["spec"]["containers"][0]["resources"] = {"limits": {"memory": "640Mi"}}
    files = render(read_objects([limited]), replace(SITE, edition="private"))
    (page,) = (file.content for file in files if file.path.endswith("images/index.md"))
    assert sum("640" in cell for cell in read_texts(page, "td")) == 2


def test_a_database_without_a_workload_has_its_version():
    labels = {"app.kubernetes.io/instance": "mysql", "app.kubernetes.io/name": "mysql"}
    server = pod(name="mysql-0", owner="InnoDBCluster/mysql", image="mysql:8.0.35", labels=labels)
    assert judge(server, workload(name="mysql-backup", image="busybox:1.36", labels=labels)).version == "8.0.35"


@pytest.mark.parametrize(("host_users", "broken"), [(False, ()), (True, ("procMount", "runAsNonRoot", "runAsUser"))])
def test_root_is_allowed_in_a_user_namespace(host_users, broken):
    root = workload()
    spec = root["spec"]["template"]["spec"]
    spec["hostUsers"] = host_users
    spec["containers"][0]["securityContext"] = {"runAsUser": 0, "procMount": "Unmasked"}
    (read,) = read_objects([root]).deployments.known
    assert (*read.host_access, *read.root_access) == broken
