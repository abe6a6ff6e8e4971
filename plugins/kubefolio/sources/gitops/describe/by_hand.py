"""Add the applications that the owner applies by hand to those that Argo CD and Flux deploy."""

import re
from collections.abc import Iterator, Mapping, Sequence

from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.software import find_known, plain
from kubefolio.facts.stages import production

_ByEnvironment = Mapping[str, Sequence[DeclaredApplication]]


def list_applied_paths(by_environment: _ByEnvironment) -> set[str]:
    """Return the files and folders of these applications."""
    paths: set[str] = set()
    for applications in by_environment.values():
        for application in applications:
            paths.update(application.paths)
    return paths


def assign_environments(
    stated: _ByEnvironment, path: str, known: _ByEnvironment
) -> Iterator[tuple[str, list[DeclaredApplication]]]:
    """Yield each known environment with the applications that it gains from a path of `applied_by_hand`.

    A path like `clusters/staging/bootstrap` is only for the environment that it names. Of a path's own overlays, an
    environment takes that of its name, or else production's.
    """
    words = f"-{re.sub('[/_.]', '-', path)}-"
    named = [name for name in known if name and f"-{re.sub('[_.]', '-', name)}-" in words]
    default = production(stated) or list(stated)[-1]
    for name in named or known:
        applications = stated[name if name in stated else default]
        yield name, [each for each in applications if not any(_is_same(each, other) for other in known[name])]


def _is_same(by_hand: DeclaredApplication, other: DeclaredApplication) -> bool:
    """Return whether two declare one application, as when Argo CD takes over the Cilium that a script installed."""
    if not (by_hand.is_application and other.is_application):
        return False
    namespaces = {application.runs_in or application.namespace for application in (by_hand, other)} - {""}
    software = find_known(by_hand.name)
    has_same_name = plain(by_hand.name) == plain(other.name) or bool(software and software is find_known(other.name))
    has_same_chart = bool(software) and not {chart.name for chart in by_hand.charts}.isdisjoint(
        chart.name for chart in other.charts if find_known(chart.name) is software
    )
    return len(namespaces) <= 1 and (has_same_name or has_same_chart)
