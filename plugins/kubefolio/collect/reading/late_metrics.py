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
    details: tuple[object, ...] = ()
    is_final: bool = False
    """The facts are a snapshot's, so one answer lasts as long as the preview."""

    @property
    def server(self) -> object:
        """Return what tells the server from others. Each cluster may have a Service with the same URL."""
        return self.source.url, self.api if self.api and uses_proxy(self.source, self.api) else None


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
        self.stopped = Event()
        self.thread = Thread(target=copy_context().run, args=(self._run, read), daemon=True)

    @property
    def is_spent(self) -> bool:
        """Return whether the next reading has to ask again: a live cluster's answer was shown, or asking raised."""
        has_raised = self.answer.done() and self.answer.exception() is not None
        return has_raised or (self.is_shown and not self.question.is_final)

    def _run(self, read: _Read) -> None:
        gc.collect()  # the answers can use the memory that the first build has left behind
        try:
            with listen(self._end_if_stopped):
                self.answer.set_result(read().queries)
        except BaseException as error:  # noqa: BLE001  # the build raises it
            self.answer.set_exception(error)

    def _end_if_stopped(self, _step: str) -> None:
        """End a wait for Prometheus, which reports its progress ten times a second."""
        if self.stopped.is_set():
            raise CancelledError


class LateMetrics:
    """The metrics that belong to one reading of a site's sources, by the name of their cluster."""

    def __init__(self, read_at: datetime, earlier: LateMetrics | None = None) -> None:
        """Take the time of the reading. It takes over the requests that an `earlier` one still has."""
        self.read_at = read_at
        self.requests: dict[str, _Request] = {}
        self.measured: frozenset[str] = earlier.measured if earlier else frozenset()
        """The clusters whose metrics the preview has shown. Their pages keep those until new ones arrive."""
        self._inherited = dict(earlier.requests) if earlier else {}
        self._held: dict[str, LiveFacts] = {}
        self._taken: set[str] = set()

    @property
    def has_news(self) -> bool:
        """Return whether metrics have arrived that no build has shown."""
        return any(request.has_arrived and not request.is_shown for request in self.requests.values())

    def hold(self, name: str, read: Callable[[], LiveFacts]) -> LiveFacts:
        """Return what a cluster's other sources gave. They're only read once."""
        if name not in self._held:
            self._held[name] = read()
        return self._held[name]

    def add(self, name: str, facts: FactSet, question: Question, prepare: Callable[[FactSet], _Read]) -> FactSet:
        """Return a cluster's facts with its metrics, or with pending ones. `prepare` returns what a thread calls."""
        if name not in self.requests:
            inherited = self._inherited.get(name)
            if inherited and inherited.question == question and not inherited.is_spent:
                self.requests[name] = inherited
            else:
                # The thread gets a copy, since the model keeps its results in the facts.
                self.requests[name] = _Request(question, prepare(replace(facts)))
        request = self.requests[name]
        if not request.has_arrived:
            return replace(facts, queries=NOT_YET)
        self._taken.add(name)
        return replace(facts, queries=request.answer.result())

    def is_new(self, name: str) -> bool:
        """Return whether this build is the first to show a cluster's metrics."""
        return name in self._taken and not self.requests[name].is_shown

    def end_reading(self) -> None:
        """Note what a build has got, and let go of the private facts unless more metrics are to come."""
        self._inherited = {}
        self.measured |= self._taken
        for name in self._taken:
            self.requests[name].is_shown = True
        if all(request.is_shown for request in self.requests.values()):
            self._held = {}
            self._taken = set()
            self.requests = {name: request for name, request in self.requests.items() if not request.is_spent}


class MetricsThreads:
    """Runs the requests of the facts that a preview shows. A server gets one at a time, as in a build."""

    def __init__(self) -> None:
        self._running: list[_Request] = []
        self._is_closed = False

    def poll(self, wanted: Collection[_Request]) -> bool:
        """Start and stop threads as needed, and return whether an answer has arrived since the last call."""
        has_news = False
        for request in self._running:
            if request not in wanted:  # the owner has changed what to ask
                request.stopped.set()
        self._running = [request for request in self._running if request.thread.is_alive()]
        for request in wanted:
            is_busy = any(other.server == request.server for other in self._running)
            if request.answer.done():
                has_news |= not request.has_arrived
                request.has_arrived = True
            elif not (is_busy or request.thread.ident or self._is_closed):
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
