"""Say which node or pod a series is about. That needs real names and addresses, so it comes before redaction."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Point, QueryResult, Series
from kubefolio.facts.workloads import Pod
from kubefolio.support.arithmetic import exact_sum

OF_NODES = "node."
OF_PODS = "pod."
"""The beginnings of the ids of queries whose series are matched."""
PARTIAL = (Untrusted("status"), Untrusted("partial"))
"""The label of a pod's series that lacks a running container."""
_UNTIL_SCRAPED = timedelta(seconds=90)
"""For this long after a container ended, its last sample may be taken for that of its successor."""
_NODE_NAME = Untrusted("nodename")

_Ranked = tuple[int, Series]
"""A series, after the rank of the evidence for its node; the lowest is the best."""


class NodeFinder:
    """Finds the node on which a node exporter runs."""

    def __init__(self, addresses: Mapping[str, Iterable[str]], pods: Iterable[Pod] = ()) -> None:
        """Take each node's addresses by its name, and the pods; without nodes, every machine counts as one."""
        self._by_name = {name: name for name in addresses}
        self._by_address = _index_unique((address, name) for name, own in addresses.items() for address in set(own))
        self._by_short_name = _index_unique((_shorten(name), name) for name in addresses)
        self._by_pod: dict[str, str] = {pod.name: pod.node for pod in pods if pod.node in addresses}

    def match(self, result: QueryResult) -> QueryResult:
        """Return a result with one series for each node, under its name, and without those of other machines."""
        if isinstance(result.series, Missing) or not result.id.startswith(OF_NODES):
            return result
        by_labels = defaultdict[tuple[tuple[Untrusted, Untrusted], ...], list[_Ranked]](list)
        for series in result.series:
            labels = dict[str, str](series.labels)
            rank, node = self._find(labels)
            if node:
                kept = [label for label in series.labels if label[0] not in ("instance", "node", _NODE_NAME)]
                by_labels[tuple(sorted([*kept, (_NODE_NAME, Untrusted(node))]))].append((rank, series))
        return replace(result, series=tuple(Series(key, _merge(by_labels[key])) for key in sorted(by_labels)))

    def find(self, host: str) -> str:
        """Return the node with this name, short name or address; empty for any other machine."""
        host = _remove_port(host)
        return self._by_name.get(host) or self._by_address.get(host) or self._by_short_name.get(host, "")

    def _find(self, labels: Mapping[str, str]) -> tuple[int, str]:
        """Return the rank of the best evidence, and the node's name; it's empty for another machine."""
        target = _remove_port(labels.get("instance", ""))
        host = labels.get(_NODE_NAME, "")
        candidates = (
            self._by_name.get(labels.get("node", "")),
            self._by_name.get(target),
            self._by_address.get(target),
            self._by_name.get(host),
            self._by_pod.get(host),  # outside the host's network, an exporter has the host name of its pod
            self._by_short_name.get(_shorten(host)),
            self._by_short_name.get(_shorten(target)),
        )
        for rank, node in enumerate(candidates):
            if node:
                return rank, node
        is_other_machine = self._by_name and target  # older snapshots and owners' queries have no `instance`
        return len(candidates), "" if is_other_machine else host or labels.get("node") or target


@once
def build_node_finder(facts: FactSet) -> NodeFinder:
    """Return the finder for the nodes that were read."""
    addresses: dict[str, list[str]] = {
        node.name: [address for _, address in node.addresses] for node in seen(facts.nodes)
    }
    return NodeFinder(addresses, seen(facts.pods))


def match_nodes(facts: FactSet) -> FactSet:
    """Return the facts with the series of nodes under their names. Older snapshots have host names instead."""
    if facts.edition == "public" or not seen(facts.queries):
        return facts
    results = tuple(map(build_node_finder(facts).match, seen(facts.queries)))
    return replace(facts, queries=replace(facts.queries, value=results))


def add_up_containers(result: QueryResult, pods: Iterable[Pod]) -> QueryResult:
    """Return a result with one series for each running pod. That of a container which ended stays for five minutes."""
    if isinstance(result.series, Missing) or not result.series or not result.id.startswith(OF_PODS):
        return result
    by_pod = defaultdict[tuple[str, str], dict[str, Point]](dict)
    for series in result.series:
        labels = defaultdict[str, str](str, series.labels)
        if series.points:
            by_pod[labels["namespace"], labels["pod"]][labels["container"]] = series.points[-1]
    at = max((point.at for points in by_pod.values() for point in points.values()), default=None)
    running = [pod for pod in pods if pod.phase == "Running"]
    sums = [_add_containers(pod, by_pod[pod.namespace, pod.name], at) for pod in running] if at else []
    return replace(result, series=tuple(sorted(filter(None, sums), key=lambda series: series.labels)))


def _add_containers(pod: Pod, by_container: Mapping[str, Point], at: datetime) -> Series | None:
    """Return the sum over a pod's running containers; None if none of them was measured."""
    stopped = {name for name, runs in pod.container_runs if not runs}
    expected = len(pod.container_runs) - len(stopped)
    stop = pod.last_stop
    replaced = stop.container if stop and stop.at and at - stop.at < _UNTIL_SCRAPED else None
    values = [point.value for name, point in by_container.items() if name not in stopped and name != replaced]
    if not values and (expected or not stopped):
        return None
    labels = [(Untrusted("namespace"), pod.namespace), (Untrusted("pod"), pod.name)]
    if len(values) < expected and "" not in by_container:  # an owner's query may be about whole pods
        labels.append(PARTIAL)
    return Series(tuple(labels), (Point(at, float(f"{exact_sum(values):.12g}")),))


def _index_unique(pairs: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Return the values of those keys that occur once."""
    listed = list(pairs)
    counts = Counter(key for key, _ in listed)
    return {key: value for key, value in listed if key and counts[key] == 1}


def _remove_port(instance: str) -> str:
    """Return the host in `host:9100` or `[fd00::1]:9100`."""
    if instance.startswith("["):
        return instance[1:].partition("]")[0]
    return instance.partition(":")[0] if instance.count(":") == 1 else instance


def _shorten(host: str) -> str:
    """Return a host name in lowercase and without its domain; empty for an IPv4 address."""
    first = host.lower().partition(".")[0]
    return "" if first.isdigit() else first


def _merge(of_node: list[_Ranked]) -> tuple[Point, ...]:
    """Return a node's points: at each time, that of the series which is most surely its own."""
    by_time: dict[datetime, Point] = {}
    for _, series in sorted(of_node, key=lambda ranked: ranked[0], reverse=True):
        by_time.update((point.at, point) for point in series.points)
    return tuple(by_time[at] for at in sorted(by_time))
