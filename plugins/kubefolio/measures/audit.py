"""Which measures visitors get when the audit is private."""

from collections.abc import Collection, Iterator, Mapping
from fnmatch import fnmatchcase

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures.base import Measurement
from kubefolio.measures.catalogue import Catalogue

_WHAT_RUNS = (
    *("cluster.*", "talos.*", "argocd.*", "flux.*", "nodes.*", "etcd.members", "cpu.*", "memory.*", "disk.*"),
    *("namespaces.*", "workloads.*", "pods.*", "restarts.*", "alerts.*", "crds.*", "services.*", "routes.*"),
    *("storage.claims", "storage.bound", "storage.requested", "traffic.*"),
    *("applications.*", "application_sets.*", "git.applications", "gitops.share", "gitops.owned", "gitops.unmanaged"),
    *("*.availability.*", "*.error_budget.*", "upgrades.*", "delivery.*"),
)
"""Every other built-in measure is part of the audit, so a new one is private until it's added here."""


def is_about_what_runs(measure: str) -> bool:
    """Return whether the built-in measure with this ID is public without being named."""
    return any(fnmatchcase(measure, pattern) for pattern in _WHAT_RUNS)


class PublicMeasurements(Mapping[str, Measurement]):
    """The measurements of what runs, the owner's own, and those that the owner chose by name."""

    def __init__(self, measured: Mapping[str, Measurement], catalogue: Catalogue, chosen: Collection[str]) -> None:
        self._measured = measured
        self._own = {measure.id for measure in catalogue.own_measures}
        self._chosen = chosen

    def _is_public(self, name: str) -> bool:
        measure = parse_measure_name(name).id
        if name in self._chosen or measure in self._own:
            return True
        return is_about_what_runs(measure)

    def __getitem__(self, name: str) -> Measurement:
        if not self._is_public(name):
            raise KeyError(name)
        return self._measured[name]

    def __iter__(self) -> Iterator[str]:
        return filter(self._is_public, self._measured)

    def __len__(self) -> int:
        return sum(map(self._is_public, self._measured))
