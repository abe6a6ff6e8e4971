"""Tunnels and proxies whose rules aren't read. While one runs, nothing is known to be closed."""

from kubefolio.integrations.other_proxies import list_upstreams
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.entrances import describe_forwarder

TUNNELS = (
    describe_forwarder("frp", "frpc", "frpc"),
    describe_forwarder("inlets", "inlets|inlets-pro", "inlets-operator"),
    describe_forwarder("ngrok", "ngrok/ngrok|ngrok-operator", "ngrok-operator"),
    describe_forwarder("Pangolin", "fosrl/newt", "newt"),
    describe_forwarder("playit", "playit-agent"),
    describe_forwarder("rathole", "rathole"),
    describe_forwarder("towonel", "towonel-agent", "towonel-agent", "towonel-operator"),
    describe_forwarder("zrok", "openziti/zrok"),
)
FORWARDERS = (
    *TUNNELS,
    describe_forwarder("Emissary", "emissary", "emissary-ingress"),
    describe_forwarder("Gloo", "solo-io/gloo", "gloo"),
    describe_forwarder("Nginx Proxy Manager", "nginx-proxy-manager"),
)
_NAMES = ", ".join(forwarder.name for forwarder in FORWARDERS)

INTEGRATION = Integration(
    name="Other tunnels and proxies",
    understood=f"kubefolio notices these, but you have to state which applications they expose: {_NAMES}.",
    forwarders=FORWARDERS,
    list_upstreams=list_upstreams,
)
