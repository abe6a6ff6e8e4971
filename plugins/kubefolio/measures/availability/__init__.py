"""Availability over 30, 90 and 365 days, with a target and an error budget.

Each objective has a query for the share of it that's up, from 0 to 1, at each minute. A minute without data is
unobserved: it could have been either, so an availability has a lower and an upper bound.
"""

from kubefolio.measures.availability.objective import OBJECTIVES, Objective
from kubefolio.measures.availability.periods import SLACK_MIN, Day, Outage, Window
from kubefolio.measures.availability.timeline import list_days, list_outages, read_window

__all__ = [
    "OBJECTIVES",
    "SLACK_MIN",
    "Day",
    "Objective",
    "Outage",
    "Window",
    "list_days",
    "list_outages",
    "read_window",
]
