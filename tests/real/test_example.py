"""Recording the example from real servers."""

from __future__ import annotations

from examples.homelab.record import SNAPSHOT, Stage
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.measures.exporters import EXPORTERS
from kubefolio.measures.queries import BLOCKS

NOT_SCRAPED = {query.id for query in BLOCKS} | {exporter.query.id for exporter in EXPORTERS} | {"cluster.removed_nodes"}
"""Measures without metrics in the example."""


def test_recording_the_example_reads_everything(stage: Stage) -> None:
    assert causes_in(read_snapshot(stage.repository.with_name("snapshot.json"))) == {"absent"}


def test_committed_example_only_lacks_newer_resources() -> None:
    assert causes_in(read_snapshot(SNAPSHOT)) <= {"absent", "not-recorded"}


def causes_in(facts: FactSet) -> set[str]:
    """Return why facts are missing."""
    assert facts.example
    assert {result.id for result in facts.queries.known if not (result.known or result.traffic)} <= NOT_SCRAPED
    return {reading.value.cause for _, reading in readings(facts) if isinstance(reading.value, Missing)}
