"""Set one option in a site's configuration, in YAML or TOML, and keep everything else as it's written."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import tomlkit
import yaml
from tomlkit.items import Array

from kubefolio.cli.setup.writers.join import yaml_file
from kubefolio.support import bounded_yaml
from kubefolio.support.errors import SettingsError
from kubefolio.support.yaml_nodes import child, find_key, line_of


def set_option(file: Path, keys: Sequence[str], value: object) -> str:
    """Return a file's text in which the option at these keys has a value."""
    return set_options(file, {tuple(keys): value})


def set_options(file: Path, values: Mapping[tuple[str, ...], object]) -> str:
    """Return a file's text in which several options, each given by its keys, have these values."""
    text = file.read_text("utf-8-sig").removesuffix("\n") + "\n"
    for keys, value in values.items():
        if file.suffix == ".toml":
            document = tomlkit.parse(text)
            _set_in_toml(document.get("project", document), keys, value)
            text = tomlkit.dumps(document)
        else:
            text = set_in_yaml(text, bounded_yaml.compose(text), keys, value)
    return text


def set_in_yaml(text: str, holder: yaml.Node | None, keys: Sequence[str], value: object) -> str:
    """Return YAML in which the option at these keys, below one of its nodes, has a value."""
    key, *deeper = keys
    if isinstance(holder, yaml.SequenceNode):  # of plugins
        holder = next(entry for entry in holder.value if child(entry, key))
    name = find_key(holder, key)
    old = child(holder, key)
    if name is None or old is None:
        return yaml_file.extend(text, holder, _nest(keys, value))
    if isinstance(value, list) and (old.tag == "!ENV" or (not deeper and text[old.start_mark.index] == "&")):
        problem = f"'{key}' in line {line_of(name)} uses !ENV or an anchor, so your answer wasn't saved"
        raise SettingsError(f"{problem}. Write out its value, or edit it yourself")
    if deeper and isinstance(old, yaml.CollectionNode):
        return set_in_yaml(text, old, deeper, value)
    if isinstance(old, yaml.SequenceNode) and isinstance(value, list):
        return yaml_file.set_list(text, name, old, value)
    if isinstance(old, yaml.SequenceNode):  # `!ENV`, whose last item is the default
        old = old.value[-1]
    before, after = text[: old.start_mark.index], text[old.end_mark.index :]
    space = " " if before.endswith(":") else ""
    return f"{before}{space}{json.dumps(_nest(deeper, value), ensure_ascii=False)}{after}"


def _set_in_toml(holder: Any, keys: Sequence[str], value: object) -> None:  # noqa: ANN401  # any of tomlkit's tables
    key, *deeper = keys
    if isinstance(holder, list):  # of plugins
        holder = next(entry for entry in holder if isinstance(entry, dict) and key in entry)
    if deeper and isinstance(holder.get(key), dict | list):
        _set_in_toml(holder[key], deeper, value)
    elif isinstance(old := holder.get(key), Array) and isinstance(value, list):
        if old == value[: len(old)]:
            old.extend(value[len(old) :])
        elif comments := yaml_file.keep_comments(old.as_string(), 2):
            holder[key] = tomlkit.array(f"[\n{comments}{json.dumps(value).removeprefix('[')}")
        else:
            holder[key] = value
    elif isinstance(nested := _nest(deeper, value), dict):
        holder[key] = tomlkit.inline_table()
        holder[key].update(nested)
    else:
        holder[key] = nested


def _nest(keys: Sequence[str], value: object) -> object:
    return {keys[0]: _nest(keys[1:], value)} if keys else value
