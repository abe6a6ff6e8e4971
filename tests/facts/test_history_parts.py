"""A history in two files says the same as in one, on each branch and on each computer."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kubefolio.facts.past.history import State, unfold
from kubefolio.facts.past.history_parts import join_private, select_public, update_private

FIRST_DAY = datetime(2016, 1, 1, tzinfo=UTC)
VALUES = st.none() | st.dictionaries(st.sampled_from(["shown", "hidden", "secret"]), st.sampled_from([None, 0, 1]))


def line(day, values):
    return State(FIRST_DAY + timedelta(days=day), measures=values, backups=values)


def histories(days):
    by_day = st.dictionaries(st.sampled_from(days), VALUES)
    return by_day.map(lambda values: [line(day, values[day]) for day in sorted(values)])


def commit(lines):
    return [select_public(whole, lambda _, key: key == "shown") for whole in lines]


def list_values(lines):
    return [(state.measures or {}, state.backups or {}) for state in unfold(lines)]


@pytest.mark.slow
@given(histories(range(0, 12, 2)), histories(range(1, 12, 2)))
def test_two_branches_that_share_a_private_file_each_get_their_own_values_back(main, branch):
    private = list(update_private([], [], main))
    private = list(update_private(private, [], branch))
    private = list(update_private(private, commit(main), main))
    assert list_values(join_private(commit(main), private)) == list_values(main)
    assert list_values(join_private(commit(branch), private)) == list_values(branch)


def test_a_line_from_another_computer_has_the_earlier_backups_but_no_earlier_measures():
    private = [line(0, {"shown": 1, "hidden": 5}), line(2, {"shown": 3})]
    public = [line(day, {"shown": day + 1}) for day in range(3)]
    assert list_values(join_private(public, private))[1:] == [
        ({"shown": 2}, {"shown": 2, "hidden": 5}),
        ({"shown": 3, "hidden": 5}, {"shown": 3, "hidden": 5}),
    ]


def test_a_line_that_a_merge_doubled_loses_no_private_values():
    private = [line(0, {"hidden": 5}), line(1, {"hidden": 6})]
    public = [line(0, None), line(0, None), line(1, None)]
    assert list_values(join_private(public, private)) == list_values([private[0], *private])


def test_twice_the_days_take_twice_the_comparisons():
    def count_comparisons(days):
        compared = []

        class Runs(str):
            __slots__ = ()

            def __ne__(self, other):
                compared.append(other)
                return super().__ne__(other)

        lines = [State(FIRST_DAY + timedelta(days=day), backups={f"{day}": Runs("1 0")}) for day in range(days)]
        join_private(commit(lines), list(update_private(lines, lines, lines)))
        return len(compared)

    assert 0 < count_comparisons(200) <= 2 * count_comparisons(100)
