"""What the failure of each node and zone means for applications."""

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, get_args

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.scheduling import Doubt, DownReason, Fate
from kubefolio.facts.workloads import Pod
from kubefolio.model.applications import Application, applications
from kubefolio.model.dependencies.edges import software_id
from kubefolio.model.failure.control_plane import ControlPlane
from kubefolio.model.failure.daemons import AT_RISK, StorageDaemons
from kubefolio.model.failure.fates import PodKey, find_fates, group_zones, is_of_database, is_of_operator, rank
from kubefolio.model.failure.volumes import (
    UNLOCATED_DRIVERS,
    ClaimKey,
    find_claims,
    locate_replicas,
    locate_share_managers,
)

Outcome = Literal["down", "unknown", "moves", "runs"]

NOTHING_RUNS = Missing("no application has a pod that's ready", "undecidable")
_DOWN = frozenset(get_args(DownReason))
_LOST_DATA = Fate("data")
_MOVES = Fate("moves")
_UP_TO_OPERATOR = Fate("operator")
_ONE_ON_EACH_NODE = ("Node", "InstanceManager")
"""Owners of static pods and of Longhorn's engines. Each node has its own, and they stand in for each other."""


def judge_fate(fate: Fate) -> Outcome:
    """Return whether a fate means that something stays down, moves, or that we can't tell."""
    if fate.reason == "moves":
        return "moves"
    return "down" if fate.reason in _DOWN else "unknown"


@dataclass(eq=False)
class Loss:
    """The failure of one node or zone."""

    name: str
    nodes: Sequence[Node]
    stops_control_plane: bool | None
    """None if we can't tell."""
    doubt: Doubt | None = None
    """Why even applications on other nodes may stop."""
    fates: dict[Application, Fate] = field(default_factory=dict)
    """Applications that lose a workload, or may, with the gravest fate among those workloads."""
    storage_users: frozenset[Application] = frozenset()
    """Applications whose storage may stop, wherever they run. Failures share one set."""

    def judge(self, application: Application) -> Outcome:
        """Return what happens to an application that runs now."""
        if application in self.fates:
            return judge_fate(self.fates[application])
        return "unknown" if self.doubt or application in self.storage_users else "runs"

    def count_outcomes(self, running: int) -> dict[Outcome, int]:
        """Return how many of the running applications have each outcome, the gravest first."""
        counts: dict[Outcome, int] = {"down": 0, "unknown": 0, "moves": 0, "runs": 0}
        at_risk = len(self.storage_users) - len(self.storage_users.intersection(self.fates))
        counts["unknown"] = at_risk
        counts["unknown" if self.doubt else "runs"] += running - len(self.fates) - at_risk
        for fate in self.fates.values():
            counts[judge_fate(fate)] += 1
        return counts

    def trace_affected(self, users: Mapping[Application, Iterable[Application]]) -> dict[Application, Application]:
        """Return the applications that use one that stays down, directly or not, each with the one that it uses."""
        pending = deque(application for application in self.fates if self.judge(application) == "down")
        affected: dict[Application, Application] = {}
        while pending:
            used = pending.popleft()
            for user in users.get(used, ()):
                if user not in affected and self.judge(user) != "down":
                    affected[user] = used
                    pending.append(user)
        return affected


@dataclass(frozen=True)
class Forecast:
    """The failures of all nodes that are up, and of all zones if there are several."""

    running: tuple[Application, ...]
    """Applications with a pod that's ready, apart from those of Jobs."""
    nodes: Mapping[str, Loss]
    zones: Mapping[str, Loss]


@once
def forecast_failures(facts: FactSet) -> Forecast:
    """Return what each failure would do; raise NotReadError if that can't be worked out."""
    try:
        fates = find_fates(facts)
    except NotReadError as error:
        raise NotReadError(error.missing, error.origin or facts.pods.origin) from error
    check_complete(facts.longhorn_replicas)
    nodes = {str(node.name): [node] for node in facts.nodes.known if node.ready is True}
    zones = group_zones(facts.nodes.known)
    by_node = _Losses(facts, nodes, {key: both.node for key, both in fates.items()})
    by_zone = _Losses(facts, zones, {key: both.zone for key, both in fates.items() if both.zone})
    running = []
    for application in applications(facts):
        serving = [pod for pod in application.pods if _serves(pod) and pod.node in nodes]
        if serving:
            running.append(application)
        for replicas in _group_replicas(application, serving):
            by_node.add(application, replicas)
            if zones:
                by_zone.add(application, replicas)
    if not running:
        raise NotReadError(NOTHING_RUNS, facts.pods.origin)
    by_node.add_storage(running)
    by_node.add_failovers(running)
    if zones:
        by_zone.add_storage(running)
        by_zone.add_failovers(running)
    return Forecast(tuple(running), by_node.by_name, by_zone.by_name)


def _serves(pod: Pod) -> bool:
    is_of_job = pod.owner is not None and pod.owner.kind == "Job"
    return pod.ready and pod.is_terminating is not True and not is_of_job


def _group_replicas(application: Application, pods: Iterable[Pod]) -> Iterable[list[Pod]]:
    """Return the pods that stand in for each other. Rook has a Deployment for each replica of a Ceph daemon."""
    daemons: dict[str, str] = {
        workload.name: workload.tracking.name
        for workload in application.workloads
        if workload.owner and workload.owner.kind.startswith("Ceph")
    }
    groups = defaultdict[tuple[str, str, str], list[Pod]](list)
    for pod in pods:
        kind = pod.owner.kind if pod.owner else "Pod"
        name: str = pod.owner.name if pod.owner else pod.name
        if kind == "ReplicaSet":
            deployment = name.rpartition("-")[0] or name
            name = daemons.get(deployment, deployment)
        elif kind in _ONE_ON_EACH_NODE:
            name = pod.component
        groups[kind, pod.namespace, name].append(pod)
    return groups.values()


def _find_users(running: Iterable[Application], claims: set[ClaimKey]) -> frozenset[Application]:
    """Return the applications that mount one of these claims."""
    if not claims:
        return frozenset()
    users = set()
    for application in running:
        for pod in filter(_serves, application.pods):
            if any((pod.namespace, claim) in claims for claim in pod.claims):
                users.add(application)
    return frozenset(users)


def _note(loss: Loss, application: Application, fate: Fate) -> None:
    """Give an application this fate, unless it has a graver one."""
    if fate.reason == "moves" and loss.doubt:
        fate = Fate(loss.doubt)
    elif fate.reason == "moves" and application in loss.storage_users:
        fate = AT_RISK
    if application not in loss.fates or rank(fate) < rank(loss.fates[application]):
        loss.fates[application] = fate


class _Losses:
    """Collects the failures of all nodes, or of all zones."""

    def __init__(self, facts: FactSet, groups: Mapping[str, Sequence[Node]], fates: Mapping[PodKey, Fate]) -> None:
        self.by_name: dict[str, Loss] = {}
        self._by_node: dict[str, Loss] = {}
        self._facts = facts
        self._fates = fates
        self._failovers: list[tuple[Loss, Application, Pod]] = []
        """Failures that take some of an operator's pods, but not all."""
        self._share_managers = locate_share_managers(facts)
        self._replicas = locate_replicas(facts)
        control_plane = ControlPlane(facts)
        for name, nodes in groups.items():
            obstacle = control_plane.find_obstacle(nodes)
            stops_control_plane = None if obstacle == "quorum" else obstacle == "control-plane"
            loss = Loss(name, nodes, stops_control_plane)
            self.by_name[name] = loss
            self._by_node.update((node.name, loss) for node in nodes)
        for pod in facts.pods.known:
            fate = fates.get((pod.namespace, pod.name))
            if fate and fate.reason == "preemption" and pod.node in self._by_node:
                self._by_node[pod.node].doubt = "preemption"

    def add(self, application: Application, replicas: Sequence[Pod]) -> None:
        """Note the failures that take down every replica of a workload. One that comes back is enough."""
        if self._is_spread(replicas):
            return
        threats = [dict(self._list_threats(pod)) for pod in replicas]
        complete = set(threats[0]).intersection(*threats)
        for loss in complete:
            fate = max((by_loss[loss] for by_loss in threats), key=rank)
            _note(loss, application, fate)
        pod = replicas[0]
        if len(replicas) > 1 and is_of_operator(pod) and pod.owner and pod.owner.kind not in _ONE_ON_EACH_NODE:
            partial = set[Loss]().union(*threats) - complete
            self._failovers.extend((loss, application, pod) for loss in partial)

    def _is_spread(self, replicas: Sequence[Pod]) -> bool:
        """Return whether replicas need nothing but their nodes, of which no failure takes all."""
        if is_of_operator(replicas[0]) or any(pod.claims for pod in replicas):
            return False
        return len({self._by_node.get(pod.node) for pod in replicas}) > 1

    def add_storage(self, running: Sequence[Application]) -> None:
        """Note the applications whose storage system may stop with each failure."""
        ceph = StorageDaemons(self._facts)
        always = _find_users(running, find_claims(self._facts, *UNLOCATED_DRIVERS))
        with_ceph = always
        if daemons := {(pod.namespace, pod.name) for pod in ceph.list_pods()}:
            with_ceph |= _find_users(running, find_claims(self._facts, *(group.driver for group, _ in ceph.groups)))
            for application in running:
                if any((pod.namespace, pod.name) in daemons for pod in application.pods):
                    with_ceph |= {application}
        for loss in self.by_name.values():
            names = {node.name for node in loss.nodes}
            loss.storage_users = with_ceph if ceph.may_stop(names, self._fates) else always
            for application in loss.storage_users.intersection(loss.fates):
                _note(loss, application, AT_RISK)

    def add_failovers(self, running: Sequence[Application]) -> None:
        """Note what waits for an operator. Only CloudNativePG is modelled, and any lost instance may be the primary."""
        operators = [application for application in running if software_id(application) == "cloudnative-pg"]
        for loss, application, pod in self._failovers:
            outcomes = {loss.judge(operator) for operator in operators}
            can_promote = loss.stops_control_plane is False and outcomes and outcomes <= {"runs", "moves"}
            if not can_promote or not is_of_database(self._facts, pod):
                _note(loss, application, _UP_TO_OPERATOR)
            elif "moves" in outcomes:
                _note(loss, application, _MOVES)

    def _list_threats(self, pod: Pod) -> Iterator[tuple[Loss, Fate]]:
        """Yield the failure that takes a pod's node, then those that take the server or every replica of a volume."""
        own = self._by_node.get(pod.node)
        if own:
            yield own, self._fates[pod.namespace, pod.name]
        for claim in pod.claims:
            server = self._share_managers.get((pod.namespace, claim), "")
            if loss := self._by_node.get(server):
                fate = self._fates[pod.namespace, pod.name] if loss is own else AT_RISK
                yield loss, min(fate, AT_RISK, key=rank)
        for claim in pod.claims:
            holders = {self._by_node.get(node) for node in self._replicas.get((pod.namespace, claim), ())}
            if len(holders) == 1 and (loss := holders.pop()):
                yield loss, _LOST_DATA
