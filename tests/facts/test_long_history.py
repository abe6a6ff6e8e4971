"""A long history is read in memory that grows as its file does."""

import tracemalloc
import weakref
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kubefolio.collect.recording.history import skim_history, write_history
from kubefolio.facts.base import NotReadError, attempt
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.past.history import History, State, skim, unfold
from kubefolio.facts.past.history_file import encode_lines
from tests.scenarios import scenario

FIRST_DAY = datetime(2016, 1, 1, tzinfo=UTC)
VALUES = st.none() | st.dictionaries(st.sampled_from(["2016-01-01", "2016-01-02"]), st.sampled_from([None, 0, 1]))
DAYS = st.integers(0, 3).map(lambda day: FIRST_DAY + timedelta(days=day))


@pytest.mark.slow
@given(st.lists(st.builds(State, DAYS, versions=VALUES, down=VALUES, traffic=VALUES), max_size=6))
def test_skimming_keeps_the_last_state_and_all_changes(lines):
    lines.sort(key=lambda line: line.at)  # other orders come from a wrong clock
    whole = list(unfold(lines))
    skimmed = skim(lines)
    assert skimmed[-1:] == whole[-1:]
    assert [state.versions for state in skimmed] == [state.versions for state in whole]
    assert History(skimmed).changes == History(whole).changes


NAMES = [f"app-{number}" for number in range(30)]
UPGRADES = st.none() | st.dictionaries(st.sampled_from([*NAMES, "new"]), st.sampled_from(["1", "2", None]), max_size=2)


@pytest.mark.slow
@given(st.lists(UPGRADES, max_size=12))
def test_skimming_keeps_each_version_of_many_applications(upgrades):
    days = enumerate([dict.fromkeys(NAMES, "1"), *upgrades])
    lines = [State(FIRST_DAY + timedelta(days=day), versions=versions) for day, versions in days]
    whole = list(unfold(lines))
    skimmed = skim(lines)
    assert skimmed == whole
    assert type(skimmed[-1].versions) is dict
    assert History(skimmed).changes == History(whole).changes


def test_a_daily_upgrade_doesnt_cost_a_copy_of_all_versions():
    first = State(FIRST_DAY, versions={f"app-{number}": "1" for number in range(2000)})
    lines = [first, *(State(FIRST_DAY + timedelta(days=day), versions={f"app-{day}": "2"}) for day in range(1, 200))]

    def find_peak(read):
        tracemalloc.start()
        try:
            list(read(lines))
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    assert find_peak(skim) < find_peak(unfold) / 5


def record(file):
    write_history(file, scenario("healthy"))


@pytest.mark.slow
@pytest.mark.parametrize("use", [lambda file: skim_history(file).changes, record], ids=["read", "record"])
def test_four_times_the_days_take_about_four_times_the_memory(tmp_path, use):
    def find_peak(count):
        days = [FIRST_DAY + timedelta(days=day) for day in range(count)]
        file = tmp_path / f"{count}.jsonl"
        file.write_bytes(encode_lines(State(day, uptime={f"api {day.date()}": "1440 up"}) for day in days))
        tracemalloc.start()
        try:
            use(file)
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    use(tmp_path / "imports.jsonl")
    assert find_peak(1600) < 5 * find_peak(400)


def test_facts_that_remember_an_error_dont_keep_the_variables_of_its_caller():
    @once
    def list_pods(facts):
        try:
            return facts.pods.known
        except NotReadError as error:
            raise NotReadError(error.missing) from error

    def measure_beside_a_history(facts):
        days = {FIRST_DAY}
        attempt(lambda: list_pods(facts))
        return weakref.ref(days)

    facts = FactSet()
    assert measure_beside_a_history(facts)() is None
