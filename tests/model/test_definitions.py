"""What only has CRDs is no application, wherever they come from."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.factset import FactSet
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import thing
from tests.model.programs import program
from tests.model.test_idle_units import PUBLISHED, outline, save
from tests.model.upstream import synced
from tests.privacy import public
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder, of_chart, release
from tests.yaml_text import dump_documents

CRD = thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "web/widgets.example.org")
GATEWAY_API = "https://github.com/kubernetes-sigs/gateway-api"
PUBLISHER = "https://github.com/acme/crd-publisher"
APART = ({"web": []}, ["kinds"])
LISTED = ({"kinds": [], "web": []}, [])


def declare(folder, files):
    neighbour = {"argo/web.yaml": application("web", in_folder("web")), "web/all.yaml": DEPLOYMENT}
    git = read(GitopsSettings(url=str(write(folder, neighbour | files))), None)
    return FactSet(declared_applications=found(*git.declared, source="gitops"))


def unit(source):
    return {"argo/kinds.yaml": application("kinds", source)}


def remote(repository, path):
    return unit(f'repoURL: "{repository}", targetRevision: v1.3.0, path: {path}')


def bases(*urls):
    return unit(in_folder("kinds")) | {"kinds/kustomization.yaml": f"resources: {list(urls)}"}


def local_chart(*dependencies):
    listed = [{"name": name, "version": "1.0.0", "repository": "https://charts.example.org"} for name in dependencies]
    chart = {"apiVersion": "v2", "name": "kinds", "version": "1.0.0", "dependencies": listed}
    return unit(in_folder("kinds")) | {"kinds/Chart.yaml": dump_documents([chart])}


@pytest.mark.parametrize(
    "files",
    [
        unit(of_chart("prometheus-operator-crds")),
        unit(of_chart("karpenter-crd", more=", helm: {valueFiles: [missing.yaml]}")),
        unit(of_chart("gateway-crds-helm")),
        unit(of_chart("app-template", more=", helm: {valuesObject: {controllers: {}}}")),
        unit('repoURL: "https://istio-release.storage.googleapis.com/charts", chart: base, targetRevision: 1.2.3'),
        {"flux/kinds.yaml": release("kinds").replace("chart: web", "chart: traefik-crds")},
        remote(GATEWAY_API, "config/crd/standard"),
        remote("https://github.com/acme/widgets", "charts/widgets/crds"),
        bases(f"{GATEWAY_API}/releases/download/v1.3.0/standard-install.yaml"),
        bases("https://example.org/acme/widgets/v1.2.3/widgets.crds.yaml", f"{PUBLISHER}/config/crd?ref=v1.0.0"),
        local_chart("prometheus-operator-crds"),
        local_chart() | {"kinds/crds/widgets.yaml": dump_documents([CRD])},
    ],
)
def test_definitions_are_listed_apart_and_stay_in_the_history(tmp_path, files):
    facts = declare(tmp_path, files)
    assert outline(facts) == APART
    edition = save(public(facts, **PUBLISHED))
    assert outline(edition) == APART
    assert set(take_state(edition).applications) == {"kinds", "web"}


@pytest.mark.parametrize(
    "files",
    [
        unit(of_chart("crd-publisher")),
        unit(of_chart("widgets-with-crds")),
        unit(of_chart("base")),
        unit(of_chart("app-template")),
        remote(PUBLISHER, "deploy"),
        remote(GATEWAY_API, "examples/standard"),
        bases(f"{PUBLISHER}/releases/download/v1.0.0/crd-publisher.yaml"),
        bases("https://github.com/acme/widgets/deploy?ref=fix-crds"),
        bases("https://example.org/acme/widgets/crds.yaml", "https://example.org/acme/widgets/operator.yaml"),
        bases("https://example.org/acme/widgets/crds.yaml", "all.yaml") | {"kinds/all.yaml": DEPLOYMENT},
        local_chart("prometheus-operator-crds", "widgets"),
    ],
)
def test_what_may_have_more_than_definitions_stays_an_application(tmp_path, files):
    assert outline(declare(tmp_path, files)) == LISTED


@pytest.mark.parametrize(
    ("chart", "objects", "expected"),
    [
        ("widgets-crds", [CRD, thing("v1", "ServiceAccount", "web/reader")], APART),
        ("widgets", [CRD], APART),
        ("widgets", [CRD, thing("v1", "ServiceAccount", "web/hook")], LISTED),
        ("widgets-crds", [CRD, *program("web/kinds", "acme/converter:1")], LISTED),
    ],
)
def test_the_cluster_says_whether_a_chart_runs_something(tmp_path, chart, objects, expected):
    kinds, *installed = synced("kinds", objects)
    kinds["spec"]["source"] = {"repoURL": "https://charts.example.org", "chart": chart, "targetRevision": "1.0.0"}
    facts = read_objects([kinds, *installed, *synced("web", program("web/web", "nginx:1.25"))])
    assert outline(facts) == expected
    if chart.endswith("-crds"):
        in_git = declare(tmp_path, unit(of_chart(chart))).declared_applications
        assert outline(replace(facts, declared_applications=in_git)) == expected
