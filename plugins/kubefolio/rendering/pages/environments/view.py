"""The environments page: what isn't in production yet?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from itertools import chain
from typing import NamedTuple

from kubefolio.facts.factset import fields_of
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import ApplicationVersions
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.links import ENVIRONMENTS, relative
from kubefolio.rendering.pages.base import Page, World
from kubefolio.rendering.pages.environments.comparison import Cell, Columns, Comparison, Progress, arrange_columns
from kubefolio.rendering.pages.parts import Note
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_number, tr

MAX_ROWS = 100
MAX_OPEN = 25
"""With more than `MAX_ROWS` rows, each group shows this many and folds the rest."""


@frozen
class Row:
    """An application that differs between environments."""

    name: str
    link: str
    cells: list[Cell]
    why: str


@frozen
class Group:
    """Applications that differ in the same way."""

    title: str
    note: str
    rows: list[Row]
    more: list[Row]
    """Rows that are folded."""


class Uniform(NamedTuple):
    """An application that is the same in every environment."""

    name: str
    link: str
    version: str


@frozen
class EnvironmentsView:
    """Data of `page.md.j2`."""

    heading: str
    committed_at: datetime | None
    as_of: datetime | None
    total: int
    columns: tuple[str, ...]
    groups: tuple[Group, ...]
    same: tuple[Uniform, ...]
    unnamed: tuple[Uniform, ...]
    """Those without a version in Git."""


def list_addresses(world: World) -> list[str]:
    """Return the page's address, if there is such a page."""
    return [page.address for page in build_pages(world)]


def build_pages(world: World) -> tuple[Page, ...]:
    """Return the page, if the repository has several environments with the same applications."""
    applications = seen(world.facts.application_versions)
    names = list(chain.from_iterable(repository.environments for repository in seen(world.facts.repository)))
    if len(names) <= 1 or all(len(application.versions) <= 1 for application in applications):
        return ()
    view = _build_view(world, applications, arrange_columns(names))
    description = tr("Which version of each application Git asks for in which environment, and what differs.")
    return (Page(ENVIRONMENTS, "environments/page.md.j2", tr("Environments"), description, view, fields_of("gitops")),)


def _build_view(world: World, applications: Sequence[ApplicationVersions], columns: Columns) -> EnvironmentsView:
    links = {
        name: relative(ENVIRONMENTS, world.application_pages[named[-1]]) for name, named in world.by_full_name.items()
    }
    differing: dict[Progress, list[Row]] = {"waiting": [], "ahead": [], "unordered": [], "tried": [], "absent": []}
    same = []
    unnamed = []
    hidden = (each for each in world.all_with_apart if each.is_hidden)
    withheld = {name for each in hidden for name in (each.name, *each.former_names)}.difference(links)
    for application in applications:
        if is_hidden(application.name) or application.name in withheld:
            continue
        comparison = Comparison(application, columns)
        link = links.get(application.name, "")
        name = world.shorten(application.name)
        if comparison.progress != "same":
            row = Row(name, link, list(comparison.list_cells()), comparison.explain(world.observed_at))
            differing[comparison.progress].append(row)
        elif _has_version(application):
            same.append(Uniform(name, link, comparison.texts[0]))
        else:
            unnamed.append(Uniform(name, link, ""))
    return EnvironmentsView(
        heading=_summarise(applications, differing, columns),
        committed_at=seen(world.facts.repository)[0].committed_at,
        as_of=world.applications_checked_at,
        total=len(applications),
        columns=columns.titles,
        groups=tuple(_list_groups(differing, columns)),
        same=tuple(same),
        unnamed=tuple(unnamed),
    )


def _has_version(application: ApplicationVersions) -> bool:
    return any(declared.version for declared in application.versions)


def _summarise(
    applications: Sequence[ApplicationVersions], differing: Mapping[Progress, list[Row]], columns: Columns
) -> str:
    if not any(map(_has_version, applications)):
        return tr("Git names no versions to compare")
    whole = format_number(len(applications))
    if columns.production is None or (differing["unordered"] and not differing["waiting"]):
        count = format_number(sum(map(len, differing.values())))
        return tr("{count} of {whole} applications differ", count=count, whole=whole)
    final = columns.titles[columns.production]
    if not differing["waiting"]:
        return tr("No application is waiting for {environment}", environment=final.lower())
    count = format_number(len(differing["waiting"]))
    return tr("{environment} is behind in {count} of {whole} applications", environment=final, count=count, whole=whole)


def _list_groups(differing: Mapping[Progress, list[Row]], columns: Columns) -> Iterator[Group]:
    is_long = sum(map(len, differing.values())) > MAX_ROWS
    for progress, rows in differing.items():
        if rows:
            shown = MAX_OPEN if is_long else len(rows)
            heading = _name_group(progress, columns)
            yield Group(heading.title, heading.text, rows[:shown], more=rows[shown:])


def _name_group(progress: Progress, columns: Columns) -> Note:
    if progress == "absent":
        return Note(tr("Not everywhere"), tr("on purpose, or forgotten?"))
    if columns.production is None or progress == "unordered":
        return Note(tr("Different versions"), "")
    if progress == "tried":
        return Note(tr("Being tried"), tr("not everywhere yet"))
    final = columns.titles[columns.production].lower()
    if progress == "ahead":
        return Note(tr("Newer in {environment}", environment=final), "")
    before = columns.titles[columns.production - 1].lower()
    return Note(tr("Waiting for {environment}", environment=final), tr("in {environment} already", environment=before))
