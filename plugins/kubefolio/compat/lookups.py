"""How applications were looked up by name until 1.6. Their former modules import this one, so it imports them late."""

# ruff: noqa: PLC0415

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from kubefolio.claims import Place
    from kubefolio.measures import Measurement
    from kubefolio.model.applications import Application
    from kubefolio.pipeline.edition import Edition
    from kubefolio.pipeline.own_pages.application_names import NamedPage
    from kubefolio.privacy.known import KnownValue
    from kubefolio.rendering.pages.base import World
    from kubefolio.rendering.portfolio.projects import Project


class Spellings:
    """The full and short names of applications."""

    def __init__(self) -> None:
        self.full_names = defaultdict[str, set[str]](set)
        self.of_published: set[str] = set()
        self.of_unpublished: set[str] = set()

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


def refer(edition: Edition, name: str) -> str:
    """Return the name or alias of an application in an edition."""
    from kubefolio.pipeline.own_pages.application_names import ApplicationNames

    return ApplicationNames(edition, "", edition.clusters[0].name).refer(name).rpartition("/")[2]


def spell_choices(pages: Sequence[NamedPage]) -> str:
    """Return the links that tell some namesakes apart."""
    names = [f"{page.cluster}/{page.application.namespace}/{page.application.name}" for page in pages]
    if len(set(names)) < len(names):
        names = [f"{page.cluster}/{page.folder}" for page in pages]
    return " or ".join(f"app:{name.lstrip('/')}" for name in names)


def list_unknown_names(world: World, names: Iterable[str]) -> Iterator[str]:
    """Yield a message for each name that no application has in this edition."""
    from kubefolio.pipeline.stated.name_filter import ALL_NAMES

    for name in names if isinstance(world.applications, tuple) else ():
        if not world.find(name):
            yield ALL_NAMES.explain_unknown_application(name, world.by_name)


def list_unknown(world: World, project: Project) -> Iterator[str]:
    """Yield a line for each application of a project that this edition doesn't list."""
    return list_unknown_names(world, project.front.applications)


def find_unknown_applications(
    config_file: Path,
    ledger: str | None,
    measured: Mapping[str, Measurement],
    suggest: Callable[[str], str] = lambda _name: "",
) -> Iterator[tuple[Place, str]]:
    """Yield the place and a message for each measure whose application can't be told."""
    from kubefolio.measures.applications import NAMESAKES, NOT_LISTED
    from kubefolio.pipeline.own_pages.application_measures import list_mentioned

    for place, name in list_mentioned(config_file, ledger):
        for reason in (NOT_LISTED, NAMESAKES):
            if name in measured and measured[name].value == reason:
                yield place, f"{name}: {reason.missing}. {suggest(name.rpartition('@')[2])}".rstrip()


class PortfolioMethods:
    """Lends its method to `Portfolio`."""

    def problems(self: Any) -> tuple[str, ...]:  # the borrower
        """Return a line for each outdated option, and for each application that this edition doesn't list."""
        lines = list(self.profile.problems(self.today))
        for project in self.projects:
            lines += [f"docs/{project.file}: {line}" for line in list_unknown(self.world, project)]
        return tuple(lines)


class NamesMethods:
    """Lends its methods to `Names`."""

    spellings: dict[str, str]

    def withhold_unpublished(self, name: str) -> str:
        """Return a name from `refer`, or an alias that no page has if the name may mean an unpublished application."""
        return self.spellings.get(f"{name}?") or self.spellings.get(name, name)

    def list_enclosing(self: Any, values: Iterable[KnownValue]) -> tuple[KnownValue, ...]:  # the borrower
        """Return the entries of `alias` and `hide` that occur in a name, and contain another private name or value."""
        from kubefolio.privacy.decisions import FILE
        from kubefolio.privacy.known import KnownValue
        from kubefolio.privacy.naming.keys import key_of, list_key_runs

        parts = self.refused.union(key_of(known.value) for known in values)
        names = (*self.list_titles(), *self.found["objects"], *self.found["references"])
        entries = {run for name in names for run in list_key_runs(name) if self.is_kept_private(run)}
        return tuple(
            KnownValue("name", entry, FILE)
            for entry in sorted(entries - parts)
            if self.verdicts.is_telling(entry) and not parts.isdisjoint(list_key_runs(entry))
        )


class NameFilterMethods:
    """Lends its method to `NameFilter`."""

    def explain_places(
        self: Any,  # the borrower
        written: str,
        matches: Iterable[tuple[str, str]],
        known: Iterable[tuple[str, str]],
    ) -> str:
        """Return the text for a name of several applications, or of none. Each is given as namespace and name."""
        from kubefolio.model.dependencies.edges import Resource

        if paths := ["/".join(place) for place in matches]:
            return str(self.explain_namesakes(written, paths))
        index = {spelling: [Resource(*place)] for place in known for spelling in (place[1], "/".join(place))}
        return str(self.explain_unknown_application(written, index))


class ApplicationNamesMethods:
    """Lends its method to `ApplicationNames`."""

    def suggest(self: Any, written: str, form: str = "'{}'") -> str:  # the borrower
        """Return a question with the likely name, or nothing."""
        indexes = (speller.index for speller in self._edition.spellers.values())
        likely = self.filter.guess_application(written, *indexes)
        return f"Did you mean {form.format(likely)}?" if likely else ""
