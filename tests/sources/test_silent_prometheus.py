"""A silent Prometheus is given up on once, and a slow one is read to the end."""

import json
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query, QueryResult
from kubefolio.facts.problems import failed_sources, is_failure, sum_up_problems
from kubefolio.measures import CATALOGUE
from kubefolio.sources import prometheus
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus.silence import giving_up_once
from tests.cli.test_waiting import write_site
from tests.real.reading import NOON, START
from tests.real.servers import faults
from tests.real.servers.faults import Answer, Fault, Wire
from tests.real.servers.faulty import FaultyHttp, faulty_http, prometheus_answer, prometheus_error, query_of
from tests.real.servers.ports import free_port

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]
TIMEOUT_S = 1.0
PARALLEL = 4
ALL_BUT_PING = r"query=(?!vector)"
CONTAINERS = "container_"
CPU_PEAK = next(query for query in CATALOGUE.queries if query.id == "workload.cpu_peak")


class Held:
    """A fault, with the number of requests that got it."""

    def __init__(self, fault: Fault | None = None, *, after: int = 0) -> None:
        """Take the fault, which is silence by default, and how many requests are answered before it."""
        self.count = 0
        self._fault = fault or faults.delay(3600)
        self._spared = threading.Semaphore(after)

    def __call__(self, wire: Wire, ask: Callable[[], Answer]) -> None:
        """Handle a request."""
        if self._spared.acquire(blocking=False):
            faults.reply(ask())(wire, ask)
            return
        self.count += 1
        self._fault(wire, ask)


def send_only_headers(wire: Wire, _: Callable[[], Answer]) -> None:
    wire.head(Answer(), 100)
    wire.wait(3600)


def time_out_at_gateway(wire: Wire, ask: Callable[[], Answer]) -> None:
    wire.wait(0.7 * TIMEOUT_S)
    faults.reply(Answer(504, b"<html>504 Gateway Time-out</html>"))(wire, ask)


@pytest.fixture(name="server")
def _server() -> Iterator[FaultyHttp]:
    many = prometheus_answer([{"metric": {}, "value": [START, "200"]}])
    with faulty_http({r"query=(count%28container|label_replace%28sum)": many, "": prometheus_answer([])}) as server:
        yield server


def read(
    url: str,
    queries: tuple[Query, ...] = CATALOGUE.queries,
    cache_dir: Path | None = None,
    kubernetes: KubernetesSettings | None = None,
    **options: Any,  # any setting
) -> Reading[QueryResult]:
    settings = prometheus.PrometheusSettings(url=url, timeout_s=TIMEOUT_S, **options)
    readings = prometheus.read(settings, queries, NOON, lambda _: None, cache_dir=cache_dir, kubernetes=kubernetes)
    return readings["queries"]


def list_failed(reading: Reading[QueryResult]) -> list[str]:
    return [result.id for result in reading.known if is_failure(result.series)]


def assert_failed_source(reading: Reading[QueryResult]) -> None:
    facts = FactSet(queries=reading)
    assert failed_sources(facts) == ("prometheus",)
    (warning,) = sum_up_problems(facts)
    assert warning.startswith("Prometheus can't be reached: ")


@pytest.mark.parametrize(
    ("fault", "answered", "most_held"),
    [
        (faults.delay(3600), 0, 1),
        (faults.delay(3600), 1, 2),
        (faults.delay(3600), 40, 2 * PARALLEL),
        (send_only_headers, 40, 2 * PARALLEL),
        (time_out_at_gateway, 40, 2 * PARALLEL),
        (faults.status(503), 40, 4 * PARALLEL),
    ],
    ids=["from the start", "after the ping", "halfway", "after the headers", "504", "Service without endpoints"],
)
def test_a_server_that_falls_silent_is_a_failed_source(
    server: FaultyHttp, fault: Fault, answered: int, most_held: int
) -> None:
    held = Held(fault, after=answered)
    server.faults.set("", held)
    assert_failed_source(read(server.url))
    assert 0 < held.count <= most_held


def test_a_server_that_only_answers_constants_is_a_failed_source(server: FaultyHttp) -> None:
    held = Held()
    server.faults.set(ALL_BUT_PING, held)
    assert_failed_source(read(server.url))
    assert held.count == 2


def test_a_server_behind_the_api_servers_proxy_is_given_up_on(server: FaultyHttp, tmp_path: Path) -> None:
    kubeconfig = {
        "current-context": "attic",
        "users": [{"name": "attic", "user": {}}],
        "clusters": [{"name": "attic", "cluster": {"server": server.url}}],
        "contexts": [{"name": "attic", "context": {"cluster": "attic", "user": "attic"}}],
    }
    (tmp_path / "kubeconfig").write_text(json.dumps(kubeconfig), "utf-8")
    kubernetes = KubernetesSettings(kubeconfig=str(tmp_path / "kubeconfig"))
    held = Held(after=40)
    server.faults.set("/services/prometheus:9090/proxy/", held)
    assert_failed_source(read("http://prometheus.monitoring.svc:9090", kubernetes=kubernetes))
    assert held.count <= 2 * PARALLEL


@pytest.mark.parametrize("unanswered", [CONTAINERS, f"{CONTAINERS}.*%5B"], ids=["all", "ranges"])
def test_unanswered_containers_cost_two_rounds_and_leave_the_rest(
    server: FaultyHttp, tmp_path: Path, unanswered: str
) -> None:
    held = Held()
    server.faults.set(unanswered, held)
    reading = read(server.url, cache_dir=tmp_path)
    assert held.count <= 3 * PARALLEL
    about_containers = {query.id for query in CATALOGUE.queries if CONTAINERS in query.promql}
    assert CPU_PEAK.id in list_failed(reading)
    assert set(list_failed(reading)) <= about_containers
    assert len(sum_up_problems(FactSet(queries=reading))) == 1


@pytest.mark.parametrize("max_parallel", [1, PARALLEL])
def test_heavy_queries_are_the_only_ones_missing(server: FaultyHttp, max_parallel: int) -> None:
    server.faults.set("query=heavy", Held())
    queries = tuple(Query(f"q{number:02}", "heavy" if number in (0, 5, 9) else "light") for number in range(20))
    assert list_failed(read(server.url, queries, max_parallel=max_parallel)) == ["q00", "q05", "q09"]


def test_queries_that_share_a_request_wait_for_it_once(server: FaultyHttp) -> None:
    server.faults.set("query=[^&]*container_memory_working_set_bytes[^&]*%5B", Held())
    sharing = tuple(query for query in CATALOGUE.queries if query.by_pod)
    assert list_failed(read(server.url, sharing))[1:]
    paths = [request.path for request in server.faults.requests if "count%28up%29" not in request.path]
    assert len(paths) == len(set(paths))


def test_a_slow_server_is_read_to_the_end(server: FaultyHttp) -> None:
    server.faults.set("query=slow", faults.delay(0.4 * TIMEOUT_S))
    queries = tuple(Query(f"q{number}", "slow") for number in range(10 * PARALLEL))
    reading = read(server.url, queries)
    assert len(reading.known) == len(queries)
    assert list_failed(reading) == []


def test_an_error_of_prometheus_itself_is_an_answer(server: FaultyHttp) -> None:
    server.faults.set(ALL_BUT_PING, faults.reply(prometheus_error(503, "timeout", "query timed out")))
    reading = read(server.url, tuple(Query(f"q{number}", "up") for number in range(8)))
    assert {result.detail for result in reading.known} == {"query timed out"}


def test_finished_parts_of_the_week_stay_kept(server: FaultyHttp, tmp_path: Path) -> None:
    def answer_at_its_time(wire: Wire, ask: Callable[[], Answer]) -> None:
        at = float(query_of(server.faults.requests[-1])["time"])
        faults.reply(prometheus_answer([{"metric": {}, "value": [at, "200"]}]))(wire, ask)

    def list_parts(held: Held | None, cache: str) -> list[str]:
        server.faults.clear()
        server.faults.set("query=label_replace%28sum", answer_at_its_time)
        if held:
            server.faults.set("query_range|count%28up", held)
        reading = read(server.url, (CPU_PEAK,), tmp_path / cache, max_parallel=1)
        assert isinstance(reading.value, Missing) == bool(held)
        return [request.path for request in server.faults.requests if "query_range" in request.path]

    whole = list_parts(None, "other")
    list_parts(Held(after=4), "cache")
    assert len(list_parts(None, "cache")) < len(whole)


def test_a_command_waits_once_and_the_next_reading_tries_again(server: FaultyHttp) -> None:
    held = Held(after=1)
    server.faults.set("", held)
    with giving_up_once():
        first = read(server.url)
        assert read(server.url) == first
    assert held.count == 2
    server.faults.clear()
    assert list_failed(read(server.url)) == []


def test_a_second_reading_leaves_out_only_what_the_first_gave_up_on(server: FaultyHttp) -> None:
    held = Held()
    server.faults.set(CONTAINERS, held)
    with giving_up_once():
        first = read(server.url)
        held.count = 0
        assert list_failed(read(server.url, cluster="other")) == list_failed(first)
    assert held.count == 0


def test_clusters_that_share_a_silent_server_wait_once(server: FaultyHttp, tmp_path: Path, monkeypatch) -> None:
    held = Held(after=1)
    server.faults.set("", held)
    clusters = {}
    for name in ("attic", "cellar", "shed"):
        clusters[name] = {"sources": {"prometheus": {"url": server.url, "timeout_s": TIMEOUT_S}}}
    write_site(tmp_path, clusters=clusters)
    monkeypatch.chdir(tmp_path)
    output = CliRunner().invoke(main, ["build"]).output
    assert "Prometheus can't be reached" in output
    assert held.count == 2


@pytest.mark.parametrize("command", ["build", "snapshot", "check", "doctor", "review"])
def test_each_command_ends_as_if_the_server_refused_connections(
    server: FaultyHttp, tmp_path: Path, monkeypatch, command: str
) -> None:
    def run(folder: Path, url: str) -> tuple[int, int]:
        write_site(folder, sources={"prometheus": {"url": url, "timeout_s": TIMEOUT_S}})
        monkeypatch.chdir(folder)
        result = CliRunner().invoke(main, command.split(), catch_exceptions=False)
        return result.exit_code, result.output.count("Prometheus can't be reached")

    held = Held(after=1)
    server.faults.set("", held)
    assert run(tmp_path / "silent", server.url) == run(tmp_path / "refusing", f"http://127.0.0.1:{free_port()}")
    assert held.count == 2
