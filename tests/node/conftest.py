"""One cluster for all tests. They only run with `make node-test`."""

import os
from contextlib import nullcontext
from pathlib import Path

import pytest

from tests.node.busybox import load_busybox
from tests.node.cluster import KIND, connect_to_kind, run, running_node
from tests.node.images import load_stand_ins, prepare_workshop
from tests.node.owner import Site
from tests.real.servers.errors import ServerFailed

if not os.environ.get("KUBEFOLIO_NODE_TEST"):
    collect_ignore_glob = ["test_*.py"]


def pytest_itemcollected(item):
    """Give each test the time to build the images."""
    item.add_marker(pytest.mark.timeout(2400))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Show the state of the site's pods with a failure, since the node won't be there afterwards."""
    report = yield
    site = item.funcargs.get("site")
    if report.failed and report.when == "call" and isinstance(site, Site):
        try:
            report.sections.append(("the site's pods", site.describe()))
        except ServerFailed as error:
            report.sections.append(("the site's pods", str(error)))
    return report


@pytest.fixture(scope="package")
def shop():
    return prepare_workshop()


@pytest.fixture(scope="package")
def empty_cluster(tmp_path_factory):
    """Return a cluster whose only image of ours is busybox."""
    folder = tmp_path_factory.mktemp("node")
    node = nullcontext(connect_to_kind(folder)) if KIND else running_node(folder)
    with node as cluster:
        load_busybox(cluster)
        yield cluster


@pytest.fixture(scope="package")
def cluster(shop, empty_cluster):
    """Return a cluster with the stand-ins for images, and the objects of `platform.yaml`."""
    load_stand_ins(shop, empty_cluster)
    run(*empty_cluster.node, "mkdir", "--parents", "/var/lib/repositories", "/var/lib/disk")
    empty_cluster.kubectl("apply", "--filename=-", stdin=Path(__file__).with_name("platform.yaml"))
    empty_cluster.kubectl("rollout", "status", "--namespace=forge", "deployment/git", "--timeout=5m")
    return empty_cluster
