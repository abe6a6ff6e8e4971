"""Network policies, mesh, service account, budgets, quotas and monitors of a workload.

If an answer depends on something that wasn't read, methods raise NotReadError.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any, Literal, TypeVar

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.merge import check_read, find_missing, seen
from kubefolio.facts.network import Monitor, Service
from kubefolio.facts.security import Direction
from kubefolio.facts.workloads import DisruptionBudget, LimitRange, Quota, Workload
from kubefolio.model.security.mesh import Encryption, Meshes
from kubefolio.model.security.pod_groups import list_running_pods
from kubefolio.model.security.policies import UNDECIDED, Isolation, Policy, judge_isolation, list_policies
from kubefolio.model.selection import selects
from kubefolio.model.system_namespaces import name_of_default_namespace

__all__ = ["NO_OPERATOR", "UNDECIDED", "Direction", "Encryption", "Isolation", "Policy", "Protection", "list_policies"]

NO_OPERATOR = Missing("without the Prometheus operator, scrape targets aren't visible", "undecidable")

T = TypeVar("T", bound=Policy | DisruptionBudget | LimitRange | Quota | Service)


class Protection:
    """Looks up what protects a workload."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        self._indexes: dict[str, Mapping[str, list[Any]]] = {}
        self._meshes = Meshes(facts)

    def isolation(self, workload: Workload, direction: Direction) -> Isolation:
        """Return how network policies isolate a workload."""
        in_namespace = self._policies.get(workload.namespace, [])
        cluster_wide = self._policies.get("", [])
        return judge_isolation(self._facts, in_namespace + cluster_wide, workload, direction)

    def encryption(self, workload: Workload) -> Encryption:
        """Return which mesh a workload is in, and whether it requires mutual TLS."""
        return self._meshes.encryption(workload)

    def requires_encryption(self, workloads: Iterable[Workload]) -> bool:
        """Return whether these workloads have running pods, and all running pods require mutual TLS."""
        check_read(self._facts.pods)
        running = [workload for workload in workloads if list_running_pods(self._facts, workload)]
        return bool(running) and all(self.encryption(workload).is_required for workload in running)

    @property
    def namespaces(self) -> Mapping[str, Namespace]:
        """Return the namespaces by name."""
        return self._meshes.namespaces

    def mounts_token(self, workload: Workload) -> bool:
        """Return whether a workload's pods get the token of their service account."""
        if workload.automount_token is not None:
            return workload.automount_token
        name = workload.service_account or name_of_default_namespace(self._facts)
        accounts = self._list("service_accounts", workload.namespace)
        return all(account.automount is not False for account in accounts if account.name == name)

    def budgets(self, workload: Workload) -> tuple[DisruptionBudget, ...]:
        """Return the PodDisruptionBudgets that select a workload's pods."""
        labels = dict(workload.labels)
        budgets = self._list("disruption_budgets", workload.namespace)
        return tuple(budget for budget in budgets if budget.has_selector and budget.selector.selects(labels))

    def defaults(self, namespace: str, kind: Literal["requests", "limits"]) -> frozenset[str]:
        """Return the resources, such as `cpu`, for which a namespace's LimitRanges set default requests or limits."""
        resources: set[str] = set()
        for limit_range in self._list("limit_ranges", namespace):
            resources.update(limit_range.default_requests if kind == "requests" else limit_range.default_limits)
        return frozenset(resources)

    def has_quota(self, namespace: str) -> bool:
        """Return whether a namespace has a ResourceQuota."""
        return bool(self._list("quotas", namespace))

    def is_scraped(self, workload: Workload) -> bool:
        """Return whether something scrapes the metrics of a workload.

        Without the Prometheus operator, nothing in the cluster says so, except an annotation.
        """
        if self._is_target("pod_monitors", workload):
            return True
        for service in self._list("services", workload.namespace):
            if selects(service, workload) and self._is_target("service_monitors", service):
                return True
        check_complete(self._facts.service_monitors, self._facts.pod_monitors)
        if find_missing(self._facts.service_monitors, self._facts.pod_monitors):
            raise NotReadError(NO_OPERATOR)
        return False

    def _is_target(self, field: str, target: Workload | Service) -> bool:
        labels = dict(target.labels)
        monitors = self._list_monitors(field, target.namespace)
        return target.scraped or any(monitor.selector.selects(labels) for monitor in monitors)

    def _list(self, field: str, namespace: str) -> list[Any]:
        """Return the objects of a kind in a namespace."""
        if gap := getattr(self._facts, field).gap(namespace):
            raise NotReadError(gap)
        if field not in self._indexes:
            self._indexes[field] = _by_namespace(getattr(self._facts, field).if_installed)
        return self._indexes[field].get(namespace, [])

    def _list_monitors(self, field: str, namespace: str) -> list[Monitor]:
        """Return the PodMonitors or ServiceMonitors that select a namespace."""
        if field not in self._indexes:
            self._indexes[field] = _by_target(seen(getattr(self._facts, field)))
        return [*self._indexes[field].get(namespace, ()), *self._indexes[field].get("*", ())]

    @cached_property
    def _policies(self) -> Mapping[str, list[Policy]]:
        return _by_namespace(list_policies(self._facts))


def _by_namespace(items: Iterable[T]) -> Mapping[str, list[T]]:
    index: dict[str, list[T]] = defaultdict(list)
    for item in items:
        index[item.namespace].append(item)
    return index


def _by_target(monitors: tuple[Monitor, ...]) -> Mapping[str, list[Monitor]]:
    """Return monitors by the namespaces that they select; `*` for all namespaces."""
    index: dict[str, list[Monitor]] = defaultdict(list)
    for monitor in monitors:
        if monitor.any_namespace:
            index["*"].append(monitor)
        else:
            for namespace in monitor.namespaces or (monitor.namespace,):
                index[namespace].append(monitor)
    return index
