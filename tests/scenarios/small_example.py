"""The example with three of its applications, for tests of a build that aren't about the cluster."""

from functools import cache
from pathlib import Path

from msgspec.structs import replace

from kubefolio.collect.read import read_example
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.snapshot import encode_snapshot

SMALL = {"snapshot": "small.json"}
"""The options of a site that shows it."""
_APPLICATIONS = ("cilium", "immich", "loki")
_NAMESPACES = ("", "kube-system", "immich")


def write_small_example(folder: Path, *, with_metrics: bool = False) -> None:
    """Put the snapshot into the folder of a site. Prometheus' answers make it five times as large."""
    (folder / SMALL["snapshot"]).write_bytes(_encode(with_metrics=with_metrics))


@cache
def _encode(*, with_metrics: bool) -> bytes:
    return encode_snapshot(read_small_example(with_metrics=with_metrics))


@cache
def read_small_example(*, with_metrics: bool = False) -> FactSet:
    """Return the facts of that snapshot."""
    example = read_example()
    kept = {
        field: replace(reading, value=tuple(filter(_is_kept, reading.value)))
        for field, reading in readings(example)
        if seen(reading)
    }
    if not with_metrics:
        kept["queries"] = FactSet().queries
    return replace(example, **kept)


def _is_kept(fact: object) -> bool:
    return getattr(fact, "namespace", "") in _NAMESPACES or getattr(fact, "name", "").startswith(_APPLICATIONS)
