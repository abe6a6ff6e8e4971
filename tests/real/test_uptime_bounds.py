"""Whatever fails, and whenever it's collected, the true availability lies within the published bounds."""

import random
from itertools import groupby

import pytest

from kubefolio.collect.recording.history import write_history
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.uptime import time_of
from kubefolio.measures import measure_all
from kubefolio.measures.availability import OBJECTIVES
from kubefolio.measures.availability.objective import WINDOWS
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, running_front, series
from tests.real.servers.prometheus import running_prometheus

API = OBJECTIVES[1]
SEEDS = range(8)
YEAR = 365 * DAY
WATCHED = 33 * DAY


def invent(seed):
    """Return what was true in each minute of a year, and what was scraped. Even seeds have no gaps."""
    chance = random.Random(seed)  # noqa: S311
    truth = [chance.randrange(2)] * (YEAR - WATCHED) + [1] * WATCHED
    gaps = []
    for _ in range(chance.randrange(1, 9)):
        start = chance.randrange(YEAR - WATCHED, YEAR - 2 * DAY)
        length = chance.choice((1, 7, 90, 1500))
        truth[start : start + length] = [0] * length
        if seed % 2:  # often, the outage is what ends the samples
            gaps.append((start + chance.choice((0, 0, 200)), chance.choice((7, 90, 1500))))
    scraped = list(truth)
    for start, length in gaps:
        scraped[start : start + length] = [None] * length
    return truth, scraped[-WATCHED:]


def write_samples(seed):
    changes = {}
    age = WATCHED
    for value, run in groupby(invent(seed)[1]):
        changes[age] = value
        age -= len(list(run))
    return series("up", changes, job="apiserver", cluster=seed)


@pytest.fixture(scope="module")
def front(tmp_path_factory):
    samples = "".join(map(write_samples, SEEDS)) + "# EOF\n"
    with (
        skip_or_fail_without_server(),
        running_prometheus(tmp_path_factory.mktemp("bounds"), samples) as server,
        running_front(server.url) as running,
    ):
        yield running


@pytest.mark.parametrize("seed", [*SEEDS[:4], *(pytest.param(seed, marks=pytest.mark.nightly) for seed in SEEDS[4:])])
def test_the_truth_is_within_the_bounds(seed, front, tmp_path):
    chance = random.Random(f"collections {seed}")  # noqa: S311
    retention = chance.randrange(8 * DAY, 16 * DAY)
    longest_pause = retention * 2 if seed % 2 else retention
    settings = Settings(history=str(tmp_path / "history.jsonl"))
    source = prometheus.PrometheusSettings(url=front.url, cluster=str(seed))
    now = END - WATCHED
    while now < END:
        long_pause = chance.randrange(4 * DAY, longest_pause - 10)
        now = min(END, now + chance.choice((0, 7, long_pause, long_pause, long_pause)))
        front.oldest = now - retention
        memory = recall_uptime(settings, ignore, FactSet())
        facts = FactSet(**prometheus.read(source, API.queries, time_of(now), ignore, memory=memory))
        write_history(settings.history, facts)

    truth, _ = invent(seed)
    measured = measure_all(facts)
    for days in WINDOWS:
        taken = measured[f"api.availability.{days}d"]
        judged_min = round(taken.age.total_seconds() / 60) if taken.age else days * DAY
        true_share = sum(truth[-judged_min:]) / judged_min
        assert taken.bounds.low - 1e-9 <= true_share <= taken.bounds.high + 1e-9
        assert API.is_met(taken) in (None, true_share >= API.target)
        if seed % 2 == 0:
            assert judged_min == min(days * DAY, WATCHED)
            assert (taken.value, *taken.bounds) == pytest.approx((true_share,) * 3, abs=1e-9)
