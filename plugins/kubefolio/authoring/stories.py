"""The projects, incidents and posts among the owner's pages."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Any, Protocol

from kubefolio.authoring.page_macros import may_name_facts, may_print_facts
from kubefolio.authoring.shown_measures import find_shown_measures
from kubefolio.authoring.todos import drop_todos
from kubefolio.authoring.written import find_post_day, read_title, split_front
from kubefolio.config.project import Project
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.home import BlogPost
from kubefolio.rendering.portfolio.incidents import Incident, parse_incident
from kubefolio.rendering.portfolio.projects import UNPUBLISHED, PageLink, ProjectPage, parse_project
from kubefolio.rendering.portfolio.written import is_blank
from kubefolio.support.errors import PageError
from kubefolio.support.front_matter import find_front_mistakes, parse_front_matter
from kubefolio.support.problems import Problem, Severity

POSTS = "blog/posts/"
"""The folder of posts, below docs/."""


class SiteFile(Protocol):
    """A file of the site; `mkdocs.structure.files.File` is one too."""

    @property
    def src_uri(self) -> str: ...
    @property
    def url(self) -> str: ...
    @property
    def content_string(self) -> str: ...
    @property
    def abs_src_path(self) -> str | None: ...


FindFile = Callable[[str], SiteFile | None]
"""Returns the file at a path below docs/."""


def name_source(page: SiteFile, docs: Path) -> str:
    """Return the file in docs/ that a page is read from: `about.es.md` for `about.md` in Spanish."""
    return Path(os.path.relpath(page.abs_src_path, docs)).as_posix() if page.abs_src_path else page.src_uri


class OwnPages:
    """The hand-written pages of a site."""

    def __init__(
        self,
        pages: Sequence[SiteFile],
        find_file: FindFile,
        refer: Callable[[str], str],
        unpublished: Collection[str] = (),
        *,
        shows_todos: bool = False,
    ) -> None:
        """Take the pages, and what finds any file of the site by its path.

        `refer` returns the name that an application has in this edition. `unpublished` has the paths that the build
        leaves out. With `shows_todos`, a page that only has `TODO:` notes doesn't count as blank.
        """
        self._unpublished = unpublished
        self._shows_todos = shows_todos
        self._pages = pages
        self._find_file = find_file
        self._refer = refer

    @cached_property
    def _fronts(self) -> dict[str, dict[str, Any]]:
        """Each page's front matter without `TODO:` notes, by its path in docs/."""
        return {page.src_uri: drop_todos(split_front(page.content_string)[0]) for page in self._pages}

    def list_paths(self) -> list[Path]:
        """Return where the pages are on disk."""
        return [Path(page.abs_src_path) for page in self._pages if page.abs_src_path]

    def list_measures(self, project: Project, portfolio: Portfolio, variables: Mapping[str, object]) -> tuple[str, ...]:
        """Return the names of the measures that the pages show, except for drafts. `variables` are the macros'."""
        names = []
        for page in self._pages:
            if not self._fronts[page.src_uri].get("draft"):
                is_laid_out = portfolio.is_laid_out(page.src_uri)
                names += find_shown_measures(page.content_string, project, is_laid_out=is_laid_out, variables=variables)
        return tuple(dict.fromkeys(names))

    def list_without_data(self, portfolio: Portfolio, *, has_data_macros: bool = True) -> frozenset[str]:
        """Return the paths of the pages that get no cluster data from a macro, their layout, or the posts they list.

        `has_data_macros` says whether the owner's own macros may read cluster data, so that nearly any macro counts.
        """
        may_show_data = may_print_facts if has_data_macros else may_name_facts
        with_data = {page.src_uri for page in self._pages if may_show_data(page.content_string)}
        with_data.update(each.file for each in portfolio.projects if each.front.applications or each.front.nodes)
        with_data.update(incident.file for incident in portfolio.incidents)
        return frozenset(self._fronts.keys() - with_data - {portfolio.profile.cv, "blog/index.md"})

    def find_link(self, path: str) -> PageLink | None:
        """Return title and address of the file at a path below docs/."""
        if path in self._unpublished:
            return UNPUBLISHED
        file = self._find_file(path)
        if file is None:
            return None
        if not path.endswith(".md"):
            return PageLink(path, file.url)
        text = file.content_string
        is_left_out = not self._shows_todos and is_blank(split_front(text)[1])
        return PageLink(read_title(text, path), file.url, is_blank=is_left_out)

    def find_front(self, path: str) -> dict[str, Any]:
        """Return the front matter of the page at a path below docs/."""
        return self._fronts.get(path, {})

    def list_posts(self) -> tuple[BlogPost, ...]:
        """Return the published posts with a date, newest first."""
        posts = []
        for page in self._pages:
            front = self._fronts[page.src_uri]
            if page.src_uri.startswith(POSTS) and not front.get("draft") and (day := find_post_day(front)):
                title = read_title(page.content_string, page.src_uri)
                posts.append(BlogPost(title, str(front.get("description") or ""), page.url, day))
        return tuple(sorted(posts, key=lambda post: post.day, reverse=True))

    def list_projects(self, folder: str) -> tuple[ProjectPage, ...]:
        """Return the projects in a folder, in the owner's order."""
        projects = self._parse_all(folder, parse_project)
        return tuple(sorted(projects, key=lambda project: (project.front.order, project.front.title)))

    def list_incidents(self, folder: str) -> tuple[Incident, ...]:
        """Return the incidents in a folder, newest first."""
        incidents = self._parse_all(folder, parse_incident)
        return tuple(sorted(incidents, key=lambda incident: incident.day, reverse=True))

    def list_broken(self) -> Iterator[Problem]:
        """Yield a warning for each page whose front matter can't be read."""
        for page in self._pages:
            for problem in self._describe_broken(page):
                yield replace(problem, remedy="Until then, the front matter is shown as text")

    def _describe_broken(self, page: SiteFile) -> list[Problem]:
        """Return an error for each mistake that keeps a page's front matter from being read."""
        mistakes = () if self._fronts[page.src_uri] else find_front_mistakes(page.content_string)
        return [Problem(Severity.ERROR, text, f"docs/{page.src_uri}", line) for line, text in mistakes]

    def _parse_all[T](self, folder: str, parse: Callable[..., T]) -> list[T]:
        """Return the pages of a folder as projects or incidents, or raise a PageError with the mistakes of all."""
        stories = []
        problems = []
        for page, front in self._list_below(folder):
            if broken := self._describe_broken(page):
                problems += broken
                continue
            node = parse_front_matter(page.content_string)
            try:
                stories.append(parse(page.src_uri, page.url, front, node))
            except PageError as error:
                problems += error.problems
        if problems:
            raise PageError(*problems)
        return stories

    def _list_below(self, folder: str) -> Iterator[tuple[SiteFile, dict[str, Any]]]:
        """Yield each page of a folder with its front matter, where applications have this edition's names."""
        for page in self._pages:
            if not page.src_uri.startswith(folder) or page.src_uri.endswith(("index.md", "/README.md")):
                continue
            front = dict(self._fronts[page.src_uri])
            if not front.get("title"):
                front["title"] = read_title(page.content_string, page.src_uri)
            if isinstance(names := front.get("applications"), list):
                front["applications"] = [self._refer(name) if isinstance(name, str) else name for name in names]
            yield page, front
