"""Our own node can't reach or change the machine."""

import socket
from pathlib import Path

import pytest

from tests.node.cluster import KIND, run

pytestmark = pytest.mark.skipif(bool(KIND), reason="Docker contains kind's node")


def test_the_node_only_has_routes_to_its_pods_and_services(cluster):
    routes = run(*cluster.node, "ip", "route").splitlines()
    assert {route.split()[0] for route in routes} == {"10.96.0.0/16", "10.244.0.0/24"}
    assert "cni0" not in dict(socket.if_nameindex()).values()


@pytest.mark.parametrize("kind", ["net", "mnt", "pid", "uts", "ipc", "cgroup"])
def test_the_node_has_namespaces_of_its_own(cluster, kind):
    link = Path("/proc/self/ns", kind)
    assert run(*cluster.node, "readlink", link).strip() != str(link.readlink())


@pytest.mark.parametrize("path", ["/etc", "/sys/kernel", "/proc/sys/kernel"])
def test_files_and_settings_of_the_machine_are_read_only(cluster, path):
    options = run(*cluster.node, "findmnt", "--noheadings", "--output=VFS-OPTIONS", f"--target={path}")
    assert options.splitlines()[-1].startswith("ro,")
