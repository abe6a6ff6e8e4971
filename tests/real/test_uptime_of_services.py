"""Short gaps, silent probes and changing routes never make public services look better than they were."""

import json
import random
from pathlib import Path

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.cli.advice.metrics import examine_prometheus
from kubefolio.collect.recording.history import write_uptime
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.facts.uptime import time_of
from kubefolio.measures import CATALOGUE
from kubefolio.measures.availability import OBJECTIVES, read_window
from kubefolio.model.zones import locate, state_exposure
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.model.manifests import deployment, service, thing
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR, running_front
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics

PROBES = OBJECTIVES[0]
START = END - DAY - 3 * HOUR
LAST_DAY = range(END - DAY, END)
BLOG, PHOTOS, SHOP = PUBLIC = ("blog.example.org", "photos.example.org", "shop.example.org")
HOME = "tv.home.arpa"
EXPOSURE = StatedExposure(internet=("*.example.org",))
SEEDS = range(6)
INTERVALS_S = (45, 61, 75, 89, 90, 100, 120, 130, 300)
AWAY = range(END - 9 * HOUR, END - 7 * HOUR)
BROKEN = range(END - 8 * HOUR, END - 8 * HOUR + 30)


def scrape(metric, value_at, missed=(), every_s=60, **labels):
    """Return samples that are taken shortly before the minutes that they count for."""
    names = ",".join(f'{name}="{value}"' for name, value in labels.items())
    times = [time for time in range(START * 60 - 7, END * 60, every_s) if time // 60 + 1 not in missed]
    return "".join(f"{metric}{{{names}}} {value_at(time // 60 + 1):d} {time}\n" for time in times)


def probe(cluster, host, down=(), missed=(), every_s=60):
    labels = {"instance": f"https://{host}", "cluster": cluster}
    return scrape("probe_success", lambda minute: minute not in down, missed, every_s, **labels)


def gatus(cluster, checked, restart=END + 1):
    """Yield an endpoint that fails while Prometheus is down, with the counters of the minutes that were checked."""
    labels = {"name": "blog", "type": "HTTP", "cluster": cluster}
    yield scrape("gatus_results_endpoint_success", lambda _: 1, AWAY, **labels)
    for success in (True, False):
        counts = {START - 1: 0}
        for minute in range(START, END + 1):
            is_counted = checked(minute) and (minute not in BROKEN) == success
            counts[minute] = 0 if minute == restart else counts[minute - 1] + is_counted
        missed = {*AWAY, *(minute for minute, count in counts.items() if not count)}
        yield scrape("gatus_results_total", counts.get, missed, success=str(success).lower(), **labels)


def invent(seed):
    """Return the minutes in which each host was down, had no samples, and had no route."""
    chance = random.Random(seed)  # noqa: S311

    def pick(*lengths):
        start = chance.choice(LAST_DAY)
        return set(range(start, start + chance.choice(lengths)))

    reboots = set().union(*(pick(length) for length in range(1, 6)))
    down, missed, unrouted = {}, {}, {}
    for host in (*PUBLIC, HOME):
        silent = pick(1, 3, 5, 200)
        if host == SHOP:  # its probe may never come back
            silent |= pick(0, DAY)
        unrouted[host] = pick(0, 180, 400) if host != SHOP else set()
        down[host] = pick(1, 7, 90) | unrouted[host] | reboots | chance.choice([silent, set()])
        missed[host] = (reboots | silent) - (set() if host == SHOP else set(range(END - 5, END + 1)))
    return down, missed, unrouted


def list_samples():
    for seed in SEEDS:
        down, missed, _ = invent(seed)
        for host in down:
            yield probe(seed, host, down[host], missed[host], every_s=(60, 30, 15)[seed % 3])
    for every_s in INTERVALS_S:
        yield probe(f"every-{every_s}", BLOG, every_s=every_s)
        yield probe(
            f"paused-{every_s}", BLOG, missed=range(AWAY.start, AWAY.start + 1 + every_s // 30), every_s=every_s
        )
    yield from (probe("outage", BLOG, BROKEN), probe("outage", PHOTOS), probe("outage", HOME))
    yield from (probe("opened", BLOG, range(START, BROKEN.stop)), probe("opened", PHOTOS))
    yield from (probe("silent", BLOG), probe("silent", PHOTOS, missed=range(END - 4 * HOUR, END + 1)))
    yield from gatus("counting", lambda _: True)
    yield from gatus("frozen", lambda minute: minute not in BROKEN)
    yield from gatus("restarted", lambda _: True, restart=BROKEN.stop)
    yield from gatus("seldom", lambda minute: minute in (START, AWAY.start + 5))
    yield from gatus("slow", lambda minute: minute % 4 == 0 and minute not in AWAY[:40])


@pytest.fixture(
    scope="module", params=[running_prometheus, pytest.param(running_victoria_metrics, marks=pytest.mark.nightly)]
)
def url(request, tmp_path_factory):
    samples = "".join(list_samples()) + "# EOF\n"
    with skip_or_fail_without_server(), request.param(tmp_path_factory.mktemp("store"), samples) as server:
        yield server.url


def build_cluster(hosts, exposure):
    objects = [deployment("web/web"), service("web/web", ports=[{"port": 80}])]
    paths = [{"backend": {"service": {"name": "web", "port": {"number": 80}}}}]
    status = {"loadBalancer": {"ingress": [{"ip": "192.168.7.200"}]}}
    for host in hosts:
        spec = {"rules": [{"host": host, "http": {"paths": paths}}]}
        objects.append(thing("networking.k8s.io/v1", "Ingress", f"web/{host}", spec, status=status))
    return locate(state_exposure(read_objects(objects), exposure))


@pytest.fixture
def collect(url, tmp_path):
    """Return a function that reads and records the uptime of a cluster with routes for some hosts."""
    settings = Settings(history=str(tmp_path / "history.jsonl"))

    def read(name, hosts, now=END, *, exposure=EXPOSURE, retention=2 * DAY, private=(), unknown=()):
        cluster = build_cluster(hosts, exposure)
        zones = dict.fromkeys(private, "network") | dict.fromkeys(unknown, "unknown")
        routes = [
            replace(route, zone=zones[route.name], ways=()) if route.name in zones else route
            for route in cluster.ingresses.if_installed
        ]
        cluster = replace(cluster, ingresses=replace(cluster.ingresses, value=tuple(routes)))
        front.oldest = now - retention
        source = prometheus.PrometheusSettings(url=front.url, cluster=str(name))
        memory = recall_uptime(settings, ignore, cluster)
        facts = FactSet(**prometheus.read(source, PROBES.queries, time_of(now), ignore, cluster=cluster, memory=memory))
        write_uptime(settings.history, facts)
        return facts

    with running_front(url) as front:
        yield read


def count_minutes(facts):
    """Return the minutes down and the minutes without data, of the last day."""
    window = read_window(facts, PROBES, 1)
    return round(window.down_min, 3), round(window.unobserved_min, 3)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_bounds_are_exactly_what_the_samples_allow(seed, collect):
    down, missed, unrouted = invent(seed)
    chance = random.Random(f"collections {seed}")  # noqa: S311
    now = LAST_DAY.start - HOUR
    while True:
        facts = collect(seed, [host for host in down if now not in unrouted[host]], now, retention=10 * HOUR)
        if now == END:
            break
        now = min(END, now + chance.choice((3, 100, 170, 300)))

    def count(minutes_of):
        return sum(len(minutes_of(host).intersection(LAST_DAY)) for host in PUBLIC) / len(PUBLIC)

    low, high = read_window(facts, PROBES, 1).bounds
    assert low - 1e-9 <= 1 - count(down.get) / DAY <= high + 1e-9
    seen_down = count(lambda host: down[host] - missed[host])
    assert count_minutes(facts) == pytest.approx((seen_down, count(missed.get)), abs=0.001)


@pytest.mark.parametrize("every_s", INTERVALS_S)
def test_a_probe_has_a_gap_only_if_a_sample_was_due(collect, every_s):
    collect(f"every-{every_s}", [BLOG], END - 12)
    assert count_minutes(collect(f"every-{every_s}", [BLOG])) == (0, 0)


@pytest.mark.parametrize("every_s", INTERVALS_S)
def test_missed_samples_are_a_gap_at_any_interval(collect, every_s):
    pause_min = 1 + every_s // 30
    _, unobserved_min = count_minutes(collect(f"paused-{every_s}", [BLOG]))
    assert pause_min <= unobserved_min <= pause_min + 2 * every_s / 60


@pytest.mark.parametrize(
    ("exposure", "title", "down_min"), [(EXPOSURE, "Public services", 30), (None, "Monitored services", 15)]
)
def test_the_label_says_what_was_counted(collect, exposure, title, down_min):
    facts = collect("outage", [BLOG, HOME], exposure=exposure)
    assert CATALOGUE.labelled_for([facts]).objectives[0].title == title
    assert count_minutes(facts) == (down_min, 0)


@pytest.mark.parametrize(("unknown", "minutes"), [(PHOTOS, (30, 0)), (BLOG, (0, 15))])
def test_a_host_of_unknown_exposure_dilutes_no_outage_and_its_own_widens_the_bounds(collect, unknown, minutes):
    collect("outage", [BLOG, PHOTOS], BROKEN.start + 10, unknown=[unknown])
    facts = collect("outage", [BLOG, PHOTOS], unknown=[unknown])
    assert count_minutes(facts) == minutes
    assert CATALOGUE.labelled_for([facts]).objectives[0].title == "Public services"
    assert any(f"exposure of {unknown}" in finding.text for finding in examine_prometheus(facts, ""))


@pytest.mark.parametrize("seed", SEEDS[:2])
def test_the_lower_bound_holds_whichever_hosts_of_unknown_exposure_are_public(seed, collect):
    down, _, _ = invent(seed)
    low, _ = read_window(collect(seed, list(down), unknown=[PHOTOS, SHOP]), PROBES, 1).bounds
    for public in ([BLOG], [BLOG, PHOTOS], [BLOG, SHOP], PUBLIC):
        down_min = sum(len(down[host].intersection(LAST_DAY)) for host in public) / len(public)
        assert low <= 1 - down_min / DAY + 1e-9


@pytest.mark.parametrize(("hosts", "private"), [([HOME], []), ([], []), ([BLOG, HOME], [BLOG])])
def test_an_outage_counts_when_the_only_public_route_or_its_tunnel_is_gone(collect, hosts, private):
    collect("outage", [BLOG, HOME], LAST_DAY.start)
    facts = collect("outage", hosts, private=private)
    assert count_minutes(facts) == (30, 0)
    assert (BLOG.encode() in encode_snapshot(facts)) == (BLOG in hosts)


def test_a_route_that_comes_back_brings_its_outage(collect):
    collect("outage", [PHOTOS], END - HOUR)
    assert count_minutes(collect("outage", [BLOG, PHOTOS])) == (15, 0)


def test_a_host_that_becomes_public_dilutes_no_earlier_outage(collect):
    collect("outage", [BLOG, PHOTOS], BROKEN.stop + 6, private=[PHOTOS])
    assert count_minutes(collect("outage", [BLOG, PHOTOS])) == (30, 0)


def state_public(*hosts):
    return StatedExposure(internet=hosts, network=tuple(host for host in (*PUBLIC, HOME) if host not in hosts))


def test_a_host_that_the_owner_makes_public_brings_no_outage_from_before(collect):
    collect("outage", [BLOG, PHOTOS], END - HOUR, exposure=state_public(PHOTOS))
    assert count_minutes(collect("outage", [BLOG, PHOTOS], END - 30)) == (0, 0)
    assert count_minutes(collect("outage", [BLOG, PHOTOS], exposure=state_public(BLOG, PHOTOS))) == (0, 0)


def test_a_probe_that_waited_for_its_route_saw_no_outage(collect):
    collect("opened", [PHOTOS], BROKEN.stop + 5)
    assert count_minutes(collect("opened", [BLOG, PHOTOS])) == (0, 0)


@pytest.mark.parametrize("change", [{"private": [BLOG]}, {"exposure": state_public(PHOTOS)}], ids=["route", "option"])
@pytest.mark.parametrize(("closed", "down_min"), [(BROKEN.start - HOUR, 0), (BROKEN.stop + HOUR, 15)])
def test_a_host_that_becomes_private_only_counts_until_then(collect, change, closed, down_min):
    collect("outage", [BLOG, PHOTOS], closed - HOUR)
    collect("outage", [BLOG, PHOTOS], closed, **change)
    assert count_minutes(collect("outage", [BLOG, PHOTOS], **change)) == (down_min, 0)
    assert count_minutes(collect("outage", [BLOG, PHOTOS], exposure=state_public(PHOTOS, SHOP))) == (down_min, 0)


def test_a_host_that_loses_its_tunnel_counts_while_its_probe_fails(collect):
    collect("outage", [BLOG, PHOTOS], BROKEN.start - HOUR)
    collect("outage", [BLOG, PHOTOS], BROKEN.start + 10, private=[BLOG])
    assert count_minutes(collect("outage", [BLOG, PHOTOS], private=[BLOG])) == (15, 0)


def test_a_silent_probe_is_unobserved_while_its_route_exists(collect):
    facts = collect("silent", [BLOG, PHOTOS])
    assert count_minutes(facts) == (0, 2 * HOUR)
    assert any(f"{PHOTOS} have stopped" in finding.text for finding in examine_prometheus(facts, ""))


def test_a_service_that_was_removed_with_its_probe_leaves_no_gap(collect):
    collect("silent", [BLOG, PHOTOS], LAST_DAY.start)
    assert count_minutes(collect("silent", [BLOG])) == (0, 0)


@pytest.mark.parametrize(
    ("name", "down_min", "unobserved_min"),
    [("counting", 30, 0), ("frozen", 0, 30), ("restarted", 0, 120), ("seldom", 0, DAY - 10), ("slow", 30, 40)],
)
def test_a_counter_settles_as_much_of_a_gap_as_it_has_results_for(collect, name, down_min, unobserved_min):
    collect(name, [BLOG], BROKEN.start)
    one_check_min = 4 if name == "slow" else 0
    assert count_minutes(collect(name, [BLOG])) == pytest.approx((down_min, unobserved_min), abs=one_check_min)


@pytest.mark.parametrize(("retention", "minutes"), [(2 * HOUR, (15, 0)), (2 * DAY, (0, 15))])
def test_a_history_of_format_3_keeps_the_outage_of_a_deleted_route(collect, tmp_path, retention, minutes):
    """It doesn't say who could reach that route, so minutes that are read again only count against the target."""
    collect("outage", [BLOG, PHOTOS], END - HOUR)
    file = Path(tmp_path, "history.jsonl")
    line = json.loads(file.read_text()) | {"schema": 3}
    del line["id"], line["uptime"]["probes roles"]
    line["uptime"]["probes"] = "0123456789"
    file.write_text(json.dumps(line))
    assert count_minutes(collect("outage", [PHOTOS], retention=retention)) == minutes
    assert json.loads(file.read_text().splitlines()[0])["schema"] == 7
