"""Released ways to ask whether everything was read."""

from collections.abc import Iterable

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap


def find_unread(facts: FactSet, fields: Iterable[str]) -> dict[str, Missing]:
    """Return those fields that may hide facts, with the reasons. A kind that isn't installed hides nothing."""
    unread = {}
    for field in fields:
        if reason := find_gap(getattr(facts, field)):
            unread[field] = reason
    return unread
