"""What IP addresses and host names tell."""

import re
from collections.abc import Iterable
from ipaddress import IPv4Network, collapse_addresses, ip_address, ip_network

from kubefolio.facts.exposure import Backend, Clients, Zone
from kubefolio.integrations.shared.decode import Text

PRIVATE_RANGES = """
10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10 169.254.0.0/16 127.0.0.0/8 fc00::/7 fe80::/10 ::1/128
"""
PRIVATE = tuple(map(ip_network, PRIVATE_RANGES.split()))
_TAILNET = (ip_network("100.64.0.0/10"), ip_network("fd7a:115c:a1e0::/48"))
HOSTS: tuple[tuple[re.Pattern[str], Zone], ...] = (
    (re.compile(r".*\.svc(\.[\w.-]+)?|.*\.cluster\.local"), "inside"),
    (re.compile(r"internal-.*\.elb\.amazonaws\.com(\.cn)?|.*\.ts\.net"), "network"),
    (re.compile(r".*\.[a-z]+-[a-z0-9-]+\.elb\.amazonaws\.com(\.cn)?"), "internet"),
    (re.compile(r".*\.(cfargotunnel\.com|ngrok\.(app|dev|io)|ngrok-free\.(app|dev))"), "internet"),
)
"""Names of clusters, clouds and tunnels. Network load balancers of AWS don't tell; annotations do."""
SCHEMES: dict[str, Zone] = {"internal": "network", "internet-facing": "internet"}
LOCAL_DOMAINS = (".local", ".localdomain", ".localhost", ".lan", ".internal", ".home", ".corp", ".home.arpa")
"""Public DNS has no names in these."""
_SERVICE = re.compile(r"(?P<service>[a-z][a-z0-9-]*)(\.(?P<namespace>[a-z0-9-]+)(\.svc(\.[\w.-]*)?)?)?")


def zone_of(address: str, scheme: str = "") -> Zone:
    """Return who can reach an IP address or the host name of a load balancer."""
    try:
        ip = ip_address(address)
    except ValueError:
        return _zone_of_host(address, scheme)
    if ip.is_unspecified:  # kube-vip then asks DHCP
        return SCHEMES.get(scheme, "unknown")
    is_private = scheme == "internal" or any(ip in network for network in PRIVATE)
    return "network" if is_private else "internet"


def _zone_of_host(host: str, scheme: str) -> Zone:
    for pattern, zone in HOSTS:
        if pattern.fullmatch(host):
            return zone
    return SCHEMES.get(scheme, "unknown")


def is_tailnet_address(address: str) -> bool:
    """Return whether an IP address or a host name is of the kind that Tailscale assigns."""
    try:
        return any(ip_address(address) in network for network in _TAILNET)
    except ValueError:
        return address.endswith(".ts.net")


def split_list(*annotations: str | None) -> tuple[Text, ...]:
    """Return the items of annotations that are lists with commas."""
    items = ",".join(filter(None, annotations)).split(",")
    return tuple(Text(item.strip()) for item in items if item.strip())


def classify_clients(ranges: Iterable[str]) -> Clients:
    """Return whom an allow list admits; an empty one admits everybody."""
    try:
        networks = [ip_network(text.strip(), strict=False) for text in ranges]
    except ValueError:
        return "listed"
    joined = collapse_addresses(network for network in networks if isinstance(network, IPv4Network))
    if not networks or any(network.prefixlen == 0 for network in (*networks, *joined)):
        return "any"
    for network in networks:
        if not any(network[0] in private and network[-1] in private for private in PRIVATE):
            return "listed"
    return "private"


def find_service(host: str, namespace: str) -> Backend | None:
    """Return the Service that a host name means to a pod in a namespace."""
    match = _SERVICE.fullmatch(host)
    if match is None or host == "localhost":
        return None
    return Backend(Text(match["namespace"] or namespace), Text(match["service"]))


def covers(pattern: str, host: str) -> bool:
    """Return whether a host, or a wildcard, is within another. An empty one stands for any host."""
    if pattern.startswith("*"):
        return host.lower().endswith(pattern[1:].lower())
    return not pattern or pattern.lower() == host.lower()


def overlap(first: str, second: str) -> bool:
    """Return whether some host is within both."""
    return covers(first, second) or covers(second, first)


def is_placeholder(text: str) -> bool:
    """Return whether a text from Git still has a variable in it."""
    return any(sign in text for sign in "${<")
