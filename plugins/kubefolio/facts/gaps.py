"""Tell a complete look at the cluster from an incomplete one, which allows no negative verdict.

| To get facts | An unread kind | A part of a list | May say "there's none" |
|---|---|---|---|
| `Reading.known`, `Reading.if_installed` | raises | is returned | after `check_complete` |
| `Reading.if_recorded`, `merge.known` | raises, unless the snapshot is older | is returned | after `check_complete` |
| `permitted` | is skipped, and makes the measure partial | is returned | if `find_gap` finds nothing |
| `merge.seen` | is skipped | is returned | if `find_gap` finds nothing |

A kind that isn't installed is no gap: it hides nothing.
"""

from collections.abc import Collection, Iterable
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.base import Cause, Missing, NotReadError, Partial, Reading, SkippedObject, note_origins
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.problems import is_failure
from kubefolio.support.language import mark

NEWER_KINDS: frozenset[Cause] = frozenset({"not-recorded"})
"""Tolerate these, and an older snapshot keeps its verdicts though it lacks kinds that we read today."""
NOT_IN_DUMP = mark("the dump has no {kind}")


def pick(facts: FactSet, fields: Iterable[str]) -> list[Reading[Any]]:
    """Return the readings in these fields."""
    return [getattr(facts, field) for field in fields]


def find_gap(
    *parts: Reading[Any], namespace: str = "", tolerate: Collection[Cause] = (), across_namespaces: bool = False
) -> Missing | None:
    """Return why the look at these kinds is incomplete, in a namespace or anywhere; None if it's complete.

    Kinds that act `across_namespaces`, as routes do, must be listed in all of them. A single object that doesn't fit
    its schema still costs only its own namespace.
    """
    for part in parts:
        partial = part.origin.partial
        lacks_namespaces = across_namespaces and partial and partial.namespaces
        reason = part.gap("" if lacks_namespaces else namespace)
        if reason and reason.cause not in tolerate:
            return reason
    return None


def check_complete(*parts: Reading[Any], namespace: str = "") -> None:
    """Raise NotReadError unless every object of these kinds was read, in a namespace or everywhere."""
    for part in parts:
        _ = part.if_installed  # notes the origin
        if reason := find_gap(part, namespace=namespace):
            raise NotReadError(reason, part.origin)


def permitted[T](*parts: Reading[T]) -> tuple[T, ...]:
    """Return the facts that may be listed. If a kind is unread, measures that use the result are partial."""
    facts: list[T] = []
    for part in parts:
        if (part.is_left_out or is_failure(part.value)) and (reason := part.gap()):
            note_origins(replace(part.origin, partial=Partial(reason)))
        else:
            facts += part.if_recorded
    return tuple(facts)


def list_permitted_namespaces(facts: FactSet) -> list[str]:
    """Return the namespaces that were read one by one, for lack of cluster-wide rights."""
    namespaces: set[str] = set()
    for _, reading in readings(facts):
        if reading.origin.partial and reading.origin.partial.reason.cause == "forbidden":
            namespaces.update(reading.origin.partial.namespaces)
    return sorted(namespaces)


def list_skipped(facts: FactSet) -> dict[str, tuple[SkippedObject, ...]]:
    """Return the objects that don't fit their schema, by the field that lacks them."""
    skipped = {}
    for field, reading in readings(facts):
        partial = reading.origin.partial
        if partial and partial.skipped:
            skipped[field] = partial.skipped
    return skipped
