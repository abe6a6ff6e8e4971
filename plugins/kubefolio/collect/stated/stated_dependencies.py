"""Look up the names in the `dependencies` option, before redaction replaces them."""

from collections.abc import Iterator, Sequence
from itertools import product

from msgspec.structs import replace

from kubefolio.collect.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.collect.stated.stated_names import StatedNames, has_real_names
from kubefolio.facts.base import Missing, Untrusted, attempt
from kubefolio.facts.dependencies import Edge, StatedDependencies
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application, list_with_apart
from kubefolio.model.dependencies import find_dependencies
from kubefolio.model.ignored import index_ignored
from kubefolio.privacy.aliases import ALIAS
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem, ReportProblems, Severity

_Place = tuple[Untrusted, Untrusted]


def state_dependencies(
    facts: FactSet,
    stated: StatedDependencies,
    *,
    may_be_old: bool = False,
    report: ReportProblems | None = None,
    name_filter: NameFilter = NO_NAMES,
    clusters: Sequence[str] = (),
) -> FactSet:
    """Return the facts with the edges that the `dependencies` option adds or removes.

    A public snapshot keeps its saved edges whose names have aliases, since the real names can't be looked up in it.
    With `may_be_old`, an unknown name is no mistake: the application may be newer than the facts.

    Raises:
        SettingsError: a name is ambiguous, or unknown although all applications were read. With `report`, that entry is
            skipped instead.
    """
    bare = replace(facts, stated_edges=()) if facts.stated_edges else facts
    if not (stated.add or stated.remove):
        return bare
    known = attempt(lambda: list_with_apart(bare))
    if isinstance(known, Missing):
        return facts
    is_complete = has_real_names(facts) and not may_be_old
    ignored = index_ignored(facts)
    users = StatedNames(known, ignored, name_filter, clusters, is_complete=is_complete)
    own_cluster = clusters[:1]  # no edge leaves its cluster
    targets = StatedNames(known, ignored, name_filter, own_cluster, is_complete=is_complete)
    for target in find_dependencies(bare).targets:
        if not isinstance(target, Application):
            targets.add(target, target.name)

    def find(names: StatedNames, written: str, option: str, key: str = "") -> list[_Place]:
        """Return the namespace and name of all that `written` means. An error says where in the option it is."""
        try:
            meant = names.find(written, allows_successors=True)
        except SettingsError as error:
            raise SettingsError(f"{name_filter.locate(option, key)}: {error}") from error
        return sorted((Untrusted(each.namespace), Untrusted(each.name)) for each in meant)

    edges = [edge for edge in facts.stated_edges if ALIAS.search("/".join((*edge.user, *edge.used)))]
    for action, user_name, used_name in _list_entries(stated):
        try:
            using = find(users, user_name, f"dependencies.{action}")
            used = find(targets, used_name, f"dependencies.{action}", user_name) if using else []
        except SettingsError as error:
            if report is None:
                raise
            report([Problem(Severity.UPKEEP, f"{error} (the entry is skipped)")])
            continue
        edges += [Edge(*ends, is_removed=action == "remove") for ends in product(using, used)]
    return replace(facts, stated_edges=tuple(dict.fromkeys(edges)))


def _list_entries(stated: StatedDependencies) -> Iterator[tuple[str, str, str]]:
    """Yield each stated edge as its action (`add` or `remove`), the application, and what it uses."""
    for action, entries in (("add", stated.add), ("remove", stated.remove)):
        for user, targets in entries.items():
            yield from ((action, user, used) for used in targets)
