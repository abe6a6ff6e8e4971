"""Only a volume that grew steadily for five days, and would be full within 90, gets a forecast."""

from datetime import timedelta
from math import exp, floor
from random import Random

import pytest

from benchmarks.facts import NOW
from kubefolio.facts.metrics import Point
from kubefolio.model.usage.growth import find_growth


def sample(used, days=7, without=(0, 0)):
    """Return a function of the day every four hours, except between two days."""
    steps = [step / 6 for step in range(round(6 * days) + 1)]
    return [Point(NOW + timedelta(days=day), used(day)) for day in steps if not without[0] < day < without[1]]


def steady(day):
    return 50 + day


NOISE = Random(90)  # noqa: S311
STEADY = {
    "even": sample(steady),
    "noisy": sample(lambda day: steady(day) + NOISE.uniform(-0.1, 0.1)),
    "daily stairs": sample(lambda day: 50 + floor(day + 0.4)),
    "five days": sample(steady, days=5),
    "a day without samples": sample(steady, without=(2, 3)),
}
UNSTEADY = {
    "constant": sample(lambda _: 50),
    "shrinking": sample(lambda day: 50 - day),
    "daily sawtooth": sample(lambda day: 50 + 10 * (day % 1) + day),
    "sawtooth of four days": sample(lambda day: 50 + 5 * (day % 4)),
    "step": sample(lambda day: 50 + 30 * (day > 3.5)),
    "step during growth": sample(lambda day: steady(day) + 4 * (day > 3.5)),
    "step at the end": sample(lambda day: steady(day) + 4 * (day == 7)),
    "first fill": sample(lambda day: 50 * (1 - exp(-day))),
    "clean-up": sample(lambda day: steady(day) - 1 * (day > 4)),
    "stopped": sample(lambda day: steady(min(day, 5.5))),
    "just begun": sample(lambda day: steady(max(day, 4))),
    "three days without samples": sample(steady, without=(2, 5)),
    "under five days": sample(steady, days=4.8),
}


@pytest.mark.parametrize("shape", STEADY)
def test_steady_growth_is_continued(shape):
    assert find_growth(STEADY[shape], available=35).days_left == pytest.approx(35, rel=0.03)


@pytest.mark.parametrize("shape", UNSTEADY)
def test_other_changes_are_not(shape):
    assert find_growth(UNSTEADY[shape], available=5).days_left is None


@pytest.mark.parametrize(("available", "days_left"), [(0.5, 0.5), (90, 90), (91, None), (0, None), (-1, None)])
def test_a_forecast_is_for_a_volume_that_is_not_full_yet_and_will_be_within_90_days(available, days_left):
    assert find_growth(STEADY["even"], available).days_left == days_left


def test_a_change_is_known_after_a_day():
    assert find_growth([], 5) is None
    assert find_growth(sample(steady, days=0.8), 5) is None
    assert find_growth(sample(lambda day: abs(day - 1), days=3), 5) == (1, 2, 3, None)
