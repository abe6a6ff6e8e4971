"""An application's own uptime, from the probes of its hosts."""

from __future__ import annotations

from kubefolio.facts.base import Missing
from kubefolio.measures.availability.beginning import find_creation
from kubefolio.measures.availability.objective import measure_hosts
from kubefolio.model.applications import Application
from kubefolio.model.hosts import list_own_hosts
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.language import tr

DAYS = 30


def describe_uptime(page_data: PageData, application: Application) -> str:
    """Return a sentence about its last days; empty unless a probe watches a host that's only this application's."""
    hosts = list_own_hosts(page_data.facts, application)
    services = next((objective for objective in page_data.site.catalogue.objectives if objective.id == "probes"), None)
    if not hosts or services is None:
        return ""
    taken = measure_hosts(page_data.facts, services, hosts, DAYS, application.namespace, find_creation(application))
    if isinstance(taken.value, Missing):
        return ""
    if taken.qualifier:
        return tr("Up {share}.", share=taken.text)
    if taken.note:
        return tr("Up {share} of the time observed in the last {days} days.", share=taken.text, days=DAYS)
    return tr("Up {share} of the last {days} days.", share=taken.text, days=DAYS)
