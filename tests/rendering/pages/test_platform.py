"""The architecture page: software, nodes, storage and backups."""

from __future__ import annotations

from datetime import timedelta

import msgspec
import pytest
from bs4 import BeautifulSoup

from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Condition, Taint
from kubefolio.facts.factset import FactSet
from kubefolio.facts.storage import Backup, Volume, VolumeBackup
from kubefolio.model.data.storage import Storage
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.architecture.view import build_pages
from kubefolio.rendering.pages.base import PageData
from tests.rendering.pages.rendered import pages, seen
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, scenario, without
from tests.scenarios.moments import NOW
from tests.scenarios.objects import U, claim, found, node


def view(facts: FactSet, site: PageOptions = SITE):
    """Return the data of the architecture page."""
    return build_pages(PageData(facts, site))[0].view


def with_nodes(*nodes: object) -> FactSet:
    return msgspec.structs.replace(scenario("healthy"), nodes=found(*nodes), pods=found())


def test_software_without_a_version_shows_that_of_its_chart() -> None:
    layers = {layer.name: dict(layer.software) for layer in view(read_example()).layers}
    assert layers["Observability"]["kube-prometheus-stack"] == "chart 88.5.3"


def test_a_component_is_in_the_stack_or_in_the_list_below_it() -> None:
    shown = view(read_example())
    names = [name.text for name in BeautifulSoup(shown.stack, "html.parser").select("b")]
    names += [" ".join(software) for layer in shown.layers for software in layer.software]
    for component in ("Loki 3.6.7", "Kubernetes v1.34.6", "Talos", "Cloudflare", "Istio 1", "CoreDNS"):
        assert sum(name.lower().startswith(component.lower()) for name in names) == 1, component
    assert "worker" not in shown.stack.lower()  # the map and the table have the nodes


def test_volumes_without_a_backup_are_private() -> None:
    example = read_example()
    private = view(example, PageOptions("private")).storage.unprotected
    assert private
    assert private[0] == ("jellyfin-media", "150\u00a0GiB", "jellyfin")
    assert view(example).storage.unprotected is None


def test_control_plane_with_one_of_three_members_down_tolerates_no_failure() -> None:
    servers = [node(name, "control-plane", "etcd") for name in "abc"]
    assert view(with_nodes(*servers)).control_plane == "3 etcd members: the control plane survives the loss of 1."
    servers[0] = msgspec.structs.replace(servers[0], ready=Missing("its kubelet is silent", "not-reported"))
    assert view(with_nodes(*servers)).control_plane == (
        "3 etcd members, not all of them healthy: if one more fails, the control plane is down."
    )


def test_node_has_the_state_that_kubectl_shows() -> None:
    silent = Missing("its kubelet is silent", "not-reported")
    lost = node("a", ready=silent, conditions=(Condition(U("Ready"), U("Unknown")),))
    tainted = node(
        "b", ready=False, taints=(Taint(U("gpu"), U("NoSchedule")),), conditions=(Condition(U("Ready"), U("False")),)
    )
    (pool,) = view(with_nodes(lost, tainted, node("c", ready=silent))).pools
    assert [(one.state.text, one.remark) for one in pool.nodes] == [
        ("Not ready", ""),
        ("Not ready", "taint gpu"),
        ("Unknown", ""),
    ]


def test_claim_that_waits_for_its_volume_is_not_counted() -> None:
    waiting = msgspec.structs.replace(claim("web", "new"), phase=U("Pending"))
    facts = msgspec.structs.replace(scenario("healthy"), volume_claims=found(claim("web", "data"), waiting))
    assert view(facts).storage.summary == "10\u00a0GiB in 1 volume"


def test_different_nodes_are_grouped_by_pool() -> None:
    types = [
        node(f"n-{at:02}", instance_type=U(f"m{at % 12}.large"), pool=U(("spot", "gpu")[at % 2])) for at in range(32)
    ]
    shown = view(with_nodes(*types))
    assert [(pool.title, len(pool.nodes)) for pool in shown.pools] == [("gpu", 16), ("spot", 16)]


def test_large_clusters_only_list_unready_nodes() -> None:
    nodes = [node(f"n-{at:03}", ready=at != 7) for at in range(500)]
    (pool,) = view(with_nodes(*nodes)).pools
    assert ([one.name for one in pool.nodes], pool.rest) == (["n-007"], 499)


def test_unread_backup_resources_are_listed() -> None:
    files = render(without(scenario("healthy"), "backups"), SITE)
    page = next(file for file in files if file.path == "architecture/index.md")
    assert "Not read, and could hold backups: Velero's backups" in seen(page.content).text
    assert "Not read" not in seen(pages("healthy")["architecture/index.md"]).text


def test_backups_inside_the_cluster_do_not_count() -> None:
    facts = scenario("healthy")
    near = msgspec.structs.replace(facts.longhorn_backup_targets.known[0], available=False)
    away = Storage(facts).of(facts.volume_claims.known[0])
    home = Storage(msgspec.structs.replace(facts, longhorn_backup_targets=found(near))).of(facts.volume_claims.known[0])
    assert [one.by for one in away.backups] == ["Longhorn", "Velero nightly"]
    assert [one.by for one in home.backups] == ["Velero nightly"]


YESTERDAY = NOW - timedelta(days=1)
BACKUP = Backup(U("velero"), U("daily-1"), U("daily"), U("Completed"), (U("media"),), (), 0, YESTERDAY, None)
FILES = VolumeBackup(U("velero"), U("f"), U("daily-1"), U("media"), U("films"), U("Completed"), YESTERDAY)


@pytest.mark.parametrize(
    ("backup", "files", "held"),
    [
        (BACKUP, (), []),
        (BACKUP, (FILES,), ["films"]),
        (BACKUP, (msgspec.structs.replace(FILES, phase=U("Failed")),), []),
        (msgspec.structs.replace(BACKUP, snapshots=2), (), ["films", "music"]),
        (msgspec.structs.replace(BACKUP, snapshots=1), (), []),
        (msgspec.structs.replace(BACKUP, phase=U("PartiallyFailed")), (FILES,), ["films"]),
        (msgspec.structs.replace(BACKUP, expires_at=NOW - timedelta(hours=1)), (FILES,), []),
    ],
    ids=[
        "manifests alone",
        "files",
        "failed files",
        "snapshots",
        "fewer snapshots than volumes",
        "another volume failed",
        "expired",
    ],
)
def test_a_completed_backup_covers_its_volumes(
    backup: Backup, files: tuple[VolumeBackup, ...], held: list[str]
) -> None:
    names = ("films", "music", "scratch")
    claims = [claim("media", name) for name in names]
    drivers = ("ebs.csi.aws.com", "ebs.csi.aws.com", "")
    volumes = [Volume(U(f"pvc-{name}"), 1, U(driver)) for name, driver in zip(names, drivers, strict=True)]
    facts = msgspec.structs.replace(
        FactSet(),
        volume_claims=found(*claims),
        volumes=found(*volumes),
        backups=found(backup),
        volume_backups=found(*files),
    )
    storage = Storage(facts)
    assert [str(one.name) for one in claims if storage.of(one).backups] == held
