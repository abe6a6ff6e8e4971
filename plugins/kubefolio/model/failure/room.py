"""What the pods of some nodes request, beside what the other nodes have left."""

from collections.abc import Container, Iterable
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.support.arithmetic import exact_sum


class Amounts(NamedTuple):
    """CPU and memory."""

    cpu_cores: float
    memory_bytes: float


class Room(NamedTuple):
    """What the pods that would move request, and what the nodes that take any pod can still give."""

    needed: Amounts
    free: Amounts


def measure_room(facts: FactSet, lost: Container[str]) -> Room | None:
    """Return the room without the lost nodes; None unless all pods and the sizes of the other nodes are known."""
    receivers = [node for node in seen(facts.nodes) if node.name not in lost and _takes_any_pod(node)]
    cores = memory = 0.0
    for node in receivers:
        if isinstance(node.allocatable.cpu_cores, Missing) or isinstance(node.allocatable.memory_bytes, Missing):
            return None
        cores += node.allocatable.cpu_cores
        memory += node.allocatable.memory_bytes
    if facts.pods.gap():
        return None
    pods = [pod for pod in seen(facts.pods) if not pod.is_finished]
    names = {node.name for node in receivers}
    taken = _add_requests(pod for pod in pods if pod.node in names)
    needed = _add_requests(pod for pod in pods if pod.node in lost and not _belongs_to_node(pod))
    return Room(needed, Amounts(max(cores - taken.cpu_cores, 0), max(memory - taken.memory_bytes, 0)))


def _takes_any_pod(node: Node) -> bool:
    return node.adds_capacity and node.schedulable and all(taint.effect == "PreferNoSchedule" for taint in node.taints)


def _belongs_to_node(pod: Pod) -> bool:
    return pod.owner is not None and pod.owner.kind in ("DaemonSet", "Node")


def _add_requests(pods: Iterable[Pod]) -> Amounts:
    pods = list(pods)
    cores = exact_sum(pod.cpu_request_cores for pod in pods)
    return Amounts(cores, sum(pod.memory_request_bytes for pod in pods))
