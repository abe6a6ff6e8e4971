"""Threads that wait for servers and programs, while the main thread reports their progress and answers Ctrl-C."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from concurrent.futures import FIRST_EXCEPTION, CancelledError, Executor, Future, wait
from contextvars import ContextVar
from functools import partial
from queue import SimpleQueue
from threading import Event, Thread
from typing import Any

from kubefolio.support.progress import Wait, report_progress

_WAKE_S = 0.1
_CLEAN_UP_S = 0.5
"""How long stopped tasks get to finish a file that they're writing."""
_stopped = ContextVar[Event | None]("stopped", default=None)


class Pool(Executor):
    """Runs tasks in order. Unlike the standard pool, it keeps neither an interrupted block nor Python from ending."""

    def __init__(self, workers: int, on_stop: Callable[[], None] = lambda: None) -> None:
        """Take the number of threads, and what kills the programs that tasks have started."""
        self._workers = workers
        self._on_stop = on_stop
        self._threads: list[Thread] = []
        self._tasks = SimpleQueue[tuple[Future[Any], Callable[[], object]] | None]()
        self._stopped = Event()

    def submit[**Arguments, Result](
        self, task: Callable[Arguments, Result], /, *args: Arguments.args, **kwargs: Arguments.kwargs
    ) -> Future[Result]:
        """Add a task, and return its future."""
        future = Future[Result]()
        self._tasks.put((future, partial(task, *args, **kwargs)))
        if len(self._threads) < self._workers:
            self._threads.append(Thread(target=self._work, daemon=True))
            self._threads[-1].start()
        return future

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        """Wait for all tasks, or after an exception, stop them."""
        for _thread in self._threads:
            self._tasks.put(None)
        if error:
            self._stop()
            return
        for thread in self._threads:
            thread.join()

    def _stop(self) -> None:
        self._stopped.set()
        deadline = time.monotonic() + _CLEAN_UP_S
        for thread in self._threads:
            while thread.is_alive() and time.monotonic() < deadline:
                self._on_stop()  # again and again, since a task may be about to start its program
                thread.join(_WAKE_S)

    def _work(self) -> None:
        _stopped.set(self._stopped)
        for future, task in iter(self._tasks.get, None):
            if future.set_running_or_notify_cancel():
                try:
                    end_if_stopped()
                    future.set_result(task())
                except BaseException as error:  # noqa: BLE001  # the future raises it
                    future.set_exception(error)


def end_if_stopped() -> None:
    """Raise CancelledError in a task whose pool was stopped."""
    stopped = _stopped.get()
    if stopped and stopped.is_set():
        raise CancelledError


def gather[Result](step: str, tasks: Iterable[Future[Result]]) -> list[Result]:
    """Return the results of tasks in their order. Meanwhile, report how many have ended, and the time."""
    futures = list(tasks)
    pending = set(futures)
    started = time.monotonic()
    while pending:
        progress = f"{time.monotonic() - started:.0f} s"
        if futures[1:]:
            progress = f"{len(futures) - len(pending)} of {len(futures)}, {progress}"
        report_progress(Wait(f"{step}, {progress}"))
        ended, pending = wait(pending, _WAKE_S, FIRST_EXCEPTION)
        for future in ended:
            future.result()  # an error doesn't wait for the other tasks
    return [future.result() for future in futures]


def wait_for[Result](step: str, task: Callable[[], Result]) -> Result:
    """Return the result of one task. Meanwhile, report how long it has taken."""
    with Pool(1) as pool:
        return gather(step, [pool.submit(task)])[0]
