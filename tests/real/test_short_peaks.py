"""A short burst makes the peak that it should, also beside a boot, a start or a crash, and at any scrape interval."""

from datetime import timedelta
from random import Random

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.measures import QUERIES
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import NOW
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.real.test_peaks_and_restarts import SITE
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_metrics import node, show

END_S = 6 * 3600
LIVES = {
    "running": [(-END_S, END_S)],
    "new": [(0, END_S)],
    "off-for-an-hour": [(-END_S, -3600), (0, END_S)],
    "restarted": [(-END_S, -70), (0, END_S)],
    "crashed": [(-END_S, 180)],
    "short": [(0, 180)],
}
"""When a node or a container runs, in seconds from the start of its burst."""
CASES = [f"{life}-{interval}" for life in LIVES for interval in (15, 30, 60)]


class Story:
    """A node and the two pods of a rollout. Each uses 90% of a core for three minutes, and otherwise 10%."""

    def __init__(self, name):
        """Place the burst and the scrapes by the name."""
        life, _, interval = name.rpartition("-")
        seeded = Random(name)  # noqa: S311 - it only places the burst
        self.name = name
        self.interval = int(interval)
        self.burst = 2 * 3600 - seeded.randrange(100, 700)  # before a chart's point, at which the week is cut too
        self.runs = [(self.burst + start, self.burst + end) for start, end in LIVES[life]]
        self.scrapes = range(seeded.randrange(self.interval), END_S, self.interval)

    def count_work(self, start, end):
        """Return the CPU seconds between two times."""
        loads = [(0.8, self.burst, self.burst + 180), *((0.1, *run) for run in self.runs)]
        return sum(cores * max(0, min(end, last) - max(start, first)) for cores, first, last in loads)

    def list_samples(self):
        """Yield the samples in the OpenMetrics format."""
        for start, end in self.runs:
            for at in (at for at in self.scrapes if start <= at < end):
                work = self.count_work(start, at)
                host = f'instance="{self.name}"'
                values = {
                    f'node_cpu_seconds_total{{{host},cpu="0",mode="idle"}}': at - start - work,
                    f"node_memory_MemTotal_bytes{{{host}}}": 100,
                    f"node_memory_MemAvailable_bytes{{{host}}}": 5 if 120 <= at - self.burst < 180 else 50,
                }
                for number in range(2):
                    pod = f'namespace="{self.name}",pod="web-{number}"'
                    values[f'container_cpu_usage_seconds_total{{{pod},container="app",id="{start}"}}'] = work
                    values[f'kube_pod_owner{{{pod},owner_kind="ReplicaSet",owner_name="web-{number}"}}'] = 1
                yield from (f"{name} {value} {int(NOW.timestamp()) - END_S + at}\n" for name, value in values.items())


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics])
def url(request, tmp_path_factory):
    samples = "".join(sample for name in CASES for sample in Story(name).list_samples()) + "# EOF\n"
    with skip_or_fail_without_server(), request.param(tmp_path_factory.mktemp("store"), samples) as server:
        yield server.url


def read(url, names, at=END_S):
    facts = read_objects(map(node, names))
    queries = tuple(query for query in QUERIES if query.id.startswith(("node.", "workload.cpu_peak")))
    now = NOW - timedelta(seconds=END_S - at)
    return replace(
        facts, **prometheus.read(prometheus.PrometheusSettings(url=url), queries, now, ignore, cluster=facts)
    )


@pytest.fixture(scope="module")
def highest(url):
    return {
        (result.id, series.labels[0][1]): max(point.value for point in series.points)
        for result in read(url, CASES).queries.known
        for series in result.known
    }


@pytest.mark.parametrize("name", CASES)
def test_a_peak_is_the_busiest_quarter_of_an_hour(highest, name):
    story = Story(name)
    truth = max(story.count_work(at - 900, at) for at in range(END_S)) / 900
    at_steps = max(story.count_work(at - 900, at) for at in range(0, END_S, 300)) / 900
    ends_in_burst = sum(0 <= end - story.burst <= 180 for run in story.runs for end in run)
    unscraped = ends_in_burst * story.interval / 900
    assert at_steps - unscraped - 1e-6 <= highest["workload.cpu_peak", name] / 2 <= truth + 1e-6
    assert at_steps - ends_in_burst / 15 - unscraped - 1e-6 <= highest["node.cpu_peak", name] <= truth + 1e-6
    assert highest.get(("node.cpu", name), 0) <= truth + 1e-6
    assert highest["node.memory_peak", name] == 0.95


def test_the_first_minutes_after_a_boot_are_the_highest_but_no_average_of_15(url):
    story = Story("off-for-an-hour-30")
    page = show(read(url, [story.name], story.burst + 170), SITE)
    assert read_texts(page, ".kf-use td")[:2] == ["≥ 90% 20 Jun", "95% 20 Jun"]
    assert read_texts(page, ".kf-use caption small")[0] == "CPU is an average of up to 15 minutes."


def test_a_chart_that_ends_early_says_when(url):
    assert "Last point on" not in show(read(url, ["running-30"]), SITE)
    page = show(read(url, ["running-30", "crashed-15", "crashed-30", "crashed-60"]), SITE)
    assert "Last point on 20 Jun, 0" in read_texts(page, "#nodes")[0]
