"""Which Helm value makes the cluster's monitoring chart collect a series, from `assets/monitoring-charts.yml`."""

from collections.abc import Iterable, Iterator

import msgspec

from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.measures.exporters import read_asset


class MonitoringChart(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A Helm chart that collects the metrics of nodes and pods."""

    name: str
    image: str
    """That of the Deployment by which it's recognised."""
    collects: dict[str, str]
    """The values that must be true, by the first word of a series' name."""
    keeps: dict[str, str]
    """The value that decides which series are kept, likewise."""
    if_nodes_lack: str = ""
    """Why the kubelet's series of only some nodes may be missing."""
    scrapes: dict[str, str] = {}
    """The values that make it scrape an exporter that runs already, by the exporter's id."""


def list_charts(facts: FactSet) -> list[MonitoringChart]:
    """Return the charts that run in the cluster; all of them if none is recognised."""
    charts = msgspec.convert(read_asset("monitoring-charts.yml"), list[MonitoringChart])
    images = {container.image for deployment in seen(facts.deployments) for container in deployment.containers}
    running = [chart for chart in charts if any(is_image_of(image, chart.image) for image in images)]
    return running or charts


def name_values(facts: FactSet, series: Iterable[str], *, is_scraped: bool) -> Iterator[str]:
    """Yield what to set for these series in each chart. If their exporter is scraped, a filter may drop them."""
    families = dict.fromkeys(name.partition("_")[0] for name in series)
    for chart in list_charts(facts):
        for family in families:
            if is_scraped:
                yield f"If {chart.name} drops it, keep it with {chart.keeps[family]}"
            elif not any(chart.collects[other].startswith(f"{chart.collects[family]} and") for other in families):
                yield f"In {chart.name}, set {chart.collects[family]} to true"
