"""Whether a volume is backed up, and whether off-cluster, from the objects of each tool."""

from datetime import datetime, timedelta

import msgspec
import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.cli.advice.backups import examine_backups
from kubefolio.facts.backups import StatedBackups
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures.backups import MEASURES
from kubefolio.measures.base import take
from kubefolio.model.applications import applications
from kubefolio.model.data.stated_backups import state_backups
from kubefolio.model.data.storage import Storage
from kubefolio.model.safeguards.data import judge_backups
from kubefolio.model.verdict import NotKnown, Stated
from tests.model.backup_objects import (
    CASES,
    LATER,
    NIGHT,
    NONE,
    OFF_CLUSTER,
    SOMEWHERE,
    barman,
    data_mover,
    database_backup,
    k8up,
    kopiur,
    longhorn,
    volsync,
    volume,
)
from tests.model.running import argo_application
from tests.privacy import public, redactor


def judge(facts, name=None):
    """Return whether a claim, by default the first, is backed up, and whether off-cluster; None if that's not known."""
    stored = Storage(facts).of(next(claim for claim in facts.volume_claims.known if name in (None, claim.name)))
    return tuple(
        None if isinstance(verdict, NotKnown) else verdict.value for verdict in (stored.backed_up, stored.off_cluster)
    )


@pytest.mark.parametrize(("objects", "expected"), CASES.values(), ids=CASES)
def test_the_objects_decide(objects, expected):
    assert judge(read_objects(objects)) == expected


@pytest.mark.parametrize("case", CASES)
def test_aliases_change_no_verdict(case):
    objects, expected = CASES[case]
    facts = read_objects(objects)
    redacting = redactor(facts)
    assert judge(redacting.redact(facts), redacting.texts.name(facts.volume_claims.known[0].name)) == expected


@pytest.mark.parametrize("tool", [kopiur, k8up])
@pytest.mark.parametrize(("age_days", "state"), [(1, "works"), (4, "partly")])
def test_without_a_schedule_an_old_backup_verifies_nothing(tool, age_days, state):
    now = datetime.fromisoformat(NIGHT) + timedelta(days=age_days)
    facts = read_objects(volume() + tool("nas"), now)
    storage = Storage(facts)
    stored = storage.of(facts.volume_claims.known[0])
    assert judge_backups(storage, [stored]).state == state


@pytest.mark.parametrize("tool", [data_mover, kopiur, k8up, barman, longhorn])
@pytest.mark.parametrize(
    ("url", "is_off_cluster"),
    [
        ("https://user:planted@planted.r2.cloudflarestorage.com", True),
        ("http://planted.minio.svc.cluster.local:9000", False),
        ("https://planted.example.com", None),
        ("https://planted.eu-west-1.elb.amazonaws.com", None),
        ("https://[planted", None),
    ],
)
def test_an_address_tells_the_destination_and_stays_private(tool, url, is_off_cluster):
    facts = read_objects(volume() + tool(url))
    assert judge(facts) == (True, is_off_cluster)
    assert b"user:" not in encode_snapshot(facts)
    assert b"planted" not in encode_snapshot(public(facts, gaps="publish", reference="publish"))


@pytest.mark.parametrize(
    "objects",
    [volsync(latestMoverStatus={"result": "Failed"}, lastSyncStartTime=LATER), barman("", lastFailedBackupTime=LATER)],
)
def test_a_failed_run_concerns_only_its_own_claim(objects):
    facts = read_objects(volume() + volume(name="other") + objects)
    own, other = map(Storage(facts).backups.failure_of, facts.volume_claims.known)
    assert own.ended_at.day == 21
    assert other is None


@pytest.mark.parametrize(
    ("objects", "stated", "expected"),
    [
        ([], StatedBackups(backed_up=("shop",)), SOMEWHERE),
        ([], StatedBackups(backed_up=("shop/other",), off_cluster=("*",)), NONE),
        (volsync(), StatedBackups(off_cluster=("shop/orders-*",)), OFF_CLUSTER),
        (data_mover("http://minio.minio.svc"), StatedBackups(off_cluster=("*",)), (True, False)),
    ],
)
def test_the_owner_states_only_what_no_object_shows(objects, stated, expected):
    assert judge(state_backups(read_objects(volume() + objects), stated)) == expected


def test_a_public_snapshot_keeps_a_statement_until_it_is_taken_back():
    stated = StatedBackups(backed_up=("shop/orders-1",))
    private = state_backups(read_objects(volume()), stated)
    public = state_backups(redactor(private).redact(private), stated)
    assert isinstance(Storage(public).of(public.volume_claims.known[0]).backed_up, Stated)
    assert judge(state_backups(public, StatedBackups())) == NONE


def test_an_entry_that_can_match_nothing_is_refused():
    with pytest.raises(msgspec.ValidationError, match="names no volume"):
        msgspec.convert({"backed_up": ["shop, media"]}, StatedBackups)


def test_a_total_is_partial_if_it_leaves_out_a_stated_backup():
    facts = read_objects(volume() + volume(name="other") + volsync())
    (backed_up,) = (measure for measure in MEASURES if measure.id == "storage.backed_up")
    assert not take(backed_up, facts).gap
    total = take(backed_up, state_backups(facts, StatedBackups(backed_up=("*",))))
    assert total.value == 1
    assert total.gap


@pytest.mark.parametrize(
    ("objects", "line"),
    [
        (volume() + volume(name="other") + volsync(), 'backups: {off_cluster: ["shop/orders-1"]}'),
        (CASES["Kasten"][0], 'backups: {backed_up: ["*"], off_cluster: ["*"]}'),
    ],
)
def test_the_line_that_doctor_prints_settles_everything(objects, line):
    facts = read_objects(objects)
    (finding,) = examine_backups(facts, StatedBackups(), "")
    assert finding.text.splitlines()[-1].strip() == line
    stated = msgspec.convert(yaml.safe_load(line)["backups"], StatedBackups)
    settled = state_backups(facts, stated)
    assert judge(settled) == OFF_CLUSTER
    assert list(examine_backups(settled, stated, "")) == []


def test_doctor_names_an_entry_that_matches_nothing():
    (finding,) = examine_backups(read_objects(volume()), StatedBackups(off_cluster=("shop", "shpo")), "")
    assert finding.text.startswith("no volume matches shpo.")


def test_volsyncs_cache_is_no_volume_of_the_application():
    resources = [
        {"kind": "PersistentVolumeClaim", "namespace": "shop", "name": "orders-1"},
        {"group": "volsync.backube", "kind": "ReplicationSource", "namespace": "shop", "name": "a"},
    ]
    cache = volume(name="volsync-src-a-cache", owners=[{"kind": "ReplicationSource", "name": "a"}])
    private = read_objects([argo_application(status={"resources": resources}), *volume(), *cache, *volsync()])
    for facts in (private, redactor(private).redact(private)):
        (application,) = applications(facts)
        assert [Storage(facts).of(claim).lacks_backup for claim in application.claims] == [False]


def test_an_early_barman_plugin_shows_its_backup():
    store = barman("", lastSuccessfulBackupTime=None, lastSuccussfulBackupTime=LATER)
    assert judge(read_objects(volume() + store)) == OFF_CLUSTER


def test_an_invalid_database_backup_is_a_failure():
    facts = read_objects(volume() + database_backup("plugin", "invalid backup definition"))
    assert Storage(facts).backups.failure_of(facts.volume_claims.known[0]).ended_at.day == 20


def test_a_statement_is_about_the_claims_that_it_names_today():
    before = state_backups(read_objects(volume()), StatedBackups(backed_up=("shop",), off_cluster=("shop",)))
    (claim,) = state_backups(before, StatedBackups(backed_up=("media",), off_cluster=("media",))).volume_claims.known
    assert (claim.stated_backup, claim.stated_off_cluster) == (False, False)
