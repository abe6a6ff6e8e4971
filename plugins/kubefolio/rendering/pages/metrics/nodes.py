"""How full each node is, from the best source that knows.

`kubectl describe node` 1.34 leaves out pod-level resources, so its sum of requests can differ from ours.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.measures.promql import answer
from kubefolio.model.usage.nodes import read_present
from kubefolio.rendering.components.links import METRICS
from kubefolio.rendering.components.tone import MarkedState, node_state
from kubefolio.rendering.components.usage import qualify
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.map.machines import link_applications
from kubefolio.rendering.pages.metrics.amounts import (
    CPU,
    DISK,
    FULLEST_DISK,
    LEAST_SHARE,
    MEMORY,
    Resource,
    Source,
    ValueBar,
    blur_requested,
    format_requested_share,
    format_share,
)
from kubefolio.rendering.pages.parts import Link
from kubefolio.support.language import format_number, tr


class NodeRow(NamedTuple):
    """A node, with a bar for each resource that was measured."""

    name: str
    trouble: MarkedState | None
    applications: Link | None
    bars: list[ValueBar | None]
    is_virtual: bool = False
    pods: str = ""
    """Its pods, against the most that it takes; empty unless all pods were read."""


class NodeLoad:
    """The used or requested share of each node's resources."""

    def __init__(self, page_data: PageData) -> None:
        self._page_data = page_data
        self.nodes: dict[str, Node] = {node.name: node for node in seen(page_data.facts.nodes)}
        self.pods = defaultdict[str, list[Pod]](list)
        for pod in seen(page_data.facts.pods):
            self.pods[pod.node].append(pod)
        self.lacks_pods = bool(page_data.facts.pods.gap())
        self.exported = {resource: self._read_exporters(resource) for resource in (CPU, MEMORY, DISK)}
        self.source: Source = "Prometheus"
        self.shares = dict(self.exported)
        has_own_query = any(query.id == "node.disk" for query in page_data.site.catalogue.own_queries)
        if not has_own_query and (fullest := self._read_exporters(FULLEST_DISK)):
            del self.shares[DISK]
            self.shares[FULLEST_DISK] = fullest
        hosts = {*self.exported[MEMORY], *self.exported[CPU]}
        if not any(host in self.nodes or not self.nodes for host in hosts):
            self.source = "metrics-server" if seen(page_data.facts.node_usage) else "requests"
            self.shares = {resource: self._read_shares(resource) for resource in (CPU, MEMORY)}

    def _read_exporters(self, resource: Resource) -> dict[str, float]:
        """Return the current shares by node."""
        facts = self._page_data.facts
        return read_present(facts, answer(facts, self._page_data.site.catalogue.by_id[f"node.{resource.name}"]))

    def read_amounts(self, resource: Resource) -> Mapping[str, float]:
        """Return what Kubernetes itself knows of each node: its usage, else its requests."""
        facts = self._page_data.facts
        if self.source == "metrics-server":
            return {usage.name: resource.read(usage) for usage in seen(facts.node_usage)}
        if isinstance(facts.pods.value, Missing):
            return {}
        return {name: resource.add_requests(self.pods[name]) for name in self.nodes or self.pods}

    def _read_shares(self, resource: Resource) -> dict[str, float]:
        amounts = self.read_amounts(resource).items()
        return {name: amount / size for name, amount in amounts if (size := self.find_size(name, resource))}

    def find_size(self, name: str, resource: Resource) -> float:
        """Return what a node's share is of; 0 if that's unknown. Like kubectl, it prefers what's allocatable."""
        node = self.nodes.get(name)
        if node is None or node.is_virtual:
            return 0
        return resource.read(node.capacity if self.source == "Prometheus" else node.allocatable)

    def list_rows(self) -> list[NodeRow]:
        """Return the nodes in trouble, and then the others, the fullest first and the virtual ones last."""
        links = link_applications(self._page_data, METRICS)
        rows = []
        for name in sorted(self.nodes or set[str]().union(*self.shares.values())):
            state = node_state(self.nodes[name]) if self.nodes else None
            trouble = state if state and state.tone != "good" else None
            bars = [self._draw(name, resource) for resource in self.shares]
            is_virtual = bool(self.nodes) and self.nodes[name].is_virtual
            rows.append(NodeRow(name, trouble, links.get(name), bars, is_virtual, self._count_pods(name)))
        return sorted(rows, key=_rank)

    def _count_pods(self, name: str) -> str:
        if self.lacks_pods:
            return ""
        count = sum(not pod.is_finished for pod in self.pods[name])
        node = self.nodes.get(name)
        if node is None or node.is_virtual or isinstance(node.allocatable.pods, Missing):
            return format_number(count)
        return tr("{count} of {whole}", count=count, whole=node.allocatable.pods)

    def _draw(self, name: str, resource: Resource) -> ValueBar | None:
        share = self.shares[resource].get(name)
        if share is None:
            return None
        site = self._page_data.site
        if self.source == "requests":
            share = blur_requested(share, site)
            text = qualify(format_share(share, self.source), is_partial=self.lacks_pods)
            return None if self.lacks_pods and share < LEAST_SHARE else ValueBar(text, share)
        if name in self.nodes and self.nodes[name].is_down:  # its last values outlast it by minutes
            return None
        text = format_share(share, self.source)
        size = self.find_size(name, resource)
        if self.lacks_pods or not size:
            return ValueBar(text, share)
        requested = resource.add_requests(self.pods[name])
        mark = blur_requested(requested / size, site)  # on the bar's scale, which may be the node's whole capacity
        if site.shows_gaps:
            return ValueBar(text, share, mark, resource.format(requested))
        allocatable = resource.read(self.nodes[name].allocatable)
        return ValueBar(text, share, mark, format_requested_share(requested, allocatable, site))

    def describe_requested(self, resource: Resource, amount: float, size: float) -> ValueBar:
        """Return the requests of several nodes. Where failed checks are private, none look like very few."""
        if self._page_data.site.shows_gaps or amount / size >= LEAST_SHARE:
            return ValueBar(resource.format(amount), amount / size)
        share = blur_requested(0, self._page_data.site)
        return ValueBar(format_share(share, "requests"), share)


def _rank(row: NodeRow) -> tuple[bool, bool, float]:
    fullest = max((bar.length or 0 for bar in row.bars if bar), default=1)
    return row.trouble is None, row.is_virtual, -fullest
