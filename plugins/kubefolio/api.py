"""kubefolio's Python API: read a snapshot, and get its applications, verdicts and measures.

The guide's page "Python API" has examples. Other modules are the product's own workings.
"""

from os import PathLike
from pathlib import Path

from kubefolio.core.errors import SnapshotError
from kubefolio.facts import snapshot as _snapshot
from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.integrations.evidence import Reference
from kubefolio.measures import Catalogue, Measurement, load_catalogue, measure_all
from kubefolio.model.applications import Application, applications
from kubefolio.model.backups import Backups, find_backups
from kubefolio.model.drift import Comparison
from kubefolio.model.health import Health
from kubefolio.model.verdict import NotKnown, Shown, Stated, Verdict
from kubefolio.model.version import Version
from kubefolio.pipeline.history import read_history

__all__ = [
    "Application",
    "Backups",
    "Catalogue",
    "Comparison",
    "FactSet",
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
    "find_backups",
    "load_catalogue",
    "measure_all",
    "read_history",
    "read_snapshot",
]


def read_snapshot(path: str | PathLike[str]) -> FactSet:
    """Return the facts in a snapshot of this or an earlier release.

    Raises:
        SnapshotError: the file is missing, damaged, or from a newer release.
    """
    return _snapshot.read_snapshot(Path(path))
