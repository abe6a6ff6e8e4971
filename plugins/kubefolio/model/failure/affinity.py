"""What ties pods to each other: required affinity, anti-affinity and topology spread.

Pods on a failed node still count: no kubelet confirms that they ended, so the scheduler keeps seeing them.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from kubefolio.facts.scheduling import PodTerm, Spread, recorded
from kubefolio.facts.selector import SelectorIndex
from kubefolio.facts.workloads import Pod
from kubefolio.model.failure.nodes import NodeIndex, NodeSet, unite

_ANY_NAMESPACE = ""


@dataclass(frozen=True, eq=False)
class Party:
    """The pods on one side of an affinity or spread term: the pods that have the term, or the pods that it selects."""

    term: PodTerm
    domains: NodeSet
    """All nodes in the topology domains (such as zones) in which one of this group's pods runs."""
    lowest_priority: int
    pods: Sequence[Pod] = ()
    """The pods of this group that are scheduled to a node."""


@dataclass
class Ties:
    """A pod's affinity relations: the groups of pods that it's in, must avoid, must join, and is spread among."""

    belongs: list[Party] = field(default_factory=list)
    avoids: list[Party] = field(default_factory=list)
    joins: list[Party] = field(default_factory=list)
    spreads: list[tuple[Spread, Party]] = field(default_factory=list)

    @property
    def is_exact(self) -> bool:
        """Whether the simulation can evaluate all of a pod's affinity terms. It can't with two required affinities."""
        return len(self.joins) <= 1 and all(party.term.is_exact for party in (*self.avoids, *self.joins))


class Affinities:
    """The affinity, anti-affinity and spread relations of all pods. Each distinct term is evaluated once."""

    def __init__(self, nodes: NodeIndex, pods: Sequence[Pod]) -> None:
        """Index the affinity terms of these pods, which run on these nodes or are pending."""
        self._nodes = nodes
        self._none = Ties()
        self._ties = defaultdict[tuple[str, str], Ties](Ties)
        avoiding = defaultdict[PodTerm, list[Pod]](list)
        joining = defaultdict[PodTerm, list[Pod]](list)
        spreading = defaultdict[Spread, list[Pod]](list)
        for pod in pods:
            rules = recorded(pod.rules)
            for term in rules.anti_affinity:
                avoiding[term].append(pod)
            for term in rules.affinity:
                joining[term].append(pod)
            for spread in rules.spreads:
                spreading[spread].append(pod)
        by_term = _select_pods({*avoiding, *joining, *(spread.term for spread in spreading)}, pods)
        for term, holders in avoiding.items():
            selected = by_term[term]
            self._keep_away(holders, self._form_party(term, selected))
            if selected != holders:  # replicas that avoid each other are one party
                self._keep_away(selected, self._form_party(term, holders))
        for term, holders in joining.items():
            party = self._form_party(term, by_term[term])
            for pod in holders:
                self._ties[pod.namespace, pod.name].joins.append(party)
        for spread, holders in spreading.items():
            counts_none = spread.term.selector.selects_all  # as in the scheduler
            party = self._form_party(spread.term, [] if counts_none else by_term[spread.term])
            for pod in holders:
                self._ties[pod.namespace, pod.name].spreads.append((spread, party))

    def of(self, pod: Pod) -> Ties:
        """Return a pod's affinity, anti-affinity and spread relations."""
        return self._ties.get((pod.namespace, pod.name), self._none)

    def _keep_away(self, pods: Iterable[Pod], party: Party) -> None:
        for pod in pods:
            self._ties[pod.namespace, pod.name].avoids.append(party)

    def _form_party(self, term: PodTerm, pods: Sequence[Pod]) -> Party:
        placed = [pod for pod in pods if pod.node]
        domains = unite(self._nodes.beside(pod.node, term.topology_key) for pod in placed)
        party = Party(term, domains, min((recorded(pod.rules).priority for pod in pods), default=0), placed)
        for pod in pods:
            self._ties[pod.namespace, pod.name].belongs.append(party)
        return party


def _select_pods(terms: Iterable[PodTerm], pods: Sequence[Pod]) -> Mapping[PodTerm, list[Pod]]:
    """Return the pods that each affinity term selects."""
    selected: dict[PodTerm, list[Pod]] = {term: [] for term in terms}
    index = SelectorIndex(
        (namespace, term.selector, term) for term in selected for namespace in term.namespaces or (_ANY_NAMESPACE,)
    )
    for pod in pods:
        for term in index.find(recorded(pod.rules).labels, pod.namespace, _ANY_NAMESPACE):
            selected[term].append(pod)
    return selected
