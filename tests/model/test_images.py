"""Which of an application's images and labels gives its version, also during an update."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import applications
from kubefolio.model.version import NO_VERSION, Version
from tests.model.manifests import labels
from tests.model.running import LATER, OF_RELEASE, argo_application, judge, pod, release, workload
from tests.scenarios import without
from tests.scenarios.objects import found

NEXT = workload(image="acme/shop:2.0")
UPDATING = Version("1.0", "acme/shop:1.0", coming="2.0")
UPDATED = Version("2.0", "acme/shop:2.0")
NOT_READY = {"conditions": []}


def with_images(*images, **fields):
    holder = pod(**fields)
    holder["spec"]["containers"] = [{"name": f"c{at}", "image": image} for at, image in enumerate(images)]
    return holder


@pytest.mark.parametrize(
    ("pods", "expected"),
    [
        ([], UPDATED),
        ([pod()], UPDATING),
        ([pod(status=NOT_READY)], UPDATING),
        ([pod(image="acme/shop:2.0"), pod(name="old")], UPDATING),
        ([pod(image="acme/shop:2.0"), pod(name="old", status=NOT_READY)], UPDATED),
        ([pod(deletionTimestamp=LATER)], UPDATED),
        ([pod(status={"phase": "Failed"})], UPDATED),
        ([pod("ContainerCreating")], Version("2.0", "acme/shop:2.0", is_pending=True)),
        ([pod(image="acme/store:1.0")], Version("1.0", "acme/store:1.0", coming="2.0")),
        ([with_images("istio/proxyv2:1.30", "acme/shop:1.0")], UPDATING),
        ([with_images("istio/proxyv2:1.30", "acme/store:1.0")], UPDATED),
        ([with_images("acme/shop:1.0", "acme/shop:2.0")], UPDATED),
    ],
)
def test_the_old_version_counts_while_a_pod_serves_it(pods, expected):
    assert judge(NEXT, *pods).version_verdict.value == expected


def running(*images, version=""):
    marks = OF_RELEASE | labels(version=version)
    return [workload(name=f"part{at}", image=image, labels=marks) for at, image in enumerate(images)]


@pytest.mark.parametrize(
    ("objects", "version"),
    [
        (running("acme/tool:7", "acme/shop-api:1.0"), "1.0"),
        (running("acme/shop-plugin:7", "acme/shop:1.0"), "1.0"),
        (running("acme/tool:7", "acme/hop:1.0"), ""),
        (running("acme/tool:7", "acme/tool:7"), "7"),
        (running("acme/shop:latest", "acme/shop:1.0"), "1.0"),
        (running("acme/shop:latest", "acme/shop:edge"), "latest"),
        (running("acme/shop:4f2a1bc"), ""),
        (running("acme/tool:7", "acme/till:8", version="3.0"), "3.0"),
        ([workload(name="a", image="acme/shop:0.9", spec={"replicas": 0}), workload()], "1.0"),
        ([workload("Job", image="acme/shop:0.9"), workload("CronJob", spec={"jobTemplate": workload()})], "1.0"),
        ([workload("Job", image="acme/shop:0.9"), workload("Rollout")], "1.0"),
    ],
)
def test_the_image_that_is_named_after_it_gives_the_version(objects, version):
    assert judge(release(), *objects).version == version


def test_labels_and_the_chart_are_ahead_of_pods_that_were_not_replaced():
    chart = release(status={"history": [{"status": "deployed", "appVersion": "2.0"}]})
    updated = workload(image="acme/shop:bbbbbbb", labels=OF_RELEASE | labels(version="2.0"))
    assert judge(chart, updated, pod(image="acme/shop:aaaaaaa")).version_verdict == NO_VERSION


@pytest.mark.parametrize(("label", "kind"), [("2.0", "Deployment"), ("", "HelmRelease")])
def test_a_version_without_a_tag_has_what_names_it_as_evidence(label, kind):
    chart = release(status={"history": [{"status": "deployed", "appVersion": "2.0"}]})
    verdict = judge(chart, *running("acme/shop:main", version=label)).version_verdict
    assert (verdict.value.number, [each.kind for each in verdict.evidence]) == ("2.0", [kind])


def test_without_workloads_a_ready_pod_gives_the_version():
    waiting = pod("ContainerCreating", name="a", owner="", image="acme/shop:2.0", labels=OF_RELEASE)
    assert judge(release(), waiting, pod(owner="", labels=OF_RELEASE)).version == "1.0"
    assert judge(release(), waiting).version_verdict.value.is_pending


def test_images_include_those_of_an_operators_pods_unless_they_have_finished():
    cache = pod(name="cache", owner="Cache/fast", image="redis:8", labels=OF_RELEASE)
    ended = pod(name="ended", owner="Cache/fast", image="redis:7", labels=OF_RELEASE, status={"phase": "Failed"})
    application = judge(release(), workload(), pod(image="mirror.example/acme/shop:1.0"), cache, ended)
    assert application.images == ("acme/shop:1.0", "redis:8")


@pytest.mark.parametrize(("last", "versions"), [(["1.4.2", "2.0.1"], ["1.4.2", "2.0.1"]), (["1.4.2"], ["1.x", "1.x"])])
def test_each_chart_has_its_version_of_the_last_deployment(last, versions):
    sources = [{"chart": name, "targetRevision": "1.x"} for name in ("shop", "till")]
    history = [{"id": 1, "revisions": ["1.0.0", "1.0.0"]}, {"id": 2, "revisions": last}]
    application = judge(argo_application(sources=sources, status={"history": history}))
    assert [chart.version for chart in application.charts] == versions


@pytest.mark.parametrize(
    ("name", "tag", "images", "version"),
    [
        ("shop", "2.0", ["acme/shop:1.0"], "2.0"),
        ("shop", "4f2a1bc", ["acme/shop:1.0"], "1.0"),
        ("shop", "", ["acme/shop:4f2a1bc"], ""),
        ("shop", "", ["acme/till:1.0", "acme/books:1.0"], "1.0"),
        ("shop", "", ["acme/till:1.0", "acme/books:2.0"], ""),
        ("shop", "", ["acme/till:1.0", "python:3.13"], "1.0"),
        ("nginx", "", ["nginx:1.29"], "1.29"),
        ("jellyfin", "", ["jellyfin/jellyfin:10.11.0", "acme/tool:2.0"], "10.11.0"),
    ],
)
def test_in_git_the_main_images_must_agree(name, tag, images, version):
    usual = {"namespace": "shop", "engine": "flux", "kind": "HelmRelease"}
    declared = DeclaredApplication(name=name, main_tag=tag, main_images=tuple(images), **usual)
    assert applications(FactSet(declared_applications=found(declared)))[0].version == version


def test_a_version_runs_as_soon_as_one_of_its_workloads_has_started():
    waiting = [workload(name="worker"), pod("ContainerCreating", name="worker-1", owner="ReplicaSet/worker-5d8")]
    assert judge(release(), workload(), pod(), *waiting).version == "1.0"


def test_without_workloads_the_controller_names_the_images():
    assert judge(argo_application(status={"summary": {"images": ["acme/shop:1.0"]}})).version == "1.0"


def test_a_version_says_what_was_not_read():
    (application,) = applications(without(read_objects([argo_application(), workload()]), "stateful_sets"))
    assert application.version_verdict.value.unread.cause == "forbidden"


def test_labels_are_ahead_while_one_of_several_workloads_lags():
    marks = OF_RELEASE | labels(version="2.0")
    cache = workload(name="cache", image="acme/cache:main", labels=marks)
    updated = workload(image="acme/shop:bbbbbbb", labels=marks)
    assert judge(release(), cache, updated, pod(image="acme/shop:aaaaaaa")).version == ""


def test_the_owner_chooses_the_image_that_gives_the_version():
    facts = read_objects([release(), *running("acme/shop:1.0", "acme/books:2.0")])
    stated = replace(facts, corrections=(Correction(("shop", "shop"), image="acme/books"),))
    assert applications(stated)[0].version == "2.0"


@pytest.mark.parametrize(("chart", "version"), [("vault", "1.16.0"), ("shop", "")])
def test_helms_default_version_counts_for_the_remote_chart_of_known_software(chart, version):
    source = {"repoURL": "https://charts.example.org", "chart": chart, "targetRevision": "0.28.0"}
    parts = [workload(image="acme/pinned@sha256:00", labels=labels(version="1.16.0"))]
    assert judge(argo_application(sources=[source]), *parts).version == version


def test_a_mounted_image_is_listed_and_is_not_the_version():
    site = workload(image="nginx:1.29.1")
    site["spec"]["template"]["spec"]["volumes"] = [{"name": "pages", "image": {"reference": "acme/handbook:4.2.0"}}]
    application = judge(site, pod(image="nginx:1.29.1"))
    assert application.images == ("nginx:1.29.1", "acme/handbook:4.2.0")
    assert application.version != "4.2.0"
