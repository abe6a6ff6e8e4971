"""A wrong clock damages no record."""

import json
import random
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.collect.read import read_live
from kubefolio.collect.recording.history import skim_history, write_history
from kubefolio.collect.recording.states import take_state
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import observation_times, readings
from kubefolio.facts.past.history import State, add_state, skim, subtract_state
from kubefolio.facts.past.merging import merge_histories
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.measures.test_backup_gaps import GAP, backups, claim, measure
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeconfig import write_kubeconfig

HOUR = timedelta(hours=1)
DAY = timedelta(days=1)
YEAR = timedelta(days=365)


def list_objects(hours_ago, missed):
    """Return a volume with the backups that it had so many hours ago. One night's is missing."""
    nights = (6 + 24 * night for night in range(10) if night != missed)
    return [*claim(), *backups(hours for hours in nights if hours > hours_ago)]


def read(hours_ago, missed, error_h=0):
    facts = read_objects(list_objects(hours_ago, missed))
    time = NOW + (error_h - hours_ago) * HOUR
    dated = {
        field: replace(reading, origin=replace(reading.origin, observed_at=time))
        for field, reading in readings(facts)
        if reading.origin.observed_at
    }
    return replace(facts, **dated)


@pytest.mark.parametrize("seed", range(8))
def test_one_misdated_recording_leaves_the_record_as_it_is_without_it(tmp_path, time_machine, seed):
    chance = random.Random(seed)  # noqa: S311  # it's no secret
    error_h = (14, 72, 60 * 24, 9 * 365 * 24, -40, -72, -60 * 24, -50 * 365 * 24)[seed]
    missed = chance.randrange(1, 5)
    days = [(24 * age, 0) for age in range(5, -1, -1)]
    position = chance.randrange(2, len(days))
    with_error = [*days[:position], (days[position][0] + 12, error_h), *days[position:]]
    histories = []
    for name, recordings in (("right", days), ("wrong", with_error)):
        for hours_ago, error in recordings:
            time_machine.move_to(NOW + (error - hours_ago) * HOUR)
            write_history(tmp_path / name, read(hours_ago, missed, error))
        histories.append(skim_history(tmp_path / name))
    right, wrong = histories
    assert {state.at.date() for state in right} <= {state.at.date() for state in wrong}
    assert wrong[-1].backups == right[-1].backups
    assert measure(*list_objects(0, missed), after=wrong[-1])[GAP].bounds == (48 * 60, 48 * 60)


@pytest.mark.parametrize("error_h", [72, 60 * 24])
def test_a_history_that_went_on_from_a_misdated_line_recovers(error_h):
    """Up to 1.9.0, each line built on all earlier ones."""
    lines = []
    last = None
    for hours_ago, error in ((120, 0), (96, error_h), (72, 0), (48, 0)):
        state = take_state(read(hours_ago, 1, error), last=last)
        lines.append(subtract_state(state, last or State(state.at)))
        last = state
    recovered = take_state(read(0, 1), last=skim(lines)[-1])
    assert measure(*list_objects(0, 1), after=recovered)[GAP].bounds == (48 * 60, 48 * 60)
    assert {runs for key, runs in recovered.backups.items() if key[-1].isdecimal()} == {"1 0"}


@pytest.mark.parametrize(
    ("group", "key", "value"),
    [
        ("backups", "gaps_until@shop", "{day}T00:00:00+00:00"),
        ("deployments", "forgotten", "{day}T00:00:00Z"),
        ("uptime", "api {day}", "1440 down"),
        ("traffic", "{day}", "1440"),
        ("down", "{day}", "5"),
    ],
)
def test_no_group_keeps_the_future_not_even_after_a_merge(group, key, value):
    def line(time):
        return State(time, **{group: {key.format(day=time.date()): value.format(day=time.date())}})

    first = line(NOW - 2 * DAY)
    ours = [first, line(NOW + YEAR), State(NOW)]
    assert getattr(skim(ours)[-1], group) == getattr(first, group)
    merged = merge_histories([ours, [first, State(NOW - DAY)]])
    assert getattr(skim(merged)[-1], group) == getattr(first, group)


def test_a_merge_keeps_the_true_day_after_several_that_are_ahead(time_machine):
    time_machine.move_to(NOW)
    first, *ahead, true = (
        State(time, backups={f"{time.date()}": "1 0"}) for time in (NOW - 5 * DAY, NOW + YEAR, NOW + YEAR + DAY, NOW)
    )
    merged = merge_histories([[first, *ahead, true], [first, State(NOW - DAY)]])
    assert skim(merged)[-1].backups == first.backups | true.backups


def test_a_clock_that_is_behind_by_less_than_the_last_pause_changes_no_gap(tmp_path, time_machine):
    """The order of the lines doesn't tell which of the two is misdated, so either must do."""
    for hours_ago, error_h in ((120, 0), (96, 0), (84, -14), (72, 0), (0, 0)):
        time_machine.move_to(NOW + (error_h - hours_ago) * HOUR)
        write_history(tmp_path / "history", read(hours_ago, 4, error_h))
    last = skim_history(tmp_path / "history")[-1]
    assert measure(*list_objects(0, 4), after=last)[GAP].bounds == (48 * 60, 48 * 60)


def test_a_last_line_in_the_future_does_not_count_for_a_site_that_records_nothing(tmp_path, time_machine):
    time_machine.move_to(NOW)
    file = tmp_path / "history"
    write_history(file, read(120, 1))
    before = skim_history(file)
    write_history(file, read(96, 1, error_h=60 * 24))
    (last,) = skim_history(file, facts=read(0, 1))
    assert last.at == before[-1].at
    assert measure(*list_objects(0, 1), after=last)[GAP].bounds == (48 * 60, 48 * 60)


def test_a_leap_into_the_future_thins_out_nothing():
    lines = [State(NOW + hours * HOUR) for hours in range(3)]
    assert add_state(lines, lines[-1], State(NOW + YEAR))[:-1] == lines


@pytest.mark.parametrize(
    ("server_ahead", "headers", "object_age", "correction", "words"),
    [
        (3 * HOUR, {}, YEAR, 3 * HOUR, "The server's time is used"),
        (-YEAR, {}, 2 * YEAR, -YEAR, "The server's time is used"),
        (-YEAR, {}, DAY, timedelta(), "Set the server's clock"),
        (HOUR / 30, {}, DAY, timedelta(), ""),
        (-DAY, {"Age": "86400"}, YEAR, timedelta(), ""),
        (DAY, {"Date": "soon"}, YEAR, timedelta(), ""),
    ],
    ids=["computer behind", "computer ahead", "server behind", "slight", "cached", "no date"],
)
def test_the_right_clock_dates_the_facts(tmp_path, server_ahead, headers, object_age, correction, words):
    now = datetime.now(UTC)
    namespace = {"metadata": {"name": "shop", "creationTimestamp": (now - object_age).isoformat()}}
    bodies = {
        "/version": {"gitVersion": "v1.34.0"},
        "/apis": {"groups": [{"versions": [{"groupVersion": "apps/v1"}]}]},
        "/api/v1/namespaces": {"metadata": {}, "items": [namespace]},
    }

    def ask(request):
        body = bodies.get(request.path.partition("?")[0], {"metadata": {}, "items": []})
        date = format_datetime(datetime.now(UTC) + server_ahead, usegmt=True)
        return Answer(200, json.dumps(body).encode(), tuple(({"Date": date} | headers).items()))

    problems = []
    with serving(ask, Faults()) as url:
        kubeconfig = write_kubeconfig(tmp_path / "kubeconfig", url=url, token="")
        sources = SourcesSettings(kubernetes=KubernetesSettings(kubeconfig=str(kubeconfig)))
        facts = read_live(Settings(sources=sources, history=""), now, report=problems.extend)
    (time,) = set(observation_times(facts))
    assert abs(time - now - correction) < timedelta(seconds=3)
    assert [words in problem.message for problem in problems] == ([True] if words else [])
