"""Which workloads a Service selects, and which pods a workload has."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from itertools import chain

from kubefolio.facts.base import Untrusted
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.selector import Selector, SelectorIndex
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.backends import index_pod_selectors
from kubefolio.model.ownership import Key, key_of

_ADDED_LABELS = frozenset(chain.from_iterable(integration.added_pod_labels for integration in INTEGRATIONS))


def selects(service: Service, workload: Workload) -> bool:
    """Return whether a Service selects the pods of a workload."""
    if service.namespace != workload.namespace:
        return False
    labels = _list_template_labels(service)
    return bool(labels) and set(labels) <= set(workload.labels)


def _list_template_labels(service: Service) -> list[tuple[Untrusted, Untrusted]]:
    """Return a Service's selector without the labels that pods only get once they're created, which templates lack."""
    return [(key, value) for key, value in service.selector if key not in _ADDED_LABELS]


def index_template_selectors(services: Iterable[Service]) -> SelectorIndex[Service]:
    """Return an index that finds Services by the labels of a workload's pod template."""
    selectors = ((service, tuple(_list_template_labels(service))) for service in services)
    return SelectorIndex((service.namespace, Selector(labels), service) for service, labels in selectors if labels)


def index_selected(services: Iterable[Service], workloads: Iterable[Workload]) -> dict[tuple[str, str], list[Key]]:
    """Return the workloads that each Service selects, by its namespace and name."""
    by_name = {(service.namespace, service.name): service for service in services}
    index = index_template_selectors(by_name.values())
    selected: dict[tuple[str, str], list[Key]] = {name: [] for name in by_name}
    for workload in workloads:
        for service in index.find(workload.labels, workload.namespace):
            selected[service.namespace, service.name].append(key_of(workload))
    return selected


@once
def index_pods(facts: FactSet) -> Mapping[Key, tuple[Pod, ...]]:
    """Return the pods by owner. A ReplicaSet's pods go under its Deployment or Rollout, a bare pod under itself."""
    rollouts = {(rollout.namespace, str(rollout.name)) for rollout in seen(facts.rollouts)}
    by_owner = defaultdict[Key, list[Pod]](list)
    for pod in seen(facts.pods):
        if pod.owner is None:
            by_owner["Pod", pod.namespace, pod.name].append(pod)
        elif pod.owner.kind == "ReplicaSet":
            name = pod.owner.name.rpartition("-")[0] or pod.owner.name
            kind = "Rollout" if (pod.namespace, name) in rollouts else "Deployment"
            by_owner[kind, pod.namespace, name].append(pod)
        else:
            by_owner[pod.owner.kind, pod.namespace, pod.owner.name].append(pod)
    return {key: tuple(pods) for key, pods in by_owner.items()}


def index_selected_owners(facts: FactSet) -> dict[tuple[str, str], list[Key]]:
    """Return, for each Service, the owners of the selected pods that have no workload, such as a database Cluster."""
    services = seen(facts.services)
    index = index_pod_selectors(services)
    selected: dict[tuple[str, str], list[Key]] = {(service.namespace, service.name): [] for service in services}
    for key, pods in index_pods(facts).items():
        for pod in pods:
            if pod.labels and not pod.is_finished:
                for service in index.find(pod.labels, pod.namespace):
                    selected[service.namespace, service.name].append(key)
    return {service: list(dict.fromkeys(keys)) for service, keys in selected.items()}


@once
def index_pods_with_runs(facts: FactSet) -> Mapping[Key, tuple[Pod, ...]]:
    """Return the pods by owner. The pods of a CronJob's Jobs are also listed under the CronJob."""
    by_owner = dict(index_pods(facts))
    for job in seen(facts.jobs):
        if job.owner and job.owner.kind == "CronJob":
            cron_job = ("CronJob", job.namespace, job.owner.name)
            by_owner[cron_job] = by_owner.get(cron_job, ()) + by_owner.get(key_of(job), ())
    return by_owner
