"""The catalogue of measures. To add one, add it to a module here."""

from collections.abc import Mapping

from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import NO_HISTORY, History
from kubefolio.measures.applications import Measurements
from kubefolio.measures.base import Measure, Measurement
from kubefolio.measures.catalogue import Catalogue
from kubefolio.measures.on_demand import OnDemand
from kubefolio.measures.owner import add_owner_measures
from kubefolio.measures.standard.rules import KNOWN
from kubefolio.measures.standard.score import Scorer
from kubefolio.measures.standard.settings import load_standard

CATALOGUE = Catalogue()
"""Without the owner's measures."""
MEASURES = CATALOGUE.measures
QUERIES = CATALOGUE.queries

SPELT = {"api": "API", "argocd": "Argo CD", "cpu": "CPU", "crds": "CRDs", "crowdsec": "CrowdSec"}
SPELT |= {"etcd": "etcd", "gitops": "GitOps", "scorecard": "Checks"}
"""Titles of the groups of measures that aren't their first word, capitalized."""

__all__ = [
    "CATALOGUE",
    "MEASURES",
    "QUERIES",
    "Catalogue",
    "Measure",
    "Measurement",
    "load_catalogue",
    "measure_all",
    "measure_on_demand",
    "title_of",
]


def title_of(group: str) -> str:
    return SPELT.get(group, group.capitalize())


def load_catalogue(path: str | None, standard: str | None = None) -> Catalogue:
    """Return the catalogue, with the owner's measures and checks from their files."""
    base = Catalogue(Scorer(load_standard(standard, KNOWN))) if standard else CATALOGUE
    return add_owner_measures(base, path) if path else base


def measure_all(facts: FactSet, catalogue: Catalogue = CATALOGUE, past: History = NO_HISTORY) -> dict[str, Measurement]:
    """Return every measurement by name; some are also taken from the history."""
    measured = measure_on_demand(facts, catalogue, past)
    return Measurements(measured, measured.get)


def measure_on_demand(facts: FactSet, catalogue: Catalogue, past: History) -> Mapping[str, Measurement]:
    """Return the same as `measure_all`, but take each measurement when it's first asked for."""
    return OnDemand(catalogue.list_measures(past), facts, catalogue.refer, catalogue.kinds)
