"""What pods use now, according to Prometheus or metrics-server."""

from collections.abc import Iterable
from typing import Literal, NamedTuple

from kubefolio.facts.factset import FactSet
from kubefolio.facts.matching import PARTIAL
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.workloads import Pod
from kubefolio.model.applications import Application
from kubefolio.model.system_namespaces import is_of_platform
from kubefolio.support.arithmetic import exact_sum


class CurrentUsage(NamedTuple):
    """What some pods use now, such as those of an application."""

    source: Literal["Prometheus", "metrics-server"]
    cpu_cores: float | None
    memory_bytes: float
    is_partial: bool
    """Whether some of the running pods weren't measured."""


def list_running(pods: Iterable[Pod]) -> list[Pod]:
    """Return the pods that should have a usage."""
    return [pod for pod in pods if pod.phase == "Running" and pod.is_terminating is not True]


def list_silent_nodes(facts: FactSet) -> set[str]:
    """Return the nodes that are down. Their pods' series may be the last ones before they stopped."""
    return {node.name for node in seen(facts.nodes) if node.is_down}


def prefer_complete(scraped: CurrentUsage | None, reported: CurrentUsage | None) -> CurrentUsage | None:
    """Return the usage from Prometheus, unless that from metrics-server covers more."""
    if scraped is None or (reported and not reported.is_partial and (scraped.is_partial or scraped.cpu_cores is None)):
        return reported
    return scraped


class PodMeter:
    """Adds up what any pods use."""

    def __init__(self, facts: FactSet, cpu: QueryResult | None = None, memory: QueryResult | None = None) -> None:
        """Take Prometheus's answers by pod; without them, only metrics-server counts."""
        self._cores = _index_values(cpu)
        self._bytes = _index_values(memory)
        self._incomplete = {*_list_incomplete(cpu), *_list_incomplete(memory)}
        self._has_warnings = any(result.warnings for result in (cpu, memory) if result)
        self._silent_nodes = list_silent_nodes(facts)
        self._reported = {(pod.namespace, pod.name): pod for pod in seen(facts.pod_usage)}

    def measure(self, pods: Iterable[Pod]) -> CurrentUsage | None:
        """Return the usage of those pods that run; None if no source knows any of them."""
        running = list_running(pods)
        return prefer_complete(self._read_prometheus(running), self._read_metrics_server(running))

    def _read_prometheus(self, running: list[Pod]) -> CurrentUsage | None:
        keys = [(pod.namespace, pod.name) for pod in running if pod.node not in self._silent_nodes]
        memory = [self._bytes[key] for key in keys if key in self._bytes]
        cores = [self._cores[key] for key in keys if key in self._cores]
        if not memory:
            return None
        lacks_pods = len(memory) < len(running) or 0 < len(cores) < len(running)
        is_partial = self._has_warnings or lacks_pods or not self._incomplete.isdisjoint(keys)
        return CurrentUsage("Prometheus", exact_sum(cores) if cores else None, exact_sum(memory), is_partial)

    def _read_metrics_server(self, running: list[Pod]) -> CurrentUsage | None:
        keys = [(pod.namespace, pod.name) for pod in running]
        measured = [self._reported[key] for key in keys if key in self._reported]
        if not measured:
            return None
        cores = exact_sum(pod.cpu_cores for pod in measured)
        memory = sum(pod.memory_bytes for pod in measured)
        return CurrentUsage("metrics-server", cores, memory, len(measured) < len(running))


def identify_pod(series: Series) -> tuple[str, str]:
    """Return the namespace and the name of the pod that a series is about."""
    labels = dict[str, str](series.labels)
    return labels.get("namespace", ""), labels.get("pod", "")


def _index_values(result: QueryResult | None) -> dict[tuple[str, str], float]:
    answer = result.known if result else ()
    return {identify_pod(series): series.points[-1].value for series in answer if series.points}


def _list_incomplete(result: QueryResult | None) -> list[tuple[str, str]]:
    answer = result.known if result else ()
    return [identify_pod(series) for series in answer if PARTIAL in series.labels]


def split_unowned(facts: FactSet, applications: Iterable[Application]) -> tuple[list[Pod], list[Pod]]:
    """Return the unfinished pods of no application: those of Kubernetes itself, such as static pods, and the others."""
    owned = {(pod.namespace, pod.name) for application in applications for pod in application.pods}
    of_kubernetes: list[Pod] = []
    others: list[Pod] = []
    for pod in seen(facts.pods):
        if pod.node and not pod.is_finished and (pod.namespace, pod.name) not in owned:
            is_static = pod.owner is not None and pod.owner.kind == "Node"
            (of_kubernetes if is_static or is_of_platform(facts, pod.namespace) else others).append(pod)
    return of_kubernetes, others
