"""An application's own uptime, from the probes of its hosts."""

from __future__ import annotations

from dataclasses import replace

from kubefolio.core.language import tr
from kubefolio.facts.base import Missing
from kubefolio.measures.base import take
from kubefolio.model.applications import Application
from kubefolio.rendering.pages.base import World

DAYS = 30


def describe_uptime(world: World, application: Application) -> str:
    """Return a sentence about its last days; empty unless a probe watches a host that's only this application's."""
    of_all = world.measured.get(f"probes.availability.{DAYS}d")
    per_application = of_all.measure.per_application if of_all else None
    if not (of_all and per_application):
        return ""
    taken = take(replace(of_all.measure, compute=lambda facts: per_application(facts, application)), world.facts)
    if isinstance(taken.value, Missing):
        return ""
    if taken.qualifier:
        return tr("Up {share}.", share=taken.text)
    if taken.note:
        return tr("Up {share} of the time observed in the last {days} days.", share=taken.text, days=DAYS)
    return tr("Up {share} of the last {days} days.", share=taken.text, days=DAYS)
