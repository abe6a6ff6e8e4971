"""What `doctor` advises for each number whose metrics Prometheus lacks."""

from collections.abc import Iterator, Mapping, Sequence

from kubefolio.cli.advice.causes import Diagnosis
from kubefolio.cli.advice.charts import list_charts, name_values
from kubefolio.cli.terminal.output import ResultLine, shorten
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.matching import OF_NODES, OF_PODS
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.series import API_SERVERS
from kubefolio.measures import Measurement
from kubefolio.measures.exporters import EXPORTERS, Exporter
from kubefolio.model.usage.pods import identify_pod, list_running
from kubefolio.sources.prometheus.targets import NOT_ASKED, Scrapes
from kubefolio.support.terminal import plain

_MAX_NAMED = 5
_OF_EACH_NODE = {
    "node.memory": "node_memory_MemAvailable_bytes",
    "node.cpu": "node_cpu_seconds_total",
    "node.fullest_disk": "node_filesystem_avail_bytes",
}
"""Queries that should have a series for each node, and what they read."""
_NO_ENDPOINTS = (
    "has no kube_endpointslice_info and kube_endpointslice_endpoints, which tell when a Service had no ready pod\n"
    "Check that the Helm value kube-state-metrics.collectors includes endpointslices"
)


def advise_scraping(
    facts: FactSet, results: Sequence[QueryResult], area: str, scrapes: Scrapes = NOT_ASKED, kubectl: str = "kubectl"
) -> Iterator[ResultLine]:
    """Yield how to get the series that queries lack. A tool that doesn't run isn't missed."""
    empty = [result.id for result in results if result.series == ()]
    unexplained = set(empty) - {"traffic"}  # it never has series
    advised: set[str] = set()
    diagnoses = {exporter.id: Diagnosis(facts, exporter, scrapes.targets, kubectl) for exporter in EXPORTERS}
    for exporter in EXPORTERS:
        lacking = [name for name in exporter.select_queries(empty) if name not in advised]
        unexplained -= {*lacking, exporter.query.id}
        if not _is_expected(facts, exporter) or (exporter.queries and not lacking):
            continue
        advised.update(lacking)
        if exporter.query.id in empty:
            yield ResultLine("warning", "\n".join(diagnoses[exporter.id].explain()), area)
        else:
            texts = _explain_empty(facts, exporter, lacking, diagnoses[exporter.id])
            yield from (ResultLine("skipped", text, area) for text in texts)
    yield from (ResultLine("warning", text, area) for text in _explain_unmeasured_nodes(facts, results, diagnoses))
    if scrapes.lacks_endpoints and "scraped/kube-state-metrics" not in empty:
        yield ResultLine("skipped", "\n".join([_NO_ENDPOINTS, *name_values(facts, ["kube"], is_scraped=True)]), area)
    if "api.uptime" in empty and any(API_SERVERS in result.promql for result in results):
        unexplained.discard("api.uptime")
        yield ResultLine("warning", f"has nothing on api.uptime\n{_advise_api_server(facts, scrapes)}", area)
    if unexplained:
        names = shorten(sorted(unexplained), _MAX_NAMED)
        step = "Run each query in Prometheus. Scrape the series that it lacks, or correct the query in measures.yml"
        yield ResultLine("warning", f"has nothing on {names}\n{step}", area)


def _advise_api_server(facts: FactSet, scrapes: Scrapes) -> str:
    """Return how to get the API server's uptime, which is read from the usual names of its scrape job."""
    for target in scrapes.targets:
        if (target.namespace, target.service) == ("default", "kubernetes") and target.job != "apiserver":
            query = f'max(up{{job="{plain(target.job)}"}})'
            return f"To read it from your job, add to measures.yml:\navailability: [{{id: api, query: '{query}'}}]"
    for monitor in seen(facts.service_monitors):
        if ("component", "apiserver") in monitor.selector.match_labels:
            return f"ServiceMonitor {monitor.namespace}/{monitor.name} exists. Check that Prometheus has its target"
    return "\n".join(name_values(facts, ["apiserver"], is_scraped=False))


def _is_expected(facts: FactSet, exporter: Exporter) -> bool:
    """Return whether the cluster should have an exporter's series. A mesh has none until a pod joins it."""
    has_mesh = facts.pods.gap() or any(pod.proxy for pod in seen(facts.pods))
    if exporter.is_needed_for("mesh.encrypted") and not has_mesh:
        return False
    return not exporter.images or exporter.is_running(facts)


def _explain_empty(facts: FactSet, exporter: Exporter, queries: Sequence[str], diagnosis: Diagnosis) -> Iterator[str]:
    """Yield the advice for queries that have no series, though their exporter is scraped."""
    needed = exporter.index_needed(queries)
    answered = [result.id for result in seen(facts.queries) if result.series and result.id.startswith(OF_NODES)]
    in_use = exporter.index_needed(answered)
    for series, names in needed.items():
        if series in in_use or (series.startswith("kubelet_volume") and not _may_have_volume_metrics(facts)):
            continue
        lines = [f"has no usable {series}, so nothing on {shorten(names, _MAX_NAMED)}"]
        lines += diagnosis.explain_down()
        if series.startswith("container_") and diagnosis.lacks_cadvisor():
            lines += name_values(facts, [series], is_scraped=False)
        lines += name_values(facts, [series], is_scraped=True)
        if any(name.startswith((OF_NODES, OF_PODS)) for name in names):
            lines.append(exporter.if_unmatched)
        yield "\n".join(lines)
    if others := [query for query in queries if not any(query in names for names in needed.values())]:
        yield "\n".join([f"has nothing on {shorten(others, _MAX_NAMED)}", *diagnosis.explain_down(), exporter.if_empty])


def _may_have_volume_metrics(facts: FactSet) -> bool:
    """Return whether a running pod mounts a volume that's no folder of its node, as a hostPath is."""
    folders = {volume.name for volume in seen(facts.volumes) if not volume.driver and volume.is_node_bound is True}
    mounted = {(pod.namespace, name) for pod in list_running(seen(facts.pods)) for name in pod.claims}
    claims = seen(facts.volume_claims)
    return any((claim.namespace, claim.name) in mounted and claim.volume not in folders for claim in claims)


def _explain_unmeasured_nodes(
    facts: FactSet, results: Sequence[QueryResult], diagnoses: Mapping[str, Diagnosis]
) -> Iterator[str]:
    """Yield the advice for metrics that Prometheus has for only some of the running nodes, or of their pods."""
    answered = {result.id: result.series for result in results if not isinstance(result.series, Missing)}
    nodes = [node.name for node in seen(facts.nodes) if node.adds_capacity]
    unreported = nodes  # a node is named only once, for the first metric that it lacks
    for query, metric in _OF_EACH_NODE.items():
        measured = {dict[str, str](series.labels).get("nodename") for series in answered.get(query, ())}
        if not measured:  # a query that failed, or has no series at all, gets its own advice
            continue
        if lacking := [node for node in unreported if node not in measured]:
            unreported = [node for node in unreported if node in measured]
            problem = f"has no usable {metric} of {plain(shorten(lacking, _MAX_NAMED))}"
            helm_values = name_values(facts, [metric], is_scraped=True)
            causes = diagnoses["node-exporter"].explain_nodes(lacking)
            yield "\n".join([problem, *(causes or helm_values)])
    yield from _explain_unmeasured_pods(facts, answered.get("pod.memory", ()), nodes, diagnoses["kubelet"])


def _explain_unmeasured_pods(
    facts: FactSet, pod_memory: Sequence[Series], nodes: Sequence[str], kubelet: Diagnosis
) -> Iterator[str]:
    """Yield the advice for nodes where no running pod has a memory series, or else for single pods without one."""
    measured = set(map(identify_pod, pod_memory))
    running = list_running(seen(facts.pods))
    if not measured:
        return
    unmeasured_pods = [pod for pod in running if (pod.namespace, pod.name) not in measured]
    scraped_nodes = {pod.node for pod in running if (pod.namespace, pod.name) in measured}
    unscraped_nodes = {pod.node for pod in unmeasured_pods} - scraped_nodes
    if lacking := [node for node in nodes if node in unscraped_nodes]:
        problem = f"has no container_memory_working_set_bytes of the pods on {plain(shorten(lacking, _MAX_NAMED))}"
        causes = kubelet.explain_nodes(lacking)
        guesses = [chart.if_nodes_lack for chart in list_charts(facts) if chart.if_nodes_lack]
        yield "\n".join([problem, *(causes or ["Is the kubelet there one of its targets?", *guesses])])
    elif names := [pod.name for pod in unmeasured_pods if pod.node in nodes]:
        problem = f"has no container_memory_working_set_bytes of the pods {plain(shorten(names, _MAX_NAMED))}"
        yield f"{problem}. They may have just started, or run in a sandbox such as gVisor"


def advise_on_value(facts: FactSet, taken: Measurement, kubectl: str = "kubectl") -> Iterator[str]:
    """Yield what to switch on for a measure that has no value."""
    if isinstance(taken.value, Missing) and taken.value.cause == "not-configured":
        yield from (f"To connect it, set sources.{origin.source} in mkdocs.yml." for origin in taken.origins[-1:])
        return
    name = parse_measure_name(taken.measure.id).id
    scraped = {result.id for result in seen(facts.queries) if result.series}
    needed = [exporter for exporter in EXPORTERS if exporter.is_needed_for(name)]
    expected = [exporter for exporter in needed if not exporter.images or exporter.is_running(facts)]
    if needed and not expected:
        yield f"It needs {' or '.join(exporter.name for exporter in needed)}, which wasn't found in the cluster."
    for exporter in expected:
        if exporter.query.id not in scraped:
            yield from Diagnosis(facts, exporter, (), kubectl).explain()
        elif taken.measure.query:
            for series in exporter.index_needed([taken.measure.query.id]):
                yield f"It needs {series}."
                yield from name_values(facts, [series], is_scraped=True)
