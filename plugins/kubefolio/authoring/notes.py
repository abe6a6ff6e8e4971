"""Notes: the owner's pages that stand at the top of a generated page."""

from collections.abc import Collection, Iterable
from typing import Any

from kubefolio.authoring.application_names import ApplicationNames
from kubefolio.authoring.page_addresses import Moved
from kubefolio.authoring.page_files import name_original
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.links import APPLICATIONS, ARCHITECTURE, NOTES, Places
from kubefolio.rendering.markdown_extension import folder_of
from kubefolio.support.problems import Place, Problem


class Notes:
    """The notes of a site: `apps/NAME.md` and `architecture.md`, below its prefix."""

    def __init__(
        self, written: Iterable[str], made: Collection[str], names: ApplicationNames, places: Places, moved: Moved
    ) -> None:
        """Find the notes among the `written` pages, and which of the generated (`made`) pages shows each."""
        self.by_page: dict[str, str] = {}
        """The path of its note, by the path of a generated page."""
        self.paths = set[str]()
        """All notes, also those that no page shows."""
        self.mistakes: list[Problem] = []
        """A problem for each note that is named after no application."""
        self.has_shared_name = False
        """Whether a note's name means both a published and an unpublished application."""
        for path in sorted(written):
            page = f"{name_original(path).removesuffix('.md')}/index.md"
            is_architecture = f"/{page}".endswith(f"/{ARCHITECTURE}index.md") and APPLICATIONS not in page
            if page in made and is_architecture:
                self.by_page[page] = path
                if not places.index:  # else `architecture.html` is a page of its own too
                    self.paths.add(path)
            elif folder_of(path) == f"{places.folder}{NOTES}" and not page.endswith("/index/index.md"):
                self.paths.add(path)
                self._attach(path, names, places, moved)
            elif path.startswith(f"{places.folder}{NOTES}"):
                self._attach_by_place(path, names, places)
        self.by_page = {page: path for page, path in self.by_page.items() if page in made}

    def _attach(self, path: str, names: ApplicationNames, places: Places, moved: Moved) -> None:
        """Assign the note at a path to the pages of the application that it's named after, or record a wrong name.

        If the application was regrouped, its successors get the note. Of several notes for one page, the one with the
        page's own name wins, and otherwise the first.
        """
        name = name_note(path)
        if not names.find_all(name):  # it may be a translation, like `wiki.es.md`
            name = name_note(name_original(path))
        pages = [page.path for page in names.find_for_note(name)]
        pages += moved.get(f"{places.folder}{APPLICATIONS}{names.refer(name)}/index.md", ())
        own_name = names.refer(name_note(path)).rpartition("/")[2]
        for page in pages:
            if page not in self.by_page or page.endswith(f"/{own_name}/index.md"):
                self.by_page[page] = path
        self.has_shared_name |= names.needs_key(name)
        if not pages and (problem := names.judge(name)):
            self.mistakes.append(problem.at(Place(f"docs/{names.mask_path(path)}")))

    def _attach_by_place(self, path: str, names: ApplicationNames, places: Places) -> None:
        """Assign `apps/NAMESPACE/NAME.md` to its application's page, unless that has a note already.

        The file stays a page of its own too. An application with an alias doesn't get it, since the address of that
        page would reveal the real name.
        """
        written = name_original(path).removeprefix(f"{places.folder}{NOTES}").removesuffix(".md")
        for page in names.find_for_note(written) if if_public(names.refer(written)) else ():
            self.by_page.setdefault(page.path, path)

    def find_page(self, path: str) -> str | None:
        """Return the page that shows a note; None if none does."""
        return next((page for page, note in self.by_page.items() if note == path), None)

    def replace_in_nav(self, entry: object) -> Any:  # noqa: ANN401  # as YAML gives it
        """Return a navigation in which each note's entry leads to the page that shows the note."""
        if isinstance(entry, list):
            return list(map(self.replace_in_nav, entry))
        if isinstance(entry, dict):
            return {title: self.replace_in_nav(item) for title, item in entry.items()}
        return (self.find_page(str(entry)) or entry) if entry in self.paths else entry


def name_note(path: str) -> str:
    """Return the application that a file is named after: `wiki` for `apps/wiki.md` or `apps/wiki/index.md`."""
    return path.removesuffix("/index.md").removesuffix(".md").rpartition("/")[2]
