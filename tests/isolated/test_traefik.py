"""Who can reach an application: a request to real Traefik decides.

Routers and tunnels are played by the address that a request comes from, and the ports that it's sent to.
"""

import re
from collections import Counter
from contextlib import ExitStack, suppress
from datetime import UTC, datetime
from itertools import product
from typing import NamedTuple

import pytest
import yaml
from msgspec.structs import replace
from urllib3.exceptions import HTTPError

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.proxies import Cloudflared, Traefik
from kubefolio.integrations.cloudflare_tunnel import parse_rules
from kubefolio.model.applications import applications
from kubefolio.model.reach.dead_ends import DEAD_ENDS
from kubefolio.model.reach.upstreams import BEHIND_PRIVATE_PROXY, UNREAD_UPSTREAMS
from kubefolio.model.zones import state_exposure
from kubefolio.sources import kubernetes
from tests.editions import answered
from tests.isolated.traefik_setups import AUTH_ADDRESS, FILE, NAMES, PORTS, Door, Setup, build_applications
from tests.model.reach import TUNNEL
from tests.real.servers.etcd import removing_new_objects
from tests.real.servers.network import INTERNET, PRIVATE, add_host, playing_pods
from tests.real.servers.process import wait_until
from tests.real.servers.traefik import running_traefik

TUNNEL_POD = "10.244.250.8"


class Request(NamedTuple):
    """A request for an application."""

    name: str
    door: Door
    source: str
    tls: bool


@pytest.fixture(scope="module")
def pods(cluster):
    """Return the address of each application's pod."""
    cluster.apply(list(build_applications()))
    addresses = {name: cluster.wait_for_pod(name, name)["status"]["podIP"] for name in NAMES}
    for name, address in addresses.items():
        add_host(f"{name}.{name}.svc.cluster.local", address)
    return addresses


def has_loaded(traefik, arguments):
    """Return whether every provider has delivered its routes, and Traefik has applied them."""
    wanted = {name.replace("ingress", "") for name in re.findall(r"--providers\.(\w+)", " ".join(arguments))}
    received = re.findall(r'"providerName":"(\w+)".*"Configuration received"', traefik.log.read_text())
    return wanted <= set(received) and traefik.is_idle()


def send(requests, setup, traefiks, pods):
    """Return the requests that arrive at their application's pod."""
    arrived = set()
    for request in requests:
        name, door, source, tls = request
        with suppress(HTTPError):  # a TCP allow list closes the connection
            _, port = PORTS[door.entry_point]
            answer = traefiks[door.namespace].get(port, setup.hosts[name], f"/{name}", source=source, tls=tls)
            if answer.data.decode() == pods[name]:
                arrived.add(request)
    return arrived


def observe(cluster, setup, pods, folder):
    """Return the facts, the requests that arrive, and those that do without signing in."""
    with removing_new_objects(cluster.server), ExitStack() as stack:
        cluster.apply(setup.objects)
        for door in setup.doors:
            if door.address:
                cluster.assign_address(door.namespace, door.service, door.address)
        traefiks = {name: stack.enter_context(running_traefik(cluster, name, folder)) for name in setup.instances}
        wait_until(
            lambda: all(has_loaded(traefiks[name], setup.arguments[name]) for name in traefiks),
            "Traefik has its routes",
        )
        statuses = {}
        stack.enter_context(playing_pods([80], lambda address: statuses.get(address, 200)))
        requests = list(map(Request._make, product(NAMES, setup.doors, [PRIVATE], (False, True))))
        before = None
        while (arrived := send(requests, setup, traefiks, pods)) != before:
            before = arrived
        for source in (INTERNET, TUNNEL_POD):  # no allow list shuts out the private network
            arrived |= send([request._replace(source=source) for request in before], setup, traefiks, pods)
        statuses[AUTH_ADDRESS] = 401
        anonymous = send(arrived, setup, traefiks, pods)
        settings = kubernetes.KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig))
        return FactSet(**kubernetes.read(settings, datetime.now(UTC), lambda _: None)), arrived, anonymous


def add_tunnel(facts, rules=None):
    (workload,) = read_objects([TUNNEL]).deployments.value
    deployments = (*facts.deployments.value, replace(workload, proxy=Cloudflared(rules=rules)))
    return replace(facts, deployments=replace(facts.deployments, value=deployments))


def list_owners(setup, facts, arrived):
    """Yield what an owner may have in front of Traefik: its name, the facts, and the requests that it lets in."""
    yield "addresses alone", answered(facts), set()

    door = setup.random.choice(setup.doors)
    beside = [other for other in setup.doors if other.namespace == door.namespace]
    names = {
        f"entrypoint/{door.entry_point}": [other for other in setup.doors if other.entry_point == door.entry_point],
        f"service/{door.namespace}/{door.service}": [other for other in beside if other.service == door.service],
    }
    if "kubernetesgateway" in str(setup.arguments[door.namespace]) and len(setup.instances) == 1:
        names["gateway/main"] = [other for other in beside if other.entry_point != "websecure"]
        names[f"class/{door.namespace}"] = beside
    entry = setup.random.choice(list(names))
    stated = state_exposure(facts, StatedExposure((entry,)))
    at_entry = {request for request in arrived if request.door in names[entry]}
    yield f"forwarded port: {entry}", stated, {request for request in at_entry if request.source == INTERNET}
    yield (
        f"hidden tunnel: {entry}",
        add_tunnel(stated),
        {request for request in at_entry if request.source == TUNNEL_POD},
    )

    in_domain = {request for request in arrived if request.source == TUNNEL_POD and ".com" in setup.hosts[request.name]}
    yield "stated hosts", add_tunnel(state_exposure(facts, StatedExposure(("*.example.com",)))), in_domain

    tls = door.entry_point == "websecure"
    origin = f"{'https' if tls else 'http'}://{door.service}.{door.namespace}:{PORTS[door.entry_point][0]}"
    rules = parse_rules({"ingress": [{"hostname": "*.example.com", "service": origin}]}, "tunnel")
    yield (
        f"tunnel's rules: {origin}",
        add_tunnel(answered(facts), rules),
        {request for request in in_domain if (request.door, request.tls) == (door, tls)},
    )


def find_zone(requests, let_in):
    if requests & let_in or any(
        door.address.startswith("203.") and source == INTERNET for _, door, source, _ in requests
    ):
        return "internet"
    return "network" if any(door.address and source == PRIVATE for _, door, source, _ in requests) else "inside"


@pytest.mark.parametrize(
    "seeds",
    # Two with a file provider, and two without.
    [(0, 1, 6, 9), pytest.param(range(100, 150), marks=[pytest.mark.nightly, pytest.mark.timeout(3600)])],
    ids=["40", "500"],
)
def test_no_verdict_is_false_and_nine_of_ten_are_known(cluster, pods, seeds, tmp_path):
    file = tmp_path / "dynamic.yml"
    file.write_text(yaml.safe_dump(FILE))
    zones = Counter()
    false = []
    for seed in seeds:
        setup = Setup(seed, file)
        facts, arrived, anonymous = observe(cluster, setup, pods, tmp_path)
        false += compare(setup, facts, arrived, anonymous, zones)
        false += compare_without_arguments(setup, facts, arrived)
    assert not false, "\n".join(false)
    assert zones["unknown"] <= zones.total() / 10, zones
    assert all(zones[zone] for zone in ("internet", "network", "inside")), zones


def is_rightly_dead(application, arrived):
    """Return whether we report a dead end, which keeps its route's zone, and indeed no request arrived."""
    is_dead = any(way.reason in DEAD_ENDS for way in application.ways)
    return is_dead and all(request.name != application.name for request in arrived)


def compare(setup, facts, arrived, anonymous, zones):
    """Yield the false verdicts, and count all in `zones`."""
    for owner, stated, let_in in list_owners(setup, facts, arrived):
        by_name = {application.name: application for application in applications(stated)}
        for name in NAMES:
            expected = find_zone({request for request in arrived if request.name == name}, let_in)
            zone = by_name[name].zone
            reason = getattr(by_name[name].exposure, "reason", None)
            is_for_owner = reason in (UNREAD_UPSTREAMS, BEHIND_PRIVATE_PROXY)  # what the file provider leads to
            zones["for the owner to settle" if is_for_owner else zone] += 1
            if zone not in (expected, "unknown") and not is_rightly_dead(by_name[name], arrived):
                yield f"{setup.instances[0]} {name}, {owner}: {zone}, but Traefik says {expected}"
    for application in applications(facts):
        own = {request for request in arrived if request.name == application.name}
        asks = all(way.sign_in for way in application.ways if way.through)
        if own and asks != own.isdisjoint(anonymous):
            yield f"{setup.instances[0]} {application.name}: sign-in is {asks}, but not in Traefik"


def compare_without_arguments(setup, facts, arrived):
    """Yield the verdicts that are wrong about the internet if the same configuration is in a file."""
    deployments = tuple(replace(entry, proxy=entry.proxy and Traefik()) for entry in facts.deployments.value)
    unread = replace(facts, deployments=replace(facts.deployments, value=deployments))
    for owner, stated, let_in in list_owners(setup, unread, arrived):
        for application in applications(stated):
            expected = find_zone({request for request in arrived if request.name == application.name}, let_in)
            is_wrong = application.zone != "unknown" and (application.zone == "internet") != (expected == "internet")
            if is_wrong and application.name in NAMES and not is_rightly_dead(application, arrived):
                yield f"{setup.instances[0]} {application.name}, in a file, {owner}: {application.zone}, not {expected}"
