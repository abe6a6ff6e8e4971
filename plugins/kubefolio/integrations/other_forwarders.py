"""Tunnels and proxies whose rules aren't read. While one runs, nothing is known to be closed."""

import re

from kubefolio.integrations._shared.base import Integration
from kubefolio.integrations._shared.entrances import Forwarder


def _forwarder(name: str, repository: str, *charts: str) -> Forwarder:
    return Forwarder(
        name, re.compile(rf"(.*/)?({repository})([:@].*)?"), charts, repositories=tuple(repository.split("|"))
    )


TUNNELS = (
    _forwarder("frp", "frpc", "frpc"),
    _forwarder("inlets", "inlets|inlets-pro", "inlets-operator"),
    _forwarder("ngrok", "ngrok/ngrok|ngrok-operator", "ngrok-operator"),
    _forwarder("Pangolin", "fosrl/newt", "newt"),
    _forwarder("playit", "playit-agent"),
    _forwarder("rathole", "rathole"),
    _forwarder("towonel", "towonel-agent", "towonel-agent", "towonel-operator"),
    _forwarder("zrok", "openziti/zrok"),
)
FORWARDERS = (
    *TUNNELS,
    _forwarder("APISIX", "apache/apisix", "apisix"),
    _forwarder("Contour", "contour", "contour"),
    _forwarder("Emissary", "emissary", "emissary-ingress"),
    _forwarder("Gloo", "solo-io/gloo", "gloo"),
    _forwarder("Nginx Proxy Manager", "nginx-proxy-manager"),
)
_NAMES = ", ".join(forwarder.name for forwarder in FORWARDERS)

INTEGRATION = Integration(
    name="Other tunnels and proxies",
    understood=f"Only that one runs, so that exposure isn't known until you state it: {_NAMES}.",
    forwarders=FORWARDERS,
)
