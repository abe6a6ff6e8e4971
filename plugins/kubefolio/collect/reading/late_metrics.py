"""A preview shows the site as soon as the cluster is read, and asks Prometheus meanwhile.

Until it has answered, `queries` is pending. The preview holds on to what its other sources gave, so that the build
with the metrics reads none of them again. A request only starts when the engine polls, which it does once it serves:
the first build keeps the processor to itself, and may still fork.
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable, Collection
from concurrent.futures import CancelledError, Future
from contextvars import copy_context
from datetime import datetime
from threading import Event, Thread

from msgspec.structs import replace

from kubefolio.facts.base import PENDING, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import QueryResult
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings, connect
from kubefolio.sources.prometheus.proxy import uses_proxy
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem
from kubefolio.support.progress import listen

NOT_YET = Reading[QueryResult](PENDING, Origin("prometheus", "/api/v1/query", failure=PENDING))
_Read = Callable[[], FactSet]
_CLEAN_UP_S = 0.3
"""How long stopped requests get to finish a file that they're writing."""


@frozen
class LiveFacts:
    """What the live sources of one cluster gave."""

    facts: FactSet
    problems: tuple[Problem, ...] = ()
    """Those of the sources."""
    is_starting: bool = False
    """Whether the site's own pod is shown as ready before it is."""


@frozen
class Question:
    """All that a cluster's metrics depend on, apart from the time and the cluster's objects."""

    source: PrometheusSettings
    api: KubernetesSettings | None
    """The API server, through whose proxy Prometheus may be reached."""
    details: tuple[object, ...] = ()
    """Anything else whose change makes an earlier answer useless, such as the queries. It's only compared."""
    is_final: bool = False
    """The facts are a snapshot's, so one answer lasts as long as the preview."""

    @property
    def server(self) -> object:
        """Return a key that identifies the Prometheus server, so that it only gets one request at a time.

        Behind an API server's proxy, the URL isn't enough: each cluster may have a Service with the same one.
        """
        proxy = self.api if self.api and uses_proxy(self.source, self.api) else None
        return self.source.url, proxy


class _Request:
    """One reading of one cluster's metrics, in a thread of its own."""

    def __init__(self, question: Question, read: _Read) -> None:
        """Take the function that asks; raise SettingsError now if its options are wrong."""
        connect(question.source)
        self.question = question
        self.server = question.server
        self.answer = Future[Reading[QueryResult]]()
        self.has_arrived = False
        """Set by a poll and not by the thread, so that a build always follows."""
        self.is_shown = False
        """Whether a build has used the answer."""
        self.stopped = Event()
        """Set once nobody wants the answer any more, which ends the thread's wait."""
        self.thread = Thread(target=copy_context().run, args=(self._run, read), daemon=True)

    @property
    def is_spent(self) -> bool:
        """Return whether the next reading has to ask again: a live cluster's answer was shown, or asking raised."""
        has_raised = self.answer.done() and self.answer.exception() is not None
        return has_raised or (self.is_shown and not self.question.is_final)

    def _run(self, read: _Read) -> None:
        """Ask Prometheus, and put the metrics or the error into `answer`. This runs in the request's thread."""
        gc.collect()  # the answers can use the memory that the first build has left behind
        try:
            with listen(self._end_if_stopped):
                self.answer.set_result(read().queries)
        except BaseException as error:  # noqa: BLE001  # the build raises it
            self.answer.set_exception(error)

    def _end_if_stopped(self, _step: str) -> None:
        """Raise CancelledError if the request was stopped.

        A thread can't be killed, so this listens to its progress, which a wait for Prometheus reports ten times a
        second.
        """
        if self.stopped.is_set():
            raise CancelledError


class LateMetrics:
    """The metrics that belong to one reading of a site's sources, by the name of their cluster."""

    def __init__(self, read_at: datetime, earlier: LateMetrics | None = None) -> None:
        """Take the time of the reading. It takes over the requests that an `earlier` one still has."""
        self.read_at = read_at
        self.requests: dict[str, _Request] = {}
        """Each cluster's request for its metrics."""
        self.measured: frozenset[str] = earlier.measured if earlier else frozenset()
        """The clusters whose metrics the preview has shown. Their pages keep those until new ones arrive."""
        self._earlier_requests = dict(earlier.requests) if earlier else {}
        """The requests of the earlier reading. `add` reuses those that still ask the same."""
        self._facts_without_metrics: dict[str, LiveFacts] = {}
        """What each cluster's other sources gave, unredacted, for the build that follows when metrics arrive."""
        self._answered_clusters: set[str] = set()
        """The clusters whose arrived metrics `add` has given to a build."""

    @property
    def has_news(self) -> bool:
        """Return whether metrics have arrived that no build has shown."""
        return any(request.has_arrived and not request.is_shown for request in self.requests.values())

    def hold(self, name: str, read: Callable[[], LiveFacts]) -> LiveFacts:
        """Return what the cluster's sources other than Prometheus gave, calling `read` only the first time.

        So the build that follows when the metrics arrive doesn't read the cluster again.
        """
        if name not in self._facts_without_metrics:
            self._facts_without_metrics[name] = read()
        return self._facts_without_metrics[name]

    def add(self, name: str, facts: FactSet, question: Question, prepare: Callable[[FactSet], _Read]) -> FactSet:
        """Return a cluster's facts with its metrics if they've arrived, and else with pending ones.

        The first call for a cluster creates its request, unless an earlier reading has a usable one for the same
        `question`. `prepare` takes the facts, and returns the function that asks Prometheus in the request's thread.
        """
        if name not in self.requests:
            inherited = self._earlier_requests.get(name)
            if inherited and inherited.question == question and not inherited.is_spent:
                self.requests[name] = inherited
            else:
                # The thread gets a copy, since the model keeps its results in the facts.
                self.requests[name] = _Request(question, prepare(replace(facts)))
        request = self.requests[name]
        if not request.has_arrived:
            return replace(facts, queries=NOT_YET)
        self._answered_clusters.add(name)
        return replace(facts, queries=request.answer.result())

    def is_new(self, name: str) -> bool:
        """Return whether this build is the first to show a cluster's metrics."""
        return name in self._answered_clusters and not self.requests[name].is_shown

    def end_reading(self) -> None:
        """Mark the metrics that this build got as shown. Call it once the build has read all its clusters.

        While any metrics are still to come, the unredacted facts stay in memory for the build that will show them.
        After that, they're dropped to free the memory, and so are the requests that the next reading can't reuse.
        """
        self._earlier_requests = {}  # `add` has taken over those that are still of use
        self.measured |= self._answered_clusters  # their pages keep these metrics until new ones arrive
        for name in self._answered_clusters:
            self.requests[name].is_shown = True
        if all(request.is_shown for request in self.requests.values()):
            self._facts_without_metrics = {}
            self._answered_clusters = set()
            self.requests = {name: request for name, request in self.requests.items() if not request.is_spent}


class MetricsThreads:
    """Runs the requests of the facts that a preview shows. A server gets one at a time, as in a build."""

    def __init__(self) -> None:
        self._running: list[_Request] = []
        self._is_closed = False
        """Once it's set, no thread starts."""

    def poll(self, wanted: Collection[_Request]) -> bool:
        """Start the `wanted` requests, stop all others, and return whether an answer has arrived since the last call.

        A request waits for a later call while its server is busy with another one.
        """
        has_news = False
        for request in self._running:
            if request not in wanted:  # the owner has changed what to ask
                request.stopped.set()
        self._running = [request for request in self._running if request.thread.is_alive()]
        for request in wanted:
            is_busy = any(other.server == request.server for other in self._running)
            was_started = request.thread.ident is not None
            if request.answer.done():
                has_news |= not request.has_arrived
                request.has_arrived = True
            elif not (is_busy or was_started or self._is_closed):
                self._running.append(request)
                request.thread.start()
        return has_news

    def close(self) -> None:
        """Stop all requests, without waiting for a server."""
        self._is_closed = True
        running = [request for request in self._running if request.thread.is_alive()]
        for request in running:
            request.stopped.set()
        deadline = time.monotonic() + _CLEAN_UP_S
        for request in running:
            request.thread.join(max(0, deadline - time.monotonic()))
