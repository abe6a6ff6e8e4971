"""What the readers of a cluster, a dump and Git share for the option `kinds`: counting, the bound, and the warnings."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from difflib import get_close_matches
from heapq import nsmallest
from operator import attrgetter

from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.kind_names import drop_version, is_full_name, split_entry
from kubefolio.facts.named_kinds import MAX_ROWS, Counts, NamedKind, NamedObject
from kubefolio.integrations.shared.common import plural
from kubefolio.support.problems import Problem, Severity

Spellings = Mapping[str, Iterable[str]]
"""The custom kinds that a source has, by full name, each with its other names: Kind, singular and short names."""

_URGENCY = {"False": 0, "Unknown": 1, "True": 2, "": 2}
_SIMILARITY = 0.8
_MAX_SUGGESTED = 3


@dataclass
class KindTally:
    """Counts the objects of a kind, and keeps the rows within the bound. The order of adding makes no difference."""

    count: int = 0
    with_condition: int = 0
    ready: int = 0
    rows: list[NamedObject] = field(default_factory=list)

    def add(self, rows: Iterable[NamedObject]) -> None:
        """Add some objects."""
        for row in rows:
            self.count += 1
            self.with_condition += bool(row.ready)
            self.ready += row.ready == "True"
            self.rows.append(row)
        self._trim()

    def add_tally(self, other: KindTally) -> None:
        """Add the objects of another namespace."""
        self.count += other.count
        self.with_condition += other.with_condition
        self.ready += other.ready
        self.rows += other.rows
        self._trim()

    def _trim(self) -> None:
        if len(self.rows) > MAX_ROWS:
            self.rows = nsmallest(MAX_ROWS, self.rows, key=_rank)

    def read_counts(self, origin: Origin) -> Reading[Counts]:
        """Return the counts of all objects."""
        return Reading((Counts(self.count, self.with_condition, self.ready),), origin)

    def list_rows(self) -> tuple[NamedObject, ...]:
        """Return the rows that are kept, by namespace and name."""
        return tuple(sorted(self.rows, key=attrgetter("namespace", "name", "cluster")))


def _rank(row: NamedObject) -> tuple[object, ...]:
    return _URGENCY[row.ready], row.namespace, row.name, row.cluster


def label(name: str) -> str:
    """Return a full name as messages have other kinds: `topics (kafka.strimzi.io)`."""
    resource, group = split_entry(name)
    return f"{resource} ({group})"


def match_kind(name: str, types: Iterable[tuple[str, str]]) -> str:
    """Return the Kind, among pairs of group and Kind, that a full name stands for; empty if there's none.

    This is for manifests, which lack the plural, if their CRD is missing. Only the endings of English plurals and
    dashes may differ, as in `meshes`, `redis` and `network-attachment-definitions`.
    """
    resource, wanted_group = split_entry(name)
    for group, kind in sorted(types):
        word = kind.lower()
        plurals = (plural(kind), f"{word}s", f"{word}es", word if word.endswith("s") else "")
        if group == wanted_group and resource.replace("-", "") in plurals:
            return kind
    return ""


def spell_types(types: Iterable[tuple[str, str]], definitions: Mapping[str, str]) -> Spellings:
    """Return the names of a source's custom kinds, from the Kind of each CRD, and pairs of group and Kind."""
    spellings = {name: (kind,) for name, kind in definitions.items()}
    defined = {(split_entry(name)[1], kind) for name, kind in definitions.items()}
    for group, kind in set(types) - defined:
        spellings.setdefault(f"{plural(kind)}.{group}", (kind,))
    return spellings


def list_warnings(entries: Iterable[str], named: Iterable[NamedKind], spellings: Spellings) -> Iterator[Problem]:
    """Yield a problem for each entry of the option that couldn't be read, with what to do."""
    by_name = {kind.name: kind for kind in named}
    for entry in dict.fromkeys(entries):
        if not is_full_name(entry):
            advice = _suggest(entry, spellings) or "To see the names: kubectl get crds"
            message = f"{entry} isn't the full name of a custom resource"
            yield Problem(Severity.ADVICE, message, remedy=advice, option="kinds", subject=entry)
            continue
        counts = by_name[entry].counts
        gap = counts.value if isinstance(counts.value, Missing) else counts.gap()
        if gap and (gap is counts.value or gap.cause == "forbidden"):
            advice = _advise(entry, gap, spellings)
            yield Problem(Severity.ADVICE, gap.missing, remedy=advice, option="kinds", subject=entry)


def _advise(name: str, gap: Missing, spellings: Spellings) -> str:
    if gap.cause == "forbidden":
        return f"In our chart, add {name} to the value 'kinds'. For any other role: kubefolio doctor --rbac"
    if gap.cause == "failed":
        return ""
    if name not in spellings and (suggestion := _suggest(name, spellings)):
        return suggestion
    if gap.cause == "not-dumped":
        return f"Add it to your kubectl command, as in: kubectl get crds,{name} -A -o json"
    if gap.cause == "not-recorded":
        return "If a collector saves it, add the kind to its value 'kinds'. Or save it again: kubefolio snapshot"
    return "To see the names: kubectl get crds" if gap.cause == "absent" else ""


def _suggest(entry: str, spellings: Spellings) -> str:
    """Return a question with the kinds that an entry may mean; empty if none is near."""
    word, group = split_entry(entry)
    names = sorted(filter(is_full_name, spellings))
    in_group = [name for name in names if split_entry(name)[1] in (group, drop_version(group))]
    called_so = [name for name in names if word in (name, split_entry(name)[0], *map(str.lower, spellings[name]))]
    near = [name for name in called_so if name in in_group] or called_so
    if not word:
        near = in_group
    if not near:
        # Names of one group are all alike, so only their resources are compared.
        by_resource = {split_entry(name)[0]: name for name in in_group or names}
        near = [by_resource[resource] for resource in get_close_matches(word, by_resource, 1, _SIMILARITY)]
    return f"Did you mean {' or '.join(near[:_MAX_SUGGESTED])}?" if near else ""
