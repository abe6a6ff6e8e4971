"""The cluster's section in the menu. Without `nav`, Zensical's awesome-nav lets one folder have a menu of its own."""

from __future__ import annotations

from fnmatch import fnmatchcase
from pathlib import Path

from kubefolio.authoring.menus import walk_nav
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.engines.zensical.project import Project, dump_yaml, write_if_changed
from kubefolio.pipeline.content import Content
from kubefolio.pipeline.menu import list_menu_pages, list_pages_to_add, name_section

_PLUGIN = "awesome-nav"
_OTHER_PLUGINS = {"literate-nav", "mkdocs-nav-weight"}
_OUR_FILE = ".kubefolio-nav.yml"
_USUAL_ORDER = {"sort": {"type": "alphabetical", "by": "filename", "sections": "last"}}


def add_section(nav: object, content: Content) -> object:
    """Return the owner's `nav`, with a section for the generated pages if it has none of them."""
    if not (nav and isinstance(nav, list)):
        return nav
    targets = [path for _, _, path in walk_nav(nav)]
    if any(fnmatchcase(content.places.folder, target) for target in targets):  # literate-nav expands it later
        return nav
    pages = list_pages_to_add(content, targets)
    taken = (str(section or title) for section, title, _ in walk_nav(nav))
    return [*nav, {name_section(content.site.language, taken): pages}] if pages else nav


def list_menu_plugins(project: Project) -> list[dict[str, dict[str, str]]]:
    """Return the plugin to add, if nothing else makes the menu."""
    return [{_PLUGIN: {"filename": _OUR_FILE}}] if _name_menu_file(project) == _OUR_FILE else []


def write_menu(project: Project, docs: Path) -> None:
    """Write title and pages of the section, unless the owner has."""
    content = project.content
    prefix = content.places.folder
    name = _name_menu_file(project)
    if not name or (project.docs / prefix / name).exists():
        return
    if name == _OUR_FILE:
        write_if_changed(docs / name, dump_yaml(_USUAL_ORDER))
    own_pages = [path for path in project.written if path.startswith(prefix)]
    pages = [path.removeprefix(prefix) for path in (*own_pages, *list_menu_pages(content.made, prefix))]
    neighbours = [path.stem for path in project.docs.iterdir() if path != project.docs / prefix]
    section = {"title": name_section(content.site.language, neighbours), "nav": pages or ["*/index.md"]}
    write_if_changed(docs / prefix / name, dump_yaml(section))


def _name_menu_file(project: Project) -> str:
    """Return the name of the files that make the menu; empty if it isn't ours to arrange."""
    plugins = list_plugins(project.config)
    if not project.content.places.folder:
        return ""
    if _PLUGIN in plugins:
        return str((plugins[_PLUGIN] or {}).get("filename", ".nav.yml"))
    return "" if project.nav or _OTHER_PLUGINS & plugins.keys() else _OUR_FILE
