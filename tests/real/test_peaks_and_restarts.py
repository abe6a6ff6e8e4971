"""Peaks and restarts on the pages, whenever the build runs and however much of the week the store has."""

from datetime import timedelta
from random import Random

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import readings
from kubefolio.measures import QUERIES
from kubefolio.measures.promql import BY_ID, known_answer
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.applications.record import find_record
from kubefolio.rendering.pages.base import PageData
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.conftest import skip_or_fail_without_server
from tests.real.monitoring import DAY, HOUR, NOW, series
from tests.real.servers.prometheus import running_prometheus, running_victoria_metrics
from tests.real.test_charts import count, own, use
from tests.rendering.pages.drawn import read_charts
from tests.rendering.pages.measured import GIB, MIB, container, list_objects, show_application
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import node, show

SITE = PageOptions(edition="private")
ALWAYS = 8 * DAY
OLD = 20 * DAY
SEEDED = Random(107)  # noqa: S311 - it only places the peaks
SPIKES = {f"spike-{number}": (SEEDED.randrange(DAY, 6 * DAY), SEEDED.randrange(600, 1000)) for number in range(3)}
"""How many minutes ago an application had a peak of one minute, and its MiB."""
NIGHT = 2 * DAY + 29


def time_of(age):
    return NOW - timedelta(minutes=age)


def day_of(age):
    return f"{time_of(age).day} {time_of(age):%b}"


def deploy(name, age=OLD, last=HOUR, **restarts):
    """Return a Deployment whose pod has these restarts of `app`, the sidecar `vpn` and the init container `setup`."""
    *objects, pod = list_objects(name, [container(request=128)])
    stop = {"terminated": {"reason": "Error", "exitCode": 1, "finishedAt": time_of(last).isoformat()}}
    app, vpn, setup = (
        {"name": part, "restartCount": restarts.get(part, 0), "lastState": stop if part in restarts else {}}
        for part in ("app", "vpn", "setup")
    )
    setup["state"] = {"terminated": {"reason": "Completed", "exitCode": 0}}
    pod["status"] |= {"startTime": time_of(age).isoformat(), "containerStatuses": [app]}
    pod["status"]["conditions"] = [{"type": "Ready", "status": "True"}]
    if "vpn" in restarts:
        pod["spec"]["initContainers"] = [container("setup"), container("vpn", restartPolicy="Always")]
        pod["status"]["initContainerStatuses"] = [setup, vpn]
    return [*objects, pod]


def restart(name, changes, pod="0", part="app", **labels):
    metric = f"kube_pod_{'' if part == 'app' else 'init_'}container_status_restarts_total"
    return series(metric, changes, namespace=name, pod=f"{name}-5d9c7b8f6-{pod}", container=part, **labels)


RESTARTS = {
    "quiet": (deploy("quiet", last=10 * DAY, app=40), [restart("quiet", {ALWAYS: 40})], "None"),
    "early": (deploy("early", DAY, app=3), [restart("early", {DAY: 2, HOUR: 3})], "3"),
    "unscraped": (deploy("unscraped", DAY, app=3), [restart("unscraped", {DAY: 1})], "3"),
    "moved": (
        deploy("moved", app=46),
        [restart("moved", {ALWAYS: 40, 2 * DAY: 42, DAY: None}), restart("moved", {DAY: 45, HOUR: 46}, instance="new")],
        "6",
    ),
    "sidecar": (
        deploy("sidecar", app=1, vpn=14, setup=5),
        [
            restart("sidecar", {ALWAYS: 0, HOUR: 1}),
            restart("sidecar", {ALWAYS: 2, HOUR: 14}, part="vpn"),
            restart("sidecar", {ALWAYS: 0, HOUR: 5}, part="setup"),
        ],
        "13",
    ),
    "replaced": (
        deploy("replaced", DAY, app=1),
        [
            own("replaced", "gone", {3 * DAY: 1, DAY: None}),
            restart("replaced", {3 * DAY: 2, 2 * DAY: 5, DAY: None}, "gone"),
            restart("replaced", {DAY: 0, HOUR: 1}),
        ],
        "6",
    ),
    "same-name": (
        deploy("same-name", DAY, app=2),
        [
            restart("same-name", {ALWAYS: 10, 2 * DAY: 15, DAY: None}, uid="a"),
            restart("same-name", {DAY: 0, HOUR: 2}, uid="b"),
        ],
        "7",
    ),
}
"""An application's objects, its series, and its restarts in the last 7 days."""


def list_series():
    for name, (age, mibs) in SPIKES.items():
        yield use(name, {ALWAYS: 2000, 7 * DAY + 14 * HOUR: 100, age: mibs, age - 1: 100})
    for name, (_objects, samples, _expected) in RESTARTS.items():
        yield own(name, "0", {ALWAYS: 1})
        yield from samples
    sidecar = {"namespace": "sidecar", "pod": "sidecar-5d9c7b8f6-0", "container": "vpn"}
    yield series("kube_pod_init_container_info", {ALWAYS: 1}, restart_policy="Always", **sidecar)
    for age, mibs in ((2 * HOUR, 300), (HOUR, 200)):  # before June 2025, the rule took each run for a workload
        run = {"namespace": "nightly", "pod": f"backup-{29979300 - age}-x7k2p"}
        yield series("container_memory_working_set_bytes", {age: mibs * MIB, age - 3: None}, container="app", **run)
        workload = {"workload": f"backup-{29979300 - age}", "workload_type": "job"}
        yield series("namespace_workload_pod:kube_pod_owner:relabel", {age: 1}, **run, **workload)
    yield own("late", "gone", {2 * DAY + HOUR: 1, 2 * DAY: None})
    yield restart("late", {2 * DAY + HOUR: 40, 2 * DAY: None}, "gone")
    yield use("busy", {ALWAYS: 100})
    labels = {"namespace": "busy", "pod": "busy-5d9c7b8f6-0", "container": "app"}
    yield series("container_cpu_usage_seconds_total", count({DAY: 0.05, 20: 2}), **labels)
    yield series("node_memory_MemTotal_bytes", {ALWAYS: 10 * GIB}, instance="ash")
    available = {ALWAYS: 8 * GIB, NIGHT: 512 * MIB, NIGHT - 12: 8 * GIB}
    yield series("node_memory_MemAvailable_bytes", available, instance="ash")


@pytest.fixture(scope="module", params=[running_prometheus, running_victoria_metrics])
def url(request, tmp_path_factory):
    samples = "".join(list_series()) + "# EOF\n"
    with skip_or_fail_without_server(), request.param(tmp_path_factory.mktemp("store") / "server", samples) as server:
        yield server.url


def read(url, objects, age=0):
    """Return the facts of a build so many minutes ago."""
    facts = read_objects([node("ash"), *objects])
    for name, reading in readings(facts):
        if reading.origin.observed_at:
            facts = replace(facts, **{name: replace(reading, origin=replace(reading.origin, observed_at=time_of(age)))})
    if not url:
        return facts
    queries = tuple(query for query in QUERIES if query.id.startswith(("node.mem", "pod.", "workload.", "container.")))
    source = prometheus.PrometheusSettings(url=url)
    return replace(facts, **prometheus.read(source, queries, time_of(age), ignore, cluster=facts))


def read_restarts(facts, name):
    page = show_application(facts, name, SITE)
    return read_texts(page, ".kf-short > div:-soup-contains(Restarts) > *")


@pytest.mark.parametrize("age", [0, 137, NOW.hour * HOUR + NOW.minute])
def test_the_pages_state_the_same_true_peak_whatever_the_minute_of_the_build(url, age):
    facts = read(url, [one for name in SPIKES for one in deploy(name)], age)
    metrics = show(facts, SITE)
    for name, (peak_age, mibs) in SPIKES.items():
        (memory,) = read_charts(show_application(facts, name, SITE), ".kf-totals")
        assert memory.words == f"Highest {mibs} MiB, on {day_of(peak_age)}"
        assert read_rows(metrics, "#fit table", "Highest")[name] == [f"{mibs} MiB"]
    assert read_texts(metrics, ".kf-use td")[1] == f"95% {day_of(NIGHT)}"
    assert read_charts(metrics, "#cluster")[0].words == f"Highest ≥ 9.5 GiB, on {day_of(NIGHT)} (5-minute average)"


def test_the_highest_cpu_is_not_below_the_present_value(url):
    page = show_application(read(url, deploy("busy")), "busy", SITE)
    assert read_texts(page, ".kf-totals b")[0] == "2 CPU"
    assert read_charts(page, ".kf-totals")[0].words.startswith("Highest ≥ 2 CPU")


def test_the_runs_of_a_cronjob_are_one_workload_also_by_the_old_rule(url):
    peaks = known_answer(read(url, []), BY_ID["workload.memory_peak"]).known
    (job,) = (line for line in peaks if ("namespace", "nightly") in line.labels)
    assert (dict(job.labels)["workload"], job.points[0].value) == ("backup", 300 * MIB)


def test_a_weeks_restarts_are_those_of_present_and_earlier_pods(url):
    facts = read(url, [one for objects, _series, _expected in RESTARTS.values() for one in objects])
    shown = {name: read_restarts(facts, name) for name in RESTARTS}
    assert shown == {name: ["Restarts, last 7 days", case[2]] for name, case in RESTARTS.items()}


def test_the_old_restarts_of_a_pod_that_was_scraped_late_are_not_this_weeks(url):
    assert "40" not in read_restarts(read(url, deploy("late"), 2 * DAY - 20), "late")[1]


def test_half_an_hour_of_data_says_nothing_about_a_week(url):
    facts = read(url, deploy("early", ALWAYS), ALWAYS - 30)
    assert read_restarts(facts, "early") == [f"Restarts since {day_of(ALWAYS)}", "None in its current pods"]


def test_without_prometheus_restarts_are_those_of_kubectl():
    facts = read("", RESTARTS["sidecar"][0])
    assert read_restarts(facts, "sidecar") == [f"Restarts since {day_of(OLD)}", "15 in its current pods"]
    assert "At least 1 restart in the last 7 days" in show_application(facts, "sidecar", SITE)


def test_an_owners_page_gets_no_lower_count_without_prometheus(url):
    worlds = [PageData(read(source, RESTARTS["sidecar"][0]), SITE) for source in (url, "")]
    measured, unmeasured = (find_record(world, *world.by_name["sidecar"]).restarts for world in worlds)
    assert measured == 13
    assert isinstance(unmeasured, Missing)


def test_without_pods_an_init_container_may_be_a_sidecar(url):
    workload, _pod = RESTARTS["sidecar"][0]
    assert read_restarts(read(url, [workload]), "sidecar") == ["Restarts, last 7 days", "≥ 1"]


def test_the_restarts_of_a_day_include_sidecars_and_no_other_init_containers(url):
    query = BY_ID["cluster.restarts"]
    of_one = replace(query, promql=query.promql.replace("_total", '_total{namespace="sidecar"}'))
    answers = prometheus.read(prometheus.PrometheusSettings(url=url), (of_one,), NOW, ignore)
    (total,) = answers["queries"].known[0].known
    assert round(total.points[-1].value) == 13
