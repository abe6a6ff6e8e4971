"""Which answers rest only on the values of a chart that wasn't rendered. A chart ignores keys that it doesn't know."""

from collections.abc import Iterable

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.model.applications import Application, applications
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import has_only_git


def has_guessed_version(application: Application) -> bool:
    """Return whether an application's version is from values, since neither a cluster nor a manifest tells it."""
    if application.gitops or application.is_local or not application.declared:
        return False
    return bool(application.version) and application.declared.application.has_guessed_version is True


def has_guessed_exposure(application: Application) -> bool:
    """Return whether every network path that decides who reaches an application is from values."""
    deciding = [way for way in application.ways if way.zone == application.zone]
    return not isinstance(application.exposure, NotKnown) and bool(deciding) and all(way.is_guess for way in deciding)


def count_guesses(applications: Iterable[Application]) -> int:
    """Return how many applications have a version or an exposure that is from values."""
    return sum(has_guessed_version(application) or has_guessed_exposure(application) for application in applications)


@once
def count_awaiting_helm(facts: FactSet) -> int:
    """Return how many applications the `pull_charts` option would tell more about; 0 if it's on, or with a cluster."""
    if not has_only_git(facts) or any(repository.pulls_charts for repository in seen(facts.repository)):
        return 0
    known = attempt(lambda: applications(facts))
    if isinstance(known, Missing):
        return 0
    return sum(any(chart.repository for chart in application.charts) for application in known)
