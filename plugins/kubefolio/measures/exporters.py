"""The tools that export the metrics of our queries, from `assets/exporters.yml`."""

from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase

import msgspec
import yaml

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import NO_SERIES, Query
from kubefolio.support.files import package_path
from kubefolio.support.language import Message


class Exporter(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A tool with metrics, and how to make Prometheus scrape it."""

    id: str
    name: str
    series: str
    """PromQL that has series if the tool is scraped."""
    gives: str
    """The numbers that need it, in words."""
    advice: str
    """What to set, unless the cluster's monitoring chart collects the series in `needs`."""
    images: tuple[str, ...] = ()
    """Those by which it's recognised; without any, every cluster should have it."""
    queries: tuple[str, ...] = ()
    """Patterns for the names of the queries that read its metrics."""
    labels: str = ""
    """The setting for the labels of its monitor."""
    problem: str = ""
    """What's wrong without its series. Default: the tool runs, but isn't scraped."""
    if_empty: str = "They may have had nothing to count yet"
    """Why a query may have no series although the tool is scraped."""
    measures: tuple[str, ...] = ()
    """Patterns for the measures that need it, and aren't named like its queries."""
    needs: dict[str, tuple[str, ...]] = {}
    """Series of a monitoring chart, each with patterns for the queries that are empty without it."""
    if_unmatched: str = ""
    """What to do if those series exist, but don't say which node or pod they're about."""
    job: str = ""
    """A regular expression for the `job` of its targets. Without one, its pods and targets aren't examined."""
    pod_images: tuple[str, ...] = ()
    """The images of an exporter that every cluster should have."""
    pod_labels: dict[str, str] = {}
    """Patterns for the labels of the pods with the metrics, if `images` are those of their controller."""
    is_daemon_set: bool = False
    """Whether only its DaemonSet has the metrics, although other workloads have its image."""
    if_up: str = "The series may be switched off or filtered out, or there was nothing to count yet"
    """Why a target that's up may lack the series."""
    without_operator: str = "Add a scrape job for its pods"
    """What replaces `advice` in a cluster that can't have monitors."""
    if_installed: tuple[dict[str, object], ...] = ()
    """For each tool that can export the series, the fields that differ if that tool is in the cluster."""
    is_prober: bool = False
    """Whether its targets are named after what it probes, rather than after its pods."""

    @property
    def query(self) -> Query:
        """Return the query whether it's scraped."""
        return Query(f"scraped/{self.id}", f"group({self.series})")

    def select_queries(self, names: Iterable[str]) -> list[str]:
        """Return those of these queries that read its metrics."""
        return _select(names, self.queries)

    def index_needed(self, queries: Sequence[str]) -> dict[str, list[str]]:
        """Return those of these queries that need each series."""
        needed = {series: _select(queries, patterns) for series, patterns in self.needs.items()}
        return {series: names for series, names in needed.items() if names}

    def is_needed_for(self, measure: str) -> bool:
        """Return whether the measure of this id needs its metrics."""
        return any(fnmatchcase(measure, pattern) for pattern in (*self.queries, *self.measures))

    def is_running(self, facts: FactSet) -> bool:
        """Return whether a workload has one of its images."""
        return any(is_image_of(image, *self.images) for image in _list_images(facts))


def _select(names: Iterable[str], patterns: Sequence[str]) -> list[str]:
    return [name for name in names if any(fnmatchcase(name, pattern) for pattern in patterns)]


def read_asset(name: str) -> object:
    """Return the content of a YAML file in the package."""
    return yaml.load(package_path(f"assets/{name}").read_bytes(), yaml.CSafeLoader)


EXPORTERS = msgspec.convert(read_asset("exporters.yml"), tuple[Exporter, ...])


@once
def _list_images(facts: FactSet) -> frozenset[str]:
    workloads = seen(facts.deployments, facts.stateful_sets, facts.daemon_sets)
    return frozenset(container.image for workload in workloads for container in workload.containers)


def explain_no_series(facts: FactSet, query: Query) -> Missing:
    """Return why a query has no series. Unless its tool runs, the measure is absent, and no page lists it."""
    for exporter in EXPORTERS:
        if exporter.select_queries([query.id]) and exporter.is_running(facts):
            reason = Message("{tool} runs, but Prometheus doesn't have these metrics", tool=exporter.name)
            return Missing(reason, "not-reported")
    return NO_SERIES
