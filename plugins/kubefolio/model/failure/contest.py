"""Whether a replacement pod is sure to find a node after a failure, whichever nodes other new pods take first."""

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate

from kubefolio.facts.workloads import Pod
from kubefolio.model.failure.affinity import Party, Ties
from kubefolio.model.failure.nodes import Demand, NodeIndex, NodeSet, Room, list_positions

_FEW_NODES = 16
"""Up to this many candidate nodes are checked one by one. More get a cheaper estimate that errs towards "unsure"."""


@dataclass(slots=True)
class Replacement:
    """A new pod for one that was lost with its node, with its requests and the nodes that could take it."""

    pod: Pod
    alike: Sequence[Pod]
    """All lost pods with the same scheduling rules and requests as this pod, itself included."""
    demand: Demand
    ties: Ties
    suitable: NodeSet
    """The nodes that are up, and that the pod's selector, node affinity, tolerations and volumes allow."""
    permitted: NodeSet
    """The suitable nodes that pod anti-affinity doesn't rule out."""
    candidates: NodeSet
    """The permitted nodes that have room for the pod's requests."""


class Contest:
    """The pods that compete for the remaining nodes after one node or zone has failed."""

    def __init__(
        self,
        nodes: NodeIndex,
        room: Room,
        replacements: Sequence[Replacement],
        pending: Mapping[NodeSet, Demand] | None = None,
    ) -> None:
        """Add up the requests of replacement and pending pods, apart from pods that fit on no node."""
        self._nodes = nodes
        self._room = room
        self._count = 0
        self._demands = defaultdict[NodeSet, Counter[str]](Counter)
        self._totals: dict[NodeSet, Demand] = {}
        self._rankings: dict[tuple[str, NodeSet], tuple[list[int], list[int]]] = {}
        self.moving = Counter[Party]()
        for wanted, demand in (pending or {}).items():
            self._count += demand["pods"]
            self._demands[wanted].update(demand)
        for replacement in replacements:
            if not replacement.candidates:
                continue
            copies = len(replacement.alike)
            self._count += copies
            demands = self._demands[_widen(replacement.candidates, replacement)]
            for resource, amount in replacement.demand.items():
                demands[resource] += amount * copies
            for party in replacement.ties.belongs:
                self.moving[party] += copies

    def is_sure(self, replacement: Replacement, candidates: NodeSet) -> bool:
        """Return whether a pod is sure to get one of these nodes, wherever the competing pods are scheduled."""
        closed = self._count_closed_by_anti_affinity(replacement.ties)
        remaining = candidates.bit_count() - closed
        if remaining <= 0:
            return False
        if remaining >= self._count:  # each of the others fills one node at most
            return True
        nodes = _widen(candidates, replacement)
        if self.keeping_room(replacement, candidates).bit_count() > closed:
            return True
        if sum(self._count_filled(replacement, resource, nodes) for resource in replacement.demand) < remaining:
            return True
        if candidates.bit_count() > _FEW_NODES:
            return False
        roomy = [position for position in list_positions(candidates) if self.keeping_room(replacement, 1 << position)]
        return len(roomy) > closed

    def keeping_room(self, replacement: Replacement, candidates: NodeSet) -> NodeSet:
        """Return the candidate nodes that have room for a pod even if all competing pods land there too."""
        total = self._add_demands(_widen(candidates, replacement))
        return self._room.fitting({resource: total[resource] for resource in replacement.demand}, candidates)

    def _count_closed_by_anti_affinity(self, ties: Ties) -> int:
        closed = 0
        for party in ties.avoids:
            others = max(self.moving[party] - (party in ties.belongs), 0)
            closed += others * self._nodes.largest_domain(party.term.topology_key)
        return closed

    def _add_demands(self, nodes: NodeSet) -> Demand:
        """Return the summed resource requests of all competing pods that may go to one of these nodes."""
        if nodes not in self._totals:
            total = Counter[str]()
            for wanted, demand in self._demands.items():
                if wanted & nodes:
                    total.update(demand)
            self._totals[nodes] = total
        return self._totals[nodes]

    def _count_filled(self, replacement: Replacement, resource: str, nodes: NodeSet) -> int:
        """Return on how many nodes, at most, competing pods can leave too little of a resource for this pod."""
        needed = replacement.demand[resource]
        of_others = self._add_demands(nodes)[resource] - needed
        amounts, sums = self._rank(resource, nodes)
        first = bisect_left(amounts, needed)

        def cost_to_fill(count: int) -> int:
            return sums[first + count] - sums[first] - count * (needed - 1)

        return bisect_right(range(1, len(amounts) - first + 1), of_others, key=cost_to_fill)

    def _rank(self, resource: str, nodes: NodeSet) -> tuple[list[int], list[int]]:
        """Return how much of a resource each of these nodes has free, in ascending order, and the running sums."""
        if (resource, nodes) not in self._rankings:
            free = self._room.supply(resource).free
            amounts = sorted(free[position] for position in list_positions(nodes))
            self._rankings[resource, nodes] = (amounts, list(accumulate(amounts, initial=0)))
        return self._rankings[resource, nodes]


def _widen(candidates: NodeSet, replacement: Replacement) -> NodeSet:
    """Return `candidates` if they're 16 nodes or fewer; else all nodes that suit the pod, a set that caches better."""
    return candidates if candidates.bit_count() <= _FEW_NODES else replacement.suitable
