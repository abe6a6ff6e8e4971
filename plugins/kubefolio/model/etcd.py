"""The members of the etcd that stores the cluster's state."""

from kubefolio.facts.factset import FactSet
from kubefolio.facts.workloads import Pod
from kubefolio.model.system_namespaces import name_of_system_namespace

ONE_ON_EACH = "Talos"
"""Talos runs etcd on each control-plane node, but not as a pod."""


def etcd_pods(facts: FactSet) -> tuple[Pod, ...]:
    """Return the static pods of etcd."""
    system = name_of_system_namespace(facts)
    return tuple(pod for pod in facts.pods.known if pod.component == "etcd" and pod.namespace == system)


def find_etcd_members(facts: FactSet) -> dict[str, bool]:
    """Return, by node name, whether the etcd member on that node is healthy; nothing if etcd isn't visible."""
    nodes = facts.nodes.known
    if pods := etcd_pods(facts):
        return {pod.node: pod.ready for pod in pods}
    members = [node for node in nodes if "etcd" in node.roles]
    servers = [node for node in nodes if node.is_control_plane]
    if not members and all(ONE_ON_EACH in node.os_image for node in servers):
        members = servers
    return {node.name: node.ready is True for node in members}
