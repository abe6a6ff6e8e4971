"""Look up the names in the `dependencies` option, before redaction replaces them."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import product

from msgspec.structs import replace

from kubefolio.core.errors import SettingsError
from kubefolio.facts.base import Missing, Untrusted, attempt
from kubefolio.facts.dependencies import Edge, StatedDependencies
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.model.applications import Application, applications
from kubefolio.model.dependencies import Target, find_dependencies
from kubefolio.model.zones import has_only_git
from kubefolio.pipeline.callbacks import Fault, Warn
from kubefolio.pipeline.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.privacy.aliases import ALIAS

_Place = tuple[Untrusted, Untrusted]


def state_dependencies(
    facts: FactSet,
    stated: StatedDependencies,
    *,
    may_be_old: bool = False,
    warn: Warn | None = None,
    name_filter: NameFilter = NO_NAMES,
) -> FactSet:
    """Return the facts with the owner's edges. A public snapshot keeps those whose names have aliases.

    Raises:
        SettingsError: a name is ambiguous, or unknown although all applications were read. With `warn`, that entry is
            skipped instead.
    """
    bare = replace(facts, stated_edges=()) if facts.stated_edges else facts
    if not (stated.add or stated.remove):
        return bare
    known = attempt(lambda: applications(bare))
    if isinstance(known, Missing):
        return facts
    has_aliases = any(ALIAS.search(f"{application.namespace}/{application.name}") for application in known)
    is_complete = not (may_be_old or has_aliases or _lacks_applications(facts))
    users = _Names(known, name_filter, is_complete=is_complete)
    targets = _Names((*known, *find_dependencies(bare).targets), name_filter, is_complete=is_complete)

    edges = [edge for edge in facts.stated_edges if ALIAS.search("/".join((*edge.user, *edge.used)))]
    for action, user_name, used_name in _list_entries(stated):
        try:
            using = users.find(user_name, f"dependencies.{action}")
            used = targets.find(used_name, f"dependencies.{action}", user_name)
        except SettingsError as error:
            if warn is None:
                raise
            warn(Fault(f"{error} (the entry is skipped)"))
            continue
        edges += [Edge(*ends, is_removed=action == "remove") for ends in product(using, used)]
    return replace(facts, stated_edges=tuple(dict.fromkeys(edges)))


def _lacks_applications(facts: FactSet) -> bool:
    gap = find_gap(*pick(facts, (*APPLICATION_FIELDS, *WORKLOAD_FIELDS)), tolerate=NEWER_KINDS)
    return not has_only_git(facts) and gap is not None


def _list_entries(stated: StatedDependencies) -> Iterator[tuple[str, str, str]]:
    for action, entries in (("add", stated.add), ("remove", stated.remove)):
        for user, targets in entries.items():
            yield from ((action, user, used) for used in targets)


class _Names:
    """Applications by `name` and by `namespace/name`."""

    def __init__(self, targets: Iterable[Target], name_filter: NameFilter, *, is_complete: bool) -> None:
        self._name_filter = name_filter
        self._is_complete = is_complete
        self._places = defaultdict[str, set[_Place]](set)
        self._successors = defaultdict[str, set[_Place]](set)
        for target in targets:
            place = (Untrusted(target.namespace), Untrusted(target.name))
            self._places[target.name].add(place)
            self._places["/".join(place)].add(place)
            former = target.former if isinstance(target, Application) else ()
            for namespace, name in (*former, (target.namespace, target.short_name)):
                self._successors[name].add(place)
                self._successors[f"{namespace}/{name}"].add(place)

    def find(self, name: str, option: str, key: str = "") -> list[_Place]:
        """Return namespace and name: of each successor for a former name, of none if it may be one that's unseen."""
        places = sorted(self._places.get(name, ()))
        found = places or sorted(self._successors.get(name, ()))
        if len(places) > 1 or (not found and self._is_complete):
            known = set[_Place]().union(*self._places.values())
            problem = self._name_filter.explain_places(name, places, known)
            raise SettingsError(f"{self._name_filter.locate(option, key)}: {problem}")
        return found
