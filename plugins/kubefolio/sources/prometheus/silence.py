"""Tell a silent server from a slow one, and stop waiting for it.

1. If a request goes unanswered, and nothing else was answered meanwhile, the server gets a question that costs it
   almost nothing. If that goes unanswered too, it's silent: the source has failed, after twice `timeout_s`.
2. A server that answers that question can still leave many queries unanswered. So the time is added up in which nothing
   was answered, before each such failure. One heavy query adds at most `timeout_s`. Once it's half as much again, the
   remaining queries aren't asked, and the answers so far stand.

A late answer is an answer, and so is an error that Prometheus itself reports. A gateway's error in its place isn't.
"""

import time
from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from http import HTTPStatus
from threading import Lock

from kubefolio.sources.http import FetchError, ServerConnection
from kubefolio.sources.prometheus.wire import is_own_error

_SIGN_OF_LIFE = "query?query=count%28up%29"
"""Unlike a constant, this needs the server's storage."""
_OF_GATEWAYS = (HTTPStatus.BAD_GATEWAY, HTTPStatus.SERVICE_UNAVAILABLE, HTTPStatus.GATEWAY_TIMEOUT)
_PATIENCE = 1.5
"""As a multiple of `timeout_s`."""
_USUAL_PARALLEL = 4
"""With fewer requests at once, fewer heavy queries hold up all others, so the patience grows in proportion."""


class NotAskedError(FetchError):
    """A request wasn't sent. The reason is that of an earlier one, which went unanswered."""


@dataclass
class Silence:
    """What a command has given up on at one server."""

    of_server: FetchError | None = None
    """Why nothing is asked any more."""
    of_queries: dict[str, FetchError] = field(default_factory=dict)
    """The ID of each query that isn't asked any more, and why."""


_silences = ContextVar[dict[Hashable, Silence] | None]("silences", default=None)


@contextmanager
def giving_up_once() -> Iterator[None]:
    """Let the readings in a block share what they've given up on. Outside of any such block, each one tries again."""
    outer = _silences.get()
    token = _silences.set({} if outer is None else outer)
    try:
        yield
    finally:
        _silences.reset(token)


def recall_silence(server: Hashable) -> Silence:
    """Return what was given up on at a server, for a reading to add to."""
    silences = _silences.get()
    return Silence() if silences is None else silences.setdefault(server, Silence())


def is_unanswered(error: FetchError) -> bool:
    """Return whether a request failed without a word from Prometheus."""
    return error.status is None or (error.status in _OF_GATEWAYS and not is_own_error(error.body))


class Listener:
    """Sends the requests of one reading, for as long as the server answers them; thread-safe."""

    def __init__(self, connection: ServerConnection, silence: Silence, max_parallel: int) -> None:
        """Take a connection on which the server has just answered."""
        self._connection = connection
        self._silence = silence
        self._patience_s = _PATIENCE * connection.limits.total_s * max(1, _USUAL_PARALLEL / max_parallel)
        self._lock = Lock()
        self._answered_at = time.monotonic()
        self._failed_at = self._answered_at
        self._unanswered: dict[str, FetchError] = {}
        self._gave_up_after: FetchError | None = None

    def get(self, path: str, query_id: str) -> bytes:
        """Return the body of the answer to one of a query's requests, or raise FetchError."""
        self._refuse_if_given_up(query_id)
        started = time.monotonic()
        try:
            return self._send(path)
        except FetchError as error:
            if is_unanswered(error):
                self._count_unanswered(query_id, error, started)
            raise

    def _refuse_if_given_up(self, query_id: str) -> None:
        with self._lock:  # it waits for a sign of life that another thread has asked for
            if self._gave_up_after:
                self._silence.of_queries.setdefault(query_id, self._gave_up_after)
            if error := self._silence.of_server or self._silence.of_queries.get(query_id):
                raise NotAskedError(error.reason)  # with the same reason, they all share one warning

    def _send(self, path: str) -> bytes:
        try:
            body = self._connection.get(path)
        except FetchError as error:
            if not is_unanswered(error):
                self._answered_at = time.monotonic()
            raise
        self._answered_at = time.monotonic()
        return body

    def _count_unanswered(self, query_id: str, error: FetchError, started: float) -> None:
        with self._lock:
            # Requests that wait side by side count once.
            quiet_since = max(started, self._answered_at, self._failed_at)
            self._failed_at = time.monotonic()
            self._patience_s -= self._failed_at - quiet_since
            self._unanswered[query_id] = error
            if self._patience_s <= 0:
                self._gave_up_after = error
                self._silence.of_queries |= self._unanswered
            if self._answered_at <= started and not self._silence.of_server:
                self._ask_for_sign_of_life()

    def _ask_for_sign_of_life(self) -> None:
        try:
            self._send(_SIGN_OF_LIFE)
        except FetchError as error:
            if is_unanswered(error):
                self._silence.of_server = error
