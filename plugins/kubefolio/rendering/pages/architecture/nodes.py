"""The nodes by pool, and what the control plane survives."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod
from kubefolio.measures.base import format_value
from kubefolio.measures.cluster import FINISHED
from kubefolio.model.evictions import Refusal, find_eviction_gap, index_refusals
from kubefolio.model.platform import platform
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.links import ARCHITECTURE
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.components.tone import CORDONED, MarkedState, node_state
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.map.machines import link_applications
from kubefolio.rendering.pages.metrics.amounts import CPU, MEMORY, format_requested_share
from kubefolio.rendering.pages.parts import Link, describe_capacity, format_size, join_known
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known, trn

MAX_ROWS = 60
"""With more nodes, only those that aren't ready have a row on the public site."""
NO_TYPES = ("k3s", "rke2", "k0s")
"""Instance types that distributions set on machines without one."""


@frozen
class NodeRow:
    """A node in the table. Its requests and its number of pods are empty if pods weren't read."""

    name: str
    state: MarkedState
    machine: str
    remark: str
    cpu: str = ""
    memory: str = ""
    pods: str = ""
    applications: Link | None = None
    versions: str = ""
    """Its operating system and its kubelet."""
    addresses: Sequence[str] = ()
    anchor: str = ""
    """Where the private site's search leads."""
    obstacles: Sequence[str] = ()
    """What's in the way of an upgrade."""
    extensions: Sequence[tuple[str, str]] = ()


@frozen
class NodePool:
    """Nodes with the same role and pool."""

    title: str
    summary: str
    nodes: list[NodeRow]
    rest: int
    """Number of nodes without a row."""


def describe_control_plane(page_data: PageData) -> str | Missing:
    """Return who runs the control plane, or how many failures it survives."""
    cluster = platform(page_data.facts)
    if cluster.is_managed and cluster.distribution:
        return tr("{name} runs the control plane.", name=cluster.distribution.name)
    members = page_data.measured["etcd.members"].value
    if isinstance(members, Missing):
        return members
    if not page_data.site.shows_audit:
        return trn("{count} etcd member.", "{count} etcd members.", int(members))
    tolerated = page_data.measured["etcd.failures_tolerated"].value
    if members == 1:
        return tr("One etcd member: if its node fails, the control plane is down until it is back.")
    if tolerated:
        return tr(
            "{count} etcd members: the control plane survives the loss of {tolerated}.",
            count=members,
            tolerated=tolerated,
        )
    if members == 2:  # noqa: PLR2004
        return tr("{count} etcd members: a majority needs both, so no failure is tolerated.", count=members)
    return tr(
        "{count} etcd members, not all of them healthy: if one more fails, the control plane is down.", count=members
    )


def list_pools(page_data: PageData) -> Iterator[NodePool]:
    """Yield the node pools, control planes first."""
    nodes = seen(page_data.facts.nodes)
    if not nodes:
        return
    usual_version, _count = Counter(node.kubelet_version for node in nodes).most_common(1)[0]
    pods = _index_pods(page_data)
    links = link_applications(page_data, ARCHITECTURE)
    refusals = index_refusals(page_data.facts) if page_data.site.is_private else {}
    pools = defaultdict(list)
    for node in sorted(nodes, key=lambda node: node.name):
        pools[not node.is_control_plane, node.pool].append(node)

    for (is_worker, name), members in sorted(pools.items()):
        shown = members
        if len(nodes) > MAX_ROWS and not page_data.site.is_private:
            shown = [node for node in members if node_state(node).tone != "good"][:MAX_ROWS]
        role = tr("Workers") if is_worker else tr("Control plane")
        rows = [
            replace(
                _describe_node(node, pods, usual_version, page_data.site),
                applications=links.get(node.name),
                obstacles=tuple(_list_obstacles(node, refusals.get(node.name, ())))
                if page_data.site.is_private
                else (),
            )
            for node in shown
        ]
        yield NodePool(name or role, _summarise_pool(members), rows, rest=len(members) - len(shown))


def _list_obstacles(node: Node, refusals: Iterable[Refusal]) -> Iterator[str]:
    if not node.schedulable and node_state(node) != CORDONED:
        yield tr("Cordoned")
    for budgets in sorted(refusals):
        if len(budgets) == 1:
            yield tr("{name} allows no eviction", name=budgets[0])
        else:
            yield tr("{names} select the same pod, so it can't be evicted", names=", ".join(budgets))


def explain_budgets(page_data: PageData) -> Iterator[str]:
    """Yield what the private table's disruption budgets mean, and why some may be missing."""
    if not page_data.site.is_private:
        return
    if index_refusals(page_data.facts):
        yield tr(
            "This is what the disruption budgets allowed when the cluster was read. "
            "Longhorn and CloudNativePG lift some of theirs by themselves."
        )
    if gap := find_eviction_gap(page_data.facts):
        yield tr("Disruption budgets may be missing here: {reason}.", reason=tr_known(gap.missing))


def _index_pods(page_data: PageData) -> Mapping[str, list[Pod]] | None:
    """Return the unfinished pods by node; None unless all were read."""
    if isinstance(page_data.facts.pods.value, Missing) or page_data.facts.pods.gap():
        return None
    pods: dict[str, list[Pod]] = defaultdict(list)
    for pod in seen(page_data.facts.pods):
        if pod.phase not in FINISHED:
            pods[pod.node].append(pod)
    return pods


def _summarise_pool(nodes: Sequence[Node]) -> str:
    ready = sum(node.ready is True for node in nodes)
    capacity = describe_capacity(nodes, format_size)
    return join_known(tr("{count} of {whole} ready", count=ready, whole=len(nodes)), capacity)


def _describe_node(
    node: Node, pods_by_node: Mapping[str, list[Pod]] | None, usual_version: str, site: PageOptions
) -> NodeRow:
    row = NodeRow(
        name=node.name,
        state=node_state(node),
        machine=", ".join(_list_hardware(node)),
        remark=", ".join(_list_remarks(node, usual_version, site)),
        versions=_name_versions(node) if site.is_private else "",
        addresses=_list_addresses(node) if site.is_private else (),
        extensions=node.extensions if site.is_private else (),
        anchor=f"nodes--{node.name}" if site.is_private else "",
    )
    if pods_by_node is None:
        return row
    pods = pods_by_node.get(node.name, [])
    return replace(
        row,
        cpu=format_requested_share(CPU.add_requests(pods), CPU.read(node.allocatable), site),
        memory=format_requested_share(MEMORY.add_requests(pods), MEMORY.read(node.allocatable), site),
        pods=str(len(pods)),
    )


def _list_addresses(node: Node) -> list[str]:
    return list(dict.fromkeys(address for _, address in node.addresses if address != node.name))


def _name_versions(node: Node) -> str:
    return join_known(node.os_image, node.kubelet_version and f"kubelet {node.kubelet_version}")


def _list_hardware(node: Node) -> Iterator[str]:
    if not isinstance(node.capacity.cpu_cores, Missing):
        yield format_value(node.capacity.cpu_cores, "cores")
        yield format_size(node.capacity.memory_bytes)
    for label in (node.instance_type, node.zone):
        if label and label not in NO_TYPES:
            yield label
    if node.gpus:
        yield trn("{count} GPU", "{count} GPUs", node.gpus)


def _list_remarks(node: Node, usual_version: str, site: PageOptions) -> Iterator[str]:
    for condition in node.conditions:
        if condition.type not in ("", "Ready") and condition.status not in ("False", "Unknown"):
            yield f"{condition.type}: {condition.status}"
    for key in dict.fromkeys(taint.key for taint in node.taints):  # one for each effect
        if not key.startswith("node-role.kubernetes.io/") and not ALIAS.search(key):
            yield tr("taint {name}", name=key)
    for device, count in node.devices:
        if count:  # that of its shares, which may be any number for one device
            yield tr("offers {resource}", resource=device)
    if node.kubelet_version != usual_version and not site.is_private:
        yield node.kubelet_version
