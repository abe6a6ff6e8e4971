"""Add kubefolio to a site that exists: two plugins, the guard, and a section in the menu."""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import yaml

from kubefolio.authoring.menus import walk_nav
from kubefolio.cli.setup.writers.join import toml_file, yaml_file
from kubefolio.cli.setup.writers.join.setting import set_in_yaml
from kubefolio.config.mistakes import refuse_unknown_plugins
from kubefolio.config.mkdocs_yml import (
    GUARD,
    PLUGIN,
    list_config_files,
    list_plugins,
    read_config_file,
    read_language,
)
from kubefolio.engines.menu import name_section
from kubefolio.rendering.components.links import ENVIRONMENTS
from kubefolio.rendering.pages import MENU
from kubefolio.support import bounded_yaml
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import package_path, write_together
from kubefolio.support.frozen import frozen
from kubefolio.support.yaml_nodes import child

_MENU = tuple(address for address in MENU if address != ENVIRONMENTS)
"""The pages that every cluster has."""
_PREFIXES = ("cluster", "live", "live-cluster", PLUGIN)
"""Folders for the generated pages; the first one that the site doesn't have is taken."""


@frozen
class Edit:
    """A change of one of the owner's files."""

    file: Path
    before: str
    after: str

    @classmethod
    def keeping_form(cls, file: Path, text: str) -> Edit:
        """Return the edit that saves a text as the owner's editor saved the file."""
        before = file.read_bytes().decode(errors="replace") if file.exists() else ""
        if "\r\n" in before:
            text = text.replace("\n", "\r\n")
        if before.startswith("\N{BYTE ORDER MARK}"):
            text = f"\N{BYTE ORDER MARK}{text}"
        return cls(file, before, text)

    def list_changed_lines(self) -> list[str]:
        """Return the new lines with `+`, and those that they replace with `-`."""
        lines = difflib.ndiff(self.before.splitlines(), self.after.splitlines())
        return [line.rstrip() for line in lines if line.startswith(("+", "-"))]

    def save(self) -> None:
        """Replace the file, and keep its permissions and any link to it."""
        save_edits([self])


def save_edits(edits: Iterable[Edit]) -> None:
    """Save all of these edits, or none."""
    write_together({edit.file: edit.after.encode() for edit in edits})


def choose_prefix(folder: Path, config: Mapping[str, Any]) -> str:
    """Return a folder for the generated pages in which the owner has nothing."""
    docs = folder / str(config.get("docs_dir") or "docs")
    taken = {path.name.lower().partition(".")[0] for path in docs.glob("*")}
    for name in _PREFIXES:
        if name not in taken:
            return f"{name}/"
    raise SettingsError(f"{docs} has no free folder for the cluster's pages. Rename {docs / PLUGIN}")


def plan_edits(folder: Path, options: Mapping[str, Any]) -> list[Edit]:
    """Return the changes that add kubefolio with these options to the site in a folder, without saving any."""
    texts: dict[Path, str] = {}
    files = list_config_files(folder)
    if options.get("engine") == "zensical":
        files = files[-1:]  # beside a file of its own, it doesn't read mkdocs.yml
    for file in files:
        refuse_unknown_plugins(file)
        config = read_config_file(file)
        if file.suffix != ".toml" and (language := _find_unstated_language(config, files[-1])):
            config["theme"] = {"language": language}
            holder = yaml_file.find_holder(file, "theme")
            texts[holder] = _state_language(_read_lines(holder), language)
        section = _build_section(config, options["prefix"])
        is_zensical = file.suffix == ".toml" or options.get("engine") == "zensical"
        guards_in_macros = is_zensical and _can_use_macros(config)
        if file.suffix == ".toml":
            own_options = options if file == files[0] else {}  # they're in one place, even with two files
            guarded = toml_file.add_guard(_read_lines(file), in_macros=guards_in_macros)
            texts[file] = toml_file.add_kubefolio(guarded, own_options, section)
            continue
        additions = {"plugins": _list_new_plugins(config, options, guards_in_macros=guards_in_macros)}
        if section:
            additions["nav"] = section
        if guards_in_macros and "macros" in list_plugins(config):
            holder = yaml_file.find_holder(file, "plugins")
            texts[holder] = yaml_file.add_macros_module(texts.get(holder) or _read_lines(holder), GUARD)
        elif file == files[-1] and not guards_in_macros:
            additions["markdown_extensions"] = {GUARD: None}
        for key, entries in additions.items():
            holder = yaml_file.find_holder(file, key)
            texts[holder] = yaml_file.append(texts.get(holder) or _read_lines(holder), key, entries, holder)
    return [Edit.keeping_form(file, text) for file, text in texts.items()]


def _find_unstated_language(config: Mapping[str, Any], other_file: Path) -> str:
    """Return the language of a site's search or of its `zensical.toml`, if nobody told Material, which we ask."""
    theme = config.get("theme")
    options = theme if isinstance(theme, dict) else {"name": theme}
    if options.get("name") != "material" or "language" in options:
        return ""
    searched = (list_plugins(config).get("search") or {}).get("lang")
    language = searched if isinstance(searched, str) else read_language(read_config_file(other_file))
    return language if language != "en" and package_path(f"locale/{language}").is_dir() else ""


def _state_language(text: str, language: str) -> str:
    root = bounded_yaml.compose(text)
    if isinstance(child(root, "theme"), yaml.ScalarNode):
        return set_in_yaml(text, root, ("theme",), {"name": "material", "language": language})
    return set_in_yaml(text, root, ("theme", "language"), language)


def _can_use_macros(config: Mapping[str, Any]) -> bool:
    """Return whether Zensical would follow the options of the macros plugin. Its own extension comes first."""
    options = list_plugins(config).get("macros") or {}
    return "enabled" not in options and "macros" not in str(config.get("markdown_extensions"))


def _list_new_plugins(
    config: Mapping[str, Any], options: Mapping[str, Any], *, guards_in_macros: bool
) -> dict[str, Any]:
    plugins: dict[str, Any] = {}
    if config.get("plugins") is None:
        plugins["search"] = None  # MkDocs' default, which any list replaces
    if guards_in_macros and "macros" not in list_plugins(config):
        plugins["macros"] = toml_file.GUARDING_MACROS
    plugins[PLUGIN] = dict(options)
    return plugins


def _build_section(config: Mapping[str, Any], prefix: str) -> dict[str, list[str]]:
    """Return the cluster's section of the menu, in the site's language; empty if the engine makes the menu."""
    if not config.get("nav"):
        return {}
    taken = (str(section or title) for section, title, _ in walk_nav(config["nav"]))
    return {name_section(read_language(config), taken): [f"{prefix}{address}index.md" for address in _MENU]}


def _read_lines(file: Path) -> str:
    try:
        return file.read_text("utf-8-sig").removesuffix("\n") + "\n"
    except UnicodeDecodeError as error:
        raise SettingsError(f"{file}: isn't UTF-8 text. Save it as UTF-8") from error
