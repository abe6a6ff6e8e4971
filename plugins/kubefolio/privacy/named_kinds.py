"""What public facts keep of the kinds that the owner names: counts, and nothing of any object."""

from collections.abc import Callable

from msgspec.structs import replace

from kubefolio.facts.base import Partial
from kubefolio.facts.factset import FactSet
from kubefolio.facts.named_kinds import NamedKind


def without_named_kinds(facts: FactSet) -> FactSet:
    """Return the facts that a site without the option would have, so that no kind decides what's private."""
    return replace(facts, named_kinds=()) if facts.named_kinds else facts


def redact_counts(kinds: tuple[NamedKind, ...], redact: Callable[[FactSet], FactSet]) -> tuple[NamedKind, ...]:
    """Return only the name and the counts of each kind. The name stays as it is, since measures are found by it."""
    redacted = redact(FactSet(named_kinds=tuple(map(_keep_counts, kinds)))).named_kinds
    return tuple(replace(public, name=kind.name) for kind, public in zip(kinds, redacted, strict=True))


def _keep_counts(kind: NamedKind) -> NamedKind:
    origin = kind.counts.origin
    partial = Partial(origin.partial.reason) if origin.partial else None  # without namespaces and skipped objects
    counts = replace(kind.counts, origin=replace(origin, locator="", partial=partial, ignored_fields=()))
    return NamedKind("", counts, has_only_total=kind.has_only_total)
