"""The measures in `assets/measures.yml`, and the share of pods without which the mesh's would mislead."""

from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from math import inf

import msgspec

from kubefolio.facts.base import Missing, need
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Query
from kubefolio.facts.migrations.queries import EARLIER_DIGESTS
from kubefolio.measures.base import Bounds, Measure, Value, Windowed, format_value, share
from kubefolio.measures.coverage import qualify_result
from kubefolio.measures.crowdsec import count_until_stopped
from kubefolio.measures.exporters import explain_no_series, read_asset
from kubefolio.measures.file_format import OwnerMeasure, build_query
from kubefolio.measures.promql import known_answer, latest
from kubefolio.model.security.mesh import Meshes
from kubefolio.model.security.pod_groups import list_all_pod_groups
from kubefolio.support.language import mark, tr, trn

_NOTHING_HAPPENED = Missing("nothing was counted in its window", "not-reported")
_NO_MESH = Missing("no workload is in a service mesh", "absent")
_STUCK = timedelta(minutes=10)
"""A pod that's Pending for less may just be pulling its image."""
_SCOPES = {
    "storage.latency": mark("for reads and writes that completed"),
    "prometheus.scrape_success": mark("of the scrapes attempted"),
    "prometheus.query_time": mark("including failed queries"),
    "crowdsec.detections": mark("including repeats from the same address"),
}
"""What a row has to say beside the value, because its title is the owner's."""


def _measure_pod_share(facts: FactSet) -> float | Missing:
    running = [pod for pod in facts.pods.known if pod.phase == "Running"]
    encryptions = list(map(Meshes(facts).encryption, list_all_pod_groups(facts)))
    if not any(encryption.mesh for encryption in encryptions):
        return _NO_MESH
    return share(sum(encryption.meshed for encryption in encryptions), len(running))


def _read(facts: FactSet, query: Query) -> Value | Windowed:
    """Return the value of a query, or why it has none."""
    result = known_answer(facts, query)
    if not result.known:
        return explain_no_series(facts, query)
    if not any(series.points for series in result.known):  # a mean of nothing is NaN
        return _NOTHING_HAPPENED
    value = qualify_result(latest(facts, query), result, query)
    windowed = value if isinstance(value, Windowed) else Windowed(value, None, "")
    if query.id == "mesh.mutual_tls":
        return _add_pod_share(windowed, facts)
    if query.id == "pods.startup_time":
        return _add_stuck_pods(windowed, facts)
    return replace(windowed, scope=tr(_SCOPES[query.id]))


def _add_stuck_pods(value: Windowed, facts: FactSet) -> Windowed:
    """Return the mean as a lower bound while pods don't start: the kubelet only times those that do."""
    now = facts.pods.origin.observed_at
    created = [pod.created_at for pod in seen(facts.pods) if pod.phase == "Pending"]
    stuck = sum(now - time > _STUCK for time in created if now and isinstance(time, datetime))
    if not stuck:
        return value
    words = trn("with {count} pod that hasn't started", "with {count} pods that haven't started", stuck)
    return replace(value, bounds=Bounds(value.value, inf), qualifier=words, range_qualifier="")


def _add_pod_share(value: Windowed, facts: FactSet) -> Windowed:
    """Say how many pods are in the mesh. If one lacks the proxy that it should have, its plain text isn't counted."""
    pod_share = format_value(need(_measure_pod_share(facts)), "ratio")
    value = replace(value, scope=tr("with {share} of pods in the mesh", share=pod_share))
    encryptions = map(Meshes(facts).encryption, list_all_pod_groups(facts))
    outside = sum(encryption.pods - encryption.meshed for encryption in encryptions if encryption.mesh)
    if not outside:
        return value
    words = trn("with {count} pod that lacks its proxy", "with {count} pods that lack their proxy", outside)
    return replace(value, bounds=Bounds(0, value.value), qualifier=words, range_qualifier="")


def _build_measure(entry: OwnerMeasure) -> Measure:
    query = msgspec.structs.replace(build_query(entry, entry.id), replaces=EARLIER_DIGESTS.get(entry.id, ()))
    read = partial(count_until_stopped, _read) if entry.id == "crowdsec.detections" else _read
    compute = partial(read, query=query)
    return Measure(entry.id, entry.title, entry.definition, compute, entry.unit, query=query, window=entry.window)


_FILE = msgspec.convert(read_asset("measures.yml"), dict[str, tuple[OwnerMeasure, ...]])
MEASURES = (
    *map(_build_measure, _FILE["measures"]),
    Measure(
        "mesh.pod_share",
        "Pods in the mesh",
        "Share of all running pods whose traffic passes a service mesh's proxy. Pods on the host's network can't.",
        _measure_pod_share,
        "ratio",
    ),
)
QUERIES = tuple(measure.query for measure in MEASURES if measure.query)
