"""On a few nodes, try every placement of the other pods: can they leave a pod no room?"""

from collections.abc import Iterator, Sequence

from kubefolio.model.failure.nodes import Demand, NodeSet, Room, list_positions
from kubefolio.support.frozen import frozen

_MAX_NODES = 4
_MAX_RIVALS = 10


@frozen
class Packing:
    """A bin-packing question: can the other pods that need a node leave no room for this pod?"""

    room: Room
    demand: Demand
    rivals: Sequence[tuple[Demand, NodeSet]]
    """The requests of each competing pod, and the nodes that it may be scheduled to."""
    freed: NodeSet
    """Nodes on which evictions may make room for more than fits now."""

    def may_shut_out(self, nodes: NodeSet) -> bool:
        """Return whether competing pods can fill all of these nodes; True if there are too many placements to try."""
        if nodes.bit_count() > _MAX_NODES or len(self.rivals) > _MAX_RIVALS:
            return True
        teams = {frozenset[int]()}
        for position in list_positions(nodes):
            fillers = list(self._list_fillers(position, ()))
            teams = {team.union(more) for team in teams for more in fillers if team.isdisjoint(more)}
        return bool(teams)

    def _list_fillers(self, position: int, placed: tuple[int, ...]) -> Iterator[tuple[int, ...]]:
        """Yield each combination of competing pods that leaves no room for this pod on the node at `position`."""
        if not self._fits(self.demand, position, placed):
            yield placed
            return
        for number in range(max(placed, default=-1) + 1, len(self.rivals)):
            demand, candidates = self.rivals[number]
            if candidates >> position & 1 and (self.freed >> position & 1 or self._fits(demand, position, placed)):
                yield from self._list_fillers(position, (*placed, number))

    def _fits(self, demand: Demand, position: int, placed: tuple[int, ...]) -> bool:
        for resource, amount in demand.items():
            taken = sum(self.rivals[number][0].get(resource, 0) for number in placed)
            if taken + amount > self.room.supply(resource).free[position]:
                return False
        return True
