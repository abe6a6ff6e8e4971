"""A measure that's one query, as `measures.yml` has it: the owner's, and the one in the package."""

from typing import Literal

import msgspec

from kubefolio.facts.metrics import Query
from kubefolio.support.spelling import read_duration


class OwnerChart(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    over: str = "7d"
    step: str = "1h"
    by: tuple[str, ...] = ()
    """One line for each value of these labels."""
    title: str = ""
    """Default: the measure's title."""
    query: str = ""
    """Default: the measure's query."""


class OwnerMeasure(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    id: str
    title: str
    definition: str
    query: str
    """PromQL with a single series."""
    unit: Literal["count", "cores", "bytes", "bytes_per_second", "ratio", "seconds", "minutes"] = "count"
    window: str = ""
    """If the query looks back."""
    chart: OwnerChart | None = None
    observed: str = ""
    """PromQL that has series while the source is scraped. Default: the series that the query reads."""


def build_query(entry: OwnerMeasure, name: str) -> Query:
    """Return the query of an entry, with this name."""
    looks_back_s = int(read_duration(entry.window).total_seconds()) if entry.window else 0
    return Query(name, entry.query, looks_back_s=looks_back_s, observed=entry.observed)
