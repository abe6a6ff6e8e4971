"""Fixtures inside the network namespace. All files share one control plane, and each finds it empty."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.isolated.relay import Outside, find_obstacle
from tests.real.servers.argocd import ArgoCD, running_argocd
from tests.real.servers.control_plane import ControlPlane, running_control_plane
from tests.real.servers.controller_crds import build_controller_crds
from tests.real.servers.etcd import removing_new_objects
from tests.real.servers.git import GitServer, running_git_server
from tests.real.servers.network import is_isolated


def pytest_configure(config: pytest.Config) -> None:
    """Send this folder's tests into the namespace."""
    config.pluginmanager.register(Outside())


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark every test of this folder as `real`, and give it time to start the servers."""
    item.add_marker("real")
    item.add_marker(pytest.mark.timeout(900))


def pytest_runtest_setup() -> None:
    """Never run outside the namespace, not even in CI: Traefik would send requests to the addresses of pods."""
    if not is_isolated():
        pytest.skip(f"Helm stands in for Argo CD, and Traefik doesn't run: no network namespace ({find_obstacle()})")


@pytest.fixture(scope="package")
def isolated_plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """Return the control plane behind `cluster`. However busy the machine is, no node is given up."""
    directory = tmp_path_factory.mktemp("plane")
    with running_control_plane(directory, crds=build_controller_crds(), node_grace_s=3600) as plane:
        yield plane


@pytest.fixture(scope="module")
def cluster(isolated_plane: ControlPlane) -> Iterator[ControlPlane]:
    """Return a cluster with three nodes and nothing else, for the tests of one file."""
    with removing_new_objects(isolated_plane.server):
        yield isolated_plane


@pytest.fixture(scope="module")
def git(tmp_path_factory: pytest.TempPathFactory) -> Iterator[GitServer]:
    """Return a server without repositories, whose certificate Git trusts."""
    with running_git_server(tmp_path_factory.mktemp("git")) as server, pytest.MonkeyPatch.context() as patch:
        patch.setenv("GIT_SSL_CAINFO", str(server.certificate))
        yield server


@pytest.fixture(scope="module")
def argocd(cluster: ControlPlane, git: GitServer, tmp_path_factory: pytest.TempPathFactory) -> Iterator[ArgoCD]:
    """Return Argo CD, which syncs from `git` to `cluster`."""
    with running_argocd(cluster, git, tmp_path_factory.mktemp("argocd")) as running:
        yield running
