"""Which pods the scheduler may evict from a node, for a pod of higher priority.

It takes all pods of lower priority off the node, and puts back as many as fit: first those that a disruption budget
protects, then by priority, then the oldest.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence

from kubefolio.facts.scheduling import recorded
from kubefolio.facts.workloads import Pod
from kubefolio.model.failure.nodes import Demand, PodKey, count_demand
from kubefolio.support.frozen import frozen


def priority_of(pod: Pod) -> int:
    """Return a pod's priority."""
    return recorded(pod.rules).priority


@frozen
class Preemption:
    """A pod's attempt to make room on one node by evicting pods of lower priority."""

    preemptor: Pod
    free: Demand
    """What the node has left of each resource that the pod requests."""
    residents: Sequence[Pod]
    newcomers: Sequence[Pod]
    """Other unscheduled pods that may get to the node before the preempting pod."""
    budgeted: Container[str]
    """Namespaces that may have a disruption budget."""

    def is_sure(self) -> bool:
        """Return whether evictions make enough room for the preempting pod, whichever other pods arrive first."""
        equals = [pod for pod in self.newcomers if not self._is_lower(pod)]
        return not self._find_scarce(filter(self._is_lower, self.residents), equals)

    def is_possible(self, victims: Container[PodKey]) -> bool:
        """Return whether the pod fits once all pods of lower priority, and the `victims` of other pods, are gone."""
        leaving = [pod for pod in self.residents if self._is_lower(pod) or (pod.namespace, pod.name) in victims]
        return not self._find_scarce(leaving, ())

    def list_victims(self) -> Iterator[Pod]:
        """Yield the node's pods of lower priority that the scheduler may evict for the preempting pod."""
        lower = list(filter(self._is_lower, self.residents))
        for pod in lower:
            later = [other for other in lower if self._yields_to(other, pod, is_younger=_is_younger(other, pod))]
            earlier = [other for other in self.newcomers if not self._yields_to(other, pod, is_younger=True)]
            if self._find_scarce(later, earlier).intersection(count_demand(pod)):
                yield pod

    def _is_lower(self, pod: Pod) -> bool:
        return priority_of(pod) < priority_of(self.preemptor)

    def _yields_to(self, pod: Pod, other: Pod, *, is_younger: bool) -> bool:
        if pod.namespace in self.budgeted:
            return False
        return is_younger if priority_of(pod) == priority_of(other) else priority_of(pod) < priority_of(other)

    def _find_scarce(self, leaving: Iterable[Pod], arriving: Iterable[Pod]) -> set[str]:
        left = Counter(self.free)
        for pod in leaving:
            left.update(count_demand(pod))
        for pod in (self.preemptor, *arriving):
            left.subtract(count_demand(pod))
        return {resource for resource in self.free if left[resource] < 0}


def _is_younger(pod: Pod, other: Pod) -> bool:
    return bool(pod.started_at and other.started_at and pod.started_at > other.started_at)
