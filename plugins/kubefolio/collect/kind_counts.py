"""Which counts of named kinds the owner uses. A public snapshot and the history have no others."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator

from msgspec.structs import replace

from kubefolio.collect.wanted import Wanted
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.named_kinds import Counts
from kubefolio.measures.named_kinds import find_counted_kind, name_ready, name_total


def list_used_counts(settings: Settings, wanted: Wanted) -> tuple[str, ...]:
    """Return the IDs of one cluster's counts that a claim, a target, a badge or a public page names."""
    if not settings.kinds:
        return ()
    clusters = ("", *settings.cluster_names[:1])
    names = map(parse_measure_name, wanted.list_named_measures())
    return tuple(sorted({name.id for name in names if name.cluster in clusters and find_counted_kind(name.id)}))


def keep_counts(public: FactSet, used: Collection[str]) -> FactSet:
    """Return public facts with only the counts that these measures need."""
    kept = []
    for kind in public.named_kinds:
        uses_total = name_total(kind.name) in used
        uses_ready = name_ready(kind.name) in used
        if uses_total and uses_ready:
            kept.append(kind)
        elif uses_total and kind.left_out != "total":  # the facts may be from a public snapshot already
            kept.append(replace(kind, counts=_reduce(kind.counts, _keep_total), left_out="ready"))
        elif uses_ready and kind.left_out != "ready":
            kept.append(replace(kind, counts=_reduce(kind.counts, _keep_ready), left_out="total"))
    return replace(public, named_kinds=tuple(kept)) if public.named_kinds else public


def _reduce(reading: Reading[Counts], keep: Callable[[Counts], Counts]) -> Reading[Counts]:
    """Return a reading with only the part of its counts that `keep` returns. One that failed stays as it is."""
    if isinstance(reading.value, Missing):
        return reading
    return replace(reading, value=tuple(map(keep, reading.value)))


def _keep_total(counts: Counts) -> Counts:
    """Return the number of objects, without how many of them are ready."""
    return Counts(counts.objects)


def _keep_ready(counts: Counts) -> Counts:
    """Return the smallest counts that give the same number of ready objects, with the same bounds."""
    if not counts.with_condition:
        return Counts(objects=min(counts.objects, 1))
    without_condition = counts.objects - counts.with_condition
    # If none is ready, one unready object has to stay, or it would seem that none has the condition.
    with_condition = counts.ready or min(without_condition, 1)
    return Counts(with_condition + without_condition, with_condition, counts.ready)


def list_withheld_counts(facts: FactSet, public: FactSet, used: Collection[str]) -> Iterator[str]:
    """Yield a warning for each used kind that the public facts lack because of its name, without that name."""
    published = {kind.name for kind in public.named_kinds}
    for kind in facts.named_kinds:
        is_used = name_total(kind.name) in used or name_ready(kind.name) in used
        if is_used and kind.name not in published:
            yield (
                "kinds: a count that your site uses isn't saved, because the name of its kind has a private name in "
                "it. Publish that name, or stop using the count. To see the name: kubefolio review"
            )
