"""The catalogue of measures: the named numbers that pages show, and that claims are checked against.

Read `base.Measure` first, then `base.take`, which computes one, and then `measure_on_demand`, which a build calls.
`cluster.py` has simple examples. `CONTRIBUTING.md` has the steps to add a measure.

Terms:

- A `Measure` is a definition. To *take* it gives a `Measurement`, which has the value and its origins.
- The `Catalogue` has our measures and the owner's, with the PromQL queries that they need.
- A *window* is the period that a value covers. *Bounds* are the least and the most that it can be if data is lacking.
- A measurement's *doubt* says why it may be old or incomplete, and its *gap* why it covers only a part of the cluster.
- The manual's *checks* are in `standard/`. The code calls one a `Rule`, and their results the *scorecard*.

Rules:

- A measure is computed from facts and the history, and sends no request. It declares its query for `sources` to run.
- Get facts with `facts.base.Reading.known` or another accessor in `facts/gaps.py`. `base.take` turns a `NotReadError`
  into a `Missing` value, so don't catch it and return 0.
- A failure must never improve a value. What was observed to be down is a bad value, not missing data.
- Compare a value with a target through `base.Measurement.decide`, which allows for bounds, and returns None if it
  can't tell.
- A generated page may only ask for an ID in `reserved.py`, because the owner can replace any other measure.
- `direction.py` says for every built-in measure whether less is better.
- `audit.py` says which measures are private while the owner hides the audit.
"""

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
    return OnDemand(catalogue.list_measures(past), facts, catalogue.refer, catalogue.kinds, catalogue.census)
