"""Which nodes suit a pod, and which have room for it."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache, reduce
from operator import and_, or_

from kubefolio.facts.base import Untrusted
from kubefolio.facts.cluster import Node
from kubefolio.facts.scheduling import HOST_PORT, NODE_NAME, NodeTaint, NodeTerms, PodRules, Toleration, recorded
from kubefolio.facts.selector import Requirement
from kubefolio.facts.workloads import Pod

PodKey = tuple[str, str]
NodeSet = int
"""A set of nodes with one bit for each, so that 5,000 nodes are filtered in one operation."""
Demand = Mapping[str, int]
"""A pod's resource requests by resource name, without zeros."""

CORDON = NodeTaint(Untrusted("node.kubernetes.io/unschedulable"), Untrusted(""), Untrusted("NoSchedule"))


def unite(sets: Iterable[NodeSet]) -> NodeSet:
    """Return the union of these sets of nodes."""
    return reduce(or_, sets, 0)


def list_positions(nodes: NodeSet) -> Iterator[int]:
    """Yield the index of each node in a bit set of nodes."""
    while nodes:
        position = nodes.bit_length() - 1
        nodes ^= 1 << position
        yield position


def count_demand(pod: Pod) -> Demand:
    """Return a pod's requests by resource: memory in bytes, CPU in millicores, one of `pods`, and any others."""
    demand = {"pods": 1}
    if pod.memory_request_bytes:
        demand["memory"] = pod.memory_request_bytes
    if pod.cpu_request_cores:
        demand["cpu"] = round(pod.cpu_request_cores * 1000)
    demand.update(recorded(pod.rules).other_requests)
    return demand


class NodeIndex:
    """The nodes of a cluster, by label and taint."""

    def __init__(self, nodes: Sequence[Node]) -> None:
        """Index nodes; raise NotReadError if their labels weren't recorded."""
        self.positions = {str(node.name): position for position, node in enumerate(nodes)}
        self.names = list(self.positions)
        self.every = (1 << len(nodes)) - 1
        self.ready = self.named(node.name for node in nodes if node.ready is True)
        self._labels = [dict(recorded(node.rules).labels) | {NODE_NAME: node.name} for node in nodes]
        self._tainted = defaultdict[NodeTaint, NodeSet](int)
        for position, node in enumerate(nodes):
            for taint in recorded(node.rules).taints:
                self._tainted[taint] |= 1 << position
        self._tainted[CORDON] |= self.named(node.name for node in nodes if not node.schedulable)
        self.largest_domain = cache(self._measure_largest_domain)
        self.count_domains = cache(self._count_domains)
        self._domains = cache(self._group_by_label)
        self._meeting = cache(self._find_meeting)
        self._barred = cache(self._find_barred)

    def named(self, names: Iterable[str]) -> NodeSet:
        """Return the nodes with these names."""
        return unite(1 << self.positions[name] for name in names)

    def suiting(self, rules: PodRules) -> NodeSet:
        """Return the nodes that a pod's selector, node affinity and tolerations allow."""
        return self.selected_by(rules) & self.tolerated_by(rules)

    def tolerated_by(self, rules: PodRules) -> NodeSet:
        """Return the nodes whose taints a pod tolerates."""
        return self.every & ~self._barred(rules.tolerations)

    def labelled(self, key: Untrusted) -> NodeSet:
        """Return the nodes that have a label."""
        return self._meeting(Requirement(key, Untrusted("Exists"), ()))

    def selected_by(self, rules: PodRules) -> NodeSet:
        """Return the nodes that a pod's selector and node affinity allow."""
        nodes = self.matching(rules.node_terms)
        for key, value in rules.node_selector:
            nodes &= self._domains(key).get(value, 0)
        return nodes

    def matching(self, terms: NodeTerms) -> NodeSet:
        """Return the nodes that match a node affinity. An empty term matches none."""
        if not terms:
            return self.every
        return unite(reduce(and_, map(self._meeting, term)) for term in terms if term)

    def beside(self, node: str, topology_key: Untrusted) -> NodeSet:
        """Return the nodes in the same topology domain as a node: with the same value of the label `topology_key`."""
        value = self._labels[self.positions[node]].get(topology_key)
        return 0 if value is None else self._domains(topology_key)[value]

    def _group_by_label(self, key: Untrusted) -> Mapping[str, NodeSet]:
        domains = defaultdict[str, NodeSet](int)
        for position, labels in enumerate(self._labels):
            if key in labels:
                domains[labels[key]] |= 1 << position
        return domains

    def _count_domains(self, key: Untrusted, among: NodeSet) -> int:
        return sum(bool(nodes & among) for nodes in self._domains(key).values())

    def _measure_largest_domain(self, key: Untrusted) -> int:
        return max((nodes.bit_count() for nodes in self._domains(key).values()), default=0)

    def _find_meeting(self, rule: Requirement) -> NodeSet:
        domains = self._domains(rule.key)
        if rule.operator in ("In", "NotIn"):
            nodes = unite(domains.get(value, 0) for value in rule.values)
        elif rule.operator in ("Exists", "DoesNotExist"):
            nodes = unite(domains.values())
        else:
            nodes = unite(domains[value] for value in domains if _passes_limit(value, rule))
        return self.every & ~nodes if rule.operator in ("NotIn", "DoesNotExist") else nodes

    def _find_barred(self, tolerations: tuple[Toleration, ...]) -> NodeSet:
        barred = 0
        for taint, nodes in self._tainted.items():
            if not any(toleration.tolerates(taint) for toleration in tolerations):
                barred |= nodes
        return barred


def _passes_limit(value: str, rule: Requirement) -> bool:
    try:
        difference = int(value) - int(rule.values[0])
    except ValueError, IndexError:
        return False
    return difference > 0 if rule.operator == "Gt" else difference < 0


class Supply:
    """How much of one resource each node has free."""

    def __init__(self, free: Sequence[int]) -> None:
        """Index the nodes by how much of a resource they have free; `free[i]` is that of node number i."""
        self.free = free
        by_amount = defaultdict[int, NodeSet](int)
        for position, amount in enumerate(free):
            by_amount[amount] |= 1 << position
        self._amounts = sorted(by_amount)
        self._at_least = [0]
        for amount in reversed(self._amounts):
            self._at_least.append(self._at_least[-1] | by_amount.pop(amount))
        self._at_least.reverse()

    def at_least(self, amount: int) -> NodeSet:
        """Return the nodes that have this much free."""
        return self._at_least[bisect_left(self._amounts, amount)]

    def most(self, nodes: NodeSet) -> int:
        """Return the largest amount of the resource that any one of these nodes has free."""
        first_without = bisect_left(self._at_least, 1, key=lambda roomy: not roomy & nodes)
        return max(self._amounts[first_without - 1], 0)


class Room:
    """What's allocatable on each node and not requested yet."""

    def __init__(self, nodes: Sequence[Node], pods: Iterable[Pod]) -> None:
        """Take nodes in the order of their `NodeIndex`, and the pods on them."""
        self._nodes = nodes
        self._requested = defaultdict[str, defaultdict[str, int]](lambda: defaultdict(int))
        for pod in pods:
            for resource, amount in count_demand(pod).items():
                self._requested[resource][pod.node] += amount
        self.supply = cache(self._measure)

    def fitting(self, demand: Demand, among: NodeSet) -> NodeSet:
        """Return the nodes, out of `among`, that have room for these resource requests."""
        for resource, amount in demand.items():
            among &= self.supply(resource).at_least(amount)
        return among

    def _measure(self, resource: str) -> Supply:
        unless_stated = 1 if resource.startswith(HOST_PORT) else 0
        free = []
        for node in self._nodes:
            allocatable = dict(recorded(node.rules).allocatable).get(Untrusted(resource), unless_stated)
            free.append(allocatable - self._requested[resource][node.name])
        return Supply(free)
