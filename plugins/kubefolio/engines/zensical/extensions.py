"""The plugins and Markdown extensions of a Zensical project: the owner's, and what they need of the owner's folder."""

from __future__ import annotations

import importlib
import shutil
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from kubefolio.authoring.menus import prune_menu
from kubefolio.config.mkdocs_yml import GUARD, PLUGIN
from kubefolio.config.python_tags import PythonName
from kubefolio.engines.zensical import callbacks
from kubefolio.engines.zensical.menu import list_menu_plugins
from kubefolio.engines.zensical.workspace import GIT_PLUGINS, INCLUDES
from kubefolio.engines.zensical.writing import LanguageSite
from kubefolio.pipeline.inputs import WatchedFiles, list_macro_files
from kubefolio.rendering.macros.anchors import Anchors
from kubefolio.rendering.macros.jinja_extension import FactsExtension
from kubefolio.rendering.macros.pasted_code import PastedCode

_MACROS = "zensical.extensions.macros"
_PACKAGES = ("pymdownx", "pymdownx.blocks", "zensical", "zensical.extensions")
"""In TOML, the dots of these names make tables."""

Entry = dict[str, dict[str, Any]]
"""The name of a plugin or an extension, with its options."""


def prepare_plugins(language: LanguageSite, folder: Path) -> list[Entry]:
    """Return the owner's plugins without ours, and with our macros and menu."""
    plugins = []
    for name, options in _walk(language.config.get("plugins")):
        if name == "macros":
            options.update(_prepare_macros(options, language, folder))
        if name == "redirects":
            options["redirect_maps"] = prune_menu(options.get("redirect_maps") or {}, language.build.left_out.withheld)
        if name in GIT_PLUGINS:
            generated = [file.path for file in language.build.made if file.path.endswith(".md")]
            options["exclude"] = [*options.get("exclude", ()), *generated]
        if not name.startswith(PLUGIN):
            plugins.append({name: options})
    return [*plugins, *list_menu_plugins(language)]


def prepare_extensions(language: LanguageSite, folder: Path) -> list[Entry]:
    """Return the owner's Markdown extensions, or else Zensical's defaults, and ours."""
    defaults = importlib.import_module("zensical.config").DEFAULT_MARKDOWN_EXTENSIONS
    extensions = []
    listed = language.config.get("markdown_extensions", defaults)
    for name, options in _walk(defaults if list(listed or ()) == [GUARD] else listed):
        if name == _MACROS:
            options.update(_prepare_macros(options, language, folder))
        extensions.append({name: {key: _name_function(value) for key, value in options.items()}})
    return [*extensions, {callbacks.__name__: {}}]


def _walk(listed: object, package: str = "") -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each name in a list or a mapping, with a copy of its options. A plugin may be there twice."""
    entries = listed if isinstance(listed, list) else [listed or {}]
    for entry in entries:
        named = entry if isinstance(entry, dict) else {entry: None}
        for key, options in named.items():
            name = f"{package}{key}"
            if name in _PACKAGES:
                yield from _walk(options, f"{name}.")
            else:
                yield name, dict(options) if isinstance(options, dict) else {}


def _name_function(value: Any) -> Any:  # noqa: ANN401  # any option
    return PythonName(f"{value.__module__}.{value.__name__}") if callable(value) else value


def _prepare_macros(options: Mapping[str, Any], language: LanguageSite, folder: Path) -> dict[str, Any]:
    """Copy the files of the owner's macros, which must be inside the project; return the options that we change."""
    own_includes = options.get("include_dir")
    # A copy that never changes, since Zensical restarts when it does.
    includes = language.folder / own_includes if own_includes else language.docs
    shutil.copytree(includes, folder / INCLUDES, dirs_exist_ok=True)
    for path in list_macro_files(options):
        _copy(language.folder / path, folder / path, folder)
    modules = [*options.get("modules", ()), callbacks.__name__]
    ours = (FactsExtension.identifier, Anchors.identifier, PastedCode.identifier)
    extensions = [*options.get("j2_extensions", ()), *ours]
    return {"modules": modules, "j2_extensions": extensions, "include_dir": INCLUDES, "on_error_fail": False}


def watch_macros(language: LanguageSite) -> WatchedFiles:
    """Watch the files of the owner's macros, of which Zensical only has copies."""
    watched = WatchedFiles()
    for name, options in (*_walk(language.config.get("plugins")), *_walk(language.config.get("markdown_extensions"))):
        if name in ("macros", _MACROS):
            watched.add_macros(language.folder, language.docs, options)
    return watched


def _copy(source: Path, target: Path, workspace: Path) -> None:
    if target.exists() or not target.resolve().is_relative_to(workspace):
        return
    if source.is_dir():
        shutil.copytree(source, target)
    elif source.is_file():
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, target)
