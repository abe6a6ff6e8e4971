"""Windows, days and outages from the minutes of an objective."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, QueryResult, Series
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.uptime import HostUptime, Span, Uptime, minute_of
from kubefolio.measures import CATALOGUE
from kubefolio.measures.availability import OBJECTIVES, Objective, list_days, list_outages, read_window
from kubefolio.measures.availability.objective import measure_hosts
from kubefolio.measures.availability.summaries import RecordedQueries
from kubefolio.measures.base import Measurement, take
from kubefolio.rendering.pages.reliability.budgets import summarise_budgets
from kubefolio.rendering.pages.reliability.days import describe_day, summarise_days
from tests.measures import test_availability as older
from tests.scenarios.moments import NOW
from tests.scenarios.objects import found

PROBES, API = OBJECTIVES
NOON = NOW.replace(hour=12, minute=0, second=0)
END = minute_of(NOON)
DAY = 1440


def spans(*rows):
    """Return spans from minutes before noon."""
    return tuple(Span(END - start, END - end, share) for start, end, share in rows)


def observed(*rows, hosts=(), **fields):
    probed = tuple(HostUptime(host, "", spans(*own)) for host, own in dict(hosts).items())
    return with_uptime(Uptime(NOON, spans(*rows), hosts=probed, **fields))


def with_uptime(uptime):
    result = QueryResult(PROBES.uptime.id, PROBES.promql, (Series((), ()),), 0, 0, (), uptime=uptime)
    return replace(FactSet(), queries=found(result, source="prometheus"))


def test_a_window_has_only_its_own_minutes():
    facts = observed((40 * DAY, 30 * DAY - 432, 0), (30 * DAY - 432, 0, 1))
    month, quarter = (read_window(facts, PROBES, days) for days in (30, 90))
    assert (month.share, month.measured_min, month.first) == (0.99, 30 * DAY, NOON - timedelta(days=30))
    assert (quarter.measured_min, quarter.first) == (40 * DAY, NOON - timedelta(days=40))


@pytest.mark.parametrize("facts", [observed(), observed((40 * DAY, 30 * DAY, 1))])
def test_a_window_without_minutes_has_no_value(facts):
    assert isinstance(attempt(lambda: read_window(facts, PROBES, 30)), Missing)


def test_today_ends_now_and_each_day_has_its_share():
    *_, before, yesterday, today = list_days(observed((1440, 720, 0.5), (720, 0, 1)), PROBES)
    assert (today.date, today.minutes, today.measured_min, today.share) == (NOON.date(), 720, 720, 1)
    assert (yesterday.minutes, yesterday.measured_min, yesterday.share) == (DAY, 720, 0.5)
    assert before.share is None


def test_an_outage_names_its_hosts_and_a_gap_needs_six_minutes():
    hosts = {"a": [(100, 95, 1), (95, 90, 0)], "b": [(100, 90, 1), (20, 10, 0)], "": [(100, 90, 0)]}
    facts = observed((200, 150, 1), (144, 100, 1), (100, 90, 0.5), (90, 50, 1), (45, 0, 1), hosts=hosts)
    outages = [(END - minute_of(each.start), each.down_min, each.places) for each in list_outages(facts, PROBES)]
    assert outages == [(150, 0, ()), (100, 5, ("a",))]


def test_an_application_is_down_while_one_of_its_hosts_is():
    hosts = {"a": [(100, 90, 0), (90, 0, 1)], "b": [(100, 20, 1), (20, 0, 0)], "other": [(100, 0, 0)]}
    assert measure_hosts(observed((100, 0, 1), hosts=hosts), PROBES, ["a", "b"], 30).value == 0.7
    assert isinstance(measure_hosts(older.facts(), PROBES, ["a"], 30).value, Missing)


@pytest.mark.parametrize(
    ("clusters", "title"),
    [
        ([observed((9, 0, 1), is_public=True), FactSet()], "Public services"),
        ([observed((9, 0, 1), is_public=True), observed((9, 0, 1))], "Monitored services"),
    ],
)
def test_services_are_called_public_only_if_they_are_known_to_be(clusters, title):
    assert [objective.title for objective in CATALOGUE.labelled_for(clusters).objectives] == [title, API.title]


@pytest.mark.parametrize(("share", "is_met"), [(0.999, True), (0.99899, False)])
def test_a_target_is_met_from_its_own_value_on(share, is_met):
    objective = Objective("shop", "", "", "", 99.9 / 100)
    assert objective.is_met(Measurement(objective.measures[0], share, ())) is is_met


def test_a_query_says_whether_it_goes_silent_with_the_cluster():
    objectives = (PROBES, API, Objective("shop", "", "up", ""))
    assert [objective.uptime.watches for objective in objectives] == ["probes", "cluster", "other"]


def test_the_queries_of_older_snapshots_are_spelt_as_they_were_recorded():
    queries = RecordedQueries(PROBES)
    assert queries.minutes(30).promql == "count_over_time((avg(probe_success))[2591999s:1m])"
    assert (queries.each_day.window_s, queries.each_day.aligned) == (88 * 86400, True)
    assert dict(queries.by_minute.days) == {"probes.days": 1, "probes.days.measured": 1435}


@pytest.mark.parametrize(("share", "is_read"), [(0, True), (1.5, False), (-0.5, False)])
def test_an_older_window_is_a_share_or_nothing(share, is_read):
    window = attempt(lambda: older.window(share, DAY, NOW - timedelta(days=1)))
    assert isinstance(window, Missing) is not is_read


def test_an_older_outage_names_the_addresses_that_were_down_in_it():
    queries = RecordedQueries(PROBES)
    at = older.at
    runs = older.minutes((at(0, 1), at(0, 59), 1), (at(1), at(1, 9), 0), (at(1, 10), NOW - timedelta(minutes=6), 1))
    [by_minute] = older.facts((queries.by_minute, runs)).queries.known
    down = {"first": [at(1), at(2)], "last": [at(1, 9)], "after": [at(1, 10)]}
    series = [Series((("instance", name),), tuple(Point(time, 0) for time in times)) for name, times in down.items()]
    failed = QueryResult(queries.failed.id, queries.failed.promql, tuple(series), 0, 0, ())
    outage, gap = list_outages(replace(FactSet(), queries=found(by_minute, failed)), PROBES)
    assert (outage.down_min, outage.places) == (10, ("first", "last"))
    assert (gap.end, gap.places) == (NOW.replace(second=0) + timedelta(minutes=1), ())


def judge(facts):
    """Return the availability of 30 days, its verdict, and the heading of the Reliability page."""
    taken = take(PROBES.measures[0], facts)
    heading = summarise_budgets({PROBES: read_window(facts, PROBES, 30)}, {PROBES: taken})
    return taken.text, PROBES.is_met(taken), heading.removeprefix("Public services: ")


def test_a_young_site_is_met_so_far():
    facts = observed((15 * DAY, 2, 1), (2, 0, 0))
    text = "99.99% in the first 15 days on record"
    assert judge(facts) == (text, True, "Target met so far")
    assert take(PROBES.measures[1], facts).value == 19.6


def test_a_young_site_has_only_the_budget_of_its_days():
    _, is_met, heading = judge(observed((15 * DAY, 30, 1), (30, 0, 0)))
    assert (is_met, heading) == (False, "30 minutes down, 21 allowed")


def test_a_gap_after_the_first_sample_is_unknown():
    text, is_met, _ = judge(observed((15 * DAY, 3 * DAY, 1)))
    assert (text, is_met) == ("80% to 100% with no data for 3\u00a0d", None)


@pytest.mark.parametrize(
    "facts",
    [observed((40 * DAY, 35 * DAY, 1), (15 * DAY, 0, 1)), observed((15 * DAY, 0, 1), watched_since=END - 400 * DAY)],
)
def test_a_site_with_older_records_is_not_young(facts):
    assert judge(facts)[1] is None


@pytest.mark.parametrize(
    ("memory", "is_older"),
    [
        (Memory({"probes 2020-01-01": "1440 up"}), True),
        (Memory(downtime={"2020-01-01": 0}), True),
        (Memory({"api 2020-01-01": "1440 up"}, downtime={"2020-01-01": 0}), False),
    ],
)
def test_the_history_knows_of_days_that_a_collection_does_not_read(memory, is_older):
    assert isinstance(memory.find_earlier_start("probes", END), int) is is_older


def test_a_renamed_host_is_not_young():
    facts = observed((40 * DAY, 0, 1), hosts={"": [(40 * DAY, 5 * DAY, 0)], "new": [(5 * DAY, 0, 1)]})
    assert PROBES.is_met(measure_hosts(facts, PROBES, ["new"], 30)) is None


@pytest.mark.parametrize(
    ("created_min", "text", "is_met"),
    [
        (5 * DAY + 90, "100% in the first 5 days on record", True),
        (10 * DAY, "50% to 100% with no data for 5\u00a0d", None),
        (50 * DAY, "16.66% to 100% with no data for 25\u00a0d", None),
        (4 * DAY, "100% in the first 5 days on record", True),  # traffic is dated by its day
        (2 * DAY, "16.66% to 100% with no data for 25\u00a0d", None),
    ],
)
def test_an_application_is_as_young_as_its_namespace(created_min, text, is_met):
    namespace = Namespace("shop", "Active", "", "", "", created_at=NOON - timedelta(minutes=created_min))
    facts = replace(observed((40 * DAY, 0, 1), hosts={"new": [(5 * DAY, 0, 1)]}), namespaces=found(namespace))
    taken = measure_hosts(facts, PROBES, ["new"], 30, "shop")
    assert (taken.text, PROBES.is_met(taken)) == (text, is_met)


@pytest.mark.parametrize(
    ("former", "is_met"),
    [
        ([(40 * DAY, 20 * DAY, 0)], True),  # it was gone long before
        ([(40 * DAY, 5 * DAY, 1)], True),
        ([(40 * DAY, 6 * DAY, 1), (6 * DAY, 5 * DAY, 0)], None),
        ([(40 * DAY, 6 * DAY, 1), (6 * DAY, 0, 0)], None),  # its probe was forgotten
    ],
)
def test_a_new_application_does_not_shed_the_outages_of_a_host_that_it_may_have_been(former, is_met):
    facts = observed((40 * DAY, 0, 1), hosts={"": former, "new": [(5 * DAY, 0, 1)]})
    assert PROBES.is_met(measure_hosts(facts, PROBES, ["new"], 30, "old", NOON - timedelta(days=5))) is is_met


def test_no_heading_denies_a_short_outage_of_one_host_among_many():
    facts = observed((40 * DAY, 100, 1), (100, 99, 0.99), (99, 0, 1))
    days = list_days(facts, PROBES)
    assert (judge(facts)[2], summarise_days(days)) == (
        "1 minute down, 43 allowed",
        "41 calendar days: 1 with an outage",
    )
    assert describe_day(days[-1]).endswith("some down for 1\u00a0min")


def test_a_host_without_a_probe_says_so():
    assert "no probe" in measure_hosts(observed((DAY, 0, 1)), PROBES, ["new"], 30).value.missing


def test_a_prober_that_stops_during_an_outage_leaves_the_miss_and_both_bounds():
    text, is_met, _ = judge(observed((40 * DAY, 6 * DAY, 1), (6 * DAY, 3 * DAY, 0)))
    assert (text, is_met) == ("80% to 90% with no data for 3\u00a0d", False)


@pytest.mark.parametrize(
    ("down_min", "heading"), [(0.2, "1 minute down, 43 allowed"), (43.3, "44 minutes down, 43 allowed")]
)
def test_the_heading_rounds_no_failure_away(down_min, heading):
    assert judge(observed((40 * DAY, 100, 1), (100, 0, 1 - down_min / 100)))[2] == heading
