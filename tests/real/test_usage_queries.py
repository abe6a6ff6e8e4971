"""The Metrics page from a real Prometheus and a real VictoriaMetrics, with gaps and unusual disks."""

import pytest
from msgspec.structs import replace

from kubefolio.cli.advice.metrics import examine_prometheus
from kubefolio.collect.read import read_example
from kubefolio.measures import QUERIES
from kubefolio.measures.promql import BY_ID, answer
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from kubefolio.rendering.pages.metrics.view import build_pages
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import END, NOW, series
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import APPLICATIONS, NODES, VOLUMES

GIB = 2**30


def list_node_series(name):
    """Yield a node that's always 25% busy. Its series begin, pause and restart shortly before a step."""
    node = {"instance": "a", "cluster": "whole"}

    def idle_since(minutes_ago):
        return lambda minute: 45 * (minute - END + minutes_ago)

    idle = {305: idle_since(9000), 249: None, 181: idle_since(9000), 70: None, 64: idle_since(65)}
    yield series("node_cpu_seconds_total", idle, mode="idle", cpu=0, **node)
    yield series("node_uname_info", {305: 1}, nodename=name, **node)
    for path, size, free in (("/", 100, 3), ("/data", 900, 850), ("/boot", 1, 0), ("/usr", 1, 0)):
        for metric, value in {"size_bytes": size, "avail_bytes": free, "readonly": int(path == "/usr")}.items():
            yield series(f"node_filesystem_{metric}", {20: value}, device=path, mountpoint=path, **node)


def list_volume_series():
    """Yield a full volume of 5 GiB, and one of 10 GiB on a large disk."""
    volumes = (("vaultwarden", "data", 4.6, 0, 4.9), ("home-assistant", "config", 5, 95, 100))
    for namespace, name, *amounts in volumes:
        claim = {"namespace": namespace, "persistentvolumeclaim": f"{name}-{namespace}-0", "cluster": "whole"}
        for metric, amount in zip(("used", "available", "capacity"), amounts, strict=True):
            yield series(f"kubelet_volume_stats_{metric}_bytes", {20: amount * GIB}, **claim)


def list_pod_series(replicas):

    for cluster, scraped in {"whole": replicas, "gap": replicas[:1], "no-owners": replicas}.items():
        for pod in scraped:
            labels = {"namespace": pod.namespace, "pod": pod.name, "cluster": cluster}
            for container in ("main", "proxy"):
                yield series("container_memory_working_set_bytes", {20: GIB}, container=container, **labels)
            if cluster != "no-owners":
                yield series("kube_pod_owner", {20: 1}, owner_kind="ReplicaSet", owner_name=pod.owner.name, **labels)


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics])
def clusters(request, tmp_path_factory):
    example = read_example()
    pods = tuple(pod for pod in example.pods.known if pod.name.startswith("rag-api-"))
    example = replace(example, pods=replace(example.pods, value=pods))
    samples = [*list_node_series(example.nodes.known[0].name), *list_volume_series(), *list_pod_series(pods)]
    queries = tuple(query for query in QUERIES if not query.watches)
    folder = tmp_path_factory.mktemp("store")
    facts = {}
    with skip_or_fail_without_server(), request.param(folder, "".join(samples) + "# EOF\n") as server:
        for name in ("whole", "gap", "no-owners"):
            source = prometheus.PrometheusSettings(url=server.url, cluster=name)
            facts[name] = replace(example, **prometheus.read(source, queries, NOW, ignore, cluster=example))
    return facts


def show(facts, edition="public"):
    world = PageData(facts, PageOptions(edition=edition))
    return render_page(build_pages(world)[0], world).content


@pytest.mark.parametrize("name", ["node.cpu", "cluster.cpu"])
def test_time_without_samples_is_not_busy(clusters, name):
    (line,) = answer(clusters["whole"], BY_ID[name]).known
    assert {round(point.value, 3) for point in line.points} == {0.25}


def test_an_empty_disk_does_not_hide_a_full_one(clusters):
    page = show(clusters["whole"])
    name = clusters["whole"].nodes.known[0].name
    assert read_rows(page, NODES, "Fullest disk")[name] == ["97%"]
    assert read_rows(page, ".kf-use", "All disks")[name] == ["≥ 14.7%"]


def test_a_volume_is_as_full_as_its_file_system(clusters):
    rows = read_rows(show(clusters["whole"]), VOLUMES, "In use", "Size")
    assert list(rows.values()) == [["100%", "4.6 GiB"], ["5%", "100 GiB"]]
    assert read_texts(show(clusters["whole"]), "#volumes td small") == ["whole file system"]


@pytest.mark.parametrize(("cluster", "memory"), [("whole", "4 GiB"), ("gap", "≥ 2 GiB")])
def test_an_unscraped_replica_makes_a_lower_bound(clusters, cluster, memory):
    (row,) = read_rows(show(clusters[cluster]), APPLICATIONS, "Memory").values()
    assert row == [memory]


def test_only_the_charts_of_applications_need_kube_state_metrics(clusters):
    (row,) = read_rows(show(clusters["no-owners"]), APPLICATIONS, "Memory").values()
    assert row == ["4 GiB"]
    findings = examine_prometheus(clusters["no-owners"], "")
    problem = "kube-state-metrics runs, but Prometheus doesn't scrape it. Not measured: restarts and the charts"
    assert any(problem in finding.text for finding in findings)
