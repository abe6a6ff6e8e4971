"""kubefolio's Python API: read a snapshot, and get its applications, verdicts and measures.

The guide's page "Python API" has examples. Other modules are the product's own workings.
"""

from collections.abc import Mapping
from os import PathLike
from pathlib import Path

from kubefolio.collect.reading import snapshots as _snapshots
from kubefolio.collect.recording.history import read_history
from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import NO_HISTORY
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.measures import CATALOGUE, Catalogue, Measurement, load_catalogue, measure_all, measure_on_demand
from kubefolio.measures.standard.rules import Finding
from kubefolio.model.applications import Application, applications
from kubefolio.model.data.backups import Backups, find_backups
from kubefolio.model.safeguards.coverage import Coverage
from kubefolio.model.status.drift import Comparison
from kubefolio.model.status.health import Health
from kubefolio.model.verdict import NotKnown, Shown, Stated, Verdict
from kubefolio.model.version import Version
from kubefolio.privacy import aliases as _aliases
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.statements import try_statements
from kubefolio.support.errors import SnapshotError

__all__ = [
    "Application",
    "Backups",
    "Catalogue",
    "Comparison",
    "Coverage",
    "FactSet",
    "Finding",
    "Health",
    "Measurement",
    "Missing",
    "NotKnown",
    "NotReadError",
    "Reference",
    "Shown",
    "SnapshotError",
    "Stated",
    "Verdict",
    "Version",
    "applications",
    "check_applications",
    "find_backups",
    "judge_protections",
    "load_catalogue",
    "measure_all",
    "read_history",
    "read_snapshot",
]


def read_snapshot(path: str | PathLike[str]) -> FactSet:
    """Return the facts in a snapshot of this or an earlier release. An encrypted one needs your alias key.

    Raises:
        SnapshotError: the file is missing, damaged, or from a newer release.
    """
    return _snapshots.open_snapshot(Path(path), _aliases.AliasSettings()).facts


def judge_protections(facts: FactSet, catalogue: Catalogue = CATALOGUE) -> dict[str, Coverage | Missing]:
    """Return the verdicts of the Checks page by ID, without the protections that don't apply to the cluster."""
    page_data = PageData(facts, PageOptions(catalogue=catalogue), taken=measure_on_demand(facts, catalogue, NO_HISTORY))
    verdicts = {}
    for statement, proof in try_statements(page_data):
        verdicts[statement.id] = proof if isinstance(proof, Missing) else proof.coverage or Coverage(proof.state)
    return verdicts


def check_applications(facts: FactSet, catalogue: Catalogue = CATALOGUE) -> dict[Application, Mapping[str, Finding]]:
    """Return the results of each application that runs in the cluster, by the ID of the check.

    Raises:
        NotReadError: the cluster's workloads weren't read.
    """
    return {score.application: score.findings for score in catalogue.scorer(facts).scores}
