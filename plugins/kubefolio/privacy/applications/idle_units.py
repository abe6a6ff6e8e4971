"""Record which units run nothing and whom they serve, since public facts don't say which Secrets a workload uses."""

from msgspec.structs import replace

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.idle import IdleUnit
from kubefolio.model.applications import list_idle_units, may_join
from kubefolio.privacy.names import Names


def record_idle_units(facts: FactSet, names: Names) -> tuple[IdleUnit, ...]:
    """Return the units that run nothing, without the ties that would give away something private."""
    units = facts.idle_units if facts.edition == "public" else attempt(lambda: list_idle_units(facts))
    recorded = []
    for unit in () if isinstance(units, Missing) else units:
        served = unit.serves
        if served is None:
            recorded.append(unit)
            continue
        place = (names.show(unit.namespace), names.show(unit.name))
        served_place = (names.show(served.namespace), names.show(served.name))
        recorded.append(unit if may_join(place, served_place) else replace(unit, serves=None))
    return tuple(recorded)
