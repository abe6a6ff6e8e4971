"""Answers about the past are kept between rounds, which only ever saves time."""

import os
import re
import subprocess
from datetime import timedelta

import pytest
import urllib3
from msgspec.structs import replace

from kubefolio.collect.reading.live import read_sources
from kubefolio.config.settings import SourcesSettings
from kubefolio.measures import CATALOGUE
from kubefolio.sources import prometheus
from kubefolio.sources.prometheus.present import ask_until_now
from kubefolio.sources.prometheus.restarts import ask_for_restarts
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, HOUR, NOW, running_front, series
from tests.real.servers.process import wait_until
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.real.test_charts import own, use
from tests.real.test_peaks_and_restarts import ALWAYS, list_series, restart

OF_A_WEEK = tuple(query for query in CATALOGUE.queries if query.present or query.parts or query.peaks_by)
PEAK = (CATALOGUE.by_id["workload.memory_peak"],)
SCRAPED = {5 * DAY + 7: 1, 3 * DAY + 11: None, 2 * DAY: 1}


@pytest.fixture(scope="module")
def urls(tmp_path_factory):
    """Yield the URLs of a Prometheus, and of a VictoriaMetrics that has the same and one more application."""
    samples = "".join(list_series()) + series("up", SCRAPED, job="kubelet")
    samples += own("young", "0", {15 * HOUR: 1}) + restart("young", {15 * HOUR: 3})
    more = use("late", {3 * DAY: 500, 2 * DAY: None})
    with (
        skip_or_fail_without_server(),
        running_prometheus(tmp_path_factory.mktemp("store"), f"{samples}# EOF\n") as first,
        running_victoria_metrics(tmp_path_factory.mktemp("store"), samples + more) as second,
    ):
        yield first.url, second.url


@pytest.fixture
def front(urls):
    with running_front(urls[0]) as front:
        yield front


def read(url, cache=None, queries=PEAK, age=HOUR):
    settings = prometheus.PrometheusSettings(url=url)
    return prometheus.read(settings, queries, NOW - timedelta(minutes=age), ignore, cache_dir=cache)["queries"].known


@pytest.mark.parametrize("every", [355, pytest.param(15, marks=[pytest.mark.nightly, pytest.mark.timeout(1800)])])
@pytest.mark.parametrize("store", [0, 1], ids=["prometheus", "victoria-metrics"])
def test_each_round_of_a_day_equals_a_reading_with_an_empty_cache(urls, store, every, tmp_path):
    for age in range(ALWAYS - 7 * DAY, 0, -every):
        results = read(urls[store], tmp_path, OF_A_WEEK, age)
        assert results == read(urls[store], None, OF_A_WEEK, age)
        assert sum(bool(result.known) for result in results) > 10


def count_connections(url):
    """Return how many connections Prometheus has open, by its own count."""
    metrics = urllib3.request("GET", f"{url}/metrics").data.decode()
    counts = dict(re.findall(r'net_conntrack_listener_conn_(\w+)_total{listener_name="http"} (\d+)', metrics))
    return int(counts["accepted"]) - int(counts["closed"])


def test_a_reading_leaves_no_connection_open(urls):
    before = count_connections(urls[0])
    read(urls[0], queries=OF_A_WEEK)
    wait_until(lambda: count_connections(urls[0]) <= before, "the reading's connections are closed", timeout_s=20)


@pytest.mark.parametrize("hours", [4, 24])
def test_the_shorter_parts_of_a_large_cluster_give_the_same_result(urls, hours):
    connection = prometheus.connect(prometheus.PrometheusSettings(url=urls[0]))
    stores = [
        MetricStore(connection, NOW - timedelta(minutes=137), longest_part_s=seconds) for seconds in (0, hours * 3600)
    ]
    for name, ask in {"container.restarts": ask_for_restarts, "workload.restarts": ask_until_now}.items():
        whole, joined = (ask(store, CATALOGUE.by_id[name]).known for store in stores)
        assert whole == joined != ()


def test_a_young_pod_has_its_latest_restarts_before_the_first_scrape_of_a_day(urls):
    connection = prometheus.connect(prometheus.PrometheusSettings(url=urls[0]))
    store = MetricStore(connection, NOW.replace(hour=0, second=5), longest_part_s=86400)
    counters = [dict(line.labels) for line in ask_for_restarts(store, CATALOGUE.by_id["container.restarts"]).known]
    assert {labels["reason"] for labels in counters if labels.get("namespace") == "young"} == {"highest", "latest"}


def test_the_next_round_only_asks_about_both_ends_of_the_week(front, tmp_path):
    read(front.url, tmp_path, age=HOUR + 15)
    front.faults.clear()
    read(front.url, tmp_path)
    assert sum("max_over_time" in request.path for request in front.faults.requests) == 2


def test_another_past_at_the_same_url_is_read_anew(urls, front, tmp_path):
    before = read(front.url, tmp_path)
    front.behind = urls[1]
    assert read(front.url, tmp_path) == read(front.url) != before


@pytest.mark.parametrize("damage", [lambda data: data[:-9], lambda data: data[:40] + b"x" + data[41:], lambda _: b""])
def test_a_damaged_answer_is_read_anew(front, tmp_path, damage):
    before = read(front.url, tmp_path)
    files = list(tmp_path.rglob("*.answer"))
    for file in files:
        file.write_bytes(damage(file.read_bytes()))
    assert files
    assert read(front.url, tmp_path) == before


def test_a_cache_that_cannot_be_written_changes_nothing(front, tmp_path):
    (tmp_path / "file").touch()
    assert read(front.url, tmp_path / "file") == read(front.url)


def test_an_incomplete_answer_is_not_kept(front, tmp_path):
    front.adds = {"warnings": ["a store is down"]}
    assert read(front.url, tmp_path)[0].warnings
    assert not list(tmp_path.rglob("*.answer"))


def test_the_answers_of_earlier_days_are_deleted(front, tmp_path):
    read(front.url, tmp_path, age=DAY)
    files = list(tmp_path.rglob("*.answer"))
    for file in files:
        os.utime(file, (0, 0))
    read(front.url, tmp_path)
    assert {file.exists() for file in files} == {False}


@pytest.mark.parametrize(("ci", "modes"), [("", {0o600}), ("true", set())])
def test_neither_git_nor_the_cache_of_a_ci_job_gets_an_answer(urls, tmp_path, monkeypatch, ci, modes):
    monkeypatch.setenv("CI", ci)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    read_sources(SourcesSettings(prometheus=prometheus.PrometheusSettings(url=urls[0])), CATALOGUE, NOW, ignore, ignore)
    assert {file.stat().st_mode & 0o777 for file in tmp_path.rglob("*.answer")} == modes
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    assert not subprocess.check_output(["git", "status", "--short"], cwd=tmp_path)


@pytest.mark.parametrize("age", [0, 12 * HOUR - 0.5, 137.3])
@pytest.mark.parametrize("name", ["databases.watched", "databases.watched_since"])
def test_the_parts_add_up_to_the_servers_own_answer_about_the_week(urls, name, age):
    query = CATALOGUE.by_id[name]
    for url in urls:
        joined, whole = read(url, queries=(query, replace(query, parts="")), age=age)
        assert joined.known[0].points[0].value == pytest.approx(whole.known[0].points[0].value)
