"""What a failure does through Ceph, Longhorn and operators, which the real scheduler can't show."""

from collections import Counter

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import NOT_RECORDED
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.failure.losses import forecast_failures
from kubefolio.rendering.components.notice import PageOptions
from tests.model.failure.objects import app, cluster, deletion_policy, node, stored_app
from tests.model.manifests import labels, thing
from tests.model.running import owned_by
from tests.privacy import public, redactor
from tests.real.random_clusters import HOST, ZONE
from tests.rendering.pages.test_failure import read

EACH = ("attic", "cellar", "shed")
NODES = node("attic") + node("cellar") + node("shed")
LONGHORN = "driver.longhorn.io"
ROOK = "ceph.rook.io/v1"


def judge(*parts, name="web"):
    """Return what the failure of `attic` does to an application, which both editions must agree on."""
    facts = cluster(*parts)
    forecast = forecast_failures(facts)
    loss = forecast.nodes["attic"]
    outcomes = Counter(map(loss.judge, forecast.running))
    published = forecast_failures(public(facts)).nodes[redactor(facts).texts.node("attic")]
    assert Counter(published.count_outcomes(len(forecast.running))) == outcomes
    (application,) = (application for application in forecast.running if application.name == name)
    return loss.judge(application)


def daemons(role, places):
    objects = []
    for number, place in enumerate(places):
        deployment, pod = app(f"rook-ceph-{role}-{number}", place, memory="1Mi", nodeSelector={HOST: place})
        deployment["metadata"] |= {
            "namespace": "rook-ceph",
            "ownerReferences": owned_by("CephCluster/rook-ceph"),
            "labels": labels(name=f"ceph-{role}", part_of="rook-ceph"),
        }
        pod["metadata"]["namespace"] = "rook-ceph"
        objects += [deployment, pod] if place else [deployment]
    return objects


def ceph(monitors=EACH, osds=EACH, size=3, health="HEALTH_OK"):
    return [
        thing(ROOK, "CephCluster", "rook-ceph/rook-ceph", status={"ceph": {"health": health}}),
        thing(ROOK, "CephBlockPool", "rook-ceph/blocks", {"replicated": {"size": size}}),
        *daemons("mon", monitors),
        *daemons("osd", osds),
    ]


def on_ceph(place, **options):
    objects = stored_app("web", place, "rook-ceph.rbd.csi.ceph.com", **options)
    objects[-1]["spec"]["csi"]["volumeAttributes"] = {"pool": "blocks"}
    return objects


def operated(objects, kind):
    """Return an application whose pods belong to a custom resource, and not to its Deployment."""
    for pod in objects:
        if pod["kind"] == "Pod":
            pod["metadata"]["ownerReferences"] = owned_by(f"{kind}/web")
    database = [thing("postgresql.cnpg.io/v1", "Cluster", "web/web")] if kind == "Cluster" else []
    return objects[1:] + database


@pytest.mark.parametrize(
    ("options", "outcome"),
    [
        ({}, "runs"),
        ({"monitors": ["attic"]}, "unknown"),
        ({"monitors": ["attic", "cellar"]}, "unknown"),
        ({"monitors": ["attic", "attic", "cellar"]}, "unknown"),
        ({"monitors": ["attic", "cellar", ""]}, "unknown"),  # one is down already
        ({"monitors": ["cellar"]}, "runs"),
        ({"osds": ["attic", "attic", "cellar"]}, "unknown"),
        ({"osds": ["attic"] * 3}, "unknown"),
        ({"size": 2}, "unknown"),
        ({"size": 1, "osds": ["cellar"]}, "runs"),
        ({"health": "HEALTH_ERR"}, "unknown"),
        ({"monitors": [], "osds": []}, "unknown"),  # it may run on the nodes, outside of Kubernetes
    ],
)
def test_a_ceph_volume_needs_the_monitors_quorum_and_enough_osds(options, outcome):
    assert judge(NODES, ceph(**options), on_ceph("cellar")) == outcome


@pytest.mark.parametrize(("monitors", "outcome"), [(EACH, "runs"), (EACH[:2], "unknown"), (EACH[:1], "down")])
def test_rooks_monitors_only_stand_in_for_each_other_with_a_quorum(monitors, outcome):
    assert judge(NODES, ceph(monitors), name="rook-ceph") == outcome


@pytest.mark.parametrize(
    ("mode", "size", "outcome"),
    [("ReadWriteOnce", 1, "down"), ("ReadWriteMany", 3, "moves"), ("ReadWriteMany", 1, "unknown")],
)
def test_a_pod_on_ceph_only_moves_with_a_shared_volume_that_stays_up(mode, size, outcome):
    assert judge(NODES, ceph(size=size), on_ceph("attic", mode=mode)) == outcome


def test_only_the_users_of_ceph_are_in_doubt_and_the_page_names_them():
    facts = cluster(NODES, ceph(size=1), on_ceph("cellar"), app("blog", "cellar"))
    assert "Can't tell rook-ceph , web It depends on the storage system." in read(facts)
    assert "1 application is sure to keep running or move" in read(facts, PageOptions())


def test_ceph_may_stop_with_the_zone_that_has_most_of_it():
    zones = {"attic": "house", "cellar": "house", "shed": "garden"}
    nodes = [node(name, labels={ZONE: zone}) for name, zone in zones.items()]
    forecast = forecast_failures(cluster(*nodes, ceph(), on_ceph("shed")))
    assert set(map(forecast.zones["house"].judge, forecast.running)) == {"unknown"}
    assert set(map(forecast.nodes["attic"].judge, forecast.running)) == {"runs"}


@pytest.mark.parametrize(
    ("driver", "outcome"),
    [
        ("linstor.csi.linbit.com", "unknown"),
        ("disk.example.com", "unknown"),
        (LONGHORN, "unknown"),
        ("nfs.csi.k8s.io", "runs"),
        ("ebs.csi.aws.com", "runs"),
    ],
)
def test_replicas_that_are_not_read_may_be_on_any_node(driver, outcome):
    assert judge(NODES, stored_app("web", "cellar", driver)) == outcome


def test_a_longhorn_replica_on_a_node_that_is_down_is_no_spare():
    web = stored_app("web", "cellar", LONGHORN, replicas=["attic", "garage"])
    assert judge(NODES, node("garage", ready="False"), web) == "down"


@pytest.mark.parametrize(
    ("client", "server", "outcome"),
    [("cellar", "attic", "unknown"), ("attic", "attic", "unknown"), ("attic", "shed", "moves")],
)
def test_a_shared_longhorn_volume_needs_its_share_manager(client, server, outcome):
    owner = owned_by("ShareManager/blog")
    manager = thing("v1", "Pod", "longhorn-system/share-manager-blog", {"nodeName": server}, ownerReferences=owner)
    blog = stored_app("blog", client, LONGHORN, mode="ReadWriteMany", replicas=EACH)
    assert judge(NODES, blog, [manager], name="blog") == outcome


@pytest.mark.parametrize(
    ("operator", "outcome"),
    [
        (app("cloudnative-pg", "shed"), "moves"),
        (app("cloudnative-pg", "attic"), "moves"),
        (app("cloudnative-pg", "attic", nodeSelector={HOST: "attic"}), "unknown"),
        (app("blog", "shed"), "unknown"),
    ],
)
def test_postgres_only_fails_over_with_its_operator(operator, outcome):
    assert judge(NODES, operator, operated(app("web", "attic", "cellar"), "Cluster")) == outcome


def test_postgres_only_fails_over_with_a_control_plane():
    nodes = node("attic", labels={"node-role.kubernetes.io/control-plane": ""}) + node("cellar")
    database = operated(app("web", "attic", "cellar"), "Cluster")
    assert judge(nodes, app("cloudnative-pg", "cellar"), database) == "unknown"


@pytest.mark.parametrize(
    ("objects", "outcome"),
    [
        (operated(app("web", "attic"), "StrimziPodSet"), "unknown"),
        (operated(app("web", "attic", "cellar"), "StrimziPodSet"), "unknown"),
        (operated(app("web", "cellar", "shed"), "StrimziPodSet"), "runs"),
        (operated(app("web", "attic", "cellar"), "InstanceManager"), "runs"),
        (operated(stored_app("web", "attic", LONGHORN), "StrimziPodSet"), "unknown"),
        (operated(stored_app("web", "attic", LONGHORN), "Cluster"), "down"),
    ],
)
def test_what_an_unknown_operator_does_about_a_lost_pod_is_open(objects, outcome):
    assert judge(NODES, app("cloudnative-pg", "shed"), objects) == outcome


@pytest.mark.parametrize(("port", "outcome"), [(2049, "unknown"), (80, "runs")])
def test_a_share_may_be_served_by_a_pod(port, outcome):
    server = thing("v1", "Service", "nfs/nfs", {"selector": {"app": "nfs"}, "ports": [{"port": 111}, {"port": port}]})
    assert judge(NODES, app("nfs", "attic"), [server], stored_app("web", "cellar", "nfs.csi.k8s.io")) == outcome


def test_a_volume_that_is_bound_to_a_node_only_needs_that_one():
    web = stored_app("web", "cellar", "disk.example.com")
    terms = [{"matchExpressions": [{"key": HOST, "operator": "In", "values": ["cellar"]}]}]
    web[-1]["spec"]["nodeAffinity"] = {"required": {"nodeSelectorTerms": terms}}
    assert judge(NODES, web) == "runs"


@pytest.mark.parametrize(
    ("policy", "outcomes"),
    [
        ("do-nothing", ["down", "down"]),
        ("delete-deployment-pod", ["moves", "down"]),
        ("delete-statefulset-pod", ["down", "moves"]),
        ("delete-both-statefulset-and-deployment-pod", ["moves", "moves"]),
    ],
)
def test_longhorn_releases_the_pods_that_its_policy_names(policy, outcomes):
    workloads = [
        stored_app("web", "attic", LONGHORN, replicas=EACH, kind=kind) for kind in ("Deployment", "StatefulSet")
    ]
    assert [judge(NODES, deletion_policy(policy), web) for web in workloads] == outcomes


@pytest.mark.parametrize(
    "web",
    [
        app("web", "attic", kind="StatefulSet"),
        stored_app("web", "attic", "ebs.csi.aws.com"),
        stored_app("web", "attic", LONGHORN, replicas=["attic"]),
        stored_app("web", "attic", LONGHORN, replicas=EACH, kind="StatefulSet", tolerations=[{"operator": "Exists"}]),
        operated(stored_app("web", "attic", LONGHORN, replicas=EACH), "Cluster"),
    ],
)
def test_longhorns_policy_does_not_help_every_pod(web):
    assert judge(NODES, deletion_policy("delete-both-statefulset-and-deployment-pod"), web) == "down"


def test_a_policy_that_was_not_read_has_no_default():
    facts = cluster(NODES, stored_app("web", "attic", LONGHORN, replicas=EACH))
    old = replace(facts, longhorn_settings=replace(facts.longhorn_settings, value=NOT_RECORDED))
    assert "Can't tell web It depends on Longhorn's pod deletion policy" in read(old)


def test_no_other_setting_of_longhorn_is_kept():
    target = thing("longhorn.io/v1beta2", "Setting", "longhorn-system/backup-target") | {"value": "nfs://nas.example"}
    assert b"nas.example" not in encode_snapshot(cluster([target]))


@pytest.mark.parametrize(("failed_at", "outcome"), [("", "runs"), ("2026-01-02T00:00:00Z", "down")])
def test_a_failed_longhorn_replica_keeps_no_data(failed_at, outcome):
    objects = stored_app("web", "cellar", LONGHORN, replicas=["attic", "cellar"])
    objects[-1]["spec"]["failedAt"] = failed_at
    assert judge(NODES, objects) == outcome
