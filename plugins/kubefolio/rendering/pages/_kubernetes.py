"""The version of Kubernetes that pages show."""

from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.measures import Measurement
from kubefolio.rendering.pages.base import World


def find_kubernetes_version(world: World) -> Measurement:
    """Return the API server's version. A dump lacks it, so then it's that of the nodes, if they all agree."""
    version = world.measured["cluster.version"]
    kubelets = {node.kubelet_version for node in seen(world.facts.nodes)}
    if isinstance(version.value, Missing) and len(kubelets) == 1:
        return world.measured["nodes.kubelet"]
    return version
