"""Ask cloudflared for its current rules, at `/config` on its metrics port."""

import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import quote

import msgspec
from msgspec import structs
from urllib3 import PoolManager

from kubefolio.facts.base import Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.proxies import Cloudflared
from kubefolio.facts.routing import TunnelRule
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.cloudflare_tunnel import parse_rules
from kubefolio.sources.http import UNREADABLE, FetchError, Limits, ServerConnection
from kubefolio.support.frozen import frozen
from kubefolio.support.threads import wait_for

_FIELDS = ("deployments", "daemon_sets", "stateful_sets")
_LIMITS = Limits(read_s=5, total_s=10, max_bytes=4 * 1024**2)
_SAMPLES_PER_REPLICA = 8
"""A Service picks a pod for each connection. This many miss one of two replicas once in 30,000 times."""
_MAX_SAMPLES = 64
_SAMPLING_S = 30
_OUTSIDE_MESH = (
    "It's in a mesh, and the API server isn't. If mutual TLS is STRICT, make port {port} PERMISSIVE "
    "with portLevelMtls in a PeerAuthentication, or state what the tunnel opens under exposure.internet"
)
_JOIN_MESH = "It's in a mesh. If mutual TLS is STRICT, the site has to join: set istio.ambient in its chart's values"
_Rules = tuple[TunnelRule, ...]


@frozen
class Connector:
    """A workload of cloudflared."""

    workload: Workload
    settings: Cloudflared
    services: tuple[tuple[str, int], ...]
    """Name and port of each Service that leads to its metrics port."""

    @property
    def urls(self) -> list[str]:
        """Return the URLs of its Services, then that of the one that `kubectl expose` would make."""
        places = (*self.services, (self.workload.name.replace(".", "-"), self.settings.metrics_port))
        return [f"http://{name}.{self.workload.namespace}.svc:{port}" for name, port in places]

    def __str__(self) -> str:
        return f"{self.workload.namespace}/{self.workload.name}"


class Answer(NamedTuple):
    """What a connector told. `rules` are as in `Cloudflared`."""

    connector: Connector
    rules: _Rules | None
    problem: str = ""


class _ConfigWire(msgspec.Struct):
    version: int
    config: dict[str, Any]


def list_connectors(facts: FactSet) -> Iterator[Connector]:
    """Yield the workloads of cloudflared that have replicas."""
    for workload in seen(*(getattr(facts, field) for field in _FIELDS)):
        if isinstance(workload.proxy, Cloudflared) and workload.desired:
            yield Connector(workload, workload.proxy, tuple(_list_services(facts, workload, workload.proxy)))


def _list_services(facts: FactSet, workload: Workload, settings: Cloudflared) -> Iterator[tuple[str, int]]:
    targets = (str(settings.metrics_port), settings.port_name)
    for service in seen(facts.services):
        if service.selects(workload):
            yield from ((service.name, port.port) for port in service.ports if port.target in targets)


def ask_named(facts: FactSet, urls: Sequence[str], api: ServerConnection | None) -> tuple[list[Answer], list[str]]:
    """Return the answers of the connectors at these URLs, and what went wrong."""
    connectors = list(list_connectors(facts))
    answers = []
    problems = []
    for url in urls:
        short = url.replace(".cluster.local", "").removesuffix("/")
        named = [connector for connector in connectors if short in connector.urls]
        for connector in named:
            settings = structs.replace(connector.settings, is_relied_on=True)
            services = connector.services[connector.urls.index(short) :] or connector.services  # the named one first
            answers.append(ask(facts, replace(connector, settings=settings, services=services), api))
        if not named:
            problems.append(f"no cloudflared runs with its metrics at {url}. Correct sources.kubernetes.tunnels")
    problems += [
        f"can't read the rules of {answer.connector}: {answer.problem}" for answer in answers if answer.problem
    ]
    return answers, problems


def ask(facts: FactSet, connector: Connector, api: ServerConnection | None) -> Answer:
    """Ask all replicas through the API server's proxy; without `api`, through their Service."""
    if connector.settings.metrics_port is None:
        return Answer(connector, None, "its metrics port is closed to others. Start it with --metrics 0.0.0.0:2000")
    try:
        fetch = partial(_fetch_through, replace(api, limits=_LIMITS), facts) if api else _fetch_directly
        bodies = wait_for("asking a tunnel for its routes", lambda: fetch(connector))
        told = {_parse(body, connector) for body in bodies}
    except FetchError as error:
        is_forbidden = api and error.status == HTTPStatus.FORBIDDEN
        problem = "you may not get pods/proxy there" if is_forbidden else error.reason
        was_asked = not is_forbidden if api else bool(connector.services)
        if was_asked and _is_in_mesh(facts, connector.workload):
            advice = _OUTSIDE_MESH.format(port=connector.settings.metrics_port) if api else _JOIN_MESH
            problem += f". {advice}"
        return Answer(connector, None, problem)
    except UNREADABLE:
        return Answer(connector, None, "the answer isn't cloudflared's")
    if len(told) > 1:
        return Answer(connector, (), "its replicas disagree")
    rules = told.pop()
    return Answer(connector, rules, "" if rules else "none have arrived from Cloudflare")


def _fetch_through(api: ServerConnection, facts: FactSet, connector: Connector) -> list[bytes]:
    base = f"/api/v1/namespaces/{quote(connector.workload.namespace, safe='')}"
    pods = [quote(name, safe="") for name in _list_pods(facts, connector.workload)]
    if not pods:
        raise FetchError("no running pod was found")
    try:
        return [api.get(f"{base}/pods/{pod}:{connector.settings.metrics_port}/proxy/config") for pod in pods]
    except FetchError as error:
        if error.status != HTTPStatus.FORBIDDEN or not connector.services:
            raise
    name, port = connector.services[0]
    return _sample(api, f"{base}/services/{quote(name, safe='')}:{port}/proxy/config", connector)


def _list_pods(facts: FactSet, workload: Workload) -> Iterator[str]:
    for pod in seen(facts.pods):
        if pod.namespace != workload.namespace or pod.owner is None or not pod.ready:
            continue
        owner = pod.owner.name.rpartition("-")[0] if pod.owner.kind == "ReplicaSet" else pod.owner.name
        if owner == workload.name and pod.is_terminating is not True:
            yield pod.name


def _is_in_mesh(facts: FactSet, workload: Workload) -> bool:
    names = set(_list_pods(facts, workload))
    own = (pod for pod in seen(facts.pods) if pod.namespace == workload.namespace and pod.name in names)
    return any(pod.proxy in ("ambient", "istio-proxy") for pod in own)


def _fetch_directly(connector: Connector) -> list[bytes]:
    if not connector.services:
        raise FetchError(f"it has no Service. To make one: {advise_service(connector)}")
    with PoolManager() as pool:
        return _sample(
            ServerConnection(connector.urls[0], pool, {"Connection": "close"}, _LIMITS), "/config", connector
        )


def advise_service(connector: Connector) -> str:
    """Return the command that prints a Service for a connector's metrics port."""
    workload = connector.workload
    subject = f"deployment {workload.name}" if workload.kind == "Deployment" else f"pod POD --name {workload.name}"
    port = connector.settings.metrics_port
    return f"kubectl -n {workload.namespace} expose {subject} --port {port} --dry-run=client -o yaml"


def _sample(connection: ServerConnection, path: str, connector: Connector) -> list[bytes]:
    replicas = connector.workload.desired
    samples = min(replicas * _SAMPLES_PER_REPLICA, _MAX_SAMPLES) if replicas > 1 else 1
    deadline = time.monotonic() + _SAMPLING_S
    return [connection.get(path, deadline) for _ in range(samples)]


def _parse(body: bytes, connector: Connector) -> _Rules | None:
    """Return the rules in an answer. Version -1 has the local ones, which Cloudflare's replace when they arrive."""
    wire = msgspec.json.decode(body, type=_ConfigWire)
    rules = parse_rules(wire.config, connector.workload.namespace)
    if not rules:
        raise ValueError("no rules")
    is_waiting = connector.settings.has_token or not any(rule.service or rule.address for rule in rules)
    return None if wire.version < 0 and is_waiting else rules


def record_answers(facts: FactSet, answers: Iterable[Answer]) -> dict[str, Reading[Any]]:
    """Return the readings of workloads, with the rules that they told."""
    told = {}
    for connector, rules, _ in answers:
        told[id(connector.workload)] = structs.replace(
            connector.workload, proxy=structs.replace(connector.settings, rules=rules)
        )
    readings = {}
    for field in _FIELDS:
        reading = getattr(facts, field)
        if workloads := seen(reading):
            readings[field] = structs.replace(
                reading, value=tuple(told.get(id(workload), workload) for workload in workloads)
            )
    return readings
