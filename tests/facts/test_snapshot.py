"""`snapshot.json`: round trips, and errors in one line."""

from __future__ import annotations

import json
import stat
from pathlib import Path

import msgspec
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from kubefolio.facts.base import NOT_RECORDED, Missing, Origin, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot, read_snapshot, write_snapshot
from kubefolio.measures import measure_all
from kubefolio.support.errors import SnapshotError
from tests.facts.strategies import reading_of
from tests.scenarios import BUILDERS, scenario
from tests.scenarios.moments import NOW
from tests.scenarios.typewalk import fact_types

FIELDS = fact_types()


@pytest.mark.slow
@pytest.mark.parametrize("name", BUILDERS)
def test_snapshot_round_trips_the_facts(name: str) -> None:
    assert decode_snapshot(encode_snapshot(scenario(name))) == scenario(name)


@pytest.mark.parametrize("name", BUILDERS)
@pytest.mark.slow
def test_same_facts_give_the_same_bytes(name: str) -> None:
    first = encode_snapshot(scenario(name))
    assert first == encode_snapshot(BUILDERS[name]())
    assert first == encode_snapshot(decode_snapshot(first))


@pytest.mark.parametrize("field", FIELDS)
@settings(max_examples=6, deadline=None, suppress_health_check=[HealthCheck.data_too_large])
@given(data=st.data())
@pytest.mark.nightly
def test_snapshot_round_trips_any_facts(field: str, data: st.DataObject) -> None:
    facts = msgspec.structs.replace(FactSet(), **{field: data.draw(reading_of(FIELDS[field]))})
    assert decode_snapshot(encode_snapshot(facts)) == facts


def test_every_fact_has_a_line_of_its_own() -> None:
    facts = scenario("healthy")
    lines = encode_snapshot(facts).decode().splitlines()
    single = [line for line in lines if line.startswith("    {")]
    assert len(single) == sum(len(seen(reading)) for _, reading in readings(facts))
    assert all(isinstance(json.loads(line.removesuffix(",")), dict) for line in single)


def test_one_more_fact_adds_one_line() -> None:
    facts = scenario("healthy")
    more = Reading((*facts.pods.known, *facts.pods.known[:1]), facts.pods.origin)
    before, after = encode_snapshot(facts), encode_snapshot(msgspec.structs.replace(facts, pods=more))
    assert after.count(b"\n") == before.count(b"\n") + 1


def test_fields_have_the_order_of_the_type() -> None:
    written = tuple(field for field in FactSet.__struct_fields__ if field not in ("named_kinds", "census"))  # if any
    assert tuple(json.loads(encode_snapshot(scenario("healthy")))) == written


def test_missing_and_empty_stay_different() -> None:
    origin = Origin("kubernetes", "/api/v1/pods", NOW)
    looked = decode_snapshot(encode_snapshot(msgspec.structs.replace(FactSet(), pods=Reading((), origin))))
    assert looked.pods.value == ()
    assert decode_snapshot(encode_snapshot(FactSet())).pods.value == FactSet().pods.value


def test_snapshot_of_december_2026_still_loads() -> None:
    """A field that is added to a fact needs a default, such as NOT_RECORDED."""
    facts = read_snapshot(Path(__file__).parent / "recorded-2026-12.json")
    assert {one.name for one in facts.nodes.known} == {one.name for one in scenario("healthy").nodes.known}


def test_resource_newer_than_the_snapshot_was_not_recorded() -> None:
    text = json.loads(encode_snapshot(msgspec.structs.replace(scenario("healthy"), queries=FactSet().queries)))
    for name in ("pods", "history", "queries"):
        del text[name]
    older = decode_snapshot(json.dumps(text).encode())
    assert (older.pods.value, older.history.value) == (NOT_RECORDED, NOT_RECORDED)
    assert older.queries.value == Missing("Prometheus isn't connected", "not-configured")
    assert measure_all(older)["pods.total"].value == NOT_RECORDED


BROKEN = {
    "another schema": b'{"schema": 99}',
    "no schema": b"{}",
    "a list": b"[]",
    "empty": b"",
    "not JSON": b"apiVersion: v1\n",
    "cut off": encode_snapshot(FactSet())[:-30],
    "not UTF-8": b'{"schema": 1, "nodes": {"value": [], "origin": {"source": "kubernetes", "locator": "\xff"}}}',
    "deeper than anything": b'{"schema": 1, "x": ' + b"[" * 100_000,
    "a number beyond all": b'{"schema": 1e400}',
    "a kind of another form": b'{"schema": 1, "nodes": {"value": 3}}',
}


@pytest.mark.parametrize("what", BROKEN)
def test_invalid_snapshot_is_one_line_with_the_file(what: str, tmp_path: Path) -> None:
    file = tmp_path / "snapshot.json"
    file.write_bytes(BROKEN[what])
    with pytest.raises(SnapshotError) as caught:
        read_snapshot(file)
    assert str(caught.value).startswith((f"{file}: ", f"{file}:1: "))
    assert "\n" not in str(caught.value)


def test_another_schema_says_which_and_what_to_do() -> None:
    with pytest.raises(SnapshotError, match=r"newer format 99\. Upgrade kubefolio"):
        decode_snapshot(BROKEN["another schema"], "old.json")


def test_missing_file_says_how_to_get_one(tmp_path: Path) -> None:
    with pytest.raises(SnapshotError, match=r"none\.json: No such file.*kubefolio snapshot"):
        read_snapshot(tmp_path / "none.json")


def test_folder_in_place_of_a_file_is_one_clear_error(tmp_path: Path) -> None:
    with pytest.raises(SnapshotError, match="Is a directory"):
        read_snapshot(tmp_path)


def test_snapshot_is_readable_by_its_owner_only(tmp_path: Path) -> None:
    file = tmp_path / "new" / "snapshot.json"
    write_snapshot(scenario("healthy"), file)
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert read_snapshot(file) == scenario("healthy")


def test_writing_leaves_no_temporary_file(tmp_path: Path) -> None:
    write_snapshot(FactSet(), tmp_path / "snapshot.json")
    write_snapshot(FactSet(), tmp_path / "snapshot.json")
    assert [path.name for path in tmp_path.iterdir()] == ["snapshot.json"]


def test_failed_write_keeps_the_old_snapshot(tmp_path: Path) -> None:
    (tmp_path / "snapshot.json").mkdir()
    with pytest.raises(SnapshotError, match=r"can't be written"):
        write_snapshot(FactSet(), tmp_path / "snapshot.json")
    assert [path.name for path in tmp_path.iterdir()] == ["snapshot.json"]


def test_file_instead_of_a_folder_is_one_error_and_stays(tmp_path: Path) -> None:
    (tmp_path / "data").write_text("mine")
    with pytest.raises(SnapshotError, match=r"can't be written"):
        write_snapshot(FactSet(), tmp_path / "data" / "snapshot.json")
    assert (tmp_path / "data").read_text() == "mine"


def test_replicas_share_their_equal_parts_in_memory() -> None:
    facts = scenario("healthy")
    pod = facts.pods.known[0]
    replicas = (pod, msgspec.structs.replace(pod, name=f"{pod.name}-2", restarts=7))
    saved = msgspec.structs.replace(facts, pods=Reading(replicas, facts.pods.origin))
    first, second = decode_snapshot(encode_snapshot(saved)).pods.known
    assert (first, second) == replicas
    assert first.node is second.node


def test_series_share_their_times_in_memory() -> None:
    facts = scenario("healthy")
    results = decode_snapshot(encode_snapshot(facts)).queries.known
    answers = [result.series for result in results if not isinstance(result.series, Missing)]
    times = [point.at for answer in answers for series in answer for point in series.points]
    assert results == facts.queries.known
    assert len(times) > len(set(times)) == len(set(map(id, times)))
