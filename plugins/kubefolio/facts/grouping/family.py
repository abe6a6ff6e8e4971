"""Members that are known to belong together, while the rules look for more."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property

from kubefolio.facts.grouping.members import Bond, Group, Member, is_telling
from kubefolio.facts.kinship import COMPANIONS, is_component, is_similar_name, is_store
from kubefolio.facts.software import Software, find_known

_TASKS = ("CronJob", "Job")


@dataclass(frozen=True, eq=False)
class Family:
    """Members that belong together. The first is the one that the others serve."""

    name: str
    members: tuple[Member, ...]
    bonds: frozenset[Bond] = frozenset()

    @property
    def head(self) -> Member:
        """The member that the others serve."""
        return self.members[0]

    @cached_property
    def software(self) -> Software | None:
        """What it runs, if that's known by its name or its first image."""
        return find_known(self.name, self.head.images[:1])

    @cached_property
    def hosts(self) -> frozenset[str]:
        """The hosts that lead to it."""
        return frozenset[str]().union(*(member.hosts for member in self.members))

    @cached_property
    def is_store(self) -> bool:
        """Whether it's a database or a cache."""
        return self.head.is_store or is_store(self.name)

    @cached_property
    def is_auxiliary(self) -> bool:
        """Whether it's of a kind that serves something else: a store, a job, or a part like `worker`."""
        if self.is_store:
            return True
        if self.head.is_application:
            return False
        if self.head.key.kind in _TASKS:
            return find_known(self.name) is None
        return is_component(self.name)

    @property
    def product(self) -> str:
        """The product that people use it as. Rows of the catalogue with the same first word are one product."""
        if self.software and self.software.group == "people":
            return self.software.id.partition("-")[0]
        return ""

    def as_group(self) -> Group:
        """Return it as a result."""
        keys = sorted(member.key for member in self.members if not member.is_application)
        joins = self.head.key if self.head.is_application else None
        return Group(self.name, self.head.key.namespace, tuple(keys), tuple(sorted(self.bonds)), joins)


def list_mains(families: Iterable[Family]) -> list[Family]:
    """Return the families that aren't auxiliary."""
    return [family for family in families if not family.is_auxiliary]


def unite(families: Sequence[Family], name: str, bond: Bond) -> list[Family]:
    """Return these families as one, as far as they can be. `name` is that of what they share."""
    applications = [family for family in families if family.head.is_application]
    loose = [family for family in families if not family.head.is_application]
    if len(families) == 1 or not loose:
        return list(families)
    if host := _choose_host(applications, loose, name):
        applications.remove(host)
        return [*applications, _combine([host, *loose], host.name, bond)]
    mains = list_mains(loose)
    if len(loose) == 1 or (list_mains(applications) and not mains):
        return list(families)
    helpers = {family for family in loose if family.is_store or family.name in COMPANIONS - {name}}
    loose.sort(key=lambda family: (family in helpers, *_rank(family, name)))
    keeps_name = bond not in ("name", "label") and mains == loose[:1] and is_telling(mains[0].name)
    if keeps_name and not mains[0].name.startswith(f"{name}-"):
        name = mains[0].name
    return [*applications, _combine(loose, name, bond)]


def _rank(family: Family, name: str) -> tuple[bool, bool, bool]:
    """Sort first what the others serve: what has their shared name, else what is simply called `app`."""
    is_the_app = family.name == "app"
    return family.is_auxiliary and not is_the_app, not is_similar_name(family.name, name), not is_the_app


def _choose_host(applications: Sequence[Family], loose: Sequence[Family], name: str) -> Family | None:
    """Return the application that loose families join. A database's release takes only its jobs."""
    are_tasks = all(family.head.key.kind in _TASKS for family in loose)
    candidates = [family for family in applications if are_tasks or not family.is_store]
    for candidate in candidates:
        if candidate.name == name:
            return candidate
    if len(candidates) != 1 or any(family.name == name for family in list_mains(loose)):
        return None
    return candidates[0] if is_similar_name(candidates[0].name, name) or not list_mains(loose) else None


def _combine(families: Sequence[Family], name: str, bond: Bond) -> Family:
    members: list[Member] = []
    bonds = {bond}
    for family in families:
        members += family.members
        bonds |= family.bonds
    return Family(name, tuple(members), frozenset(bonds))
