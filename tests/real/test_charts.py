"""Charts, forecasts and the table of requests and limits, from a real Prometheus and a real VictoriaMetrics."""

import re
from datetime import timedelta
from functools import partial
from itertools import pairwise
from math import sin

import pytest
import urllib3
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.factset import readings
from kubefolio.measures import CATALOGUE
from kubefolio.measures.owner import add_owner_measures
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, END, HOUR, NOW, series
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.rendering.pages.drawn import read_amount, read_charts, read_node_charts
from tests.rendering.pages.measured import GIB, MIB, container, list_objects, show_application
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import VOLUMES, node, show

ASKED = NOW - timedelta(minutes=67)
"""Not on a full hour, to which a store may move the steps of a query."""
WEEK = timedelta(days=7)
ALWAYS = 7 * DAY + 6 * HOUR
FIT = "#fit table"
OWNERS = """
measures:
  - id: power.drawn
    title: Power from the grid
    definition: Negative while the roof makes more than the cluster needs.
    query: sum(grid_watts)
    unit: count
    chart: {query: sum(grid_watts), over: 7d, step: 1h}
"""


def wave(usual, peak_days_ago, peak):
    """Return values that waver, are missing for 13 hours, and have one peak of five hours."""

    def waver(minute):
        return usual * (1 + sin(minute / 500) / 4)

    peak_from = peak_days_ago * DAY + 7 * HOUR
    changes = {ALWAYS: waver, 4 * DAY: None, 4 * DAY - 13 * HOUR: waver, peak_from: peak, peak_from - 5 * HOUR: waver}
    return dict(sorted(changes.items(), reverse=True))


def count(rates):
    """Return the values of a counter that rises by so much in a second."""
    totals = {}
    total = 0
    for (age, rate), (next_age, _) in pairwise([*rates.items(), (-1, None)]):
        for minute in range(END - age, END - next_age):
            total = totals[minute] = total + 60 * (rate(minute) if callable(rate) else rate or 0)
    return {age: rate and totals.get for age, rate in rates.items()}


def list_node_series(name, scale):
    host = {"instance": name}
    yield series("node_uname_info", {ALWAYS: 1}, nodename=name, **host)
    yield series("node_memory_MemTotal_bytes", {ALWAYS: 10 * GIB}, **host)
    yield series("node_memory_MemAvailable_bytes", wave(5 * GIB * scale, 2, GIB * scale), **host)
    for cpu in range(5):
        idle = {ALWAYS: 0.8 * scale, DAY + 7 * HOUR + 30: 0.25 * scale, DAY + 2 * HOUR + 30: 0.7 * scale}
        yield series("node_cpu_seconds_total", count(idle), mode="idle", cpu=cpu, **host)
    disk = {"device": "sda", "mountpoint": "/", **host}
    yield series("node_filesystem_size_bytes", {ALWAYS: 500 * GIB}, **disk)
    yield series("node_filesystem_avail_bytes", wave(300 * GIB * scale, 5, 40 * GIB), **disk)


def use(name, changes, pod="0", container="app", **labels):
    """Return the working set of a container in MiB, and its pod's owner."""
    labels |= {"namespace": name, "pod": f"{name}-5d9c7b8f6-{pod}"}
    in_bytes = {age: mibs and mibs * MIB for age, mibs in changes.items()}
    memory = series("container_memory_working_set_bytes", in_bytes, container=container, **labels)
    return memory + own(name, pod, changes) if container == "app" and "id" not in labels else memory


def own(name, pod, changes):
    owner = {"namespace": name, "pod": f"{name}-5d9c7b8f6-{pod}", "owner_name": f"{name}-5d9c7b8f6"}
    exists = {age: None if value is None else 1 for age, value in changes.items()}
    return series("kube_pod_owner", exists, owner_kind="ReplicaSet", **owner)


def kill(name, pod, age, seen):
    labels = {"namespace": name, "pod": f"{name}-5d9c7b8f6-{pod}", "container": "app"}
    at = {since: value and (END - age) * 60 for since, value in seen.items()}
    metric = "kube_pod_container_status_last_terminated"
    return series(f"{metric}_reason", seen, reason="OOMKilled", **labels) + series(f"{metric}_timestamp", at, **labels)


def spike(usual, peak):
    """Return values with a peak of two minutes, far from any step of a chart."""
    return {ALWAYS: usual, 2 * DAY + 43: peak, 2 * DAY + 41: usual}


LIMITED = container(request=256, limit=512)
CLOSE = "Came close to its limit"
FITS = {
    "spike": ([LIMITED], [use("spike", spike(150, 490))], [CLOSE, "Highest", "Limit", "490 MiB", "512 MiB"]),
    "start-up": ([container(request=1024)], [use("start-up", spike(100, 800))], None),
    "replicas": ([LIMITED], [use("replicas", {ALWAYS: 300}, pod) for pod in "012"], None),
    "worst-replica": (
        [LIMITED],
        [use("worst-replica", {ALWAYS: mibs}, str(pod)) for pod, mibs in enumerate((200, 500, 200))],
        [CLOSE, "Highest", "Limit", "500 MiB", "512 MiB"],
    ),
    "scraped-twice": (
        [LIMITED],
        [use("scraped-twice", {ALWAYS: 250}, **more) for more in ({}, {"id": "again"}, {"container": ""})],
        None,
    ),
    "replaced": (
        [LIMITED],
        [
            use("replaced", {ALWAYS: 180, 2 * DAY: None}, "gone"),
            kill("replaced", "gone", 3 * DAY, {3 * DAY: 1, 2 * DAY: None}),
            use("replaced", {2 * DAY: 120}),
        ],
        ["Ran out of memory", "Highest", "Limit", "When", "180 MiB", "512 MiB", "17 Jun"],
    ),
    "old-kill": ([LIMITED], [use("old-kill", {ALWAYS: 180}), kill("old-kill", "0", 20 * DAY, {ALWAYS: 1})], None),
    "sidecar": (
        [container(request=2048), container("proxy", request=64, limit=128, restartPolicy="Always")],
        [use("sidecar", {ALWAYS: 1900}), use("sidecar", {ALWAYS: 126}, container="proxy")],
        [CLOSE, "Highest", "Limit", "126 MiB", "128 MiB"],
    ),
    "lowered": (
        [LIMITED],
        [use("lowered", {ALWAYS: 900, 2 * DAY: 200})],
        ["Used more than the limit that it has now", "Highest", "Limit", "900 MiB", "512 MiB"],
    ),
    "no-request": (
        [container()],
        [use("no-request", spike(100, 300))],
        ["Has no request, so the scheduler doesn't count its memory", "Highest", "300 MiB"],
    ),
    "generous": (
        [container(request=4096)],
        [use("generous", spike(100, 1024))],
        ["Requests more than it used", "Highest", "Requested", "Unused per pod", "1 GiB", "4 GiB", "3 GiB"],
    ),
    "modest": (
        [container(request=128)],
        [use("modest", spike(100, 1152))],
        ["Used more than it requests", "Highest", "Requested", "Excess", "1.1 GiB", "128 MiB", "1 GiB"],
    ),
    "tiny-without-request": ([container()], [use("tiny-without-request", {4 * DAY: 3})], None),
    "tiny": ([container(request=32)], [use("tiny", {ALWAYS: 3})], None),
    "young": ([container(request=4096)], [use("young", {3 * DAY - HOUR: 100})], None),
    "rarely-seen": ([container(request=4096)], [use("rarely-seen", {6 * DAY: 100, 5 * DAY: None, DAY: 100})], None),
    "young-sidecar": (
        [LIMITED, container("proxy", request=1024, restartPolicy="Always")],
        [use("young-sidecar", {ALWAYS: 200}), use("young-sidecar", {3 * HOUR: 20}, container="proxy")],
        None,
    ),
}
"""An application's containers, its series, and its table: the finding, the headings and the values."""
CROWD = {f"crowd-{number}": 100 * number for number in range(1, 12)}
"""The MiB of applications that request none."""


def grow(now, daily):
    return lambda minute: (now + daily * (minute - END) / DAY) * GIB


TRENDS = {
    "steady": ({ALWAYS: grow(65, 1)}, {ALWAYS: 100}, "Full in about 5 weeks"),
    "fast": ({ALWAYS: grow(60, 5)}, {ALWAYS: 100}, "Full in about 8 days"),
    "slow": ({ALWAYS: grow(20, 0.5)}, {ALWAYS: 100}, "Up 3.5 GiB in 7 days"),
    "sawtooth": ({ALWAYS: lambda minute: (70 + (minute - END - 1) % DAY / 96) * GIB}, {ALWAYS: 100}, "Varies by .*"),
    "long-sawtooth": ({ALWAYS: grow(95, 5), 5 * DAY: grow(85, 5)}, {ALWAYS: 100}, "Up 24.8 GiB in 7 days"),
    "step": ({ALWAYS: 50 * GIB, 3 * DAY: 80 * GIB}, {ALWAYS: 100}, "Up 30 GiB in 7 days"),
    "resized": ({ALWAYS: grow(55, 1)}, {ALWAYS: 60, 2 * DAY: 100}, "Resized"),
    "just-resized": ({ALWAYS: grow(56, 1)}, {ALWAYS: 60, 2 * HOUR: 100}, "Resized"),
    "still": ({ALWAYS: 30 * GIB}, {ALWAYS: 100}, "Steady"),
}
"""The used bytes of a volume, its GiB, and its trend."""


def list_volume_series(name, used, gibs):
    """Yield the series of a volume. All have the same times, as they do in a scrape."""
    claim = {"namespace": name, "persistentvolumeclaim": "data"}

    def read(changes, minute):
        value = changes[min(age for age in changes if age >= END - minute)]
        return value(minute) if callable(value) else value

    amounts = {
        "used": partial(read, used),
        "capacity": lambda minute: read(gibs, minute) * GIB,
        "available": lambda minute: read(gibs, minute) * GIB - read(used, minute),
    }
    for metric, amount in amounts.items():
        changes = {age: value and amount for age, value in used.items()}
        yield series(f"kubelet_volume_stats_{metric}_bytes", changes, **claim)


def list_series():
    yield from list_node_series("ash", 1)
    yield from list_node_series("elm", 0.5)
    for pod, scale in (("0", 1), ("1", 2)):
        labels = {"namespace": "shop", "pod": f"shop-5d9c7b8f6-{pod}", "container": "app"}
        yield own("shop", pod, {ALWAYS: 1})
        yield series("container_memory_working_set_bytes", wave(200 * MIB * scale, 6, 512 * MIB * scale), **labels)
        cores = {ALWAYS: 0.1 * scale, 2 * DAY + 10 * HOUR: 0.5 * scale, 2 * DAY + HOUR: 0.2 * scale}
        yield series("container_cpu_usage_seconds_total", count(cores), **labels)
    yield from list_volume_series("shop", wave(40 * GIB, 1, 77 * GIB), {ALWAYS: 100})
    yield series("grid_watts", wave(-300, 3, 140))
    for _, samples, _ in FITS.values():
        yield from samples
    yield from (use(name, {4 * DAY: mibs}) for name, mibs in CROWD.items())
    for name, (used, gibs, _) in TRENDS.items():
        yield from list_volume_series(name, used, gibs)


APPLICATIONS = {
    "shop": list_objects("shop", [container(request=512, limit=1024, cores=0.5)], pods=2, gibs=100),
    **{name: list_objects(name, case[0], pods=3 if "replica" in name else 1) for name, case in FITS.items()},
    **{name: list_objects(name, [container()]) for name in CROWD},
    **{name: list_objects(name, [LIMITED], gibs=100) for name in TRENDS},
}


def read_cluster(*names):
    facts = read_objects([node("ash"), node("elm"), *(one for name in names for one in APPLICATIONS[name])])
    read = {name: one for name, one in readings(facts) if one.origin.observed_at}
    return replace(
        facts, **{name: replace(one, origin=replace(one.origin, observed_at=ASKED)) for name, one in read.items()}
    )


class Store:
    """A server with the samples, and the pages from its answers."""

    def __init__(self, url, catalogue):
        """Ask the queries of usage and of the owner's charts."""
        self.url = url
        self.site = PageOptions(edition="private", catalogue=catalogue)
        kinds = ("cluster.", "node.", "pod.", "workload.", "volume.", "container.")
        queries = [query for query in catalogue.queries if query.id.startswith(kinds) and not query.watches]
        queries += [chart.query for chart in catalogue.charts]
        source = prometheus.PrometheusSettings(url=url)
        self.answers = prometheus.read(source, tuple(queries), ASKED, ignore, cluster=read_cluster(*APPLICATIONS))
        self.pages = {"metrics": self.show("shop"), "shop": show_application(self.read("shop"), "shop", self.site)}

    def read(self, *names):
        """Return the facts of a cluster with only these applications."""
        return replace(read_cluster(*names), **self.answers)

    def show(self, *names):
        """Return the Metrics page of such a cluster."""
        return show(self.read(*names), self.site)

    def ask(self, promql):
        """Return a query's value in every minute of the week that has one, by the minutes since its start."""
        start = int((ASKED - WEEK).timestamp())
        fields = {"query": promql, "start": start, "end": int(ASKED.timestamp()), "step": 60, "nocache": 1}
        (line,) = urllib3.request("GET", f"{self.url}/api/v1/query_range", fields=fields).json()["data"]["result"]
        return {round((at - start) / 60): float(value) for at, value in line["values"]}


@pytest.fixture(scope="module")
def samples():
    return "".join(list_series()) + "# EOF\n"


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics])
def store(request, samples, tmp_path_factory):
    folder = tmp_path_factory.mktemp("store")
    (folder / "measures.yml").write_text(OWNERS)
    with skip_or_fail_without_server(), request.param(folder / "server", samples) as server:
        yield Store(server.url, add_owner_measures(CATALOGUE, str(folder / "measures.yml")))


MEMORY = "(node_memory_MemTotal_bytes - node_memory_MemAvailable_bytes)"
DISK = "(node_filesystem_size_bytes - node_filesystem_avail_bytes)"
ELM = "elm"
SHOP = '{namespace="shop"}'
CHARTS = {
    "cluster-cpu": ("metrics", "#cluster", 0, "sum(1 - irate(node_cpu_seconds_total[15m]))", 1),
    "cluster-memory": ("metrics", "#cluster", 1, f"sum{MEMORY}", 2),
    "cluster-disk": ("metrics", "#cluster", 2, f"sum{DISK}", 2),
    "node-cpu": ("metrics", ELM, 0, '1 - avg(irate(node_cpu_seconds_total{instance="elm"}[15m]))', 1),
    "node-memory": ("metrics", ELM, 1, f'{MEMORY} / node_memory_MemTotal_bytes{{instance="elm"}}', 2),
    "node-disk": ("metrics", ELM, 2, f'{DISK} / node_filesystem_size_bytes{{instance="elm"}}', 2),
    "application-cpu": ("shop", ".kf-totals", 0, f"sum(rate(container_cpu_usage_seconds_total{SHOP}[4h]))", 1),
    "application-memory": ("shop", ".kf-totals", 1, f"sum(container_memory_working_set_bytes{SHOP})", 2),
    "volume": ("shop", ".kf-totals", 2, f"kubelet_volume_stats_used_bytes{SHOP}", 2),
    "negative": ("metrics", "#more", 0, "grid_watts", 2),
}
"""A chart's page and place, PromQL for its values, and the number of parts that gaps leave of its line.

Where samples are unevenly spaced, `rate` may leave out a part of its window, and so invent a peak of the nodes' CPU.
"""


@pytest.mark.parametrize("name", CHARTS)
def test_a_reader_finds_the_stores_values_and_dates_in_a_chart(store, name):
    page, selector, place, promql, parts = CHARTS[name]
    read = read_node_charts if selector == ELM else read_charts
    chart = read(store.pages[page], selector)[place]
    truth = store.ask(promql)
    top, middle, bottom = chart.ticks
    assert middle == pytest.approx((top + bottom) / 2, rel=0.005)
    assert chart.dates == [name_day(7 * DAY * third / 3) for third in range(4)]

    runs = [{round(7 * DAY * place): value for place, value in run} for run in chart.runs]
    drawn = {minute: value for run in runs for minute, value in run.items()}
    assert drawn == pytest.approx({minute: truth.get(minute) for minute in drawn}, abs=(top - bottom) / 100)
    assert all(bottom <= value <= top for value in drawn.values())
    assert (max(drawn), len(runs)) == (7 * DAY, parts)
    assert all(minute in truth for run in runs for minute in range(min(run), max(run), 10))
    assert all(min(abs(minute - other) for other in drawn) < 4 * HOUR for minute in truth)

    highest = max(truth, key=truth.get)
    amount, day = re.fullmatch(r"(?:Highest )?(?:point |≥ )?(.+?)(?:, on)? (\d+ \w+).*", chart.words).groups()
    assert (read_amount(amount), day) == (pytest.approx(truth[highest], rel=0.01), name_day(highest))


def name_day(minutes):
    at = ASKED - WEEK + timedelta(minutes=minutes)
    return f"{at.day} {at:%b}"


def test_requests_and_limits_are_lines_at_the_height_that_their_legend_says(store):
    cpu, memory, volume = read_charts(store.pages["shop"], ".kf-totals")
    assert cpu.marks == pytest.approx({"Requested 1 CPU": 1})
    assert memory.marks == pytest.approx({"Requested 1 GiB": GIB, "Limit 2 GiB": 2 * GIB})
    assert volume.ticks[0] == 100 * GIB
    cluster = read_charts(store.pages["metrics"], "#cluster")[1]
    assert (cluster.ticks[0], cluster.marks) == (20 * GIB, pytest.approx({"Requested 1 GiB": GIB}))


def test_there_is_no_line_for_a_limit_that_only_the_sidecar_has(store):
    page = show_application(store.read("sidecar"), "sidecar", store.site)
    (memory,) = read_charts(page, ".kf-totals")
    assert list(memory.marks) == ["Requested 2.1 GiB"]


@pytest.mark.parametrize("name", FITS)
def test_a_container_is_listed_if_a_weeks_samples_show_that_it_does_not_fit(store, name):
    page = store.show(name)
    row = read_texts(page, "#fit :is(caption, thead th + th, td)")
    assert (row or None) == FITS[name][2]
    assert list(read_rows(page, FIT)) == ([name] if row else [])


def test_an_unused_request_ranks_by_its_size_and_not_by_the_usage(store):
    assert list(read_rows(store.show("modest", "generous", "no-request"), FIT)) == ["generous", "modest", "no-request"]


def test_a_row_names_the_sidecar(store):
    assert read_texts(store.show("sidecar"), "#fit tbody th") == ["sidecar proxy"]


def test_ten_rows_have_a_killed_container_first_and_then_the_most_at_stake(store):
    page = store.show(*CROWD, "replaced")
    assert list(read_rows(page, FIT)) == ["replaced", *(f"crowd-{number}" for number in range(11, 2, -1))]
    assert "2 more containers are not listed" in page


@pytest.mark.parametrize("name", TRENDS)
def test_only_a_volume_that_grew_steadily_has_a_forecast(store, name):
    page = store.show(name)
    (trend,) = read_rows(page, VOLUMES, "Trend")[name]
    assert re.fullmatch(TRENDS[name][2], trend), trend
    assert ("A forecast continues" in page) == trend.startswith("Full")
