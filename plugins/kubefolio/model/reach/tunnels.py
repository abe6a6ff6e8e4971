"""Which tunnels run, and where their rules send a host."""

from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.exposure import Backend, Hop, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import DeclaredNetwork
from kubefolio.facts.proxies import Cloudflared
from kubefolio.facts.repository import OTHER_REPOSITORY, UNREAD_BASE, DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration, TunnelRule
from kubefolio.facts.workloads import Workload
from kubefolio.integrations import FORWARDERS, cloudflare_tunnel
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS, covers, is_placeholder, overlap
from kubefolio.integrations.shared.entrances import Forwarder
from kubefolio.support.frozen import frozen
from kubefolio.support.language import Message, mark

HIDDEN_RULES = mark("{tool} runs with rules that can't be read, and they may lead to any Service")
SOME_TUNNEL = Missing(mark("a tunnel or a proxy may lead to any Service"), "undecidable")
_FORWARDER_NAMES = frozenset(forwarder.name for forwarder in FORWARDERS)


@frozen
class Tunnel:
    """A tunnel whose rules are known."""

    hop: Hop
    rules: tuple[TunnelRule, ...]

    def forward(self, host: str) -> Iterator[TunnelRule]:
        """Yield the tunnel's rules that bring requests for a host into the cluster; for any host if it's empty."""
        for position, rule in enumerate(self.rules):
            if not (rule.service or rule.address) or not overlap(rule.host_header or rule.host, host):
                continue
            asked = rule.host if rule.host_header or covers(host, rule.host) else host
            is_shadowed = any(covers(earlier.host, asked) for earlier in self.rules[:position] if not earlier.has_path)
            if not is_shadowed and not asked.endswith(LOCAL_DOMAINS):
                yield rule


@frozen
class Tunnels:
    """The tunnels of a cluster."""

    readable: tuple[Tunnel, ...]
    hidden: Missing | None
    """Set if some tunnel runs with rules that can't be read; holds the message that says so."""
    has_stopped: bool = False
    """Whether a Cloudflare Tunnel has no replicas, so that its DNS records lead nowhere."""
    lacks_answer: bool = False
    """Whether a cloudflared that's configured to be asked for its rules gave none, so any host may be public."""
    sole_hop: tuple[Hop, ...] = ()
    """The Cloudflare Tunnel that DNS records point to, if only one runs."""


class _Process(NamedTuple):
    forwarder: Forwarder
    namespace: str
    name: str
    is_running: bool = True
    answer: TunnelConfiguration | None = None
    lacks_answer: bool = False


def list_tunnels(facts: FactSet) -> Tunnels:
    """Return the running tunnels with their rules: as cloudflared reported them, else from Git for that namespace.

    `hidden` is set if some rules aren't known, so that a tunnel may lead to any Service.
    """
    has_cluster = facts.deployments.was_asked
    processes = list(_list_running(facts) if has_cluster else _list_declared(facts))
    in_git = list(dict.fromkeys(_list_configurations(facts)))
    readable: list[Tunnel] = []
    hidden = None
    for (forwarder, namespace), running in _group_running(processes).items():
        configs = [process.answer for process in running if process.answer]
        if not configs and forwarder.has_rules_in_git:
            configs = [config for config in in_git if config.namespace == namespace]
        for config in configs:
            hop = Hop(config.namespace, config.name, Untrusted(forwarder.name))
            readable.append(Tunnel(hop, tuple(_follow_node_port(facts, rule) for rule in config.rules)))
        lacks_config = len(configs) < len(running)  # a tunnel that runs with a token has its rules at Cloudflare
        if lacks_config or any(not config.rules or _has_unclear_target(config) for config in configs):
            hidden = Missing(Message(HIDDEN_RULES, tool=forwarder.name), "undecidable")
    # Git may have a tunnel's rules, while its Deployment is in a remote base that wasn't read.
    if not has_cluster and any(map(_may_run_unread_tunnel, seen(facts.declared_applications))):
        hidden = hidden or SOME_TUNNEL
    has_stopped = any(process.forwarder.has_rules_in_git and not process.is_running for process in processes)
    lacks_answer = any(process.lacks_answer for process in processes)
    return Tunnels(tuple(readable), hidden, has_stopped, lacks_answer, _find_sole_hop(processes))


def _group_running(processes: list[_Process]) -> dict[tuple[Forwarder, str], list[_Process]]:
    """Return the tunnels and proxies that have replicas, by tool and namespace."""
    running = defaultdict[tuple[Forwarder, str], list[_Process]](list)
    for process in processes:
        if process.is_running:
            running[process.forwarder, process.namespace].append(process)
    return running


def _may_run_unread_tunnel(application: DeclaredApplication) -> bool:
    """Return whether Git has rules for a tunnel that only an unread source or base of the application can run."""
    if not (application.network and application.network.tunnels) or any(_list_processes(application)):
        return False
    if application.is_rendered is False and not application.charts:
        return True
    return any(reason.startswith((OTHER_REPOSITORY, UNREAD_BASE)) for reason in application.unknown)


def _find_sole_hop(processes: list[_Process]) -> tuple[Hop, ...]:
    running = (process for process in processes if process.forwarder.has_rules_in_git and process.is_running)
    hops = {Hop(Untrusted(each.namespace), Untrusted(each.name), Untrusted(each.forwarder.name)) for each in running}
    return tuple(hops) if len(hops) == 1 else ()


def _follow_node_port(facts: FactSet, rule: TunnelRule) -> TunnelRule:
    """Return a tunnel's rule with the NodePort Service as its target, if the rule points to a node's IP and port."""
    if not rule.address or not any(
        rule.address == address for node in seen(facts.nodes) for _, address in node.addresses
    ):
        return rule
    for service in seen(facts.services):
        for port in service.ports:
            if port.node_port and port.node_port == rule.port:
                return replace(
                    rule, service=Backend(service.namespace, service.name), address=Untrusted(""), port=port.port
                )
    return rule


def _has_unclear_target(configuration: TunnelConfiguration) -> bool:
    addresses = (rule.address for rule in configuration.rules)
    return any(address in ("localhost", "127.0.0.1") or is_placeholder(address) for address in addresses)


def _list_configurations(facts: FactSet) -> Iterator[TunnelConfiguration]:
    for application in seen(facts.declared_applications):
        if application.network:
            yield from application.network.tunnels


def _list_running(facts: FactSet) -> Iterator[_Process]:
    for workload in seen(*(getattr(facts, field) for field in WORKLOAD_FIELDS)):
        if workload.kind in ("Job", "CronJob"):
            continue
        for forwarder in _recognise(_list_images(workload), []):
            process = _Process(forwarder, workload.namespace, workload.name, bool(workload.desired))
            yield _add_answer(process, workload) if forwarder.has_rules_in_git else process
    for pod in seen(facts.pods):
        is_of_workload = pod.owner and pod.tracking is None
        if not is_of_workload and pod.phase == "Running":
            for forwarder in _recognise([image for image, _ in pod.images], []):
                yield _Process(forwarder, pod.namespace, pod.name)


def _add_answer(process: _Process, workload: Workload) -> _Process:
    told = workload.proxy
    if not isinstance(told, Cloudflared) or (told.rules is None and not told.is_relied_on):
        return process
    answer = TunnelConfiguration(workload.namespace, workload.name, told.rules or ())
    return process._replace(answer=answer, lacks_answer=told.is_relied_on and not told.rules)


def _list_declared(facts: FactSet) -> Iterator[_Process]:
    for application in seen(facts.declared_applications):
        yield from _list_processes(application)


def _list_processes(application: DeclaredApplication) -> Iterator[_Process]:
    network = application.network or DeclaredNetwork()
    images: list[str] = list(application.images)
    is_own_build = any("cloudflared" in image for image in images) and not _recognise(images, [])
    if network.tunnels and (application.tunnel or is_own_build):
        images.append(cloudflare_tunnel.IMAGE)
    for forwarder in _recognise(images, [chart.name for chart in application.charts]):
        workloads = [workload for workload in network.forwarders if workload.tool in (forwarder.name, "")]
        for workload in workloads:
            yield _Process(forwarder, workload.namespace, application.name, workload.has_replicas)
        if not workloads:
            yield _Process(forwarder, application.runs_in or application.namespace, application.name)


def is_tunnelled(way: Way) -> bool:
    """Return whether a way passes a tunnel, whose edge has HTTPS on the usual port."""
    return any(step.kind in _FORWARDER_NAMES for step in way.hops)


def find_port(way: Way, ports: tuple[int, ...]) -> int:
    """Return the port that a client must name, given those of the way's gateway; 0 if it needs none."""
    if not ports or {80, 443}.intersection(ports) or is_tunnelled(way):
        return 0
    return min(ports)


def has_forwarder(workload: Workload) -> bool:
    """Return whether a tunnel or a proxy runs in the pods of a workload."""
    return bool(workload.desired) and any(_recognise(_list_images(workload), []))


def _list_images(workload: Workload) -> list[str]:
    return [container.image for container in workload.all_containers]


def _recognise(images: list[str], charts: list[str]) -> list[Forwarder]:
    in_images = [forwarder for image in images for forwarder in _recognise_image(image)]
    if not (in_images or charts):
        return []
    return [each for each in FORWARDERS if each in in_images or any(chart in each.charts for chart in charts)]


@lru_cache(maxsize=16_384)
def _recognise_image(image: str) -> tuple[Forwarder, ...]:
    return tuple(forwarder for forwarder in FORWARDERS if forwarder.is_in(image))
