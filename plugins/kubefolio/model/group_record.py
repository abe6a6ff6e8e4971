"""Keep what the rules of grouping decide. The public edition repeats that, since its aliases say nothing."""

from collections import defaultdict
from collections.abc import Iterable

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.members import Group, MemberKey
from kubefolio.model.ownership import Key


class GroupRecord:
    """The groups that came with the facts, and those that were used."""

    def __init__(self, facts: FactSet) -> None:
        self.used: list[Group] = []
        self.exists = facts.groups is not None
        self._by_member: dict[tuple[MemberKey, bool], Group] = {}
        for group in facts.groups or ():
            heading = replace(group, members=())
            for member in group.members:
                self._by_member[member, "stated" in group.bonds] = heading

    def has(self, key: Key) -> bool:
        """Return whether the rules' decision on an object came with the facts."""
        return (MemberKey(*key), False) in self._by_member

    def recall(self, keys: Iterable[Key], *, stated: bool = False) -> list[Group]:
        """Return the recorded groups of these objects: those of the rules, or those that the owner split off."""
        members = defaultdict[Group, list[MemberKey]](list)
        for key in keys:
            if heading := self._by_member.get((MemberKey(*key), stated)):
                members[heading].append(MemberKey(*key))
        return [replace(heading, members=tuple(keys)) for heading, keys in members.items()]

    def use(self, groups: Iterable[Group]) -> list[Group]:
        """Note and return the groups that change something: not one that stays with its unit."""
        changing = [group for group in groups if group.members and not group.is_unit]
        self.used += changing
        return changing
