"""The real names by which the owner's pages may refer to applications."""

from collections import defaultdict

from kubefolio.model.applications import Application


class Spellings:
    """The full and short names of the applications in all clusters."""

    def __init__(self) -> None:
        self.full_names = defaultdict[str, set[str]](set)
        """The full names for which each name or abbreviation can stand."""
        self.of_published: set[str] = set()
        """The full names of the published applications."""
        self.of_unpublished: set[str] = set()
        """All full and short names of the applications that are hidden or have an alias."""

    def add(self, application: Application, *, is_published: bool) -> None:
        """Note an application's names."""
        for name in application.abbreviations:
            self.full_names[name].add(application.name)
        for name in (application.name, *application.former_names):
            self.full_names[name].add(name)
        if is_published:
            self.of_published.add(application.name)
        else:
            self.of_unpublished.update((application.name, *application.abbreviations))
