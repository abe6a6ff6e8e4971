"""The manifests of the chart in `deploy/`, as Helm renders them."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

import yaml

from tests.real.servers import helm

DEPLOY = Path(__file__).parents[2] / "deploy"
CHART = DEPLOY / "chart"
NAME = "portfolio"
"""Name of the release and its namespace."""

type Manifest = dict[str, Any]

IMAGE = {"repository": "ghcr.io/example/portfolio", "tag": f"1@sha256:{'0123456789abcdef' * 4}"}
START: Manifest = yaml.safe_load((DEPLOY / "values.yaml").read_text()) | {"image": IMAGE}
"""The default values, with an image tag from CI."""
EXAMPLE = yaml.safe_load((DEPLOY / "values.yaml").read_text().replace("# p", "p")) | {"image": IMAGE}
"""The same with Prometheus."""
COLLECTOR = {
    "mode": "collector",
    "image": IMAGE,
    "gitops": "https://github.com/example/infra",
    "collector": {
        "cluster": "edge",
        "repository": "https://git.example.net/me/snapshots",
        "public": {"software": "publish"},
    },
}
CILIUM = {"networkPolicy": {"cilium": True}}
INGRESS = {
    "gateway": {"enabled": False},
    "ingress": {"enabled": True, "className": "nginx"},
    "networkPolicy": {"from": ["ingress-nginx", "monitoring"]},
}
HOMELAB = {
    "gateway": {"enabled": False},
    "ingressRoute": {"enabled": True, "entryPoints": ["websecure"], "tls": True},
    "istio": {"ambient": True, "permissive": True},
    "persistence": {"enabled": True},
}
PRIVATE = {"edition": "private", "host": "", "gateway": {"enabled": False}}
VARIANTS: dict[str, Manifest] = {
    "start": START,
    "live": EXAMPLE,
    "live with cilium": {**EXAMPLE, **CILIUM},
    "live with traefik, istio and a volume": {**EXAMPLE, **HOMELAB},
    "image": {**EXAMPLE, "mode": "image"},
    "image with an ingress": {**EXAMPLE, **INGRESS, "mode": "image"},
    "collector": COLLECTOR,
    "collector of a site": {**COLLECTOR, "collector": {**COLLECTOR["collector"], "public": {}, "site": "docs"}},
    "collector with a data repository": {
        **COLLECTOR,
        "git": {"repository": "https://github.com/example/site"},
        "collector": {**COLLECTOR["collector"], "public": {}, "site": "docs"},
    },
    "collector with cilium": {**COLLECTOR, **CILIUM},
}
"""Name → the owner's values."""


def render(name: str, *flags: str, **values: object) -> list[Manifest]:
    """Return the manifests of a variant, with additional values and flags for Helm."""
    text = helm.template(CHART, {**VARIANTS[name], **values}, *flags, name=NAME, namespace=NAME)
    return [manifest for manifest in yaml.load_all(text, yaml.CSafeLoader) if manifest]


def workloads_of(manifests: list[Manifest]) -> list[Manifest]:
    """Return the workloads."""
    return [one for one in manifests if one["kind"] in ("Deployment", "CronJob")]


def template_of(workload: Manifest) -> Manifest:
    """Return the template of a workload's pods."""
    spec: Manifest = workload["spec"]
    template: Manifest = (spec["jobTemplate"]["spec"] if workload["kind"] == "CronJob" else spec)["template"]
    return template


def pod_of(workload: Manifest) -> Manifest:
    """Return the specification of a workload's pods."""
    pod: Manifest = template_of(workload)["spec"]
    return pod


def containers_of(workload: Manifest) -> list[Manifest]:
    """Return the containers of a workload's pods, including init containers."""
    pod = pod_of(workload)
    return [*pod.get("initContainers", []), *pod["containers"]]


if __name__ == "__main__":  # for tools/lint-deploy
    for number, variant in enumerate(VARIANTS):
        Path(sys.argv[1], f"{number}.yaml").write_text(yaml.safe_dump_all(render(variant)))
