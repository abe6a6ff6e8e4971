"""What the twins don't try: histories from before 1.5.0, shared units and file servers, and the totals."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.collect.read import read_example
from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import State
from kubefolio.facts.past.history_file import encode_lines
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications, list_with_apart
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from tests.model.manifests import deployment, service, thing
from tests.privacy import public, redactor
from tests.privacy.test_weak_points import argo_cd
from tests.rendering.single_cluster import render

HIDE = Choice(hide=("loot",), others="publish")
SNAPS = deployment("snaps/snaps", "ghcr.io/immich-app/immich-server:v2.9.0")
LOOT = deployment("loot/loot", "lscr.io/linuxserver/qbittorrent:5.1.2")
BOTH = {"loot": "Healthy inside", "snaps": "Healthy inside"}


@pytest.mark.parametrize(
    ("objects", "applications", "last_line"),
    [
        ([SNAPS, LOOT], BOTH, {}),
        ([SNAPS], BOTH, {"applications": {"loot": None}, "versions": {"qBittorrent": None}}),
        ([SNAPS, LOOT], {"snaps": "Healthy inside"}, {"versions": {"qBittorrent": None}}),
    ],
    ids=["it runs", "it was deleted", "1.4.0 took out its name"],
)
def test_a_history_without_owners_loses_a_hidden_applications_upgrades(objects, applications, last_line, tmp_path):
    lines = (
        State(
            NOW - timedelta(days=3), applications=applications, versions={"qBittorrent": "5.0.4", "Immich": "v2.8.0"}
        ),
        State(NOW - timedelta(days=2), versions={"qBittorrent": "5.1.2", "Immich": "v2.9.0"}),
        State(NOW - timedelta(days=1), **last_line),
    )
    file = tmp_path / "history.jsonl"
    file.write_bytes(encode_lines(lines))
    facts = read_objects(objects)
    hiding = redactor(facts, names=HIDE)
    shown = hiding.redact(facts)
    assert [upgrade.name for upgrade in read_history(file, hiding.recall).upgrades] == ["Immich"]
    write_history(file, shown, show=hiding.recall)
    assert not any(text in file.read_text().lower() for text in ("qbittorrent", "5.0.4", "loot"))
    assert [upgrade.name for upgrade in read_history(file).upgrades] == ["Immich"]


def test_a_unit_that_deploys_both_does_not_name_the_hidden_image():
    (unit,) = argo_cd("everything", [SNAPS, LOOT])
    unit["status"]["summary"] = {
        "images": [one["spec"]["template"]["spec"]["containers"][0]["image"] for one in (SNAPS, LOOT)]
    }
    snapshot = encode_snapshot(public(read_objects([unit, SNAPS, LOOT]), names=HIDE))
    assert b"immich-server:v2.9.0" in snapshot
    assert b"qbittorrent" not in snapshot
    assert b"5.1.2" not in snapshot


def test_the_number_of_a_file_server_does_not_depend_on_other_volumes():
    def number(*servers):
        volumes = [
            thing("v1", "PersistentVolume", f"/pv-{at}", {"nfs": {"server": one}}) for at, one in enumerate(servers)
        ]
        return [volume.server_number for volume in public(read_objects(volumes)).volumes.known]

    first, second = number("nas-a.lan", "nas-b.lan")
    assert first != second
    assert number("nas-b.lan", "nas-b.lan") == [second, second]


@pytest.mark.slow
@pytest.mark.parametrize("part", range(4))
def test_hiding_a_quarter_of_the_demo_changes_no_total_and_no_other_application(part):
    facts = replace(read_example(), example=False)
    names = tuple(application.name for application in list_with_apart(facts)[part::4])
    before, after = (public(facts, names=Choice(hide=hide, others="publish")) for hide in ((), names))

    def list_totals(shown):
        taken = (measurement for measurement in measure_all(shown).values() if measurement.measure.unit != "text")
        others = (one for one in taken if one.measure.id.partition(".")[0] not in names)  # CrowdSec has its own
        return {one.measure.id: one.value for one in others if not isinstance(one.value, Missing)}

    def describe(shown):
        listed = (one for one in applications(shown) if not one.is_hidden)
        return {
            (one.name, one.version, one.health, one.zone, one.sync, one.gitops.revision) for one in listed if one.gitops
        }

    assert list_totals(after) == pytest.approx(list_totals(before))
    assert set() < describe(after) < describe(before)
    assert encode_snapshot(public(after, names=Choice(hide=names, others="publish"))) == encode_snapshot(after)


@pytest.mark.parametrize(
    ("image", "name"), [("cloudflare/cloudflared:1", "cloudflare"), ("tailscale/tailscale:1", "tailscale")]
)
def test_no_page_names_a_tunnel_that_only_a_hidden_application_runs(image, name):
    on_tailnet = service("loot/loot", type="LoadBalancer", loadBalancerClass="tailscale")
    facts = read_objects([SNAPS, service("snaps/snaps"), deployment("loot/loot", image), on_tailnet])
    pages = [file for file in render(public(facts, names=HIDE), PageOptions()) if file.path.endswith((".md", ".csv"))]
    assert [page.path for page in pages if name in page.content.lower()] == []


def test_no_page_tells_whether_a_hidden_application_is_a_second_tunnel():
    def render_with(image):
        tunnel = deployment("edge/cloudflared", "cloudflare/cloudflared:1")
        facts = read_objects([SNAPS, service("snaps/snaps"), tunnel, deployment("loot/loot", image)])
        pages = {file.path: file.content for file in render(public(facts, names=HIDE), PageOptions())}
        return pages["applications/snaps/index.md"]

    assert "may lead to any Service" in render_with("fosrl/newt:1")
    assert render_with("fosrl/newt:1") == render_with("example/qbittorrent:1")


@pytest.mark.parametrize("software", ["qbittorrent", "paperless-ngx", "uptime-kuma", "postgres", "gluetun"])
@pytest.mark.parametrize("named", ["class", "volume", "version"])
def test_storage_does_not_name_the_hidden_software_that_alone_uses_it(software, named):
    storage_class = f"{software}-nfs-4.1" if named == "class" else "local-path"
    volume = {"class": "b", "volume": f"{software}-config", "version": f"{software}-5.1"}[named]
    spec = {"storageClassName": storage_class}
    objects = (
        deployment("loot/helper", f"{software}:1.2.3"),
        thing("v1", "PersistentVolumeClaim", "loot/a", spec | {"volumeName": volume}),
        thing("v1", "PersistentVolume", f"/{volume}", spec),
        thing("longhorn.io/v1beta2", "Volume", f"longhorn-system/{volume}"),
        thing("longhorn.io/v1beta2", "Replica", f"longhorn-system/{volume}-r-1", {"volumeName": volume}),
        thing("v1", "PersistentVolume", "/unbound", spec),
        thing("v1", "PersistentVolume", f"/loot-{software}-released", {"storageClassName": "other"}),
        thing("storage.k8s.io/v1", "StorageClass", f"/{storage_class}") | {"provisioner": "rancher.io/local-path"},
    )
    facts = public(read_objects([SNAPS, LOOT, *objects]), names=HIDE)
    assert not [word for word in (*software.split("-"), "-5.1") if word in encode_snapshot(facts).decode()]
    assert (facts.storage_classes.known[0].name == "local-path") == (named != "class")
    name = facts.volume_claims.known[0].volume
    assert name in {each.name for each in facts.volumes.known}
    assert name == facts.longhorn_volumes.known[0].name == facts.longhorn_replicas.known[0].volume


@pytest.mark.parametrize("storage_class", ["", "nfs-4.1"])
def test_a_hidden_claim_changes_no_name_of_storage_that_it_shares(storage_class):
    spec = {"storageClassName": storage_class}
    objects = [
        thing("v1", "PersistentVolumeClaim", "loot/a", spec | {"volumeName": "b"}),
        thing("v1", "PersistentVolume", "/b", spec),
        thing("v1", "PersistentVolume", "/jellyfin-media", spec),
        thing("longhorn.io/v1beta2", "Volume", "longhorn-system/b", {"backupTargetName": "nas-7.2"}),
        thing("longhorn.io/v1beta2", "BackupTarget", "longhorn-system/nas-7.2"),
    ]
    if storage_class:
        objects.append(thing("v1", "PersistentVolumeClaim", "snaps/c", spec))
    facts = public(read_objects([SNAPS, LOOT, *objects]), names=HIDE)
    assert {each.name for each in facts.volumes.known} == {"b", "jellyfin-media"}
    assert {each.storage_class for each in (*facts.volumes.known, *facts.volume_claims.known)} == {storage_class}
    assert facts.longhorn_volumes.known[0].backup_target == "nas-7.2"


def test_a_hidden_application_loses_its_charts_version_if_a_listed_one_has_the_same():
    workloads = [deployment("snaps/snaps"), deployment("loot/loot")]
    for workload in workloads:
        workload["metadata"]["labels"] = {"helm.sh/chart": "app-template-3.7.3"}
    facts = public(read_objects(workloads), names=HIDE)
    assert [each.name for each in facts.deployments.known if "3.7.3" in each.tracking.chart] == ["snaps"]
