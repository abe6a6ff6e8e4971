"""Turn the owner's answers into options, and show options in the file and the format of their site."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import tomlkit
import yaml

from kubefolio.cli.options import CONFIG
from kubefolio.cli.setup.writers.join import Edit
from kubefolio.cli.terminal.finding import INDENT, ResultLine
from kubefolio.config.environment import apply_overrides, find_source
from kubefolio.config.mkdocs_yml import PLUGIN, find_options, read_options
from kubefolio.config.overrides import read_overrides
from kubefolio.facts.exposure import StatedExposure
from kubefolio.privacy.entry_aliases import list_aliases
from kubefolio.support.yaml_nodes import child, list_pairs

_USUAL_COLUMN = 6
"""Where the options of a plugin begin in MkDocs' manual."""


def locate_sources(folder: Path, about: str) -> dict[str, str]:
    """Return the sources by their kind, with paths from the site's folder, which also work in another clone."""
    sources = {}
    for word in shlex.split(about):
        kind, source = find_source(word, {})
        if kind != "kubernetes" and Path(source).is_absolute():
            with suppress(ValueError):  # on Windows, no path leads to another drive
                source = Path(os.path.relpath(source, folder.resolve())).as_posix()
        sources[kind] = source
    return sources


def list_origins(folder: Path, about: str) -> dict[str, Any]:
    """Return the options `sources` and `snapshot`."""
    apply_overrides({}, {"sources": shlex.split(about)})  # refuses two sources of one kind
    sources: dict[str, Any] = locate_sources(folder, about)
    if dump := sources.pop("dump", None):
        sources["kubernetes"] = {"dump": dump}
    if url := read_overrides().get("prometheus"):
        sources["prometheus"] = url
    snapshot = sources.pop("snapshot", None)
    origins = {"sources": sources, "snapshot": snapshot}
    return {name: value for name, value in origins.items() if value}


def to_option(exposure: StatedExposure) -> dict[str, Any]:
    """Return the owner's answer as the `exposure` option."""
    option: dict[str, Any] = {"internet": list(exposure.internet or ()), "network": list(exposure.network)}
    if exposure.unknown:
        option["unknown"] = list(exposure.unknown)
    if exposure.others != "network":
        option["others"] = exposure.others
    if exposure.key:
        option["key"] = exposure.key
    return option


def explain_aliases(stated: StatedExposure | None, name_by_alias: Mapping[str, str]) -> list[str]:
    """Return a line for each alias in `exposure`, with what it stands for."""
    return [f"{alias} is {name_by_alias[alias]}" for alias in list_aliases(stated) if alias in name_by_alias]


def describe_edit(edit: Edit) -> ResultLine:
    """Return the lines that an edit changes."""
    return ResultLine("change", "\n".join((str(edit.file), *edit.list_changed_lines())))


def place_line(line: str, cluster: str = "") -> str:
    """Return where a line of YAML belongs, for the site or one of its clusters, and below that the line as it's there.

    On the screen, the line has the indentation of the other options, so that it can be copied whole.
    """
    [(key, value)] = yaml.safe_load(line).items()
    file, options = next(find_options(CONFIG), (CONFIG, None))
    written = read_options(CONFIG)
    holder = PLUGIN
    if cluster:
        holder = f"clusters.{cluster}"
        options = child(child(options, "clusters"), cluster)
        written = {str(name): each for name, each in written["clusters"].items()}[cluster]
    where = f"in {file}, in place of your '{key}'" if key in written else f"in {file}"
    if file.suffix == ".toml":
        table = re.escape(f"{PLUGIN}.{holder}" if cluster else PLUGIN)
        header = re.search(rf"\[[\w.]*plugins\.{table}\]", file.read_text("utf-8"))
        place = f"right below {header[0]}" if header else f"into the braces of {holder}"
        return f"{place} {where}:\n{key} = {_format_toml(value)}"
    if isinstance(options, yaml.MappingNode) and options.flow_style:
        if key in written:
            return f"into the braces of {holder} {where}:\n{line}"
        return f"first into the braces of {holder} {where}:\n{line},"
    column = next((name.start_mark.column for name, _ in list_pairs(options)), _USUAL_COLUMN)
    return f"below {holder} {where}:\n{' ' * (column - len(INDENT))}{line}"


def _format_toml(value: dict[str, Any] | list[str]) -> str:
    if isinstance(value, list):
        return tomlkit.item(value).as_string()
    table = tomlkit.inline_table()
    table.update(value)
    return table.as_string()
