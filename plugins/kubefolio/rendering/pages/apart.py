"""Words for what isn't counted as an application: the units that run nothing, and failing workloads outside of any."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application, list_apart, list_exposed_apart
from kubefolio.model.exposure import is_only_entrance
from kubefolio.rendering.pages.other_workloads import describe_other_failures
from kubefolio.rendering.pages.parts import name_first
from kubefolio.support.language import tr, trn

_MAX_NAMED = 3


def describe_apart(facts: FactSet) -> list[str]:
    """Return sentences on the exposure and the failures that a count of applications leaves out; none if all is quiet.

    Hidden units are counted, but not named.
    """
    sentences = []
    exposed = [unit for unit in list_exposed_apart(facts) if not is_only_entrance(unit.ways)]
    if public := [unit for unit in exposed if unit.zone == "internet"]:
        sentences.append(
            trn(
                "The internet also reaches {names}, which has no workloads here.",
                "The internet also reaches {names}, which have no workloads here.",
                len(public),
                names=_name(public),
            )
        )
    folders = [unit for unit in list_apart(facts) if unit.health in ("Degraded", "Missing")]
    if failing := [*_list_workloads(facts), *_list_names(folders)]:
        sentences.append(tr("Failing, but not counted as an application: {names}.", names=", ".join(failing)))
    return sentences


def _list_workloads(facts: FactSet) -> Iterator[str]:
    failures = describe_other_failures(facts)
    if failures.named:
        yield name_first([workload.name for workload in failures.named], _MAX_NAMED)
    if failures.unnamed:
        yield trn("{count} unnamed workload", "{count} unnamed workloads", failures.unnamed)


def _name(units: Sequence[Application]) -> str:
    return ", ".join(_list_names(units))


def _list_names(units: Sequence[Application]) -> Iterator[str]:
    names = sorted(unit.short_name for unit in units if not unit.is_hidden)
    if names:
        yield name_first(names, _MAX_NAMED)
    if hidden := len(units) - len(names):
        yield trn("{count} unnamed folder", "{count} unnamed folders", hidden)
