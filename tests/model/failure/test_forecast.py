"""Reasons, measures, and what the real scheduler can't show: see `tests/real/test_node_failure.py` for the rest."""

from itertools import product
from random import Random

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import NOT_RECORDED, Missing
from kubefolio.facts.failure import Toll
from kubefolio.facts.scheduling import Fate, Shortage
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures.base import take
from kubefolio.measures.failure import MEASURES
from kubefolio.model.failure.fates import find_fates
from kubefolio.model.failure.losses import Loss, forecast_failures
from kubefolio.model.failure.replicas import Replicas
from tests.model.failure.objects import app, avoiding, cluster, node, part_of, spread_among, stored_app
from tests.privacy import public, redactor
from tests.real.random_clusters import HOST, ZONE

TWO_NODES = node("attic") + node("cellar")
SERVER = {"node-role.kubernetes.io/control-plane": ""}
WITH_ETCD = SERVER | {"node-role.kubernetes.io/etcd": ""}
LONGHORN = "driver.longhorn.io"


def predict(*parts):
    """Return the reason for each application that the failure of `attic` reaches."""
    loss = forecast_failures(cluster(*parts)).nodes["attic"]
    return {application.name: fate.reason for application, fate in loss.fates.items()}


def measure(facts):
    return {entry.id.removeprefix("failure."): take(entry, facts) for entry in MEASURES}


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (app("web", "attic", "cellar"), None),
        (app("web", "attic", "attic"), "moves"),
        (app("web", "attic", memory="8Gi"), "moves"),
        (app("web", "attic", kind="StatefulSet"), "stateful"),
        (app("web", "attic", kind="DaemonSet"), "pinned"),
        (app("web", "attic", nodeName="attic"), "pinned"),
        (app("web", "attic", nodeSelector={HOST: "attic"}), "pinned"),
        (app("web", "attic", tolerations=[{"operator": "Exists"}]), "not-evicted"),
        (app("web", "attic", tolerations=[{"operator": "Exists", "effect": "NoSchedule"}]), "constraint"),
        (app("web", "attic", schedulerName="volcano"), "constraint"),
        (app("web", "attic", topologySpreadConstraints=spread_among("web")), "moves"),
        (app("web", "attic", topologySpreadConstraints=spread_among("web", topologyKey="rack")), "spread"),
        (app("web", "attic", volumes=[{"hostPath": {"path": "/srv/media"}}]), "host-path"),
        (app("web", "attic", volumes=[{"hostPath": {"path": "/etc/localtime"}}]), "moves"),
        (app("web", "attic") + app("db", "cellar", affinity=avoiding("web")), "anti-affinity"),
        (app("web", "attic", memory="5Gi") + app("db", "attic", memory="5Gi"), "order"),
        (app("web", "attic") + app("db", "", memory="8Gi"), "order"),
        (stored_app("web", "attic", LONGHORN, replicas=["attic", "cellar"]), "attached"),
        (stored_app("web", "attic", LONGHORN, mode="ReadWriteMany", replicas=["cellar"]), "moves"),
        (stored_app("web", "cellar", LONGHORN, replicas=["attic"]), "data"),
        (stored_app("web", "attic", "nfs.csi.k8s.io"), "moves"),
        (stored_app("web", "attic", "disk.example.com"), "storage"),
    ],
)
def test_each_outcome_has_its_reason(objects, reason):
    assert predict(TWO_NODES, objects).get("web") == reason


@pytest.mark.parametrize("state", [{"cordoned": True}, {"ready": "False"}])
def test_nothing_moves_to_a_node_that_takes_no_pods(state):
    assert predict(node("attic"), node("cellar", **state), app("web", "attic")) == {"web": "pinned"}


@pytest.mark.parametrize(
    ("labels", "servers", "reason"),
    [(SERVER, 1, "control-plane"), (SERVER, 2, "quorum"), (WITH_ETCD, 2, "control-plane"), (WITH_ETCD, 3, "moves")],
)
def test_pods_only_move_with_a_quorum(labels, servers, reason):
    nodes = [node(name, labels=labels) for name in ("attic", "cellar", "garage")[:servers]]
    assert predict(*nodes, node("shed"), app("web", "attic"), app("db", "shed")) == {"web": reason}


def test_a_shortage_says_what_is_needed_and_free():
    facts = cluster(TWO_NODES, app("web", "attic", memory="6Gi"), app("db", "cellar", memory="3Gi"))
    (fate,) = forecast_failures(facts).nodes["attic"].fates.values()
    assert fate.shortage == Shortage("memory", 6 * 2**30, 5 * 2**30)


def test_preemption_puts_pods_on_other_nodes_in_doubt():
    facts = cluster(TWO_NODES, app("web", "attic", memory="6Gi", priority=9), app("db", "cellar", memory="3Gi"))
    assert forecast_failures(facts).nodes["attic"].count_outcomes(2) == {
        "down": 0,
        "affected": 0,
        "unknown": 1,
        "moves": 1,
        "runs": 0,
    }


def test_only_possible_victims_are_in_doubt_in_both_editions():
    facts = cluster(
        TWO_NODES + node("shed", memory="2Gi"),
        app("web", "attic", memory="6Gi", priority=9),
        app("victim", "cellar", memory="3Gi"),
        app("peer", "cellar", priority=9),
        app("frugal", "cellar", memory="0"),
        app("elsewhere", "shed"),
    )
    texts = redactor(facts).texts
    loss = forecast_failures(public(facts)).nodes[texts.node("attic")]
    assert {application.name for application in loss.fates} == {texts.name("web"), texts.name("victim")}
    assert loss.count_outcomes(5)["unknown"] == 1
    assert loss.count_outcomes(5)["runs"] == 3


@pytest.mark.parametrize(
    ("options", "reason"), [({}, "spread"), ({"maxSkew": 2}, "moves"), ({"nodeTaintsPolicy": "Honor"}, "moves")]
)
def test_a_lost_node_stays_a_domain_of_topology_spread(options, reason):
    web = app("web", "attic", "cellar", topologySpreadConstraints=spread_among("web", **options))
    assert find_fates(cluster(TWO_NODES, web))["web", "web-0"].node.reason == reason


@pytest.mark.parametrize(
    ("image", "places", "reason"),
    [
        ("mirror.example/bitnami/etcd:3.6", ["attic", "attic", "cellar"], "majority"),
        ("zookeeper:3.9", ["attic", "cellar"], "majority"),
        ("zookeeper:3.9", ["attic", "cellar", ""], "majority"),
        ("zookeeper:3.9", ["attic", "cellar", "cellar"], None),
        ("rabbitmq:4", ["attic", "cellar"], "consensus"),
        ("example/app:1", ["attic", "attic", "cellar"], None),
    ],
)
def test_software_with_a_quorum_needs_most_of_its_members(image, places, reason):
    assert predict(TWO_NODES, app("db", *places, kind="StatefulSet", image=image)).get("db") == reason


@pytest.mark.parametrize(
    "replacer",
    [
        app("scaler", "cellar", image="registry.k8s.io/autoscaling/cluster-autoscaler:v1.34.0"),
        node("shed", memory="1Gi", labels={"karpenter.sh/nodepool": "default"}),
    ],
)
def test_an_autoscaler_may_bring_a_node_but_no_data(replacer):
    local = stored_app("db", "attic", LONGHORN, replicas=["attic"])
    assert predict(TWO_NODES, replacer, app("web", "attic", memory="9Gi"), local) == {"web": "autoscaler", "db": "data"}


@pytest.mark.slow
def test_a_pod_only_moves_if_no_placement_of_the_others_shuts_it_out():
    random = Random(1)  # noqa: S311  # no secret
    reasons = set()
    for _ in range(60):
        free = random.choices(range(1, 9), k=3)
        own, *others = random.choices(range(1, 7), k=4)
        nodes = [node(f"node-{number}", memory=size) for number, size in enumerate(free)]
        rivals = [app(f"rival{number}", "attic", memory=size) for number, size in enumerate(others)]
        reason = predict(node("attic"), *nodes, *rivals, app("web", "attic", memory=own))["web"]
        fits = {max(left) >= own for left in list_leftovers(free, others)}
        assert fits == {"moves": {True}, "room": {False}, "order": {True, False}}[reason]
        reasons.add(reason)
    assert reasons == {"moves", "room", "order"}


def list_leftovers(free, requests):
    """Yield what's free after each way to place some of the requests."""
    for places in product([None, *range(len(free))], repeat=len(requests)):
        left = list(free)
        for place, request in zip(places, requests, strict=True):
            if place is not None:
                left[place] -= request
        if min(left) >= 0:
            yield left


def test_replicas_in_one_zone_survive_a_node_but_not_the_zone():
    zones = {"attic": "house", "cellar": "house", "shed": "garden"}
    nodes = [node(name, labels={ZONE: zone}) for name, zone in zones.items()]
    measured = measure(cluster(*nodes, app("db", "attic", "cellar", kind="StatefulSet")))
    values = {name: taken.value for name, taken in measured.items()}
    assert values == {"critical_nodes": 0, "critical_zones": 1, "applications_down": 0}


@pytest.mark.parametrize(
    ("options", "holds"), [({}, True), ({"kind": "StatefulSet"}, False), ({"schedulerName": "volcano"}, None)]
)
def test_tolerating_a_node_failure_is_met_missed_or_open(options, holds):
    taken = measure(cluster(TWO_NODES, app("web", "attic", **options)))["critical_nodes"]
    assert taken.decide(lambda count: count == 0) is holds


def test_old_snapshots_and_unread_volumes_give_no_verdict():
    facts = cluster(TWO_NODES, app("web", "attic"))
    old_pods = tuple(replace(pod, rules=None) for pod in facts.pods.known)
    old = replace(facts, pods=replace(facts.pods, value=old_pods))
    assert measure(old)["critical_nodes"].value == NOT_RECORDED
    assert measure(public(old))["critical_nodes"].value == NOT_RECORDED
    denied = Missing("volumes can't be listed", "forbidden")
    assert measure(replace(facts, volumes=replace(facts.volumes, value=denied)))["critical_nodes"].value == denied


def test_the_public_edition_has_the_same_predictions_and_no_rules():
    rack = {"rack": "123456789012"}
    parts = (
        node("attic", labels=rack) + node("cellar", labels=rack) + node("shed"),
        app("smith", "attic", nodeSelector=rack),
        app("jones", "attic", nodeSelector={HOST: "attic"}),
        stored_app("miller", "shed", LONGHORN, replicas=["attic"]),
        app("waiting", ""),
    )
    facts = cluster(*parts)
    texts = redactor(facts).texts
    loss = forecast_failures(public(facts)).nodes[texts.node("attic")]
    shown = {application.name: fate.reason for application, fate in loss.fates.items()}
    assert shown == {texts.name(name): reason for name, reason in predict(*parts).items()}
    assert set(shown.values()) == {"moves", "pinned", "data"}
    assert b"123456789012" not in encode_snapshot(public(facts))


@pytest.mark.parametrize(("labels", "critical"), [({}, 0), (WITH_ETCD, 1)])
def test_the_only_control_plane_node_is_critical_without_any_application(labels, critical):
    facts = cluster(node("attic", labels=labels), node("cellar"), node("shed"), app("web", "cellar", "shed"))
    assert measure(facts)["critical_nodes"].value == critical


def test_two_pods_surely_move_to_two_nodes_that_each_take_one():
    nodes = node("attic") + node("cellar", memory="3Gi") + node("shed", memory="3Gi")
    apps = app("web", "attic", memory="3Gi") + app("db", "attic", memory="3Gi")
    assert predict(nodes, apps) == {"web": "moves", "db": "moves"}


@pytest.mark.parametrize(
    ("lost", "reason"),
    [
        (["stateful", "moves"], "moves"),
        (["stateful", "order"], "order"),
        (["stateful", "moves", "moves"], "moves"),
        (["stateful", "stateful", "moves"], "majority"),
        (["data", "stateful", "data"], "stateful"),
    ],
)
def test_three_members_fare_like_the_second_best(lost, reason):
    members = Replicas([None] * 3, needed=2, quorum_rule="majority")
    assert members.combine(list(map(Fate, lost))).reason == reason


def test_an_application_fares_like_its_worst_workload():
    parts = part_of("shop", app("api", "attic"), app("db", "attic", kind="StatefulSet"), app("web", "attic"))
    assert predict(TWO_NODES, parts) == {"shop": "stateful"}


def test_what_a_failure_does_not_reach_keeps_running():
    loss = Loss("attic", [], stops_control_plane=False, recorded=Toll(down=1, affected=2, unknown=3, moves=4))
    assert loss.count_outcomes(15) == {"down": 1, "affected": 2, "unknown": 3, "moves": 4, "runs": 5}


@pytest.mark.parametrize(
    ("other", "zones"),
    [(node("shed", labels={ZONE: "garden"}), 2), (node("shed", labels={ZONE: "garden"}, ready="False"), 0), ([], 0)],
)
def test_zones_are_only_judged_if_several_have_a_node_that_is_up(other, zones):
    facts = cluster(node("attic", labels={ZONE: "house"}), node("cellar"), other, app("web", "attic"))
    assert len(forecast_failures(facts).zones) == zones


def test_a_sidecar_does_not_hide_software_with_a_quorum():
    containers = [{"name": "main", "image": "zookeeper:3.9"}, {"name": "metrics", "image": "example/exporter:1"}]
    members = app("db", "attic", "cellar", kind="StatefulSet", containers=containers)
    assert predict(TWO_NODES, members) == {"db": "majority"}
