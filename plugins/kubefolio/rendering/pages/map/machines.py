"""The nodes at the foot of the map."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from urllib.parse import quote

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.facts.merge import seen
from kubefolio.model.applications import Application
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.links import APPLICATIONS, relative
from kubefolio.rendering.components.tone import CORDONED, node_state
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import Link, count_nodes, describe_capacity, format_size, join_known
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, trn

MAX_NODES = 6
"""With more nodes, only those that are down have details."""
MAX_NAMED_NODES = 30
"""More nodes are drawn by zone."""


@frozen
class Machine:
    """A node, or all nodes of a zone."""

    name: str
    details: str
    applications: str
    """How many run on it; empty if pods weren't read."""
    link: str = ""
    """The list of those applications."""
    is_down: bool = False
    """Whether the node, or one in the zone, isn't ready."""


def link_applications(page_data: PageData, page: str) -> dict[str, Link]:
    """Return how many applications the inventory lists for each node, with a link from a page to that list."""
    if isinstance(page_data.facts.pods.value, Missing) or isinstance(page_data.applications, Missing):
        return {}
    counts = Counter[str]()
    for application in page_data.applications:
        counts.update({pod.node for pod in application.pods})
    inventory = relative(page, f"{page_data.root}{APPLICATIONS}")
    links: dict[str, Link] = {}
    for node in seen(page_data.facts.nodes):
        count = counts[node.name]
        text = _format_count(count, is_partial=bool(page_data.facts.pods.gap()))
        links[node.name] = Link(text, f"{inventory}?node={quote(node.name, safe='')}" if count else "")
    return links


def _format_count(count: int, *, is_partial: bool) -> str:
    """Return how many applications a node has pods of. Many are on several nodes, so these numbers have no sum."""
    if not count:
        return "" if is_partial else trn("{count} application", "{count} applications", count)
    if is_partial:
        return trn("Pods of at least {count} application", "Pods of at least {count} applications", count)
    return trn("Pods of {count} application", "Pods of {count} applications", count)


def number_machines(nodes: Sequence[Node]) -> dict[str, int]:
    """Return the index of each node, or of its zone, in the drawing."""
    if len(nodes) <= MAX_NAMED_NODES:
        return {node.name: number for number, node in enumerate(nodes)}
    zones = sorted({node.zone for node in nodes})
    return {node.name: zones.index(node.zone) for node in nodes}


def find_machines(application: Application, machine_of: Mapping[str, int]) -> set[int]:
    """Return the indexes of the machines that an application runs on."""
    return {machine_of[pod.node] for pod in application.pods if pod.node and pod.node in machine_of}


def list_machines(page_data: PageData, applications: Iterable[Application], page: str = "") -> Iterator[Machine]:
    """Yield the machines in the order of their indexes."""
    nodes = seen(page_data.facts.nodes)
    machine_of = number_machines(nodes)
    application_counts = Counter[int]()
    for application in applications:
        application_counts.update(find_machines(application, machine_of))
    links = link_applications(page_data, page)
    by_number = defaultdict(list)
    for node in nodes:
        by_number[machine_of[node.name]].append(node)

    for number, members in sorted(by_number.items()):
        running = ""
        if not isinstance(page_data.facts.pods.value, Missing):
            running = _format_count(application_counts[number], is_partial=bool(page_data.facts.pods.gap()))
        is_down = any(node.is_down for node in members)
        if len(nodes) > MAX_NAMED_NODES:
            yield Machine(members[0].zone or tr("no zone"), _describe_zone(members), running, is_down=is_down)
        else:
            details = _describe_node(members[0]) if is_down or len(nodes) <= MAX_NODES else ""
            link = links.get(members[0].name, Link("", ""))
            yield Machine(_shorten_name(members[0], nodes), details, *link, is_down=is_down)


def _describe_zone(nodes: Sequence[Node]) -> str:
    count = count_nodes(len(nodes), sum(node.is_down for node in nodes))
    return join_known(count, describe_capacity(nodes, format_size))


def _describe_node(node: Node) -> str:
    state = node_state(node)
    trouble = state.words if state.is_trouble and state != CORDONED else ""
    role = tr("control plane") if node.is_control_plane and if_public(node.name) else ""  # else its label says so
    return join_known(trouble, role, describe_capacity([node], format_size))


def _shorten_name(node: Node, nodes: Sequence[Node]) -> str:
    """Return a name without the domain that clouds give to all nodes."""
    domains = {other.name.partition(".")[2] for other in nodes}
    return node.name.partition(".")[0] if len(domains) == 1 else node.name
