"""Processes that share work with this one, and end with it."""

import os
import signal
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import active_children, get_context, parent_process
from threading import Thread


def map_in_workers[Share, Result](work: Callable[[Share], Result], shares: Sequence[Share]) -> list[Result]:
    """Return the result for each share of the work, from a process of its own.

    Raises:
        BrokenExecutor: a worker was killed, or failed at its start.
        OSError: the system starts no workers.
    """
    # A fork would start sooner, but could inherit a lock that one of our threads holds.
    with ProcessPoolExecutor(len(shares), get_context("spawn"), initializer=_start_worker) as pool:
        try:
            return list(pool.map(work, shares))
        except BaseException:  # such as SIGTERM. Leaving the block would wait for each share
            for worker in active_children():
                worker.kill()
            raise


def _start_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # so that Ctrl-C ends it at once, without a traceback
    Thread(target=_end_with_parent, daemon=True).start()


def _end_with_parent() -> None:
    """Exit when the parent has ended, also if it was killed. A worker would wait forever, and keep its pipes open."""
    if parent := parent_process():
        parent.join()
        os._exit(1)
