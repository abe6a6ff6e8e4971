"""New samples of the track record can stand beside those that earlier releases saved."""

from datetime import date

from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.track_record import take_sample
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, of_chart


def test_software_that_saved_samples_lack_does_not_seem_to_begin_with_an_upgrade(tmp_path):
    files = {f"apps/{name}.yaml": application(name, of_chart(name)) for name in ("alloy", "loki")}
    git = read(GitopsSettings(url=str(write(tmp_path, files))), None)
    facts = FactSet(declared_applications=found(*git.declared, source="gitops"))
    assert [LAYER_OF[each.software.id] for each in applications(facts)] == ["Observability", "Observability"]

    sample = take_sample(facts, date(2027, 1, 1))
    assert [sighting.software for sighting in sample.sightings] == ["argo-cd", "loki"]
