"""A port on the nodes has the zone of their addresses."""

from kubefolio.model.reach.ports import NO_ADDRESS
from kubefolio.model.zones import locate
from tests.model.failure.objects import cluster, node


def test_nodes_without_addresses_say_why_their_zone_is_not_known():
    nodes = node("attic")
    nodes[0]["status"]["addresses"] = []
    [located] = locate(cluster(nodes)).nodes.known
    assert (located.way.zone, located.way.reason) == ("unknown", NO_ADDRESS)
