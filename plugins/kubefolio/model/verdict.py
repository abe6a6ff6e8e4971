"""A verdict is shown by evidence, stated by the owner, or not known.

A negative one, such as "no backup", needs a complete look: `facts.gaps.find_gap` says what stands in its way.
"""

from dataclasses import dataclass
from typing import Generic, TypeAlias, TypeVar

from kubefolio.facts.base import Missing
from kubefolio.integrations._shared.evidence import Reference

T_co = TypeVar("T_co", covariant=True)


@dataclass(frozen=True)
class Shown(Generic[T_co]):
    """A value with the objects that show it; with none if a complete look found nothing."""

    value: T_co
    evidence: tuple[Reference, ...]


@dataclass(frozen=True)
class Stated(Generic[T_co]):
    """A value on the owner's word."""

    value: T_co
    setting: str
    """The line of configuration that states it."""


@dataclass(frozen=True)
class NotKnown:
    """Why there's no verdict. It has no `value`, so that no caller can overlook it."""

    reason: Missing
    setting: str = ""
    """The line of configuration that would settle it; empty if none does."""


Verdict: TypeAlias = Shown[T_co] | Stated[T_co] | NotKnown
