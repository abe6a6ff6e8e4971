"""What becomes of each pod if its node fails, or its zone."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import groupby
from operator import attrgetter
from typing import get_args

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Reading, Untrusted, attempt
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.merge import seen
from kubefolio.facts.scheduling import Doubt, DownReason, Fate, Fates, NodeTaint, Reason, Shortage, recorded
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.kubernetes.scheduling import UNREACHABLE
from kubefolio.model.failure.affinity import Affinities
from kubefolio.model.failure.contest import Contest, Replacement
from kubefolio.model.failure.control_plane import ControlPlane
from kubefolio.model.failure.daemons import AT_RISK, StorageDaemons
from kubefolio.model.failure.nodes import Demand, NodeIndex, NodeSet, Room, count_demand
from kubefolio.model.failure.volumes import UNKNOWN_MOUNT, Mount, index_mounts
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods

PodKey = tuple[str, str]

REASONS: tuple[Reason, ...] = (*get_args(DownReason), *get_args(Doubt), "moves")
"""The gravest first."""
_RANKS = {reason: position for position, reason in enumerate(REASONS)}
_PLAIN = {reason: Fate(reason) for reason in REASONS}
_REPLACING_OWNERS = ("ReplicaSet", "ReplicationController", "Job")
_BUILT_IN_OWNERS = frozenset({*_REPLACING_OWNERS, "StatefulSet", "DaemonSet", "Node"})
_TRAITS = attrgetter(
    "namespace", "owner", "rules", "cpu_request_cores", "memory_request_bytes", "claims", "is_terminating"
)
"""All that `_describe_shape` asks of a pod. Replicas are listed together, and agree in it."""
_ON_FAILED_NODE = NodeTaint(UNREACHABLE, Untrusted(""), Untrusted("NoSchedule"))


def rank(fate: Fate) -> int:
    """Return a number that's lower for a graver fate."""
    return _RANKS[fate.reason]


def is_of_operator(pod: Pod) -> bool:
    """Return whether a pod's controller isn't one of Kubernetes' own."""
    return pod.owner is not None and pod.owner.kind not in _BUILT_IN_OWNERS


def is_of_database(facts: FactSet, pod: Pod) -> bool:
    """Return whether a pod is managed by CloudNativePG. Other operators have a kind `Cluster`, too."""
    if pod.owner is None or pod.owner.kind != "Cluster":
        return False
    return (pod.namespace, pod.owner.name) in _index_databases(facts)


@once
def _index_databases(facts: FactSet) -> set[tuple[str, str]]:
    return {(database.namespace, database.name) for database in seen(facts.databases) if database.suspended is not True}


def group_zones(nodes: Iterable[Node]) -> Mapping[str, list[Node]]:
    """Return the nodes that are up in each zone; nothing unless there are several zones."""
    zones = defaultdict[str, list[Node]](list)
    for node in nodes:
        if node.zone and node.ready is True:
            zones[node.zone].append(node)
    return zones if len(zones) > 1 else {}


def find_fates(facts: FactSet) -> Mapping[PodKey, Fates]:
    """Return the fates of the pods on nodes that are up; raise NotReadError unless all that matters was read."""
    check_complete(facts.nodes, facts.pods, facts.deployments, facts.volume_claims, facts.volumes)
    ready = {node.name: node for node in facts.nodes.known if node.ready is True}
    if facts.edition == "public":
        pods = (pod for pod in facts.pods.known if pod.node in ready and not pod.is_finished)
        return {(pod.namespace, pod.name): recorded(pod.fates) for pod in pods}
    cluster = _Cluster(facts)
    in_zone: dict[PodKey, Fate] = {}
    for nodes in group_zones(ready.values()).values():
        in_zone.update(cluster.fail(nodes))
    combine = cache(Fates)  # most pods have the same
    fates = {}
    for node in ready.values():
        for key, fate in cluster.fail([node]):
            fates[key] = combine(fate, in_zone.get(key))
    return fates


def record_fates(facts: FactSet) -> FactSet:
    """Store with each pod its fates, for an edition that lacks the labels and rules that they follow from."""
    if facts.edition == "public":
        return facts
    fates = attempt(lambda: find_fates(facts))
    if isinstance(fates, Missing):
        return facts
    pods = tuple(replace(pod, fates=fates.get((pod.namespace, pod.name))) for pod in facts.pods.known)
    return replace(facts, pods=Reading(pods, facts.pods.origin))


class _Cluster:
    """A cluster as it is now, indexed so that a failure only costs as much as the pods that it takes down."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        self._daemons = StorageDaemons(facts)
        self._nodes = NodeIndex(facts.nodes.known)
        pods = [pod for pod in facts.pods.known if pod.node in self._nodes.positions and not pod.is_finished]
        self._room = Room(facts.nodes.known, pods)
        self._affinities = Affinities(self._nodes, pods)
        self._control_plane = ControlPlane(facts)
        self._mounts = index_mounts(facts)
        self._pending = self._add_up_pending(facts.pods.known)
        self._lowest_priority = min((recorded(pod.rules).priority for pod in pods), default=0)
        self._assigned: set[PodKey] = set()
        for workload in seen(facts.deployments, facts.stateful_sets, facts.rollouts):
            if workload.has_node_name is True:
                self._assigned.update((pod.namespace, pod.name) for pod in index_pods(facts).get(key_of(workload), ()))
        self._pods = defaultdict[str, list[tuple[int, Pod]]](list)
        shapes: dict[Hashable, int] = {}
        for _, group in groupby(pods, _TRAITS):
            replicas = list(group)
            shape = shapes.setdefault(self._describe_shape(replicas[0]), len(shapes))
            for pod in replicas:
                self._pods[pod.node].append((shape, pod))

    def fail(self, lost: Sequence[Node]) -> Iterator[tuple[PodKey, Fate]]:
        """Yield the fate of each pod on these nodes."""
        by_shape = defaultdict[int, list[Pod]](list)
        for node in lost:
            for shape, pod in self._pods[node.name]:
                by_shape[shape].append(pod)
        daemons = self._daemons.list_needed({node.name for node in lost})
        needed = {(pod.namespace, pod.name) for pod in daemons}
        for pods, fate in self._decide(by_shape.values(), lost):
            for pod in pods:
                key = (pod.namespace, pod.name)
                yield key, AT_RISK if key in needed else fate

    def _describe_shape(self, pod: Pod) -> Hashable:
        """Return all that a pod's fate depends on, so that it's decided once for pods that are alike."""
        ties = self._affinities.of(pod)
        return (
            replace(recorded(pod.rules), labels=()),
            tuple(ties.belongs),
            pod.cpu_request_cores,
            pod.memory_request_bytes,
            tuple(self._list_mounts(pod)),
            pod.owner and pod.owner.kind,
            is_of_database(self._facts, pod),
            pod.is_terminating,
            (pod.namespace, pod.name) in self._assigned,
        )

    def _decide(self, groups: Iterable[list[Pod]], lost: Sequence[Node]) -> Iterator[tuple[Sequence[Pod], Fate]]:
        """Yield the fate of each group of pods that are alike."""
        alive = self._nodes.ready & ~self._nodes.named(node.name for node in lost)
        obstacle = self._control_plane.find_obstacle(lost)
        contenders = []
        for pods in groups:
            pod = pods[0]
            is_of_node = pod.owner and pod.owner.kind in ("DaemonSet", "Node")
            if is_of_node or (pod.namespace, pod.name) in self._assigned:
                yield pods, _PLAIN["pinned"]
                continue
            replacement = self._plan(pods, alive)
            reasons: list[Reason] = [*self._list_obstacles(replacement, alive), obstacle or "moves"]
            if hindrance := _explain_no_replacement(pod):
                reasons.append(hindrance)
            fate = _PLAIN[min(reasons, key=_RANKS.__getitem__)]
            if hindrance or obstacle == "control-plane" or not replacement.suitable:
                yield pods, fate
            else:
                contenders.append((replacement, fate))
        yield from self._schedule(contenders)

    def _add_up_pending(self, pods: Iterable[Pod]) -> Mapping[NodeSet, Demand]:
        """Return the requests of pending pods that may start once others have moved, by the nodes that suit them."""
        pending = defaultdict[NodeSet, Counter[str]](Counter)
        for pod in pods:
            if pod.node or pod.is_finished:
                continue
            rules = recorded(pod.rules)
            if rules.affinity or rules.has_other_rules or pod.reason != "Unschedulable":
                pending[self._nodes.suiting(rules)].update(count_demand(pod))
        return pending

    def _list_mounts(self, pod: Pod) -> list[Mount]:
        return [self._mounts.get((pod.namespace, claim), UNKNOWN_MOUNT) for claim in pod.claims]

    def _plan(self, pods: Sequence[Pod], alive: NodeSet) -> Replacement:
        pod = pods[0]
        suitable = alive & self._nodes.suiting(recorded(pod.rules))
        for mount in self._list_mounts(pod):
            suitable &= self._nodes.matching(mount.node_terms)
        ties = self._affinities.of(pod)
        permitted = suitable
        for party in ties.avoids:
            if party.term.is_exact:
                permitted &= ~party.domains
        demand = count_demand(pod)
        return Replacement(pod, pods, demand, ties, suitable, permitted, self._room.fitting(demand, permitted))

    def _list_obstacles(self, replacement: Replacement, alive: NodeSet) -> Iterator[Reason]:
        """Yield what keeps a pod down, or may, whatever the other pods do."""
        pod = replacement.pod
        rules = recorded(pod.rules)
        has_operator = is_of_operator(pod)
        may_be_force_deleted = has_operator and not is_of_database(self._facts, pod)
        for mount in self._list_mounts(pod):
            if mount.node_terms and not alive & self._nodes.matching(mount.node_terms):
                yield "data"
            elif mount.obstacle == "attached" and may_be_force_deleted:
                continue
            elif mount.obstacle:
                yield mount.obstacle
        if has_operator:
            yield "operator"
        elif not replacement.suitable:
            yield "pinned"
        if rules.has_host_data:
            yield "host-path"
        may_return = any(toleration.tolerates(_ON_FAILED_NODE) for toleration in rules.tolerations)
        if may_return or not _is_modelled(replacement):
            yield "constraint"

    def _schedule(self, contenders: Sequence[tuple[Replacement, Fate]]) -> Iterator[tuple[Sequence[Pod], Fate]]:
        """Yield the fates of pods that get a replacement, given the best that each can hope for."""
        replacements = [replacement for replacement, _ in contenders]
        contest = Contest(self._nodes, self._room, replacements, self._pending)
        may_preempt = any(self._may_preempt(replacement, contest) for replacement in replacements)
        for replacement, at_best in contenders:
            if may_preempt:
                yield replacement.alike, _PLAIN["preemption"]
            else:
                yield replacement.alike, min(at_best, self._place(replacement, contest), key=rank)

    def _place(self, replacement: Replacement, contest: Contest) -> Fate:
        if not _is_modelled(replacement):
            return _PLAIN["constraint"]
        if not replacement.permitted:
            return _PLAIN["anti-affinity"]
        permitted = replacement.permitted
        may_follow = False
        for party in replacement.ties.joins:
            permitted &= party.domains
            may_follow = contest.moving[party] > 0
        candidates = replacement.candidates & permitted
        if contest.is_sure(replacement, candidates):
            return _PLAIN["moves"]
        if candidates or may_follow:
            return _PLAIN["order"]
        return Fate("room", self._find_shortage(replacement, permitted)) if permitted else _PLAIN["pinned"]

    def _find_shortage(self, replacement: Replacement, nodes: NodeSet) -> Shortage | None:
        for resource in ("memory", "cpu"):
            needed = replacement.demand.get(resource, 0)
            free = self._room.supply(resource).most(nodes)
            if needed > free:
                return Shortage(resource, needed, free)
        return None

    def _may_preempt(self, replacement: Replacement, contest: Contest) -> bool:
        """Return whether a pod may find no node, and could get one by evicting pods of lower priority."""
        rules = recorded(replacement.pod.rules)
        if not rules.preempts or rules.priority <= self._lowest_priority:
            return False
        if self._place(replacement, contest).reason == "moves":
            return False
        if any(party.lowest_priority < rules.priority for party in replacement.ties.avoids):
            return True
        return contest.keeping_room(replacement, replacement.candidates) != replacement.permitted


def _is_modelled(replacement: Replacement) -> bool:
    return replacement.ties.is_exact and not recorded(replacement.pod.rules).has_other_rules


def _explain_no_replacement(pod: Pod) -> Reason | None:
    """Return why no controller creates another pod for this one."""
    if pod.owner is None or pod.is_terminating is True:
        return "no-controller"
    if pod.owner.kind == "StatefulSet":
        return "stateful"
    if pod.owner.kind in _REPLACING_OWNERS and not recorded(pod.rules).is_evicted:
        return "not-evicted"
    return None
