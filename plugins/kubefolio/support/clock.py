"""The rules for clocks that disagree."""

from collections.abc import Iterable
from datetime import datetime, timedelta

CLOCK_SKEW = timedelta(minutes=5)
"""How far the clocks of two machines may differ."""


def is_future(time: datetime, present: datetime) -> bool:
    """Return whether a time is so far after the present that a wrong clock must have given it."""
    return time - present > CLOCK_SKEW


def choose_time(own: datetime, of_server: datetime, events: Iterable[datetime]) -> datetime:
    """Return the present, from this computer's clock and the API server's. `events` have happened in the cluster.

    If they disagree, the server's counts, since the cluster's clocks also date its backups and metrics. But a server
    without a battery can start in the past. That shows in events after its time, which this computer's clock allows.
    """
    if abs(of_server - own) <= CLOCK_SKEW:
        return own
    is_server_behind = any(is_future(event, of_server) and not is_future(event, own) for event in events)
    return own if is_server_behind else of_server
