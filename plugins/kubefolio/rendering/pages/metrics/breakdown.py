"""Where CPU and memory go, by application and by namespace, with the rows that make each add up to the cluster's."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.workloads import Pod
from kubefolio.model.usage.pods import list_running, list_silent_nodes, split_unowned
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import (
    CPU,
    DISK,
    MEMORY,
    Resource,
    UsedAmount,
    ValueBar,
    add_amounts,
    read_amount,
)
from kubefolio.rendering.pages.metrics.rankings import Ranking, read_column
from kubefolio.rendering.pages.metrics.totals import Total
from kubefolio.rendering.pages.metrics.volume_data import VolumeData
from kubefolio.rendering.pages.parts import Link
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import tr, trn

_MOST_NAMESPACES = {MEMORY: 40, CPU: 3}
"""No other page has the sum of a namespace, so the table is longer than that of the applications."""
_Amounts = dict[Resource, UsedAmount | None]


class UsageRow(NamedTuple):
    """What some pods use, with a cell for each resource."""

    name: Link
    cells: list[ValueBar | None]
    requests: list[str]
    """What they request of each resource; empty if the table doesn't show that."""


class UsageTable(NamedTuple):
    """The largest users, and the rows that add up to the last one."""

    resources: list[Resource]
    rows: list[UsageRow]
    rest: list[UsageRow]
    cluster: UsageRow | None


class _Part(NamedTuple):
    """Some pods, with what they use, or request if no usage is known."""

    title: str
    pods: Sequence[Pod]
    amounts: _Amounts
    claims: Sequence[VolumeClaim] = ()


class Breakdown:
    """The tables of "Where it goes", and the sentences below them."""

    def __init__(self, page_data: PageData, ranking: Ranking, totals: Mapping[Resource, Total | None]) -> None:
        self._page_data = page_data
        self._ranking = ranking
        self._is_usage = bool(ranking.sources)  # without metrics, the tables have the pods' requests instead
        self._resources = [resource for resource in ranking.resources if resource is not DISK]
        self._totals = {
            resource: total for resource, total in totals.items() if total and self._can_add_up_to(resource, total)
        }
        self._data = VolumeData(page_data)
        self._pods, self._hidden_pods = _split_scheduled_pods(page_data)
        self._has_hidden = bool(page_data.hidden or self._hidden_pods)
        # Where the audit is private, a small rest of the requests would tell that applications lack them.
        self._has_rest = self._is_usage or page_data.site.shows_gaps
        # The rows only add up to the cluster's total if every pod was read, and can be given an amount.
        can_measure = page_data.pod_meter is not None or not self._is_usage
        self._has_all_pods = self._has_rest and can_measure and not page_data.facts.pods.gap()
        # A column of requests reveals who sets none, a failed check, so it's only on sites that show such gaps.
        self.shows_requests = self._is_usage and page_data.site.shows_gaps and not page_data.facts.pods.gap()
        self.notes = [] if self._has_all_pods else [tr("The rest of the total is not listed.")]
        self.by_application = self._list_applications()
        self.by_namespace = self._list_namespaces() if self._has_all_pods and ranking.rows else None

    def _can_add_up_to(self, resource: Resource, total: Total) -> bool:
        """Return whether a total is of known nodes, and counts the same as the rows: usage, or requests."""
        is_usage = not total.is_requested
        return resource in self._resources and bool(total.nodes) and is_usage == self._is_usage

    def _list_applications(self) -> UsageTable:
        ranking = self._ranking
        rows = []
        for application, (link, bars) in zip(dict.fromkeys(ranking.applications), ranking.rows.items(), strict=False):
            rows.append(UsageRow(link, bars, self._format_requests(application.pods, ranking.resources)))
        if not self._has_rest:
            return UsageTable(ranking.resources, rows, [], None)
        columns = {resource: read_column(self._page_data, resource) for resource in self._resources}
        listed = []
        others = []
        idle = []
        remote = []
        for application in self._page_data.application_pages:
            amounts = {resource: column.get(application) for resource, column in columns.items()}
            part = _Part("", application.pods, amounts, self._data.list_own([application]))
            is_used = list_running(part.pods) or any(amount and amount.value for amount in amounts.values())
            if application in ranking.applications:
                listed.append(part)
            elif application.gitops and not application.is_local:
                remote.append(application)
            elif is_used or self._page_data.facts.pods.gap(application.namespace):
                others.append(part)
            elif application not in self._page_data.apart:
                idle.append(part._replace(amounts=dict.fromkeys(amounts, UsedAmount(0))))
        without_pods = trn(
            "{count} application with no running pod", "{count} applications with no running pod", len(idle)
        )
        rest = [
            self._join(trn("{count} other application", "{count} other applications", len(others)), others),
            self._join(without_pods, idle),
        ]
        if remote:
            title = trn("{count} application in another cluster", "{count} applications in other clusters", len(remote))
            rest.append(_Part(title, (), {}))
        if self._has_all_pods:
            rest += (part for part in self._list_unowned() if part.pods)
        if DISK in ranking.resources:
            volumes = {tr("Shared volumes"): self._data.shared, tr("Other volumes"): self._data.others}
            rest += (_Part(title, (), {}, claims) for title, claims in volumes.items() if claims)
        return self._complete(ranking.resources, rows, listed, rest)

    def _list_unowned(self) -> Iterator[_Part]:
        """Yield the parts for the pods that belong to no application."""
        known = self._page_data.all_applications
        groups = split_unowned(self._page_data.facts, () if isinstance(known, Missing) else known)
        for title, unowned in zip((tr("Kubernetes' own pods"), tr("Other pods")), groups, strict=True):
            pods = [pod for pod in unowned if not is_hidden(pod.name, pod.namespace)]
            yield self._measure(title, list_running(pods) if self._is_usage and not self.shows_requests else pods)

    def _list_namespaces(self) -> UsageTable:
        by_namespace = defaultdict[str, list[Pod]](list)
        for pod in self._pods:
            by_namespace[pod.namespace].append(pod)
        label = self._page_data.site.labels.of_namespace
        parts = [self._measure(label(namespace), by_namespace[namespace]) for namespace in sorted(by_namespace)]
        chosen: dict[str, _Part] = {}
        for resource in self._resources:
            users = [(amount.value, part) for part in parts if (amount := part.amounts[resource]) and amount.value]
            users.sort(key=lambda user: -user[0])
            chosen.update((part.title, part) for _, part in users[: _MOST_NAMESPACES[resource]])
        listed = list(chosen.values())
        others = [part for part in parts if part.title not in chosen]
        scales = {resource: max(_read_values(listed, resource), default=0) for resource in self._resources}
        rows = [self._format(part, self._resources, scales) for part in listed]
        rest = self._join(trn("{count} other namespace", "{count} other namespaces", len(others)), others)
        return self._complete(self._resources, rows, listed, [rest])

    def _measure(self, title: str, pods: Sequence[Pod]) -> _Part:
        if not (self._is_usage and self._page_data.pod_meter):
            return _Part(
                title, pods, {resource: UsedAmount(resource.add_requests(pods)) for resource in self._resources}
            )
        usage = self._page_data.pod_meter.measure(pods)
        amounts = {resource: read_amount(resource, usage) for resource in self._resources}
        return _Part(title, pods, amounts if list_running(pods) else dict.fromkeys(amounts, UsedAmount(0)))

    def _join(self, title: str, parts: Sequence[_Part]) -> _Part:
        amounts = {resource: add_amounts([part.amounts[resource] for part in parts]) for resource in self._resources}
        pods = [pod for part in parts for pod in part.pods]
        claims = [claim for part in parts for claim in part.claims]
        return _Part(title if parts else "", pods, amounts, claims)

    def _complete(
        self, resources: list[Resource], rows: list[UsageRow], listed: list[_Part], rest: list[_Part]
    ) -> UsageTable:
        """Return a table with the rows for its rest, for what's outside pods, and for the cluster."""
        rest = [part for part in rest if part.title]
        rest_rows = [self._format(part, resources, {}) for part in rest]
        outside = [self._subtract(resource, [*listed, *rest]) for resource in resources]
        if not self._has_all_pods:
            return UsageTable(resources, rows, rest_rows, None)
        if self._is_usage:
            title = tr("System (outside pods)")
            if self._has_hidden:
                title = tr("System (outside pods) and hidden applications")
            requests = self._format_requests(self._hidden_pods, resources)
            rest_rows.append(
                UsageRow(Link(title, ""), outside, requests if self._hidden_pods else [""] * len(requests))
            )
        return UsageTable(resources, rows, rest_rows, self._describe_cluster(resources))

    def _subtract(self, resource: Resource, parts: Sequence[_Part]) -> ValueBar | None:
        """Return what's left of a total without its parts, and note why if that can't be said."""
        total = self._totals.get(resource)
        if total is None or total.amount is None:
            return ValueBar("") if resource is DISK else None
        elsewhere = [pod for pod in self._pods if pod.node not in total.nodes]
        is_counted = self._counts_any(elsewhere)
        if is_counted or (self.shows_requests and resource.add_requests(elsewhere)):
            self._note(tr("Some of these pods are on nodes that the totals leave out."))
        if is_counted:
            return None
        rest = total.amount - exact_sum(_read_values(parts, resource))
        if rest < 0 and self._is_usage:
            self._note(_explain_excess(resource, self._ranking))
            return ValueBar("")
        bound = "≤\N{NO-BREAK SPACE}" if self._has_unmeasured_pods(resource, total) else ""
        return ValueBar(bound + resource.format(rest))

    def _counts_any(self, elsewhere: Sequence[Pod]) -> bool:
        """Return whether the rows' amounts include any of these pods."""
        if not self._is_usage:
            return bool(elsewhere)
        if self._page_data.pod_meter:
            return self._page_data.pod_meter.measure(elsewhere) is not None
        silent_nodes = list_silent_nodes(self._page_data.facts)
        return any(pod.node not in silent_nodes for pod in elsewhere)

    def _has_unmeasured_pods(self, resource: Resource, total: Total) -> bool:
        """Return whether a total contains pods that no row does."""
        amount = self._measure("", [pod for pod in self._pods if pod.node in total.nodes]).amounts[resource]
        return amount is None or amount.is_partial

    def _note(self, sentence: str) -> None:
        if sentence not in self.notes:
            self.notes.append(sentence)

    def _describe_cluster(self, resources: Sequence[Resource]) -> UsageRow | None:
        if not self._totals:
            return None
        cells: list[ValueBar | None] = []
        requests = []
        for resource in resources:
            total = self._totals.get(resource)
            if resource is DISK:
                cells.append(self._format_data(self._data.all_claims))
            else:
                cells.append(ValueBar(total.bar.text) if total else None)
            requests.append(total.bar.requested if total else "")
        return UsageRow(Link(tr("Cluster"), ""), cells, requests if self.shows_requests else [])

    def _format(self, part: _Part, resources: Sequence[Resource], scales: Mapping[Resource, float]) -> UsageRow:
        """Return the row of a part. Without a scale it has no bars, which would dwarf those of single applications."""
        cells: list[ValueBar | None] = []
        for resource in resources:
            if resource is DISK:
                cells.append(self._format_data(part.claims))
            elif amount := part.amounts.get(resource):
                length = amount.value / scales[resource] if scales.get(resource) else None
                cells.append(ValueBar(resource.format(amount.value, is_partial=amount.is_partial), length))
            else:
                cells.append(None if resource in part.amounts else ValueBar(""))
        requests = self._format_requests(part.pods, resources)
        return UsageRow(Link(part.title, ""), cells, requests if part.amounts else [""] * len(requests))

    def _format_data(self, claims: Sequence[VolumeClaim]) -> ValueBar | None:
        """Return the cell for the data in some volumes, which is empty if there are none."""
        if amount := self._data.measure(claims):
            return ValueBar(DISK.format(amount.value, is_partial=amount.is_partial))
        return None if claims else ValueBar("")

    def _format_requests(self, pods: Sequence[Pod], resources: Sequence[Resource]) -> list[str]:
        if not self.shows_requests:
            return []
        amounts = [resource.add_requests(pods) for resource in resources]
        return [one.format(amount) if amount else tr("None") for one, amount in zip(resources, amounts, strict=True)]


def _split_scheduled_pods(page_data: PageData) -> tuple[list[Pod], list[Pod]]:
    """Return the unfinished pods that have a node: those that may be shown, and those that the owner hides."""
    scheduled = [pod for pod in seen(page_data.facts.pods) if pod.node and not pod.is_finished]
    hidden_keys = {(pod.namespace, pod.name) for application in page_data.hidden for pod in application.pods}
    hidden_keys.update((pod.namespace, pod.name) for pod in scheduled if is_hidden(pod.name, pod.namespace))
    shown = [pod for pod in scheduled if (pod.namespace, pod.name) not in hidden_keys]
    hidden = [pod for pod in scheduled if (pod.namespace, pod.name) in hidden_keys]
    return shown, hidden


def _read_values(parts: Sequence[_Part], resource: Resource) -> list[float]:
    return [amount.value for part in parts if (amount := part.amounts.get(resource))]


def _explain_excess(resource: Resource, ranking: Ranking) -> str:
    if resource is MEMORY and "Prometheus" in ranking.sources:
        return tr("The pods' memory exceeds the total, because it includes cached files, and the nodes' doesn't.")
    if resource is MEMORY:
        return tr("The pods' memory exceeds the total, because pods and nodes are measured differently.")
    return tr("The pods' CPU exceeds the total, because pods and nodes are measured over different times.")
