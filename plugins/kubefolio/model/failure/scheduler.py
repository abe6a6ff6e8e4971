"""Simulate where the scheduler can put new pods after a node failure, and which pods it may preempt for them."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.scheduling import Fate, Shortage, recorded
from kubefolio.facts.workloads import Pod
from kubefolio.model.failure.affinity import Affinities, Party
from kubefolio.model.failure.contest import Contest, Replacement
from kubefolio.model.failure.nodes import NodeIndex, NodeSet, PodKey, Room, count_demand, list_positions
from kubefolio.model.failure.packing import Packing
from kubefolio.model.failure.preemption import Preemption, priority_of
from kubefolio.model.failure.spread import Skews
from kubefolio.model.failure.volumes import UNKNOWN_MOUNT, MountLimit, index_mounts

MOVES = Fate("moves")
_MAX_VICTIMS = 500
"""With more possible victims of preemption than this, the simulation assumes that any pod may be evicted."""


class Scheduler:
    """What the scheduler knows about a cluster."""

    def __init__(self, facts: FactSet) -> None:
        """Index nodes, volumes, and the pods that have a node or wait for one."""
        self.nodes = NodeIndex(facts.nodes.known)
        known = {"", *self.nodes.positions}
        self.pods = [pod for pod in facts.pods.known if pod.node in known and not pod.is_finished]
        self.room = Room(facts.nodes.known, self.pods)
        self.affinities = Affinities(self.nodes, self.pods)
        self.lowest_priority = min(map(priority_of, self.pods), default=0)
        self.pods_by_node = defaultdict[str, list[Pod]](list)
        for pod in self.pods:
            self.pods_by_node[pod.node].append(pod)
        budgets = self.pods if facts.disruption_budgets.gap() else seen(facts.disruption_budgets)
        self.budgeted = {budget.namespace for budget in budgets}
        """Namespaces that may have a disruption budget."""
        self._mounts = index_mounts(facts)

    def list_mounts(self, pod: Pod) -> list[MountLimit]:
        """Return, for each PVC of a pod, where it can be mounted and what keeps it from moving."""
        return [self._mounts.get((pod.namespace, claim), UNKNOWN_MOUNT) for claim in pod.claims]

    def plan(self, pods: Sequence[Pod], alive: NodeSet) -> Replacement:
        """Return the nodes that could take replacements for these equal pods, if no other pod moved."""
        pod = pods[0]
        suitable = alive & self.nodes.suiting(recorded(pod.rules))
        for mount in self.list_mounts(pod):
            suitable &= self.nodes.matching(mount.node_terms)
        ties = self.affinities.of(pod)
        permitted = suitable
        for party in ties.avoids:
            if party.term.is_exact:
                permitted &= ~party.domains
        demand = count_demand(pod)
        return Replacement(pod, pods, demand, ties, suitable, permitted, self.room.fitting(demand, permitted))


def is_modelled(replacement: Replacement) -> bool:
    """Return whether the simulation understands all of a pod's scheduling rules."""
    return replacement.ties.is_exact and not recorded(replacement.pod.rules).has_other_rules


class Rescheduling:
    """The pods that look for a node after one failure: replacements, pending pods, and those that they evict."""

    def __init__(
        self,
        scheduler: Scheduler,
        alive: NodeSet,
        arriving: Sequence[Replacement],
        lost: Collection[Pod] = (),
        deleted: Collection[Pod] = (),
    ) -> None:
        """Find the pods that may be preempted, also by preempted pods. Lost pods count for affinity until deleted."""
        self.victims: dict[PodKey, Pod] = {}
        self._scheduler = scheduler
        self._alive = alive
        self._arriving = list(arriving)
        self._rivals: list[Replacement] = []
        """The pods that need a node, each with every node that it could get, also through evictions."""
        self._freed: NodeSet = 0
        """Nodes that may get room by an eviction."""
        self._leaving: set[PodKey] = set()
        self._changing = Counter[Party]()
        self._moving: set[Party] = set()
        self._unsettled: set[Party] = set()
        """The groups of pods, as affinity terms select them, that may vanish from a topology domain."""
        self._skews = Skews(scheduler.nodes, alive, self._leaving, self._changing)
        self._note_change([*lost, *scheduler.pods_by_node[""]])
        for pod in deleted:
            self._unsettled.update(scheduler.affinities.of(pod).belongs)
        self._contest = self._hold_contest()
        while not self.may_evict_any and (victims := self._find_victims()):
            self._evict(victims)
            self._contest = self._hold_contest()

    @property
    def may_evict_any(self) -> bool:
        """Whether so many pods may be preempted that the simulation gives up, and assumes that any pod may be."""
        return len(self.victims) > _MAX_VICTIMS

    def place(self, replacement: Replacement) -> Fate:
        """Return a replacement pod's outcome: `moves` if it surely gets a node, else the obstacle, such as `room`."""
        if not is_modelled(replacement):
            return Fate("constraint")
        if self._finds_node(replacement, is_one_enough=True) or self._wins_node(replacement):
            return MOVES
        possible = self.find_possible(replacement)
        if possible & self._freed:
            return Fate("eviction")
        if self._scheduler.room.fitting(replacement.demand, possible):
            return Fate("order")
        if possible:
            return Fate("room", self._find_shortage(replacement, possible))
        if not replacement.permitted:
            return Fate("anti-affinity")
        _, spread_allows = self._skews.find_open(replacement)
        return Fate("pinned" if replacement.permitted & spread_allows else "spread")

    def find_open(self, replacement: Replacement) -> NodeSet:
        """Return the nodes that a new pod's affinity and spread rules surely allow, ignoring pods that also move."""
        nodes, _ = self._skews.find_open(replacement)
        for party in replacement.ties.joins:
            nodes &= 0 if party in self._unsettled else party.domains
        return nodes & replacement.permitted

    def find_possible(self, replacement: Replacement, *, may_preempt: bool = False) -> NodeSet:
        """Return the nodes that a pod's constraints may allow, whether or not they have room."""
        nodes = replacement.suitable
        ties = replacement.ties
        priority = priority_of(replacement.pod)
        for party in ties.avoids:
            may_yield = party in self._unsettled or (may_preempt and party.lowest_priority < priority)
            if party.term.is_exact and not may_yield:
                nodes &= ~party.domains
        for party in ties.joins:
            if party not in self._moving and party not in self._unsettled:
                nodes &= party.domains
        if ties.spreads and not may_preempt:
            nodes &= self._skews.find_open(replacement)[1]
        return nodes

    def _note_change(self, pods: Collection[Pod]) -> None:
        for pod in pods:
            if parties := self._scheduler.affinities.of(pod).belongs:
                self._leaving.add((pod.namespace, pod.name))
                self._changing.update(parties)

    def _hold_contest(self) -> Contest:
        """Return the `Contest` among all pods that need a node, including nodes opened by affinity to moved pods."""
        while True:
            self._rivals = [self._widen(replacement) for replacement in self._arriving]
            contest = Contest(self._scheduler.nodes, self._scheduler.room, self._rivals)
            if self._moving.issuperset(contest.moving):
                return contest
            self._moving.update(contest.moving)

    def _widen(self, replacement: Replacement) -> Replacement:
        possible = self.find_possible(replacement)
        if possible == replacement.permitted and not self._freed:
            return replacement
        candidates = self._scheduler.room.fitting(replacement.demand, possible) | (possible & self._freed)
        return replace(replacement, permitted=possible, candidates=candidates)

    def _evict(self, victims: dict[PodKey, Pod]) -> None:
        self.victims |= victims
        self._note_change(victims.values())
        self._freed |= self._scheduler.nodes.named(pod.node for pod in victims.values())
        for pod in victims.values():
            replacement = self._scheduler.plan([pod], self._alive)
            self._arriving.append(replacement)
            self._unsettled.update(replacement.ties.belongs)

    def _find_victims(self) -> dict[PodKey, Pod]:
        """Return the pods, beyond the known victims, that may be preempted by a pod that finds no free node."""
        victims: dict[PodKey, Pod] = {}
        for replacement in self._arriving:
            if not self._may_preempt(replacement) or self._finds_node(replacement):
                continue
            for position in list_positions(self.find_possible(replacement, may_preempt=True)):
                victims.update(((pod.namespace, pod.name), pod) for pod in self._list_in_way(replacement, position))
                if len(victims) > _MAX_VICTIMS:
                    return victims
        return {key: pod for key, pod in victims.items() if key not in self.victims}

    def _may_preempt(self, replacement: Replacement) -> bool:
        rules = recorded(replacement.pod.rules)
        return rules.preempts and rules.priority > self._scheduler.lowest_priority

    def _finds_node(self, replacement: Replacement, *, is_one_enough: bool = False) -> bool:
        candidates = self.find_open(replacement) & replacement.candidates
        if not candidates or not is_modelled(replacement):
            return False
        if self._contest.is_sure(replacement, candidates):
            return True
        if self._may_meet_opponent(replacement):
            return False
        own = _count_siblings(replacement.alike) if is_one_enough else 1
        rivals = []
        for rival in self._rivals:
            copies = len(rival.alike) - own if rival.pod is replacement.pod else len(rival.alike)
            if rival.candidates & candidates:
                rivals += [(rival.demand, rival.candidates)] * copies
        return not Packing(self._scheduler.room, replacement.demand, rivals, self._freed).may_shut_out(candidates)

    def _may_meet_opponent(self, replacement: Replacement) -> bool:
        """Return whether a pod has anti-affinity to another pod that also needs a node."""
        ties = replacement.ties
        return any(self._contest.moving[party] > (party in ties.belongs) for party in ties.avoids)

    def _wins_node(self, replacement: Replacement) -> bool:
        """Return whether a pod is sure to get a node by preemption."""
        if not self._may_preempt(replacement) or self._may_meet_opponent(replacement):
            return False
        priority = priority_of(replacement.pod)
        if any(party.lowest_priority < priority for party in replacement.ties.joins):
            return False  # preemption first removes every lower-priority pod, which may break the affinity
        positions = list_positions(self.find_open(replacement))
        return any(self._attempt(replacement, position).is_sure() for position in positions)

    def _attempt(self, preemptor: Replacement, position: int) -> Preemption:
        scheduler = self._scheduler
        name = scheduler.nodes.names[position]
        newcomers = []
        for rival in self._rivals:
            if rival.candidates >> position & 1:
                newcomers += [pod for pod in rival.alike if pod is not preemptor.pod and pod.node != name]
        free = {resource: scheduler.room.supply(resource).free[position] for resource in preemptor.demand}
        residents = scheduler.pods_by_node[name]
        return Preemption(preemptor.pod, free, residents, newcomers, scheduler.budgeted)

    def _list_in_way(self, preemptor: Replacement, position: int) -> Iterator[Pod]:
        """Yield the pods of lower priority that may keep a pod off a node, if it would fit without them."""
        attempt = self._attempt(preemptor, position)
        if not attempt.is_possible(self.victims):
            return
        yield from attempt.list_victims()
        opposed = {*preemptor.ties.avoids, *(party for _, party in preemptor.ties.spreads)}
        for pod in attempt.residents:
            is_opposed = opposed.intersection(self._scheduler.affinities.of(pod).belongs)
            if is_opposed and priority_of(pod) < priority_of(preemptor.pod):
                yield pod

    def _find_shortage(self, replacement: Replacement, nodes: NodeSet) -> Shortage | None:
        for resource in ("memory", "cpu"):
            needed = replacement.demand.get(resource, 0)
            free = self._scheduler.room.supply(resource).most(nodes)
            if needed > free:
                return Shortage(resource, needed, free)
        return None


def _count_siblings(pods: Sequence[Pod]) -> int:
    """Group these pods by ReplicaSet and return the smallest group's size; 1 if the owner is no ReplicaSet."""
    if pods[0].owner is None or pods[0].owner.kind != "ReplicaSet":
        return 1
    return min(Counter((pod.namespace, pod.owner) for pod in pods).values())
