"""List everything that has pod settings, so that security checks cover every pod.

A workload's template stands for its pods. A pod without a workload, like a database's, is a workload of kind `Pod`.
"""

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import asdict

from kubefolio.facts.base import Missing, NotReadError, Untrusted
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, known_workloads, seen
from kubefolio.facts.workloads import TEMPLATE_OWNERS, Pod, PodSpec, Workload
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods

_NO_TEMPLATE = Missing("it has pods whose workload wasn't read", "undecidable")


def list_pod_groups(facts: FactSet, workloads: Iterable[Workload], pods: Iterable[Pod]) -> tuple[Workload, ...]:
    """Return the workloads, plus a stand-in workload of kind `Pod` for each of the pods that belongs to none.

    Raise NotReadError if a pod belongs to a workload that wasn't read.
    """
    groups = list(workloads)
    loose = _index_loose_pods(facts)
    for pod in pods:
        if (pod.namespace, pod.name) not in loose:
            continue
        if pod.spec:
            groups.append(_as_workload(pod, pod.spec))
        elif pod.owner and pod.owner.kind in TEMPLATE_OWNERS:
            raise NotReadError(_NO_TEMPLATE)
    return tuple(groups)


def list_all_pod_groups(facts: FactSet) -> tuple[Workload, ...]:
    """Return all workloads of a cluster, plus a stand-in workload of kind `Pod` for each pod that belongs to none."""
    pods = [pod for pod in _index_loose_pods(facts).values() if pod.spec]
    return list_pod_groups(facts, known_workloads(facts), pods)


def list_running_pods(facts: FactSet, workload: Workload) -> Sequence[Pod]:
    """Return a workload's running pods; for a stand-in workload of kind `Pod`, that pod if it runs."""
    if workload.kind == "Pod":
        pods: Sequence[Pod] = [_index_loose_pods(facts)[workload.namespace, workload.name]]
    else:
        pods = index_pods(facts).get(key_of(workload), ())
    return [pod for pod in pods if pod.phase == "Running"]


@once
def _index_loose_pods(facts: FactSet) -> Mapping[tuple[str, str], Pod]:
    """Return the pods that belong to no workload that was read, except static, finished and terminating pods."""
    read = set(map(key_of, seen(*pick(facts, WORKLOAD_FIELDS))))
    loose: dict[tuple[str, str], Pod] = {}
    for key, pods in index_pods(facts).items():
        if key in read or key[0] == "Node":
            continue
        for pod in pods:
            if not pod.is_finished and pod.is_terminating is not True:
                loose[pod.namespace, pod.name] = pod
    return loose


def _as_workload(pod: Pod, spec: PodSpec) -> Workload:
    return Workload(
        namespace=pod.namespace,
        name=pod.name,
        kind="Pod",
        owner=pod.owner,
        desired=1,
        ready=int(pod.ready),
        labels=pod.labels,
        host_network="hostNetwork" in spec.host_access,
        schedule=Untrusted(""),
        created_at=None,
        **asdict(spec),
    )
