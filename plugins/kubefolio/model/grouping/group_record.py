"""Record which workloads were grouped into which application.

Grouping compares names, and redaction replaces them with aliases. So the public site reuses the recorded groups.
"""

from collections import defaultdict
from collections.abc import Iterable

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.members import Group, MemberKey
from kubefolio.model.ownership import Key


class GroupRecord:
    """The grouping decisions that a snapshot has stored, and the decisions that this build has used."""

    def __init__(self, facts: FactSet) -> None:
        self.used: list[Group] = []
        self.exists = facts.groups is not None
        self._by_member: dict[tuple[MemberKey, bool], Group] = {}
        for group in facts.groups or ():
            heading = replace(group, members=())
            for member in group.members:
                self._by_member[member, "stated" in group.bonds] = heading

    def has(self, key: Key) -> bool:
        """Return whether the snapshot records which application the grouping rules put an object in."""
        return (MemberKey(*key), False) in self._by_member

    def recall(self, keys: Iterable[Key], *, stated: bool = False) -> list[Group]:
        """Return the snapshot's groups for these objects: those made by the rules, or by `mkdocs.yml` if `stated`."""
        members = defaultdict[Group, list[MemberKey]](list)
        for key in keys:
            if heading := self._by_member.get((MemberKey(*key), stated)):
                members[heading].append(MemberKey(*key))
        return [replace(heading, members=tuple(keys)) for heading, keys in members.items()]

    def use(self, groups: Iterable[Group]) -> list[Group]:
        """Record and return the non-empty groups that form an application apart from their Argo CD or Flux object."""
        changing = [group for group in groups if group.members and not group.is_unit]
        self.used += changing
        return changing
