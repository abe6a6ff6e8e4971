"""A real API server whose service proxy leads to a real Prometheus, through a gateway that can hold requests back."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import urllib3

from benchmarks.collecting import CRDS
from benchmarks.manifests import NOW_S, Object
from benchmarks.metrics import list_series
from benchmarks.query_costs import Server
from benchmarks.remote_write import Series, serving_series
from benchmarks.world import build_world
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.faults import Answer, Faults, Request, Wire, reply
from tests.real.servers.faulty import FaultyHttp
from tests.real.servers.httpserver import serving
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.tunnel import running_tunnel

_AHEAD_S = 540
"""Prometheus accepts samples of up to ten minutes from now. They stand for the scrapes during the commands."""
_POD_ADDRESS = "192.0.2.1"
"""Never dialled: the API server's tunnel leads to the benchmark's Prometheus."""
_NAME = {"namespace": "default", "name": "prometheus-operated"}
_PORT = 9090
_FOR_EVER_S = 86400


class LiveCluster(NamedTuple):
    """The running servers."""

    applications: int
    api: ApiServer
    prometheus: Server
    gateway: FaultyHttp

    @contextmanager
    def hiding_prometheus(self) -> Iterator[None]:
        """Give the Service another port inside the block, so that it isn't taken for a Prometheus."""
        path = "/api/v1/namespaces/{namespace}/services/{name}".format_map(_NAME)
        self.api.patch(path, {"spec": {"ports": _list_ports(1234)}})
        try:
            yield
        finally:
            self.api.patch(path, {"spec": {"ports": _list_ports(_PORT)}})


class Hold:
    """A fault that lets some requests pass, and never answers the others."""

    def __init__(self, passing: int) -> None:
        """Take the number of requests that are answered."""
        self._passing = threading.Semaphore(passing)
        self._since: float | None = None

    def __call__(self, wire: Wire, ask: Callable[[], Answer]) -> None:
        """Handle a request."""
        if self._passing.acquire(blocking=False):
            reply(ask())(wire, ask)
            return
        self._since = self._since or time.monotonic()
        wire.wait(_FOR_EVER_S)

    @property
    def held_s(self) -> float:
        """Return how long ago the first request was held back; 0 if none was."""
        return time.monotonic() - self._since if self._since else 0


@contextmanager
def running_cluster(applications: int, folder: Path) -> Iterator[LiveCluster]:
    """Run the servers, with the benchmark's objects and a week of their series."""
    socket = str(folder / "egress")
    with ExitStack() as servers:
        prometheus = servers.enter_context(serving_series(folder / "prometheus", _list_recent_series(applications)))
        gateway = servers.enter_context(running_gateway(prometheus))
        servers.enter_context(running_tunnel(urlsplit(gateway.url).port or 0, socket))
        api = servers.enter_context(running_apiserver(folder / "api", audit=False, crds=CRDS, egress=socket))
        api.create_many([*build_world(applications), *_build_service()])
        yield LiveCluster(applications, api, prometheus, gateway)


@contextmanager
def running_gateway(prometheus: Server) -> Iterator[FaultyHttp]:
    """Pass requests on to Prometheus, except for those that get a fault."""
    faults = Faults()
    with urllib3.PoolManager(maxsize=8, retries=False) as pool:

        def ask(request: Request) -> Answer:
            encoding = {"Accept-Encoding": request.headers.get("accept-encoding", "identity")}
            answer = pool.request("GET", prometheus.url + request.path, headers=encoding, decode_content=False)
            names = [name for name in ("Content-Type", "Content-Encoding") if name in answer.headers]
            return Answer(answer.status, answer.data, tuple((name, answer.headers[name]) for name in names))

        with serving(ask, faults) as url:
            yield FaultyHttp(url, faults)


def _list_recent_series(applications: int) -> Iterator[Series]:
    """Yield the benchmark's series, moved to the present: the commands read the clock."""
    later_s = int(time.time()) - NOW_S
    for series in list_series(applications, until=NOW_S + _AHEAD_S):
        times = series.times
        yield series._replace(times=range(times.start + later_s, times.stop + later_s, times.step))


def _list_ports(port: int) -> list[Object]:
    return [{"name": "http", "port": port}]


def _build_service() -> list[Object]:
    """Return the objects by which kubefolio and the API server find Prometheus."""
    head = {"apiVersion": "v1", "metadata": _NAME}
    ports = _list_ports(_PORT)
    address = {"ip": _POD_ADDRESS, "targetRef": {"kind": "Pod", **_NAME}}
    spec = {"containers": [{"name": "prometheus", "image": "prometheus:3"}]}
    return [
        {**head, "kind": "Pod", "spec": spec, "status": {"phase": "Running", "podIP": _POD_ADDRESS}},
        {**head, "kind": "Service", "spec": {"ports": ports}},
        {**head, "kind": "Endpoints", "subsets": [{"addresses": [address], "ports": ports}]},
    ]
