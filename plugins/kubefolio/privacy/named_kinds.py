"""What public facts keep of the kinds that the owner names: counts, and nothing of any object."""

from collections.abc import Callable, Collection, Iterable, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Partial
from kubefolio.facts.factset import FactSet
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.privacy.findings import is_acceptable, write_entry
from kubefolio.privacy.gate import Private, Search
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.names import Names
from kubefolio.privacy.unapproved import select_private


def select_publishable(kinds: Iterable[NamedKind], known: Collection[KnownValue], names: Names) -> list[NamedKind]:
    """Return the kinds whose names would pass the scan. One that the owner defines often has their domain in it.

    This has to agree with the scan, because `kubefolio review` only offers to accept what that finds.
    """
    search = Search(select_private(known, names), Publisher(names.decisions))
    accepted = set(map(str.lower, names.decisions.text))

    def is_accepted(private: Private) -> bool:
        return is_acceptable(private.kind) and write_entry(private.kind, private.identity) in accepted

    return [kind for kind in kinds if all(map(is_accepted, search.find(kind.name.encode())))]


def redact_counts(kinds: Sequence[NamedKind], redact: Callable[[FactSet], FactSet]) -> tuple[NamedKind, ...]:
    """Return only the name and the counts of each kind. The name stays as it is, since measures are found by it."""
    redacted = redact(FactSet(named_kinds=tuple(map(_keep_counts, kinds)))).named_kinds
    return tuple(replace(public, name=kind.name) for kind, public in zip(kinds, redacted, strict=True))


def _keep_counts(kind: NamedKind) -> NamedKind:
    origin = kind.counts.origin
    partial = Partial(origin.partial.reason) if origin.partial else None  # without namespaces and skipped objects
    counts = replace(kind.counts, origin=replace(origin, locator="", partial=partial, ignored_fields=()))
    return NamedKind("", counts, left_out=kind.left_out)
