"""What only the private site says of an application: its addresses, its storage classes, and when its CronJobs ran."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.network import Service
from kubefolio.facts.workloads import Workload
from kubefolio.model.applications import Application
from kubefolio.model.reference.services import list_assigned
from kubefolio.model.status.last_run import Outcome, find_last_run
from kubefolio.rendering.components.encode import format_day
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import Detail, name_first
from kubefolio.support.language import mark, tr

MAX_ADDRESSES = 6
"""Of one Service. That of k3s has the address of every node."""
_RUNS: Mapping[Outcome, str] = {
    "succeeded": mark("Succeeded on {time}"),
    "failed": mark("Failed on {time}"),
    "running": mark("Running since {time}"),
    "scheduled": mark("Scheduled on {time}"),
    "never": mark("Hasn't run yet"),
    "unknown": mark("Not known"),
}


def list_whereabouts(page_data: PageData, application: Application) -> Iterator[Detail]:
    """Yield whether its controller undoes a change by hand, and the last run of each of its CronJobs."""
    if not (page_data.site.is_private and application.is_local):
        return
    if application.gitops:
        yield Detail(tr("Self-heal"), _word_self_heal(application.gitops))
    for cron_job in _list_cron_jobs(application):
        yield Detail(f"CronJob {cron_job.name}", _word_last_run(page_data, cron_job))


def _word_self_heal(gitops: GitopsApplication) -> str:
    if not (gitops.automated and gitops.self_heal):
        return tr("Off: a change by hand stays until the next sync")
    if gitops.ignores_fields is False:
        return tr("On: it undoes scaling by hand if Git sets the replicas")
    return tr("On, but it may be set to ignore the replicas")


def describe_last_run(page_data: PageData, application: Application) -> Iterator[Detail]:
    """Yield the last run as a key fact, if the application is one CronJob."""
    if page_data.site.is_private and len(application.workloads) == 1:
        for cron_job in _list_cron_jobs(application):
            yield Detail(tr("Last run"), _word_last_run(page_data, cron_job))


def _list_cron_jobs(application: Application) -> list[Workload]:
    return [workload for workload in application.workloads if workload.kind == "CronJob"]


def _word_last_run(page_data: PageData, cron_job: Workload) -> str:
    def say(time: datetime | None) -> str:
        return format_day(time, page_data.observed_at, clock=True) if time else ""

    run = find_last_run(cron_job, page_data.facts)
    words = tr(_RUNS[run.outcome], time=say(run.at))
    return tr("{run}; last success on {time}", run=words, time=say(run.last_success)) if run.last_success else words


def has_own_address(service: Service) -> bool:
    """Return whether a Service has a load balancer or `externalIPs`."""
    return service.type == "LoadBalancer" or bool(service.assigned_addresses)


def list_addresses(page_data: PageData, application: Application) -> list[str]:
    """Return the addresses of an application's own Services, on the private site."""
    if not (page_data.site.is_private and application.is_local):
        return []
    services = filter(has_own_address, application.services)
    return sorted({address for service in services for address in list_assigned(service)}, key=rank_address)


def name_addresses(addresses: Iterable[str]) -> str:
    """Return the first addresses of a Service or a Gateway."""
    return name_first(sorted(addresses, key=rank_address), MAX_ADDRESSES) or tr("No address")


def rank_address(address: str) -> str:
    """Return a key that sorts `10.0.0.2` before `10.0.0.10`."""
    return re.sub(r"\d+", lambda number: number[0].zfill(4), address)
