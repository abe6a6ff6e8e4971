"""Network policies, mesh, service account, budgets, quotas and monitors of a workload.

If an answer depends on something that wasn't read, methods raise NotReadError.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any, Literal

from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.merge import check_read, find_missing, seen
from kubefolio.facts.network import Monitor, Service
from kubefolio.facts.security import Direction
from kubefolio.facts.selector import Selector, SelectorIndex
from kubefolio.facts.workloads import DisruptionBudget, LimitRange, Quota, Workload
from kubefolio.model.evictions import index_budgets
from kubefolio.model.security.mesh import Encryption, Meshes
from kubefolio.model.security.monitors import judge_annotation, judge_monitor
from kubefolio.model.security.pod_groups import list_running_pods
from kubefolio.model.security.policies import (
    Isolation,
    NetworkRule,
    index_policies,
    judge_isolation,
    labels_of,
    list_policies,
)
from kubefolio.model.selection import index_template_selectors
from kubefolio.model.system_namespaces import name_of_default_namespace

__all__ = ["NO_OPERATOR", "Direction", "Encryption", "Isolation", "NetworkRule", "Protection", "list_policies"]

NO_OPERATOR = Missing("without the Prometheus operator, scrape targets aren't visible", "undecidable")


class Protection:
    """Looks up what protects a workload."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        self._indexes: dict[str, Mapping[str, list[Any]]] = {}
        self._monitors: dict[str, SelectorIndex[Monitor]] = {}
        self._meshes = Meshes(facts)

    def isolation(self, workload: Workload, direction: Direction) -> Isolation:
        """Return how network policies isolate a workload."""
        policies = self._policies.find(labels_of(workload).items(), workload.namespace, "")
        return judge_isolation(self._facts, policies, workload, direction)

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
        self._check_read("service_accounts", workload.namespace)
        return (workload.namespace, name) not in self._accounts_without_token

    def budgets(self, workload: Workload) -> tuple[DisruptionBudget, ...]:
        """Return the PodDisruptionBudgets that select a workload's pods."""
        self._check_read("disruption_budgets", workload.namespace)
        return tuple(index_budgets(self._facts).find(workload.labels, workload.namespace))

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
        answers = [judge_monitor(monitor, self._facts) for monitor in self.monitors(workload)]
        if workload.scraped or any(service.scraped for service in self._list_services(workload)):
            answers.append(judge_annotation(self._facts))
        if True in answers:
            return True
        self._check_read("services", workload.namespace)
        check_complete(self._facts.service_monitors, self._facts.pod_monitors)
        for answer in answers:
            need(answer)
        if not answers and find_missing(self._facts.service_monitors, self._facts.pod_monitors):
            raise NotReadError(NO_OPERATOR)
        return False

    def monitors(self, workload: Workload) -> list[Monitor]:
        """Return the monitors that are seen to select a workload or its Services, whether or not anything uses them."""
        monitors = list(self._find_monitors("pod_monitors", workload))
        for service in self._list_services(workload):
            monitors += self._find_monitors("service_monitors", service)
        return monitors

    def _list_services(self, workload: Workload) -> Iterator[Service]:
        return self._services.find(workload.labels, workload.namespace)

    def _find_monitors(self, field: str, target: Workload | Service) -> Iterator[Monitor]:
        if field not in self._monitors:
            self._monitors[field] = SelectorIndex(_list_targets(seen(getattr(self._facts, field))))
        return self._monitors[field].find(target.labels, target.namespace, "*")

    def _check_read(self, field: str, namespace: str) -> None:
        if gap := getattr(self._facts, field).gap(namespace):
            raise NotReadError(gap)

    def _list(self, field: str, namespace: str) -> list[Any]:
        """Return the objects of a kind in a namespace."""
        self._check_read(field, namespace)
        if field not in self._indexes:
            self._indexes[field] = _by_namespace(getattr(self._facts, field).if_installed)
        return self._indexes[field].get(namespace, [])

    @cached_property
    def _accounts_without_token(self) -> set[tuple[str, str]]:
        accounts = self._facts.service_accounts.if_installed
        return {(account.namespace, account.name) for account in accounts if account.automount is False}

    @cached_property
    def _services(self) -> SelectorIndex[Service]:
        return index_template_selectors(seen(self._facts.services))

    @cached_property
    def _policies(self) -> SelectorIndex[NetworkRule]:
        return index_policies(self._facts)


def _by_namespace[T: LimitRange | Quota](items: Iterable[T]) -> Mapping[str, list[T]]:
    index: dict[str, list[T]] = defaultdict(list)
    for item in items:
        index[item.namespace].append(item)
    return index


def _list_targets(monitors: Iterable[Monitor]) -> Iterator[tuple[str, Selector, Monitor]]:
    """Yield each namespace in which a monitor selects, with its selector; `*` for all namespaces."""
    for monitor in monitors:
        named = monitor.namespaces or (monitor.namespace,)
        for namespace in ("*",) if monitor.any_namespace else named:
            yield namespace, monitor.selector, monitor
