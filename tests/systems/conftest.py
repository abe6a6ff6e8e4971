"""These tests run only in `make systems-test`, and on the committed code."""

import os

import pytest

from tests.installing import ROOT, run
from tests.real.servers.network import is_isolated

collect_ignore_glob = [] if os.environ.get("KUBEFOLIO_SYSTEMS_TEST") else ["test_*.py"]


def pytest_itemcollected(item):
    """Give every test of this folder time for a whole installation."""
    item.add_marker(pytest.mark.timeout(1800))


def pytest_runtest_setup():
    """Never run outside the namespace: the runners look for the network."""
    if not is_isolated():
        pytest.skip("needs the network namespace of make systems-test")


@pytest.fixture(scope="session")
def committed(tmp_path_factory):
    """Return a clone of the checkout's last commit."""
    clone = tmp_path_factory.mktemp("committed") / "kubefolio"
    run("git", "clone", "--quiet", ROOT, clone)
    return clone
