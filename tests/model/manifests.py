"""Facts from manifests, as an API server returns them."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet

WORLDS = Path(__file__).parent / "worlds"
EVERY_MONITOR = {f"{kind}Monitor{part}Selector": {} for kind in ("service", "pod") for part in ("", "Namespace")}
"""The settings of a Prometheus that selects all monitors."""


def read_world(name: str) -> FactSet:
    """Return the facts of a manifest file."""
    return read_objects(yaml.safe_load_all((WORLDS / f"{name}.yaml").read_text("utf-8")))


def thing(version: str, kind: str, place: str, spec: dict[str, Any] | None = None, **parts: Any) -> dict[str, Any]:
    """Return an object at `namespace/name`; keywords beside `status` go into its metadata."""
    namespace, _, name = place.partition("/")
    status = {"status": parts.pop("status")} if "status" in parts else {}
    return {
        "apiVersion": version,
        "kind": kind,
        "metadata": {"namespace": namespace, "name": name, **parts},
        "spec": spec or {},
        **status,
    }


def deployment(place: str, image: str = "example/app:1.0", ready: int = 1, **metadata: Any) -> dict[str, Any]:
    """Return a Deployment of one pod, which is labelled with its name."""
    pod = {"metadata": {"labels": {"app": place.partition("/")[2]}}, "spec": {"containers": [{"image": image}]}}
    return thing("apps/v1", "Deployment", place, {"template": pod}, status={"readyReplicas": ready}, **metadata)


def service(place: str, to: str = "", **spec: Any) -> dict[str, Any]:
    """Return a Service for the pods of a Deployment, by default that of its own name."""
    return thing("v1", "Service", place, {"selector": {"app": to or place.partition("/")[2]}, **spec})


def labels(**standard: str) -> dict[str, str]:
    """Return the labels that Kubernetes recommends."""
    return {f"app.kubernetes.io/{name.replace('_', '-')}": value for name, value in standard.items()}
