"""Whether anything acts on a monitor, or on the annotation `prometheus.io/scrape`.

A monitor only counts as ignored if the cluster has a Prometheus, none selects the monitor, and no other program runs
that can read monitors. The settings of those programs aren't read.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import NEWER_KINDS, find_gap
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Monitor, MonitorChoice, Scraper
from kubefolio.facts.selector import Selector
from kubefolio.support.language import mark

_OTHER_READERS = (
    "victoriametrics/operator",
    "grafana/alloy",
    "grafana/agent",
    "grafana/agent-operator",
    "opentelemetry-operator/target-allocator",
    "cloudwatch-agent/cloudwatch-agent-target-allocator",
)
"""Images of programs that can scrape what monitors select, without a Prometheus."""
_NAME_LABEL = Untrusted("kubernetes.io/metadata.name")
_NO_SCRAPER = Missing(mark("it has a monitor, but no Prometheus was found that could select it"), "undecidable")
_OTHER_READER = Missing(mark("no Prometheus selects its monitor, but another collector may"), "undecidable")
_UNREAD_NAMESPACE = Missing(mark("Prometheus selects namespaces by labels that weren't read"), "undecidable")
_CONFINED = Missing(mark("Prometheus ignores the namespaces that its monitor names"), "undecidable")
_ONLY_ANNOTATED = Missing(
    mark("it only has the annotation prometheus.io/scrape, which the Prometheus operator ignores"), "undecidable"
)


def judge_monitor(monitor: Monitor, facts: FactSet) -> bool | Missing:
    """Return whether a Prometheus selects a monitor, or why that isn't known."""
    recorded = facts.prometheuses.value
    if monitor.is_used is not None:
        return monitor.is_used
    if isinstance(recorded, Missing) and recorded.cause in NEWER_KINDS:
        return True
    answers = [_selects(scraper, choice, monitor, facts) for scraper, choice in _list_choices(monitor, facts)]
    if True in answers:
        return True
    doubts = (answer for answer in answers if isinstance(answer, Missing))
    return next(doubts, None) or _find_doubt(facts) or False


def judge_annotation(facts: FactSet) -> bool | Missing:
    """Return whether `prometheus.io/scrape` counts. Most collectors obey it, but the operator's need a job for that."""
    scrapers = _list_scrapers(facts)
    return _ONLY_ANNOTATED if scrapers and not any(scraper.has_own_jobs for scraper in scrapers) else True


def find_missing_labels(monitor: Monitor, facts: FactSet) -> list[str]:
    """Return the labels, as `key: value`, with which a Prometheus would select a monitor; none in public facts."""
    for scraper, choice in _list_choices(monitor, facts):
        missing = [label for label in choice.selector.match_labels if label not in monitor.labels]
        would_select = choice.selector.selects(dict((*monitor.labels, *missing)))
        if would_select and _watches(scraper, choice.namespace_selector, monitor.namespace, facts) is True:
            return [f"{key}: {value}" for key, value in missing]
    return []


def record_monitors(facts: FactSet) -> FactSet:
    """Return the facts with `is_used` of each monitor, which takes real labels and images to work out."""
    for field in ("service_monitors", "pod_monitors"):
        reading = getattr(facts, field)
        if monitors := seen(reading):
            judged = tuple(replace(monitor, is_used=judge_monitor(monitor, facts)) for monitor in monitors)
            facts = replace(facts, **{field: replace(reading, value=judged)})
    return facts


def _list_scrapers(facts: FactSet) -> tuple[Scraper, ...]:
    return seen(facts.prometheuses, facts.prometheus_agents)


def _list_choices(monitor: Monitor, facts: FactSet) -> Iterator[tuple[Scraper, MonitorChoice]]:
    for scraper in _list_scrapers(facts):
        yield from ((scraper, choice) for choice in scraper.choices if choice.kind == monitor.kind)


def _selects(scraper: Scraper, choice: MonitorChoice, monitor: Monitor, facts: FactSet) -> bool | Missing:
    if not choice.selector.selects(dict(monitor.labels)):
        return False
    is_watched = _watches(scraper, choice.namespace_selector, monitor.namespace, facts)
    looks_elsewhere = monitor.any_namespace or set(monitor.namespaces) - {monitor.namespace}
    return _CONFINED if is_watched and scraper.confines_monitors and looks_elsewhere else is_watched


def _watches(scraper: Scraper, selector: Selector | None, namespace: Untrusted, facts: FactSet) -> bool | Missing:
    """Return whether a Prometheus looks for monitors in a namespace."""
    if selector is None:
        return namespace == scraper.namespace
    labels = _index_namespace_labels(facts).get(namespace)
    keys = {key for key, _ in selector.match_labels} | {requirement.key for requirement in selector.expressions}
    if labels is None and keys - {_NAME_LABEL}:
        return _UNREAD_NAMESPACE
    return selector.selects((labels or {}) | {_NAME_LABEL: namespace})


@once
def _index_namespace_labels(facts: FactSet) -> dict[Untrusted, dict[Untrusted, Untrusted]]:
    return {namespace.name: dict(namespace.labels) for namespace in seen(facts.namespaces)}


@once
def _find_doubt(facts: FactSet) -> Missing | None:
    """Return why a monitor may be in use although no Prometheus is seen to select it."""
    workloads = (facts.deployments, facts.stateful_sets, facts.daemon_sets)
    if gap := find_gap(facts.prometheuses, facts.prometheus_agents, *workloads):
        return gap
    if any(workload.desired and workload.runs(*_OTHER_READERS) for workload in seen(*workloads)):
        return _OTHER_READER
    return None if _list_scrapers(facts) else _NO_SCRAPER
