"""Applications that Argo CD or Flux is told to ignore. They aren't listed, but it's no mistake to name one."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.kinship import list_runs
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import IgnoredApplication
from kubefolio.facts.software import find_known


def list_ignored(facts: FactSet) -> tuple[IgnoredApplication, ...]:
    """Return the applications that Git has, and that its deployer ignores."""
    return next((repository.ignored for repository in seen(facts.repository)), ())


def with_ignored(facts: FactSet, ignored: Sequence[IgnoredApplication]) -> FactSet:
    """Return the facts with these ignored applications in place of their own."""
    if tuple(ignored) == list_ignored(facts):
        return facts
    repositories = tuple(replace(repository, ignored=tuple(ignored)) for repository in seen(facts.repository))
    return replace(facts, repository=replace(facts.repository, value=repositories))


@once
def index_ignored(facts: FactSet) -> Mapping[str, IgnoredApplication]:
    """Return the ignored applications by the spellings of `model.lookup`."""
    index = {}
    for application in list_ignored(facts):
        short_names = filter(find_known, list_runs(application.name))
        for name in (application.name, *short_names):
            index[name] = application
            index[f"{application.namespace}/{name}"] = application
    return index
