"""Redactors with a test key."""

from __future__ import annotations

from functools import cache

from kubefolio.facts.factset import FactSet
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.redact import Redactor
from tests.scenarios import BUILDERS, scenario

KEY = b"a key for the tests, and for them alone"


def redactor(*shown: FactSet, listed: tuple[str, ...] = (), **made: object) -> Redactor:
    """Return a redactor for these facts."""
    return Redactor(Decisions(**made), KEY, shown, listed)  # type: ignore[arg-type]  # options by name


def public(facts: FactSet, listed: tuple[str, ...] = (), **made: object) -> FactSet:
    """Return the public edition of facts."""
    return redactor(facts, listed=listed, **made).redact(facts)


@cache
def edition(name: str) -> FactSet:
    """Return the public edition of a scenario's facts, redacted once."""
    return public(scenario(name))


@cache
def second_edition(name: str) -> FactSet:
    """Return the same from facts that are built anew, to see whether the result depends on more than the facts."""
    return public(BUILDERS[name]())
