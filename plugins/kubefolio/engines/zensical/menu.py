"""The cluster's section in the menu. Without `nav`, Zensical's awesome-nav lets one folder have a menu of its own."""

from __future__ import annotations

from fnmatch import fnmatchcase
from pathlib import Path

from kubefolio.authoring.menus import walk_nav
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.engines.menu import list_menu_pages, list_pages_to_add, name_section
from kubefolio.engines.zensical.writing import LanguageSite, dump_yaml, write_if_changed
from kubefolio.pipeline.build import Build

_PLUGIN = "awesome-nav"
_OTHER_PLUGINS = {"literate-nav", "mkdocs-nav-weight"}
_OUR_FILE = ".kubefolio-nav.yml"
_USUAL_ORDER = {"sort": {"type": "alphabetical", "by": "filename", "sections": "last"}}


def add_section(nav: object, build: Build) -> object:
    """Return the owner's `nav`, with a section for the generated pages if it has none of them."""
    if not (nav and isinstance(nav, list)):
        return nav
    targets = [path for _, _, path in walk_nav(nav)]
    if any(fnmatchcase(build.places.folder, target) for target in targets):  # literate-nav expands it later
        return nav
    pages = list_pages_to_add(build, targets)
    taken = (str(section or title) for section, title, _ in walk_nav(nav))
    return [*nav, {name_section(build.site.language, taken): pages}] if pages else nav


def list_menu_plugins(language: LanguageSite) -> list[dict[str, dict[str, str]]]:
    """Return the plugin to add, if nothing else makes the menu."""
    return [{_PLUGIN: {"filename": _OUR_FILE}}] if _name_menu_file(language) == _OUR_FILE else []


def write_menu(language: LanguageSite, docs: Path) -> None:
    """Write title and pages of the section, unless the owner has."""
    build = language.build
    prefix = build.places.folder
    name = _name_menu_file(language)
    if not name or (language.docs / prefix / name).exists():
        return
    if name == _OUR_FILE:
        write_if_changed(docs / name, dump_yaml(_USUAL_ORDER))
    own_pages = [path for path in language.written if path.startswith(prefix)]
    pages = [path.removeprefix(prefix) for path in (*own_pages, *list_menu_pages(build.made, prefix))]
    neighbours = [path.stem for path in language.docs.iterdir() if path != language.docs / prefix]
    section = {"title": name_section(build.site.language, neighbours), "nav": pages or ["*/index.md"]}
    write_if_changed(docs / prefix / name, dump_yaml(section))


def _name_menu_file(language: LanguageSite) -> str:
    """Return the name of the files that make the menu; empty if it isn't ours to arrange."""
    plugins = list_plugins(language.config)
    if not language.build.places.folder:
        return ""
    if _PLUGIN in plugins:
        return str((plugins[_PLUGIN] or {}).get("filename", ".nav.yml"))
    return "" if language.nav or _OTHER_PLUGINS & plugins.keys() else _OUR_FILE
