"""End a command that runs until it's stopped."""

from __future__ import annotations

import signal
from collections.abc import Iterator
from contextlib import contextmanager

_STOPPING = [number for number in signal.Signals if number.name in ("SIGINT", "SIGTERM", "SIGHUP")]
"""Windows has no SIGHUP."""


@contextmanager
def stopping_once() -> Iterator[None]:
    """Raise KeyboardInterrupt at the first signal, and ignore later ones: they would interrupt the clean-up."""
    is_stopping = False

    def stop(*_: object) -> None:
        nonlocal is_stopping
        if not is_stopping:
            is_stopping = True
            raise KeyboardInterrupt

    handlers = {number: signal.signal(number, stop) for number in _STOPPING}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            if signal.getsignal(number) is stop:  # unless an inner block has stopped
                signal.signal(number, signal.SIG_IGN if is_stopping else handler)
