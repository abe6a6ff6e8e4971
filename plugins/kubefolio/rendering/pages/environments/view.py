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
from kubefolio.rendering.pages.base import Page, PageData
from kubefolio.rendering.pages.environments.comparison import (
    EnvironmentColumns,
    Progress,
    VersionCell,
    VersionsByColumn,
    arrange_columns,
)
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_number, tr

MAX_ROWS = 100
MAX_OPEN = 25
"""With more than `MAX_ROWS` rows, each group shows this many and folds the rest."""


@frozen
class DifferenceRow:
    """An application that differs between environments."""

    name: str
    link: str
    cells: list[VersionCell]
    why: str


@frozen
class DifferenceGroup:
    """Applications that differ in the same way."""

    title: str
    note: str
    rows: list[DifferenceRow]
    more: list[DifferenceRow]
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
    groups: tuple[DifferenceGroup, ...]
    same: tuple[Uniform, ...]
    unnamed: tuple[Uniform, ...]
    """Those without a version in Git."""


def list_addresses(page_data: PageData) -> list[str]:
    """Return the page's address, if there is such a page."""
    return [page.address for page in build_pages(page_data)]


def build_pages(page_data: PageData) -> tuple[Page, ...]:
    """Return the page, if the repository has several environments with the same applications."""
    applications = seen(page_data.facts.application_versions)
    names = list(chain.from_iterable(repository.environments for repository in seen(page_data.facts.repository)))
    if len(names) <= 1 or all(len(application.versions) <= 1 for application in applications):
        return ()
    view = _build_view(page_data, applications, arrange_columns(names))
    description = tr("Which version of each application Git asks for in which environment, and what differs.")
    return (Page(ENVIRONMENTS, "environments/page.md.j2", tr("Environments"), description, view, fields_of("gitops")),)


def _build_view(
    page_data: PageData, applications: Sequence[ApplicationVersions], columns: EnvironmentColumns
) -> EnvironmentsView:
    links = {
        name: relative(ENVIRONMENTS, page_data.application_pages[named[-1]])
        for name, named in page_data.by_full_name.items()
    }
    differing: dict[Progress, list[DifferenceRow]] = {
        "waiting": [],
        "ahead": [],
        "unordered": [],
        "tried": [],
        "absent": [],
    }
    same = []
    unnamed = []
    hidden = (each for each in page_data.all_with_apart if each.is_hidden)
    withheld = {name for each in hidden for name in (each.name, *each.former_names)}.difference(links)
    for application in applications:
        if is_hidden(application.name) or application.name in withheld:
            continue
        comparison = VersionsByColumn(application, columns)
        link = links.get(application.name, "")
        name = page_data.shorten(application.name)
        if comparison.progress != "same":
            row = DifferenceRow(name, link, list(comparison.list_cells()), comparison.explain(page_data.observed_at))
            differing[comparison.progress].append(row)
        elif _has_version(application):
            same.append(Uniform(name, link, comparison.texts[0]))
        else:
            unnamed.append(Uniform(name, link, ""))
    return EnvironmentsView(
        heading=_summarise(applications, differing, columns),
        committed_at=seen(page_data.facts.repository)[0].committed_at,
        as_of=page_data.applications_checked_at,
        total=len(applications),
        columns=columns.titles,
        groups=tuple(_list_groups(differing, columns)),
        same=tuple(same),
        unnamed=tuple(unnamed),
    )


def _has_version(application: ApplicationVersions) -> bool:
    return any(declared.version for declared in application.versions)


def _summarise(
    applications: Sequence[ApplicationVersions],
    differing: Mapping[Progress, list[DifferenceRow]],
    columns: EnvironmentColumns,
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


def _list_groups(
    differing: Mapping[Progress, list[DifferenceRow]], columns: EnvironmentColumns
) -> Iterator[DifferenceGroup]:
    is_long = sum(map(len, differing.values())) > MAX_ROWS
    for progress, rows in differing.items():
        if rows:
            shown = MAX_OPEN if is_long else len(rows)
            heading = _name_group(progress, columns)
            yield DifferenceGroup(heading.title, heading.text, rows[:shown], more=rows[shown:])


def _name_group(progress: Progress, columns: EnvironmentColumns) -> HeadedNote:
    if progress == "absent":
        return HeadedNote(tr("Not everywhere"), tr("on purpose, or forgotten?"))
    if columns.production is None or progress == "unordered":
        return HeadedNote(tr("Different versions"), "")
    if progress == "tried":
        return HeadedNote(tr("Being tried"), tr("not everywhere yet"))
    final = columns.titles[columns.production].lower()
    if progress == "ahead":
        return HeadedNote(tr("Newer in {environment}", environment=final), "")
    before = columns.titles[columns.production - 1].lower()
    return HeadedNote(
        tr("Waiting for {environment}", environment=final), tr("in {environment} already", environment=before)
    )
