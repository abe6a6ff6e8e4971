"""Numbers, dates and times as people type them: the right value, or a refusal that says why."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from babel.dates import format_date
from babel.numbers import format_decimal

from kubefolio.support.spelling import read_date, read_number, read_time, spell_duration, spell_price

DAY = date(2026, 11, 8)


@pytest.mark.parametrize("locale", ["en", "es", "de", "de_CH", "fr", "sv"])
@pytest.mark.parametrize("number", ["99.9", "0.125", "-3", "1234567", "12345.6"])
def test_numbers_are_read_as_cldr_writes_them(number, locale):
    assert read_number(format_decimal(Decimal(number), locale=locale)) == Decimal(number)


@pytest.mark.parametrize("locale", ["en_US", "en_GB", "es"])
@pytest.mark.parametrize("length", ["medium", "long"])
def test_dates_are_read_as_cldr_writes_them(locale, length):
    for month in range(1, 13):
        day = date(2027, month, 3)
        assert read_date(format_date(day, length, locale)) == day


@pytest.mark.parametrize("text", ["2026/12/25", "25.12.2026", "25/12/2026", "12/25/2026", "December 25th, 2026"])
def test_a_date_with_one_meaning_is_read(text):
    assert read_date(text) == date(2026, 12, 25)


@pytest.mark.parametrize(
    "text",
    [
        "3:10",
        "3:10 a.m.",
        "2026-11-08 03:10 UTC",
        "2026-11-08T03:10:00Z",
        "2026-11-08 04:10 +01:00",
        "8 Nov 2026, 4:10 CET",
        "04:10 Europe/Madrid",
        "2026-11-07 10:10 PM UTC-5",
        "2026-11-07 22:10 America/New_York",
    ],
)
def test_times_are_converted_to_utc(text):
    assert read_time(text, DAY).isoformat() == datetime(2026, 11, 8, 3, 10, tzinfo=UTC).isoformat()


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("25:10", "isn't a time"),
        ("2026-11-08 24:00", "isn't a time"),
        ("3:10 CST", "unknown time zone"),
        ("2026-10-25 02:30 Europe/Madrid", "the clocks changed"),
        ("08/11/2026 03:10", "2026-08-11 or 2026-11-08"),
    ],
)
def test_an_unclear_time_is_refused(text, advice):
    with pytest.raises(ValueError, match=advice):
        read_time(text, DAY)


@pytest.mark.parametrize(
    ("spell", "text", "usual"),
    [
        (spell_price, "0,32 €", "0.32 EUR"),
        (spell_price, "usd 0.15/kWh", "0.15 USD"),
        (spell_duration, "30 Days", "30d"),
        (spell_duration, "24\u00a0H", "24h"),
    ],
)
def test_other_spellings_become_the_usual_one(spell, text, usual):
    assert spell(text) == usual


@pytest.mark.parametrize(
    ("read", "text"), [(read_number, "1,200"), (read_number, "1,2,3"), (spell_price, "$0.15"), (spell_duration, "1M")]
)
def test_what_has_several_meanings_is_not_guessed(read, text):
    with pytest.raises(ValueError, match="Write"):
        read(text)
