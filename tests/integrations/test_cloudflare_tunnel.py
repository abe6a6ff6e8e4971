"""Where cloudflared tells its rules."""

import pytest

from benchmarks.facts import read_objects
from tests.model.manifests import deployment


@pytest.mark.parametrize(
    ("container", "port"),
    [
        ({}, 20241),
        ({"args": ["tunnel", "--metrics", "0.0.0.0:2000", "run"]}, 2000),
        ({"args": ["--metrics=localhost:2000"]}, None),
        ({"env": [{"name": "TUNNEL_METRICS", "value": "[::]:8080"}]}, 8080),
        ({"livenessProbe": {"httpGet": {"port": 2000}}}, 2000),
        ({"readinessProbe": {"httpGet": {"port": "http"}}, "ports": [{"name": "http", "containerPort": 9000}]}, 9000),
    ],
)
def test_the_metrics_port_is_found(container, port):
    manifest = deployment("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.1")
    manifest["spec"]["template"]["spec"]["containers"][0].update(container)
    (workload,) = read_objects([manifest]).deployments.known
    assert workload.proxy.metrics_port == port
