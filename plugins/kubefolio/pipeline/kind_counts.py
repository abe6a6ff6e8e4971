"""Which counts of named kinds the owner uses. A public snapshot and the history have no others."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

from msgspec.structs import replace

from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.named_kinds import Counts, NamedKind
from kubefolio.measures.named_kinds import find_counted_kind, name_ready, name_total
from kubefolio.pipeline.recording.public_history import list_named_measures


def list_used_counts(settings: Settings, config_file: Path) -> tuple[str, ...]:
    """Return the IDs of one cluster's counts that a claim, a target, a badge or a public page names."""
    if not settings.kinds:
        return ()
    clusters = ("", *settings.cluster_names[:1])
    names = map(parse_measure_name, list_named_measures(settings, config_file))
    return tuple(sorted({name.id for name in names if name.cluster in clusters and find_counted_kind(name.id)}))


def keep_counts(public: FactSet, used: Collection[str]) -> FactSet:
    """Return public facts with only the counts that these measures need."""
    kept = []
    for kind in public.named_kinds:
        if name_ready(kind.name) in used:
            kept.append(kind)
        elif name_total(kind.name) in used:
            kept.append(_keep_total(kind))
    return replace(public, named_kinds=tuple(kept)) if public.named_kinds else public


def _keep_total(kind: NamedKind) -> NamedKind:
    counts = kind.counts
    if not isinstance(counts.value, Missing):
        counts = replace(counts, value=(Counts(counts.value[0].objects),))
    return replace(kind, counts=counts, has_only_total=True)
