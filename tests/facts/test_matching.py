"""Which node or pod a series is about."""

from datetime import timedelta

import pytest

from kubefolio.facts.matching import PARTIAL, NodeFinder, add_up_containers
from kubefolio.facts.metrics import Point, Series
from kubefolio.facts.workloads import Stop
from kubefolio.measures.promql import BY_ID
from tests.scenarios.moments import NOW
from tests.scenarios.objects import pod

ADDRESSES = {"ash.lan": ["10.0.0.1", "fd00::1"], "elm": ["10.0.0.2"], "oak.east": [], "oak.west": [], "10.9.9.9": []}
FINDER = NodeFinder(ADDRESSES, [pod("exporter-x7k2p", node="elm")])


def series(value=1, **labels):
    return Series(tuple(sorted(labels.items())), (Point(NOW, value),))


def match(*answer, finder=FINDER):
    matched = finder.match(BY_ID["node.memory"].answered(answer)).known
    return {dict(line.labels)["nodename"]: line.points[-1].value for line in matched}


@pytest.mark.parametrize(
    ("labels", "node"),
    [
        ({"instance": "10.42.0.7:9100", "node": "elm"}, "elm"),
        ({"instance": "elm"}, "elm"),
        ({"instance": "elm:metrics"}, "elm"),
        ({"instance": "10.0.0.2:9100", "nodename": "localhost"}, "elm"),
        ({"instance": "[fd00::1]:9100"}, "ash.lan"),
        ({"instance": "100.64.0.1:9100", "nodename": "ASH"}, "ash.lan"),
        ({"instance": "elm.home.arpa:9100"}, "elm"),
        ({"instance": "10.42.0.7:9100", "nodename": "exporter-x7k2p"}, "elm"),
        ({"instance": "10.0.0.9:9100", "nodename": "nas"}, None),
        ({"instance": "oak:9100", "nodename": "oak"}, None),
    ],
)
def test_an_exporter_is_found_by_whichever_label_names_its_node(labels, node):
    assert match(series(**labels)) == ({node: 1} if node else {})


def test_another_machine_with_a_nodes_host_name_does_not_replace_it():
    hypervisor = series(0.9, instance="10.0.1.2:9100", nodename="elm")
    node = series(0.2, instance="10.0.0.2:9100", nodename="elm")
    assert match(hypervisor, node) == match(node, hypervisor) == {"elm": 0.2}


def test_every_machine_counts_if_no_node_is_known():
    answer = (series(instance="10.0.0.9:9100", nodename="nas"), series(instance="elm:9100"))
    assert match(*answer, finder=NodeFinder({})) == {"nas": 1, "elm": 1}


def add_up(pods, *containers):
    answer = tuple(series(namespace="web", pod=name, container=container) for name, container in containers)
    result = add_up_containers(BY_ID["pod.memory"].answered(answer), pods)
    return {dict(line.labels)["pod"]: (line.points[0].value, PARTIAL in line.labels) for line in result.known}


def test_only_running_pods_keep_their_series():
    pods = [pod("running"), pod("finished", phase="Succeeded")]
    assert add_up(pods, *((name, "app") for name in ("deleted", "finished", "running"))) == {"running": (1, False)}


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        ({"app": True, "proxy": True}, (2, False)),
        ({"app": False, "proxy": True}, (1, False)),
        ({"app": False, "proxy": False}, (0, False)),
        ({"app": True, "proxy": True, "logs": True}, (2, True)),
    ],
)
def test_a_pod_has_the_sum_of_the_containers_that_run(runs, expected):
    pods = [pod("shop", container_runs=tuple(runs.items()))]
    assert add_up(pods, ("shop", "app"), ("shop", "proxy")) == {"shop": expected}


@pytest.mark.parametrize(("seconds_ago", "expected"), [(30, {}), (120, {"shop": (1, False)})])
def test_a_container_that_just_restarted_is_not_measured_by_its_predecessor(seconds_ago, expected):
    stop = Stop("app", "OOMKilled", 137, NOW - timedelta(seconds=seconds_ago))
    assert add_up([pod("shop", container_runs=(("app", True),), last_stop=stop)], ("shop", "app")) == expected
