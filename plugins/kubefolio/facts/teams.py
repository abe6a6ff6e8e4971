"""The team that an object belongs to."""

from collections.abc import Mapping

ANNOTATIONS = ("backstage.io/owner", "a8r.io/owner", "team", "owner", "squad")
LABELS = ("team", "owner", "squad")
"""With or without a prefix."""


def find_team(labels: Mapping[str, object], annotations: Mapping[str, object], own: str = "") -> str:
    """Return an object's team, by the owner's own key or the usual ones."""
    named = {key.rpartition("/")[2]: value for key, value in labels.items()}
    candidates = (annotations.get(own), labels.get(own), *map(annotations.get, ANNOTATIONS), *map(named.get, LABELS))
    return next((str(team) for team in candidates if team), "")
