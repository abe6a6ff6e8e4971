"""The rules of kube-scheduler and the node controller. `tests/real/test_node_failure.py` has the real ones judge."""

import pytest

from kubefolio.facts.scheduling import Shortage
from kubefolio.model.failure.control_plane import ControlPlane
from kubefolio.model.failure.fates import find_fates
from kubefolio.model.failure.losses import forecast_failures
from tests.model.failure.objects import (
    app,
    avoiding,
    cluster,
    deletion_policy,
    joining,
    node,
    requesting,
    spread_among,
    stored_app,
    with_pod,
)
from tests.model.failure.test_forecast import LONGHORN, TWO_NODES, predict
from tests.model.running import LONG_AGO
from tests.real.random_clusters import GPU, HOST, REQUIRED, ZONE

CELLAR = node("cellar", labels={ZONE: "house"})
HOUSE = CELLAR + node("attic", labels={ZONE: "house"})
SHED = node("shed", labels={ZONE: "garden"})
OUTSIDE = SHED + node("hut", labels={ZONE: "garden"}) + node("van", labels={ZONE: "road"}, cordoned=True)
TEAM = {"key": "team", "value": "a", "effect": "NoSchedule"}
ENDING = {"deletionTimestamp": LONG_AGO}


def web(**options):
    return app("web", "attic", **options)


def find_fate(*parts):
    return find_fates(cluster(*parts))["web", "web-0"].node


def requiring(key, *values, operator="In"):
    return {"matchExpressions": [{"key": key, "operator": operator, "values": values}]}


def released(name, **options):
    """Return an application whose pod Longhorn deletes when `attic` fails."""
    stored = stored_app(name, "attic", LONGHORN, replicas=["attic", "cellar"], **options)
    return stored + deletion_policy("delete-both-statefulset-and-deployment-pod")


@pytest.mark.parametrize(
    ("taint", "rules", "reason"),
    [
        (TEAM, {}, "pinned"),
        (TEAM, {"tolerations": [TEAM | {"value": "b"}]}, "pinned"),
        (TEAM, {"tolerations": [TEAM | {"value": "b"}, TEAM]}, "moves"),
        (TEAM | {"effect": "PreferNoSchedule"}, {}, "moves"),
        (None, {"nodeSelector": {HOST: "gone"}}, "pinned"),
        (None, {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [requiring(HOST, "gone")]}}}}, "pinned"),
    ],
)
def test_a_node_must_be_selected_and_its_taints_tolerated(taint, rules, reason):
    assert find_fate(node("cellar", taints=[taint] if taint else []), node("attic"), web(**rules)).reason == reason


@pytest.mark.parametrize(
    ("own", "resident", "reason", "shortage"),
    [
        (requesting(cpu="12"), requesting(cpu="4"), "moves", None),
        (requesting(cpu="13", memory="8Gi"), requesting(cpu="4"), "room", Shortage("cpu", 13_000, 12_000)),
        (requesting(host_port=80), requesting(host_port=443), "moves", None),
        (requesting(host_port=80), requesting(host_port=80, memory="8Gi"), "room", None),
        (requesting(**{GPU: "1"}), requesting(), "room", None),
    ],
)
def test_a_pod_needs_all_that_it_requests(own, resident, reason, shortage):
    fate = find_fate(TWO_NODES, web(containers=own), app("db", "cellar", containers=resident))
    assert (fate.reason, fate.shortage) == (reason, shortage)


@pytest.mark.parametrize(
    ("change", "reason"), [({"status": {"phase": "Succeeded"}}, "moves"), ({"metadata": ENDING}, "room")]
)
def test_a_pod_keeps_its_room_until_it_has_ended(change, reason):
    assert find_fate(TWO_NODES, web(), with_pod(app("db", "cellar", memory="8Gi"), **change)).reason == reason


@pytest.mark.parametrize("metadata", [{"ownerReferences": []}, ENDING])
def test_nothing_replaces_a_bare_pod_or_one_that_is_being_deleted(metadata):
    assert find_fate(TWO_NODES, with_pod(web(affinity=avoiding("web")), metadata=metadata)).reason == "no-controller"


@pytest.mark.parametrize(("zone", "reason"), [("house", "moves"), ("garden", "data")])
def test_a_volume_is_only_mounted_where_its_node_affinity_allows(zone, reason):
    stored = stored_app("web", "attic", "nfs.csi.k8s.io")
    stored[-1]["spec"]["nodeAffinity"] = {"required": {"nodeSelectorTerms": [requiring(ZONE, zone)]}}
    assert find_fate(node("attic", labels={ZONE: zone}), CELLAR, stored).reason == reason


@pytest.mark.parametrize(
    ("affinity", "database", "reason"),
    [
        (joining("db"), app("db", "cellar"), "moves"),
        (joining("db"), app("db", "cellar", memory="8Gi"), "room"),
        (joining("db"), app("db", "attic", kind="StatefulSet"), "pinned"),
        (joining("db"), app("db", "attic"), "order"),
        (joining("db", key=ZONE), app("db", "attic", kind="StatefulSet"), "moves"),  # the lost pod still counts
        (joining("db", key=ZONE), released("db", nodeSelector={HOST: "attic"}), "order"),  # until it's deleted
        (joining("db", "cache"), app("db", "cellar") + app("cache", "cellar"), "constraint"),
    ],
)
def test_a_pod_with_an_affinity_needs_room_beside_the_other(affinity, database, reason):
    assert find_fate(HOUSE, SHED, web(affinity=affinity), database).reason == reason


@pytest.mark.parametrize(
    ("term", "reason"),
    [
        ({}, "anti-affinity"),
        ({"namespaces": []}, "moves"),  # only its own
        ({"namespaces": [], "namespaceSelector": {}}, "anti-affinity"),  # all
        ({"namespaceSelector": {"matchLabels": {"team": "a"}}}, "constraint"),
        ({"labelSelector": requiring("app", "cache", "db")}, "anti-affinity"),
        ({"labelSelector": requiring("app", "web", operator="NotIn")}, "anti-affinity"),
        ({"labelSelector": requiring("app", "db", operator="NotIn")}, "moves"),
        ({"topologyKey": "rack"}, "moves"),  # no node has it
    ],
)
def test_anti_affinity_counts_the_pods_that_its_term_selects(term, reason):
    assert find_fate(TWO_NODES, web(affinity=avoiding("db", **term)), app("db", "cellar")).reason == reason


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (web(affinity=avoiding("web")) + app("db", *["attic"] * 11, memory="0"), "moves"),
        (app("web", "attic", "attic", affinity=avoiding("web")) + SHED, "moves"),
        (web(affinity=avoiding("web", ZONE)), "anti-affinity"),  # the lost pod still counts
        (web(affinity=avoiding("web", ZONE)) + SHED, "moves"),
        (released("web", affinity=avoiding("web", ZONE)), "order"),
        (web(affinity=avoiding("db")) + app("db", ""), "order"),
        (web(affinity=avoiding("db")) + app("db", "") + SHED, "moves"),
        (web(affinity=avoiding("db")) + app("db", "", "") + SHED, "order"),
        (web(affinity=avoiding("db", ZONE)) + app("db", "") + app("full", "cellar", memory="8Gi") + OUTSIDE, "order"),
    ],
)
def test_each_pod_that_must_be_avoided_closes_one_domain(objects, reason):
    assert find_fate(HOUSE, objects).reason == reason


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (app("web", "attic", "attic", memory="5Gi"), "moves"),  # one of them is enough
        (app("web", "attic", "attic", memory="5Gi", kind="Job"), "order"),
        (web(memory="4Gi") + app("db", "attic", "attic", memory="4Gi"), "order"),
        (web(memory="5Gi") + app("db", "", memory="5Gi", affinity=joining("nobody")), "moves"),
        (web(memory="3Gi", affinity=avoiding("web")) + app("db", "attic", "attic", memory="5Gi"), "moves"),
        (web(containers=requesting(80, memory="3Gi")) + app("db", "attic", "attic", memory="5Gi"), "moves"),
    ],
)
def test_a_rival_only_takes_room_where_it_can_be_scheduled(objects, reason):
    assert find_fate(TWO_NODES, objects).reason == reason


def spread(*places, **options):
    return app("web", "attic", *places, topologySpreadConstraints=spread_among("web", topologyKey=ZONE, **options))


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (spread("cellar", "shed"), "moves"),
        (spread("cellar", "shed", minDomains=2), "moves"),
        (spread("cellar", "shed", minDomains=3), "spread"),  # the global minimum is 0
        (spread("cellar", "shed", minDomains=3, maxSkew=2), "moves"),
        (spread("cellar", "shed", minDomains=3, labelSelector={}), "moves"),  # counts no pod
        (spread("cellar") + app("db", "shed", memory="8Gi"), "room"),
        (spread("cellar", "shed", "shed") + app("db", "cellar", memory="7Gi"), "room"),
        (spread("attic", "cellar", "shed") + app("db", "shed", memory="7Gi"), "order"),
        (spread("attic", minDomains=3), "order"),
    ],
)
def test_topology_spread_allows_a_skew_above_the_emptiest_domain(objects, reason):
    assert find_fate(HOUSE, SHED, objects).reason == reason


@pytest.mark.parametrize(("policy", "reason"), [("Honor", "moves"), ("Ignore", "spread")])
def test_topology_spread_leaves_out_the_nodes_that_a_pod_does_not_select(policy, reason):
    constraints = spread_among("web", topologyKey=ZONE, nodeAffinityPolicy=policy)
    objects = app("web", "attic", "cellar", nodeSelector={ZONE: "house"}, topologySpreadConstraints=constraints)
    assert find_fate(HOUSE, SHED, objects).reason == reason


URGENT = web(memory="6Gi", priority=9)
LOW = app("db", "cellar", memory="3Gi")
EVICTS = {"web": "moves", "db": "eviction"}


@pytest.mark.parametrize(
    ("objects", "reasons"),
    [
        (URGENT + LOW, EVICTS),
        (app("web", "attic", "attic", memory="4Gi", priority=9) + LOW, EVICTS),
        (URGENT + LOW + SHED, {"web": "moves"}),
        (web(memory="6Gi", priority=9, preemptionPolicy="Never") + LOW, {"web": "room"}),
        (URGENT + app("db", "cellar", memory="3Gi", priority=9) + app("blog", "cellar"), {"web": "room"}),
        (web(memory="6Gi", priority=9, schedulerName="volcano") + LOW + SHED, EVICTS | {"web": "constraint"}),
        (
            URGENT + LOW + app("api", "attic", memory="5Gi", priority=9),
            dict.fromkeys(["web", "db", "api"], "eviction"),
        ),
        (web(memory="8Gi", priority=9) + LOW + app("blog", "attic"), EVICTS | {"blog": "eviction"}),
        (
            web(memory="6Gi", priority=9, nodeSelector={HOST: "cellar"})
            + app("db", "cellar", memory="6Gi", priority=5)
            + app("blog", "shed", memory="3Gi")
            + SHED,
            EVICTS | {"blog": "eviction"},
        ),
    ],
)
def test_a_pod_that_finds_no_room_evicts_those_of_lower_priority(objects, reasons):
    assert predict(TWO_NODES, objects) == reasons


@pytest.mark.parametrize(("priority", "reason"), [(9, "moves"), (5, "eviction")])
def test_a_pod_cannot_count_on_evictions_beside_a_lower_pod_that_it_must_join(priority, reason):
    urgent = web(memory="6Gi", priority=9, affinity=joining("cache"))
    assert find_fate(TWO_NODES, urgent, LOW, app("cache", "cellar", priority=priority)).reason == reason


EITHER = avoiding("db", namespaces=["db", "peer"], labelSelector={})


@pytest.mark.parametrize(
    ("options", "others", "reasons"),
    [
        ({}, app("db", "cellar") + app("peer", "shed", priority=9) + SHED, {"web": "eviction", "db": "eviction"}),
        ({"preemptionPolicy": "Never"}, app("db", "cellar"), {"web": "anti-affinity"}),
        (
            {"memory": "6Gi"},
            app("peer", "cellar", priority=9) + app("blog", "cellar", memory="3Gi"),
            {"web": "anti-affinity"},
        ),
        ({}, app("peer", "", priority=9) + app("blog", "cellar"), {"web": "order"}),
    ],
)
def test_anti_affinity_only_yields_to_a_higher_priority(options, others, reasons):
    assert predict(TWO_NODES, web(priority=9, affinity=EITHER, **options), others) == reasons


def test_a_pod_may_evict_one_that_its_topology_spread_counts():
    objects = app("web", "attic", "cellar", topologySpreadConstraints=spread_among("web"))
    fates = find_fates(cluster(TWO_NODES, with_pod(objects, spec={"priority": 9})))
    assert fates["web", "web-1"].evicted_with_nodes == ("attic",)


@pytest.mark.parametrize(("victims", "outcomes"), [(500, ["runs", "moves"]), (501, ["unknown", "unknown"])])
def test_with_more_than_500_possible_victims_any_pod_may_be_one(victims, outcomes):
    names = [f"n{number}" for number in range(20)]
    crowd = app("crowd", *(names[number % 20] for number in range(victims)), memory="1Mi")
    nodes = [node(name) for name in ("attic", *names)] + [node("shed", memory="1Gi")]
    forecast = forecast_failures(cluster(*nodes, crowd, app("far", "shed"), web(memory="8Gi", priority=9)))
    loss = forecast.nodes["attic"]
    assert [loss.judge(application) for application in forecast.running[1:]] == outcomes
    assert loss.count_outcomes(3)["unknown"] == 1 + outcomes.count("unknown")
    assert forecast.nodes["shed"].doubt is None
    assert forecast.survivors == 3 - loss.count_outcomes(3)["unknown"]


@pytest.mark.parametrize(
    ("size", "down", "obstacle"),
    [(3, 2, None), (3, 3, None), (4, 3, "disruption"), (6, 3, None), (100, 54, None), (100, 55, "disruption")],
)
def test_evictions_slow_down_if_three_nodes_and_55_percent_of_a_zone_are_down(size, down, obstacle):
    facts = cluster(*(node(f"n{number}", ready=str(not 0 < number < down)) for number in range(size)))
    assert ControlPlane(facts).find_obstacle(facts.nodes.known[:1]) == obstacle
