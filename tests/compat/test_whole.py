"""What each release stored opens whole: its facts, its days, its choices, and the numbers that follow from them."""

import json
from datetime import datetime

import msgspec
import pytest
import yaml

from kubefolio.api import read_history
from kubefolio.collect.reading.snapshots import open_snapshot
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot, read_snapshot
from kubefolio.measures import measure_all
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.decisions import read_decisions
from tests.comparisons import CASES
from tests.compat.offered import list_fields
from tests.compat.sites import FOLDER, RELEASES, SNAPSHOTS, find_key

YEARS_BUDGETS = dict.fromkeys(
    ("api.error_budget.365d", "probes.error_budget.365d"), "it had a budget for the time before the records began"
)
CORRECTED = {
    "0.1.0": {
        "scorecard.applications": "it counted applications that no check applies to",
    },
    "1.0.0": {},
    "1.1.0": {
        **YEARS_BUDGETS,
        "failure.applications_down": "it left out applications that lose something which they use",
        **dict.fromkeys(
            ("gitops.share", "gitops.strays", "gitops.unmanaged"), "it took what the distribution creates for manual"
        ),
    },
    "1.2.0": YEARS_BUDGETS,
    "1.3.0": {
        **YEARS_BUDGETS,
        "traffic.success_rate": "it left out the requests that an outage kept from arriving",
        "traffic.requests": "it was rounded to three digits, which could cross a target",
        "backups.recovery_point": "it left out volumes without a backup",
    },
    "1.4.0": {"traffic.success_rate": "1.5.0 corrected its estimate of the requests that an outage kept from arriving"},
    "1.5.0": {},
    "1.6.0": {},
    "1.7.0": {},
    "1.8.0": {},
    "1.9.0": {},
}
"""Measures that a release got wrong, and why."""
FAILED_BACKUPS = dict.fromkeys(("storage.backed_up", "storage.off_cluster"), "it counted backups that had failed since")
for _release in ("1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0", "1.7.0", "1.8.0", "1.9.0"):
    CORRECTED[_release] = CORRECTED[_release] | FAILED_BACKUPS
for _release in ("1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0", "1.9.0"):
    CORRECTED[_release] = CORRECTED[_release] | {"failure.applications_down": "it left out what was already down"}
UNSELECTED = dict.fromkeys(("scorecard.metrics", "scorecard.share"), "it counted monitors without any Prometheus")
for _release in ("0.1.0", "1.0.0"):
    CORRECTED[_release] = CORRECTED[_release] | UNSELECTED
SIX_DECIMALS = ("0.1.0", "1.0.0")
"""Their numbers were rounded when they were recorded."""
NOT_READ = {"projects.description", "history.applications.last.author"}
"""Private texts that only 0.1.0 read."""
MIGRATED = {"schema", "queries.value.digest", "history.value.applications.last.author", "projects.value.description"}
"""What a snapshot of format 2 may have in another form now."""
OTHER_SNAPSHOTS = [FOLDER / "1.9.0/private.json", *sorted(CASES.parent.glob("releases/*/*.json"))]
"""Private ones, and the whole files of the releases whose copies here are cut down."""
each_release = pytest.mark.parametrize("release", RELEASES)


@each_release
def test_every_field_of_the_facts_exists(release):
    released = set()
    for parent, names in RELEASES[release]["facts"].items():
        released.update(f"{parent}.{name}".lstrip(".") for name in names)
    assert released - set(list_fields(FactSet)) - NOT_READ == set()


@each_release
def test_an_old_snapshot_keeps_its_numbers(release):
    """If a new kind takes one away, count with `Reading.if_recorded`. If it was wrong, add it to CORRECTED."""
    measured = measure_all(read_snapshot(SNAPSHOTS[release]))
    rounding = {"abs": 5e-7} if release in SIX_DECIMALS else {"rel": 2e-9}
    changed = {}
    for name, before in RELEASES[release]["measures"].items():
        now = measured[name].value
        expected = pytest.approx(before, **rounding) if isinstance(before, float) else before
        if before is not None and name not in CORRECTED[release] and now != expected:
            changed[name] = f"{before} → {now}"
    assert changed == {}


def list_lost(stored, opened, path=""):
    """Yield the path of each stored value that was opened as something else. A record may have gained fields."""
    if isinstance(stored, dict) and isinstance(opened, dict):
        for key, value in stored.items():
            yield from list_lost(value, opened.get(key), f"{path}.{key}".lstrip("."))
    elif isinstance(stored, list) and isinstance(opened, list | tuple) and len(opened) >= len(stored):
        for value, counterpart in zip(stored, opened, strict=False):
            yield from list_lost(value, counterpart, path)
    elif stored is not None and stored != opened:
        yield path


@pytest.mark.parametrize("file", [*SNAPSHOTS.values(), *OTHER_SNAPSHOTS], ids=lambda file: "/".join(file.parts[-3:]))
def test_a_snapshot_keeps_every_fact(file):
    stored = json.loads(file.read_bytes())
    opened = json.loads(encode_snapshot(read_snapshot(file)))
    assert set(list_lost(stored, opened)) <= (MIGRATED if stored["schema"] == 2 else {"schema"})


@pytest.mark.parametrize("release", [name for name in RELEASES if (FOLDER / name / "source/snapshot.age").exists()])
def test_an_encrypted_snapshot_has_the_same_facts_and_its_names(release, monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", find_key(release))
    snapshot = open_snapshot(FOLDER / release / "source/snapshot.age", AliasSettings())
    assert snapshot.facts == read_snapshot(SNAPSHOTS[release])
    assert snapshot.names


def read_lines(file):
    return [json.loads(line) for line in file.read_text("utf-8").splitlines()]


@pytest.mark.parametrize("release", list(RELEASES)[1:])
def test_a_history_keeps_every_day_with_its_values_also_the_private_ones(release):
    folder = FOLDER / release / "source"
    days = {state.at: msgspec.to_builtins(state) for state in read_history(folder / "history.jsonl")}
    assert list(days) == sorted(datetime.fromisoformat(line["at"]) for line in read_lines(folder / "history.jsonl"))
    for file in folder.rglob("history.jsonl"):
        for line in read_lines(file):
            lost = set(list_lost(line, days[datetime.fromisoformat(line["at"])]))
            assert lost <= {"schema", "id", "ranges.day"}, f"{file}: {line['at']}"


def test_the_history_of_0_1_0_keeps_every_day_in_todays_form():
    file = FOLDER / "0.1.0/source/history.jsonl"
    for line, state in zip(read_lines(file), read_history(file), strict=True):
        assert state.at == datetime.fromisoformat(line["at"])
        assert state.measures == {"nodes.total": line["nodes"]}
        assert state.applications.keys() == line["applications"].keys()
        assert state.versions.items() >= {"Kubernetes": line["kubernetes"], **line["components"]}.items()


@pytest.mark.parametrize("release", list(RELEASES)[1:])
def test_public_yml_keeps_every_choice_and_publishes_no_audit_by_silence(release):
    folder = FOLDER / release / "source"
    stored = yaml.safe_load((folder / "public.yml").read_bytes())
    decisions = read_decisions(folder)
    assert list(list_lost(stored, msgspec.to_builtins(decisions))) == []
    assert decisions.hides_audit == ("publish" not in (stored.get("audit"), stored.get("gaps")))
