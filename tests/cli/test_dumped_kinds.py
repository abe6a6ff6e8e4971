"""Doctor says which kinds a dump lacks to show whether Flux and monitors have any effect."""

from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.cli.advice.dumped_kinds import advise_dumping
from tests.model.test_monitors import monitor, prometheus
from tests.model.test_stale_statuses import kustomization, source
from tests.scenarios import without


def advise(facts):
    return [line.text.splitlines()[-1] for line in advise_dumping(facts, "Cluster")]


def test_doctor_names_the_kinds_that_a_dump_lacks():
    facts = read_objects([kustomization(), monitor()])
    facts = without(facts, "prometheuses", "flux_buckets", cause="not-dumped")
    facts = replace(facts, flux_git_repositories=replace(facts.flux_git_repositories, value=()))
    assert advise(facts) == [
        "Add gitrepositories.source.toolkit.fluxcd.io to your kubectl get command",
        "Add prometheuses.monitoring.coreos.com to your kubectl get command",
    ]


def test_a_dump_with_sources_and_a_prometheus_needs_nothing():
    assert advise(read_objects([kustomization(), source(), monitor(), prometheus({}, {})])) == []
