"""Add kubefolio to `zensical.toml`, and keep its comments and layout."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from typing import Any

import tomlkit
from tomlkit.items import AoT, Array, InlineTable

from kubefolio.config.mkdocs_yml import GUARD, PLUGIN
from kubefolio.config.zensical_toml import ZENSICAL_FILE
from kubefolio.support.errors import SettingsError

GUARDING_MACROS = {"modules": [GUARD], "render_by_default": False}
"""Options with which the macros plugin loads the guard, and changes no page."""


def add_kubefolio(text: str, options: Mapping[str, Any], section: Mapping[str, list[str]]) -> str:
    """Return the text with our options, and with a section at the end of the menu unless that's empty."""
    document = tomlkit.parse(text)
    if section:
        _append(document.get("project", document)["nav"], section)
    return _add_entry(document, "plugins", PLUGIN, options, "# Its options are in mkdocs.yml.\n")


def add_guard(text: str, *, in_macros: bool) -> str:
    """Return the text with the guard: as a module of the macros plugin, or else as a Markdown extension."""
    document = tomlkit.parse(text)
    if not in_macros:
        return _add_entry(document, "markdown_extensions", GUARD, {})
    plugins = document.get("project", document).get("plugins", {})
    for index, entry in enumerate(plugins if isinstance(plugins, list) else [plugins]):
        if entry == "macros":
            plugins[index] = _inline({"macros": {"modules": [GUARD]}})
            return tomlkit.dumps(document)
        if isinstance(entry, dict) and "macros" in entry:
            entry["macros"].setdefault("modules", tomlkit.array()).append(GUARD)
            return tomlkit.dumps(document)
    return _add_entry(document, "plugins", "macros", GUARDING_MACROS)


def _add_entry(
    document: tomlkit.TOMLDocument, key: str, name: str, options: Mapping[str, Any], remark: str = ""
) -> str:
    """Return the document's text with one more plugin or extension. `remark` stands in a table without options."""
    entries = document.get("project", document).get(key)
    table = ""
    if isinstance(entries, Array | AoT):
        _append(entries, {name: options})
    elif isinstance(entries, InlineTable):
        entries[name] = _inline(options)
    else:
        parent = f"project.{key}" if "project" in document else key
        lines = tomlkit.dumps({option: _inline(value) for option, value in options.items()})
        table = f"\n[{parent}.{tomlkit.key(name)}]\n" + (lines or remark)
    changed = tomlkit.dumps(document) + table
    try:
        tomllib.loads(changed)
    except tomllib.TOMLDecodeError as error:
        problem = "can't be extended, so nothing was changed. Write the site's options below [project]"
        raise SettingsError(f"{ZENSICAL_FILE}: {problem}") from error
    return changed


def _append(entries: Array | AoT, entry: Mapping[str, Any]) -> None:
    entries.append(dict(entry) if isinstance(entries, AoT) else _inline(entry))


def _inline(value: Any) -> Any:  # noqa: ANN401  # any option
    """Return a value with its tables in braces, and its lists with one item on a line."""
    if isinstance(value, list) and len(value) > 1:
        array = tomlkit.array()
        for item in value:
            array.add_line(item)
        array.add_line(indent="  ")
        return array
    if not isinstance(value, Mapping):
        return value
    table = tomlkit.inline_table()
    table.update({key: _inline(item) for key, item in value.items()})
    return table
