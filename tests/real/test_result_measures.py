"""The measures for tables of results, on invented series in a real Prometheus and VictoriaMetrics.

Each value of the label `cluster` is one case. No exporter runs: the series follow their sources.
"""

import re
from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.claims import check_claims, parse_ledger
from kubefolio.cli.advice.metrics import examine_prometheus
from kubefolio.facts.base import Missing
from kubefolio.measures import CATALOGUE, load_catalogue, measure_all
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.model.manifests import thing
from tests.privacy import public
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR, NOW, running_front, series
from tests.real.servers import faults
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.scenarios.objects import found

WEEK = 7 * DAY + HOUR
TWO_DAYS = 2 * DAY
OPENED = "istio_tcp_connections_opened_total"
CLOSED = "istio_tcp_connections_closed_total"
STARTED = "kubelet_pod_start_total_duration_seconds"
QUERIED = "prometheus_http_request_duration_seconds"
BLOG_POD = {"namespace": "blog", "pod": "blog-db-1"}
OWN = """measures:
  - {id: chat.requests, title: Requests, definition: All., window: 30d, query: 'sum(increase(chat_total[30d]))'}
  - id: chat.errors
    title: Errors
    definition: All.
    window: 24h
    query: sum(increase(chat_total{code="500"}[24h])) or vector(0)
    observed: chat_total
"""


def rising(rate, age=TWO_DAYS):
    """Return the changes of a counter that rises by so much each minute."""
    return {age: lambda minute: (minute - END + age) * rate}


def list_whole(**case):
    for job in ("old", "new"):  # everything is scraped twice
        labels = {"job": job, **case}
        yield series(f"{STARTED}_sum", rising(12, WEEK), **labels)
        yield series(f"{STARTED}_count", rising(1, WEEK), **labels)
        for handler, seconds in (("/api/v1/query_range", 0.8), ("/metrics", 9)):
            yield series(f"{QUERIED}_sum", rising(seconds), handler=handler, **labels)
            yield series(f"{QUERIED}_count", rising(1), handler=handler, **labels)
        for volume, (iops, nanoseconds) in {"busy": (90, 2e6), "slow": (10, 12e6), "idle": (0, 0)}.items():
            for way in ("read", "write"):
                yield series(f"longhorn_volume_{way}_iops", {TWO_DAYS: iops}, volume=volume, **labels)
                yield series(f"longhorn_volume_{way}_latency", {TWO_DAYS: nanoseconds}, volume=volume, **labels)
        agent = {"instance": "agent", **labels}
        yield series("cs_info", {TWO_DAYS: 1}, **agent)
        yield series("cs_bucket_overflowed_total", {TWO_DAYS: 500, 9 * HOUR: 510, HOUR: 2}, name="scan", **agent)
        yield series("cs_bucket_overflowed_total", {5 * HOUR: 3}, name="born-late", **agent)
        for replica in ("lapi-1", "lapi-2"):
            for origin, bans in (("CAPI", 1000), ("crowdsec", 7)):
                yield series("cs_active_decisions", {HOUR: bans}, instance=replica, origin=origin, **labels)
        for reason in ("Policy denied", "Policy denied by denylist", "Invalid source ip"):
            yield series("cilium_drop_count_total", rising(1), instance="cilium", reason=reason, **labels)
    yield series(OPENED, rising(1), reporter="destination", connection_security_policy="mutual_tls", **case)
    yield series(OPENED, {HOUR: 160}, reporter="destination", connection_security_policy="unknown", **case)
    yield series(OPENED, rising(50), reporter="source", connection_security_policy="unknown", **case)
    yield series("up", {TWO_DAYS: 1}, job="steady", **case)
    yield series("up", {TWO_DAYS: 1, 12 * HOUR: 0}, job="failing", **case)
    yield series("chat_total", rising(1, 10 * DAY), code="200", **case)


def list_database(name, primary, streaming=None, **case):
    """Yield the series of a primary, and of a replica while `streaming` says whether it's connected."""
    first, second = ({"namespace": name, "pod": f"{name}-db-{number}", **case} for number in (1, 2))
    yield series("cnpg_pg_replication_in_recovery", primary, **first)
    if streaming:
        yield series("cnpg_pg_replication_in_recovery", {WEEK: 1}, **second)
        yield series("cnpg_pg_replication_is_wal_receiver_up", streaming, **second)
        yield series("cnpg_pg_stat_replication_replay_lag_seconds", {TWO_DAYS: 30, 25 * HOUR: 0.4, HOUR: 0}, **first)


def list_cases():
    yield from list_whole(cluster="whole")
    failover = {WEEK: 0, DAY + 110: None, DAY + 5: 0}  # a backfilled series lasts five minutes longer
    yield from list_database("shop", failover, {WEEK: 1, DAY + 105: 0, DAY + 5: 1}, cluster="whole")
    yield from list_database("blog", {WEEK: 0}, cluster="whole")
    yield from list_database("shop", {WEEK: 0}, {WEEK: 1, HOUR: 0}, cluster="troubled")
    yield from list_database("blog", {WEEK: 0, DAY + 65: None, DAY: 0}, cluster="troubled")
    for case in ("gone", "deleted", "stopped"):
        outage = {WEEK: 0, 2 * DAY + 725: None, 2 * DAY: 0}
        yield series("up", {WEEK: 1}, job="node", cluster=case)
        yield from list_database("blog", {WEEK: 0} if case == "deleted" else outage, cluster=case)
        yield from list_database("shop", {WEEK: 0}, {WEEK: 1, 9 * HOUR: 0, 8 * HOUR: 1}, cluster=case)
    yield series("cnpg_collector_up", {WEEK: 1, 2 * DAY + 720: 0, 2 * DAY: 1}, **BLOG_POD, cluster="stopped")
    yield from list_database("wiki", {WEEK: 0, 2 * DAY + 725: None, 2 * DAY: 0, DAY: None}, cluster="deleted")
    yield series("up", {WEEK: 1}, job="node", cluster="away")
    yield from list_database("blog", {8 * DAY: 0, WEEK: None}, cluster="away")
    yield series(f"{STARTED}_sum", {DAY: 50}, cluster="troubled")
    yield series(f"{STARTED}_count", {DAY: 5}, cluster="troubled")
    yield series("traefik_service_requests_total", {HOUR: 1}, cluster="troubled")
    inbound = {"reporter": "destination", "cluster": "troubled"}
    yield series(OPENED, rising(1), connection_security_policy="mutual_tls", **inbound)
    yield series(OPENED, {TWO_DAYS: 5, HOUR: 45}, connection_security_policy="unknown", **inbound)
    yield series(CLOSED, {HOUR: 40}, connection_security_policy="unknown", response_flags="DENY", **inbound)
    yield series("chat_total", {2: 0, 1: 70, 0: 151}, code="200", cluster="new")
    yield from list_database("shop", {WEEK: 0}, cluster="new")
    agent = {"instance": "agent", "cluster": "new"}
    for metric in ("cs_info", "cs_parser_hits_total", "cs_bucket_overflowed_total"):
        yield series(metric, {6 * HOUR: 5000}, **agent)


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics], ids=["prometheus", "victoria"])
def url(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("store")
    with skip_or_fail_without_server(), request.param(folder, "".join(list_cases()) + "# EOF\n") as server:
        yield server.url


def running(name, image, **labels):
    """Return a Deployment with one pod, in a namespace of its name."""
    labels = {"app": name, **labels}
    spec = {"containers": [{"name": name, "image": image}]}
    template = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}
    pod = thing("v1", "Pod", f"{name}/{name}-7d4b9c8f6-x2x2x", spec, status={"phase": "Running"})
    owner = {"kind": "ReplicaSet", "name": f"{name}-7d4b9c8f6", "controller": True}
    pod["metadata"] |= {"labels": labels | {"pod-template-hash": "7d4b9c8f6"}, "ownerReferences": [owner]}
    return [thing("apps/v1", "Deployment", f"{name}/{name}", template), pod]


def list_objects():
    for name, instances in (("shop", 2), ("blog", 1)):
        yield thing("postgresql.cnpg.io/v1", "Cluster", f"{name}/{name}-db", {"instances": instances})
        claim = thing("v1", "PersistentVolumeClaim", f"{name}/{name}-db-1", {})
        claim["metadata"]["ownerReferences"] = [{"kind": "Cluster", "name": f"{name}-db", "controller": True}]
        yield claim
    shop, pod = running("shop", "example/shop:1")
    sidecar = {"name": "istio-proxy", "image": "docker.io/istio/proxyv2:1.30.0"}
    yield from (shop, pod | {"spec": {"containers": [*pod["spec"]["containers"], sidecar]}})
    yield from running("ztunnel", "docker.io/istio/ztunnel:1.30.0")
    yield from running("traefik", "docker.io/traefik:v3.7.1")
    yield from running("longhorn", "longhornio/longhorn-manager:v1.12.0")
    yield from running("operator", "quay.io/prometheus-operator/prometheus-operator:v0.90.0", release="watch")
    yield thing("monitoring.coreos.com/v1", "ServiceMonitor", "operator/operator", {"selector": {}})


CLUSTER = read_objects(list(list_objects()))


def read(url, case, catalogue=CATALOGUE):
    source = prometheus.PrometheusSettings(url=url, cluster=case)
    queries = tuple(query for query in catalogue.queries if not query.watches)
    return replace(CLUSTER, **prometheus.read(source, queries, NOW, ignore))


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    file = tmp_path_factory.mktemp("site") / "measures.yml"
    file.write_text(OWN)
    return load_catalogue(str(file))


@pytest.fixture(scope="module")
def facts(url, own):
    return {case: read(url, case, own) for case in ("whole", "troubled", "new")}


@pytest.fixture(scope="module")
def measured(facts, own):
    return {case: measure_all(of_case, own) for case, of_case in facts.items()}


def judge(measured, measure, expect):
    ledger = parse_ledger(f'- {{id: it, says: it, measure: {measure}, expect: "{expect}"}}', "claims.yml")
    return check_claims(ledger, measured)[0].outcome


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("pods.startup_time", 12),
        ("storage.latency", 0.003),  # the plain mean of the three volumes is 4.7 ms
        ("prometheus.scrape_success", 0.75),
        ("prometheus.query_time", 0.8),
        ("crowdsec.detections", 15),  # 10, then 2 after a restart, and 3 of a new scenario
        ("crowdsec.decisions", 1007),
        ("network_policies.refused", 2 * DAY),
        ("databases.replication_lag", 0.4),
        ("chat.errors", 0),
    ],
)
def test_measure_has_the_true_value_of_its_whole_window(measured, name, value):
    assert measured["whole"][name].value == pytest.approx(value, rel=0.005)
    assert "observed" not in measured["whole"][name].qualifier


def test_matches_of_scenarios_are_not_called_attacks(measured):
    taken = measured["whole"]["crowdsec.detections"]
    assert taken.text == "15 including repeats from the same address"
    assert "attack" not in taken.measure.title.lower()


def test_plain_text_that_was_refused_does_not_count_against_mutual_tls(measured):
    assert measured["troubled"]["mesh.mutual_tls"].value == 1


def test_pod_without_its_proxy_keeps_mutual_tls_from_being_met(facts):
    outside = running("cart", "example/cart:1", **{"sidecar.istio.io/inject": "true"})
    cluster = read_objects([*list_objects(), *outside])
    measured = measure_all(replace(cluster, queries=facts["troubled"].queries))
    assert measured["mesh.mutual_tls"].qualifier == "with 1 pod that lacks its proxy"
    assert judge(measured, "mesh.mutual_tls", ">= 99%") == "cannot-tell"


@pytest.mark.parametrize(("minutes", "outcome"), [(1, "holds"), (60, "cannot-tell")])
def test_pod_that_never_starts_keeps_the_mean_from_being_met(facts, minutes, outcome):
    pods = facts["whole"].pods
    waiting = replace(pods.known[0], phase="Pending", created_at=pods.origin.observed_at - timedelta(minutes=minutes))
    measured = measure_all(replace(facts["whole"], pods=replace(found(waiting), origin=pods.origin)))
    assert judge(measured, "pods.startup_time", "< 30 s") == outcome


def test_mutual_tls_counts_plain_text_that_began_today_and_names_the_share_of_pods(measured):
    taken = measured["whole"]["mesh.mutual_tls"]
    assert taken.value == pytest.approx(0.9, rel=0.001)
    assert taken.scope == "with 20% of pods in the mesh"


def test_database_is_down_while_only_its_replica_answers(measured):
    assert measured["whole"]["databases.availability"].value == pytest.approx(1 - 100 / (7 * DAY), abs=0.0002)
    assert judge(measured["whole"], "databases.availability", ">= 99.9%") == "fails"


@pytest.mark.parametrize("case", ["gone", "deleted", "stopped"])
def test_twelve_hours_without_a_database_are_downtime_while_prometheus_runs(url, case):
    measured = measure_all(read(url, case))
    assert measured["databases.availability"].value == pytest.approx(1 - 720 / (7 * DAY), abs=0.001)
    assert judge(measured, "databases.availability", ">= 99%") == "fails"


def test_database_that_vanished_may_have_been_down_until_its_deletion(url):
    measured = measure_all(read(url, "deleted"))
    assert judge(measured, "databases.availability", ">= 90%") == "cannot-tell"


@pytest.mark.parametrize("has_database", [True, False], ids=["without pods or volumes", "deleted"])
def test_application_keeps_the_downtime_of_a_database_in_its_namespace(url, has_database):
    names = ("shop", "blog") if has_database else ("shop",)
    databases = [thing("postgresql.cnpg.io/v1", "Cluster", f"{name}/{name}-db") for name in names]
    cluster = read_objects([*databases, *running("blog", "example/blog:1"), *running("shop", "example/shop:1")])
    measured = measure_all(replace(cluster, queries=read(url, "gone").queries))
    assert measured["databases.availability@blog"].value == pytest.approx(1 - 720 / (7 * DAY), abs=0.001)
    assert judge(measured, "databases.availability@blog", ">= 99%") == "fails"
    assert judge(measured, "databases.availability@blog", ">= 90%") == ("holds" if has_database else "cannot-tell")
    assert measured["databases.availability@shop"].value == 1


def test_only_database_that_was_down_all_week_misses_its_target(url):
    measured = measure_all(read(url, "away"))
    assert measured["databases.availability"].value == 0
    assert judge(measured, "databases.availability", ">= 90%") == "fails"


def test_replica_that_was_cut_off_earlier_fell_behind(url):
    measured = measure_all(read(url, "gone"))
    assert measured["databases.replication_lag"].value == pytest.approx(3600, abs=120)
    assert judge(measured, "databases.replication_lag", "< 1s") == "fails"


def test_database_without_metrics_does_not_drop_out(measured):
    assert measured["new"]["databases.availability"].text == "100% for 1 of 2 databases"
    assert judge(measured["new"], "databases.availability", ">= 99%") == "cannot-tell"


def test_time_in_which_prometheus_did_not_run_is_not_uptime(measured):
    assert measured["troubled"]["databases.availability"].qualifier.startswith("with no data for")
    assert judge(measured["troubled"], "databases.availability", ">= 99.9%") == "cannot-tell"
    assert judge(measured["troubled"], "databases.availability", ">= 99%") == "holds"


@pytest.mark.parametrize(
    ("case", "name", "reason", "cause"),
    [
        ("troubled", "storage.latency", "Longhorn runs, but", "not-reported"),
        ("troubled", "crowdsec.detections", "no such series", "absent"),
    ],
)
def test_measure_without_evidence_says_why(measured, case, name, reason, cause):
    value = measured[case][name].value
    assert isinstance(value, Missing)
    assert reason in value.missing
    assert value.cause == cause


def test_mean_of_nothing_is_not_zero(measured):
    assert isinstance(measured["troubled"]["pods.startup_time"].value, Missing)


def test_detections_from_before_the_first_scrape_are_not_todays(measured):
    assert measured["new"]["crowdsec.detections"].text.startswith("0 in the 6\u00a0h")


@pytest.mark.parametrize(("case", "words"), [("new", r"[23]\smin"), ("whole", "10 days")])
def test_owners_measure_says_how_much_of_its_window_it_covers(measured, case, words):
    assert re.fullmatch(f"in the {words} observed", measured[case]["chat.requests"].qualifier)
    assert judge(measured[case], "chat.requests", "> 1") == "cannot-tell"


def test_window_that_could_not_be_checked_meets_no_claim(url, own):
    with running_front(url) as front:
        front.faults.set("count_over_time.*chat_total", faults.reply(faults.Answer(422, b"")))
        measured = measure_all(read(front.url, "whole", own), own)
    assert measured["chat.errors"].text == "0 over an unknown time"
    assert judge(measured, "chat.errors", "== 0") == "cannot-tell"


def test_aliases_change_no_value(facts, measured):
    published = measure_all(public(facts["whole"]))
    for name in ("databases.availability", "databases.replication_lag", "mesh.mutual_tls"):
        assert published[name].text == measured["whole"][name].text


def test_doctor_names_the_value_to_set_and_the_release_label(facts):
    texts = [finding.text for finding in examine_prometheus(facts["new"], "")]
    assert (
        "Longhorn runs, but Prometheus doesn't scrape it. Not measured: the latency of volumes\n"
        "No ServiceMonitor or PodMonitor selects it\n"
        "In its chart, set metrics.serviceMonitor.enabled: true\n"
        "By default, kube-prometheus-stack ignores monitors without its label: "
        "add release: watch to metrics.serviceMonitor.additionalLabels"
    ) in texts
    assert [text.partition(".")[0] for text in texts if "Traefik " in text] == [
        "Traefik runs, but Prometheus doesn't scrape it"
    ]
    assert not [text for text in texts if "Cilium" in text or "Envoy Gateway" in text]  # neither runs


def test_doctor_asks_for_router_metrics_once_traefik_is_scraped(facts):
    texts = [finding.text for finding in examine_prometheus(facts["troubled"], "") if "Traefik" in finding.text]
    assert len(texts) == 1
    assert "metrics.prometheus.addRoutersLabels: true" in texts[0]
