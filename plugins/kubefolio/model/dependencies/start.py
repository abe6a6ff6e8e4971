"""What an application starts after: Flux's `dependsOn`, and Argo CD's sync waves."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import Application, list_with_apart
from kubefolio.model.zones import has_only_git

_Unit = tuple[str, str]
"""Kind and `namespace/name` of a Kustomization or a HelmRelease."""


@once
def index_awaited(facts: FactSet) -> Mapping[Application, list[Application]]:
    """Return the applications that Flux waits for before it applies each one, sorted by name."""
    units = _Units(facts)
    return {application: units.list_awaited(application) for application in list_with_apart(facts)}


class _Units:
    """Flux's Kustomizations and HelmReleases: the `dependsOn` of each, and the applications that each one deploys."""

    def __init__(self, facts: FactSet) -> None:
        self._needs: dict[_Unit, list[_Unit]] = {}
        self._parents: dict[_Unit, _Unit] = {}
        if has_only_git(facts):
            self._read_git(seen(facts.declared_applications))
        else:
            self._read_cluster(facts)
        self._members = defaultdict[_Unit, list[Application]](list)
        for application in list_with_apart(facts):
            for unit in self._list_appliers(application):
                self._members[unit].append(application)

    def _read_git(self, declarations: Iterable[DeclaredApplication]) -> None:
        of_flux = [declared for declared in declarations if declared.engine == "flux"]
        by_name = defaultdict[str, list[DeclaredApplication]](list)
        for declared in of_flux:
            by_name[f"{declared.kind}/{declared.name}"].append(declared)
        for declared in of_flux:
            self._needs[_identify(declared)] = [(declared.kind, need) for need in declared.depends_on]
            parents = by_name[declared.parent]
            if len(parents) > 1:
                parents = [parent for parent in parents if parent.namespace == declared.namespace]
            if len(parents) == 1:
                self._parents[_identify(declared)] = _identify(parents[0])

    def _read_cluster(self, facts: FactSet) -> None:
        for gitops in seen(facts.flux_kustomizations, facts.flux_helm_releases):
            unit = (gitops.kind, f"{gitops.namespace}/{gitops.name}")
            if not isinstance(gitops.depends_on, Missing):
                self._needs[unit] = [(gitops.kind, need) for need in gitops.depends_on]
            for child in gitops.objects:
                if child.kind in ("Kustomization", "HelmRelease"):
                    self._parents[child.kind, f"{child.namespace}/{child.name}"] = unit

    def _list_appliers(self, application: Application) -> list[_Unit]:
        unit: _Unit | None = None
        if gitops := application.gitops:
            unit = (gitops.kind, f"{gitops.namespace}/{gitops.name}")
        elif application.declared:
            unit = _identify(application.declared.application)
        appliers = []
        while unit and unit not in appliers:  # the root applies itself
            appliers.append(unit)
            unit = self._parents.get(unit)
        return appliers

    def list_awaited(self, application: Application) -> list[Application]:
        """Return the applications that this one waits for by `dependsOn`.

        If it depends on a Kustomization that deploys no application, that Kustomization's `dependsOn` counts instead.
        """
        waiting = self._list_appliers(application)
        visited = set(waiting)
        awaited: set[Application] = set()
        while waiting:
            for need in set(self._needs.get(waiting.pop(), ())) - visited:
                visited.add(need)
                awaited.update(self._members[need])
                if not self._members[need]:
                    waiting.append(need)
        return sorted(awaited, key=lambda other: (other.name, other.key))


def _identify(declared: DeclaredApplication) -> _Unit:
    namespace = declared.namespace if declared.kind == "Manifests" else declared.own_namespace
    return declared.kind, f"{namespace}/{declared.name}"
