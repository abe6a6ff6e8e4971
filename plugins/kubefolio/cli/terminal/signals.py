"""End a command when it's told to stop."""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from threading import current_thread, main_thread

_STOPPING = [number for number in signal.Signals if number.name in ("SIGINT", "SIGTERM", "SIGHUP")]
"""Windows has no SIGHUP."""


def accept_sigterm() -> None:
    """Let SIGTERM end the process, also as a container's PID 1, for which Linux drops a signal without a handler."""
    if os.getpid() == 1:
        signal.signal(signal.SIGTERM, lambda number, _frame: os._exit(128 + number))
    if hasattr(signal, "pthread_sigmask"):  # the builder's image blocks the signal, so that it waits for this moment
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])


def _may_handle(number: signal.Signals) -> bool:
    is_under_nohup = number.name == "SIGHUP" and signal.getsignal(number) == signal.SIG_IGN
    return current_thread() is main_thread() and not is_under_nohup


@contextmanager
def stopping_once() -> Iterator[None]:
    """Raise KeyboardInterrupt at the first signal, and ignore later ones: they would interrupt the clean-up."""
    is_stopping = False

    def stop(number: int, _frame: object) -> None:
        nonlocal is_stopping
        if not is_stopping:
            is_stopping = True
            raise KeyboardInterrupt(number)

    handlers = {number: signal.signal(number, stop) for number in _STOPPING if _may_handle(number)}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            if signal.getsignal(number) is stop:  # unless an inner block has stopped
                signal.signal(number, signal.SIG_IGN if is_stopping else handler)
