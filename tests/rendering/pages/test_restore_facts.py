"""A volume's row has what a restore needs, on the private site only."""

import pytest
from bs4 import BeautifulSoup

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import encode_snapshot, read_snapshot
from kubefolio.integrations.shared.destinations import mask_credentials
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.lists.view import build_pages
from kubefolio.rendering.reference.shown import open_lists
from kubefolio.rendering.reference.table import HtmlTable
from tests.compat.sites import SNAPSHOTS
from tests.model import backup_objects as tools
from tests.model.backup_objects import CNPG, EBS, NIGHT, volume
from tests.model.manifests import thing
from tests.privacy import public
from tests.rendering.pages.test_lists import OPEN, PRIVATE, read_rows, wiki

LONGHORN = "driver.longhorn.io"
TIME = "20 Nov 2026, 03:00 UTC"
URL = "https://ada:swordfish@s3.attic.example"
SHOWN_URL = "https://…@s3.attic.example"
BARMAN = {"destinationPath": "s3://attic/", "endpointURL": URL}
VOLUME = "pvc-5b0d7a52-1111-4222-8333-944455566677"


def change(objects, position, part, **fields):
    objects[position].setdefault(part, {}).update(fields)
    return objects


def bucket(objects):
    return change(objects, -1, "spec", objectStorage={"bucket": "attic", "prefix": "lab"})


def longhorn(url, **status):
    objects = change(tools.longhorn(url), 0, "status", lastBackup="backup-attic", **status)
    return volume(LONGHORN) + change(objects, 1, "spec", credentialSecret="attic-keys")


def kopiur(**backend):
    return change(tools.kopiur(""), 1, "spec", backend=backend)


def volsync(result):
    logs = "Added to the repository: 1.2 KiB\nsnapshot 0ff74383 saved\nRestic completed in 3s"
    objects = tools.volsync(latestMoverStatus={"result": result, "logs": logs})
    return change(objects, 0, "spec", restic={"repository": "attic-keys"})


def built_in_barman(**status):
    spec = {"backup": {"barmanObjectStore": BARMAN}}
    return [thing(CNPG, "Cluster", "shop/orders", spec, status={"lastSuccessfulBackup": NIGHT, **status})]


PLUGIN = change(tools.barman(URL), 1, "spec", configuration=BARMAN)
BACKUPS = {
    "Velero's data mover": (
        volume() + bucket(tools.data_mover(URL)),
        f"Velero nightly; nightly; {TIME}; in attic/lab at {SHOWN_URL}",
    ),
    "Velero's snapshot": (
        volume(EBS) + tools.velero(1) + bucket(tools.data_mover())[-1:],
        f"Velero nightly; nightly; {TIME}; a snapshot of the disk, with only a record of it; in attic/lab at aws",
    ),
    "Velero without its location": (volume() + tools.data_mover()[:-1], f"nightly; {TIME}; place not known"),
    "Longhorn on S3": (
        longhorn("s3://attic@eu-west-1/lab"),
        f"Longhorn; backup-attic; {TIME}; in s3://attic@eu-west-1/lab; see the Secret attic-keys in longhorn",
    ),
    "Longhorn with a login": (longhorn("s3://ada:swordfish@attic/lab"), "in s3://…@attic/lab"),
    "Longhorn on NFS": (longhorn("nfs://attic:/lab?nfsOptions=soft"), "in nfs://attic:/lab…"),
    "VolSync": (volume() + volsync("Successful"), f"VolSync; 0ff74383; {TIME}; see the Secret attic-keys in shop"),
    "VolSync after a failure": (
        volume() + volsync("Failed"),
        (
            f"{TIME}, name not known; see the Secret attic-keys in shop; The last run of VolSync failed; "
            f"its runs have failed since {TIME}"
        ),
    ),
    "K8up": (volume() + tools.k8up(URL), f"K8up; a; {TIME}; in s3:{SHOWN_URL}/b"),
    "kopiur on S3": (
        volume() + kopiur(s3={"bucket": "attic", "prefix": "lab/", "endpoint": URL}),
        f"kopiur; {TIME}, name not known; in attic/lab/ at {SHOWN_URL}",
    ),
    "kopiur on Azure": (volume() + kopiur(azure={"container": "attic"}), "in attic at azure"),
    "kopiur on NFS": (
        volume() + kopiur(filesystem={"path": "/repo", "volume": {"nfs": {"server": "attic", "path": "/lab"}}}),
        "in /lab at attic",
    ),
    "Barman": (
        volume() + built_in_barman(),
        f"{TIME}, name not known; in s3://attic/ at {SHOWN_URL}; with the serverName orders",
    ),
    "a Backup in an earlier folder": (
        volume()
        + built_in_barman()
        + change(tools.database_backup("barmanObjectStore"), 1, "status", serverName="old", **BARMAN)[1:],
        f"CloudNativePG orders; a; {TIME}; in s3://attic/ at {SHOWN_URL}; with the serverName old",
    ),
    "Barman's plugin": (
        volume() + PLUGIN + tools.database_backup("plugin")[1:],
        f"CloudNativePG orders; a; {TIME}; in s3://attic/ at {SHOWN_URL}; with the serverName orders-v2",
    ),
}


@pytest.mark.parametrize(("objects", "expected"), BACKUPS.values(), ids=BACKUPS)
def test_a_private_row_has_the_name_time_and_place_of_the_last_backup(objects, expected):
    facts = read_objects(objects)
    (row,) = read_rows(facts, "volumes")
    assert row.endswith(expected)
    assert b"swordfish" not in encode_snapshot(facts)

    published = public(facts, gaps="publish", **OPEN)
    assert b"attic" not in encode_snapshot(published)
    (row,) = read_rows(published, "volumes", PageOptions(publishes_gaps=True))
    assert ";" not in row.removesuffix("; The last run of VolSync failed")


@pytest.mark.parametrize(
    ("objects", "state"),
    [
        (volume(), "Bound"),
        (longhorn("", state="attached", robustness="degraded"), "Bound; attached; degraded"),
        (longhorn("", state="detached", robustness="unknown"), "Bound; detached; robustness not known"),
        (volume(LONGHORN), "Bound; robustness not known"),
        (volume() + built_in_barman(currentPrimary="orders-2", targetPrimary="orders-3"), "Bound; primary: orders-2"),
        (volume() + built_in_barman(), "Bound; primary not known"),
    ],
)
def test_a_private_row_has_the_state_of_its_volume(objects, state):
    assert read_rows(read_objects(objects), "volumes")[0].split(" | ")[1] == state


def test_the_search_has_a_persistent_volume_in_the_title_of_its_row():
    facts = read_objects(change(volume(), 0, "spec", volumeName=VOLUME))
    (entry,) = (entry for page in build_pages(PageData(facts, PRIVATE)) for entry in page.entries)
    assert entry.title == f"orders-1 · {VOLUME}"
    assert VOLUME not in str(public(facts, gaps="publish", **OPEN).reference)


@pytest.mark.parametrize(
    ("name", "is_default", "has_bucket"), [("main", False, True), ("", True, True), ("", False, False)]
)
def test_a_schedule_of_velero_names_its_bucket_before_its_first_backup(name, is_default, has_bucket):
    location = change(bucket(tools.data_mover())[-1:], 0, "spec", default=is_default)
    schedule = thing("velero.io/v1", "Schedule", "velero/nightly", {"template": {"storageLocation": name}})
    (row,) = read_rows(read_objects([*location, schedule]), "schedules")
    assert ("in attic/lab at aws" in row) == has_bucket


def test_an_older_snapshot_says_that_it_lacks_the_place():
    rows = read_rows(read_snapshot(SNAPSHOTS["1.6.0"]), "volumes")
    assert rows
    assert all("place not known" in row for row in rows if " UTC" in row)


@pytest.mark.parametrize(
    ("address", "shown"),
    [
        ("s3:s3.amazonaws.com/attic", "s3:s3.amazonaws.com/attic"),
        ("b2:attic:lab", "b2:attic:lab"),
        ("rclone:attic:lab", "rclone:attic:lab"),
        ("http://[fd00::1]:9000/attic", "http://[fd00::1]:9000/attic"),
        ("rest:https://$(USER):$(PASSWORD)@nas:8000/lab", "rest:https://…@nas:8000/lab"),
        ("rest:https://ada:8080/s@wo=rd fish@nas/lab", "rest:https://…@nas/lab"),
        ("rest:https://ada:sword?fish@nas/lab", "rest:https://…"),
        ("sftp:ada@nas:/lab", "sftp:…@nas:/lab"),
        ("s3:KEY:swordfish@nas/attic", "s3:…@nas/attic"),
        ("ada:swordfish@nas", "…@nas"),
        ("https://ada.blob.core.windows.net/attic?sv=1&sig=swordfish", "https://ada.blob.core.windows.net/attic…"),
        ("https://nas/attic?token=sword@fish", "https://…"),
        ("https://nas/attic#swordfish", "https://nas/attic…"),
        ("rclone::s3,access_key_id=KEY,secret_access_key=swordfish:attic", "rclone::s3…"),
        (":webdav,url='https://ada:sword@nas',pass=fish:lab", "…"),
        ("AccountKey=swordfish;AccountName=ada", "AccountKey…"),
    ],
)
def test_an_address_loses_whatever_may_be_a_credential(address, shown):
    assert mask_credentials(address) == shown


def with_host_path(kind, name):
    pod = {"containers": [{"image": "agent:1"}], "volumes": [{"name": name, "hostPath": {"path": f"/{name}"}}]}
    return thing("apps/v1", kind, f"system/{name}", {"template": {"spec": pod}})


def test_claims_and_shares_come_first_and_the_host_paths_of_daemon_sets_are_folded():
    facts = read_objects([*wiki(), *volume(), with_host_path("DaemonSet", "bpf"), with_host_path("Deployment", "dri")])
    lists = open_lists(PageData(facts, PRIVATE))
    html = HtmlTable(lists, "volumes", lists.tables["volumes"].rows, "").render(["a", "b", "c", "d"])
    page = BeautifulSoup(html, "html.parser")
    assert [name.text for name in page.select("tbody th span")] == ["orders-1", "pages", "dri", "bpf"]
    assert [row["id"] for row in page.select("details:not([open]) tbody tr")] == ["d"]
    assert page.summary.text == "Host paths of DaemonSets and standalone pods 1"


def test_a_path_that_every_node_has_needs_no_backup():
    facts = read_objects([with_host_path("Deployment", "proc"), with_host_path("Deployment", "srv")])
    assert read_rows(facts, "volumes") == ["proc | /proc; hostPath", "srv | /srv; hostPath | Not known"]
