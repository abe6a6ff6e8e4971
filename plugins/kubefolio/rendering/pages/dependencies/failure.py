"""The section on what happens if a node or a zone fails."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from math import ceil

from kubefolio.facts.base import Missing, attempt, need
from kubefolio.facts.scheduling import Fate, Reason, Shortage
from kubefolio.measures.base import format_value
from kubefolio.model.applications import Application
from kubefolio.model.failure.fates import REASONS, is_of_database
from kubefolio.model.failure.losses import Forecast, Loss, Outcome, forecast_failures, judge_fate
from kubefolio.model.failure.needs import SharedProvider
from kubefolio.model.failure.room import Amounts, measure_room
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.rendering.components.links import DEPENDENCIES, relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.failure_words import EXPLANATIONS, OUTCOMES, TITLES
from kubefolio.rendering.pages.parts import format_more, format_size, join_known, name_first
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, tr_known, trn

MAX_DETAILED = 8
MAX_LISTED = 100
"""Nodes, or zones. Those without details only have their numbers."""
MAX_NAMES = 36
"""For one failure, shared among its reasons."""
MAX_CELLS = 40
_NEEDS = {
    "dns": mark("needs DNS"),
    "tunnel": mark("needs the tunnel"),
    "gateway": mark("needs its gateway"),
    "database": mark("needs its database"),
    "address": mark("needs its address to be announced"),
}
_INTERRUPTIONS: dict[tuple[str, Outcome], str] = {
    ("dns", "down"): mark("DNS stays down: names no longer resolve."),
    ("dns", "unknown"): mark("DNS may stay down."),
    ("dns", "moves"): mark("Names don't resolve until DNS has moved."),
    ("tunnel", "down"): mark("The tunnel stays down: the way from the internet closes."),
    ("tunnel", "moves"): mark("The way from the internet closes until the tunnel has moved."),
    ("address", "down"): mark("Cilium stops announcing addresses, since it can't renew its leases."),
    ("address", "unknown"): mark("Cilium may stop announcing addresses, since it can't renew its leases."),
    ("gateway", "moves"): mark("Routes don't answer until their gateway has moved."),
}


@frozen
class ApplicationLink:
    """A link to an application."""

    name: str
    link: str
    detail: str


@frozen
class Cause:
    """Applications that have an outcome for the same reason."""

    title: str
    explanation: str
    mentions: list[ApplicationLink]
    more: str


@frozen
class LossRow:
    """The failure of a node or a zone, in detail."""

    name: str
    role: str
    cells: list[Outcome]
    down: str
    rest: str
    warning: str
    causes: list[Cause]
    room: str = ""
    """What its pods request, and what the other nodes have left."""


@frozen
class LossList:
    """All nodes or all zones, the worst first."""

    detailed: list[LossRow]
    counted: list[tuple[str, list[int]]]
    more: str
    """How many have no details."""
    unlisted: str


@frozen
class Failures:
    """The section. It has no lists if weak points are private, or nothing can be worked out."""

    lead: str
    headline: str = ""
    nodes: LossList | None = None
    zones: LossList | None = None

    @property
    def legend(self) -> dict[Outcome, str]:
        """The name of each outcome."""
        return {outcome: tr(words) for outcome, words in OUTCOMES.items()}


def describe_failures(page_data: PageData) -> Failures | None:
    """Return the section; None without a cluster, since Git doesn't say where pods run."""
    if not page_data.has_cluster:
        return None
    forecast = attempt(lambda: forecast_failures(page_data.facts))
    if isinstance(forecast, Missing):
        return Failures(tr("Can't tell: {reason}.", reason=tr_known(forecast.missing)))
    method = tr("Worked out from where pods and volumes are; no node was switched off.")
    if scope := _describe_scope(len(forecast.running), len(need(page_data.all_applications))):
        method += f" {scope}"
    survivors = tr(
        "It assumes that file shares and cloud disks survive, and that no write waits for a lost webhook or replica."
    )
    method += f" {survivors}"
    method = " ".join((*_describe_present(page_data, forecast), method))
    if not page_data.site.shows_gaps:
        return Failures(f"{_count_survivors(forecast)} {method}")
    writer = _Writer(page_data, forecast)
    nodes = sorted(forecast.nodes.values(), key=writer.weigh)
    zones = sorted(forecast.zones.values(), key=writer.weigh)
    assumption = tr("It assumes that the node stays off and isn't replaced.")
    return Failures(
        lead=f"{method} {assumption}",
        headline=_write_headline(nodes[0], len(forecast.running)),
        nodes=writer.list_losses(nodes),
        zones=writer.list_losses(zones) if zones else None,
    )


def _describe_present(page_data: PageData, forecast: Forecast) -> Iterator[str]:
    """Yield sentences on what's down before any simulated failure."""
    if nodes := sorted(list_nodes_down(page_data.facts)):
        yield trn(
            "The node {names} is already down, so this is about one more failure.",
            "The nodes {names} are already down, so this is about one more failure.",
            len(nodes),
            names=name_first(nodes, MAX_DETAILED),
        )
    if forecast.has_outage:
        yield tr("Some workloads are already down, and count in each failure.")


def _describe_scope(running: int, total: int) -> str:
    """Return why the outcomes of a failure add up to fewer applications than the other pages have."""
    if running == total:
        return ""
    return trn(
        "It covers {running} of the {total} applications: the other one has no ready pod here, or only runs jobs.",
        "It covers {running} of the {total} applications: the other {count} have no ready pod here, or only run jobs.",
        total - running,
        running=running,
        total=total,
    )


def _count_survivors(forecast: Forecast) -> str:
    if not forecast.survivors:
        return tr("No application is sure to survive every possible failure of a node.")
    return trn(
        "Whichever node fails, {count} application is sure to keep running or move, with all that it needs.",
        "Whichever node fails, {count} applications are sure to keep running or move, with all that they need.",
        forecast.survivors,
    )


def _write_headline(worst: Loss, running: int) -> str:
    counts = worst.count_outcomes(running)
    if counts["affected"]:
        return trn(
            "If {node} fails, {count} application is down or affected",
            "If {node} fails, {count} applications are down or affected",
            counts["down"] + counts["affected"],
            node=worst.name,
        )
    if counts["down"]:
        return trn(
            "If {node} fails, {count} application stays down",
            "If {node} fails, {count} applications stay down",
            counts["down"],
            node=worst.name,
        )
    if worst.stops_control_plane:
        return tr("If {node} fails, so does the control plane", node=worst.name)
    if counts["unknown"]:
        return trn(
            "If {node} fails, {count} application may stay down",
            "If {node} fails, {count} applications may stay down",
            counts["unknown"],
            node=worst.name,
        )
    return tr("If a node fails, no application stays down")


class _Writer:
    """Words the failures of one cluster."""

    def __init__(self, page_data: PageData, forecast: Forecast) -> None:
        self._page_data = page_data
        self._pages = page_data.application_pages
        self._address = f"{page_data.root}{DEPENDENCIES}"
        self._running = len(forecast.running)
        self._needs = forecast.needs

    def weigh(self, loss: Loss) -> tuple[int, bool, int, int, str]:
        """Return a key that sorts the worst failure first."""
        counts = loss.count_outcomes(self._running)
        stopped = counts["down"] + counts["affected"]
        return (-stopped, not loss.stops_control_plane, -counts["unknown"], -counts["moves"], loss.name)

    def list_losses(self, losses: Sequence[Loss]) -> LossList:
        """Return the first failures in detail, and the numbers of the next ones."""
        counted = losses[MAX_DETAILED:MAX_LISTED]
        return LossList(
            detailed=[self._describe(loss) for loss in losses[:MAX_DETAILED]],
            counted=[(loss.name, list(loss.count_outcomes(self._running).values())) for loss in counted],
            more=_count_rest(len(losses), MAX_DETAILED),
            unlisted=_count_rest(len(losses), MAX_LISTED),
        )

    def _describe(self, loss: Loss) -> LossRow:
        counts = loss.count_outcomes(self._running)
        down = trn("{count} down", "{count} down", counts["down"])
        affected = trn("{count} affected", "{count} affected", counts["affected"]) if counts["affected"] else ""
        rest = join_known(
            trn("{count} uncertain", "{count} uncertain", counts["unknown"]) if counts["unknown"] else "",
            trn("{count} moves", "{count} move", counts["moves"]),
            trn("{count} keeps running", "{count} keep running", counts["runs"]),
        )
        return LossRow(
            name=loss.name,
            role=_name_role(loss),
            cells=list(_list_cells(counts)),
            down=join_known(down, affected, tr("control plane stops") if loss.stops_control_plane else ""),
            rest=rest,
            warning=" ".join(_list_warnings(loss)),
            causes=list(self._list_causes(loss)),
            room=_describe_room(self._page_data, loss) if self._page_data.site.is_private else "",
        )

    def _list_causes(self, loss: Loss) -> Iterator[Cause]:
        by_reason = defaultdict[Reason, dict[Application, str]](dict)
        by_need: dict[Outcome, dict[Application, str]] = {"affected": {}, "unknown": {}}
        for application in self._needs:
            outcome = loss.judge(application)
            if outcome != loss.judge_pods(application):
                by_need[outcome][application] = self._name_need(application, loss)
            elif fate := loss.fates.get(application):
                by_reason[fate.reason][application] = _describe_shortage(fate.shortage) if fate.shortage else ""
            elif application in loss.storage_users:
                by_reason["storage"][application] = ""
        limit = _share_names(map(len, (*by_reason.values(), *by_need.values())))
        for outcome, words in OUTCOMES.items():
            for reason in sorted(by_reason, key=REASONS.index):
                if judge_fate(Fate(reason)) == outcome:
                    explanation = self._explain(reason, by_reason[reason], loss)
                    yield self._name(tr(TITLES.get(reason, words)), explanation, by_reason[reason], limit)
            if users := by_need.get(outcome):
                yield self._name_users(tr(words), users, limit)

    def _explain(self, reason: Reason, applications: Iterable[Application], loss: Loss) -> str:
        if reason in EXPLANATIONS:
            return tr(EXPLANATIONS[reason])
        nodes = {node.name for node in loss.nodes}
        pods = (pod for application in applications if application in self._pages for pod in application.pods)
        if any(pod.node in nodes and is_of_database(self._page_data.facts, pod) for pod in pods):
            return tr("A database with a standby only fails over if its primary is here at the time.")
        return ""

    def _name_users(self, title: str, needs: Mapping[Application, str], limit: int) -> Cause:
        """Return the applications that would lack something. What several all lack is said once."""
        first, *others = needs.values()
        if first and set(others) == {first}:
            return self._name(
                title, tr("Each {needs_something}.", needs_something=first), dict.fromkeys(needs, ""), limit
            )
        return self._name(title, "", needs, limit)

    def _name_need(self, application: Application, loss: Loss) -> str:
        """Return what an application would lack; empty if that's hidden."""
        lacking = ("down", "affected") if loss.judge(application) == "affected" else ("unknown",)
        for needed in self._needs[application]:
            if loss.judge_needed(needed) not in lacking:
                continue
            if isinstance(needed, SharedProvider):
                return tr(_NEEDS[needed.kind])
            if needed in self._pages:
                return tr("uses {name}", name=needed.short_name)
        return ""

    def _name(self, title: str, explanation: str, details: Mapping[Application, str], limit: int) -> Cause:
        """Return a cause with its first applications. Hidden ones are only counted."""
        visible = [application for application in details if application in self._pages]
        mentions = [
            ApplicationLink(
                application.short_name, relative(self._address, self._pages[application]), details[application]
            )
            for application in visible[:limit]
        ]
        return Cause(title, explanation, mentions, _count_rest(len(details), len(mentions)))


def _share_names(lengths: Iterable[int]) -> int:
    """Return how many names each of several lists may have. What short lists leave goes to the long ones."""
    remaining = MAX_NAMES
    waiting = sorted(lengths, reverse=True)
    while waiting and waiting[-1] <= remaining // len(waiting):
        remaining -= waiting.pop()
    return remaining // len(waiting) if waiting else MAX_NAMES


def _count_rest(total: int, shown: int) -> str:
    return format_more(total - shown) if total > shown else ""


def _name_role(loss: Loss) -> str:
    first = loss.nodes[0]
    if loss.name != first.name:
        return trn("{count} node", "{count} nodes", len(loss.nodes))
    return tr("Control plane") if first.is_control_plane else tr("Worker")


def _list_cells(counts: Mapping[Outcome, int]) -> Iterator[Outcome]:
    """Yield a cell for each application, or for each group of them; no outcome is rounded away."""
    per_cell = max(sum(counts.values()) / MAX_CELLS, 1)
    for outcome, count in counts.items():
        yield from [outcome] * ceil(count / per_cell)


def _list_warnings(loss: Loss) -> Iterator[str]:
    if loss.stops_control_plane:
        yield tr("The control plane stops: nothing can be deployed, and Services keep sending requests to lost pods.")
    elif loss.stops_control_plane is None:
        yield tr("The control plane stops, unless etcd runs elsewhere.")
    interrupted = set()
    for provider, outcome in loss.providers.items():
        is_lost = provider.is_certain and all(key in loss.workloads for key in provider.workloads)
        if is_lost or outcome == "unknown":
            interrupted.add((provider.kind, outcome))
    yield from (tr(words) for interruption, words in _INTERRUPTIONS.items() if interruption in interrupted)
    if loss.doubt:
        yield tr("Applications on other nodes may stop too.")
        yield tr(EXPLANATIONS[loss.doubt])
    elif not loss.workloads and not loss.storage_users:
        yield tr("Every workload has a ready pod elsewhere.")


def _describe_room(page_data: PageData, loss: Loss) -> str:
    room = measure_room(page_data.facts, {node.name for node in loss.nodes})
    if room is None:
        return ""
    return tr(
        "Its pods request {needed}, without DaemonSets. The other nodes without taints have {free} left.",
        needed=_format_amounts(room.needed),
        free=_format_amounts(room.free),
    )


def _format_amounts(amounts: Amounts) -> str:
    cpu = format_value(amounts.cpu_cores, "cores")
    return tr("{cpu} and {memory}", cpu=cpu, memory=format_size(amounts.memory_bytes))


def _describe_shortage(shortage: Shortage) -> str:
    if shortage.resource == "memory":
        needed = format_size(shortage.needed)
        free = format_size(shortage.free)
    else:
        needed = format_value(shortage.needed / 1000, "cores")
        free = format_value(shortage.free / 1000, "cores")
    return tr("needs {needed}; {free} free", needed=needed, free=free)
