"""A measure says what it doesn't know: as bounds, as a note, or by having no value."""

from datetime import timedelta

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, Origin, Partial, Reading, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import History, State
from kubefolio.measures import measure_all, upgrades
from kubefolio.measures.base import INCOMPLETE, Measure, Measurement, take
from kubefolio.measures.fleet import SUMS, measure_fleet
from kubefolio.measures.standard.settings import Exemption
from tests.model.manifests import deployment, labels
from tests.model.upstream import node, synced
from tests.scenarios import scenario
from tests.scenarios.moments import LONG_AGO, NOW

PARTLY = Partial(Missing("not all of it", "forbidden"))


@pytest.mark.parametrize(
    ("source", "unit", "text", "part"),
    [
        ("kubernetes", "count", "1", "cluster"),
        ("gitops", "count", "1 or more", "repository"),
        ("gitops", "ratio", "100%", "repository"),
    ],
)
def test_a_number_from_a_part_says_so_and_meets_no_claim(source, unit, text, part):
    lists = [Reading((), Origin("gitops", "/a", NOW)), Reading((1,), Origin(source, "/b", LONG_AGO, partial=PARTLY))]
    taken = take(Measure("", "", "", lambda _: sum(len(reading.known) for reading in lists), unit), FactSet())
    assert (taken.text, taken.note) == (text, f"Only counts the part of the {part} that could be read.")
    assert (taken.decide(bool), taken.observed_at) == (None, LONG_AGO)


def test_an_answer_with_a_warning_meets_no_claim():
    taken = take(Measure("", "", "", lambda _: note_origins(INCOMPLETE) or 1), FactSet())
    assert (taken.text, taken.decide(bool)) == ("1 (incomplete)", None)


ABSENT, FORBIDDEN = Missing("none", "absent"), Missing("not allowed", "forbidden")


@pytest.mark.parametrize(
    ("values", "total"),
    [((2, ABSENT), 2), ((2, FORBIDDEN), "forbidden"), ((ABSENT, FORBIDDEN), "forbidden"), ((ABSENT, ABSENT), "absent")],
)
def test_a_cluster_without_a_kind_adds_nothing_but_an_unread_one_leaves_no_sum(values, total):
    measure = Measure("", "", "", len)
    clusters = {
        name: dict.fromkeys(SUMS, Measurement(measure, value, ())) for name, value in zip("ab", values, strict=True)
    }
    value = measure_fleet(clusters)["nodes.total"].value
    assert getattr(value, "cause", value) == total


@pytest.mark.parametrize(
    ("down", "with_outage"),
    [({}, "undecidable"), ({"probes": 0}, 0), ({"probes": 9}, 1)],
    ids=["unknown", "up", "down"],
)
def test_an_upgrade_without_known_uptime_is_not_free_of_outages(down, with_outage):
    days = [NOW - timedelta(days=1), NOW]
    minutes = {str(day.date()): down["probes"] for day in days} if down else {}
    past = History(
        State(day, versions={"kubernetes": version}, down=minutes)
        for day, version in zip(days, ("1.34", "1.35"), strict=True)
    )
    total, hit = (take(measure, scenario("healthy")).value for measure in upgrades.build_measures(past))
    assert (total, getattr(hit, "cause", hit)) == (1, with_outage)


def test_an_upgrade_without_known_uptime_does_not_hide_one_with_an_outage():
    days = [NOW - timedelta(days=back) for back in (4, 3, 0)]
    down = {str(days[0].date()): 9}
    past = History(State(day, versions={"kubernetes": f"1.3{at}"}, down=down) for at, day in enumerate(days))
    _, hit = (take(measure, scenario("healthy")) for measure in upgrades.build_measures(past))
    assert hit.text == "at least 1 in the 4 days observed"


def test_an_exemption_needs_its_check_and_one_of_its_applications():
    exemption = Exemption(("db", "web-*"), ("probes",), "why")
    asked = [("web-1", "probes"), ("web-1", "quota"), ("shop", "probes")]
    assert [exemption.covers(*pair) for pair in asked] == [True, False, False]


def test_measures_know_their_names_without_being_taken():
    measures = measure_all(FactSet())
    assert ("nodes.total" in measures, "nodes.none" in measures) == (True, False)


def test_a_workload_of_an_unknown_operator_widens_the_bounds():
    by_hand = deployment("shop/debug")
    of_operator = deployment("shop/gadget", labels=labels(managed_by="gadgets"))
    in_git = synced("shop", [deployment("shop/web"), deployment("shop/api")])
    measures = measure_all(read_objects([node(), *in_git, by_hand, of_operator]))
    assert (measures["gitops.share"].text, measures["gitops.share"].bounds) == ("50% or more", (2 / 4, 2 / 3))
    assert measures["gitops.unmanaged"].bounds == (1, 2)
