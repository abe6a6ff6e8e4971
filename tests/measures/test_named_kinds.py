"""The two measures of a named kind, and what claims make of them."""

from dataclasses import replace
from itertools import combinations_with_replacement

import pytest
from msgspec import structs

from kubefolio.claims import check_claims, parse_ledger
from kubefolio.collect.kind_counts import keep_counts
from kubefolio.facts.base import Missing, Partial
from kubefolio.facts.named_kinds import Counts
from kubefolio.facts.past.history import NO_HISTORY
from kubefolio.measures import CATALOGUE, measure_on_demand
from kubefolio.measures.fleet import measure_fleet
from kubefolio.support.errors import LedgerError
from tests.scenarios.named_kinds import MACHINES, READY, TOTAL, add_kinds, build_machines

BOTH = f"{READY}/{TOTAL}"


def measure(*kinds, edition="private", named=(MACHINES,)):
    facts = structs.replace(add_kinds(*kinds), edition=edition)
    return measure_on_demand(facts, replace(CATALOGUE, kinds=named), NO_HISTORY)


def judge(measured, name, expect):
    ledger = parse_ledger(f"- {{id: one, says: It is so, measure: '{name}', expect: '{expect}'}}", "claims.yml")
    return check_claims(ledger, measured)[0]


@pytest.mark.parametrize(
    ("readiness", "text", "of_all", "of_two"),
    [
        (("True", "True"), "2", "holds", "holds"),
        (("True", "False"), "1", "fails", "fails"),
        (("True", "Unknown"), "1", "fails", "fails"),
        (("True", ""), "at least 1", "cannot-tell", "cannot-tell"),
        (("True", "True", ""), "at least 2", "cannot-tell", "holds"),
        (("True", "False", ""), "at least 1", "fails", "cannot-tell"),
        (("", ""), "not measured", "cannot-tell", "cannot-tell"),
        ((), "0", "cannot-tell", "fails"),
    ],
)
def test_an_object_without_the_condition_is_neither_ready_nor_unready(readiness, text, of_all, of_two):
    measured = measure(build_machines(*readiness))
    assert measured[TOTAL].value == len(readiness)
    assert measured[READY].text == text
    assert judge(measured, BOTH, "all").outcome == of_all
    assert judge(measured, READY, ">= 2").outcome == of_two


def keep_only(used, *kinds):
    return keep_counts(add_kinds(*kinds), used).named_kinds


def test_saving_the_ready_ones_tells_no_more_than_their_measure():
    saved_by_measure = {}
    for size in range(5):
        for readiness in combinations_with_replacement(("True", "False", ""), size):
            machines = build_machines(*readiness)
            whole = measure(machines)[READY]
            (saved,) = keep_only([READY], machines)
            reduced = measure(saved)
            shown = (whole.value, whole.bounds, whole.note)
            assert (reduced[READY].value, reduced[READY].bounds, reduced[READY].note) == shown
            assert isinstance(reduced[TOTAL].value, Missing)
            assert saved_by_measure.setdefault(shown, saved.counts) == saved.counts


@pytest.mark.parametrize(("first", "later"), [(READY, TOTAL), (TOTAL, READY)])
@pytest.mark.parametrize("keeps_first", [True, False])
def test_a_count_that_was_left_out_does_not_come_back_from_the_other_one(first, later, keeps_first):
    saved = keep_only([first], build_machines("True", "False", "False"))
    again = keep_only([first, later] if keeps_first else [later], *saved)
    assert isinstance(measure(*again)[later].value, Missing)


def test_the_counts_include_the_objects_without_a_row():
    measured = measure(build_machines("False", counts=Counts(5000, 5000, 4999)))
    assert judge(measured, BOTH, "all").taken.text == "4,999 of 5,000"


@pytest.mark.parametrize("cause", ["absent", "forbidden", "failed", "not-dumped"])
def test_a_kind_that_was_not_read_is_never_zero(cause):
    measured = measure(build_machines(counts=Missing("it wasn't there", cause)))
    for name in (TOTAL, READY):
        assert judge(measured, name, "0").outcome == "cannot-tell"


def test_a_snapshot_without_the_kind_cannot_tell():
    assert "snapshot" in judge(measure(), TOTAL, "0").reason


def test_a_part_of_the_namespaces_decides_no_claim():
    partial = Partial(Missing("only some namespaces were listed", "forbidden"), ("immich",))
    measured = measure(build_machines("True", origin={"partial": partial}))
    assert judge(measured, BOTH, "all").outcome == "cannot-tell"
    assert "part of the cluster" in measured[TOTAL].note


@pytest.mark.parametrize("readiness", [(), ("",)])
def test_git_has_a_number_of_objects_but_none_of_ready_ones(readiness):
    measured = measure(build_machines(*readiness, origin={"source": "gitops"}))
    assert measured[TOTAL].value == len(readiness)
    assert measured[TOTAL].measure.title.endswith("in Git")
    assert isinstance(measured[READY].value, Missing)


def test_only_private_facts_list_the_measures():
    assert {TOTAL, READY} <= set(measure(build_machines("True")))
    public = measure(build_machines("True"), edition="public")
    assert not any(name.startswith("kinds.") for name in public)
    assert public[READY].value == 1


@pytest.mark.parametrize("edition", ["private", "public"])
def test_several_clusters_add_up_and_say_which_count(edition):
    clusters = {
        "home": measure(build_machines("True", "True"), edition=edition),
        "shed": measure(build_machines("True", ""), edition=edition),
    }
    measured = measure_fleet(clusters)
    assert judge(measured, BOTH, "all").outcome == "cannot-tell"
    assert judge(measured, f"home/{BOTH}", "all").outcome == "holds"
    assert (measured[TOTAL].text, measured[READY].text) == ("4", "at least 3")
    measured = measure_fleet(clusters | {"edge": measure(edition=edition, named=())})
    assert measured[TOTAL].text == "4 in home, shed"
    forbidden = measure(build_machines(counts=Missing("forbidden", "forbidden")), edition=edition)
    assert isinstance(measure_fleet(clusters | {"edge": forbidden})[TOTAL].value, Missing)


@pytest.mark.parametrize("edition", ["private", "public"])
def test_what_git_declares_only_adds_up_with_what_git_declares(edition):
    declared = measure(build_machines("", origin={"source": "gitops"}), edition=edition)
    running = measure(build_machines("True", "True"), edition=edition)
    assert measure_fleet({"edge": declared, "shed": declared})[TOTAL].value == 2
    mixed = measure_fleet({"edge": declared, "home": running})[TOTAL]
    assert (mixed.text, mixed.note) == ("not measured", "at least 2, without edge")
    assert "Git" not in mixed.measure.title


@pytest.mark.parametrize("edition", ["private", "public"])
@pytest.mark.parametrize(
    ("name", "expect", "advice"),
    [
        ("kinds.topics.kafka.strimzi.io.total", "1", "the option 'kinds' doesn't name topics.kafka.strimzi.io"),
        (f"{MACHINES}.total", "1", f"Did you mean '{TOTAL}' or '{READY}'?"),
        (f"kinds.{MACHINES}", "1", f"Did you mean '{TOTAL}'"),
        (f"kinds.{MACHINES}.count", "1", f"Did you mean '{TOTAL}'"),
        ("kinds.virtualmachines.total", "1", "Write the kind as in the option 'kinds'"),
        (f"{TOTAL}@immich", "1", "isn't measured for one application"),
        (READY, "all", f"Write the measure as {BOTH}"),
        (f"{TOTAL}/{READY}", "all", f"Write the part first: {BOTH}"),
        (f"{READY}/pods.total", "all", f"Write the measure as {BOTH}"),
    ],
)
def test_a_mistake_in_a_claim_says_what_to_write(name, expect, advice, edition):
    with pytest.raises(LedgerError) as raised:
        judge(measure(build_machines("True"), edition=edition), name, expect)
    assert advice in str(raised.value)
