"""The types of the dependency graph: an edge, its kind, its reason and its target."""

from collections.abc import Container
from typing import Literal, get_args

from kubefolio.facts.dependencies import Rule
from kubefolio.facts.factset import FactSet
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.applications import Application, applications
from kubefolio.model.ownership import Key
from kubefolio.support.frozen import frozen

Kind = Literal["database", "cache", "sign-in", "application", "storage", "gateway"]
KINDS: tuple[Kind, ...] = get_args(Kind)
type Reason = Rule | Literal["volume", "tunnel", "repository", "stated"]
Source = Literal["cluster", "git", "owner"]


@frozen
class Resource:
    """A storage class, Gateway or database that an application uses, and that belongs to no known application."""

    namespace: str
    name: str

    @property
    def short_name(self) -> str:
        """Return what pages call the resource. Only the names of applications are shortened."""
        return self.name


type Target = Application | Resource


@frozen
class Dependency:
    """An edge of the graph: the application `user` is configured to use `used`, but may well run without it."""

    user: Application
    used: Target
    kind: Kind
    reason: Reason
    sources: tuple[Source, ...]


def software_id(target: Target) -> str:
    """Return the ID of a target's software in the software catalogue, such as `postgresql`; empty if it has none."""
    return target.software.id if isinstance(target, Application) and target.software else ""


def is_telemetry(edge: Dependency, observers: Container[Key] = ()) -> bool:
    """Return whether a dependency only carries logs, metrics or traces, as from a shop to Loki, so isn't vital."""
    if edge.kind != "application" or edge.reason == "stated":
        return False
    return _is_observability(edge.used, observers) and not _is_observability(edge.user, observers)


def _is_observability(target: Target, observers: Container[Key] = ()) -> bool:
    if isinstance(target, Application) and target.software:
        return target.software.group == "observability"
    return ("Application", target.namespace, target.name) in observers


def _list_observers(facts: FactSet) -> list[Key]:
    return [("Application", each.namespace, each.name) for each in filter(_is_observability, applications(facts))]


OBSERVERS = Recogniser("monitoring", _list_observers)
RECOGNISERS = (OBSERVERS,)
