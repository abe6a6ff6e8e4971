"""Label selectors."""

import re
from collections.abc import Mapping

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
        return all(labels.get(key) == value for key, value in self.match_labels) and all(
            requirement.holds(labels) for requirement in self.expressions
        )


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
