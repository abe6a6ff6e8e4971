"""What the failure of each node and zone means for applications."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Literal

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.failure import RecordedForecast, Toll
from kubefolio.facts.scheduling import Doubt, Fate
from kubefolio.facts.workloads import Pod
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.model.applications import Application
from kubefolio.model.dependencies.edges import software_id
from kubefolio.model.failure.already_down import AlreadyDown, find_already_down
from kubefolio.model.failure.control_plane import ControlPlane
from kubefolio.model.failure.daemons import AT_RISK, StorageDaemons
from kubefolio.model.failure.fates import (
    PodOutcomes,
    find_pod_outcomes,
    group_nodes,
    group_zones,
    is_of_database,
    is_of_operator,
    rank,
)
from kubefolio.model.failure.needs import ApplicationBits, Needed, Needs, SharedProvider
from kubefolio.model.failure.nodes import unite
from kubefolio.model.failure.replicas import DOWN, ONE_ON_EACH_NODE, Replicas, group_replicas
from kubefolio.model.failure.scheduler import MOVES
from kubefolio.model.failure.volumes import (
    ClaimKey,
    find_claims,
    find_unlocated_claims,
    locate_replicas,
    locate_share_managers,
)
from kubefolio.model.ownership import Key, key_of
from kubefolio.support.frozen import frozen

Outcome = Literal["down", "affected", "unknown", "moves", "runs"]
"""What a failure does to an application. `affected`: its pods run or move, but a dependency stays down."""

NOTHING_RUNS = Missing("no application has a pod that's ready", "undecidable")
_NOTHING_DOWN = AlreadyDown()
_ALREADY_DOWN = Fate("already-down")
_LOST_DATA = Fate("data")
_UP_TO_OPERATOR = Fate("operator")
_EVICTED = Fate("eviction")


def judge_fate(fate: Fate) -> Outcome:
    """Return `down`, `moves` or `unknown` for the detailed outcome of a pod or workload after a node failure."""
    if fate.reason == "moves":
        return "moves"
    return "down" if fate.reason in DOWN else "unknown"


@dataclass(eq=False)
class Loss:
    """What the failure of one node or zone does to the cluster's applications."""

    name: str
    nodes: Sequence[Node]
    stops_control_plane: bool | None
    """Whether the failure stops the control plane; None if that isn't known."""
    doubt: Doubt | None = None
    """Why this failure may stop even applications on other nodes, such as `preemption`; None if it can't."""
    fates: dict[Application, Fate] = field(default_factory=dict)
    """The applications that may lose a workload in this failure, each with the worst outcome among its workloads."""
    storage_users: frozenset[Application] = frozenset()
    """The applications whose storage may stop in this failure, on whichever node they run."""
    workloads: dict[Key, Fate] = field(default_factory=dict)
    """The outcome for each workload that this failure may take down, whether or not it belongs to an application."""
    providers: dict[SharedProvider, Outcome] = field(default_factory=dict)
    """The DNS servers, tunnels, gateways and databases that this failure interrupts, with the outcome for each."""
    positions: Mapping[Application, int] = field(default_factory=dict)
    """The bit that stands for each application in the bit sets `affected` and `doubtful`."""
    affected: ApplicationBits = 0
    doubtful: ApplicationBits = 0
    """A bit set of the applications that may stop in this failure, because their storage or a dependency may."""
    recorded: Toll | None = None
    """The counts worked out before redaction, if they're worse than the counts that the public facts give."""

    def judge_pods(self, application: Application) -> Outcome:
        """Return what this failure does to a running application's pods, ignoring its dependencies."""
        if application in self.fates:
            return judge_fate(self.fates[application])
        return "unknown" if self.doubt or application in self.storage_users else "runs"

    def judge(self, application: Application) -> Outcome:
        """Return what this failure does to a running application, taking its dependencies into account."""
        return self._judge_needs(application) or self.judge_pods(application)

    def judge_needed(self, needed: Needed) -> Outcome:
        """Return what this failure does to a dependency: an application, DNS, a tunnel, a gateway or a database."""
        return self.providers.get(needed, "runs") if isinstance(needed, SharedProvider) else self.judge(needed)

    def _judge_needs(self, application: Application) -> Outcome | None:
        bit = 1 << self.positions[application] if application in self.positions else 0
        if self.affected & bit:
            return "affected"
        return "unknown" if self.doubtful & bit else None

    def count_toll(self, running: int) -> Toll:
        """Count the applications that this failure stops, affects through a dependency, may stop, and moves."""
        if self.recorded:
            return self.recorded
        # Thousands may share their storage, and `doubtful` counts them at once.
        own = self.fates if self.doubtful or self.affected else self.storage_users.union(self.fates)
        counts = Counter(self.judge_pods(application) for application in own if not self._judge_needs(application))
        counts["affected"] = self.affected.bit_count()
        counts["unknown"] += self.doubtful.bit_count()
        if self.doubt:
            counts["unknown"] += running - counts.total()
        return Toll(counts["down"], counts["affected"], counts["unknown"], counts["moves"])

    def count_outcomes(self, running: int) -> dict[Outcome, int]:
        """Return how many of the running applications have each outcome, the gravest first."""
        toll = self.count_toll(running)
        runs = running - toll.down - toll.affected - toll.unknown - toll.moves
        return {
            "down": toll.down,
            "affected": toll.affected,
            "unknown": toll.unknown,
            "moves": toll.moves,
            "runs": runs,
        }


@frozen
class Forecast:
    """The simulated failure of each ready node, and of each zone if there are several."""

    running: tuple[Application, ...]
    """Applications with a pod that's ready, apart from those of Jobs, and those that are already down."""
    nodes: Mapping[str, Loss]
    zones: Mapping[str, Loss]
    needs: Mapping[Application, Sequence[Needed]] = field(default_factory=dict)
    survivors: int = 0
    """How many applications are sure to work again, whichever node fails."""
    already_down: AlreadyDown = _NOTHING_DOWN

    @property
    def has_outage(self) -> bool:
        """Return whether an application is down already, or lacks something that is."""
        return self.already_down != _NOTHING_DOWN


@once
def find_needs(facts: FactSet) -> Needs:
    """Return the running applications with their dependencies: DNS, tunnels, gateways and other applications."""
    return Needs(facts, group_replicas(facts), find_already_down(facts))


def _list_database_operators(facts: FactSet) -> list[Key]:
    owners = find_needs(facts).owners
    return [key for key in owners if key[0] == "Deployment" and software_id(owners[key]) == "cloudnative-pg"]


_OPERATORS = Recogniser("database-operator", _list_database_operators)
RECOGNISERS = (_OPERATORS,)


def find_operators(facts: FactSet) -> SharedProvider:
    """Return the running CloudNativePG operators, which can promote a database's replica."""
    running = _OPERATORS.find(facts).intersection(find_needs(facts).owners)
    return SharedProvider("database", tuple(sorted(running)))


@once
def forecast_failures(facts: FactSet) -> Forecast:
    """Return what the failure of each node and zone would do; raise NotReadError if that can't be worked out."""
    try:
        by_node, by_zone = find_pod_outcomes(facts)
    except NotReadError as error:
        raise NotReadError(error.missing, error.origin or facts.pods.origin) from error
    needs = find_needs(facts)
    if not (needs.running and group_nodes(facts)):
        raise NotReadError(NOTHING_RUNS, facts.pods.origin)
    operators = find_operators(facts)
    simulate = partial(find_losses, facts, needs, operators)
    down = find_already_down(facts)
    if not _is_felt(down, needs):
        down = _NOTHING_DOWN
    nodes = simulate(group_nodes(facts), by_node, down=down)
    zones = simulate(group_zones(facts.nodes.known), by_zone, down=down)
    forecast = Forecast(needs.running, nodes, zones, needs.direct, _count_survivors(nodes.values(), needs), down)
    return _add_recorded(forecast, facts.forecast) if facts.forecast else forecast


@once
def forecast_after_repairs(facts: FactSet) -> Forecast:
    """Return the forecast as if the failing pods worked where they are. It only shows how the cluster is built."""
    present = forecast_failures(facts)
    if not present.has_outage:
        return present
    by_node, by_zone = find_pod_outcomes(facts)
    simulate = partial(find_losses, facts, find_needs(facts), find_operators(facts))
    nodes = simulate(group_nodes(facts), by_node)
    zones = simulate(group_zones(facts.nodes.known), by_zone)
    return Forecast(present.running, nodes, zones)


def _is_felt(down: AlreadyDown, needs: Needs) -> bool:
    """Return whether an application is down, or lacks something that is."""
    needed = {key for provider in needs.providers for key in provider.workloads}
    return bool(down.applications or needed & down.workloads)


def find_losses(
    facts: FactSet,
    needs: Needs,
    operators: SharedProvider,
    failures: Mapping[str, Sequence[Node]],
    outcomes: PodOutcomes,
    *,
    down: AlreadyDown = _NOTHING_DOWN,
) -> Mapping[str, Loss]:
    """Return what the failure of each group of nodes does to applications, given what it does to pods."""
    if not failures:
        return {}
    losses = _Losses(facts, needs, failures, outcomes)
    for key, replicas in group_replicas(facts).items():
        losses.add(key, replicas)
    losses.add_already_down(down)
    losses.add_storage()
    losses.add_failovers(operators)
    gather_users = cache(partial(_gather_with_users, needs))  # failures share their users of storage
    for loss in losses.by_name.values():
        _follow_needs(loss, needs, gather_users(loss.storage_users))
    return losses.by_name


def _gather_with_users(needs: Needs, members: Collection[Needed]) -> ApplicationBits:
    return needs.gather(members) | unite(needs.users[member] for member in members)


def _follow_needs(loss: Loss, needs: Needs, at_risk: ApplicationBits) -> None:
    """Record in `loss` which applications depend on something that stays down, and which on something that may."""
    by_outcome = defaultdict[Outcome, list[Needed]](list)
    for application, fate in loss.fates.items():
        by_outcome[judge_fate(fate)].append(application)
    for provider in needs.providers:
        if (outcome := _judge_provider(provider, loss)) != "runs":
            loss.providers[provider] = outcome
            by_outcome[outcome].append(provider)
    broken = _gather_with_users(needs, by_outcome["down"])
    loss.positions = needs.positions
    loss.affected = broken & ~needs.gather(by_outcome["down"])
    loss.doubtful = (at_risk | _gather_with_users(needs, by_outcome["unknown"])) & ~broken


def _judge_provider(provider: SharedProvider, loss: Loss) -> Outcome:
    if provider.kind == "address" and loss.stops_control_plane is not False:
        return "down" if loss.stops_control_plane and provider.is_certain else "unknown"
    outcomes = {judge_fate(loss.workloads[key]) if key in loss.workloads else "runs" for key in provider.workloads}
    if outcomes == {"down"} and provider.is_certain:
        return "down"
    if outcomes & {"down", "unknown"}:
        return "unknown"
    return "moves" if "moves" in outcomes else "runs"


def _count_survivors(losses: Iterable[Loss], needs: Needs) -> int:
    threatened = 0
    for loss in losses:
        if loss.doubt:
            return 0
        threatened |= loss.affected | loss.doubtful
        threatened |= needs.gather(application for application, fate in loss.fates.items() if fate != MOVES)
    return len(needs.running) - threatened.bit_count()


def _add_recorded(forecast: Forecast, recorded: RecordedForecast) -> Forecast:
    """Return the forecast with the counts of failed applications saved before redaction, where those are worse.

    Redaction removes some dependencies, so a forecast from public facts can be too optimistic.
    """
    running = len(forecast.running)
    # Snapshots before format 12 don't count the applications that are already down.
    least = running - len(forecast.already_down.applications)
    if not least <= recorded.running <= running:  # the owner has regrouped applications since
        return forecast
    for entry in recorded.tolls:
        loss = forecast.nodes.get(entry.node) or forecast.zones.get(entry.zone)
        if loss and entry.toll.severity > loss.count_toll(running).severity:
            loss.recorded = entry.toll
    return replace(forecast, survivors=min(forecast.survivors, recorded.survivors))


def _note(loss: Loss, application: Application, fate: Fate) -> None:
    """Record an application's outcome in a failure, unless a worse outcome is recorded already."""
    if fate == MOVES and loss.doubt:
        fate = Fate(loss.doubt)
    elif fate == MOVES and application in loss.storage_users:
        fate = AT_RISK
    loss.fates[application] = min(loss.fates.get(application, fate), fate, key=rank)


class _Losses:
    """Collects what the failures of all nodes, or of all zones, do to workloads."""

    def __init__(
        self, facts: FactSet, needs: Needs, failures: Mapping[str, Sequence[Node]], outcomes: PodOutcomes
    ) -> None:
        self.by_name: dict[str, Loss] = {}
        self._by_node: dict[str, Loss] = {}
        self._facts = facts
        self._needs = needs
        self._fates = outcomes.fates
        self._evictions = outcomes.evictions
        self._failovers: list[tuple[Loss, Key, Pod]] = []
        """Each failure that takes some but not all pods of a custom resource, with that resource and one pod."""
        self._share_managers = locate_share_managers(facts)
        self._replicas = locate_replicas(facts)
        control_plane = ControlPlane(facts)
        for name, nodes in failures.items():
            obstacle = control_plane.find_obstacle(nodes)
            stops_control_plane = None if obstacle == "quorum" else obstacle == "control-plane"
            loss = Loss(name, nodes, stops_control_plane)
            self.by_name[name] = loss
            self._by_node.update((node.name, loss) for node in nodes)
        preempting = {key for key, fate in self._fates.items() if fate.reason == "preemption"}
        for pod in facts.pods.known if preempting else ():
            if (pod.namespace, pod.name) in preempting and pod.node in self._by_node:
                self._by_node[pod.node].doubt = "preemption"

    def add(self, key: Key, replicas: Replicas) -> None:
        """Record a workload's outcome in each node or zone failure that takes more replicas than it can spare."""
        if self._is_spread(replicas):
            return
        lost = defaultdict[Loss, list[Fate]](list)
        for pod in replicas.pods:
            for loss, fate in self._find_threats(pod).items():
                lost[loss].append(fate)
        pod = replicas.pods[0]
        for loss, fates in lost.items():
            if combined := replicas.combine(fates):
                self._note(loss, key, combined)
            elif is_of_operator(pod) and key[0] not in ONE_ON_EACH_NODE:
                self._failovers.append((loss, key, pod))

    def _note(self, loss: Loss, key: Key, fate: Fate) -> None:
        loss.workloads[key] = fate
        if application := self._needs.owners.get(key):
            _note(loss, application, fate)

    def _is_spread(self, replicas: Replicas) -> bool:
        """Return whether a workload plainly survives any failure: no PVC, no quorum, replicas in several places."""
        first = replicas.pods[0]
        needs_more_than_node = replicas.quorum_rule or first.claims or is_of_operator(first)
        if self._evictions or needs_more_than_node:
            return False
        own = self._by_node.get(first.node)
        return any(self._by_node.get(pod.node) is not own and not pod.claims for pod in replicas.pods)

    def add_already_down(self, down: AlreadyDown) -> None:
        """Record what's down now in each failure."""
        for loss in self.by_name.values():
            loss.workloads |= dict.fromkeys(down.workloads, _ALREADY_DOWN)
            loss.fates |= dict.fromkeys(down.applications, _ALREADY_DOWN)

    def add_storage(self) -> None:
        """Note the applications whose storage system may stop with each failure."""
        daemons = StorageDaemons(self._facts)
        drivers = {group.driver for group, _ in daemons.groups}
        always = self._find_users(find_unlocated_claims(self._facts, drivers))
        served = always | self._find_users(find_claims(self._facts, *drivers))
        for group, _ in daemons.groups:
            served = served.union(filter(None, (self._needs.owners.get(key_of(item)) for item in group.deployments)))
        for loss in self.by_name.values():
            names = {node.name for node in loss.nodes}
            loss.storage_users = served if daemons.may_stop(names, self._fates) else always
            for application in loss.storage_users.intersection(loss.fates):
                _note(loss, application, AT_RISK)

    def _find_users(self, claims: set[ClaimKey]) -> frozenset[Application]:
        """Return the applications that mount one of these claims."""
        if not claims:
            return frozenset()
        replicas = group_replicas(self._facts)
        users = set()
        for key, application in self._needs.owners.items():
            for pod in replicas[key].pods:
                if any((pod.namespace, claim) in claims for claim in pod.claims):
                    users.add(application)
        return frozenset(users)

    def add_failovers(self, operators: SharedProvider) -> None:
        """Record the workloads that need an operator to fail over. Only CloudNativePG is known to do that."""
        for loss, key, pod in self._failovers:
            outcome = _judge_provider(operators, loss)
            can_promote = loss.stops_control_plane is False and operators.workloads and outcome in ("runs", "moves")
            if not can_promote or not is_of_database(self._facts, pod):
                self._note(loss, key, _UP_TO_OPERATOR)
            else:  # any instance may be the primary by then, and the public site mustn't tell which one is
                self._note(loss, key, MOVES)

    def _find_threats(self, pod: Pod) -> dict[Loss, Fate]:
        """Return the failures that take a pod's node, preempt it, or take its volume's server or all replicas."""
        key = (pod.namespace, pod.name)
        threats = {self.by_name[name]: _EVICTED for name in self._evictions.get(key, ()) if name in self.by_name}
        if own := self._by_node.get(pod.node):
            threats[own] = self._fates[key]
        for claim in pod.claims:
            if loss := self._by_node.get(self._share_managers.get((pod.namespace, claim), "")):
                threats[loss] = min(threats.get(loss, AT_RISK), AT_RISK, key=rank)
            holders = {self._by_node.get(node) for node in self._replicas.get((pod.namespace, claim), ())}
            if len(holders) == 1 and (loss := holders.pop()):
                threats[loss] = _LOST_DATA
        return threats
