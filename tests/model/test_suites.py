"""Software whose images each have a version of their own."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from kubefolio.model.stack import recognise_stack
from tests.model.manifests import deployment, labels


@pytest.mark.parametrize("version", ["v2.5.1", ""])
def test_flux_does_not_get_the_version_of_a_controller(version):
    marks = labels(instance="flux-system", part_of="flux", version=version)
    image = "ghcr.io/fluxcd/kustomize-controller:v1.5.1"
    facts = read_objects([deployment("flux-system/kustomize-controller", image, labels=marks)])
    assert [software.version for software in recognise_stack(facts) if software.name == "Flux"] == [version]
    assert [application.version for application in applications(facts)] == [version]
