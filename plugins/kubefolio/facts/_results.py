"""Tell `once` a result that is known without computing it."""

from collections.abc import Callable

from kubefolio.facts.factset import FactSet


def mark_as_done(step: Callable[[FactSet], FactSet], facts: FactSet) -> None:
    """Let a step with `@once` return these facts unchanged: they came out of that step."""
    facts.__dict__[f"{step.__module__}.{step.__qualname__}"] = facts, {}
