"""Applications that their owner has switched off."""

from kubefolio.model.applications import Application
from kubefolio.model.verdict import NotKnown


def is_switched_off(application: Application) -> bool:
    """Return whether an application is scaled to zero or suspended. One with a paused rollout still runs."""
    verdict = application.health_verdict
    return not isinstance(verdict, NotKnown) and verdict.value.state in ("stopped", "suspended")
