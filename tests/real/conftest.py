"""Fixtures for tests against real servers.

A server that is not installed skips its tests with the reason, unless it is required. What a test stores in the
shared API server stays there for the others, so each works in namespaces of its own.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path

import pytest
import urllib3

from examples.homelab.record import Stage, record_facts, running_stage
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.chromium import Browser, running_browser
from tests.real.servers.control_plane import ControlPlane, running_control_plane
from tests.real.servers.definitions import build_crds
from tests.real.servers.errors import ServerNotFound, are_servers_required
from tests.real.servers.faulty import FaultyHttp, FaultyProxy, faulty_http, faulty_proxy
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.nginx import Nginx, running_nginx
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.programs import find_program
from tests.real.servers.prometheus import Prometheus, running_prometheus
from tests.real.site import publish

HERE = Path(__file__).parent
PODS = tuple(f"pod-{number}" for number in range(7))


type StartApiServer = Callable[..., ApiServer]
"""Takes the options of `running_apiserver`."""
type StartPrometheus = Callable[[str | Path], Prometheus]
"""Takes samples, see `running_prometheus`."""
type ServeSite = Callable[..., Nginx]
"""Takes a folder and, if wanted, an nginx.conf, see `running_nginx`."""
type StartFaultyHttp = Callable[..., FaultyHttp]
"""Takes canned responses, see `faulty_http`."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark every test of this folder as `real`."""
    for item in items:
        if item.path.is_relative_to(HERE):
            item.add_marker("real")


@contextmanager
def skip_or_fail_without_server() -> Iterator[None]:
    """Skip tests whose server isn't installed, or fail them if servers are required."""
    try:
        yield
    except ServerNotFound as missing:
        if are_servers_required():
            pytest.fail(f"KUBEFOLIO_REQUIRE_SERVERS is set: {missing}", pytrace=False)
        pytest.skip(str(missing))


def _enter[S](stack: ExitStack, server: AbstractContextManager[S]) -> S:
    with skip_or_fail_without_server():
        return stack.enter_context(server)


@pytest.fixture(scope="package")
def shared_servers() -> Iterator[ExitStack]:
    """Stop the shared servers after this folder's tests, the last one first: even idle, they take CPU time."""
    with ExitStack() as stack:
        yield stack


@pytest.fixture
def servers() -> Iterator[ExitStack]:
    """Stop the servers of a test at its end, the last one first."""
    with ExitStack() as stack:
        yield stack


@pytest.fixture(scope="package")
def apiserver(shared_servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> ApiServer:
    """Return the API server that all tests share, with an audit log and a CRD for every custom kind that's read."""
    return _enter(shared_servers, running_apiserver(tmp_path_factory.mktemp("apiserver"), crds=build_crds()))


@pytest.fixture(scope="package")
def bare_apiserver(shared_servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> ApiServer:
    """Return an API server with seven pods and no CRDs; tests only read it."""
    server = _enter(shared_servers, running_apiserver(tmp_path_factory.mktemp("bare"), audit=False))
    server.create_many(map(pod, PODS))
    return server


@pytest.fixture(scope="package")
def control_plane(shared_servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> ControlPlane:
    """Return the cluster with controllers that all tests share, with three nodes and the CRDs of `apiserver`."""
    return _enter(shared_servers, running_control_plane(tmp_path_factory.mktemp("plane"), crds=build_crds()))


def pod(name: str) -> dict[str, object]:
    """Return a pod that runs."""
    spec = {"containers": [{"name": "main", "image": "registry.example/main:1"}]}
    meta = {"namespace": "default", "name": name}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec, "status": {"phase": "Running"}}


@pytest.fixture(scope="package")
def stage(shared_servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> Stage:
    """Return the example's servers, as they were before any test changed them."""
    found = _enter(shared_servers, running_stage(tmp_path_factory.mktemp("stage")))
    record_facts(found, found.repository.with_name("snapshot.json"))
    return found


@pytest.fixture(scope="session")
def site_port() -> int:
    """Return the port in the `site_url` of the project's own site."""
    return free_port()


@pytest.fixture(scope="session")
def published_site(site_port: int, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder of the project's own site, published once; tests must copy it before changing it."""
    return publish(tmp_path_factory.mktemp("published"), f"http://{LOOPBACK}:{site_port}/")


@pytest.fixture(scope="package")
def browser(shared_servers: ExitStack) -> Browser:
    """Return the Chromium that all tests share."""
    return _enter(shared_servers, running_browser())


@pytest.fixture
def start_apiserver(servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> StartApiServer:
    """Return a function that starts another API server (takes about five seconds)."""
    return lambda **options: _enter(servers, running_apiserver(tmp_path_factory.mktemp("apiserver"), **options))


@pytest.fixture
def start_prometheus(servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> StartPrometheus:
    """Return a function that starts a Prometheus over samples."""
    return lambda samples: _enter(servers, running_prometheus(tmp_path_factory.mktemp("prometheus"), samples))


@pytest.fixture
def serve_site(servers: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> ServeSite:
    """Return a function that serves a folder with nginx."""

    def serve(site: Path, conf: Path | None = None, **options: str | int) -> Nginx:
        return _enter(servers, running_nginx(tmp_path_factory.mktemp("nginx"), site, conf, **options))

    return serve


@pytest.fixture
def proxy(servers: ExitStack, apiserver: ApiServer) -> FaultyProxy:
    """Return a fault-injecting proxy in front of the shared API server."""
    return _enter(servers, faulty_proxy(apiserver))


@pytest.fixture
def start_faulty_http(servers: ExitStack) -> StartFaultyHttp:
    """Return a function that starts a server with canned responses and faults."""
    return lambda *answers: _enter(servers, faulty_http(*answers))


@pytest.fixture
def http() -> Iterator[urllib3.PoolManager]:
    """Return a client that neither retries nor follows redirects."""
    with urllib3.PoolManager(retries=False, timeout=5.0) as pool:
        yield pool


@pytest.fixture
def wrk() -> Path:
    """Return the path of wrk, or skip the test."""
    with skip_or_fail_without_server():
        return find_program("wrk")
    raise AssertionError
