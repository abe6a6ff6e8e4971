"""Metrics that a preview is still reading judge nothing, and can't be saved."""

from datetime import UTC, datetime

import pytest
from msgspec.structs import asdict, replace

from kubefolio.collect.read import read_example
from kubefolio.collect.reading.late_metrics import NOT_YET, LateMetrics, MetricsThreads, Question
from kubefolio.facts.base import PENDING, Missing, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.problems import find_stand_ins, list_problems
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.measures import measure_all
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.applications.record import find_record
from kubefolio.rendering.pages.base import PageData
from kubefolio.sources.prometheus import PrometheusSettings
from kubefolio.support.errors import SnapshotError


def read_again(facts):
    return replace(facts, queries=Reading(facts.queries.value, replace(facts.queries.origin, failure=PENDING)))


def test_a_measure_has_its_final_value_or_is_pending():
    final = measure_all(read_example())
    early = measure_all(replace(read_example(), queries=NOT_YET))
    changed = [name for name in final if (early[name].value, early[name].gap) != (final[name].value, final[name].gap)]
    assert "probes.availability.30d" in changed
    for name in changed:
        assert early[name].value == PENDING
        assert any(origin.is_pending for origin in early[name].origins)


def list_fields(facts):
    world = PageData(facts, PageOptions("private"))
    records = [asdict(find_record(world, application)) for application in world.applications]
    return {(record["name"], field): value for record in records for field, value in record.items()}


def test_a_field_that_macros_get_later_says_that_it_is_pending():
    final = list_fields(read_example())
    early = list_fields(replace(read_example(), queries=NOT_YET))
    later = [key for key in final if isinstance(early[key], Missing) and not isinstance(final[key], Missing)]
    assert {field for _, field in later} == {"cpu_cores", "memory_bytes", "restarts"}
    assert {early[key] for key in later} == {PENDING}


@pytest.mark.parametrize("stood_in", [False, True])
def test_earlier_metrics_are_in_doubt_but_no_outage(stood_in):
    facts = read_example()
    earlier = replace(facts.queries, origin=replace(facts.queries.origin, from_snapshot=stood_in))
    facts = read_again(replace(facts, queries=earlier))
    assert measure_all(facts)["probes.availability.30d"].doubt == PENDING.missing
    assert not list_problems(facts)
    assert not find_stand_ins(facts)


@pytest.mark.parametrize("make_pending", [read_again, lambda facts: replace(facts, queries=NOT_YET)])
def test_no_snapshot_gets_them(tmp_path, make_pending):
    with pytest.raises(SnapshotError, match="still being read"):
        write_snapshot(make_pending(read_example()), tmp_path / "facts.json")
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("is_new", [True, False])
def test_a_query_that_earlier_metrics_lack_is_pending(is_new):
    facts = read_example()
    changed = () if is_new else tuple(replace(result, digest="other") for result in facts.queries.value)
    facts = read_again(replace(facts, queries=replace(facts.queries, value=changed)))
    assert measure_all(facts)["alerts.firing"].value == PENDING


def add(late, name, read):
    """Return a cluster's metrics, which `read` gives. No server is asked."""
    question = Question(PrometheusSettings(url=f"http://127.0.0.1/{name}"), None)
    return late.add(name, FactSet(), question, lambda _: read).queries


def let_arrive(request):
    threads = MetricsThreads()
    threads.poll([request])
    request.thread.join()
    assert threads.poll([request])


def test_a_request_that_has_raised_is_made_again():
    def fail():
        raise SnapshotError("the disk is full")

    first = LateMetrics(datetime.now(UTC))
    add(first, "", fail)
    let_arrive(first.requests[""])
    with pytest.raises(SnapshotError, match="the disk is full"):
        add(first, "", fail)

    second = LateMetrics(datetime.now(UTC), first)
    assert add(second, "", read_example) == NOT_YET
    let_arrive(second.requests[""])
    assert add(second, "", read_example) == read_example().queries


def test_a_new_reading_asks_again_for_a_cluster_that_did_not_wait_for_another():
    first = LateMetrics(datetime.now(UTC))
    for name in ("quick", "slow"):
        add(first, name, read_example)
    let_arrive(first.requests["quick"])
    assert add(first, "quick", read_example) != NOT_YET
    first.end_reading()

    second = LateMetrics(datetime.now(UTC), first)
    assert add(second, "quick", read_example) == NOT_YET
    add(second, "slow", read_example)
    assert second.requests["slow"] is first.requests["slow"]
