"""What protects each namespace: network policies, a mesh, and Pod Security."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.workloads import Workload
from kubefolio.model.security.pod_groups import list_running_pods
from kubefolio.model.security.workload_security import Direction, Encryption, Isolation, NetworkRule
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.components.tone import MarkedState, Tone
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known

POD_SECURITY: dict[str, Tone] = {"restricted": "good", "baseline": "good", "privileged": "warn"}
_WORST_FIRST: tuple[Tone, ...] = ("bad", "warn", "quiet", "good")


@frozen
class StateWithReason(MarkedState):
    """A state with its reason."""

    reason: str = ""

    def __html__(self) -> str:
        detail = fill('<span class="kf-detail kf-below">{}</span>', encode(self.reason)) if self.reason else ""
        return f"{super().__html__()}{detail}"


@frozen
class NamespaceRow:
    """A namespace in the table."""

    name: str
    ingress: StateWithReason | Missing
    egress: StateWithReason | Missing
    encryption: StateWithReason | Missing
    pod_security: StateWithReason


def describe_namespace(page_data: PageData, name: str, workloads: Sequence[Workload]) -> NamespaceRow:
    """Return the protection of a namespace: that of its least protected workload."""

    def isolation(workload: Workload, direction: Direction) -> StateWithReason:
        return describe_isolation(page_data.protection.isolation(workload, direction), direction)

    # A finished Job has no pod that could lack the proxy.
    running = [workload for workload in workloads if list_running_pods(page_data.facts, workload)]

    def encryption(workload: Workload) -> StateWithReason:
        return describe_encryption(page_data.protection.encryption(workload))

    return NamespaceRow(
        name=page_data.site.labels.of_namespace(name),
        ingress=_find_worst(workloads, partial(isolation, direction="Ingress")),
        egress=_find_worst(workloads, partial(isolation, direction="Egress")),
        encryption=_find_worst(running or workloads, encryption),
        pod_security=describe_pod_security(page_data, name),
    )


def _find_worst(
    workloads: Sequence[Workload], describe: Callable[[Workload], StateWithReason]
) -> StateWithReason | Missing:
    verdicts = attempt(lambda: [describe(workload) for workload in workloads])
    if isinstance(verdicts, Missing):
        return verdicts
    worst = min(verdicts, key=lambda verdict: _WORST_FIRST.index(verdict.tone))
    alike = sum(verdict.text == worst.text for verdict in verdicts)
    if alike == len(verdicts):
        return StateWithReason(worst.text, worst.tone)
    share = tr("{count} of {whole} workloads", count=alike, whole=len(verdicts))
    if any(workload.kind == "Pod" for workload in workloads):
        share = tr("{count} of {whole} workloads and single pods", count=alike, whole=len(verdicts))
    return StateWithReason(worst.text, worst.tone, share)


def describe_isolation(found: Isolation, direction: Direction) -> StateWithReason:
    """Return whether a workload's ingress or egress is denied by default, and by which policies."""
    if found.beyond:
        return StateWithReason(tr("Host network"), "warn", tr("policies don't apply to it"))
    if found.is_open_to_mesh:
        return StateWithReason(tr("Open to the mesh"), "warn", _names(found.opened_by))
    if found.opened_by:
        return StateWithReason(
            tr("Allows all"), "bad", tr("{policy} allows all traffic", policy=_names(found.opened_by))
        )
    if found.closed_by and not found.enforced:
        reason = tr("nothing here enforces it") if found.enforced is False else tr("enforcement not verified")
        return StateWithReason(tr("Configured, not verified"), "warn", f"{_names(found.closed_by)}, {reason}")
    if found.closed_by:
        return StateWithReason(tr("Default deny"), "good", _names(found.closed_by))
    return StateWithReason(tr("Open"), "bad" if direction == "Ingress" else "quiet", tr("no policy selects it"))


def _names(policies: tuple[NetworkRule, ...]) -> str:
    return ", ".join(dict.fromkeys(policy.name for policy in policies))


def describe_encryption(found: Encryption) -> StateWithReason:
    """Return whether a workload's pods are in a mesh, and whether it requires mutual TLS."""
    if not found.mesh:
        return StateWithReason(tr("No mesh found"), "quiet")
    if not found.pods:
        return StateWithReason(tr("No running pods"), "quiet", found.mesh)
    if found.meshed < found.pods:
        reason = tr(
            "{mesh}: {count} of {whole} pods have the proxy", mesh=found.mesh, count=found.meshed, whole=found.pods
        )
        return StateWithReason(tr("Not encrypted") if not found.meshed else tr("Partly"), "warn", reason)
    if isinstance(found.mode, Missing):
        return StateWithReason(tr("In the mesh"), "quiet", tr("{mesh}; the mode was not read", mesh=found.mesh))
    words: dict[str, tuple[str, Tone]] = {
        "STRICT": (tr("Required"), "good"),
        "PERMISSIVE": (tr("Permissive"), "warn"),
        "DISABLE": (tr("Off"), "bad"),
        "": (tr("Automatic"), "good"),
    }
    word, tone = words.get(found.mode, (found.mode, "quiet"))
    return StateWithReason(word, tone, f"{found.mesh}, {found.mode.lower()}" if found.mode else found.mesh)


def describe_pod_security(page_data: PageData, name: str) -> StateWithReason:
    """Return the Pod Security Standard in a namespace's `enforce` label."""
    if isinstance(page_data.facts.namespaces.value, Missing):
        return StateWithReason(tr("not measured"), "quiet", tr_known(page_data.facts.namespaces.value.missing))
    namespace = page_data.protection.namespaces.get(name)
    level = str(namespace.pod_security) if namespace else ""
    if not level:
        return StateWithReason(tr("Not set"), "quiet", tr("the API server's default applies, which isn't visible"))
    return StateWithReason(level, POD_SECURITY.get(level, "quiet"))
