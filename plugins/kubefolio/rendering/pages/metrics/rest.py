"""The rows and sentences that make the ranking of applications add up to the cluster's totals."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from kubefolio.core.language import tr, trn
from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.model.applications import Application
from kubefolio.model.usage.pods import list_running, list_silent_nodes, split_unowned
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.metrics.amounts import DISK, MEMORY, Amount, Bar, Resource, add_amounts, read_amount
from kubefolio.rendering.pages.metrics.rankings import Ranking, read_column
from kubefolio.rendering.pages.metrics.totals import Total

_Row = dict[Resource, Amount | None]


class Rest(NamedTuple):
    """What the ranking leaves out."""

    rows: dict[str, list[Bar | None]]
    notes: list[str]


def describe_rest(world: World, ranking: Ranking, totals: Mapping[Resource, Total | None]) -> Rest:
    """Return the rows for the other applications, for the pods of none, and for what's outside pods."""
    incomplete = tr("The rest of the total is not listed.")
    is_usage = bool(ranking.sources)
    if not is_usage and not world.site.shows_gaps:  # a small rest would tell that applications lack requests
        return Rest({}, [incomplete])
    resources = [resource for resource in ranking.resources if resource is not DISK]
    columns = {resource: read_column(world, resource) for resource in resources}
    has_all_pods = not world.facts.pods.gap() and (world.pod_meter is not None or not is_usage)
    unowned = dict(_measure_unowned(world, resources)) if has_all_pods else {}
    parts = dict(_add_others(world, ranking.applications, columns)) | unowned
    rows = {title: _format_row(row, ranking.resources) for title, row in parts.items()}
    notes = [] if has_all_pods else [incomplete]

    outside = {}
    for resource in resources:
        total = totals.get(resource)
        if total is None or total.amount is None or total.is_requested is is_usage:
            continue
        if _has_pods_elsewhere(world, total):
            notes.append(tr("Some of these pods are on nodes that the totals leave out."))
            continue
        of_pods = add_amounts([*columns[resource].values(), *(row[resource] for row in unowned.values())])
        rest = total.amount - (of_pods.value if of_pods else 0)
        if rest >= 0:
            bound = "≤\N{NO-BREAK SPACE}" if _has_unmeasured_pods(world, resource, total) else ""
            outside[resource] = Bar(bound + resource.format(rest))
        elif is_usage:
            outside[resource] = Bar("")
            notes.append(_explain_excess(resource, ranking))
    if is_usage and has_all_pods:
        has_hidden = world.hidden or any(is_hidden(pod.name, pod.namespace) for pod in seen(world.facts.pods))
        title = tr("Outside pods, and hidden applications") if has_hidden else tr("Outside pods")
        rows[title] = [Bar("") if resource is DISK else outside.get(resource) for resource in ranking.resources]
    return Rest(rows, list(dict.fromkeys(notes)))


def _add_others(
    world: World, listed: Sequence[Application], columns: Mapping[Resource, Mapping[Application, Amount]]
) -> Iterator[tuple[str, _Row]]:
    """Yield the row of the applications that aren't listed, if there are any."""
    others = [
        application
        for application in world.application_pages
        if application not in listed and (list_running(application.pods) or _has_amount(application, columns))
    ]
    if others:
        row = {resource: add_amounts(list(map(column.get, others))) for resource, column in columns.items()}
        yield trn("{count} other application", "{count} other applications", len(others)), row


def _has_amount(application: Application, columns: Mapping[Resource, Mapping[Application, Amount]]) -> bool:
    return any(column[application].value for column in columns.values() if application in column)


def _measure_unowned(world: World, resources: Sequence[Resource]) -> Iterator[tuple[str, _Row]]:
    """Yield the rows of the pods that belong to no application."""
    applications = () if isinstance(world.all_applications, Missing) else world.all_applications
    titles = (tr("Kubernetes' own pods"), tr("Other pods"))
    for title, unowned in zip(titles, split_unowned(world.facts, applications), strict=True):
        pods = [pod for pod in unowned if not is_hidden(pod.name, pod.namespace)]
        if not world.current_usage and pods:
            yield title, {resource: Amount(resource.add_requests(pods)) for resource in resources}
        elif world.pod_meter and list_running(pods):
            usage = world.pod_meter.measure(pods)
            yield title, {resource: read_amount(resource, usage) for resource in resources}


def _list_shown_pods(world: World) -> list[Pod]:
    """Return the unfinished pods that have a node, without those of hidden applications."""
    hidden = {(pod.namespace, pod.name) for application in world.hidden for pod in application.pods}
    placed = [pod for pod in seen(world.facts.pods) if pod.node and not pod.is_finished]
    return [pod for pod in placed if (pod.namespace, pod.name) not in hidden and not is_hidden(pod.name, pod.namespace)]


def _has_pods_elsewhere(world: World, total: Total) -> bool:
    """Return whether the rows count pods on nodes that aren't in a total."""
    elsewhere = [pod for pod in _list_shown_pods(world) if pod.node not in total.nodes]
    if total.is_requested:
        return bool(elsewhere)
    if world.pod_meter:
        return world.pod_meter.measure(elsewhere) is not None
    silent_nodes = list_silent_nodes(world.facts)
    return any(pod.node not in silent_nodes for pod in elsewhere)


def _has_unmeasured_pods(world: World, resource: Resource, total: Total) -> bool:
    """Return whether a total contains pods that no row does."""
    covered = [pod for pod in list_running(_list_shown_pods(world)) if pod.node in total.nodes]
    amount = read_amount(resource, world.pod_meter.measure(covered)) if world.pod_meter else None
    return bool(covered) and (amount is None or amount.is_partial)


def _explain_excess(resource: Resource, ranking: Ranking) -> str:
    if resource is MEMORY and "Prometheus" in ranking.sources:
        return tr("The pods' memory exceeds the total, because it includes cached files, and the nodes' doesn't.")
    if resource is MEMORY:
        return tr("The pods' memory exceeds the total, because pods and nodes are measured differently.")
    return tr("The pods' CPU exceeds the total, because pods and nodes are measured over different times.")


def _format_row(row: _Row, resources: Sequence[Resource]) -> list[Bar | None]:
    """Return a row's cells. They have no bars, which would dwarf those of single applications."""
    cells: list[Bar | None] = []
    for resource in resources:
        if resource not in row:
            cells.append(Bar(""))
        elif amount := row[resource]:
            cells.append(Bar(resource.format(amount.value, is_partial=amount.is_partial)))
        else:
            cells.append(None)
    return cells
