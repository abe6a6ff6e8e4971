"""Numbers at the edges: of a format, of a window, and of the hour after a deployment."""

import dataclasses
from datetime import date, datetime, timedelta

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.repository import ApplicationHistory, Commit, CommitHistory
from kubefolio.measures.availability import OBJECTIVES, Day, Outage, Window
from kubefolio.measures.availability.periods import merge_outages
from kubefolio.measures.availability.wording import describe_coverage, describe_observed, qualify, qualify_budget
from kubefolio.measures.base import Bounds, Measure, Measurement, format_bounds, format_value, take
from kubefolio.measures.delivery import MEASURES
from kubefolio.measures.fleet import SUMS, measure_fleet
from tests.measures.test_delivery import at, deployed
from tests.scenarios.moments import NOW
from tests.scenarios.objects import found

MONTH = 30 * 1440


def spaced(text):
    return text.replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("unit", "texts"),
    [
        ("ratio", {0: "0%", 0.00009: "under 0.01%", 0.0001: "0.01%", 0.00999: "0.99%", 0.01: "1%", 0.0126: "1.3%"}),
        ("ratio", {0.1235: "12.4%", 0.8949: "89.5%", 0.9: "90%", 0.9006: "90.06%", 0.99999: "99.99%", -0.5: "-50%"}),
        ("bytes", {1023: "1,023 B", 1023.6: "1 KiB", 1536 * 2**10: "1.5 MiB", 1536 * 2**40: "1.5 PiB"}),
        ("seconds", {0.999: "999 ms", 1.25: "1.2 s", -1.5: "-1.5 s", 90: "1.5 min", 1800: "30 min"}),
        ("minutes", {59.5: "59.5 min", 59.96: "1 h", -90: "-1 h 30 min", 1439: "23 h 59 min", 1445: "1 d 5 min"}),
    ],
)
def test_a_format_changes_at_its_limits(unit, texts):
    assert {value: spaced(format_value(value, unit)) for value in texts} == texts


def test_bounds_of_a_share_are_rounded_outwards():
    assert format_bounds(Bounds(0.99129, 0.99121), "ratio") == ("99.12%", "99.13%")
    assert format_bounds(Bounds(0.9912, 0.9912), "ratio") == ("99.12%", "99.12%")
    assert format_bounds(Bounds(2, 3), "count") == ("2", "3")


@pytest.mark.parametrize(
    ("bounds", "doubt", "is_outside"),
    [((0, 1), "", True), ((2, 3), "", False), ((2, 3), "old", None), ((1, 4), "", None), ((4, 9), "old", True)],
)
def test_a_test_with_two_sides_must_hold_between_the_bounds_too(bounds, doubt, is_outside):
    measurement = Measurement(Measure("", "", "", len), bounds[0], (), doubt=doubt, bounds=Bounds(*bounds))
    assert measurement.decide(lambda value: value <= 1 or value >= 4, (1, 4)) is is_outside


@pytest.mark.parametrize(("bounds", "text", "holds"), [(None, "3", True), (Bounds(1, 4), "3 or more", None)])
def test_a_sum_over_clusters_is_as_uncertain_as_its_parts(bounds, text, holds):
    exact = Measurement(Measure("", "", "", len), 2, ())
    other = Measurement(exact.measure, 1, (), bounds=bounds, qualifier=text.removeprefix("3").strip())
    total = measure_fleet({"home": dict.fromkeys(SUMS, exact), "work": dict.fromkeys(SUMS, other)})["gitops.unmanaged"]
    assert (total.text, total.bounds, total.decide(lambda count: count <= 3)) == (text, bounds and (3, 6), holds)


def month(*, down=0, unobserved=0, late=0):
    observed = MONTH - unobserved - late
    return Window(OBJECTIVES[1], 30, NOW, 1 - down / observed, observed, NOW - timedelta(minutes=MONTH - late))


def test_a_window_accounts_for_every_minute():
    window = month(down=10, unobserved=20, late=30)
    assert (window.unobserved_min, window.gap_min, window.held_min) == (50, 20, MONTH - 30)
    assert window.bounds == pytest.approx((1 - 60 / MONTH, 1 - 10 / MONTH), abs=1e-11)
    assert window.left_bounds == pytest.approx((-16.8, 33.2))
    assert [month(late=minutes).is_short for minutes in (1, 2)] == [False, True]
    overfull = month(unobserved=-1, late=-1)
    assert (overfull.unobserved_min, overfull.gap_min, overfull.held_min) == (0, 0, MONTH)


@pytest.mark.parametrize(
    ("observed", "words"),
    [(2879, "1 d 23 h"), (2880, "2 days"), (4314, "2 days"), (4315, "3 days"), (MONTH - 2, "29 days")],
)
def test_a_short_window_never_sounds_whole(observed, words):
    window = month(late=MONTH - observed)
    assert spaced(describe_observed(window)) == f"in the {words} observed"
    assert qualify(window).startswith(("with no data for", "in the 29 days"))


@pytest.mark.parametrize(
    ("down", "unobserved", "is_open"), [(0, 43, False), (0, 44, True), (43, 1, True), (44, 9, False), (43, 0, False)]
)
def test_time_without_data_is_named_if_it_could_decide(down, unobserved, is_open):
    window = month(down=down, unobserved=unobserved)
    assert qualify(window).startswith("with no data for") is is_open
    assert bool(qualify_budget(window)) is bool(describe_coverage(window)) is bool(unobserved)


def test_a_day_may_lack_five_minutes():
    days = [Day(date(2026, 1, 1), 1440, observed, 1.0) for observed in (1441, 1435, 1434)]
    assert [(day.gap_min, day.is_gappy) for day in days] == [(0, False), (5, False), (6, True)]


def outage(start, end, down, *, is_off=False):
    return Outage(NOW + timedelta(minutes=start), NOW + timedelta(minutes=end), down, is_off=is_off)


def test_outages_of_one_kind_are_one_within_five_minutes():
    outages = [outage(7, 9, 0.5), outage(0, 2, 2, is_off=True), outage(15, 16, 1), outage(16, 30, 0)]
    merged = dataclasses.replace(outage(0, 9, 2.5, is_off=True), pause_min=5)
    assert merge_outages(outages) == [merged, *outages[2:]]


def measure(name, *times):
    return take(next(one for one in MEASURES if one.id == f"delivery.{name}"), deployed(*times)).value


@pytest.mark.parametrize(("time", "rate"), [("02:10", 0), ("02:11", 1), ("03:15", 1), ("03:16", 0)])
def test_an_outage_at_ten_past_three_follows_the_deployments_of_that_hour(time, rate):
    assert measure("failure_rate", at(8, time)) == rate


def test_deployments_count_for_thirty_days():
    oldest = deployed().observed_at - timedelta(days=30)
    assert measure("deployments", oldest, oldest + timedelta(seconds=1)) == 1


@pytest.mark.parametrize(
    ("deployments", "commit", "minutes"),
    [
        (["10-01", "11-10"], "11-10", 0),
        (["11-08", "11-10"], "11-09", 1440),
        (["11-08", "11-10"], "11-08", None),  # Argo CD may have forgotten an earlier deployment
        (["10-01", "10-03", "11-10"], "10-02", None),
    ],
)
def test_lead_time_runs_from_a_commit_to_its_first_deployment_in_the_window(deployments, commit, minutes):
    *times, committed_at = (datetime.fromisoformat(f"2026-{day}T00:00Z") for day in (*deployments, commit))
    history = ApplicationHistory("shop", "argocd", "Application", None, (Commit("", committed_at, ""),))
    facts = replace(deployed(*times), history=found(CommitHistory((history,))))
    value = take(next(one for one in MEASURES if one.id == "delivery.lead_time"), facts).value
    assert (None if isinstance(value, Missing) else value) == minutes
