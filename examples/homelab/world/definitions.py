"""The CRDs of the example's software."""

from __future__ import annotations

from pathlib import Path

import yaml

from examples.homelab.world.names import Obj
from tests.real.servers.definitions import build_crd

_PRINTER_COLUMNS = {
    "ClusterPolicy": [
        {"name": "Background", "type": "boolean", "jsonPath": ".spec.background"},
        {"name": "Action", "type": "string", "jsonPath": ".spec.rules[0].validate.failureAction"},
        {"name": "Ready", "type": "string", "jsonPath": '.status.conditions[?(@.type=="Ready")].status'},
        {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"},
    ],
}
"""What `kubectl get` shows of the kind that the demo names under `kinds`."""


def build_definitions() -> list[Obj]:
    """Return a CRD, which accepts any fields, for each kind in `definitions.yaml`."""
    scopes = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text("utf-8"))
    definitions = []
    for scope, api_versions in scopes.items():
        for api_version, kinds in api_versions.items():
            group, version = api_version.split("/")
            definitions += [_build_definition(group, kind, version, scope) for kind in kinds]
    return definitions


def _build_definition(group: str, kind: str, version: str, scope: str) -> Obj:
    definition = build_crd(group, kind, [version], scope=scope)
    if kind in _PRINTER_COLUMNS:
        definition["spec"]["versions"][0]["additionalPrinterColumns"] = _PRINTER_COLUMNS[kind]
    return definition
