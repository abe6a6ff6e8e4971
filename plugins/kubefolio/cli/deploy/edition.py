"""Work out which edition a release will serve, from the values that Argo CD gives to Helm."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from kubefolio.cli.deploy.writers.layout import find_application, find_values, read_if_there
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.options import CONFIG
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import read_config_file
from kubefolio.config.overrides import override
from kubefolio.support.errors import SettingsError


def read_default_edition() -> str:
    """Return the edition that `mkdocs.yml` names. A pod or a pipeline lacks this computer's variables."""
    with override(edition=""):
        return load_settings(CONFIG).edition


def find_edition(values: dict[str, Any]) -> str:
    """Return the edition that a release with these values serves; raise a SettingsError if the chart refuses it."""
    edition = values.get("edition")
    is_live = values.get("mode", "live") == "live"
    if edition not in (None, "", "public", "private"):
        raise SettingsError(f"{find_values()}: edition: write public or private")
    if edition == "private" and not is_live:
        raise SettingsError(f"{find_values()}: only a pod builds the private site. Set mode: live, or edition: public")
    return edition or "public"


def read_effective_values() -> dict[str, Any]:
    """Return the release's values, with those that its Application overrides."""
    values = read_config_file(Path(find_values()))
    try:
        for document in filter(None, yaml.safe_load_all(read_if_there(find_application()))):
            spec = document.get("spec") or {}
            for source in spec.get("sources") or [spec.get("source") or {}]:
                for layer in _list_layers(source):
                    values = _merge(values, layer)
    except (yaml.YAMLError, KeyError, TypeError, AttributeError) as error:
        text = "has no valid Argo CD Application. Correct it, or delete it and run: kubefolio init --deploy argocd"
        raise SettingsError(f"{find_application()}: {text}") from error
    return values


def _list_layers(source: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the values of an Application's source. Later ones win."""
    helm = source.get("helm") or {}
    root = find_repository().root
    for file in helm.get("valueFiles") or ():
        if file.startswith(("/", "$")):
            yield read_config_file(root / file.partition("/")[2])
        else:
            yield read_config_file(root / source.get("path", "") / file)
    yield helm.get("valuesObject") or yaml.safe_load(helm.get("values") or "") or {}
    for parameter in helm.get("parameters") or ():
        text = parameter.get("value", "")
        layer: Any = {"true": True, "false": False}.get(text, text)
        for key in reversed(parameter["name"].split(".")):
            layer = {key: layer}
        yield layer


def _merge(values: dict[str, Any], layer: dict[str, Any]) -> dict[str, Any]:
    merged = values | layer
    for key, value in layer.items():
        if isinstance(value, dict) and isinstance(values.get(key), dict):
            merged[key] = _merge(values[key], value)
    return merged
