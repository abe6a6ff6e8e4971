"""Group pods into the replicas of each workload, and judge whether a workload survives losing some of them."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import groupby
from operator import attrgetter
from typing import Literal, get_args

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.recognised import Role
from kubefolio.facts.scheduling import DownReason, Fate
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.failure.daemons import StorageDaemons
from kubefolio.model.failure.fates import rank
from kubefolio.model.failure.software import find_quorum_rule
from kubefolio.model.ownership import Key, key_of
from kubefolio.model.status.workload_health import judge_pod
from kubefolio.support.frozen import frozen

DOWN = frozenset(get_args(DownReason))
ONE_ON_EACH_NODE = ("Node", "InstanceManager")
"""Owner kinds of static pods and of Longhorn's engines: one pod per node, counted as replicas of one workload."""


@frozen
class Replicas:
    """The ready pods of one workload; without any, those that fail."""

    pods: list[Pod]
    needed: int = 1
    quorum_rule: Literal["majority", "consensus"] | None = None

    def combine(self, lost: Sequence[Fate]) -> Fate | None:
        """Return the workload's outcome, given the outcomes of its lost pods; None if enough replicas are left."""
        lacking = self.needed - (len(self.pods) - len(lost))
        if lacking <= 0:
            return None
        best_first = sorted(lost, key=rank, reverse=True)
        if len(lost) == len(self.pods) and best_first[0].reason in DOWN:
            return best_first[0]
        deciding = best_first[lacking - 1]
        return Fate(self.quorum_rule) if self.quorum_rule and deciding.reason in DOWN else deciding


@once
def group_replicas(facts: FactSet) -> dict[Key, Replicas]:
    """Return the ready pods on ready nodes, by workload. An Argo Rollout is listed with the kind Deployment.

    A workload whose pods all fail has those instead, so that the advice about it stays.
    """
    ready_nodes = {node.name for node in facts.nodes.known if node.ready is True}
    placed = [pod for pod in facts.pods.known if pod.is_terminating is not True and pod.node in ready_nodes]
    failing = [pod for pod in placed if not (pod.ready or pod.is_finished) and judge_pod(pod, facts).pod]
    groups = _group(failing, facts) | _group((pod for pod in placed if pod.ready), facts)
    members = {key_of(workload): workload.desired for workload in seen(facts.stateful_sets)}
    return {key: _count_needed(facts, key, pods, members.get(key, 1)) for key, pods in groups.items()}


def _group(pods: Iterable[Pod], facts: FactSet) -> dict[Key, list[Pod]]:
    peers: dict[Key, Key] = {}
    for _, daemons in StorageDaemons(facts).groups:
        peers |= {_name_workload(pod): _name_workload(daemons[0]) for pod in daemons}
    groups = defaultdict[Key, list[Pod]](list)
    for (_, owner, _), neighbours in groupby(pods, attrgetter("namespace", "owner", "component")):
        alike = list(neighbours)
        if owner is None:
            groups.update((_name_workload(pod), [pod]) for pod in alike)
        elif owner.kind != "Job":
            key = _name_workload(alike[0])
            groups[peers.get(key, key)] += alike
    return groups


def _name_workload(pod: Pod) -> Key:
    if pod.owner is None:
        return "Pod", pod.namespace, pod.name
    if pod.owner.kind == "ReplicaSet":
        return "Deployment", pod.namespace, pod.owner.name.rpartition("-")[0] or pod.owner.name
    return pod.owner.kind, pod.namespace, pod.component if pod.owner.kind in ONE_ON_EACH_NODE else pod.owner.name


def _count_needed(facts: FactSet, key: Key, pods: list[Pod], members: int) -> Replicas:
    for rule, recogniser in _BY_QUORUM_RULE.items():
        if members > 1 and key in recogniser.find(facts):
            return Replicas(pods, min(members // 2 + 1, len(pods)), rule)
    return Replicas(pods)


def recognise_by_pods(role: Role, has_role: Callable[[Pod], bool]) -> Recogniser:
    """Return a `Recogniser` that finds the workloads with a role like `dns`, by testing their pods with `has_role`."""
    return Recogniser(role, lambda facts: map(_name_workload, filter(has_role, seen(facts.pods))))


def _follows(rule: str, pod: Pod) -> bool:
    return pod.owner is not None and pod.owner.kind == "StatefulSet" and find_quorum_rule(pod) == rule


_BY_QUORUM_RULE: dict[Literal["majority", "consensus"], Recogniser] = {
    "majority": recognise_by_pods("majority", partial(_follows, "majority")),
    "consensus": recognise_by_pods("maybe-majority", partial(_follows, "consensus")),
}
RECOGNISERS = tuple(_BY_QUORUM_RULE.values())
