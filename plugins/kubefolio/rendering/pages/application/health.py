"""How an application runs: its usage and restarts, and clues to why it fails."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from itertools import islice

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod, Stop, Workload
from kubefolio.measures.pod_usage import answer_beside
from kubefolio.model.applications import Application
from kubefolio.model.failure.losses import forecast_failures, judge_fate
from kubefolio.model.ownership import key_of
from kubefolio.model.reach.dead_ends import DEAD_ENDS
from kubefolio.model.status.workload_health import POD_FAILURES, PartHealth, list_nodes_down
from kubefolio.model.usage.restarts import Restarts
from kubefolio.model.usage.workloads import list_workload_keys
from kubefolio.model.verdict import NotKnown
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.condition import ApplicationState, list_lacking
from kubefolio.rendering.components.encode import format_day, format_span, keep_hyphenated
from kubefolio.rendering.components.usage import qualify
from kubefolio.rendering.pages.application.delivery import list_commits
from kubefolio.rendering.pages.application.storage import describe_node_loss
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.failure_words import EXPLANATIONS
from kubefolio.rendering.pages.metrics.amounts import CPU
from kubefolio.rendering.pages.parts import Detail, HeadedNote, format_size, join_known
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known, trn
from kubefolio.support.terminal import format_command

MAX_CLUES = 4


@frozen
class Clue:
    """A hint about the cause of a failure."""

    label: str
    text: str
    is_command: bool = False


@frozen
class RestartChart:
    """How often a pod restarted."""

    restarts: int
    every: str
    """Average time between restarts; empty if unknown."""
    bars: list[int]
    """Restarts of the last week in steps of four hours, in per cent of the highest step."""


def chart_restarts(page_data: PageData, application: Application) -> RestartChart | None:
    """Return how often the failing pod restarts; None if there's none that does."""
    pod = page_data.conditions[application].pod
    if pod is None or not pod.restarts:
        return None
    interval = ""
    if page_data.observed_at and pod.started_at:
        interval = format_span((page_data.observed_at - pod.started_at) / pod.restarts)
    _cpu, _memory, restarts = page_data.usage[application]
    points = () if isinstance(restarts.points, Missing) else restarts.points
    bars = []
    if highest := max((point.value for point in points), default=0):
        bars = [round(100 * point.value / highest) for point in points]
    return RestartChart(pod.restarts, interval, bars)


def list_clues(page_data: PageData, application: Application) -> tuple[Clue, ...]:
    """Return hints about a failure."""
    condition = page_data.conditions[application]
    clues = list(_list_scheduler_clues(application))
    is_failing = application.health in ("Degraded", "Missing")
    if is_failing and condition.pod:
        clues += _list_pod_clues(page_data, application, condition.pod)
    elif is_failing:
        clues += _list_workload_clues(application, condition)
    elif application.gitops and _is_waiting(application):
        clues.append(Clue(tr("Reason"), condition.why))
        command = format_command("argocd app get {}/{}", application.gitops.namespace, application.gitops.name)
        clues.append(Clue(tr("What to check next"), command, is_command=True))
    return tuple(clue for clue in clues if clue.text and _may_show(page_data, clue))


def _is_waiting(application: Application) -> bool:
    verdict = application.health_verdict
    return not isinstance(verdict, NotKnown) and verdict.value.state == "waiting"


def _may_show(page_data: PageData, clue: Clue) -> bool:
    """Return whether a clue is shown. A command is advice, and wouldn't work with an alias."""
    return not clue.is_command or (page_data.site.shows_audit and not ALIAS.search(clue.text))


def _list_scheduler_clues(application: Application) -> Iterator[Clue]:
    """Yield why pods wait for a node, in the scheduler's words. Only private facts have those."""
    waiting = {pod.scheduler_message: pod for pod in application.pods if pod.scheduler_message}
    for message, pod in islice(waiting.items(), MAX_CLUES):
        yield Clue(tr("Scheduler"), f"{pod.name}: {message}")
        cpu = CPU.format(pod.cpu_request_cores) if pod.cpu_request_cores else ""
        memory = format_size(pod.memory_request_bytes) if pod.memory_request_bytes else ""
        yield Clue(tr("Requested"), join_known(cpu, memory))


def _list_workload_clues(application: Application, condition: ApplicationState) -> Iterator[Clue]:
    lacking = list_lacking(application)
    for text in lacking[:MAX_CLUES]:
        yield Clue(tr("Pods"), text)
    command = format_command("kubectl get events -n {}", application.namespace or "default")
    if not lacking and not isinstance(application.health_verdict, NotKnown):
        worst = application.health_verdict.value.cause
        subject = worst.subject
        yield _describe_cause(application, worst, condition)
        is_there = any(service.name == subject.name for service in application.services)
        if worst.state == "dead-end" and is_there:  # no event tells of a wrong selector or port
            command = format_command("kubectl describe service -n {} {}", subject.namespace, subject.name)
    yield Clue(tr("What to check next"), command, is_command=True)


def _describe_cause(application: Application, part: PartHealth, condition: ApplicationState) -> Clue:
    """Return what's wrong with an application that lacks no pod."""
    for way in application.ways:
        if part.state == "dead-end" and way.reason and way.reason in DEAD_ENDS:
            return Clue(
                tr("Route"), tr("To {name}: {reason}", name=part.subject.name, reason=tr_known(way.reason.missing))
            )
    words = tr("its controller reports a failure") if part.state == "degraded" else condition.word
    return Clue(part.subject.kind, f"{part.subject.name}: {words}")


def _list_pod_clues(page_data: PageData, application: Application, pod: Pod) -> Iterator[Clue]:
    workload = _find_workload(page_data, application, pod)
    if pod.reason not in POD_FAILURES:
        yield from (Clue(tr("Pods"), text) for text in list_lacking(application)[:1])
    if pod.failing_container:
        yield Clue(tr("Container"), f"{pod.failing_container}: {pod.reason}")
    if pod.last_stop:
        yield Clue(tr("Last stop"), _describe_stop(pod.last_stop, page_data.observed_at))
    if pod.started_at and application.gitops and application.gitops.deployed_at:
        yield Clue(tr("Deployed"), _relate_deployment(application.gitops.deployed_at, pod.started_at))
    if workload and page_data.site.shows_gaps and (memory := _describe_memory(page_data, workload, pod)):
        yield Clue(tr("Memory"), memory)
    if pod.node:
        yield Clue(tr("Node"), _describe_node(page_data, pod.node))
    if pod.started_at and (commits := list_commits(application)):
        yield Clue(tr("Git"), _relate_commit(commits[0].committed_at, pod.started_at))
    yield Clue(tr("What to check next"), _suggest_command(pod, workload), is_command=True)


def _find_workload(page_data: PageData, application: Application, pod: Pod) -> Workload | None:
    for workload in application.workloads:
        if pod in page_data.pods.get(key_of(workload), ()):
            return workload
    return None


def _describe_stop(stop: Stop, now: datetime | None) -> str:
    reason = tr("Out of memory") if stop.reason == "OOMKilled" else str(stop.reason)
    day = format_day(stop.at, now, clock=True) if stop.at else ""
    return join_known(tr("{reason}, exit code {code}", reason=reason, code=stop.exit_code), day)


def _relate_deployment(deployed_at: datetime, started_at: datetime) -> str:
    span = format_span(abs(deployed_at - started_at))
    if deployed_at > started_at:
        return tr("{time} after the pod started", time=span)
    return tr("{time} before the pod started", time=span)


def _relate_commit(committed_at: datetime, started_at: datetime) -> str:
    span = format_span(abs(committed_at - started_at))
    if committed_at > started_at:
        return tr("Last commit came {time} after the pod started", time=span)
    return tr("Last commit came {time} before the pod started", time=span)


def _describe_memory(page_data: PageData, workload: Workload, pod: Pod) -> str:
    """Return the failing container's peak memory of the last week beside its limit; empty unless both are known."""
    name = pod.failing_container or (pod.last_stop.container if pod.last_stop else "")
    if pod.last_stop and pod.last_stop.reason == "OOMKilled":  # no scrape may have seen its peak
        return ""
    peak = 0.0
    for series in answer_beside(page_data.facts, page_data.site.catalogue, "container.peaks").known:
        is_its_memory = ("container", name) in series.labels and ("reason", "OOMKilled") not in series.labels
        if is_its_memory and series.points and key_of(workload) in list_workload_keys(series):
            peak = max(peak, series.points[-1].value)
    limit = sum(size.memory_limit for size in pod.sizes if size.name == name)
    if not peak or not limit:
        return ""
    return tr("Highest measured: {size} of {limit}", size=format_size(peak), limit=format_size(limit))


def _describe_node(page_data: PageData, node: str) -> str:
    if node in list_nodes_down(page_data.facts):
        return tr("{node} is down", node=node)
    ready = sum(pod.node == node and pod.ready is True for pod in seen(page_data.facts.pods))
    neighbours = trn("{count} other pod is ready there", "{count} other pods are ready there", ready)
    return f"{node}: {neighbours}"


def _suggest_command(pod: Pod, workload: Workload | None) -> str:
    if pod.is_finished:
        return format_command("kubectl logs -n {} {}", pod.namespace, pod.name)
    if pod.ready and pod.restarts and pod.last_stop:  # between two crashes
        return format_command("kubectl logs -n {} {} -c {} -p", pod.namespace, pod.name, pod.last_stop.container)
    if not pod.restarts or pod.reason not in POD_FAILURES:
        return format_command("kubectl describe pod -n {} {}", pod.namespace, pod.name)
    if pod.failing_container:
        return format_command(
            "kubectl logs -n {} {} -c {} -p", pod.namespace, _name_target(pod, workload), pod.failing_container
        )
    return format_command("kubectl logs -n {} {} -p", pod.namespace, _name_target(pod, workload))


def _name_target(pod: Pod, workload: Workload | None) -> str:
    """Return a workload, whose name lasts, if kubectl would pick the failing pod of it."""
    if workload and workload.kind not in ("Rollout", "CronJob") and not workload.ready:
        return f"{workload.kind.lower()}/{workload.name}"
    return pod.name


def list_running_facts(page_data: PageData, application: Application) -> Iterator[Detail]:
    """Yield its usage, its restarts and its age."""
    if usage := page_data.current_usage.get(application):
        memory = qualify(format_size(usage.memory_bytes), is_partial=usage.is_partial)
        if usage.cpu_cores is None:
            yield Detail(tr("Memory"), memory)
        else:
            cpu = CPU.format(usage.cpu_cores, is_partial=usage.is_partial)
            if usage.source == "Prometheus" and page_data.pod_meter:
                cpu = tr("{cpu} (15-minute average)", cpu=cpu)
            elif usage.source == "Prometheus":
                cpu = tr("{cpu} (4-hour average)", cpu=cpu)
            yield Detail(tr("CPU and memory"), keep_hyphenated(f"{cpu}, {memory}"))
    if not page_data.conditions[application].pod and application in page_data.restarts:
        yield _describe_restarts(page_data, application)
    if created := [workload.created_at for workload in application.workloads if workload.created_at]:
        yield Detail(tr("In this cluster since"), format_day(min(created), page_data.observed_at))


def _describe_restarts(page_data: PageData, application: Application) -> Detail:
    """Return the restarts of the last week; if Prometheus doesn't know it, all that the current pods count."""
    restarts = page_data.restarts[application]
    started_at = min((pod.started_at for pod in application.pods if pod.started_at), default=None)
    is_undated = restarts.is_partial and not restarts.number
    if started_at and (restarts.is_of_current_pods or is_undated):
        restarts = Restarts(sum(pod.restarts for pod in application.pods), started_at, is_of_current_pods=True)
    text = tr("None")
    if restarts.number or restarts.is_partial:
        text = qualify(str(restarts.number), is_partial=restarts.is_partial)
    if restarts.is_of_current_pods:
        text = tr("{restarts} in its current pods", restarts=text)
    if restarts.since:
        return Detail(tr("Restarts since {day}", day=format_day(restarts.since, page_data.observed_at)), text)
    return Detail(tr("Restarts, last 7 days"), text)


def warn_of_failed_jobs(application: Application) -> Iterator[HeadedNote]:
    """Yield the Jobs and CronJobs whose last run failed; not those that are trying again."""
    if isinstance(application.health_verdict, NotKnown):
        return
    for part in application.health_verdict.value.parts:
        if part.state == "run-failed":
            yield HeadedNote(tr("A job failed"), tr("The last run of {name} failed.", name=part.subject.name))


def warn_of_memory(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning if a container ran out of memory, unless a pod is failing now."""
    if page_data.conditions[application].pod:
        return
    killed = [pod for pod in application.pods if pod.last_stop and pod.last_stop.reason == "OOMKilled"]
    worst = max(killed, key=lambda pod: pod.restarts, default=None)
    if not worst or not worst.restarts or not worst.last_stop:
        return
    stop = worst.last_stop
    count = stop.restarts if isinstance(stop.restarts, int) and stop.restarts else worst.restarts
    text = trn("{name} was restarted {count} time.", "{name} was restarted {count} times.", count, name=stop.container)
    stops = [pod.last_stop for pod in killed if pod.last_stop and pod.last_stop.container == stop.container]
    if times := [other.at for other in stops if other.at]:
        text += " " + tr("The last time was on {day}.", day=format_day(max(times), page_data.observed_at))
    yield HeadedNote(tr("It ran out of memory"), text.strip())


def warn_of_single_node(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning if an application with volumes runs on only one of several nodes."""
    if not page_data.site.shows_gaps:
        return
    nodes = {pod.node for pod in application.pods if pod.ready}
    if application.claims and len(nodes) == 1 and len(seen(page_data.facts.nodes)) > 1:
        node = nodes.pop()
        text = _explain_failure(page_data, application, node) or describe_node_loss(page_data, application, node)
        yield HeadedNote(tr("It depends on one node"), text)


def _explain_failure(page_data: PageData, application: Application, node: str) -> str:
    """Return why an application may not come back without its node; empty if nothing is known against it."""
    forecast = attempt(lambda: forecast_failures(page_data.facts))
    if isinstance(forecast, Missing) or node not in forecast.nodes:
        return ""
    fate = forecast.nodes[node].fates.get(application)
    if fate is None or fate.reason == "moves":
        return ""
    if fate.reason == "data":
        return tr("Its data is only on {node}, so it can't start on another node.", node=node)
    if judge_fate(fate) == "down":
        outcome = tr("If {node} fails, it stays down.", node=node)
    else:
        outcome = tr("If {node} fails, it may stay down.", node=node)
    return f"{outcome} {tr(EXPLANATIONS[fate.reason])}"
