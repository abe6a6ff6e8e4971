"""How applications were grouped, split and merged, which redaction must know before it replaces their names."""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.model.grouping.gathering import outline

Descent = tuple[tuple[str, str], tuple[str, str]]
"""Namespace and name of an application, and of the application that it took objects from."""


def record_groups(facts: FactSet) -> FactSet:
    """Return the facts with a record of which workloads the grouping rules put into which application."""
    cluster = attempt(lambda: outline(facts))
    return facts if isinstance(cluster, Missing) else replace(facts, groups=cluster.groups)


def list_places(facts: FactSet) -> Iterator[tuple[str, str]]:
    """Yield namespace and name of each application, before the renames and merges from `mkdocs.yml`."""
    for declared in seen(facts.declared_applications):
        if declared.is_application:
            yield declared.runs_in or declared.namespace, declared.name
    cluster = attempt(lambda: outline(facts))
    for draft in () if isinstance(cluster, Missing) else cluster.drafts:
        yield draft.namespace, draft.name


def list_lineage(facts: FactSet) -> Iterator[Descent]:
    """Yield each application with each application that it took objects from, by a split, a merge or a rename."""
    declarations = seen(facts.declared_applications)
    units = {f"{unit.kind}/{unit.name}": unit for unit in declarations}
    for declared in declarations:
        unit = units.get(declared.parent)
        own = (declared.runs_in or declared.namespace, declared.name)
        for name in declared.former_names:
            home = unit if unit and unit.name == name else declared
            yield own, (home.namespace, name)
            if home.runs_in:
                yield own, (home.runs_in, name)
    cluster = attempt(lambda: outline(facts))
    for draft in () if isinstance(cluster, Missing) else cluster.drafts:
        yield from (((draft.namespace, draft.name), place) for place in draft.former)
    for correction in facts.corrections:
        namespace, _ = correction.application
        yield from ((correction.application, place) for place in correction.merged)
        if correction.name:
            yield (namespace, correction.name), correction.application
