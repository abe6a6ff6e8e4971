"""Changes that help against node failures. Each returns the facts after the change, or None if it can't be made."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Sequence
from math import ceil

from msgspec.structs import replace

from kubefolio.facts.base import Namespaced, Untrusted, need
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.failure import Remedy
from kubefolio.facts.merge import seen
from kubefolio.facts.scheduling import recorded
from kubefolio.facts.workloads import Pod
from kubefolio.integrations import longhorn_placement
from kubefolio.model.failure.fates import IndexedCluster, index_cluster, is_of_database
from kubefolio.model.failure.nodes import CORDON, NodeSet, list_positions
from kubefolio.model.failure.replicas import Replicas, group_replicas
from kubefolio.model.failure.scheduler import Rescheduling, Scheduler, is_modelled
from kubefolio.model.failure.software import allows_replicas
from kubefolio.model.ownership import Key, key_of
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.frozen import frozen

FOR_LACK_OF_ROOM = ("room", "order", "eviction")
_GIB = 2**30
_MEMBERS = 3


@frozen
class Applied:
    """A simulated change, such as one more replica, and the facts as they'd be after it."""

    remedy: Remedy
    facts: FactSet


def is_set_already(facts: FactSet, remedy: Remedy, keys: set[Key]) -> bool:
    """Return whether the volumes, database or Deployment that should get a second replica already ask for one."""
    if remedy.kind == "volume-replica":
        pods = [pod for key in keys for pod in group_replicas(facts)[key].pods]
        claims = {(pod.namespace, claim) for pod in pods for claim in pod.claims}
        volumes = [each for each in seen(facts.longhorn_volumes) if (each.claim_namespace, each.claim) in claims]
        return bool(volumes) and all(volume.replicas > 1 for volume in volumes)
    if remedy.kind == "instance":
        counts = [each.instances for each in seen(facts.databases) if ("Cluster", each.namespace, each.name) in keys]
        return any(isinstance(count, int) and count > 1 for count in counts)
    return remedy.kind == "replica" and any(key_of(one) in keys and one.desired > 1 for one in seen(facts.deployments))


def is_release_unread(facts: FactSet) -> bool:
    """Return whether Longhorn's pod deletion policy wasn't read."""
    return bool(facts.longhorn_settings.gap())


def release_volumes(facts: FactSet) -> Applied:
    """Simulate setting Longhorn to delete the pods of a lost node, which frees their volumes."""
    return Applied(Remedy("release"), longhorn_placement.release_all(facts))


def replicate_volumes(facts: FactSet, users: dict[str, Pod]) -> Applied | None:
    """Simulate one more replica of each Longhorn volume in `users`, which maps volumes to pods that mount them."""
    changed = longhorn_placement.add_replicas(facts, users)
    places = longhorn_placement.list_volume_places(changed)
    helped = [users[place.volume] for place in places if place.volume in users and len(place.replica_nodes) > 1]
    return Applied(Remedy("volume-replica", _name(helped)), changed) if helped else None


def can_add_replica(facts: FactSet, replicas: Replicas) -> bool:
    """Return whether a workload with one pod can safely run two: CloudNativePG, or stateless software like CoreDNS."""
    pod = replicas.pods[0]
    if len(replicas.pods) > 1 or pod.owner is None:
        return False
    is_stateless = pod.owner.kind == "ReplicaSet" and not pod.claims
    return is_of_database(facts, pod) or (is_stateless and allows_replicas(pod))


def add_replica(facts: FactSet, pod: Pod) -> Applied | None:
    """Simulate a second pod on another node; None if no node takes it. A database's pod gets a separate volume."""
    node = _find_place(facts, replace(pod, claims=()), [pod])
    if node is None:
        return None
    second = replace(pod, name=Untrusted(f"{pod.name}+1"), node=node, claims=())
    remedy = Remedy("instance" if is_of_database(facts, pod) else "replica", _name([pod]), (node,))
    return Applied(remedy, _with_pods(facts, (*facts.pods.known, second)))


def can_spread(facts: FactSet, replicas: Replicas) -> bool:
    """Return whether a ReplicaSet or StatefulSet has pods on one node that no shared ReadWriteOnce PVC keeps there."""
    first = replicas.pods[0]
    if len({pod.node for pod in replicas.pods}) == len(replicas.pods):
        return False
    if first.owner is None or first.owner.kind not in ("ReplicaSet", "StatefulSet"):
        return False
    shared = set(first.claims).intersection(replicas.pods[1].claims)
    for claim in facts.volume_claims.if_installed if shared else ():
        is_shared = claim.namespace == first.namespace and claim.name in shared
        if is_shared and {"ReadWriteMany", "ReadOnlyMany"}.isdisjoint(need(claim.access_modes)):
            return False
    return True


def spread_replicas(facts: FactSet, replicas: Replicas) -> Applied | None:
    """Simulate moving a workload's pods to other nodes until it survives any node's loss; None if that fails."""
    pods = list(replicas.pods)
    moved: list[Pod] = []
    while True:
        crowded, count = Counter(pod.node for pod in pods).most_common(1)[0]
        if len(pods) - count >= replicas.needed:
            break
        leaving = [pod for pod in pods if pod.node == crowded][-1]
        node = _find_place(facts, leaving, pods) if count > 1 else None
        if node is None:
            return None
        arrived = replace(leaving, node=node)
        moved.append(arrived)
        pods[pods.index(leaving)] = arrived
        facts = _with_pods(facts, [arrived if pod is leaving else pod for pod in facts.pods.known])
    return Applied(Remedy("spread", _name(moved), tuple(pod.node for pod in moved)), facts) if moved else None


def _find_place(facts: FactSet, pod: Pod, peers: Iterable[Pod]) -> Untrusted | None:
    """Return the node with the most free memory that can take this pod and runs none of its `peers`."""
    cluster = index_cluster(facts)
    scheduler = cluster.scheduler
    nodes = scheduler.nodes
    new = scheduler.plan([pod], nodes.ready & ~nodes.named(peer.node for peer in peers))
    has_local_data = recorded(pod.rules).has_host_data or any(
        mount.obstacle in ("data", "storage") for mount in scheduler.list_mounts(pod)
    )
    if has_local_data or cluster.is_bound_to_node(pod) or not is_modelled(new):
        return None
    demand = Counter(new.demand)
    for pending in scheduler.pods_by_node[""]:  # they may come first
        rival = scheduler.plan([pending], nodes.ready)
        if rival.candidates & new.candidates:
            demand.update(rival.demand)
    open_nodes = Rescheduling(scheduler, nodes.ready, []).find_open(new)
    return _choose_roomiest(scheduler, [scheduler.room.fitting(demand, open_nodes)])


def _choose_roomiest(scheduler: Scheduler, choices: Iterable[NodeSet]) -> Untrusted | None:
    """Return the node that's in the most of these node sets; on a tie, the one with the most free memory."""
    votes = Counter[int]()
    for nodes in choices:
        votes.update(list_positions(nodes))
    if not votes:
        return None
    free = scheduler.room.supply("memory").free
    best = max(sorted(votes), key=lambda position: (votes[position], free[position]))
    return Untrusted(scheduler.nodes.names[best])


def add_members(facts: FactSet) -> Applied | None:
    """Simulate promoting workers until there are three control-plane nodes. The promoted nodes get no taint."""
    nodes = facts.nodes.known
    servers = [node for node in nodes if node.is_control_plane]
    suitable = [node for node in nodes if not node.is_virtual and not node.os_image.startswith("Windows")]
    workers = [node.name for node in suitable if node.ready is True and not node.is_control_plane]
    if not 0 < len(servers) < _MEMBERS <= len(servers) + len(workers):
        return None
    promoted = tuple(workers[: _MEMBERS - len(servers)])
    model = servers[0]
    pods = list(facts.pods.known)
    static = [pod for pod in pods if pod.node == model.name and pod.owner and pod.owner.kind == "Node"]
    for name in promoted:
        pods += [replace(pod, name=Untrusted(f"{pod.name}+{name}"), node=name) for pod in static]
    changed = [replace(node, roles=model.roles) if node.name in promoted else node for node in nodes]
    return Applied(Remedy("control-plane", nodes=promoted), _with_nodes(_with_pods(facts, pods), changed))


def uncordon(facts: FactSet) -> Applied | None:
    """Simulate uncordoning the nodes that are ready; None if there are none."""
    opened = {}
    for node in facts.nodes.known:
        if node.ready is True and not node.schedulable:
            rules = recorded(node.rules)
            taints = tuple(taint for taint in rules.taints if taint != CORDON)
            opened[node.name] = replace(node, schedulable=True, rules=replace(rules, taints=taints))
    nodes = [opened.get(node.name, node) for node in facts.nodes.known]
    return Applied(Remedy("uncordon", nodes=tuple(opened)), _with_nodes(facts, nodes)) if opened else None


def add_room(facts: FactSet, lost: Node, stranded: Sequence[Pod]) -> Applied | None:
    """Simulate enlarging one node by the least memory and CPU that fit the most `stranded` pods of the `lost` node."""
    scheduler = index_cluster(facts).scheduler
    alive = scheduler.nodes.ready & ~scheduler.nodes.named([lost.name])
    rescheduling = Rescheduling(scheduler, alive, [], scheduler.pods_by_node[lost.name])
    node = _choose_roomiest(scheduler, (rescheduling.find_possible(scheduler.plan([pod], alive)) for pod in stranded))
    if node is None:
        return None

    def count_stranded(gibibytes: int, cores: int) -> int:
        fates = IndexedCluster(_enlarge(facts, node, gibibytes, cores)).fail_each({lost.name: [lost]}).fates
        return sum(fates[pod.namespace, pod.name].reason in FOR_LACK_OF_ROOM for pod in stranded)

    rivals = scheduler.pods_by_node[lost.name] + scheduler.pods_by_node[""]
    most_gibibytes = ceil(sum(pod.memory_request_bytes for pod in rivals) / _GIB)
    most_cores = ceil(exact_sum(pod.cpu_request_cores for pod in rivals))
    fewest = count_stranded(most_gibibytes, most_cores)
    if fewest == len(stranded):
        return None
    cores = bisect_left(range(most_cores), True, key=lambda more: count_stranded(most_gibibytes, more) <= fewest)
    gibibytes = bisect_left(range(most_gibibytes), True, key=lambda more: count_stranded(more, cores) <= fewest)
    remedy = Remedy("room", nodes=(node,), memory_bytes=gibibytes * _GIB, cpu_cores=cores)
    return Applied(remedy, _enlarge(facts, node, gibibytes, cores))


def _enlarge(facts: FactSet, name: str, gibibytes: int, cores: int) -> FactSet:
    more = {"memory": gibibytes * _GIB, "cpu": cores * 1000}
    (small,) = (node for node in facts.nodes.known if node.name == name)
    rules = recorded(small.rules)
    allocatable = tuple((resource, amount + more.get(resource, 0)) for resource, amount in rules.allocatable)
    large = replace(small, rules=replace(rules, allocatable=allocatable))
    return _with_nodes(facts, [large if node is small else node for node in facts.nodes.known])


def _with_pods(facts: FactSet, pods: Iterable[Pod]) -> FactSet:
    return replace(facts, pods=replace(facts.pods, value=tuple(pods)))


def _with_nodes(facts: FactSet, nodes: Iterable[Node]) -> FactSet:
    return replace(facts, nodes=replace(facts.nodes, value=tuple(nodes)))


def _name(pods: Iterable[Pod]) -> tuple[Namespaced, ...]:
    return tuple(Namespaced(pod.namespace, pod.name) for pod in pods)
