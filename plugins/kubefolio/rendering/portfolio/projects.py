"""Projects: hand-written pages with the live state of their applications."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any

import msgspec
import yaml

from kubefolio.facts.base import Missing
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.links import relative
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.components.version import label_version
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.conversion import convert
from kubefolio.support.errors import PageError
from kubefolio.support.front_matter import find_misspelt
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, trn
from kubefolio.support.text import TextError, naming
from kubefolio.support.yaml_nodes import find_repeated


class Decision(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A technical decision, with the alternative, reason and cost. All fields except the title are Markdown."""

    title: str
    chose: str
    over: str = ""
    why: str = ""
    cost: str = ""


class Lesson(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Something that went wrong. `happened` and `changed` are Markdown."""

    title: str
    date: date | None = None
    page: str = ""
    """Path in docs/ of the page about it."""
    happened: str = ""
    changed: str = ""


class Front(msgspec.Struct, frozen=True):
    """Front matter of a project page; other keys are ignored."""

    title: str = ""
    kind: str = ""
    """A word next to its title on the home page, like `GitOps`."""
    summary: str = ""
    """One or two sentences for the list of projects."""
    description: str = ""
    technologies: tuple[str, ...] = ()
    applications: tuple[str, ...] = ()
    """Names of the project's applications."""
    nodes: bool = False
    """Whether it's about the cluster itself: its nodes are then shown next to the title."""
    decisions: tuple[Decision, ...] = ()
    lessons: tuple[Lesson, ...] = ()
    source: str = ""
    """URL of its source code."""
    order: int = 100
    """Position in the list of projects; equal ones are sorted by title."""


@frozen
class ProjectPage:
    """A project page."""

    file: str
    """Path in docs/, like `projects/homelab.md`."""
    address: str
    """Like `projects/homelab/`."""
    front: Front

    @property
    def summary(self) -> str:
        return self.front.summary or self.front.description


def parse_project(file: str, address: str, front: Mapping[str, Any], node: yaml.Node | None = None) -> ProjectPage:
    """Return a project from its page's front matter; raise a PageError with the file if that has a mistake."""
    return ProjectPage(file, address, parse_front(file, front, Front, node))


def parse_front[T: msgspec.Struct](
    file: str, front: Mapping[str, Any], kind: type[T], node: yaml.Node | None = None
) -> T:
    """Return the front matter as this type. Other keys are ignored, unless they look like misspelt ones of ours."""
    with naming(f"docs/{file}" if node else f"docs/{file}: front matter", PageError):
        mistakes = [*find_repeated(node), *find_misspelt(node, kind.__struct_fields__)]
        try:
            converted = convert(front, kind, node)
        except TextError as error:
            raise TextError(*mistakes, *error.mistakes) from error
        if mistakes:
            raise TextError(*mistakes)
        return converted


@frozen
class PageLink:
    """A page of the site."""

    title: str
    link: str
    is_blank: bool = False
    """Whether the owner has yet to write it."""


UNPUBLISHED = PageLink("", "", is_blank=True)
"""A draft or an excluded page. What refers to it gets no link."""
FindPage = Callable[[str], PageLink | None]
"""Returns the title and URL of a page by its path in docs/."""


@frozen
class Part:
    """An application of a project."""

    name: str
    link: str
    health: MarkedState
    version: str


@frozen
class Status:
    """The live state of a project."""

    parts: tuple[Part, ...] | Missing
    is_partial: bool = False
    """Whether a name wasn't found. Such names aren't counted: without the alias key, they may be hidden ones."""

    @property
    def state(self) -> MarkedState | Missing:
        if isinstance(self.parts, Missing):
            return self.parts
        if not self.parts:
            return Missing("none of the project's applications is in the cluster", "absent")
        first = self.parts[0].health
        if first.tone == "quiet" and all(part.health == first for part in self.parts):
            # "0 of 2 healthy" would be a verdict on what's unknown or stopped.
            return MarkedState(tr("Not known")) if self.is_partial else first
        good = sum(part.health.tone == "good" for part in self.parts)
        tones = {part.health.tone for part in self.parts}
        tone = next(tone for tone in ("bad", "warn", "quiet", "good") if tone in tones)
        whole = len(self.parts)
        text = trn(  # beside a project's nodes, a count without its noun would seem to be of them
            "{good} of {count} application healthy", "{good} of {count} applications healthy", whole, good=good
        )
        if self.is_partial:
            return MarkedState(tr("{state}, others not known", state=text), "quiet" if tone == "good" else tone)
        return MarkedState(text, tone)

    @property
    def trouble(self) -> MarkedState | None:
        """Return the state if something is wrong, else None."""
        return self.state if isinstance(self.state, MarkedState) and self.state.is_trouble else None


def read_status(page_data: PageData, project: ProjectPage, page: str) -> Status:
    """Return the live state of a project's applications, with links from the page at this URL."""
    names = project.front.applications
    if names and isinstance(page_data.applications, Missing):
        return Status(page_data.applications)
    homes = {application: home for name in names for home, application in page_data.find(name)}
    parts = []
    for application, home in homes.items():
        link = relative(page, home.application_pages[application])
        state = home.conditions[application].state
        parts.append(Part(application.short_name, link, state, label_version(application)))
    is_partial = not all(is_hidden(name) or page_data.find(name) for name in names)
    return Status(tuple(parts), is_partial)
