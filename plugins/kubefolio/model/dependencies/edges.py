"""The types of what uses what."""

from dataclasses import dataclass
from typing import Literal, TypeAlias, get_args

from kubefolio.facts.dependencies import Rule
from kubefolio.model.applications import Application

Kind = Literal["database", "cache", "sign-in", "application", "storage", "gateway"]
KINDS: tuple[Kind, ...] = get_args(Kind)
Reason: TypeAlias = Rule | Literal["volume", "tunnel", "repository", "stated"]
Source = Literal["cluster", "git", "owner"]


@dataclass(frozen=True)
class Resource:
    """Something that's used and belongs to no known application: a storage class, a Gateway or a database."""

    namespace: str
    name: str


Target: TypeAlias = Application | Resource


@dataclass(frozen=True)
class Dependency:
    """An application is configured to use something. It may well run without it."""

    user: Application
    used: Target
    kind: Kind
    reason: Reason
    sources: tuple[Source, ...]


def software_id(target: Target) -> str:
    """Return its ID in the software catalogue; empty if it has none."""
    return target.software.id if isinstance(target, Application) and target.software else ""


def is_telemetry(edge: Dependency) -> bool:
    """Return whether an application only sends logs, metrics or traces, and so works without the receiver."""
    if edge.kind != "application" or edge.reason == "stated":
        return False
    return _is_observability(edge.used) and not _is_observability(edge.user)


def _is_observability(target: Target) -> bool:
    return isinstance(target, Application) and target.software is not None and target.software.group == "observability"
