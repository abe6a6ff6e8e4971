"""Look up the applications that an option names, in the facts of one cluster."""

from collections.abc import Container, Sequence

from kubefolio.collect.stated.name_filter import NameFilter
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Target
from kubefolio.model.lookup import find_named, index_by_name, list_readings
from kubefolio.model.zones import has_only_git
from kubefolio.support.errors import SettingsError


def has_real_names(facts: FactSet) -> bool:
    """Return whether facts have every application under its real name, so that any other name is wrong."""
    if facts.edition == "public" and not facts.example:
        return False
    if has_only_git(facts):
        return not isinstance(facts.declared_applications.value, Missing)
    readings = pick(facts, (*APPLICATION_FIELDS, *WORKLOAD_FIELDS))
    if any(reading.origin.failure for reading in readings):  # older data stands in for it
        return False
    return find_gap(*readings, tolerate=(*NEWER_KINDS, "not-dumped")) is None  # every build of a dump sees the same


class StatedNames:
    """Finds applications by the spellings of `model.lookup`. Options can't tell apart those with the same place."""

    def __init__(
        self,
        known: Sequence[Application],
        ignored: Container[str],
        name_filter: NameFilter,
        clusters: Sequence[str],
        *,
        is_complete: bool,
    ) -> None:
        """Take the applications of the first of `clusters`. Unless they're complete, no name is called unknown.

        Neither is a spelling in `ignored`, of an application that Argo CD or Flux ignores.
        """
        self._ignored = ignored
        self._index: dict[str, list[Target]] = {name: list(meant) for name, meant in index_by_name(known).items()}
        self._name_filter = name_filter
        self._cluster, *self._other_clusters = clusters or [""]
        self._is_complete = is_complete

    def add(self, target: Target, name: str) -> None:
        """Let later entries find `target` as `name` or NAMESPACE/NAME, as after a rename.

        It replaces targets for which that's only a former or a short name. Those that really have the name stay.
        """
        for spelling in (name, f"{target.namespace}/{name}"):
            namesakes = [other for other in self._index.get(spelling, ()) if other.name == name]
            self._index[spelling] = [*namesakes, target]

    def find(self, written: str, *, allows_successors: bool = False) -> list[Target]:
        """Return what a name in an option means; nothing if it may be in another cluster, or among what wasn't read.

        Raises:
            SettingsError: the name is unknown, or it's ambiguous. With `allows_successors`, a former name isn't.
        """
        by_place: dict[tuple[str, str], Target] = {}
        for target in find_named(self._index, written, self._cluster):
            by_place.setdefault((target.namespace, target.name), target)
        meant = list(by_place.values())
        prefix, _, name = written.rpartition("/")  # the prefix may have a cluster, a namespace, or both
        is_elsewhere = prefix.partition("/")[0] in self._other_clusters
        is_ignored = any(spelling in self._ignored for spelling in list_readings(written, self._cluster))
        if not meant and self._is_complete and not (is_elsewhere or is_ignored):
            where = f"in the cluster {self._cluster}: " if self._cluster else ""
            raise SettingsError(where + self._name_filter.explain_unknown_application(written, self._index).text)
        # An application that became several leaves its former name to all of them, its successors.
        is_former = all(isinstance(each, Application) and name in each.former_names for each in meant)
        if len(meant) > 1 and not (allows_successors and is_former):
            raise SettingsError(self._name_filter.explain_namesakes(written, map("/".join, by_place)))
        return meant
