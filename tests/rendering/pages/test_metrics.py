"""The Metrics page with each source, and on bad days."""

import csv
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from benchmarks.world import build_world
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing, Origin, Partial, Reading
from kubefolio.facts.cluster import NodeUsage, PodUsage
from kubefolio.facts.metrics import Point, Series
from kubefolio.measures import measure_all
from kubefolio.measures.promql import BY_ID
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.links import Places
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.application.health import list_running_facts
from kubefolio.rendering.pages.applications import download
from kubefolio.rendering.pages.applications import view as inventory
from kubefolio.rendering.pages.architecture.nodes import list_pools
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from kubefolio.rendering.pages.metrics.view import build_pages
from tests.model.manifests import deployment, thing
from tests.privacy import public
from tests.rendering.pages.drawn import read_charts
from tests.rendering.pages.measured import add_week, record
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.scenarios import without
from tests.scenarios.objects import found

GIB = 2**30
PRIVATE = PageOptions(edition="private")
NODES = "#nodes .is-shares"
APPLICATIONS = "#applications table:first-of-type"
VOLUMES = "#volumes table"
USED = ("CPU", "Memory")
REQUESTED = ("CPU requested", "Memory requested")
TOTALS = ".kf-totals dt + dd"


def node(name):
    status = {
        "capacity": {"cpu": "5", "memory": "10Gi"},
        "allocatable": {"cpu": "4", "memory": "8Gi"},
        "conditions": [{"type": "Ready", "status": "True"}],
    }
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "spec": {}, "status": status}


def pod(application, suffix, on, phase="Running", **requests):
    spec = {"nodeName": on, "containers": [{"name": "app", "image": "app:1", "resources": {"requests": requests}}]}
    manifest = thing("v1", "Pod", f"{application}/{application}-5d9c7b8f6-{suffix}", spec)
    owner = {"kind": "ReplicaSet", "name": f"{application}-5d9c7b8f6", "controller": True}
    manifest["metadata"]["ownerReferences"] = [owner]
    return manifest | {"status": {"phase": phase}}


CLUSTER = read_objects(
    [
        *map(node, ("ash.lan", "elm.lan")),
        *map(deployment, ("shop/shop", "wiki/wiki")),
        pod("shop", "a", "ash.lan", cpu="1", memory="4Gi"),
        pod("shop", "b", "elm.lan", cpu="1", memory="2Gi"),
        pod("shop", "c", "", "Pending", cpu="9", memory="9Gi"),
        pod("shop", "d", "ash.lan", "Failed", cpu="9", memory="9Gi"),
        pod("wiki", "a", "elm.lan"),
    ]
)
STOPPED = replace(CLUSTER, pods=found(), deployments=found(replace(CLUSTER.deployments.known[0], ready=0)))


def show(facts, site=PRIVATE):
    world = PageData(facts, site)
    return render_page(build_pages(world)[0], world).content


def series(value, hours_ago=0, **labels):
    points = tuple(Point(NOW - timedelta(hours=hours), value) for hours in range(168, hours_ago - 1, -1))
    return Series(tuple(labels.items()), points)


def with_exporters(facts, hours_ago):
    """Return the facts with hosts that were 40% full until so many hours ago."""
    hosts = tuple(series(0.4, hours, nodename=name) for name, hours in hours_ago.items())
    results = []
    for resource in ("cpu", "memory", "disk"):
        results.append(BY_ID[f"node.{resource}"].answered(hosts))
        results.append(BY_ID[f"cluster.{resource}"].answered((series(0.4, min(hours_ago.values())),)))
    earlier = facts.queries.known if facts.queries.was_asked else ()
    return replace(facts, queries=Reading((*earlier, *results), Origin("prometheus", "", NOW)))


def test_requests_are_called_requests_and_leave_out_pods_that_hold_no_place():
    page = show(CLUSTER)
    assert read_texts(page, "h1") == ["Metrics: Pods request 25% of CPU and 37.5% of memory"]
    assert read_texts(page, TOTALS) == ["2 CPU of 8 CPU allocatable", "6 GiB of 16 GiB allocatable"]
    assert read_rows(page, NODES, *REQUESTED) == {"ash.lan": ["25%", "50%"], "elm.lan": ["25%", "25%"]}
    assert read_rows(page, APPLICATIONS, *REQUESTED) == {"shop": ["2 CPU", "6 GiB"]}


def test_what_metrics_server_lacks_is_not_zero():
    pods = found(PodUsage("shop", "shop-5d9c7b8f6-a", 0.5, GIB))
    page = show(replace(CLUSTER, node_usage=found(NodeUsage("ash.lan", 3, 2 * GIB)), pod_usage=pods))
    assert read_texts(page, "h1") == ["Metrics"]
    assert read_texts(page, TOTALS) == ["3 CPU of 4 CPU allocatable", "2 GiB of 8 GiB allocatable"]
    assert read_texts(page, ".is-partial") == ["Covers only 1 of 2 nodes."] * 2
    assert read_rows(page, NODES, *USED) == {"ash.lan": ["75%", "25%"], "elm.lan": ["not measured"] * 2}
    assert read_rows(page, APPLICATIONS, *USED) == {"shop": ["≥ 0.5 CPU", "≥ 1 GiB"]}
    assert "1 running application was not measured" in page


def test_a_node_whose_series_ended_is_in_no_total_and_keeps_its_history():
    page = show(with_exporters(CLUSTER, {"Ash": 0, "elm": 1}))
    assert read_texts(page, TOTALS) == ["2 CPU of 5 CPU", "4 GiB of 10 GiB", "40% of capacity"]
    assert read_texts(page, ".is-partial") == ["Covers only 1 of 2 nodes."] * 3
    assert read_rows(page, NODES, *USED, "All disks") == {"ash.lan": ["40%"] * 3, "elm.lan": ["not measured"] * 3}
    assert read_texts(page, ".kf-use tr:-soup-contains(elm) td") == ["≥ 40% 13 Nov"] * 3
    assert read_texts(page, ".kf-use tbody th") == ["ash.lan", "elm.lan Last point on 20 Nov, 11:00 UTC"]
    assert "What requests the most" in page


def test_node_history_says_once_what_holds_for_all_nodes():
    page = show(with_exporters(CLUSTER, {"Ash": 1, "elm": 1}))
    notes = ["≥ means that the peak may have been higher.", "Last point on 20 Nov, 11:00 UTC."]
    assert read_texts(page, ".kf-use caption small") == notes
    assert "Last point" not in read_texts(page, ".kf-use tbody")[0]


def test_an_application_with_a_pod_on_a_silent_node_has_a_lower_bound():
    shop = series(GIB, namespace="shop", workload="shop", workload_type="deployment")
    queries = Reading((BY_ID["workload.memory"].answered((shop,)),), Origin("prometheus", "", NOW))
    ash, elm = CLUSTER.nodes.known
    for is_ready, memory in ((True, "1 GiB"), (False, "≥ 1 GiB")):
        facts = replace(CLUSTER, queries=queries, nodes=found(ash, replace(elm, ready=is_ready)))
        assert read_rows(show(facts), APPLICATIONS, *USED) == {"shop": ["not measured", memory]}


def with_shop(facts, pods, hours_ago=0):
    """Return the facts with a Prometheus that measured so many pods of the shop."""
    labels = {"namespace": "shop", "workload": "shop", "workload_type": "deployment"}
    results = (
        BY_ID["workload.cpu"].answered((series(0.25, **labels),)),
        BY_ID["workload.memory"].answered((series(GIB, hours_ago, **labels),) if pods else ()),
        BY_ID["workload.measured_pods"].answered((series(pods, **labels),)),
    )
    return replace(facts, queries=Reading(results, Origin("prometheus", "", NOW)))


def with_metrics_server(*suffixes):
    return replace(CLUSTER, pod_usage=found(*(PodUsage("shop", f"shop-5d9c7b8f6-{end}", 1, GIB) for end in suffixes)))


def show_inventory(world):
    return render_page(inventory.build_pages(world)[0], world).content


@pytest.mark.parametrize(
    ("facts", "memory", "cells"),
    [
        (with_shop(with_metrics_server("a", "b"), 2), ["1 GiB"], ["0.250", "1024.0", "Prometheus", ""]),
        (with_shop(CLUSTER, 1), ["≥ 1 GiB"], ["0.250", "1024.0", "Prometheus", "Yes"]),
        (with_shop(with_metrics_server("a", "b"), 1), ["2 GiB"], ["2.000", "2048.0", "metrics-server", ""]),
        (with_shop(with_metrics_server("a"), 0), ["≥ 1 GiB"], ["1.000", "1024.0", "metrics-server", "Yes"]),
        (with_shop(without(CLUSTER, "pods"), 1), ["1 GiB"], ["0.250", "1024.0", "Prometheus", ""]),
        (with_shop(without(CLUSTER, "pods"), 2), [], [""] * 4),
        (with_shop(CLUSTER, 3), [], [""] * 4),
        (with_shop(CLUSTER, 2, hours_ago=4), [], [""] * 4),
        (with_shop(STOPPED, 2), [], [""] * 4),
    ],
)
def test_all_pages_and_the_download_agree_on_usage(facts, memory, cells):
    world = PageData(facts, PageOptions())
    details = dict(list_running_facts(world, world.by_name["shop"][0]))
    assert details.get("CPU and memory", "").replace("\xa0", " ").split(", ")[1:] == memory
    assert [
        text.removeprefix("Memory").strip() for text in read_texts(show_inventory(world), ".kf-app__memory")[:1]
    ] == memory
    assert list(csv.reader(download.build_files(world)[0].content.splitlines()))[1][12:16] == cells
    page = show(facts)
    assert read_rows(page, APPLICATIONS, "Memory")["shop"] == memory if memory else "Where it goes" not in page


def test_only_the_private_inventory_falls_back_to_requests():
    world = PageData(CLUSTER, PRIVATE)
    assert read_texts(show_inventory(world), "th[data-sort=memory]") == ["Memory requested"]
    assert 'data-amount="6144' in show_inventory(world)
    shop, wiki = csv.DictReader(download.build_files(world)[0].content.splitlines())
    assert (shop["Memory requested (MiB)"], shop["Memory (MiB)"]) == ("6144.0", "")
    assert wiki["Memory requested (MiB)"] == ""
    visitors = PageData(CLUSTER, PageOptions())
    assert "6144" not in download.build_files(visitors)[0].content + show_inventory(visitors)


def test_an_older_snapshot_compares_volumes_with_their_claims():
    example = read_example()
    results = tuple(result for result in example.queries.known if result.id != "volume.size")
    older = replace(example, queries=replace(example.queries, value=results))
    then, now = (read_rows(show(facts), VOLUMES, "In use", "Size") for facts in (older, example))
    assert then["immich"] == now["immich"]


def test_a_lower_bound_keeps_its_sign_on_the_line_of_its_number():
    assert "≥\xa01 GiB" in show(with_shop(CLUSTER, 1))


def test_old_series_are_not_current_usage():
    page = show(with_exporters(CLUSTER, {"ash": 1, "elm": 1}))
    assert "Pods request" in page
    assert "Prometheus has no recent value" in page


@pytest.mark.parametrize("hosts", [("ash", "elm", "nas"), ("one", "two")])
def test_machines_of_an_older_snapshot_that_may_not_be_nodes_give_no_total_of_the_cluster(hosts):
    facts = with_exporters(CLUSTER, dict.fromkeys(hosts, 0))
    older = [replace(result, digest=BY_ID[result.id].replaces[0]) for result in facts.queries.known]
    page = show(replace(facts, queries=replace(facts.queries, value=tuple(older))))
    assert read_texts(page, "h1") == ["Metrics"]
    assert read_texts(page, TOTALS) == ["40% of capacity"] * 3
    assert "Which nodes this covers is not known" in page


def test_the_requests_of_some_namespaces_are_a_lower_bound():
    partial = Partial(Missing("only some namespaces may be read", "forbidden"), ("shop", "wiki"))
    facts = replace(CLUSTER, pods=Reading(CLUSTER.pods.value, replace(CLUSTER.pods.origin, partial=partial)))
    assert read_texts(show(facts), "h1") == ["Metrics"]
    assert read_rows(show(facts), NODES, *REQUESTED)["ash.lan"] == ["≥ 25%", "≥ 50%"]
    assert read_texts(show(without(facts, "nodes")), TOTALS) == ["≥ 2 CPU", "≥ 6 GiB"]


def test_forbidden_pods_request_nothing_that_is_shown():
    facts = without(CLUSTER, "pods")
    assert read_texts(show(facts), "table, dl") == []
    assert "requested" not in show(with_exporters(facts, {"ash": 0, "elm": 0}))


@pytest.mark.slow
def test_a_private_audit_does_not_tell_who_lacks_requests():
    site = PageOptions(has_private_audit=True)
    assert "Memory requested" in read_texts(show(read_example()), "#applications th")
    assert "request" not in read_texts(show(read_example(), site), "#applications")[0]
    passing = [replace(pod, memory_request_bytes=pod.memory_request_bytes or GIB) for pod in CLUSTER.pods.known]
    for facts in (CLUSTER, replace(CLUSTER, pods=found(*passing))):
        assert read_rows(show(facts, PageOptions()), APPLICATIONS, "Memory requested") == {"shop": ["6 GiB"]}
        assert "CPU requested" not in read_texts(show(facts, PageOptions()), "#applications th")
        assert read_rows(show(facts, site), APPLICATIONS) == {}


def read_lone_wiki(**requests):
    return read_objects([node("elm.lan"), deployment("wiki/wiki"), pod("wiki", "a", "elm.lan", **requests)])


@pytest.mark.parametrize("site", [PageOptions(), PageOptions(has_private_audit=True)])
def test_a_public_node_without_requests_looks_like_one_with_small_requests(site):
    lacking = read_lone_wiki()
    passing = read_lone_wiki(cpu="30m", memory="64Mi")
    assert read_rows(show(lacking), NODES, *REQUESTED) == {"elm.lan": ["0%", "0%"]}
    assert read_rows(show(lacking, site), NODES, *REQUESTED) == {"elm.lan": ["under 1%", "under 1%"]}
    assert show(lacking, site) == show(passing, site)
    for facts in (lacking, passing):
        (pool,) = list_pools(PageData(facts, site))
        assert (pool.nodes[0].cpu, pool.nodes[0].memory) == ("under 1%", "under 1%")


def test_the_mark_on_a_public_node_is_a_whole_percentage():
    usage = found(NodeUsage(name="elm.lan", cpu_cores=1, memory_bytes=GIB))
    facts = replace(read_lone_wiki(memory="1Gi"), node_usage=usage)
    page = show(facts, PageOptions(has_private_audit=True))
    assert read_texts(show(facts), "#nodes title") == ["0 CPU requested", "1 GiB requested"]
    assert read_texts(page, "#nodes title") == ["under 1% requested", "12% requested"]
    assert read_texts(page, ".kf-totals title") == ["under 1% requested", "1 GiB requested"]


def test_a_node_requests_the_same_share_on_metrics_and_on_architecture():
    facts = with_exporters(CLUSTER, {"ash": 0})  # the exporter measures against capacity, which is above allocatable
    site = PageOptions(has_private_audit=True)
    (pool,) = list_pools(PageData(facts, site))
    assert (pool.nodes[0].cpu, pool.nodes[0].memory) == ("25%", "50%")
    assert read_texts(show(facts, site), f"{NODES} title") == ["25% requested", "50% requested"]


def test_a_hidden_application_is_in_the_totals_only():
    page = show(public(CLUSTER, names=Choice(hide=("shop",))), PageOptions(publishes_gaps=True))
    assert read_texts(page, TOTALS) == read_texts(show(CLUSTER), TOTALS)
    assert read_rows(page, APPLICATIONS) == {}
    assert read_texts(page, "#nodes a") == ["Pods of 1 application"]


def test_every_running_workload_of_the_demo_is_measured():
    assert "not measured" not in show(read_example())


def test_the_pods_of_an_operator_count_for_their_application():
    example = read_example()
    (memory,) = (result for result in example.queries.known if result.id == "workload.memory")
    own = [series for series in memory.known if ("namespace", "immich") in series.labels]
    assert any(("workload_type", "cluster") in series.labels for series in own)
    used = sum(series.points[-1].value for series in own)
    assert read_rows(show(example), APPLICATIONS, "Memory")["immich"] == [f"{round(used / GIB, 1):g} GiB"]


def test_a_link_to_the_filtered_list_survives_other_addresses():
    link = '<a href="applications/?node=ash">2</a>'
    assert (
        Places("live/", index="index.html").adapt(link, "") == '<a href="live/applications/index.html?node=ash">2</a>'
    )
    own = '<a href="metrics/">Mine</a>'
    assert Places("live/", only=("checks",)).adapt(own, "") == own


@pytest.mark.slow
def test_a_large_cluster_has_a_small_page():
    facts = add_week(read_objects(build_world(1000)))
    traffic = [result for result in read_example().queries.known if result.traffic]
    facts = replace(facts, queries=replace(facts.queries, value=(*facts.queries.known, *traffic)))
    page = show(facts, PageOptions(edition="private", past=record(range(365))))
    assert len(read_rows(page, NODES)) == 100
    assert [len(read_texts(page, f"{table} tbody tr")) for table in (VOLUMES, "#fit table")] == [10, 10]
    assert [len(read_charts(page, part)) for part in ("#cluster", "#nodes", "#traffic")] == [6, 15, 1]
    assert len(page.encode()) < 150_000  # which leaves 50 kB for a theme


@pytest.mark.parametrize(("cores", "text"), [(0, "0 CPU"), (0.002, "< 0.01 CPU"), (0.02, "0.02 CPU")])
def test_only_an_idle_application_uses_0_cpu(cores, text):
    usage = PodUsage(namespace="wiki", name="wiki-5d9c7b8f6-a", cpu_cores=cores, memory_bytes=GIB)
    facts = replace(read_lone_wiki(), pod_usage=found(usage))
    world = PageData(facts, PRIVATE)
    _label, detail = next(list_running_facts(world, world.applications[0]))
    assert " ".join(detail.unescape().split()) == f"{text}, 1 GiB"
    assert read_rows(show(facts), APPLICATIONS, *USED) == {"wiki": [text, "1 GiB"]}


def test_the_headline_has_the_shares_that_a_result_shows():
    measured = measure_all(CLUSTER)
    cpu, memory = (measured[f"{resource}.requested_share"].amount for resource in ("cpu", "memory"))
    assert "." in memory
    assert read_texts(show(CLUSTER), "h1") == [f"Metrics: Pods request {cpu} of CPU and {memory} of memory"]


def test_a_line_of_a_node_with_an_alias_has_the_name_of_its_row():
    page = show(public(add_week(CLUSTER)), PageOptions())
    lines = BeautifulSoup(page, "html.parser").select(".kf-trends > :first-child [data-label]")
    assert len(lines) == 2
    assert [line["data-label"] for line in lines] == read_texts(page, ".kf-key")
