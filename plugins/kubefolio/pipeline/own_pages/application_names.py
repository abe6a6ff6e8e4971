"""Find the pages of the applications that the owner names, whatever this edition calls them."""

from collections import defaultdict
from collections.abc import Sequence
from difflib import get_close_matches
from functools import cached_property
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.model.applications import Application
from kubefolio.pipeline.edition import Edition
from kubefolio.privacy.aliases import ALIAS, is_hidden
from kubefolio.rendering.components.links import CLUSTERS
from kubefolio.rendering.pages.base import World


class NamedPage(NamedTuple):
    """The page of an application."""

    path: str
    """Below docs/, like `cluster/applications/wiki/index.md`."""
    cluster: str
    application: Application

    @property
    def folder(self) -> str:
        """Return the name of the page's folder, which differs between namesakes."""
        return self.path.split("/")[-2]


class ApplicationNames:
    """Looks up names like `wiki`, `NAMESPACE/wiki`, `CLUSTER/wiki` and `CLUSTER/NAMESPACE/wiki`."""

    def __init__(self, edition: Edition, prefix: str, subject: str) -> None:
        """Take the facts, the `prefix` option, and the name of the cluster that the portfolio is about."""
        self._names = edition.names
        self._worlds = {cluster.name: World(cluster.facts) for cluster in edition.clusters}
        self._prefix = prefix
        self._subject = subject

    @cached_property
    def _pages(self) -> dict[str, list[NamedPage]]:
        pages = defaultdict(list)
        for cluster, world in self._worlds.items():
            root = self._prefix + (f"{CLUSTERS}{cluster}/" if cluster else "")
            for name, applications in world.by_name.items():
                for application in applications:
                    page = NamedPage(f"{root}{world.application_pages[application]}index.md", cluster, application)
                    pages[name].append(page)
                    if name == application.name != page.folder:
                        pages[page.folder].append(page)
        return dict(pages)

    def refer(self, name: str) -> str:
        """Return the name or alias of an application in this edition."""
        return self._names.refer(name) if self._names else name

    def find_all(self, written: str) -> list[NamedPage]:
        """Return the pages of all applications with a name, in any cluster."""
        *places, name = written.split("/")
        pages = self._pages.get(self.refer(name), [])
        if places and not pages:
            pages = self._find_in_namespace(name, places[-1])
        for place in places:
            namespace = self._names.refer_exactly(place) if self._names else place
            pages = [page for page in pages if place == page.cluster or namespace == page.application.namespace]
        return pages

    def _find_in_namespace(self, name: str, namespace: str) -> list[NamedPage]:
        """Return the pages with a short name in one namespace, where an unpublished namesake elsewhere has no say."""
        if not self._names:
            return []
        pages = []
        for full_name in sorted(self._names.spellings.full_names.get(name, ())):
            shown = self._names.refer_exactly(full_name)
            pages += [page for page in self._pages.get(shown, ()) if page.application.name == shown]
        return [page for page in pages if page.application.namespace == self._names.refer_exactly(namespace)]

    def find_for_note(self, name: str) -> list[NamedPage]:
        """Return the pages that show a note. A short name doesn't count if it may mean an unpublished application."""
        pages = self.find_all(name)
        if self._names and name in self._names.spellings.of_unpublished:
            return [page for page in pages if self.refer(name) not in page.application.abbreviations]
        return pages

    def find(self, written: str) -> list[NamedPage]:
        """Return the pages with a name in the portfolio's cluster, or else in the others."""
        pages = self.find_all(written)
        return [page for page in pages if page.cluster == self._subject] or pages

    def is_wrong(self, written: str) -> bool:
        """Return whether no application has a name. One that's hidden or wasn't read may have it."""
        if self.find_all(written) or is_hidden(self.refer(written.rpartition("/")[2])):
            return False
        place = written.partition("/")[0]
        worlds = [self._worlds[place]] if place in self._worlds else self._worlds.values()
        return not any(isinstance(world.applications, Missing) for world in worlds)

    def suggest(self, written: str, form: str = "'{}'") -> str:
        """Return a question with the likely name, or nothing. It has no private name, since a log may be public."""
        name = written.rpartition("/")[2].lower()
        real_names = self._names.list_titles() if self._names else ()
        known = sorted(each for each in {*self._pages, *real_names} if self.refer(each) in self._pages)
        likely = get_close_matches(name, known, n=1, cutoff=0.8)
        likely += [each for each in known if f"-{name}-" in f"-{each}-" or f"-{each}-" in f"-{name}-"]
        likely += [each for each, pages in self._pages.items() if f"/{name}:" in str(pages[0].application.images)]
        likely += get_close_matches(name, known, n=1)
        if not likely:
            return ""
        shown = self.refer(likely[0])
        question = f"Did you mean {form.format(shown)}?"
        return f"{question} That's an alias. To see the name: kubefolio serve" if ALIAS.search(shown) else question


def spell_choices(pages: Sequence[NamedPage]) -> str:
    """Return the links that tell some namesakes apart."""
    names = [f"{page.cluster}/{page.application.namespace}/{page.application.name}" for page in pages]
    if len(set(names)) < len(names):
        names = [f"{page.cluster}/{page.folder}" for page in pages]
    return " or ".join(f"app:{name.lstrip('/')}" for name in names)
