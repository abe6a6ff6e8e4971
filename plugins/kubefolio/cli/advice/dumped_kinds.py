"""Name the kinds that a dump needs beside those that it has, because they show whether those have any effect."""

from collections.abc import Iterator

from kubefolio.cli.terminal.output import ResultLine
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations import KINDS

_PROMETHEUS_FIELDS = ("prometheuses", "prometheus_agents")


def advise_dumping(facts: FactSet, area: str) -> Iterator[ResultLine]:
    """Yield what to add to a dump that has Flux's objects without their sources, or monitors without a Prometheus."""
    units = seen(facts.flux_kustomizations, facts.flux_helm_releases)
    used = {unit.source_object.kind for unit in units if unit.source_object}
    sources = [kind.field for kind in KINDS if kind.name in used and kind.field.startswith("flux_")]
    yield from _advise(facts, sources, "it isn't known whether Flux fetches its sources", area)
    has_monitors = seen(facts.service_monitors, facts.pod_monitors)
    if has_monitors and not seen(facts.prometheuses, facts.prometheus_agents):
        yield from _advise(facts, list(_PROMETHEUS_FIELDS), "it isn't known whether your monitors are used", area)


def _advise(facts: FactSet, fields: list[str], doubt: str, area: str) -> Iterator[ResultLine]:
    names = []
    for kind in KINDS:
        reading = getattr(facts, kind.field)
        if kind.field in fields and (reading.is_left_out or reading.value == ()):
            names.append(f"{kind.resource}.{kind.groups[0]}")
    if names:
        yield ResultLine("warning", f"{doubt}.\nAdd {','.join(names)} to your kubectl get command", area)
