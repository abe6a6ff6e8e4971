"""90 days in a real Prometheus, with two outages and a power cut: every number on the pages matches promtool.

And with Prometheus down, slow or answering with an error, the pages say what was not measured, and why.
"""

from __future__ import annotations

import json
import re
import subprocess
from dataclasses import dataclass
from html import unescape
from pathlib import Path
from typing import Any

import pytest

from examples.homelab.record import Stage
from examples.homelab.world.names import NOW
from kubefolio.claims import parse_ledger
from kubefolio.collect.read import read_live
from kubefolio.collect.wanted import Wanted
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query
from kubefolio.measures import CATALOGUE, load_catalogue
from kubefolio.measures.availability import OBJECTIVES, Objective, list_days
from kubefolio.measures.base import describe_minutes, format_value
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.sources.prometheus import PrometheusSettings
from tests.real.conftest import StartFaultyHttp
from tests.real.servers import faults
from tests.real.servers.faults import Fault
from tests.real.servers.faulty import prometheus_answer, prometheus_error
from tests.real.servers.ports import free_port
from tests.real.servers.programs import find_program
from tests.rendering.single_cluster import render

AT = int(NOW.timestamp())
DAY_S = 86400
MIDNIGHT = AT - AT % DAY_S
UP = 'max(up{job="apiserver"})'
PROBES = "avg(probe_success)"
ROW = re.compile(r"<tr[^>]*>(.*?)</tr>", re.DOTALL)


def text_of(html: str) -> str:
    return re.sub(r"[ \n]+", " ", unescape(re.sub(r"<[^>]*>", " ", html))).strip(" ")


@dataclass(frozen=True)
class Built:
    """The generated files of a site with Prometheus."""

    url: str
    facts: FactSet
    files: dict[str, str]

    def cells(self, page: str, head: str) -> list[list[str]]:
        """Return the cells of all rows with this first cell."""
        rows = [
            [text_of(cell) for cell in re.findall(r"<t[hd][^>]*>(.*?)</t[hd]>", row, re.DOTALL)]
            for row in ROW.findall(self.files[page])
        ]
        return [row for row in rows if row and row[0] == head]


def look(url: str, **settings: Any) -> Built:  # any setting
    source = PrometheusSettings(url=url, **settings)
    facts = read_live(Settings(sources=SourcesSettings(prometheus=source)), NOW)
    return Built(url, facts, {file.path: file.content for file in render(facts, PageOptions(now=NOW))})


@pytest.fixture(scope="module", name="built")
def _built(stage: Stage) -> Built:
    return look(stage.prometheus_url)


def promtool(built: Built, promql: str, *window: str) -> list[dict[str, Any]]:
    kind = "range" if window else "instant"
    when = window or (f"--time={AT}",)
    command = [str(find_program("promtool")), "query", kind, *when, "--format=json", built.url, promql]
    answer: list[dict[str, Any]] = json.loads(subprocess.run(command, check=True, capture_output=True).stdout)
    return answer


def number(built: Built, promql: str) -> float:
    (one,) = promtool(built, promql)
    return float(one["value"][1])


def span(query: Query) -> tuple[str, ...]:
    end = AT - (AT % query.step_s if query.aligned else 0)
    return (f"--start={end - query.window_s}", f"--end={end}", f"--step={query.step_s}s")


def last_values(built: Built, query: Query) -> list[float]:
    answers = promtool(built, query.promql, *(span(query) if query.step_s else ()))
    return [float((one.get("values") or [one["value"]])[-1][1]) for one in answers]


def test_every_measure_matches_promtool_on_all_pages(built: Built) -> None:
    shown = {one["id"]: one for one in json.loads(built.files["facts.json"])["measures"]}
    asked = [measure for measure in CATALOGUE.measures if measure.query and not measure.query.watches]
    assert len(asked) >= 8
    for measure in asked:
        assert measure.query
        values = last_values(built, measure.query)
        needs_cluster = measure.id == "mesh.mutual_tls"  # for the share of pods that it's about
        if not values or needs_cluster:
            assert shown[measure.id]["value"] is None, measure.id
            continue
        (value,) = values
        assert shown[measure.id]["value"] == pytest.approx(value, rel=1e-11), measure.id
        ((_, cell, _),) = built.cells("measures/index.md", measure.id)
        number_alone = re.split(" (for|of the|including) ", cell)[0]  # some say what they cover
        assert number_alone == format_value(value, measure.unit), measure.id


@pytest.mark.parametrize(("name", "promql"), [("api", UP), ("probes", PROBES)])
def test_downtime_and_error_budget_match_promtool(name: str, promql: str, built: Built) -> None:
    title, verdict = {"api": ("Kubernetes API", "Met , {} left"), "probes": ("Public services", "Missed by {}")}[name]
    share = number(built, f"avg_over_time(({promql})[30d:1m])")
    left = 43.2 - (1 - share) * number(built, f"count_over_time(({promql})[30d:1m])")
    page = text_of(built.files["reliability/index.md"])
    row = page[page.index(f"{title} {format_value(share, 'ratio')} up, target 99.9%") :]
    assert verdict.format(describe_minutes(abs(left))) in row[:200]


def test_outages_have_their_minutes_and_time_without_data_is_not_downtime(built: Built) -> None:
    page = text_of(built.files["reliability/index.md"])
    for row in (
        "8 November 03:10 to 03:40 UTC Public services, Kubernetes API: down for 30\u00a0min",
        "31 October 19:20 to 20:15 UTC Public services: down for 55\u00a0min",
        (
            "14 September 06:06 to 08:25 UTC Public services, Kubernetes API: "
            "no data for 2\u00a0h 19\u00a0min, counted neither as up nor as down"
        ),
    ):
        assert row in page


@pytest.mark.parametrize("objective", OBJECTIVES, ids=lambda one: one.id)
def test_every_day_matches_promtool(objective: Objective, built: Built) -> None:
    window = (f"--start={MIDNIGHT - 88 * DAY_S}", f"--end={MIDNIGHT}", f"--step={DAY_S}s")
    (answer,) = promtool(built, f"avg_over_time(({objective.summarised})[86399s:1m])", *window)
    shares = [day.share for day in list_days(built.facts, objective)]
    assert shares[:-1] == [pytest.approx(float(value)) for _, value in answer["values"]]


@pytest.mark.parametrize("name", ["node.cpu", "node.memory", "node.disk"])
def test_node_peaks_match_promtool(name: str, built: Built) -> None:
    query, column = CATALOGUE.by_id[name], ["node.cpu", "node.memory", "node.disk"].index(name) + 1
    start, end, step = span(query)
    if name != "node.disk":  # the peak may lie between two points of the chart
        step = "--step=300s"
    for one in promtool(built, query.promql, start, end, step):
        ((*_, cells),) = [built.cells("metrics/index.md", one["metric"]["nodename"])]
        percent = float(re.search(r"([\d.]+)%", cells[column])[1])
        assert percent == round(100 * max(float(value) for _, value in one["values"]), 1)


LABELLED = [one for one in CATALOGUE.queries if one.labels and not one.watches and not one.id.startswith("pod.")]
"""Nothing is asked about pods without a cluster."""


@pytest.mark.parametrize("query", [query for query in LABELLED if query.peaks_by], ids=lambda query: query.id)
def test_every_peak_is_the_highest_value_of_the_week_in_promtool(query: Query, built: Built) -> None:
    result = next(result for result in built.facts.queries.known if result.id == query.id)
    ours = sorted(max(point.value for point in series.points) for series in result.known)
    if query.peaks_by == "day":
        theirs = [float(line["value"][1]) for line in promtool(built, query.promql.replace("[1d", "[7d"))]
    else:
        lines = promtool(built, query.promql, *span(query))
        theirs = [max(float(value) for _, value in line["values"]) for line in lines]
    assert ours
    assert ours == pytest.approx(sorted(theirs))


UNJOINED = [query for query in LABELLED if not query.peaks_by and not query.parts]
"""For the others, see `test_kept_answers.py` and `test_peaks_and_restarts.py`."""


@pytest.mark.parametrize("query", UNJOINED, ids=lambda query: query.id)
def test_every_data_point_matches_promtool(query: Query, built: Built) -> None:
    found = next(result for result in built.facts.queries.known if result.id == query.id)
    known = {one.labels: {p.at.timestamp(): p.value for p in one.points} for one in found.known}
    answers = promtool(built, query.promql, *(span(query) if query.step_s else ()))
    assert len(known) == len(answers) > 0
    for now in promtool(built, query.present) if query.present else ():  # it gives a chart's last point
        (line,) = (one for one in answers if one["metric"] == now["metric"])
        line["values"][-1] = now["value"]
    for one in answers:
        only_for_matching = ("instance", "node") if query.id.startswith("node.") else ()
        labels = tuple(sorted(label for label in one["metric"].items() if label[0] not in only_for_matching))
        values = {at: pytest.approx(float(text), rel=1e-11) for at, text in one.get("values") or [one["value"]]}
        assert known[labels] == values


def assert_nothing_measured(built: Built, reason: str) -> None:
    page = text_of(built.files["reliability/index.md"])
    assert f"measured: {reason}." in page
    assert "127.0.0.1" not in page
    assert not re.search(r"\d[.\d]*(%|\u00a0(min|B|CPU))", page)
    for one in json.loads(built.files["facts.json"])["measures"]:
        if one["id"].startswith("traffic."):  # no query asks for it without a cluster's routes
            assert one["value"] is None
        elif one["sources"] == ["prometheus"]:
            assert (one["value"], one["missing"]) == (None, reason)
            ((_, cell, _),) = built.cells("measures/index.md", one["id"])
            assert cell == "not measured", one["id"]
    assert json.loads(built.files["badges/probes.availability.30d.json"])["message"] == "not measured"


def test_pages_say_not_measured_when_prometheus_is_down() -> None:
    built = look(f"http://127.0.0.1:{free_port()}", timeout_s=1.0)
    assert isinstance(built.facts.queries.value, Missing)
    assert_nothing_measured(built, "Prometheus can't be reached: the connection was refused or the name is not known")


@pytest.mark.parametrize(
    ("fault", "reason", "timeout_s"),
    [
        (faults.reply(prometheus_error(400, "bad_data")), "HTTP 400 Bad Request", 20.0),
        (faults.reply(prometheus_error(422, "execution")), "HTTP 422 Unprocessable Content", 20.0),
        (faults.reply(prometheus_error(503, "timeout")), "HTTP 503 Service Unavailable", 20.0),
        (faults.delay(60), "no complete answer within 0.5 s", 0.5),
    ],
    ids=["400", "422", "503", "slow"],
)
def test_pages_say_not_measured_and_why_when_queries_fail(
    fault: Fault, reason: str, timeout_s: float, start_faulty_http: StartFaultyHttp
) -> None:
    server = start_faulty_http({"/api/v1/query": prometheus_answer([{"metric": {}, "value": [AT, "1"]}])})
    server.faults.set(r"query=(?!vector|count%28up%29$)", fault)
    built = look(server.url, timeout_s=timeout_s, max_parallel=32)
    assert_nothing_measured(built, f"Prometheus answered {reason}")


OWNERS = """
measures:
  - id: nodes.memory_peak
    title: Fullest memory of a node
    definition: Largest share of its memory that a node used in the last week.
    query: max(max_over_time((1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)[7d:10m]))
    unit: ratio
    window: 7d
    chart:
      query: max by (node, job) (1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)
      by: [node]
      over: 3d
      step: 6h
"""
"""A custom measure and a custom chart, with different windows."""
CLAIMS = '- {id: room, says: memory never runs out, measure: nodes.memory_peak, expect: "< 1"}'


def test_custom_measures_match_promtool_on_all_pages(built: Built, tmp_path: Path) -> None:
    file = tmp_path / "measures.yml"
    file.write_text(OWNERS)
    catalogue = load_catalogue(str(file))
    measure, (chart,) = catalogue.measures[-1], catalogue.charts
    settings = Settings(sources=SourcesSettings(prometheus=PrometheusSettings(url=built.url)), measures=str(file))
    facts = read_live(settings, NOW, Wanted(catalogue))
    tree = render(facts, PageOptions(now=NOW, catalogue=catalogue), parse_ledger(CLAIMS, "claims.yml"))
    mine = Built(built.url, facts, {one.path: one.content for one in tree})

    assert measure.query
    value = number(built, measure.query.promql)
    assert 0 < value < 1
    told = {one["id"]: one for one in json.loads(mine.files["facts.json"])["measures"]}["nodes.memory_peak"]
    assert (told["value"], told["window"]) == (pytest.approx(value, rel=1e-11), "7d")
    ((_, cell, meaning),) = mine.cells("measures/index.md", "nodes.memory_peak")
    assert cell == told["text"] == format_value(value, "ratio")
    assert "Window: 7d." in meaning
    (claim,) = json.loads(mine.files["evidence.json"])["claims"]
    assert (claim["verdict"], claim["observed"], claim["window"]) == ("holds", told["value"], "7d")

    page = text_of(mine.files["metrics/index.md"]).partition("Fullest memory of a node")[2]
    answers = promtool(built, chart.query.promql, *span(chart.query))
    assert len(answers) == 3
    for one in answers:
        assert len(one["values"]) == 13
        assert f"{one['metric']['node']}: {format_value(float(one['values'][-1][1]), 'ratio')}" in page
