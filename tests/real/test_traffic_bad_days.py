"""Bad news never improves a result about traffic. Each case is a cluster of its own in one real Prometheus."""

import re
from datetime import timedelta
from itertools import accumulate
from math import inf

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import readings
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.facts.traffic import Tally, add_by_day
from kubefolio.integrations.traefik.metrics import hash_match
from kubefolio.measures.availability.objective import PUBLIC_SERVICES
from kubefolio.measures.traffic import count_traffic
from kubefolio.model.zones import locate, state_exposure
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.decisions import EVERYTHING
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.editions import make_public
from tests.model.manifests import deployment, thing
from tests.real.monitoring import DAY, END, HOUR, NOW
from tests.real.servers.prometheus import running_prometheus
from tests.real.test_traffic import EXPOSURE, GATEWAY, MIDNIGHT, measure

START = MIDNIGHT - 31 * DAY
MONTH = 30 * DAY
PUBLIC = "blog.example.com"
BAD = range(MIDNIGHT - 10 * DAY, MIDNIGHT - 7 * DAY)
"""Three bad days."""
GAP = range(MIDNIGHT - 5 * DAY - 3 * HOUR, MIDNIGHT - 5 * DAY + 2 * HOUR)
EVENING = range(BAD.start + 18 * HOUR, BAD.start + 18 * HOUR + 150)
LOST = {"evening": EVENING, "dark": EVENING, "night": range(BAD.start + HOUR, BAD.start + 6 * HOUR)}


def ingress_route(name="blog", host=PUBLIC, service="blog"):
    rule = {"match": f"Host(`{host}`)", "services": [{"name": service, "port": 80}]}
    return thing("traefik.io/v1alpha1", "IngressRoute", f"blog/{name}", {"routes": [rule]})


def ingress(place, host):
    paths = [{"backend": {"service": {"name": place.partition("/")[0], "port": {"number": 80}}}}]
    return thing("networking.k8s.io/v1", "Ingress", place, {"rules": [{"host": host, "http": {"paths": paths}}]})


def http_route(gateway, host):
    rules = [{"backendRefs": [{"name": "blog", "port": 80}]}]
    spec = {"parentRefs": [{"name": gateway}], "hostnames": [host], "rules": rules}
    listeners = [{"name": "web", "port": 80, "protocol": "HTTP"}]
    yield thing(GATEWAY, "HTTPRoute", f"blog/{gateway}", spec)
    yield thing(GATEWAY, "Gateway", f"blog/{gateway}", {"gatewayClassName": "istio", "listeners": listeners})


def application(name, service=""):
    yield deployment(f"{name}/{name}")
    yield thing("v1", "Service", f"{name}/{service or name}", {"selector": {"app": name}, "ports": [{"port": 80}]})


WIKI = (*application("wiki"), ingress("wiki/wiki", "wiki.example.com"))
BLOG = (*application("blog"), ingress_route())
ISTIO = (
    *application("blog"),
    thing(GATEWAY, "GatewayClass", "/istio", {"controllerName": "istio.io/gateway-controller"}),
    *http_route("outer", PUBLIC),
    *http_route("inner", "blog.lan"),
)


def during(period):
    """Return a counter of one request a minute in a period."""
    return lambda at: min(max(at - period.start, 0), len(period))


def always(at):
    return at - START + 90 * DAY


def except_bad(at):
    return always(at) - during(BAD)(at)


def samples(metric, value, labels, skip=()):
    """Return a sample every five minutes, from the first that isn't zero for a counter."""
    names = ",".join(f'{name}="{text}"' for name, text in labels.items())
    minutes = (at for at in range(START, END, 5) if at not in skip and (value(at) or metric == "probe_success"))
    return "".join(f"{metric}{{{names}}} {value(at)} {at * 60}\n" for at in minutes)


def router(case, count, seconds=0.04, skip=(), route=("blog", PUBLIC), **labels):
    service = f"blog-{route[0]}-{hash_match(f'Host(`{route[1]}`)')}@kubernetescrd"
    own = {"cluster": case, "instance": "traefik", "service": service, "code": "200", "protocol": "http"} | labels
    own = {name: service if text is ... else text for name, text in own.items()}
    yield samples("traefik_router_requests_total", count, own, skip)
    yield samples("traefik_router_request_duration_seconds_sum", lambda at: count(at) * seconds, own, skip)


def write_traefik():
    for case in (
        "healthy",
        "hang",
        "chat",
        "errors",
        "gap",
        "labels",
        "home",
        "closed",
        "endpoints",
        "slices",
        "old",
        "new",
    ):
        labels = {"cluster": case, "instance": "traefik"}
        yield samples("traefik_config_reloads_total", always, labels, GAP if case == "gap" else ())
    yield from router("healthy", lambda at: always(at) * 3)
    yield from router("healthy", lambda at: always(at) // 100, 0.05, code="499")
    yield from router("hang", except_bad, 6)
    yield from router("hang", during(BAD), 2, code="499")
    yield from router("chat", lambda at: always(at) / 5, 0.005, method="GET")
    yield from router("chat", lambda at: always(at) // 72, 6, method="POST")
    yield from router("errors", except_bad, 1)
    yield from router("errors", during(BAD), 0.001, code="503")
    yield from router("errors", always, service="wiki-wiki-80@kubernetes")
    yield from router("gap", always, skip=GAP)
    yield from router("gap", during(GAP), skip=GAP, code="503")
    yield from router("labels", always, skip=range(BAD.start + HOUR, END), service="metrics", exported_service=...)
    yield from router("labels", always, skip=range(START, BAD.start + HOUR))
    yield from router("home", always)
    yield from router("home", lambda at: always(at) * 7, route=("home", "blog.lan"))
    yield from router("home", lambda at: always(at) * 7, service="wiki-wiki-80@kubernetes")
    yield from router("closed", except_bad)
    yield from router("new", during(range(MIDNIGHT - 4 * DAY + HOUR, END)))
    yield from router("new", always, service="wiki-wiki-80@kubernetes")
    for case in ("healthy", "chat", "closed"):
        labels = {"cluster": case, "instance": f"https://{PUBLIC}"}
        yield samples("probe_success", lambda at, case=case: int(case != "closed" or at not in BAD), labels)


def write_unready_services():
    """Yield three days without a ready pod of the blog, whose requests Traefik answers without a router."""
    for case in ("endpoints", "slices", "old"):
        yield from router(case, except_bad if case != "old" else always)
    last_minutes = range(BAD.start, BAD.start + 5)
    yield from router("slices", during(last_minutes), code="500")  # they don't explain the rest of their day
    for case in ("endpoints", "slices", "old", "errors"):
        for name, unready in (("blog", BAD), ("wiki", ())):
            labels = {"cluster": case, "namespace": name, "service": "kube-state-metrics", "endpoint": name}
            known, ready = "kube_endpoint_info", "kube_endpoint_address"
            if case == "slices":
                labels |= {"endpoint": "http", "endpointslice": f"{name}-x7k2p"}
                known, ready = "kube_endpointslice_info", "kube_endpointslice_endpoints"
            yield samples(known, lambda _: 1, labels)
            if case != "old":
                yield samples(ready, lambda _: 1, labels | {"ready": "true"}, skip=unready)


def write_short_outage():
    """Yield five hours without a ready pod of a busy blog, with as many errors as its probe sent requests."""
    hours = range(BAD.start, BAD.start + 5 * HOUR)
    labels = {"cluster": "probed", "namespace": "blog", "endpoint": "blog"}
    yield samples("traefik_config_reloads_total", always, {"cluster": "probed", "instance": "traefik"})
    yield from router("probed", lambda at: 100 * (always(at) - during(hours)(at)))
    yield from router("probed", during(hours), code="503")
    yield samples("probe_success", lambda at: int(at not in hours), {"cluster": "probed", "instance": PUBLIC})
    yield samples("kube_endpoint_info", lambda _: 1, labels)
    yield samples("kube_endpoint_address", lambda _: 1, labels | {"ready": "true"}, skip=hours)
    yield samples("kube_endpoint_address", lambda _: 1, labels | {"ready": "true", "endpoint": "other"})


def wanted(at):
    """Return the requests of a minute: the evening has twice the day's average."""
    return 40 if at % DAY >= 16 * HOUR else 10


def write_lost_connections():
    """Yield outages that no gateway sees, at different times of day."""
    for case, down in LOST.items():
        served = list(accumulate(0 if at in down else wanted(at) for at in range(START, END)))
        skip = down if case == "dark" else ()
        yield samples("traefik_config_reloads_total", always, {"cluster": case, "instance": "traefik"}, skip)
        yield from router(case, lambda at, served=served: served[at - START], skip=skip)
        labels = {"cluster": case, "instance": PUBLIC}
        yield samples("probe_success", lambda at, down=down: int(at not in down), labels, skip)


def write_refusals():
    """Yield a flood of quick refusals, three days on which the blog only answers 404, and slow refusals."""
    for case, good, refused, seconds in (
        ("flood", always, lambda at: 100 * during(BAD)(at), 0.001),
        ("not-found", except_bad, during(BAD), 0.001),
        ("timeouts", always, always, 3.5),
    ):
        yield samples("traefik_config_reloads_total", always, {"cluster": case, "instance": "traefik"})
        yield from router(case, good, 0.5)
        yield from router(case, refused, seconds, code="408" if seconds > 1 else "404")


def write_restart():
    """Yield 500 errors at once, a restart of the gateway, and 600 more."""
    labels = {"cluster": "restart", "instance": "traefik"}
    first, restart, second = (BAD.start + hours * HOUR for hours in (2, 6, 9))
    yield samples("traefik_config_reloads_total", always, labels)
    yield samples("process_start_time_seconds", lambda at: 60 * (restart if at >= restart else START - DAY), labels)
    yield from router("restart", lambda at: at - restart + 1 if at >= restart else always(at))
    yield from router("restart", lambda at: 600 if at >= second else 500 * (first <= at < restart), code="503")


def write_envoys():
    labels = {"cluster": "envoy", "instance": "envoy", "envoy_cluster_name": "httproute/blog/outer/rule/0"}
    yield samples("envoy_cluster_upstream_rq_total", always, labels)
    for metric in ("count", "sum"):
        yield samples(f"envoy_cluster_upstream_rq_time_{metric}", except_bad, labels)
    for gateway, code, grpc, count in (
        ("outer", "200", "0", lambda at: 8 * always(at)),
        ("outer", "200", "14", always),
        ("outer", "0", "", always),
        ("inner", "200", "", lambda at: 50 * always(at)),
    ):
        labels = {"cluster": "istio", "instance": gateway, "reporter": "source", "source_workload": f"{gateway}-istio"}
        labels |= {"destination_service": "blog.blog.svc.cluster.local"}
        yield samples("istio_requests_total", count, labels | {"response_code": code, "grpc_response_status": grpc})


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    written = [*write_traefik(), *write_unready_services(), *write_short_outage(), *write_envoys()]
    written += [*write_lost_connections(), *write_refusals(), *write_restart()]
    text = "".join(sorted(written, key=lambda series: series.partition("{")[0]))
    with running_prometheus(tmp_path_factory.mktemp("prometheus"), f"{text}# EOF\n") as running:
        yield running


@pytest.fixture
def publish(server, tmp_path):
    """Return a function that collects the public facts of a case, into one history."""
    aliases = AliasSettings(key_file=str(tmp_path / "key"), table=str(tmp_path / "table"))
    usual = Settings(history=str(tmp_path / "history.jsonl"), aliases=aliases, public=EVERYTHING)

    def collect(case, objects=BLOG, now=NOW, exposure=EXPOSURE, traffic=EVERYTHING.traffic):
        settings = replace(usual, exposure=exposure, public=replace(EVERYTHING, traffic=traffic))
        read = read_objects(list(objects))
        undated = {name: replace(one, origin=replace(one.origin, observed_at=None)) for name, one in readings(read)}
        cluster = replace(read, **undated)
        source = prometheus.PrometheusSettings(url=server.url, cluster=case)
        located = locate(state_exposure(cluster, exposure))
        memory = recall_uptime(settings, ignore, cluster)
        answers = prometheus.read(source, PUBLIC_SERVICES.queries, now, ignore, cluster=located, memory=memory)
        facts = make_public(settings, replace(cluster, **answers)).facts
        write_history(settings.history, facts)
        return facts

    return collect


def reaches(facts, name, least):
    return measure(facts, name).decide(lambda value: value >= least)


def stays_under(facts, name, most):
    return measure(facts, name).decide(lambda value: value < most)


def test_a_healthy_site_with_a_probe_and_impatient_visitors_meets_its_targets(publish):
    for facts in (publish("healthy"), publish("healthy", now=NOW + timedelta(hours=1))):
        assert reaches(facts, "success_rate", 0.999) is True
        assert reaches(facts, "requests", 100_000) is True
        assert stays_under(facts, "response_time", 0.05) is True
        assert measure(facts, "success_rate").text == "at least 99.97% for all public applications"
        assert measure(facts, "success_rate").note.startswith("Probes sent up to 8,6")


def test_a_hang_is_neither_a_success_nor_fast(publish):
    facts = publish("hang")
    assert measure(facts, "success_rate").bounds == pytest.approx((0.9, 1), abs=0.001)
    assert measure(facts, "success_rate@blog").text.startswith("at least")
    assert measure(facts, "response_time").bounds == pytest.approx((6, inf), rel=0.001)


def test_probes_do_not_meet_a_target(publish):
    facts = publish("chat")
    assert measure(facts, "requests").bounds == pytest.approx((600, 9240), abs=30)
    assert measure(facts, "response_time").bounds.high == pytest.approx(6, rel=0.1)
    assert measure(facts, "response_time@blog").qualifier == "with up to 94% of requests from automated checks"


def test_errors_are_not_fast_answers(publish):
    facts = publish("errors", (*BLOG, *WIKI))
    assert measure(facts, "response_time@blog").value == pytest.approx(1, rel=0.001)
    assert measure(facts, "response_time").value == pytest.approx(0.52, rel=0.001)


@pytest.mark.parametrize(("case", "seconds"), [("flood", 0.5), ("not-found", 0.5), ("timeouts", 2)])
def test_refusals_never_improve_the_mean(publish, case, seconds):
    assert measure(publish(case), "response_time").value == pytest.approx(seconds, rel=0.001)


def test_a_restart_of_the_gateway_hides_no_errors(publish):
    assert sum(tally.errors for tally in count_traffic(publish("restart")).tallies) == 1100


@pytest.mark.parametrize(
    "blog",
    [
        (*application("blog", "web"), ingress_route("web", service="web")),
        (*application("blog"), ingress_route(host="blog.lan")),
        tuple(application("blog")),
        (),
    ],
    ids=["renamed", "private", "without a route", "deleted"],
)
def test_recorded_errors_stay(publish, blog):
    publish("errors", (*BLOG, *WIKI), NOW - timedelta(days=1))
    for hours in (0, 1):
        facts = publish("errors", (*blog, *WIKI), NOW + timedelta(hours=hours))
        assert measure(facts, "success_rate").value == pytest.approx(0.95, abs=0.001)
        assert reaches(facts, "success_rate", 0.99) is False
        assert not blog or reaches(facts, "success_rate@blog", 0.99) is False


def test_errors_of_a_route_that_is_deleted_before_its_day_is_read_count(publish):
    publish("errors", (*BLOG, *WIKI), NOW - timedelta(days=11))
    assert measure(publish("errors", WIKI), "success_rate").value == pytest.approx(0.95, abs=0.001)


def test_a_young_gateway_is_judged_on_its_days(publish):
    facts = publish("errors", (*BLOG, *WIKI), NOW - timedelta(days=16))
    assert measure(facts, "success_rate@blog").text == "100% in the first 15 days on record"
    assert reaches(facts, "success_rate", 0.999) is True
    assert stays_under(facts, "requests", 100_000) is None


@pytest.mark.parametrize(("created_days", "is_met"), [(4, True), (10, None), (90, None)])
def test_an_application_in_a_new_namespace_is_judged_on_its_days(publish, created_days, is_met):
    created_at = NOW.replace(hour=0, minute=30) - timedelta(days=created_days)
    namespace = thing("v1", "Namespace", "/blog", creationTimestamp=created_at.isoformat())
    facts = publish("new", (*BLOG, *WIKI, namespace))
    assert reaches(facts, "success_rate@blog", 0.999) is is_met
    assert (measure(facts, "success_rate@blog").text == "100% in the first 4 days on record") is bool(is_met)


def test_errors_in_a_gap_around_midnight_count(publish):
    assert 1 - measure(publish("gap"), "success_rate").value == pytest.approx(300 / 43_500, rel=0.03)


def test_a_gap_at_the_end_of_the_last_day_may_hide_errors(publish):
    assert reaches(publish("gap", now=NOW - timedelta(days=5)), "success_rate", 0.999) is None


def test_other_labels_do_not_add_the_past_of_a_counter(publish):
    requests = measure(publish("labels"), "requests")
    assert requests.value == pytest.approx(MONTH, rel=0.001)


def test_a_failing_probe_shows_failures_that_no_router_counted(publish):
    facts = publish("closed")
    assert measure(facts, "success_rate").value == pytest.approx(0.9, abs=0.002)
    assert reaches(facts, "success_rate", 0.999) is False
    assert stays_under(facts, "requests", 40_000) is None


@pytest.mark.parametrize("case", ["endpoints", "slices"])
def test_a_service_without_a_ready_pod_shows_failures_that_no_router_counted(publish, case):
    facts = publish(case)
    assert measure(facts, "success_rate").value == pytest.approx(0.9, abs=0.002)
    assert reaches(facts, "success_rate", 0.999) is None


def test_the_errors_of_a_probe_do_not_explain_the_lost_requests_of_visitors(publish):
    assert measure(publish("probed"), "success_rate").value == pytest.approx(1 - 5 * HOUR / MONTH, abs=0.001)


@pytest.mark.parametrize("minutes", [1, 90])
def test_hiding_the_traffic_keeps_the_recorded_days(publish, tmp_path, minutes):
    publish("healthy")
    recorded = read_history(tmp_path / "history.jsonl")[-1].traffic
    publish("healthy", now=NOW + timedelta(minutes=minutes), traffic="hide")
    assert recorded
    assert read_history(tmp_path / "history.jsonl")[-1].traffic == recorded


def test_an_exporter_that_knows_no_ready_endpoint_shows_no_failures(publish):
    assert reaches(publish("old"), "success_rate", 0.999) is True


def test_a_private_route_to_a_public_service_stays_private(publish, tmp_path):
    facts = publish("home", (*BLOG, ingress_route("home", "blog.lan")))
    assert measure(facts, "requests").value == MONTH
    assert reaches(facts, "requests", MONTH + 1) is False
    history = (tmp_path / "history.jsonl").read_text()
    assert str(7 * DAY) not in encode_snapshot(facts).decode() + history


def test_a_counter_that_a_private_route_shares_is_left_out_and_the_total_says_so(publish, tmp_path):
    for hours in (0, 1):
        facts = publish("home", (*BLOG, *WIKI, ingress("wiki/home", "wiki.lan")), NOW + timedelta(hours=hours))
        assert measure(facts, "requests").bounds == (MONTH, inf)
        assert "without routes" in measure(facts, "success_rate").text
        assert reaches(facts, "success_rate", 0.99) is None
        assert measure(facts, "requests@wiki").value.cause == "withheld"
        assert str(7 * DAY) not in encode_snapshot(facts).decode() + (tmp_path / "history.jsonl").read_text()


def test_requests_that_envoy_never_timed_leave_the_mean_open(publish):
    assert measure(publish("envoy", ISTIO), "response_time").bounds == pytest.approx((0.001, inf), rel=0.01)


def test_istio_counts_only_the_public_gateway_with_its_grpc_errors_and_hangs(publish):
    facts = publish("istio", ISTIO)
    assert measure(facts, "requests").value == 10 * MONTH
    assert measure(facts, "success_rate").bounds == pytest.approx((0.8, 0.9))


@pytest.mark.parametrize(("case", "is_met"), [("evening", False), ("dark", None), ("night", True)])
def test_an_outage_loses_the_usual_requests_of_its_hours(publish, case, is_met):
    truth = 1 - sum(map(wanted, LOST[case])) / sum(map(wanted, range(MONTH)))
    for hours in (0, 1):  # the second time from the history
        facts = publish(case, now=NOW + timedelta(hours=hours))
        taken = measure(facts, "success_rate")
        low, high = taken.bounds or (taken.value, taken.value)
        assert low - 0.0001 <= truth <= high + 0.0001
        assert reaches(facts, "success_rate", 0.995) is is_met


def test_an_outage_that_an_older_release_recorded_may_have_been_at_a_busy_time(publish):
    facts = publish("evening")
    *others, result = facts.queries.known
    (served,) = result.traffic.served
    older = replace(served, tallies=tuple(replace(tally, outage_rates=None) for tally in served.tallies))
    results = (*others, replace(result, traffic=replace(result.traffic, served=(older,))))
    assert reaches(replace(facts, queries=replace(facts.queries, value=results)), "success_rate", 0.995) is None


def test_a_day_that_was_recorded_without_its_usual_requests_gets_them_later(publish, tmp_path):
    publish("evening")
    history = tmp_path / "history.jsonl"
    text, days = re.subn(r'(internet(?: [\d.]+){5}) [\d.]+ [\d.]+"', r'\1"', history.read_text())
    assert days == 1
    history.write_text(text)
    assert reaches(publish("evening", now=NOW + timedelta(hours=1)), "success_rate", 0.995) is False


def test_merged_services_keep_their_usual_requests():
    tally = Tally(NOW.date(), 10, 0, 10, 1, outage_rates=(1, 3))
    assert add_by_day([tally, tally])[0].outage_rates == (2, 6)
