"""Tell the present from live facts, whose time was checked against the API server's."""

from datetime import datetime

from kubefolio.facts.factset import FactSet
from kubefolio.support.clock import CLOCK_SKEW


def correct_time(now: datetime, *live: FactSet) -> datetime:
    """Return the time of a live reading that began at `now` by this computer's clock, which a cluster may correct."""
    for facts in live:
        origin = facts.version.origin
        is_earlier_data = origin.from_dump or origin.from_snapshot
        if origin.observed_at and not is_earlier_data and abs(origin.observed_at - now) > CLOCK_SKEW:
            return origin.observed_at
    return now
