"""A resize that the kubelet refuses requests nothing."""

import pytest

from benchmarks.facts import read_objects
from tests.model.manifests import thing
from tests.model.running import conditions


def sized(name, cpu, **more):
    return {"name": name, "resources": {"requests": {"cpu": cpu}}, **more}


@pytest.mark.parametrize(
    ("resize", "cores"),
    [
        (conditions("PodResizePending", "True", "Infeasible"), 1.5),
        ({"resize": "Infeasible"}, 1.5),
        (conditions("PodResizePending", "True", "Deferred"), 150),
        ({}, 150),
    ],
)
def test_a_refused_resize_leaves_what_was_granted(resize, cores):
    spec = {"containers": [sized("main", "100")], "initContainers": [sized("proxy", "50", restartPolicy="Always")]}
    status = {"containerStatuses": [sized("main", "1")], "initContainerStatuses": [sized("proxy", "500m")]}
    (pod,) = read_objects([thing("v1", "Pod", "shop/shop", spec, status=status | resize)]).pods.known
    assert pod.cpu_request_cores == cores


def test_a_pod_that_shrinks_holds_what_was_granted():
    spec = {"containers": [sized("main", "500m")]}
    status = {"containerStatuses": [sized("main", "2")]}
    (pod,) = read_objects([thing("v1", "Pod", "shop/shop", spec, status=status)]).pods.known
    assert pod.cpu_request_cores == 2
