"""Rows and phrases that several pages have."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple

from kubefolio.facts.base import Missing, attempt, need
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import Chart
from kubefolio.facts.storage import VolumeClaim
from kubefolio.measures.base import format_value
from kubefolio.model.applications import Application
from kubefolio.model.data.shares import count_sizes
from kubefolio.model.usage.nodes import add_up_sizes
from kubefolio.support.language import tr, trn


class HeadedNote(NamedTuple):
    """A heading, and a sentence about it."""

    title: str
    text: str


class Detail(NamedTuple):
    """A value with its label."""

    label: str
    value: str


class Link(NamedTuple):
    """A link to another page, relative to this one."""

    title: str
    address: str


def format_size(size: float | Missing) -> str:
    """Return a size as a measure shows it: `350 GiB`."""
    return format_value(size, "bytes")


def format_more(count: int) -> str:
    """Return what stands for the rest of a list: `3 more`."""
    return trn("{count} more", "{count} more", count)


def name_first(names: Sequence[str], most: int) -> str:
    """Return the first names of a list, and how many more it has."""
    first = ", ".join(names[:most])
    more = len(names) - most
    return tr("{places} and {count} more", places=first, count=more) if more > 0 else first


def format_chart(chart: Chart) -> str:
    """Return the name of a Helm chart, with its version if that is known."""
    return f"{chart.name} {chart.version}".strip()


def join_known(*phrases: str) -> str:
    """Return the phrases that aren't empty, separated by commas."""
    return ", ".join(phrase for phrase in phrases if phrase)


def count_nodes(count: int, down: int) -> str:
    """Return words like `3 nodes`, or `3 nodes, 1 node not ready`."""
    not_ready = trn("{count} node not ready", "{count} nodes not ready", down) if down else ""
    return join_known(trn("{count} node", "{count} nodes", count), not_ready)


def describe_capacity(nodes: Sequence[Node], format_memory: Callable[[float], str]) -> str:
    """Return the cores and the memory that nodes have together, as far as they're known. A virtual one has none."""
    nodes = [node for node in nodes if not node.is_virtual]
    if not nodes:
        return ""
    cores = attempt(lambda: add_up_sizes((need(node.capacity.cpu_cores), node.is_container) for node in nodes))
    memory = attempt(lambda: add_up_sizes((need(node.capacity.memory_bytes), node.is_container) for node in nodes))
    phrases = []
    if not isinstance(cores, Missing):
        phrases.append(format_value(cores, "cores"))
    if not isinstance(memory, Missing):
        phrases.append(format_memory(memory))
    return ", ".join(phrases)


def name_namespace(application: Application) -> str:
    """Return an application's namespace. Git may leave it to the command line."""
    if application.namespace:
        return application.namespace
    return tr("Not known") if application.declared and not application.gitops else tr("Several")


def describe_claim_size(claim: VolumeClaim) -> str:
    """Return the size of one volume."""
    return tr("Size not known") if isinstance(claim.size, Missing) else format_size(claim.size)


def describe_total_size(facts: FactSet, application: Application) -> str:
    """Return the size of an application's volumes together."""
    return describe_size(facts, application.claims, may_have_more=application.may_have_more)


def describe_size(facts: FactSet, claims: Collection[VolumeClaim], *, may_have_more: bool = False) -> str:
    """Return the size of some volumes together; "at least" if one has no known size, or if there may be more."""
    sizes = [size for size in count_sizes(facts, claims) if not isinstance(size, Missing)]
    if not sizes:
        return tr("Size not known")
    size = format_size(sum(sizes))
    if may_have_more or len(sizes) < len(claims):
        return tr("At least {size}", size=size)
    return size
