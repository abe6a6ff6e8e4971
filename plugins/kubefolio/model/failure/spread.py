"""Which nodes a pod's topology spread constraints leave open."""

from collections import Counter
from collections.abc import Container

from kubefolio.facts.scheduling import PodRules, Spread, recorded
from kubefolio.model.failure.affinity import Party
from kubefolio.model.failure.contest import Replacement
from kubefolio.model.failure.nodes import NodeIndex, NodeSet, PodKey, unite
from kubefolio.support.frozen import frozen


@frozen
class Skews:
    """Evaluates topology spread constraints after a failure. A lost node stays a domain, but its pods don't count."""

    nodes: NodeIndex
    alive: NodeSet
    leaving: Container[PodKey]
    """The pods that lose their node, or may lose it, through the failure or a preemption."""
    changing: Counter[Party]
    """For each group of pods that a constraint selects, how many leave a node or need one."""

    def find_open(self, replacement: Replacement) -> tuple[NodeSet, NodeSet]:
        """Return the nodes that a pod's spread constraints surely allow, and the nodes that they possibly allow."""
        rules = recorded(replacement.pod.rules)
        surely = possibly = self.nodes.every
        for spread, party in replacement.ties.spreads:
            eligible = self._find_eligible(spread, rules)
            counts = self._count_staying(party, eligible)
            domains = self.nodes.count_domains(spread.term.topology_key, eligible)
            fewest = min(counts.values()) if len(counts) == domains >= spread.min_domains else 0
            itself = int(party in replacement.ties.belongs)
            limit = fewest + spread.max_skew - itself
            others = max(self.changing[party] - itself, 0)
            surely &= _keep_within(eligible, counts, limit - others)
            possibly &= _keep_within(eligible, counts, limit + others)
        return surely, possibly

    def _find_eligible(self, spread: Spread, rules: PodRules) -> NodeSet:
        eligible = self.nodes.selected_by(rules) if spread.honours_affinity else self.nodes.every
        if spread.honours_taints:
            eligible &= self.alive & self.nodes.tolerated_by(rules)
        for constraint in rules.spreads:
            eligible &= self.nodes.labelled(constraint.term.topology_key)
        return eligible

    def _count_staying(self, party: Party, eligible: NodeSet) -> Counter[NodeSet]:
        counts = Counter[NodeSet]()
        for pod in party.pods:
            stays = pod.is_terminating is not True and (pod.namespace, pod.name) not in self.leaving
            if stays and eligible >> self.nodes.positions[pod.node] & 1:
                counts[self.nodes.beside(pod.node, party.term.topology_key)] += 1
        return counts


def _keep_within(nodes: NodeSet, counts: Counter[NodeSet], limit: int) -> NodeSet:
    """Return the nodes whose topology domain has at most `limit` matching pods."""
    if limit < 0:
        return 0
    return nodes & ~unite(domain for domain, count in counts.items() if count > limit)
