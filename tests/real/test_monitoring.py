"""Monitoring as people have it, in a real Prometheus and a real VictoriaMetrics. Each case is a cluster."""

import json
from pathlib import Path

import pytest
from msgspec.structs import replace

from kubefolio.claims import parse_ledger
from kubefolio.collect.recording.history import write_history
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.collect.source_problems import judge_sources
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query
from kubefolio.facts.problems import list_problems
from kubefolio.facts.uptime import time_of
from kubefolio.measures import QUERIES, Catalogue, measure_all, power
from kubefolio.measures.availability import OBJECTIVES, Objective
from kubefolio.measures.promql import BY_ID, latest
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.application.uptime import describe_uptime
from kubefolio.rendering.pages.badges.files import build_files
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.reliability.view import build_pages
from kubefolio.sources import prometheus
from kubefolio.support.problems import Severity, ignore
from tests.editions import make_public, read_site
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR, NOW, running_front, series
from tests.real.servers import faults
from tests.real.servers.faulty import query_of
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.scenarios import scenario

PROBES, API = OBJECTIVES
MONTH = 31 * DAY
CUT = 3 * DAY + 6 * HOUR
BACK = 3 * DAY
RECENT = 6 * HOUR
GAP = {MONTH: 1, CUT: None, BACK: 1}
CLAIM = '- {id: up, says: it is up, measure: api.availability, window: 30d, expect: ">= 99.9 %"}'
CLUSTER = scenario("healthy")
"""Its routes are for web.example and www.example."""


def list_api_servers():
    yield series("up", {MONTH: 1, 15 * DAY + 30: 0, 15 * DAY: 1}, job="apiserver", cluster="whole")
    yield series("up", {10 * DAY: 1, DAY + 30: 0, DAY: 1}, job="kubernetes-api-servers", cluster="young")
    yield series("up", {10 * DAY: 1, DAY + 60: 0, DAY: 1}, job="kubernetes-apiservers", cluster="young-and-bad")
    yield series("up", {MONTH: 1, DAY + 40: None, DAY: 1}, job="apiserver", cluster="away")
    before_the_end = {"power-cut": (2, 2), "one-by-one": (2, 22), "one-reboot": (2, 9 * DAY), "rolling": (2, 350)}
    for cluster, boots in before_the_end.items():
        yield series("up", GAP, job="apiserver", cluster=cluster)
        for node, boot in enumerate(boots):
            changes = {CUT + HOUR: (END - BACK - 9 * DAY) * 60, CUT: None, BACK: (END - BACK - boot) * 60}
            yield series("node_boot_time_seconds", changes, instance=node, cluster=cluster)


def list_probes():
    three_quarters = {2 * DAY: 1, DAY: 0, 12 * HOUR: 1}
    off = {2 * DAY: 0}
    for job in ("old", "new"):
        yield series("probe_success", three_quarters, instance="https://web.example/up", job=job, cluster="blackbox")
    yield series("probe_success", off, instance="192.168.1.50", job="devices", cluster="blackbox")
    yield series("probe_success", off, instance="https://nas.example.org", job="new", cluster="blackbox")
    gatus = "gatus_results_endpoint_success"
    yield series(gatus, three_quarters, group="external", name="WWW", type="HTTP", cluster="gatus")
    yield series(gatus, off, group="guarded", name="www", type="DNS", cluster="gatus")
    maintained = {3 * DAY: 3, 2 * DAY: 1, DAY: 2, 23 * HOUR: 0, 12 * HOUR: 1}
    yield series("monitor_status", maintained, monitor_name="Shop", monitor_url="https://web.example", cluster="kuma")
    yield series("monitor_status", off, monitor_name="Printer", monitor_hostname="printer.lan", cluster="kuma")


def list_usage(**labels):
    """Yield a node whose host name isn't its name in Kubernetes, a NAS, and a roll-out without recording rules."""
    yield series("kube_node_info", {RECENT: 1}, node="one", internal_ip="10.0.0.1", **labels)
    for name, address, free, days in (("one.lan", "10.0.0.1", 80, 5), ("nas", "10.0.0.9", 10, 400)):
        machine = {"instance": f"{address}:9100", **labels}
        yield series("node_uname_info", {RECENT: 1}, nodename=name, **machine)
        yield series("node_memory_MemTotal_bytes", {RECENT: 100}, **machine)
        yield series("node_memory_MemAvailable_bytes", {RECENT: free}, **machine)
        yield series("node_boot_time_seconds", {RECENT: (END - days * DAY) * 60}, **machine)
    for name, end in (("web-a", {HOUR: None}), ("web-b", {})):
        pod = {"namespace": "shop", "pod": name, **labels}
        yield series("kube_pod_owner", {RECENT: 1} | end, owner_kind="ReplicaSet", owner_name=name, **pod)
        yield series("container_memory_working_set_bytes", {RECENT: 100} | end, container="web", **pod)
    yield series("container_cpu_usage_seconds_total", {RECENT: lambda minute: minute * 30}, container="web", **pod)
    yield series("kube_pod_container_status_restarts_total", {2 * DAY: 40, HOUR: 42}, container="web", **pod)
    yield series("cs_active_decisions", {RECENT: 7}, instance="crowdsec", **labels)


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics], ids=["prometheus", "victoria"])
def url(request, tmp_path_factory):
    samples = [*list_api_servers(), *list_probes()]
    for job in ("old", "new"):
        samples += list_usage(job=job, cluster="twice")
    folder = tmp_path_factory.mktemp("store")
    with skip_or_fail_without_server(), request.param(folder, "".join(samples) + "# EOF\n") as server:
        yield server.url


@pytest.fixture
def front(url):
    with running_front(url) as running:
        yield running


@pytest.fixture
def settings(front, tmp_path):
    source = prometheus.PrometheusSettings(url=front.url, cluster="whole")
    return Settings(sources=SourcesSettings(prometheus=source), history=str(tmp_path / "history.jsonl"))


def read(url, name, queries, probes=(), **known):
    source = prometheus.PrometheusSettings(url=url, cluster=name, probes=probes)
    return replace(known.get("cluster", FactSet()), **prometheus.read(source, queries, NOW, ignore, **known))


def list_verdicts(facts):
    """Return what the heading, the page's row, the badge and the claim say about the API."""
    world = PageData(facts, PageOptions(badges=("api.availability.30d",)), parse_ledger(CLAIM, "claims.yml"))
    page = build_pages(world)[0].view
    badge = json.loads(build_files(world)[0].content)
    return (
        page.title.removeprefix("Kubernetes API: "),
        page.budgets[-1].verdict,
        badge["color"],
        world.verdicts[0].outcome,
    )


MET = ("good", "brightgreen", "holds")
MISSED = ("bad", "red", "fails")
OPEN = ("warn", "lightgrey", "cannot-tell")


@pytest.mark.parametrize(
    ("cluster", "heading", "verdicts"),
    [
        ("whole", "30 minutes down, 43 allowed", MET),
        ("young", "30 minutes down, 14 allowed", MISSED),
        ("young-and-bad", "60 minutes down, 14 allowed", MISSED),
        ("power-cut", "358 minutes down, 43 allowed", MISSED),
        ("one-by-one", "338 minutes down, 43 allowed", MISSED),
        ("one-reboot", "Between 99.16% and 100% up", OPEN),
        ("rolling", "Between 99.16% and 100% up", OPEN),
    ],
)
def test_heading_badge_and_claim_agree(url, cluster, heading, verdicts):
    assert list_verdicts(read(url, cluster, API.queries)) == (heading, *verdicts)


def test_minutes_without_data_count_against_what_is_left(url):
    world = PageData(read(url, "away", API.queries))
    budget = build_pages(world)[0].view.budgets[-1]
    assert (budget.verdict, budget.left) == ("good", "3\u00a0min")
    assert world.measured["api.error_budget.30d"].text == "at most 43.2\u00a0min with no data for 40\u00a0min"


def test_the_site_remembers_what_the_server_forgot(settings, front):
    read_site(settings, time_of(END - DAY), records=True)
    front.oldest = END - 10 * DAY
    asked_before = len(front.faults.requests)
    assert list_verdicts(read_site(settings, NOW, records=True).facts) == ("30 minutes down, 43 allowed", *MET)
    for asked in map(query_of, front.faults.requests[asked_before:]):
        if "apiserver" in asked["query"]:
            assert int(asked["start"]) / 60 > END - DAY - 2 * HOUR or int(asked["end"]) / 60 < END - MONTH


def test_a_private_site_records_only_its_uptime(settings, front):
    private = replace(settings, edition="private")
    read_site(private, time_of(END - DAY), records=True)
    front.oldest = END - 10 * DAY
    assert list_verdicts(read_site(private, NOW).facts) == ("30 minutes down, 43 allowed", *MET)
    assert set(json.loads(Path(settings.history).read_bytes())) == {"at", "id", "schema", "uptime"}


def test_an_application_has_the_uptime_of_its_host(url, settings):
    facts = make_public(settings, read(url, "blackbox", PROBES.queries, cluster=CLUSTER)).facts
    world = PageData(facts)
    sentences = [describe_uptime(world, application) for application in world.applications]
    assert list(filter(None, sentences)) == ["Up 75% in the first 2 days on record."]


def test_a_failed_query_keeps_the_remembered_days_and_stops_no_build(settings, front):
    read_site(settings, time_of(END - DAY), records=True)
    front.faults.set("apiserver", faults.status(422))
    edition = read_site(settings, NOW)
    assert list_verdicts(edition.facts) == ("Between 96.58% and 99.94% up", *OPEN)
    assert [problem.severity for problem in judge_sources(edition)] == [Severity.ADVICE]


@pytest.mark.parametrize("mark", [{"warnings": ["a store is down"]}, {"isPartial": True}], ids=["thanos", "vmselect"])
def test_a_partial_answer_decides_nothing_and_is_not_recorded(settings, front, mark):
    front.adds = mark
    facts = read_site(settings, NOW, records=True).facts
    assert list_verdicts(facts) == ("Reliability", *OPEN)
    assert measure_all(facts)["api.availability.30d"].text == "99.93% (incomplete)"
    assert "api" not in Path(settings.history).read_text("utf-8")


@pytest.mark.parametrize(
    ("prober", "cluster", "selected", "share"),
    [
        ("blackbox", CLUSTER, (), 0.75),
        ("gatus", CLUSTER, (), 0.75),
        ("kuma", CLUSTER, (), 0.75),
        ("blackbox", FactSet(), (), 0.375),
        ("blackbox", CLUSTER, ("web.*", "devices/*"), 0.375),
        ("kuma", CLUSTER, ("Printer",), 0),
    ],
)
def test_only_public_services_count(url, prober, cluster, selected, share):
    facts = read(url, prober, PROBES.queries, selected, cluster=cluster)
    assert measure_all(facts)["probes.availability.30d"].value == share


def test_no_probe_counts_while_the_routes_cannot_be_read(url):
    cluster = replace(CLUSTER, ingresses=replace(CLUSTER.ingresses, value=Missing("timeout", "failed")))
    facts = read(url, "blackbox", PROBES.queries, cluster=cluster)
    assert "routes couldn't be read" in measure_all(facts)["probes.availability.30d"].value.missing


def test_a_host_is_remembered_without_its_name(settings, front):
    def collect():
        memory = recall_uptime(settings, ignore, CLUSTER)
        return read(front.url, "blackbox", PROBES.queries, cluster=CLUSTER, memory=memory)

    first = collect()
    write_history(settings.history, make_public(settings, first).facts)
    front.oldest = END - HOUR
    assert collect().queries == first.queries
    assert [probed.host for probed in first.queries.known[-1].uptime.hosts] == ["web.example"]
    assert ".example" not in Path(settings.history).read_text("utf-8")


def test_duplicates_and_machines_outside_change_no_value(url):
    facts = read(url, "twice", QUERIES)
    expected = {
        "cluster.memory": 0.2,
        "node.memory": 0.2,
        "cluster.uptime": 5,
        "cluster.restarts": 2,
        "crowdsec.decisions": 7,
        "workload.memory": 100,
        "workload.cpu": 0.5,
        "workload.restarts": 2,
    }
    assert list_problems(facts) == ()
    assert {name: latest(facts, BY_ID[name]) for name in expected} == pytest.approx(expected, rel=0.03)


def test_a_month_of_energy_fits_the_default_limits(url):
    _, queries = power.build_measures("100 * max(up)", 0, "")
    assert latest(read(url, "whole", queries), queries[1]) == pytest.approx(71.95, abs=0.01)


def test_several_clusters_are_never_mixed(url):
    own = Query("own", 'count(up{cluster="whole"})')
    facts = read(url, None, (*API.queries, own))
    assert "several clusters" in measure_all(facts)["api.availability.30d"].value.missing
    assert "cluster=whole or cluster=young" in facts.queries.known[0].detail
    assert latest(facts, own) == 1


@pytest.mark.parametrize(
    ("promql", "reason"), [("max(monitor_status)", "from 0 to 1"), ("monitor_status == bool 1", "several series")]
)
def test_a_query_that_is_no_single_share_has_no_value(url, promql, reason):
    shop = Objective("shop", "Shop", promql, "")
    measured = measure_all(read(url, "kuma", shop.queries), Catalogue(objectives=(shop,)))
    assert reason in measured["shop.availability.30d"].value.missing


def test_a_share_that_differs_every_minute_is_kept_by_the_hour(url):
    shop = Objective("shop", "Shop", "max(cs_active_decisions) / 7 - minute() % 2 / 10", "")
    result = read(url, "twice", shop.queries).queries.known[-1]
    assert result.known[0].points[0].value == pytest.approx(0.95)
    assert result.uptime.spans[0].minutes == RECENT - 2 * HOUR
