"""What a chart's values ask for is in the namespace that Kustomize gives the chart."""

import msgspec
import pytest

from kubefolio.collect.stated.stated_exposure import add_exposure
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from tests.scenarios.objects import found
from tests.sources.gitops.manifests import application, in_folder

VALUES = "{service: {type: LoadBalancer}, hostNetwork: true}"


def files(of_kustomization, of_chart):
    chart = f"{{name: pantry, repo: 'https://charts.example.org', namespace: '{of_chart}', valuesInline: {VALUES}}}"
    return {
        "argo/pantry.yaml": application("pantry", in_folder("pantry"), namespace="argocd"),
        "pantry/kustomization.yaml": f"namespace: '{of_kustomization}'\nhelmCharts: [{chart}]\n",
    }


@pytest.mark.parametrize(
    ("of_kustomization", "of_chart", "expected"), [("food", "", "food"), ("", "food", "food"), ("", "", "argocd")]
)
def test_a_service_and_a_host_port_are_where_the_chart_is(world, of_kustomization, of_chart, expected):
    (pantry,) = world(files(of_kustomization, of_chart)).declared
    assert [each.namespace for each in (*pantry.network.services, *pantry.network.on_nodes)] == [expected] * 2


@pytest.mark.parametrize("entry", ["service/food/pantry", "service/argocd/pantry", "workload/argocd/pantry"])
def test_an_answer_that_was_saved_with_the_destination_still_counts(world, entry):
    facts = FactSet(declared_applications=found(*world(files("food", "")).declared, source="gitops"))
    settings = msgspec.structs.replace(Settings(), exposure=StatedExposure(internet=(entry,)))
    assert [each.zone for each in applications(add_exposure(facts, settings))] == ["internet"]
