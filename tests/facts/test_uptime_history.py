"""Uptime in the history."""

import pytest

from kubefolio.facts.past.uptime_history import Memory, record_uptime
from kubefolio.facts.uptime import Span, Uptime, time_of

SPANS = (Span(10, 20, 1.0), Span(20, 30, 0.000001), Span(1400, 1450, 0.0, is_off=True), Span(1450, 1460, 0.0))
RECORDED = {
    "api 1970-01-01": "10 unobserved, 10 up, 10 0.000001, 1370 unobserved, 40 off",
    "api 1970-01-02": "10 off, 10 down",
}


def test_days_are_read_as_they_were_written():
    assert record_uptime("api", Uptime(time_of(2000), SPANS), {}) == RECORDED
    assert Memory(RECORDED).recall("api") == SPANS


def test_a_collection_that_knows_less_takes_nothing_away():
    uptime = Uptime(time_of(2000), (Span(1460, 1470, 1.0),))
    assert record_uptime("api", uptime, RECORDED) == {"api 1970-01-02": "10 off, 10 down, 10 up"}


@pytest.mark.parametrize("text", ["1441 up", "10 up, 5 1.5", "-5 up", "0 up", "", 7])
def test_a_damaged_day_is_unobserved(text):
    assert Memory({"api 1970-01-01": text, "api 1970-02-30": "10 up"}).recall("api") == ()
