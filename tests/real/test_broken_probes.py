"""Uptime doesn't believe a probe that wasn't working, and a real outage stays one. Each case is a cluster."""

import random
from itertools import accumulate

import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.recording.history import write_uptime
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.uptime import time_of
from kubefolio.measures.availability import read_window
from kubefolio.measures.availability.objective import PUBLIC_SERVICES
from kubefolio.model.zones import locate, state_exposure
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.real.test_traffic import EXPOSURE
from tests.real.test_traffic_bad_days import PUBLIC, WIKI, application, ingress

START = END - 2 * DAY - 6 * HOUR
MINUTES = range(START, END + 1)
BAD = range(END - 11 * HOUR - 2, END - 5 * HOUR - 2)
SHORT = BAD[:40]
INNER = BAD[2 * HOUR : 3 * HOUR]
FIRST_HOURS = MINUTES[: 6 * HOUR]
BLOG = (*application("blog"), ingress("blog/blog", PUBLIC))
INTERVALS_S = (20, 61, 90, 300, 610, 3600)


def scrape(metric, values, **labels):
    """Return a sample for each minute that has a value."""
    names = ",".join(f'{name}="{value}"' for name, value in labels.items())
    samples = zip(MINUTES, values, strict=True)
    return "".join(f"{metric}{{{names}}} {value} {at * 60 - 7}\n" for at, value in samples if value is not None)


def gatus(case, every_s=60, paused=(), failed=(), restarts=(), queue_s=0, *, has_counter=True):
    """Yield an endpoint whose checks are up to ten seconds late, and `queue_s` more after a failure.

    Its metrics are gone from a restart to a result.
    """
    chance = random.Random(case)  # noqa: S311
    due_s = START * 60 - 30
    last = None
    counts = {}
    states = []
    for minute in MINUTES:
        if minute in restarts:
            last, counts, due_s = None, {}, minute * 60 - 30
        while due_s < minute * 60 - 7:
            due_s += every_s + chance.choice((0, 0, 0, 1, 10))
            if minute not in paused:
                last = int(minute not in failed)
                counts = counts | {last: counts.get(last, 0) + 1}
                due_s += 0 if last else queue_s
        states.append((last, counts))
    labels = {"cluster": case, "name": "blog", "type": "HTTP"}
    yield scrape("gatus_results_endpoint_success", [result for result, _ in states], **labels)
    for result, success in enumerate(("false", "true") if has_counter else ()):
        yield scrape("gatus_results_total", [totals.get(result) for _, totals in states], success=success, **labels)


def blackbox(case, failed=(), host=PUBLIC):
    yield scrape("probe_success", [int(at not in failed) for at in MINUTES], cluster=case, instance=f"https://{host}")


def traefik(case, usual=20, periods=()):
    """Yield uneven requests with some 404s. Each period has its own requests per minute, by status."""
    chance = random.Random(case)  # noqa: S311
    labels = {"cluster": case, "instance": "traefik"}
    yield scrape("traefik_config_reloads_total", [1] * len(MINUTES), **labels)
    ordinary = {200: usual, 404: usual // 10}
    rates = [next((rate for period, rate in periods if at in period), ordinary) for at in MINUTES]
    for code in (200, 404, 503):
        totals = accumulate(round(rate.get(code, 0) * chance.uniform(0.6, 1.4)) for rate in rates)
        own = {"service": "blog-blog-80@kubernetes", "code": code, "protocol": "http"}
        yield scrape("traefik_router_requests_total", [total or None for total in totals], **labels, **own)


OUTAGES = {
    "errors": (20, {503: 20}),
    "some-errors": (20, {200: 18, 503: 4}),
    "errors-of-the-probe": (200, {200: 200, 404: 20, 503: 1}),
    "refusals": (20, {404: 22}),
    "silence": (20, {}),
    "home-network": (20, {200: 2}),
    "half": (20, {200: 10}),
    "only-the-probe": (1, {200: 1}),
}


def list_samples():
    for every_s in INTERVALS_S:
        yield from gatus(f"every-{every_s}", every_s, restarts=(INNER.start, END - 2 * HOUR))
        yield from gatus(f"paused-{every_s}", every_s, paused=BAD)
    yield from gatus("no-counter", has_counter=False)
    yield from gatus("failing", failed=BAD)
    yield from gatus("timing-out", failed=BAD[:18], queue_s=240)
    yield from gatus("failed-paused", paused=BAD[2:-2], failed=BAD)
    yield from gatus("paused-restart", paused=BAD, restarts=[INNER.start])
    yield from traefik("paused-restart")
    yield from gatus("paused-errors", paused=BAD)
    yield from traefik("paused-errors", periods=[(INNER, {503: 20})])
    yield from gatus("paused-second", paused=BAD)
    yield from blackbox("paused-second")
    yield from gatus("paused-beside", paused=BAD)
    yield from blackbox("paused-beside", host="wiki.example.com")
    yield from gatus("broken-gatus", failed=BAD)
    yield from traefik("broken-gatus")
    for case, failed in {"broken": BAD, "short": SHORT, "first": FIRST_HOURS, "beside": BAD}.items():
        yield from blackbox(case, failed)
        yield from traefik(case)
    yield from blackbox("beside", host="wiki.example.com")
    yield from blackbox("unprobed", host="wiki.example.com")
    yield from traefik("unprobed", periods=[(INNER, {503: 20})])
    yield from blackbox("both", BAD)
    yield from traefik("both", periods=[(INNER, {})])
    for case, (usual, during) in OUTAGES.items():
        yield from blackbox(case, BAD)
        yield from traefik(case, usual, [(BAD, during)])


@pytest.fixture(
    scope="module", params=[running_prometheus, pytest.param(running_victoria_metrics, marks=pytest.mark.nightly)]
)
def url(request, tmp_path_factory):
    samples = "".join(sorted(list_samples(), key=lambda series: series.partition("{")[0])) + "# EOF\n"
    with skip_or_fail_without_server(), request.param(tmp_path_factory.mktemp("store"), samples) as server:
        yield server.url


@pytest.fixture
def collect(url, tmp_path):
    """Return a function that reads and records a case, and returns its minutes down and unobserved."""
    settings = Settings(history=str(tmp_path / "history.jsonl"))

    def read(case, now=END, objects=BLOG, exposure=EXPOSURE):
        cluster = locate(state_exposure(read_objects(list(objects)), exposure))
        source = prometheus.PrometheusSettings(url=url, cluster=case)
        memory = recall_uptime(settings, ignore, cluster)
        answers = prometheus.read(source, PUBLIC_SERVICES.queries, time_of(now), ignore, cluster=cluster, memory=memory)
        facts = FactSet(**answers)
        write_uptime(settings.history, facts)
        window = read_window(facts, PUBLIC_SERVICES, 30)
        return round(window.down_min), round(window.unobserved_min)

    return read


@pytest.mark.parametrize("case", [*(f"every-{every_s}" for every_s in INTERVALS_S), "no-counter", "paused-second"])
def test_a_host_that_was_checked_on_time_has_no_gap(collect, case):
    collect(case, END - 50)
    assert collect(case) == (0, 0)


@pytest.mark.parametrize("every_s", INTERVALS_S)
def test_a_paused_gatus_observed_nothing(collect, every_s):
    down_min, unobserved_min = collect(f"paused-{every_s}")
    assert down_min == 0
    assert unobserved_min == pytest.approx(len(BAD), abs=2 + every_s / 60)


@pytest.mark.parametrize(("case", "down_min"), [("paused-restart", 0), ("paused-errors", len(INNER))])
def test_requests_during_a_pause_can_show_an_outage_but_no_uptime(collect, case, down_min):
    assert collect(case) == pytest.approx((down_min, len(BAD) - down_min), abs=4)


@pytest.mark.parametrize(("case", "failed"), [("broken", BAD), ("broken-gatus", BAD), ("short", SHORT)])
def test_a_failure_during_the_usual_traffic_is_unobserved(collect, case, failed):
    assert collect(case) == pytest.approx((0, len(failed)), abs=0.9)


def test_a_probe_that_was_broken_at_first_does_not_make_its_host_younger(collect):
    assert collect("first") == (1, len(FIRST_HOURS) - 1)


@pytest.mark.parametrize("case", [*OUTAGES, "failing"])
def test_a_real_outage_stays(collect, case):
    assert collect(case) == pytest.approx((len(BAD), 0), abs=1)


def test_an_outage_stays_while_timeouts_slow_down_the_checks(collect):
    down_min, unobserved_min = collect("timing-out")
    assert down_min >= 15
    assert unobserved_min <= 5


def test_failures_around_a_pause_do_not_stand_for_it(collect):
    assert collect("failed-paused") == pytest.approx((4, len(BAD) - 4), abs=2)


def test_a_real_outage_stays_while_the_probe_is_broken_too(collect):
    assert collect("both") == pytest.approx((len(INNER), len(BAD) - len(INNER)), abs=5)


@pytest.mark.parametrize(
    ("case", "objects", "unobserved_min"),
    [
        ("broken", BLOG, len(BAD)),
        ("paused-61", BLOG, len(BAD)),
        ("beside", (*BLOG, *WIKI), len(BAD) / 2),
        ("paused-beside", (*BLOG, *WIKI), len(BAD) / 2),
    ],
)
def test_builds_during_and_after_a_failure_agree_with_a_single_one(collect, case, objects, unobserved_min):
    for now in (BAD.start - HOUR, BAD.start + 30, INNER.stop, BAD.stop + 13, BAD.stop + HOUR):
        collect(case, now, objects)
    down_min, gap_min = collect(case, END, objects)
    assert (down_min, gap_min) == (0, pytest.approx(unobserved_min, abs=2))


@pytest.mark.parametrize("exposure", [EXPOSURE, StatedExposure(internet=(PUBLIC, "wiki.example.com"))])
def test_a_recorded_outage_stays_when_the_gateway_becomes_known(collect, exposure):
    collect("beside", BAD.stop + 6, (*application("blog"), ingress("other/other", PUBLIC), *WIKI))
    assert collect("beside", END, (*BLOG, *WIKI), exposure) == (len(BAD) / 2, 0)


@pytest.mark.parametrize(("is_public_first", "down_min"), [(True, len(INNER) / 2), (False, 0)])
def test_a_host_without_a_probe_only_counts_while_it_is_public(collect, is_public_first, down_min):
    only_wiki = StatedExposure(internet=("wiki.example.com",), network=(PUBLIC,))
    collect("unprobed", BAD.stop, (*BLOG, *WIKI), EXPOSURE if is_public_first else only_wiki)
    for now in (END - HOUR, END):
        assert collect("unprobed", now, (*BLOG, *WIKI)) == pytest.approx((down_min, 0), abs=2)
