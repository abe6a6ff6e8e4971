"""The place of generated pages, projects and incidents in MkDocs' navigation."""

from __future__ import annotations

from pathlib import PurePosixPath

from mkdocs.structure import StructureItem
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Navigation, Section
from mkdocs.structure.pages import Page
from mkdocs.utils import dirname_to_title

from kubefolio.engines.mkdocs.generated import GeneratedPage
from kubefolio.engines.mkdocs.internals import link_pages, place_below
from kubefolio.pipeline.content import Content
from kubefolio.pipeline.menu import list_menu_pages, name_section
from kubefolio.rendering.components.links import APPLICATIONS, ENVIRONMENTS, is_listed_elsewhere


def find_listing(file: File, content: Content) -> str:
    """Return the path of the page that lists this one, which then needs no place in the navigation."""
    if is_listed_elsewhere(file.src_uri, content.places.folder):
        folder = file.src_uri.rsplit("/", 2)[0].removesuffix("/teams")
        return f"{folder}/index.md"
    for folder in (content.profile.projects, content.profile.incidents):
        if folder and file.src_uri.startswith(folder) and file.name != "index":
            return f"{folder}index.md"
    return ""


def arrange(nav: Navigation, files: Files, content: Content) -> None:
    """Make listed pages children of their list, and fit the menu to the pages that this cluster has."""
    for file in files.documentation_pages():
        listing = files.get_file_from_path(find_listing(file, content))
        if file.page and listing and listing is not file and not file.page.parent:
            place_below(file.page, listing.page)
    for page in tuple(nav.pages):
        if isinstance(page, GeneratedPage) and "menu" in str(page.made.meta.get("hide")):
            _remove(nav, page)
    applications = _find_page(files, f"{content.places.folder}{APPLICATIONS}")
    environments = _find_page(files, f"{content.places.folder}{ENVIRONMENTS}")  # only exists if there are several
    if applications and applications.parent and environments and environments not in nav.pages:
        environments.parent = applications.parent
        applications.parent.children.append(environments)


def tidy_section(nav: Navigation, files: Files, content: Content) -> None:
    """In a menu that was made from the folders, replace a section for each of our pages by one for all."""
    folders = [page.parent for page in nav.pages if page.parent and _is_alone_in_folder(page)]
    section = folders[0].parent if folders else None
    if section is None:
        return
    prefix = content.places.folder
    pages = [_find_page(files, path.removesuffix("index.md")) for path in list_menu_pages(content.made, prefix)]
    unplaced = [page for page in pages if page and page.parent in folders]
    others = [item for item in section.children if item not in folders]
    section.children = [*others, *(unplaced or (folder.children[0] for folder in folders))]
    for folder in folders:
        folder.children[0].parent = section
    if _is_named_after(section, PurePosixPath(prefix)):
        titles = (item.title or "" for item in nav.items if item is not section)
        section.title = name_section(content.site.language, titles)
    link_pages(nav)


def _is_alone_in_folder(page: Page) -> bool:
    if not (isinstance(page, GeneratedPage) and page.parent and len(page.parent.children) == 1):
        return False
    return _is_named_after(page.parent, PurePosixPath(page.file.src_uri).parent)


def _is_named_after(section: Section, folder: PurePosixPath) -> bool:
    return section.title in (folder.name, dirname_to_title(folder.name))


def _find_page(files: Files, address: str) -> Page | None:
    file = files.get_file_from_path(f"{address}index.md")
    return file.page if file else None


def _remove(nav: Navigation, page: Page) -> None:
    """Remove a page, with the sections that have nothing else."""
    item: StructureItem = page
    while item.parent and len(item.parent.children) == 1:
        item = item.parent
    siblings = item.parent.children if item.parent else nav.items
    siblings.remove(item)
    nav.pages.remove(page)
