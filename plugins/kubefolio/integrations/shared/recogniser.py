"""Recognise objects by their names in a way that gives both editions the same answer."""

from collections.abc import Callable, Iterable

from msgspec.structs import astuple

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.recognised import Role

_Key = tuple[str, str, str]
"""Kind, namespace and name."""


class Recogniser:
    """Finds the objects that have a role. `model.roles` lists each one, and records its answer before redaction."""

    def __init__(self, role: Role, find: Callable[[FactSet], Iterable[_Key]]) -> None:
        def recall(facts: FactSet) -> frozenset[_Key]:
            recorded = [holders.objects for holders in facts.roles if holders.role == role]
            if not recorded:
                return frozenset(find(facts))
            return frozenset().union(*(map(astuple, objects) for objects in recorded))

        recall.__qualname__ += f".{role}"  # its key in the cache
        self.role = role
        self.find = once(recall)
