"""How often an application's containers restarted: its pods' own counts, and what Prometheus adds to them."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from kubefolio.facts.metrics import Series
from kubefolio.facts.workloads import Pod
from kubefolio.support.arithmetic import exact_sum

_WEEK = timedelta(days=7)
_STEP = timedelta(hours=4)


class Restarts(NamedTuple):
    """The restarts in a period that ends now."""

    number: int
    since: datetime | None
    """None for the last 7 days."""
    is_partial: bool = False
    """Whether there may have been more."""
    is_of_current_pods: bool = False
    """Whether earlier pods may have come and gone unseen."""


def count_week(
    pods: Collection[Pod], counters: Collection[Series], watched_since: datetime | None, now: datetime
) -> Restarts:
    """Return the restarts of the last 7 days, or of the part of them that the pods or Prometheus know.

    `counters` are the application's series of `container.restarts`.
    """
    start = now - _WEEK
    has_whole_week = watched_since is not None and watched_since <= start
    by_pod = _index_counters(counters, pods)
    of_current = 0
    is_partial = not pods and any(("type", "init") in series.labels for series in counters)  # they may be sidecars
    for pod in pods:
        counter = by_pod[pod.namespace, pod.name]
        if not pod.started_at or pod.started_at < start:
            number, is_exact = _count_in_old_pod(pod, counter, start, has_whole_week=has_whole_week)
            of_current += number
            is_partial |= not is_exact
            counter.clear()
        else:
            of_current += pod.restarts
            if counter["latest"] <= pod.restarts:  # what remains is of earlier pods with its name
                counter["highest"] -= counter["latest"]
    gone = [counter for counter in by_pod.values() if counter["highest"] > 0]
    of_gone = exact_sum(max(0, counter["highest"] - counter["earlier"]) for counter in gone)
    is_partial |= not has_whole_week and any(counter["earlier"] for counter in gone)
    since = min(filter(None, (watched_since, *(pod.started_at for pod in pods))), default=start)
    is_unwatched = not has_whole_week and since != watched_since
    if of_gone and is_unwatched:
        return Restarts(of_current + of_gone, None, is_partial=True)
    if of_gone and since - _STEP > start:  # they may be from the step before the first point
        since -= _STEP
    return Restarts(of_current + of_gone, since if since > start else None, is_partial, is_unwatched)


def count_since(pods: Iterable[Pod], start: datetime) -> int:
    """Return the restarts that the pods' own counts prove to be after a time."""
    number = 0
    for pod in pods:
        if pod.started_at and pod.started_at >= start:
            number += pod.restarts
        else:
            number += _count_in_old_pod(pod, Counter(), start, has_whole_week=False)[0]
    return number


def _index_counters(counters: Iterable[Series], pods: Collection[Pod]) -> defaultdict[tuple[str, str], Counter[str]]:
    """Return the values of each pod by their `reason`. Of init containers, only sidecars count."""
    lasting = {size.name for pod in pods for size in pod.sizes}
    by_pod = defaultdict[tuple[str, str], Counter[str]](Counter)
    for series in counters:
        labels = defaultdict[str, str](str, series.labels)
        if not labels["type"] or labels["container"] in lasting:
            by_pod[labels["namespace"], labels["pod"]][labels["reason"]] += round(series.points[-1].value)
    return by_pod


def _count_in_old_pod(pod: Pod, counter: Counter[str], start: datetime, *, has_whole_week: bool) -> tuple[int, bool]:
    """Return how many of a pod's restarts are known to be after a time, and whether the others were before it."""
    stop = pod.last_stop
    if stop and stop.at and stop.at < start and stop.restarts == pod.restarts:
        return 0, True
    has_restarted = bool(stop and stop.at and stop.at >= start and not pod.is_finished)
    number = min(pod.restarts, max(counter["highest"] - counter["earlier"], int(has_restarted)))
    before = counter["earlier"] if has_whole_week else 0
    return number, before + number >= pod.restarts
