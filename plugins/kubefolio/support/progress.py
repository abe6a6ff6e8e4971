"""Long steps report how far they are. A terminal may listen; otherwise nothing happens."""

import time
from collections.abc import Callable, Collection, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import ContextVar

Listener = Callable[[str], None]
Progress = Callable[[str], None]
"""Called with the name of each resource that has been read."""

_listener: ContextVar[Listener | None] = ContextVar("listener", default=None)
_FIRST_LINE_S = 2
_NEXT_LINE_S = 30
_TICK_S = 0.1


class Wait(str):
    """A step that waits for a server or a program. It's reported again and again, with its progress after a comma."""

    __slots__ = ()


class _WaitLog:
    """A listener for a log, where no line can be redrawn. It passes on a long wait, and now and then its progress."""

    def __init__(self, write: Listener) -> None:
        """Take the function that writes a line."""
        self._write = write
        self._subject = ""
        self._due_at = 0.0
        self._reported_at = 0.0

    def __call__(self, step: str) -> None:
        """Write a line if it's due."""
        now = time.monotonic()
        subject = step.partition(",")[0]
        has_paused = now - self._reported_at > _NEXT_LINE_S  # as between two builds of a preview
        self._reported_at = now
        if subject != self._subject or has_paused:
            self._subject = subject
            self._due_at = now + _FIRST_LINE_S
        elif isinstance(step, Wait) and now >= self._due_at:
            self._due_at = now + _NEXT_LINE_S
            self._write(step)


@contextmanager
def listen(listener: Listener) -> Iterator[None]:
    """Pass each report inside the block to a function."""
    outer = _listener.get()
    _listener.set(listener)
    try:
        yield
    finally:
        _listener.set(outer)


def log_waits(write: Listener) -> AbstractContextManager[None]:
    """Write a line for each long wait inside the block, unless something listens already."""
    return listen(_listener.get() or _WaitLog(write))


def report_progress(step: str) -> None:
    """Say what's being done now."""
    if listener := _listener.get():
        listener(step)


@contextmanager
def as_one_step(step: str) -> Iterator[None]:
    """Report a step, and again in place of each report inside the block."""
    report_progress(step)
    outer = _listener.get()
    with listen(lambda _: outer(step)) if outer else nullcontext():
        yield


class Ticker:
    """Reports how long a step has taken, for work whose size isn't known before it ends."""

    def __init__(self, step: str) -> None:
        """Take the step, which starts now."""
        self._step = step
        self._started_at = time.monotonic()
        self._due_at = self._started_at + _TICK_S

    def tick(self) -> None:
        """Report the step, unless that was just done."""
        now = time.monotonic()
        if now >= self._due_at:
            self._due_at = now + _TICK_S
            report_progress(f"{self._step}, {now - self._started_at:.0f} s")


def track[T](step: str, items: Collection[T]) -> Iterator[T]:
    """Yield the items, and report each new percentage."""
    reported = None
    for index, item in enumerate(items):
        percent = 100 * index // len(items)
        if percent != reported:
            report_progress(f"{step}, {percent}%")
            reported = percent
        yield item
