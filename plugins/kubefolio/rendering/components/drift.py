"""The charts and images that differ from Git, in words."""

from __future__ import annotations

from kubefolio.model.applications import Application
from kubefolio.model.status.drift import Mismatch
from kubefolio.model.verdict import NotKnown
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr


@frozen
class Difference:
    """A chart or an image that runs in another version than Git declares."""

    what: str
    declared: str
    observed: str


def list_differences(application: Application) -> tuple[Difference, ...]:
    """Return the charts, then the images, that differ from Git, each sorted by name."""
    if isinstance(application.git_verdict, NotKnown):
        return ()
    mismatches = application.git_verdict.value.mismatches
    return tuple(Difference(_name(mismatch), mismatch.declared, mismatch.observed) for mismatch in mismatches)


def _name(mismatch: Mismatch) -> str:
    if mismatch.kind == "chart":
        return tr("chart {name}", name=mismatch.name)
    return tr("image {name}", name=mismatch.name)
