"""What becomes of each pod if its node fails, or its zone."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import chain, groupby
from operator import attrgetter
from typing import get_args

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Reading, Untrusted, attempt
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.merge import seen
from kubefolio.facts.scheduling import Doubt, DownReason, Fate, Fates, NodeTaint, Reason, recorded
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.kubernetes.scheduling import UNREACHABLE
from kubefolio.model.failure.contest import Replacement
from kubefolio.model.failure.control_plane import ControlPlane
from kubefolio.model.failure.daemons import AT_RISK, StorageDaemons
from kubefolio.model.failure.nodes import NodeSet, PodKey
from kubefolio.model.failure.scheduler import Rescheduling, Scheduler, is_modelled
from kubefolio.model.failure.software import may_replace_nodes
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods
from kubefolio.support.frozen import frozen

REASONS: tuple[Reason, ...] = (*get_args(DownReason), *get_args(Doubt), "moves")
"""All reasons for what becomes of a pod after a node failure, from the worst to `moves`."""
_RANKS = {reason: position for position, reason in enumerate(REASONS)}
_PLAIN = {reason: Fate(reason) for reason in REASONS}
_BUILT_IN_OWNERS = frozenset({"ReplicaSet", "ReplicationController", "Job", "StatefulSet", "DaemonSet", "Node"})
_TRAITS = attrgetter(
    "namespace", "owner", "rules", "cpu_request_cores", "memory_request_bytes", "claims", "is_terminating"
)
"""Reads the fields of a pod that decide how it's rescheduled. Replicas agree in them, so are judged once."""
_ENDS_WITH_NEW_NODE = frozenset({"pinned", "anti-affinity", "spread", "room", "stateful", "attached", "not-evicted"})
"""The reasons for staying down that no longer apply if an autoscaler deletes the lost node and adds a new one."""
_ON_FAILED_NODE = NodeTaint(UNREACHABLE, Untrusted(""), Untrusted("NoSchedule"))


def rank(fate: Fate) -> int:
    """Return a sort key for a pod's outcome after a node failure: the worse the outcome, the lower the number."""
    return _RANKS[fate.reason]


def is_of_operator(pod: Pod) -> bool:
    """Return whether a pod is owned by a custom resource, and not by a built-in kind such as ReplicaSet."""
    return pod.owner is not None and pod.owner.kind not in _BUILT_IN_OWNERS


def is_of_database(facts: FactSet, pod: Pod) -> bool:
    """Return whether a pod is managed by CloudNativePG. Other operators have a kind `IndexedCluster`, too."""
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


def group_nodes(facts: FactSet) -> Mapping[str, list[Node]]:
    """Return `{name: [node]}` for each ready node: the single-node failures to simulate."""
    return {node.name: [node] for node in facts.nodes.known if node.ready is True}


@frozen
class PodOutcomes:
    """What the failures of nodes, or of zones, do to pods."""

    fates: dict[PodKey, Fate]
    """What becomes of each pod when the node or zone that it runs in fails."""
    evictions: dict[PodKey, tuple[Untrusted, ...]]
    """For each pod, the other nodes or zones after whose failure the pod may be preempted."""


@once
def find_pod_outcomes(facts: FactSet) -> tuple[PodOutcomes, PodOutcomes]:
    """Return what node failures do to pods, and what zone failures do; raise NotReadError if an input wasn't read."""
    check_complete(facts.nodes, facts.pods, facts.deployments, facts.volume_claims, facts.volumes)
    if facts.edition == "public":
        return _recall_outcomes(facts)
    cluster = index_cluster(facts)
    return cluster.fail_each(group_nodes(facts)), cluster.fail_each(group_zones(facts.nodes.known))


@once
def index_cluster(facts: FactSet) -> IndexedCluster:
    """Return the cluster indexed for simulating failures. It needs unredacted facts."""
    return IndexedCluster(facts)


def _recall_outcomes(facts: FactSet) -> tuple[PodOutcomes, PodOutcomes]:
    ready = group_nodes(facts)
    by_node = PodOutcomes({}, {})
    by_zone = PodOutcomes({}, {})
    for pod in facts.pods.known:
        if pod.node not in ready or pod.is_finished:
            continue
        key = (pod.namespace, pod.name)
        fates = recorded(pod.fates)
        by_node.fates[key] = fates.node
        if fates.zone:
            by_zone.fates[key] = fates.zone
        if fates.evicted_with_nodes or fates.evicted_with_zones:
            by_node.evictions[key] = fates.evicted_with_nodes
            by_zone.evictions[key] = fates.evicted_with_zones
    return by_node, by_zone


def find_fates(facts: FactSet) -> Mapping[PodKey, Fates]:
    """Return what becomes of each pod if its node or zone fails; raise NotReadError if an input wasn't read."""
    by_node, by_zone = find_pod_outcomes(facts)
    combine = cache(Fates)  # most pods have the same
    return {
        key: combine(fate, by_zone.fates.get(key), by_node.evictions.get(key, ()), by_zone.evictions.get(key, ()))
        for key, fate in by_node.fates.items()
    }


def record_fates(facts: FactSet) -> FactSet:
    """Store with each pod what a node failure does to it, since the public site lacks the data to work that out."""
    if facts.edition == "public":
        return facts
    fates = attempt(lambda: find_fates(facts))
    if isinstance(fates, Missing):
        return facts
    pods = tuple(replace(pod, fates=fates.get((pod.namespace, pod.name))) for pod in facts.pods.known)
    return replace(facts, pods=Reading(pods, facts.pods.origin))


class IndexedCluster:
    """A cluster as it is now, indexed so that a failure only costs as much as the pods that it takes down."""

    def __init__(self, facts: FactSet) -> None:
        """Index unredacted facts; raise NotReadError if they lack scheduling rules such as affinity and taints."""
        self.scheduler = Scheduler(facts)
        self._facts = facts
        self._nodes = self.scheduler.nodes
        self._daemons = StorageDaemons(facts)
        self._control_plane = ControlPlane(facts)
        self._may_replace_nodes = may_replace_nodes(facts)
        self._assigned: set[PodKey] = set()
        for workload in seen(facts.deployments, facts.stateful_sets, facts.rollouts):
            if workload.has_node_name is True:
                self._assigned.update((pod.namespace, pod.name) for pod in index_pods(facts).get(key_of(workload), ()))
        self._pods = defaultdict[str, defaultdict[int, list[Pod]]](lambda: defaultdict(list))
        """The pods by node name, and then by a number that pods with the same scheduling rules share."""
        shapes: dict[Hashable, int] = {}
        for _, group in groupby(self.scheduler.pods, _TRAITS):
            replicas = list(group)
            shape = shapes.setdefault(self._describe_shape(replicas[0]), len(shapes))
            for pod in replicas:
                self._pods[pod.node][shape].append(pod)

    def fail_each(self, failures: Mapping[str, Sequence[Node]]) -> PodOutcomes:
        """Return what happens to pods if each group of nodes fails, one at a time."""
        outcomes = PodOutcomes({}, {})
        for name, lost in failures.items():
            decided, victims = self._fail(lost)
            for pods, fate in decided:
                for pod in pods:
                    outcomes.fates[pod.namespace, pod.name] = fate
            for pod in self._daemons.list_needed({node.name for node in lost}):
                outcomes.fates[pod.namespace, pod.name] = AT_RISK
            for key in victims:
                outcomes.evictions[key] = (*outcomes.evictions.get(key, ()), Untrusted(name))
        return outcomes

    def is_bound_to_node(self, pod: Pod) -> bool:
        """Return whether a pod got its node without the scheduler choosing it."""
        is_of_node = pod.owner is not None and pod.owner.kind in ("DaemonSet", "Node")
        return is_of_node or (pod.namespace, pod.name) in self._assigned

    def _describe_shape(self, pod: Pod) -> Hashable:
        """Return a key of all that decides how a pod is rescheduled, so that equal pods are simulated only once."""
        return (
            replace(recorded(pod.rules), labels=()),
            tuple(self.scheduler.affinities.of(pod).belongs),
            pod.cpu_request_cores,
            pod.memory_request_bytes,
            tuple(self.scheduler.list_mounts(pod)),
            pod.owner and pod.owner.kind,
            is_of_database(self._facts, pod),
            pod.is_terminating,
            self.is_bound_to_node(pod),
        )

    def _group_alike(self, nodes: Iterable[Node]) -> list[list[Pod]]:
        by_shape = defaultdict[int, list[Pod]](list)
        for node in nodes:
            for shape, pods in self._pods[node.name].items():
                by_shape[shape] += pods
        return list(by_shape.values())

    def _fail(self, lost: Sequence[Node]) -> tuple[list[tuple[Sequence[Pod], Fate]], Iterable[PodKey]]:
        """Simulate losing these nodes: return the outcome for each group of equal pods, and the preempted pods."""
        alive = self._nodes.ready & ~self._nodes.named(node.name for node in lost)
        obstacle = self._control_plane.find_obstacle(lost)
        groups = self._group_alike(lost)
        decided: list[tuple[Sequence[Pod], Fate]] = []
        contenders: list[tuple[Replacement, Fate]] = []
        for pods in groups:
            if self.is_bound_to_node(pods[0]):
                decided.append((pods, _PLAIN["pinned"]))
                continue
            replacement = self.scheduler.plan(pods, alive)
            hindrance = self._explain_no_replacement(pods[0])
            reasons: list[Reason | None] = [*self._list_obstacles(replacement, alive), obstacle, hindrance, "moves"]
            at_best = min((self._soften(_PLAIN[reason]) for reason in reasons if reason), key=rank)
            if hindrance not in (None, "release") or obstacle == "control-plane" or not replacement.suitable:
                decided.append((pods, at_best))
            else:
                contenders.append((replacement, at_best))
        if obstacle == "control-plane":
            return decided, ()
        rescheduling = self._reschedule([replacement for replacement, _ in contenders], groups, alive)
        for replacement, at_best in contenders:
            fate = min(at_best, self._soften(rescheduling.place(replacement)), key=rank)
            decided.append((replacement.alike, _PLAIN["preemption"] if rescheduling.may_evict_any else fate))
        return decided, () if rescheduling.may_evict_any else rescheduling.victims

    def _reschedule(self, replacements: list[Replacement], groups: list[list[Pod]], alive: NodeSet) -> Rescheduling:
        pending = [self.scheduler.plan(pods, alive) for pods in self._pods[""].values()]
        tied = [pods for pods in groups if self.scheduler.affinities.of(pods[0]).belongs]
        lost = list(chain.from_iterable(tied))
        deleted = [pod for pod in lost if self._is_force_deleted(pod) is not False]
        return Rescheduling(self.scheduler, alive, replacements + pending, lost, deleted)

    def _soften(self, fate: Fate) -> Fate:
        return _PLAIN["autoscaler"] if self._may_replace_nodes and fate.reason in _ENDS_WITH_NEW_NODE else fate

    def _is_force_deleted(self, pod: Pod) -> bool | None:
        """Return whether a storage system deletes a pod on a lost node; None if that isn't known."""
        if pod.owner is None or pod.owner.kind not in ("ReplicaSet", "StatefulSet"):
            return False
        releases = [mount.released_for for mount in self.scheduler.list_mounts(pod)]
        if any(kinds and pod.owner.kind in kinds for kinds in releases):
            return True
        return None if None in releases else False

    def _explain_no_replacement(self, pod: Pod) -> Reason | None:
        """Return why no controller would replace a pod on a lost node, such as `no-controller`; None if one would."""
        if pod.owner is None or pod.is_terminating is True:
            return "no-controller"
        if not is_of_operator(pod) and not recorded(pod.rules).is_evicted:
            return "not-evicted"
        return self._unless_deleted(pod, "stateful") if pod.owner.kind == "StatefulSet" else None

    def _unless_deleted(self, pod: Pod, reason: Reason) -> Reason | None:
        """Return why a lost pod stays down: `reason`; None if it's force-deleted; `release` if that isn't known."""
        is_deleted = self._is_force_deleted(pod)
        if is_deleted is None:
            return "release"
        return None if is_deleted else reason

    def _list_obstacles(self, replacement: Replacement, alive: NodeSet) -> Iterator[Reason | None]:
        """Yield the reasons why a lost pod may stay down however much room there is, such as a local volume."""
        pod = replacement.pod
        rules = recorded(pod.rules)
        has_operator = is_of_operator(pod)
        operator_may_delete = has_operator and not is_of_database(self._facts, pod)
        for mount in self.scheduler.list_mounts(pod):
            if mount.node_terms and not alive & self._nodes.matching(mount.node_terms):
                yield "autoscaler" if self._may_replace_nodes else "data"
            if mount.obstacle != "attached":
                yield mount.obstacle
            elif not operator_may_delete:
                yield self._unless_deleted(pod, "attached")
        if has_operator:
            yield "operator"
        elif not replacement.suitable:
            yield "pinned"
        if rules.has_host_data:
            yield "host-path"
        may_return = any(toleration.tolerates(_ON_FAILED_NODE) for toleration in rules.tolerations)
        if may_return or not is_modelled(replacement):
            yield "constraint"
