"""Read `zensical.toml`, which has the options of `mkdocs.yml` below `[project]`."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from kubefolio.support.errors import SettingsError
from kubefolio.support.text import read_text

ZENSICAL_FILE = "zensical.toml"


def read_project(file: Path) -> dict[str, Any]:
    """Return the options of the site in a `zensical.toml`."""
    try:
        document = tomllib.loads(read_text(file))
    except tomllib.TOMLDecodeError as error:
        raise SettingsError(f"{file}: not valid TOML: {error}") from error
    project = document.get("project", document)
    if not isinstance(project, dict):
        raise SettingsError(f"{file}: write the site's options below [project]")
    return project


def compose_options(file: Path, plugin: str, options: Mapping[str, Any]) -> yaml.Node:
    """Return a plugin's options as YAML nodes with their lines in the TOML file, for the same errors as in YAML."""
    lines = read_text(file).splitlines()
    node: yaml.Node = yaml.representer.SafeRepresenter(sort_keys=False).represent_data(dict(options))
    _mark(node, lines, _find_key(plugin, lines, 0))
    return node


def _mark(node: yaml.Node, lines: Sequence[str], line: int) -> None:
    node.start_mark = yaml.Mark(ZENSICAL_FILE, 0, line, 0, None, 0)
    node.end_mark = node.start_mark
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            key_line = _find_key(key.value, lines, line)
            _mark(key, lines, key_line)
            _mark(value, lines, key_line)
    elif isinstance(node, yaml.SequenceNode):
        for item in node.value:
            _mark(item, lines, line)


def _find_key(key: str, lines: Sequence[str], start: int) -> int:
    """Return the first line from `start` on that has a key: no TOML parser tells its position."""
    pattern = re.compile(rf"""[^#]*(?<![\w-]){re.escape(key)}["']?\s*[=.\]]""")
    return next((at for at in range(start, len(lines)) if pattern.match(lines[at])), start)
