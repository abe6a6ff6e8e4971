"""What would help. `tests/real/test_node_failure.py` has the real scheduler judge it."""

import pytest
from msgspec.structs import replace

from examples.homelab.record import SNAPSHOT
from kubefolio.facts.failure import Toll
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot, read_snapshot
from kubefolio.model.failure.advice import advise
from kubefolio.model.failure.remedies import add_members, add_replica
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from tests.model.failure.objects import app, cluster, coredns, node, part_of, requesting, served, stored_app
from tests.model.failure.test_forecast import SERVER, TWO_NODES, WITH_ETCD
from tests.model.failure.test_storage_and_operators import EACH, LONGHORN, NODES, operated
from tests.model.manifests import thing
from tests.model.running import conditions, owned_by
from tests.privacy import public, redactor
from tests.real.random_clusters import GPU
from tests.rendering.pages.test_failure import read

GIB = 2**30
ONE_SERVER = node("attic", labels=WITH_ETCD) + node("cellar")


def list_changes(*parts):
    return [(step.remedy.kind, *step.remedy.nodes) for step in advise(cluster(*parts)).steps]


def disk(name, size, *, spec=(), count=1, **status):
    """Return a Longhorn node whose disks each have room for `size`, beside their reserve."""
    names = [f"disk-{number}" for number in range(count)]
    specs = dict.fromkeys(names, {"allowScheduling": True, "storageReserved": size} | dict(spec))
    statuses = dict.fromkeys(names, {"storageMaximum": 2 * size, "storageAvailable": 2 * size} | status)
    status = conditions("Ready", "True") | {"diskStatus": statuses}
    return [thing("longhorn.io/v1beta2", "Node", f"longhorn-system/{name}", {"disks": specs}, status=status)]


def homelab():
    stored = [stored_app(name, "cellar", LONGHORN, replicas=EACH) for name in ("ledger", "wiki")]
    films = stored_app("films", "cellar", LONGHORN, replicas=["cellar"])
    return cluster(ONE_SERVER, node("shed"), coredns("shed"), *stored, films)


def test_the_most_useful_change_comes_first_with_its_effect_and_risk():
    assert [step.remedy.kind for step in advise(homelab()).steps] == ["release", "control-plane", "replica"]
    text = read(homelab())
    assert "beside the new one. If cellar fails 1 stays down instead of 3" in text
    assert "Add cellar, shed to the control plane" in text
    assert "If shed fails names still resolve" in text
    assert "No fix found for films No other node can provide its volume. Stays down without its node" in text


def test_a_cluster_that_survives_gets_no_advice():
    assert "What would help" not in read(cluster(NODES, app("web", "attic")))


def test_advice_is_only_public_with_the_other_weak_points():
    facts = homelab()
    assert "What would help" not in read(facts, PageOptions())
    assert advise(public(facts)) is None
    hiding = Choice(hide=(redactor(facts).names.alias_of("films"),))
    stored = encode_snapshot(public(facts, gaps="publish", names=hiding))
    assert not any(name in stored for name in (b"films", b"cellar", b"ledger"))
    assert "No fix found for 1 application" in read(decode_snapshot(stored))
    assert advise(public(decode_snapshot(stored))) is None
    assert advise(public(decode_snapshot(stored), gaps="publish")).steps


@pytest.mark.parametrize(("size", "changes"), [(2**30, [("volume-replica",), ("release",)]), (2**29, [])])
def test_changes_that_only_help_together_are_advised_together(size, changes):
    assert list_changes(NODES, disk("shed", size), stored_app("web", "attic", LONGHORN, replicas=["attic"])) == changes


@pytest.mark.parametrize(
    ("disks", "volume", "written", "is_advised"),
    [
        (disk("shed", GIB), {}, GIB, True),
        (disk("shed", GIB, storageScheduled=1), {}, GIB, False),
        (disk("shed", GIB, storageAvailable=GIB), {}, GIB, False),
        (disk("shed", GIB, storageAvailable=GIB), {}, GIB // 4, True),
        (disk("shed", GIB // 2, count=4), {}, GIB, False),
        (disk("shed", GIB, spec={"allowScheduling": False}), {}, GIB, False),
        (disk("shed", GIB, spec={"evictionRequested": True}), {}, GIB, False),
        (disk("shed", GIB, **conditions("Schedulable", "False")), {}, GIB, False),
        (disk("shed", GIB), {"dataLocality": "strict-local"}, GIB, False),
        (disk("shed", GIB), {"diskSelector": ["ssd"]}, GIB, False),
    ],
)
def test_a_volume_replica_is_only_advised_if_longhorn_would_place_it(disks, volume, written, is_advised):
    own = thing("longhorn.io/v1beta2", "Volume", "longhorn-system/web", volume, status={"actualSize": written})
    changes = list_changes(NODES, disks, [own], stored_app("web", "attic", LONGHORN, replicas=["attic"]))
    assert (("volume-replica",) in changes) == is_advised


def test_room_is_the_least_that_suffices():
    nodes = node("attic", memory="32Gi") + node("cellar")
    (step,) = advise(cluster(nodes, app("web", "attic", memory="9Gi"), app("db", "cellar", memory="4500Mi"))).steps
    assert (step.remedy.nodes, step.remedy.memory_bytes, step.remedy.cpu_cores) == (("cellar",), 6 * 2**30, 0)
    assert (step.before, step.after) == (Toll(down=1), Toll(moves=1))


@pytest.mark.parametrize(
    ("objects", "changes"),
    [
        (app("web", "attic", image="traefik:v3"), [("replica", "cellar")]),
        (app("web", "attic", image="traefik:v3", memory="9Gi", nodeName="attic"), []),
        (app("web", "attic", containers=[{"name": "a", "image": "traefik:v3"}, {"name": "b", "image": "own"}]), []),
        (app("web", "attic", "attic", image="traefik:v3"), [("spread", "cellar")]),
        (operated(app("web", "attic", "attic"), "StrimziPodSet"), []),
        (app("web", "attic"), []),
        (stored_app("web", "attic", "ebs.csi.aws.com", image="traefik:v3"), []),
        (app("web", "attic", "attic"), [("spread", "cellar")]),
        (app("web", "attic", "attic", volumes=[{"hostPath": {"path": "/srv"}}]), []),
    ],
)
def test_a_replica_is_only_advised_where_it_is_known_to_work(objects, changes):
    assert list_changes(ONE_SERVER, objects) == changes


@pytest.mark.parametrize(("mode", "changes"), [("ReadWriteOnce", []), ("ReadWriteMany", [("spread", "cellar")])])
def test_replicas_on_one_read_write_once_volume_stay_together(mode, changes):
    _, _, *storage = stored_app("web", "attic", "nfs.csi.k8s.io", mode=mode)
    web = app("web", "attic", "attic", volumes=[{"persistentVolumeClaim": {"claimName": "data"}}])
    _, _, *unrelated = stored_app("other", "attic", "nfs.csi.k8s.io")
    assert list_changes(ONE_SERVER, web, storage, unrelated) == changes


def test_members_of_a_quorum_each_get_a_node():
    members = app("db", "attic", "attic", "attic", kind="StatefulSet", image="zookeeper:3.9")
    assert list_changes(NODES, members) == [("spread", "cellar", "shed")]


def test_a_database_gets_a_second_instance():
    database = operated(stored_app("web", "attic", LONGHORN, replicas=EACH), "Cluster")
    assert list_changes(NODES, app("cloudnative-pg", "shed"), database) == [("instance", "cellar")]


def test_two_nodes_cannot_keep_a_control_plane():
    assert "No fix found for the control plane It needs three" in read(cluster(ONE_SERVER, app("web", "cellar")))


def test_the_public_example_has_advice():
    assert "release" in [step.remedy.kind for step in advise(public(read_snapshot(SNAPSHOT))).steps]


def test_a_control_plane_that_still_stops_gets_no_all_clear():
    assert "worst node fails: 0 down, control plane stops." in read(cluster(ONE_SERVER, app("web", "attic", "attic")))


def test_a_list_that_is_cut_says_so():
    crowded = [app(f"db{number}", "attic", "attic", kind="StatefulSet", memory="1Mi") for number in range(9)]
    text = read(cluster(NODES, *crowded))
    assert "More changes may help" in text
    assert "No fix found" not in text


def test_room_is_added_to_the_roomiest_node_in_whole_cores():
    web = app("web", "attic")
    web[1]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "6001m"
    nodes = node("attic", cpu="8") + node("cellar", cpu="4") + node("shed", cpu="4", memory="16Gi")
    (step,) = advise(cluster(nodes, web)).steps
    assert (step.remedy.nodes, step.remedy.memory_bytes, step.remedy.cpu_cores) == (("shed",), 0, 3)


@pytest.mark.parametrize(
    ("servers", "workers", "promoted"),
    [(0, 3, None), (1, 1, None), (1, 2, ("w1", "w2")), (2, 1, ("w1",)), (2, 3, ("w1",)), (3, 1, None)],
)
def test_ready_workers_fill_the_control_plane_up_to_three(servers, workers, promoted):
    nodes = [node(f"s{number}", labels=WITH_ETCD) for number in range(servers)]
    nodes += [node(f"w{number}", ready=str(number > 0)) for number in range(workers + 1)]
    applied = add_members(cluster(*nodes))
    assert (applied and applied.remedy.nodes) == promoted
    assert not applied or sum(one.is_control_plane for one in applied.facts.nodes.known) == 3


def test_a_replica_leaves_room_for_the_pods_that_wait_for_a_node():
    waiting = app("db", "", memory="7Gi")
    for size, place in (("1Gi", ("cellar",)), ("1025Mi", None)):
        facts = cluster(ONE_SERVER, app("web", "attic", memory=size), waiting)
        applied = add_replica(facts, next(pod for pod in facts.pods.known if pod.node))
        assert (applied and applied.remedy.nodes) == place


def test_the_worst_failure_is_helped_first():
    pinned = app("clock", "attic", nodeName="attic") + app("radio", "attic", nodeName="attic")
    stored = [stored_app(name, "cellar", LONGHORN, replicas=EACH) for name in ("ledger", "wiki")]
    advice = advise(cluster(NODES, pinned, app("db", "attic", "attic", kind="StatefulSet"), *stored))
    assert [(step.remedy.kind, step.node) for step in advice.steps] == [("spread", "attic"), ("release", "cellar")]
    assert advice.worst == Toll(down=2)


def test_a_change_is_not_advised_if_another_obstacle_remains():
    web = stored_app("web", "attic", LONGHORN, replicas=["attic"], tolerations=[{"operator": "Exists"}])
    assert list_changes(NODES, disk("shed", 2**30), web) == []


def test_a_volume_replica_is_only_advised_for_the_volumes_that_fit():
    stored = [stored_app(name, "cellar", LONGHORN, replicas=["attic"]) for name in ("films", "wiki")]
    steps = advise(cluster(NODES, disk("shed", 2**30), *stored)).steps
    assert [len(step.remedy.pods) for step in steps if step.remedy.kind == "volume-replica"] == [1]


def test_a_control_plane_is_worth_keeping_and_its_new_nodes_get_etcds_pod():
    etcd = part_of("kube-system", app("etcd", "attic"))[1]
    etcd["metadata"] |= {"ownerReferences": owned_by("Node/attic"), "labels": {"component": "etcd"}}
    (step,) = advise(cluster(node("attic", labels=SERVER), NODES[1:], [etcd], app("web", "cellar", "shed"))).steps
    assert (step.remedy.nodes, step.node, step.keeps) == (("cellar", "shed"), "attic", ("control-plane",))


def test_a_step_names_the_failure_whose_doubt_it_ends():
    rivals = [app(name, "attic", memory="5Gi") for name in ("db", "web")]
    unclear = [app(name, "cellar", memory="0", schedulerName="volcano") for name in ("batch", "model")]
    (step,) = advise(cluster(TWO_NODES, *rivals, *unclear)).steps
    assert (step.node, step.before, step.after) == ("attic", Toll(unknown=2), Toll(moves=2))


def test_room_brings_no_device():
    (cellar,) = node("cellar")
    cellar["status"]["allocatable"][GPU] = "0"
    assert list_changes(node("attic"), [cellar], app("web", "attic", containers=requesting(**{GPU: "1"}))) == []


def test_in_a_large_cluster_changes_are_ordered_by_the_applications_that_they_concern():
    crowded = [served(name, "attic", "attic", kind="StatefulSet", memory="0") for name in ("diary", "ledger")]
    users = served("web", "cellar", "shed", uses=["ledger"]) + served("api", "cellar", "shed", uses=["diary", "ledger"])
    facts = cluster(NODES, coredns("attic"), *crowded, users, app("job", "gone", kind="Job"))
    many = replace(facts.pods, value=facts.pods.known + facts.pods.known[-1:] * 2_000)
    steps = advise(replace(facts, pods=many)).steps
    assert [step.remedy.pods[0].namespace for step in steps] == ["ledger", "diary", "kube-system"]
