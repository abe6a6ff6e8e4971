"""The two ways in which manifests write a label selector."""

import re

from kubefolio.facts.base import Untrusted
from kubefolio.facts.selector import Requirement, Selector
from kubefolio.sources.gitops.repository import Body, mapping, mappings, string, strings

TERM = re.compile(r"(?:[^,(]|\([^)]*\))+")
SET_TERM = re.compile(r"(\S+)\s+(in|notin)\s*\(([^)]*)\)")
EQUAL_TERM = re.compile(r"([^=!]*)(!=|==?|)(.*)", re.DOTALL)


def read_labels(labels: Body) -> dict[Untrusted, Untrusted]:
    """Return labels as texts, also those that YAML takes for a number or a boolean."""
    return {Untrusted(key): Untrusted(string(value)) for key, value in labels.items()}


def read_selector(selector: Body) -> Selector:
    """Return the selector of a mapping with `matchLabels` and `matchExpressions`."""
    labels = read_labels(mapping(selector.get("matchLabels")))
    requirements = (
        _require(string(item.get("key")), string(item.get("operator")), *strings(item.get("values")))
        for item in mappings(selector.get("matchExpressions"))
    )
    return Selector(tuple(labels.items()), tuple(requirements))


def parse_selector(text: str) -> Selector:
    """Return the selector of a text such as `a, !b, c=d, e in (f, g)`."""
    terms = filter(None, map(str.strip, TERM.findall(text)))
    return Selector(expressions=tuple(map(_parse_term, terms)))


def _parse_term(term: str) -> Requirement:
    if term.startswith("!"):
        return _require(term[1:], "DoesNotExist")
    if match := SET_TERM.match(term):
        return _require(match[1], "In" if match[2] == "in" else "NotIn", *match[3].split(","))
    match = EQUAL_TERM.match(term)
    if match and match[2]:
        return _require(match[1], "NotIn" if match[2] == "!=" else "In", match[3])
    return _require(term, "Exists")


def _require(key: str, operator: str, *values: str) -> Requirement:
    return Requirement(Untrusted(key.strip()), Untrusted(operator), tuple(Untrusted(value.strip()) for value in values))
