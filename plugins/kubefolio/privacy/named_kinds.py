"""What public facts keep of the kinds that the owner names: counts, and nothing of any object."""

from collections.abc import Callable, Iterable, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Partial
from kubefolio.facts.factset import FactSet
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.gate import Search
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.known import KnownValue


def select_publishable(
    kinds: Iterable[NamedKind], known: Iterable[KnownValue], decisions: Decisions
) -> list[NamedKind]:
    """Return the kinds whose names would pass the scan. One that the owner defines often has their domain in it."""
    accepted = set(map(str.lower, decisions.text))
    search = Search((each for each in known if each.value not in accepted), Publisher(decisions))
    return [kind for kind in kinds if not any(search.find_known(kind.name.encode()))]


def redact_counts(kinds: Sequence[NamedKind], redact: Callable[[FactSet], FactSet]) -> tuple[NamedKind, ...]:
    """Return only the name and the counts of each kind. The name stays as it is, since measures are found by it."""
    redacted = redact(FactSet(named_kinds=tuple(map(_keep_counts, kinds)))).named_kinds
    return tuple(replace(public, name=kind.name) for kind, public in zip(kinds, redacted, strict=True))


def _keep_counts(kind: NamedKind) -> NamedKind:
    origin = kind.counts.origin
    partial = Partial(origin.partial.reason) if origin.partial else None  # without namespaces and skipped objects
    counts = replace(kind.counts, origin=replace(origin, locator="", partial=partial, ignored_fields=()))
    return NamedKind("", counts, left_out=kind.left_out)
