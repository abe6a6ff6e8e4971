"""A build and a save cost no more than `benchmarks/counts.json` records."""

import json

import pytest

from benchmarks.counts import RECORD, count_costs, hash_lock, list_differences

RECORDED = json.loads(RECORD.read_text("utf-8"))
TOLERANCE = 0.02
ADVICE = "record new counts with 'make counts', and say in that commit what the cost bought"


def test_the_counts_are_for_the_locked_dependencies():
    assert RECORDED["lock"] == hash_lock(), f"requirements/site.txt has changed: {ADVICE}"


@pytest.mark.slow
def test_no_count_is_two_percent_over_its_record():
    if RECORDED["lock"] != hash_lock():
        pytest.skip("the counts are for other versions than requirements/site.txt locks")
    if differences := list_differences(RECORDED["python"]):
        pytest.skip("; ".join(differences))
    excesses = []
    for name, count in count_costs().items():
        recorded = RECORDED["counts"][name]
        growth = count / recorded - 1
        if growth >= TOLERANCE:
            excesses.append(f"{count:,} {name}: {growth:.1%} over the recorded {recorded:,}.")
    assert not excesses, "\n".join([*excesses, f"Make it cheaper, or {ADVICE}."])
