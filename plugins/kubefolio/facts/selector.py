"""Label selectors."""

import re
from collections.abc import Iterable, Iterator, Mapping

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.editions import Name, Public

TERM = re.compile(r"(?:[^,(]|\([^)]*\))+")
SET_TERM = re.compile(r"(\S+)\s+(in|notin)\s*\(([^)]*)\)")
EQUAL_TERM = re.compile(r"([^=!]*)(!=|==?|)(.*)", re.DOTALL)


class Requirement(msgspec.Struct, frozen=True):
    """An entry of a selector's `matchExpressions`."""

    key: Name[Untrusted]
    operator: Public[Untrusted]
    values: Name[tuple[Untrusted, ...]]

    def holds(self, labels: Mapping[Untrusted, Untrusted]) -> bool:
        match self.operator:
            case "In":
                return labels.get(self.key) in self.values
            case "NotIn":
                return labels.get(self.key) not in self.values
            case "Exists":
                return self.key in labels
            case "DoesNotExist":
                return self.key not in labels
            case _:
                return False


class Selector(msgspec.Struct, frozen=True):
    match_labels: Name[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    expressions: Public[tuple[Requirement, ...]] = ()

    @property
    def selects_all(self) -> bool:
        return not self.match_labels and not self.expressions

    def selects(self, labels: Mapping[Untrusted, Untrusted]) -> bool:
        for key, value in self.match_labels:
            if labels.get(key) != value:
                return False
        return not self.expressions or all(requirement.holds(labels) for requirement in self.expressions)


class SelectorIndex[T]:
    """Finds the objects whose selectors match some labels, without trying every selector of the namespace.

    Each selector is stored under the least used label or key that it requires. One that requires none is always tried.
    """

    def __init__(self, entries: Iterable[tuple[str, Selector, T]]) -> None:
        """Index objects, each given after the namespace in which it selects and its selector."""
        self._entries = list(entries)
        self._positions: dict[str, dict[object, tuple[int, ...]]] = {}
        for position, (namespace, selector, _) in enumerate(self._entries):
            by_label = self._positions.setdefault(namespace, {})
            for label in _choose_labels(selector, by_label):
                by_label[label] = (*by_label.get(label, ()), position)

    def find(self, labels: Iterable[tuple[Untrusted, Untrusted]], *namespaces: str) -> Iterator[T]:
        """Yield the objects that select these labels, for each namespace in the order in which they were given."""
        values = dict(labels)
        for by_label in filter(None, map(self._positions.get, namespaces)):
            shared = by_label.keys() & {None, *values, *values.items()}
            for position in sorted({position for label in shared for position in by_label[label]}):
                _, selector, owner = self._entries[position]
                if selector.selects(values):
                    yield owner


def _choose_labels(selector: Selector, used: Mapping[object, tuple[int, ...]]) -> list[object]:
    """Return the least used labels or keys of which a selector requires one; only None if it requires nothing."""
    choices: list[list[object]] = [[label] for label in selector.match_labels]
    for requirement in selector.expressions:
        if requirement.operator == "In":
            choices.append([(requirement.key, value) for value in requirement.values])
        elif requirement.operator == "Exists":
            choices.append([requirement.key])
    return min(choices, key=lambda labels: sum(len(used.get(label, ())) for label in labels), default=[None])


def parse_selector(text: str) -> Selector:
    """Return the selector of a text such as `a, !b, c=d, e in (f, g)`."""
    terms = filter(None, map(str.strip, TERM.findall(text)))
    return Selector(expressions=tuple(map(_parse_term, terms)))


def _parse_term(term: str) -> Requirement:
    if term.startswith("!"):
        return require(term[1:], "DoesNotExist")
    if match := SET_TERM.match(term):
        return require(match[1], "In" if match[2] == "in" else "NotIn", *match[3].split(","))
    match = EQUAL_TERM.match(term)
    if match and match[2]:
        return require(match[1], "NotIn" if match[2] == "!=" else "In", match[3])
    return require(term, "Exists")


def require(key: str, operator: str, *values: str) -> Requirement:
    """Return a requirement, without spaces around its texts."""
    return Requirement(Untrusted(key.strip()), Untrusted(operator), tuple(Untrusted(value.strip()) for value in values))
