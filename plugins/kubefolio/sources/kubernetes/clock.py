"""Date what was read from a cluster, also if this computer's clock or the API server's is wrong."""

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any

from kubefolio.facts.base import Reading
from kubefolio.facts.merge import seen
from kubefolio.support.clock import CLOCK_SKEW, choose_time
from kubefolio.support.problems import Problem, ReportProblems, Severity

_EVENTS = ("created_at", "started_at", "completed_at")


def check_clock(
    now: datetime, server_ahead: timedelta | None, lists: Mapping[str, Reading[Any]], report: ReportProblems
) -> datetime:
    """Return the time of a reading that began at `now` by this computer's clock, and warn if the clocks disagree."""
    if server_ahead is None or abs(server_ahead) <= CLOCK_SKEW:
        return now
    of_server = now + server_ahead
    present = choose_time(now, of_server, _list_events(lists))
    times = f"this computer's clock says {now:%Y-%m-%d %H:%M} UTC, and the API server's {of_server:%Y-%m-%d %H:%M}"
    if present == now:
        outcome = "The cluster has newer objects, so this computer's time is used. Set the server's clock"
    else:
        outcome = "The server's time is used. Set the clock that's wrong"
    report([Problem(Severity.ADVICE, f"{times}. {outcome}", is_counted=False)])
    return present


def _list_events(lists: Mapping[str, Reading[Any]]) -> Iterator[datetime]:
    """Yield when each object was created, started and completed, as far as its facts say."""
    for fact in seen(*lists.values()):
        times = (getattr(fact, name, None) for name in _EVENTS)
        yield from (time for time in times if isinstance(time, datetime))
