"""Traffic from invented samples in real servers. tests/isolated has real Traefik."""

import json
from datetime import timedelta
from html import unescape

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.reading.fallback import fall_back
from kubefolio.collect.recording.history import write_history
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.collect.recording.traffic import keep_traffic
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import readings
from kubefolio.facts.past.history import NO_HISTORY
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import CATALOGUE, measure_on_demand
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.decisions import EVERYTHING
from kubefolio.rendering.pages import application, metrics
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.templating import render_template
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.editions import make_public
from tests.model.manifests import deployment, thing
from tests.real.monitoring import DAY, END, HOUR, NOW, running_front
from tests.real.servers.faulty import query_of
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.scenarios import without

GATEWAY = "gateway.networking.k8s.io/v1"
MIDNIGHT = END - END % DAY
START = MIDNIGHT - 35 * DAY
STEP = 5
PLACES = ("shop/web", "films/films", "team/a-web", "team-a/web", "api/api", "mesh/mesh", "unused/unused")
EXPOSURE = StatedExposure(internet=("*.example.com",), network=("*.lan",))


def build_cluster():
    objects = []
    for place in PLACES:
        namespace, name = place.split("/")
        host = "films.lan" if name == "films" else f"{name}.{namespace}.example.com"
        objects += [deployment(place), thing("v1", "Service", place, {"selector": {"app": name}})]
        if name in ("api", "mesh"):
            rules = [{"backendRefs": [{"name": name, "port": 80}]}]
            spec = {"parentRefs": [{"name": "edge", "namespace": "shop"}], "hostnames": [host], "rules": rules}
            objects.append(thing(GATEWAY, "HTTPRoute", place, spec))
        else:
            paths = [{"backend": {"service": {"name": name, "port": {"number": 80}}}}]
            rules = [{"host": host, "http": {"paths": paths}}]
            objects.append(thing("networking.k8s.io/v1", "Ingress", place, {"rules": rules}))
    objects.append(thing(GATEWAY, "GatewayClass", "/istio", {"controllerName": "istio.io/gateway-controller"}))
    objects.append(thing(GATEWAY, "Gateway", "shop/edge", {"gatewayClassName": "istio"}))
    facts = read_objects(objects)
    undated = {name: replace(read, origin=replace(read.origin, observed_at=None)) for name, read in readings(facts)}
    return replace(facts, **undated)


CLUSTER = build_cluster()


def samples(metric, value, start=START, end=END, **labels):
    """Return a sample every five minutes; `value` gets the minutes since the first."""
    names = ",".join(f'{name}="{text}"' for name, text in labels.items())
    return "".join(f"{metric}{{{names}}} {value(at - start)} {at * 60}\n" for at in range(start + 1, end, STEP))


def traefik(service, per_minute, before=0, **labels):
    """Return the samples of a router whose requests take 40 ms."""
    labels = {"service": f"{service}@kubernetes", "code": "200", "protocol": "http"} | labels
    requests = samples("traefik_router_requests_total", lambda age: before + age * per_minute, **labels)
    name = "traefik_router_request_duration_seconds_sum"
    return requests + samples(name, lambda age: (before + age * per_minute) * 0.04, **labels)


def write_samples():
    target = {"cluster": "traefik", "instance": "10.0.0.1:9100", "job": "traefik"}
    twice = target | {"job": "pods"}
    yesterday = MIDNIGHT - 6 * HOUR
    stream = {"service": "shop-web-80@kubernetes", "code": "200", "protocol": "websocket"} | target
    yield samples("traefik_config_reloads_total", lambda _: 1, **target)
    yield samples("traefik_config_reloads_total", lambda _: 1, **twice)
    yield traefik("shop-web-80", 10, **target) + traefik("shop-web-80", 10, **twice)
    yield traefik("shop-web-80", 0, before=432, start=yesterday, code="503", **target)
    yield samples("traefik_router_request_duration_seconds_sum", lambda age: age * 60, **stream)
    yield traefik("films-films-80", 7, **target) + traefik("team-a-web-80", 1, **target)
    yield traefik("gone-secret-80", 100, **target)

    late = target | {"cluster": "late", "start": MIDNIGHT - 3 * DAY - 12 * HOUR}
    yield samples("traefik_config_reloads_total", lambda _: 1, **late)
    yield samples("process_start_time_seconds", lambda _: START * 60, **late)
    yield traefik("shop-web-80", 10, before=5_000_000, **late)

    envoy = {"cluster": "envoy", "instance": "10.0.0.2:19001", "start": MIDNIGHT - 4 * DAY}
    yield samples("envoy_cluster_upstream_rq_total", lambda _: 1, envoy_cluster_name="xds_cluster", **envoy)
    for metric, rate in (("total", 2), ("time_count", 2), ("time_sum", 50)):
        name = f"envoy_cluster_upstream_rq_{metric}"
        yield samples(name, rate.__mul__, envoy_cluster_name="httproute/api/api/rule/0", **envoy)

    istio = envoy | {"cluster": "istio", "reporter": "source", "destination_service": "mesh.mesh.svc.cluster.local"}
    for source, code, rate in (("edge-istio", "200", 3), ("edge-istio", "503", 1), ("sidecar", "200", 50)):
        yield samples("istio_requests_total", rate.__mul__, source_workload=source, response_code=code, **istio)


@pytest.fixture(scope="module")
def text():
    lines = "".join(write_samples()).splitlines(keepends=True)
    return "".join(sorted(lines, key=lambda line: line.partition("{")[0])) + "# EOF\n"


@pytest.fixture(scope="module")
def server(text, tmp_path_factory):
    with running_prometheus(tmp_path_factory.mktemp("prometheus"), text) as running:
        yield running


@pytest.fixture
def settings(tmp_path):
    aliases = AliasSettings(key_file=str(tmp_path / "key"), table=str(tmp_path / "table"))
    return Settings(history=str(tmp_path / "history.jsonl"), aliases=aliases, public=EVERYTHING, exposure=EXPOSURE)


def collect(url, settings=None, now=NOW, cluster="traefik"):
    source = prometheus.PrometheusSettings(url=url, cluster=cluster)
    known = {"memory": recall_uptime(settings, ignore, CLUSTER)} if settings else {}
    return replace(CLUSTER, **prometheus.read(source, (), now, ignore, cluster=CLUSTER, **known))


@pytest.fixture(scope="module")
def month(server):
    return collect(server.url)


def publish(url, settings, now=NOW):
    """Return the public facts of a collection, which the history has then."""
    facts = make_public(settings, collect(url, settings, now)).facts
    write_history(settings.history, facts)
    return facts


def measure(facts, name):
    return measure_on_demand(facts, CATALOGUE, NO_HISTORY)[f"traffic.{name}"]


def check_thirty_days(facts):
    assert measure(facts, "requests@films").value == 302_400
    assert measure(facts, "requests").value == pytest.approx(778_032, rel=0.001)
    assert measure(facts, "response_time").text == "40\u00a0ms for all applications"
    assert 1 - measure(facts, "success_rate").value == pytest.approx(432 / 778_032, rel=0.02)


def test_thirty_whole_days_count_each_request_once(month):
    check_thirty_days(month)


def test_victoria_metrics_counts_the_same(text, tmp_path):
    with running_victoria_metrics(tmp_path, text) as server:
        check_thirty_days(collect(server.url))


def test_an_application_without_a_counter_of_its_own_is_not_measured(month):
    assert "together with" in measure(month, "requests@team").value.missing
    assert "no counter" in measure(month, "requests@unused").value.missing


def test_requests_from_before_the_first_scrape_are_left_out(server):
    requests = measure(collect(server.url, cluster="late"), "requests")
    assert requests.value == pytest.approx(3.5 * DAY * 10, rel=0.005)
    assert requests.qualifier == "in the 3 days observed"


def test_envoy_gateway_has_requests_and_times_but_no_errors(server):
    facts = collect(server.url, cluster="envoy")
    assert measure(facts, "requests@api").text == "at least 11,520 in the 4 days observed"
    assert measure(facts, "response_time@api").value == pytest.approx(0.025, rel=0.001)
    assert isinstance(measure(facts, "success_rate@api").value, Missing)


def test_pages_show_the_figures_and_say_which_one_is_not_measured(server):
    world = PageData(collect(server.url, cluster="envoy"))
    pages = {page.address: page for page in (*metrics.build_pages(world), *application.build_pages(world))}
    with_traffic = {address: page for address, page in pages.items() if page.view.traffic}
    assert set(with_traffic) == {"metrics/", "applications/api/"}
    page = with_traffic["applications/api/"]
    html = unescape(render_template(page.template, page.view))
    for text in ("as Envoy Gateway counted", "11,500", "in the 4 days observed", "25\u00a0ms", "miss the errors"):
        assert text in html
    assert "The 30 days to yesterday" in html
    assert "including refused requests" in html


def test_an_unread_controller_leaves_the_traffic_of_a_whole_namespace_known(server):
    facts = without(collect(server.url, cluster="istio"), "argocd_applications", cause="forbidden")
    assert measure(facts, "success_rate@mesh").decide(lambda rate: rate >= 0.99) is False


def test_of_istio_only_the_gateways_count(server):
    facts = collect(server.url, cluster="istio")
    assert measure(facts, "requests@mesh").value == 23_040
    assert measure(facts, "success_rate@mesh").value == pytest.approx(0.75, rel=0.001)
    assert isinstance(measure(facts, "response_time@mesh").value, Missing)


def test_the_history_keeps_the_days_that_prometheus_forgets(server, settings):
    publish(server.url, settings, NOW - timedelta(days=9))
    with running_front(server.url) as front:
        front.oldest = MIDNIGHT - 9 * DAY
        assert measure(collect(front.url), "requests").qualifier == "in the 10 days observed"
        assert measure(publish(front.url, settings), "requests").value == 475_632


def test_a_day_that_is_known_is_not_asked_for_again(server, settings):
    publish(server.url, settings)
    with running_front(server.url) as front:
        publish(front.url, settings, NOW + timedelta(hours=1))
        assert not [request for request in front.faults.requests if "increase" in query_of(request)["query"]]


def test_only_what_the_internet_reaches_is_public_and_no_label_is(server, settings, tmp_path):
    facts = publish(server.url, settings)
    assert measure(facts, "requests@films").value.cause == "withheld"
    stored = encode_snapshot(facts).decode() + (tmp_path / "history.jsonl").read_text()
    for private in ("@kubernetes", "gone-secret", "10.0.0.1", str(7 * DAY)):
        assert private not in stored
    assert measure(decode_snapshot(encode_snapshot(facts)), "requests").value == 475_632


def test_the_owner_can_publish_all_traffic_or_none(server, settings):
    publish(server.url, settings)
    everything = replace(settings, public=replace(EVERYTHING, traffic="publish"))
    assert measure(publish(server.url, everything), "requests@films").value == 302_400
    nothing = replace(settings, public=replace(EVERYTHING, traffic="hide"))
    assert measure(publish(server.url, nothing), "requests").value.cause == "withheld"


def test_a_damaged_day_is_asked_for_again(server, settings, tmp_path):
    publish(server.url, settings)
    line = json.loads((tmp_path / "history.jsonl").read_text())
    line["traffic"]["2025-06-10"] = "1440; nonsense"
    (tmp_path / "history.jsonl").write_text(json.dumps(line))
    assert measure(publish(server.url, settings), "requests").value == 475_632


@pytest.mark.usefixtures("own_cache")
def test_a_private_site_keeps_its_days_outside_the_history(server, settings, tmp_path):
    private = replace(settings, edition="private")
    keep_traffic(private, collect(server.url, private, NOW - timedelta(days=9)))
    with running_front(server.url) as front:
        front.oldest = MIDNIGHT - 9 * DAY
        check_thirty_days(collect(front.url, private))
    assert not (tmp_path / "history.jsonl").exists()


def test_a_partial_answer_is_not_kept(server):
    with running_front(server.url) as front:
        front.adds = {"warnings": ["a store didn't answer"]}
        assert "incomplete" in measure(collect(front.url), "requests").value.missing


def test_the_snapshot_stands_in_while_routes_cannot_be_read(server, month):
    broken = replace(CLUSTER, ingresses=replace(CLUSTER.ingresses, value=Missing("timed out")))
    source = prometheus.PrometheusSettings(url=server.url, cluster="traefik")
    live = replace(broken, **prometheus.read(source, (), NOW, ignore, cluster=broken))
    assert isinstance(measure(live, "requests").value, Missing)
    requests = measure(fall_back(live, month, ignore), "requests")
    assert (requests.value, bool(requests.doubt)) == (778_032, True)
