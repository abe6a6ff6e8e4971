"""Notice that a server has the series of several clusters, and select ours."""

from dataclasses import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query, Series
from kubefolio.facts.series import API_SERVERS
from kubefolio.sources.prometheus.store import Ambiguity, MetricStore

_OPTION = "sources.prometheus.cluster"
_LABELS = ("cluster", "cluster_name", "cluster_id", "k8s_cluster", "k8s_cluster_name", "kubernetes_cluster")
_BY_LABEL = Query(
    "clusters",
    # A whole day, so that our cluster still counts while it's down.
    f"count by ({', '.join(_LABELS)}) (last_over_time({API_SERVERS}[1d]) or last_over_time(kube_node_info[1d]) "
    "or on () node_uname_info)",
    _LABELS,
)
_BY_AGE = Query("clusters", 'count_values("created", kube_namespace_created{namespace="kube-system"})')
"""One series for each cluster, whichever label tells them apart."""


def select_cluster(store: MetricStore, choice: str | None) -> MetricStore:
    """Return a store that asks for the chosen cluster. Without a choice, it refuses queries that would mix several."""
    if not choice:
        return replace(store, ambiguity=_find_ambiguity(store))
    if "=" not in choice:
        return replace(store, cluster=("cluster", choice))
    label, _, value = choice.partition("=")
    return replace(store, cluster=(label, value.strip('"')))


def _find_ambiguity(store: MetricStore) -> Ambiguity | None:
    clusters = [dict[str, str](series.labels) for series in _list_series(store, _BY_LABEL)]
    for label in _LABELS:
        choices = sorted({f"{label}={labels.get(label, '')}" for labels in clusters})
        if len(choices) > 1:
            return Ambiguity(label, f"Set {_OPTION} to {' or '.join(choices)}")
    if len(_list_series(store, _BY_AGE)) > 1:
        return Ambiguity("", f"Set {_OPTION} to the label of yours, as in site=home")
    return None


def _list_series(store: MetricStore, query: Query) -> tuple[Series, ...]:
    series = store.ask(query).series
    return () if isinstance(series, Missing) else series
