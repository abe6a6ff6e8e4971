"""Whether the control plane can still replace pods after a failure."""

from collections import Counter
from collections.abc import Sequence
from typing import Literal

from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.model.etcd import find_etcd_members

_UNHEALTHY_SHARE = 0.55
_UNHEALTHY_NODES = 3
"""With this share and number of a zone's nodes down, but not all, Kubernetes slows or stops evictions."""


class ControlPlane:
    """The nodes that run the API servers and etcd. If none is visible, as on EKS, no node failure affects them."""

    def __init__(self, facts: FactSet) -> None:
        """Find the etcd members. If none is visible, assume one on each control-plane node."""
        nodes = facts.nodes.known
        servers = [node for node in nodes if node.is_control_plane]
        members = find_etcd_members(facts)
        self._is_etcd_known = bool(members)
        self._members = members or {node.name: node.ready is True for node in servers}
        self._servers = {node.name for node in servers if node.ready is True}
        self._zone_sizes = Counter(node.zone for node in nodes)
        self._down_already = Counter(node.zone for node in nodes if node.ready is not True)

    def find_obstacle(self, lost: Sequence[Node]) -> Literal["control-plane", "quorum", "disruption"] | None:
        """Return why losing these nodes of one zone may stop pods from being replaced, such as a lost etcd quorum."""
        names = {node.name for node in lost}
        if self._servers and self._servers <= names:
            return "control-plane"
        healthy = {name for name, is_healthy in self._members.items() if is_healthy}
        if healthy & names and len(healthy - names) <= len(self._members) // 2:
            return "control-plane" if self._is_etcd_known else "quorum"
        size = self._zone_sizes[lost[0].zone]
        down = self._down_already[lost[0].zone] + len(lost)
        if _UNHEALTHY_NODES <= down < size and down / size >= _UNHEALTHY_SHARE:
            return "disruption"
        return None
