"""Why an exporter's series are missing: it isn't installed, has no pods or no monitor, is down, or they're dropped."""

import re
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import partial

from msgspec.structs import replace

from kubefolio.cli.advice.charts import list_charts, name_values
from kubefolio.cli.terminal.output import shorten
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Monitor, Service
from kubefolio.facts.workloads import Workload
from kubefolio.measures.exporters import Exporter
from kubefolio.model.ownership import key_of
from kubefolio.model.security.pod_groups import list_pod_groups, list_running_pods
from kubefolio.model.security.workload_security import Protection
from kubefolio.model.selection import index_pods, selects
from kubefolio.sources.prometheus.targets import ScrapeTarget

_MAX_NAMED = 3


class Diagnosis:
    """An exporter's workloads and scrape targets, and what they say about its missing series."""

    def __init__(
        self, facts: FactSet, exporter: Exporter, targets: Sequence[ScrapeTarget], kubectl: str = "kubectl"
    ) -> None:
        tools = (replace(exporter, **fields) for fields in exporter.if_installed)
        installed = [tool for tool in tools if _list_workloads(facts, tool)]
        self._exporter = max(installed, key=partial(_rank_tool, facts, targets), default=exporter)
        self._kubectl = kubectl
        self._facts = facts
        self._workloads = _list_workloads(facts, self._exporter)
        self._all_targets = targets
        self._targets = list(filter(self._is_own, targets))

    def _is_own(self, target: ScrapeTarget) -> bool:
        if _is_target_of(self._facts, self._exporter, self._workloads, target):
            return True
        if target.pod and (self._workloads or self._exporter.pod_labels):
            return False
        return bool(self._exporter.job and re.search(self._exporter.job, target.job))

    def explain(self) -> list[str]:
        """Return the lines of advice for an exporter without any series: the cause, then the remedy."""
        exporter = self._exporter
        if not exporter.job:
            problem = exporter.problem or f"has no metrics of {exporter.name}"
            lines = list(self._advise_monitor()) if exporter.labels else [exporter.advice]
        elif self._workloads and not any(_has_pods(self._facts, workload) for workload in self._workloads):
            problem = f"{exporter.name} is installed, but has no ready pods"
            lines = list(self._explain_no_pods(max(self._workloads, key=lambda workload: workload.desired)))
        elif lines := list(self.explain_down()):
            problem = f"fails to scrape {exporter.name}"
        elif self._targets:
            problem = f"scrapes {exporter.name}, but has no {exporter.series}"
            lines = list(self._explain_dropped())
        elif self._workloads:
            problem = f"{exporter.name} runs, but Prometheus doesn't scrape it"
            lines = list(self._explain_no_target())
        else:
            problem = exporter.problem or f"has no metrics of {exporter.name}"
            lines = list(self._explain_no_workload())
        needs = [f"These numbers need {', '.join(exporter.needs)}"] if exporter.needs else []
        return [f"{problem}. Not measured: {exporter.gives}", *lines, *needs]

    def explain_nodes(self, names: Sequence[str]) -> list[str]:
        """Return why some nodes lack the series that others have; empty if nothing shows why."""
        running = (pod for workload in self._workloads for pod in list_running_pods(self._facts, workload))
        pods = {str(pod.node): pod.name for pod in running if pod.node in names and not pod.reason}
        addresses = [address for node in seen(self._facts.nodes) if node.name in names for _, address in node.addresses]
        lines = list(self.explain_down(*names, *pods.values(), *addresses))
        without_pod = [name for name in names if name not in pods]
        if self._workloads and without_pod and not self._facts.pods.gap():
            lines.append(f"{self._exporter.name} has no running pod on {shorten(without_pod, _MAX_NAMED)}")
            lines.append(f"To see its tolerations and events: {_format_describe(self._kubectl, self._workloads[0])}")
        return lines

    def lacks_cadvisor(self) -> bool:
        """Return whether the targets are known, and lack the kubelets' second endpoint, which measures containers."""
        has_cadvisor = any("cadvisor" in target.job + target.metrics_path for target in self._targets)
        return bool(self._all_targets) and not has_cadvisor

    def explain_down(self, *places: str) -> Iterator[str]:
        """Yield the advice for targets that are down; with `places`, only at these nodes, pods or addresses."""
        down = [target for target in self._targets if not target.is_up]
        if places:
            down = [each for each in down if {each.node, each.pod, each.instance.rsplit(":", 1)[0]} & set(places)]
        if not down:
            return
        names = sorted(set(map(_name_target, down)))
        yield f"Its target is down: {shorten(names, _MAX_NAMED)}. Your scraper's Targets page shows the error"
        for workload in self._workloads[:1]:
            isolation = attempt(partial(Protection(self._facts).isolation, workload, "Ingress"))
            if not isinstance(isolation, Missing) and isolation.is_closed and isolation.enforced is not False:
                policies = shorten(sorted({policy.name for policy in isolation.closed_by}), _MAX_NAMED)
                yield f"Check that a network policy in {workload.namespace} lets Prometheus in. These apply: {policies}"

    def _explain_no_pods(self, workload: Workload) -> Iterator[str]:
        name = _name(workload)
        if not workload.desired:
            yield f"{name} selects no node" if workload.kind == "DaemonSet" else f"{name} is scaled to zero"
            return
        yield f"{name} has 0 of {workload.desired} ready"
        if pods := index_pods(self._facts).get(key_of(workload)):
            state = pods[0].reason or pods[0].phase
            command = f"{self._kubectl} -n {workload.namespace} describe pod {pods[0].name}"
            yield f"A pod is in {state}. To see why: {command}"
            return
        yield f"To see why: {_format_describe(self._kubectl, workload)}"
        levels = {namespace.name: namespace.pod_security for namespace in seen(self._facts.namespaces)}
        if workload.host_access != () and levels.get(workload.namespace) != "privileged":
            label = "pod-security.kubernetes.io/enforce=privileged"
            yield "If Pod Security refuses its host access, as by default on Talos, allow that in the whole namespace:"
            yield f"{self._kubectl} label --overwrite namespace {workload.namespace} {label}"

    def _explain_dropped(self) -> Iterator[str]:
        yield f"Its target is up. {self._exporter.if_up}"
        if any(target.drops_series for target in self._targets):
            yield "Its metric relabeling drops some series, but Prometheus doesn't report which"
        yield from name_values(self._facts, self._exporter.needs, is_scraped=True)

    def _explain_no_workload(self) -> Iterator[str]:
        exporter = self._exporter
        readings = (self._facts.pods, self._facts.deployments, self._facts.daemon_sets, self._facts.stateful_sets)
        if not any(reading.gap() for reading in readings):
            if exporter.pod_labels:
                yield "Its controller has made no pods yet, so there's nothing to scrape"
                return
            if exporter.pod_images:
                yield "It wasn't found in the cluster, so it's probably not installed"
        if not exporter.pod_images and exporter.needs and (monitor := self._find_named_monitor()):
            yield from self._explain_unused(monitor)
        elif exporter.needs:
            yield from name_values(self._facts, exporter.needs, is_scraped=False)
        else:
            yield from self._advise_monitor()

    def _explain_no_target(self) -> Iterator[str]:
        facts = self._facts
        monitors = [monitor for workload in self._workloads for monitor in _list_monitors(facts, workload)]
        if monitors:
            yield from self._explain_unused(monitors[0])
            return
        of_others = (monitor for deployment in seen(facts.deployments) for monitor in _list_monitors(facts, deployment))
        if not self._exporter.pod_labels and (monitor := self._find_named_monitor()) and monitor not in of_others:
            yield f"{_name(monitor)} exists, but doesn't select it. Check its selector and namespaceSelector"
            return
        if not (_lacks_operator(facts) or facts.service_monitors.gap() or facts.pod_monitors.gap()):
            yield "No ServiceMonitor or PodMonitor selects it"
        release = _find_release(facts)
        has_own_release = release and self._workloads[0].tracking.instance not in ("", release)
        if self._exporter.needs and not has_own_release:
            yield from (f"In {each.name}, set {each.scrapes[self._exporter.id]} to true" for each in list_charts(facts))
        else:
            yield from self._advise_monitor()

    def _find_named_monitor(self) -> Monitor | None:
        monitors = seen(self._facts.service_monitors, self._facts.pod_monitors)
        return next((monitor for monitor in monitors if re.search(self._exporter.job, monitor.name)), None)

    def _explain_unused(self, monitor: Monitor) -> Iterator[str]:
        result = "gives Prometheus no target" if self._all_targets else "its target may be missing or down"
        yield f"{_name(monitor)} exists, but {result}"
        if label_advice := self._advise_label(monitor.release):
            yield label_advice
        else:
            yield "Check that Prometheus selects this monitor and its namespace, and that the monitor's port exists"

    def _advise_monitor(self) -> Iterator[str]:
        if _lacks_operator(self._facts):
            yield f"There's no Prometheus operator here. {self._exporter.without_operator}"
        else:
            yield from filter(None, (self._exporter.advice, self._advise_label()))

    def _advise_label(self, present: str | Missing = "") -> str:
        """Return the advice to add the `release` label; empty if it's there, or another monitor works without it."""
        release = _find_release(self._facts)
        if not self._exporter.labels or release in ("", present):
            return ""
        for workload in seen(self._facts.deployments, self._facts.daemon_sets):
            labels = {monitor.release for monitor in _list_monitors(self._facts, workload)}
            if labels == {""} and any(_scrapes(self._facts, target, workload) for target in self._all_targets):
                return ""
        place = self._exporter.labels
        return (
            f"By default, kube-prometheus-stack ignores monitors without its label: add release: {release} to {place}"
        )


def _list_workloads(facts: FactSet, exporter: Exporter) -> list[Workload]:
    """Return the workloads and the operators' pods that serve an exporter's metrics."""
    loose_pods = (pod for pod in seen(facts.pods) if pod.spec)
    workloads = list_pod_groups(facts, seen(facts.deployments, facts.stateful_sets, facts.daemon_sets), loose_pods)
    if exporter.pod_labels:
        return [workload for workload in workloads if _has_labels(workload, exporter.pod_labels)]
    own = [workload for workload in workloads if workload.runs(*exporter.images, *exporter.pod_images)]
    daemon_sets = [workload for workload in own if workload.kind == "DaemonSet"]
    return daemon_sets if exporter.is_daemon_set and daemon_sets else own


def _has_labels(workload: Workload, patterns: Mapping[str, str]) -> bool:
    labels = dict[str, str](workload.labels)
    return all(fnmatchcase(labels.get(key, ""), pattern) for key, pattern in patterns.items())


def _list_services(facts: FactSet, workload: Workload) -> list[Service]:
    return [service for service in seen(facts.services) if selects(service, workload)]


def _scrapes(facts: FactSet, target: ScrapeTarget, workload: Workload) -> bool:
    if target.namespace != workload.namespace:
        return False
    pods = [pod.name for pod in list_running_pods(facts, workload)]
    return target.pod in pods or any(service.name == target.service for service in _list_services(facts, workload))


def _is_target_of(facts: FactSet, exporter: Exporter, workloads: Sequence[Workload], target: ScrapeTarget) -> bool:
    is_probe = ("://" in target.instance and not (target.pod or target.service)) or target.job.startswith("probe/")
    return (exporter.is_prober and is_probe) or any(_scrapes(facts, target, workload) for workload in workloads)


def _has_pods(facts: FactSet, workload: Workload) -> bool:
    return bool(workload.ready) or any(not pod.reason for pod in list_running_pods(facts, workload))


def _rank_tool(facts: FactSet, targets: Sequence[ScrapeTarget], exporter: Exporter) -> tuple[bool, bool]:
    """Return whether an exporter has running pods, and whether it has targets."""
    workloads = _list_workloads(facts, exporter)
    has_targets = any(_is_target_of(facts, exporter, workloads, target) for target in targets)
    return any(_has_pods(facts, workload) for workload in workloads), has_targets


def _list_monitors(facts: FactSet, workload: Workload) -> Iterator[Monitor]:
    for monitor in seen(facts.service_monitors, facts.pod_monitors):
        if monitor.any_namespace or workload.namespace in (monitor.namespaces or (monitor.namespace,)):
            subjects = [workload] if monitor.kind == "PodMonitor" else _list_services(facts, workload)
            if any(monitor.selector.selects(dict(subject.labels)) for subject in subjects):
                yield monitor


def _name(subject: Workload | Monitor) -> str:
    return f"{subject.kind} {subject.namespace}/{subject.name}"


def _name_target(target: ScrapeTarget) -> str:
    """Return a scrape target's pod; without one, its node or address with the path, or else its job."""
    place = target.node or target.instance
    return target.pod or place + target.metrics_path or target.job


def _format_describe(kubectl: str, workload: Workload) -> str:
    return f"{kubectl} -n {workload.namespace} describe {workload.kind.lower()} {workload.name}"


def _list_operators(facts: FactSet) -> list[Workload]:
    return [each for each in seen(facts.deployments) if each.runs("prometheus-operator/prometheus-operator")]


def _lacks_operator(facts: FactSet) -> bool:
    monitors = facts.service_monitors.value
    return isinstance(monitors, Missing) and monitors.cause == "absent" and not _list_operators(facts)


def _find_release(facts: FactSet) -> str:
    """Return the name of kube-prometheus-stack's release, a label of its operator and monitors; empty without one."""
    for operator in _list_operators(facts):
        is_of_stack = operator.tracking.chart.startswith("kube-prometheus-stack")
        names = [dict[str, str](operator.labels).get("release"), operator.tracking.instance if is_of_stack else ""]
        beside = (monitor for monitor in seen(facts.service_monitors) if monitor.namespace == operator.namespace)
        own = (monitor for monitor in beside if monitor.name.endswith(("kubelet", "apiserver")))
        names += (monitor.release for monitor in own if not isinstance(monitor.release, Missing))
        return next(filter(None, names), "")
    return ""
