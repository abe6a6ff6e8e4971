"""Read a cluster for a preview: its other sources now, and Prometheus through a request that answers later."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from functools import partial

import msgspec

from kubefolio.collect.reading.late_metrics import LateMetrics, LiveFacts, Question
from kubefolio.collect.reading.live import add_metrics
from kubefolio.collect.recording.recall import describe_memory, recall_uptime
from kubefolio.collect.recording.traffic import keep_private_traffic
from kubefolio.collect.stated.stated_exposure import resolve_exposure
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.merge import seen
from kubefolio.facts.past.uptime_history import NO_MEMORY
from kubefolio.facts.present import correct_time
from kubefolio.facts.problems import is_failure
from kubefolio.measures import Catalogue
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings
from kubefolio.sources.prometheus.proxy import uses_proxy
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, ReportProblems, Severity


@frozen
class MetricsSource:
    """The Prometheus of a snapshot that `try` has just saved without metrics."""

    prometheus: PrometheusSettings
    kubernetes: KubernetesSettings | None
    exposure: StatedExposure | None
    when_read: Callable[[FactSet], None]


_of_snapshot = ContextVar[MetricsSource | None]("metrics_source", default=None)


@contextmanager
def completing_snapshot(source: MetricsSource | None) -> Iterator[None]:
    """Let a preview inside the block add metrics to its snapshot. MkDocs passes no argument on to a plugin."""
    before = _of_snapshot.set(source)
    try:
        yield
    finally:
        _of_snapshot.reset(before)


def read_without_waiting(
    late: LateMetrics,
    name: str,
    settings: Settings,
    read_live: Callable[[Settings], LiveFacts],
    catalogue: Catalogue,
    report: ReportProblems,
) -> LiveFacts:
    """Return a cluster's live facts for a preview, with its metrics if they've arrived, and else with pending ones.

    `read_live` reads the other sources, once. `late` keeps the result and the request to Prometheus under the cluster's
    `name`, so that a later build can add the metrics.
    """
    source = settings.sources.prometheus
    api = settings.sources.kubernetes
    if source is None:
        return late.hold(name, partial(read_live, settings))

    def prepare(cluster: FactSet) -> Callable[[], FactSet]:
        """Read the history now, and return the function that asks Prometheus, which a thread can call later."""
        exposure = resolve_exposure(cluster, settings)
        memory = recall_uptime(settings, report, cluster) if settings.history else NO_MEMORY

        def read() -> FactSet:
            queries = catalogue.queries
            facts = add_metrics(cluster, source, api, queries, late.read_at, memory=memory, exposure=exposure)
            keep_private_traffic(settings, facts)
            return facts

        return read

    def read_other_sources() -> LiveFacts:
        """Read every source but Prometheus."""
        others = msgspec.structs.replace(settings.sources, prometheus=None)
        live = read_live(msgspec.structs.replace(settings, sources=others))
        if is_failure(live.facts.version.value) and api and not api.dump and uses_proxy(source, api):
            # Prometheus is behind the API server that has just failed. Ask it now, so one outage gives one warning.
            return replace(live, facts=prepare(live.facts)())
        return live

    live = late.hold(name, read_other_sources)
    if live.facts.queries.was_asked:  # in the outage above
        return live
    details = (catalogue.queries, cluster_of(live.facts), *describe_memory(settings))
    facts = late.add(name, live.facts, Question(source, api, details), prepare)
    _remark_on_metrics(late, name, facts, report)
    return replace(live, facts=facts)


def complete_snapshot(
    late: LateMetrics, name: str, facts: FactSet, catalogue: Catalogue, report: ReportProblems
) -> FactSet:
    """Return the facts that `try` has saved, with their metrics if they've arrived; any other snapshot as it is."""
    source = _of_snapshot.get()
    if source is None:
        return facts

    def prepare(cluster: FactSet) -> Callable[[], FactSet]:
        arguments = (
            cluster,
            source.prometheus,
            source.kubernetes,
            catalogue.queries,
            correct_time(late.read_at, cluster),
        )
        return partial(add_metrics, *arguments, exposure=source.exposure)

    facts = late.add(name, facts, Question(source.prometheus, source.kubernetes, is_final=True), prepare)
    if late.is_new(name):
        source.when_read(facts)
    _remark_on_metrics(late, name, facts, report)
    return facts


def _remark_on_metrics(late: LateMetrics, name: str, facts: FactSet, report: ReportProblems) -> None:
    """Say that Prometheus is being read, or that it's done. The rules warn of a failure."""
    if facts.queries.origin.is_pending:
        message = "Prometheus is still being read. The pages get its metrics when it's done"
        report([Problem(Severity.NOTE, message, cause="metrics-pending")])
    elif late.is_new(name) and not all(is_failure(result.series) for result in seen(facts.queries)):
        report([Problem(Severity.NOTE, "Prometheus has been read", cause="metrics-read")])
