"""The state of an application in everyday words: "Crashing, 214 restarts", not "CrashLoopBackOff"."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from kubefolio.facts.workloads import Pod
from kubefolio.model.applications import Application, is_switched_off, may_have_dead_end
from kubefolio.model.status.drift import NO_CONTROLLER
from kubefolio.model.status.health import Health
from kubefolio.model.status.workload_health import POD_FAILURES
from kubefolio.model.verdict import NotKnown
from kubefolio.rendering.components.drift import list_differences
from kubefolio.rendering.components.encode import format_day
from kubefolio.rendering.components.tone import MarkedState, Tone
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, tr_known, trn

_MAX_NAMED = 3
PULLING = (mark("Can't pull its image"), mark("can't pull its image"))
STARTING = (mark("Can't start"), mark("can't start"))
_PARTLY_READY = (mark("Partly ready"), mark("is partly ready"))
_WORDS: Mapping[str, tuple[str, str]] = {
    "node-down": (mark("Node down"), mark("has lost a node")),
    "volume-faulted": (mark("Volume failed"), mark("has a volume that failed")),
    "crashing": (mark("Crashing"), mark("is crashing")),
    "no-image": PULLING,
    "cannot-start": STARTING,
    "update-failed": (mark("Update failed"), mark("failed to update")),
    "unschedulable": (mark("Waiting for a node"), mark("is waiting for a node")),
    "run-failed": (mark("Last run failed"), mark("has a job that failed")),
    "evicted": (mark("Evicted repeatedly"), mark("keeps being evicted")),
    "overdue": (mark("Overdue"), mark("has a job that's overdue")),
    "updating": (mark("Updating"), mark("is updating")),
    "waiting": (mark("Still in progress"), mark("is still in progress")),
    "running": (mark("Job running"), mark("is running a job")),
    "stopped": (mark("Stopped"), mark("is stopped")),
    "scheduled": (mark("Scheduled"), mark("is scheduled")),
}
"""States with more exact words than those in `HEALTH`."""
_EXPLANATIONS: Mapping[str, str] = {
    "run-failed": mark("Job: {name}"),
    "volume-faulted": mark("{name} is lost, or has no usable replica"),
    "dead-end": mark("Requests for the Service {name} reach no pod"),
    "waiting": mark("Argo CD waits for an object other than its pods"),
    "overdue": mark("{name} hasn't succeeded for several of its schedules"),
}
REASONS: Mapping[str, tuple[str, str]] = {reason: _WORDS[state] for reason, state in POD_FAILURES.items()}
"""Reason in a pod's status → everyday words, alone and after a name."""
HEALTH: Mapping[str, tuple[Tone, tuple[str, str]]] = {
    "Healthy": ("good", (mark("Healthy"), mark("is healthy"))),
    "Progressing": ("warn", (mark("Starting"), mark("is starting"))),
    "Degraded": ("bad", (mark("Not healthy"), mark("isn't healthy"))),
    "Missing": ("bad", (mark("Missing"), mark("is missing"))),
    "Suspended": ("quiet", (mark("Paused"), mark("is paused"))),
}


@frozen
class ApplicationState:
    """The state of an application."""

    word: str
    """Its health; empty if only Git is known."""
    says: str
    """The same after its name, like `is crashing`."""
    tone: Tone
    why: str
    """Why it's unhealthy, or how it differs from Git; empty if neither applies."""
    pod: Pod | None
    """The failing pod that explains it, if there is one."""
    git: str
    """same, other, none, or unknown; empty without Git."""
    wanted: str
    """The version in Git, if another one runs."""

    @property
    def state(self) -> MarkedState:
        return MarkedState(self.word, self.tone)

    @property
    def needs_attention(self) -> bool:
        return self.state.is_trouble or self.git == "other"


@frozen
class _InGit:
    state: str
    wanted: str = ""
    difference: str = ""


def describe_condition(one: Application, now: datetime | None, *, has_git: bool) -> ApplicationState:
    """Return the state of an application. Without `has_git`, only plain manifests are compared with Git."""
    git = _compare_with_git(one) if (has_git or one.manifests) and one.health else _InGit("")
    if isinstance(one.health_verdict, NotKnown):
        word = tr("Not known") if one.health else ""
        return ApplicationState(word, "", "quiet", git.difference, None, git.state, git.wanted)
    state = describe_health(one.health_verdict.value, one.names, now)
    says = qualify_health(state.says, [one])
    return replace(state, says=says, why=state.why or git.difference, git=git.state, wanted=git.wanted)


def describe_health(health: Health, names: Collection[str], now: datetime | None) -> ApplicationState:
    """Return a health in words, without Git. The reason doesn't repeat the `names` of the application or workload."""
    part = health.cause
    tone, words = HEALTH[health.status]
    word, says = _WORDS.get(part.state, words)
    why = "; ".join(filter(None, (_explain(health, names, now), _name_further_failures(health))))
    if part.state == "running":
        tone = "quiet"
    elif tone == "bad" and health.is_serving:
        tone = "warn"
        if part.serving < part.desired or part.subject.kind == "Pod":
            if part.state in _WORDS and part.state != "node-down":  # then `why` names the node
                why = "; ".join(filter(None, (tr_known(word), why)))
            word, says = _PARTLY_READY
    return ApplicationState(tr_known(word), tr_known(says), tone, why, part.pod, "", "")


def qualify_health(words: str, applications: Iterable[Application]) -> str:
    """Return words like `3 healthy`, with a remark if the routes of a healthy application weren't checked."""
    if any(map(may_have_dead_end, applications)):
        return words + " " + tr("(routes not checked)")
    return words


def count_by_health(applications: Sequence[Application]) -> Iterator[str]:
    """Yield how many applications have each health, so that each is counted once."""
    counts = Counter(application.health for application in applications)
    stopped = sum(map(is_switched_off, applications))
    if count := counts["Healthy"]:
        yield qualify_health(trn("{count} healthy", "{count} healthy", count), applications)
    if count := counts["Degraded"] + counts["Missing"]:
        yield trn("{count} not healthy", "{count} not healthy", count)
    if count := counts["Progressing"]:
        yield trn("{count} in progress", "{count} in progress", count)
    if count := counts["Suspended"] - stopped:
        yield trn("{count} paused", "{count} paused", count)
    if stopped:
        yield trn("{count} stopped", "{count} stopped", stopped)
    if count := counts["Unknown"] + counts[""]:
        yield trn("{count} whose health isn't known", "{count} whose health isn't known", count)


def _explain(health: Health, names: Collection[str], now: datetime | None) -> str:
    part = health.cause
    pod = part.pod
    if pod and part.state == "node-down":
        node = tr("{node} is down", node=pod.node)
        pods = tr(
            "{name}: {count} of {whole} pods ready", name=part.subject.name, count=part.serving, whole=part.desired
        )
        return f"{node}; {pods}" if part.serving < part.desired else node
    if pod and pod.restarts and pod.started_at and part.state in POD_FAILURES.values():
        since = format_day(pod.started_at, now)
        return trn("{count} restart since {day}", "{count} restarts since {day}", pod.restarts, day=since)
    if part.state == "run-failed" and part.subject.name in names:
        return ""
    if part.state in _EXPLANATIONS:
        return tr(_EXPLANATIONS[part.state], name=part.subject.name)
    if lacking := _count_ready_pods(health):
        return lacking[0]
    if part.state == "update-failed":
        return tr("The update of {name} failed", name=part.subject.name)
    return tr("Its objects aren't in the cluster") if part.state == "missing" else ""


def _name_further_failures(health: Health) -> str:
    """Return the other workloads without a working pod, which the first failure would hide."""
    names = [part.subject.name for part in health.failures if part.desired and part is not health.cause]
    if len(names) > _MAX_NAMED:
        return trn("{count} other workload fails too", "{count} other workloads fail too", len(names))
    return trn("{names} fails too", "{names} fail too", len(names), names=", ".join(names)) if names else ""


def list_lacking(one: Application) -> list[str]:
    """Return how many pods are ready of each workload that lacks some, those without any first."""
    if isinstance(one.health_verdict, NotKnown):
        return []
    return _count_ready_pods(one.health_verdict.value)


def _count_ready_pods(health: Health) -> list[str]:
    return [
        tr("{name}: {count} of {whole} pods ready", name=part.subject.name, count=part.ready, whole=part.desired)
        for part in sorted(health.parts, key=lambda part: part.serving > 0)
        if part.ready < part.desired
    ]


def _compare_with_git(application: Application) -> _InGit:
    """Return whether it matches Git, the version in Git if another one runs, and the difference in words."""
    verdict = application.git_verdict
    if isinstance(verdict, NotKnown):
        return _InGit("none" if verdict is NO_CONTROLLER else "unknown")
    if verdict.value.is_same:
        return _InGit("same")
    for mismatch in verdict.value.mismatches:
        if mismatch.kind == "image" and application.version in mismatch.observed.split(", "):
            text = tr("Runs {version}, though Git says {wanted}", version=mismatch.observed, wanted=mismatch.declared)
            return _InGit("other", mismatch.declared, text)
    if differences := list_differences(application):
        return _InGit("other", difference=tr("Differs from Git: {what}", what=differences[0].what))
    return _InGit("other", difference=tr("Differs from Git"))
