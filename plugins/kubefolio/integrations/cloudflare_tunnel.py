"""Cloudflare Tunnel: whether one runs, and which Services it leads to."""

import re
from collections.abc import Mapping
from typing import Any

from kubefolio.facts.image import is_image_of
from kubefolio.facts.network import Backend
from kubefolio.facts.proxies import Cloudflared
from kubefolio.facts.routing import TunnelRule
from kubefolio.integrations.shared.addresses import find_service
from kubefolio.integrations.shared.arguments import Program, list_flags, read_variables
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.entrances import Forwarder

IMAGE = "cloudflare/cloudflared"
TUNNEL = re.compile(r"(?:.*/)?cloudflared(?:[:@].*)?")
"""The image of the tunnel, from any registry."""
TARGET = re.compile(r"https?://(?P<service>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc\b")
"""A Service in the configuration of a tunnel."""
DOMAIN = ".cfargotunnel.com"
"""DNS records point to a tunnel by a name in it."""
INGRESS_CLASS = "cloudflare-tunnel"
_ORIGIN = re.compile(r"(?P<scheme>[a-z]+)://(?P<host>[^/]+?)(:(?P<port>[0-9]{1,5}))?(/.*)?")
_OWN_ANSWERS = ("http_status:", "hello_world", "hello-world")
_PORTS = {"http": 80, "https": 443}
_DEFAULT_METRICS_PORT = 20241
"""The first that upstream's image tries."""
_OPEN_ADDRESS = re.compile(r"(?!localhost|127\.|\[::1\]).*:(?P<port>[1-9][0-9]{0,4})")


def read_cloudflared(container: Program) -> Cloudflared | None:
    """Return where a container tells its rules; None if it isn't cloudflared."""
    if not is_image_of(container.image, IMAGE):
        return None
    flags = dict(list_flags(container))
    variables = read_variables(container)
    unnamed = f":{container.probed_port or _DEFAULT_METRICS_PORT}"  # its file may set it, and probes use the same port
    address = _OPEN_ADDRESS.fullmatch(flags.get("metrics") or variables.get("TUNNEL_METRICS") or unnamed)
    number = int(address["port"]) if address else None
    names = (port.name for port in container.ports or () if port.container_port == number)
    return Cloudflared(
        metrics_port=number,
        port_name=Text(next(names, "") or ""),
        has_token=any(name.startswith(("token", "TUNNEL_TOKEN")) for name in (*flags, *variables)),
    )


def find_targets(configuration: str) -> tuple[Backend, ...]:
    """Return the Services that the configuration of a tunnel names."""
    targets = {Backend(Text(match["namespace"]), Text(match["service"])) for match in TARGET.finditer(configuration)}
    return tuple(sorted(targets))


def parse_rules(configuration: Mapping[str, Any], namespace: str) -> tuple[TunnelRule, ...]:
    """Return the rules of cloudflared's configuration, or of its chart's values; none if it's something else."""
    entries = configuration.get("ingress")
    if not isinstance(entries, list):
        return ()
    if not all(isinstance(entry, dict) and isinstance(entry.get("service"), str) for entry in entries):
        return ()
    return tuple(_parse_rule(entry, namespace, _find_host_header(configuration)) for entry in entries)


def _parse_rule(entry: Mapping[str, Any], namespace: str, host_header: str) -> TunnelRule:
    host = Text(str(entry.get("hostname") or "").removesuffix("*"))
    has_path = bool(entry.get("path"))
    if entry["service"].startswith(_OWN_ANSWERS):
        return TunnelRule(host, has_path=has_path)
    origin = _ORIGIN.fullmatch(entry["service"])
    if origin is None:  # a socket, a bastion or a variable
        return TunnelRule(host, address=Text("localhost"), has_path=has_path)
    address = origin["host"].rpartition("@")[2].strip("[]")
    service = find_service(address, namespace)
    return TunnelRule(
        host,
        service=service,
        address=Text("" if service else address),
        port=int(origin["port"]) if origin["port"] else _PORTS.get(origin["scheme"]),
        has_path=has_path,
        host_header=Text(_find_host_header(entry) or host_header),
        tls=origin["scheme"] == "https" if origin["scheme"] in _PORTS else None,
        path=Text(str(entry.get("path") or "")),
    )


def _find_host_header(section: Mapping[str, Any]) -> str:
    request = section.get("originRequest")
    return str(request.get("httpHostHeader") or "") if isinstance(request, dict) else ""


INTEGRATION = Integration(
    name="Cloudflare Tunnel",
    understood=(
        "The tunnel's rules, and the DNS records that point to it. Cloudflare Access and private networks aren't read."
    ),
    forwarders=(
        Forwarder(
            "Cloudflare Tunnel",
            TUNNEL,
            charts=("cloudflared", "cloudflare-tunnel", "cloudflare-tunnel-remote", "cloudflare-operator"),
            has_rules_in_git=True,
            repositories=(IMAGE,),
        ),
    ),
)
