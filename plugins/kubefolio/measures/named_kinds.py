"""The two measures of a kind that the owner names, such as `kinds.virtualmachines.kubevirt.io.total` and `….ready`.

Only private facts list them. On the public site they're like the measures of one application: found by their name.
"""

from collections.abc import Collection
from functools import partial

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.kind_names import is_full_name
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.measures.base import Bounds, Measure, Measurement, Value, Windowed
from kubefolio.support.language import Message, trn

_PREFIX = "kinds."
_NOT_SAVED = Missing("the snapshot was saved without this count", "not-recorded")
_NO_CONDITION = Missing("none of its objects has a Ready condition", "not-reported")
_NOT_IN_GIT = Missing("Git doesn't say what's ready", "undecidable")


def name_total(kind: str) -> str:
    """Return the ID of the measure that counts a kind's objects."""
    return f"{_PREFIX}{kind}.total"


def name_ready(kind: str) -> str:
    """Return the ID of the measure that counts a kind's ready objects."""
    return f"{_PREFIX}{kind}.ready"


def find_counted_kind(id_: str) -> str:
    """Return the kind that the measure with this ID would count; empty for any other ID."""
    kind = id_.removeprefix(_PREFIX).rpartition(".")[0]
    return kind if id_ in (name_total(kind), name_ready(kind)) and is_full_name(kind) else ""


def build_measures(name: str, facts: FactSet) -> tuple[Measure, Measure]:
    """Return the measures of a kind: its objects, and the ready ones. Their words say if they're about Git."""
    kind = next((kind for kind in facts.named_kinds if kind.name == name), None)
    if kind and kind.counts.origin.source == "gitops":
        title = Message("Number of {kind} in Git", kind=name)
        definition = Message("The objects of {kind} that Git declares, once for each cluster.", kind=name)
    else:
        title = Message("Number of {kind}", kind=name)
        definition = Message("The objects of {kind} in the cluster.", kind=name)
    total = Measure(name_total(name), title, definition, partial(_count_objects, kind), adds_up=True)
    ready = Measure(
        name_ready(name),
        Message("Ready {kind}", kind=name),
        Message("The objects of {kind} whose Ready condition is True.", kind=name),
        partial(_count_ready, kind),
        adds_up=True,
    )
    return total, ready


def _count_objects(kind: NamedKind | None, _facts: FactSet) -> Value:
    if kind is None or kind.left_out == "total":
        return _NOT_SAVED
    return kind.counts.known[0].objects


def _count_ready(kind: NamedKind | None, _facts: FactSet) -> Value | Windowed:
    """Return how many objects are ready. One without the condition may be, so it only widens the bounds."""
    if kind is None or kind.left_out == "ready":
        return _NOT_SAVED
    (counts,) = kind.counts.known
    if kind.counts.origin.source == "gitops":
        return _NOT_IN_GIT
    silent = counts.objects - counts.with_condition
    if not silent:  # also without any object: deleting the last one mustn't turn a miss into "can't tell"
        return counts.ready
    if not counts.with_condition:
        return _NO_CONDITION
    note = trn(
        "{count} more has no Ready condition, and may be ready too.",
        "{count} more have no Ready condition, and may be ready too.",
        silent,
    )
    return Windowed(counts.ready, None, note, Bounds(counts.ready, counts.ready + silent), form="least")


def describe_unsaved_count(taken: Measurement) -> str:
    """Return what to do if a page shows a count that the public snapshot lacks; else nothing."""
    if taken.value != _NOT_SAVED:
        return ""
    return (
        f"the snapshot lacks {taken.measure.id}. It only gets a count whose whole name is written in a public page, "
        "a claim, a target or a badge. If this one is, save it again: kubefolio snapshot"
    )


def explain_unknown_count(name: str, measured: Collection[str]) -> str:
    """Return an error text for an unknown measure that seems to be about a kind; else nothing."""
    parts = parse_measure_name(name)
    written = parts.id.removeprefix(_PREFIX)
    for kind in (written, written.rpartition(".")[0]):
        total = str(parts._replace(id=name_total(kind), application=""))
        ready = str(parts._replace(id=name_ready(kind), application=""))
        if total in measured:
            return f"unknown measure '{name[:120]}'. Did you mean '{total}' or '{ready}'?"
    if kind := find_counted_kind(parts.id):
        where = f" for the cluster {parts.cluster}" if parts.cluster else ""
        return f"the option 'kinds' doesn't name {kind[:120]}{where}. Add it in mkdocs.yml, or correct the measure"
    if parts.id.startswith(_PREFIX):
        example = name_total("virtualmachines.kubevirt.io")
        return f"unknown measure '{name[:120]}'. Write the kind as in the option 'kinds', like {example}"
    return ""
