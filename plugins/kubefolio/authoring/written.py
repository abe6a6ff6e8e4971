"""Read what the owner wrote: pages and claims."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import lru_cache, partial
from pathlib import Path, PurePosixPath
from typing import Any

from pathspec import GitIgnoreSpec

from kubefolio.authoring.page_files import (
    PAGE_SUFFIXES,
    find_language,
    list_docs,
    name_original,
    read_leniently,
)
from kubefolio.authoring.unpublished.private import PrivateFiles
from kubefolio.claims import Claim, Ledger, parse_ledger, parse_page
from kubefolio.claims.results import parse_results
from kubefolio.config.mkdocs_yml import list_plugins, read_language
from kubefolio.config.project import Project
from kubefolio.support.errors import LedgerError
from kubefolio.support.front_matter import find_title, parse_front_matter
from kubefolio.support.language import ENGLISH
from kubefolio.support.page_text import FRONT_MATTER, blank_todos
from kubefolio.support.problems import Problem
from kubefolio.support.text import TextError, decode, decode_page, naming
from kubefolio.support.yaml_nodes import construct

LEDGER = "claims.yml"
"""Name of the ledger of claims beside `mkdocs.yml`."""
MAX_BYTES = 4 * 1024 * 1024
"""Longer ledgers and pages are refused."""
_ALWAYS_EXCLUDED = (".*", "/templates/")
"""As in MkDocs. It covers editors' locks, and macOS's `._index.md`."""
_DRAFT = re.compile(r"\A\s*---.*\n(?:(?!---).*\n)*?draft: *(?i:true|yes)\b")
"""Marks a draft even if the rest of its front matter is broken."""


def list_pages(project: Project) -> list[Path]:
    """Return a site's public Markdown files: all but drafts, excluded pages and private ones."""
    folder = project.docs
    unpublished = list_unpublished(project)
    unpublished |= PrivateFiles(project, unpublished).paths
    return [page for page in sorted(folder.rglob("*.md")) if page.relative_to(folder).as_posix() not in unpublished]


def list_unpublished(project: Project, *, shows_drafts: bool = False) -> frozenset[str]:
    """Return the paths in docs/ of excluded pages and of drafts, with their translations."""
    docs = project.docs
    options = ("exclude_docs",) if shows_drafts else ("draft_docs", "exclude_docs")
    patterns = {option: str(project.config.get(option) or "").splitlines() for option in options}
    patterns["exclude_docs"][:0] = _ALWAYS_EXCLUDED
    specs = []
    for lines in patterns.values():
        with suppress(ValueError):  # the engine reports it
            specs.append(GitIgnoreSpec.from_lines(lines))
    paths = [path for path in list_docs(docs) if path.endswith(PAGE_SUFFIXES)]
    left_out = {path for path in paths if any(spec.match_file(path) for spec in specs)}
    if not shows_drafts:
        listed = list_plugins(project.config)
        plugins = {name.removeprefix("material/"): options or {} for name, options in listed.items()}
        left_out.update(path for path in paths if _is_draft(docs, path, plugins))
    return frozenset(path for path in paths if path in left_out or name_original(path) in left_out)


def list_private(project: Project) -> set[str]:
    """Return the paths in docs/ of the files that only the private site has."""
    return PrivateFiles(project, list_unpublished(project)).paths


def spell_patterns(paths: Iterable[str]) -> list[str]:
    """Return the lines of `exclude_docs` that match exactly these paths."""
    outermost = {re.sub(r"(?<=/\.git)/.*", "", path) for path in paths}  # a repository has thousands of files
    return [re.sub(r"[][*?\\]", r"\\\g<0>", f"/{path}") for path in sorted(outermost)]


def _is_draft(docs: Path, path: str, plugins: Mapping[str, Any]) -> bool:
    """Return whether a page is a draft by its front matter, its folder's `.meta.yml`, or the options of the blog."""
    text = read_leniently(docs / path)
    blog = plugins.get("blog", {})
    posts = str(blog.get("post_dir", "{blog}/posts")).replace("{blog}", str(blog.get("blog_dir", "blog")))
    is_post = PurePosixPath(path).is_relative_to(posts)
    if is_post and blog.get("draft"):  # this option makes the blog publish its drafts
        return False
    front = split_front(text)[0] if is_post or "draft" in text else {}
    if "meta" in plugins:
        for folder in PurePosixPath(path).parents:
            defaults = read_leniently(docs / folder / plugins["meta"].get("meta_file", ".meta.yml"))
            front = split_front(f"---\n{defaults}\n---\n")[0] | front
    if "draft" not in front and is_post and blog.get("draft_if_future_date") and (day := find_post_day(front)):
        return day > datetime.now(UTC).date()
    return bool(front.get("draft", _DRAFT.match(text)))


def find_post_day(front: dict[str, Any]) -> date | None:
    """Return the day of a post. Material takes a date or a time, alone or under `created`."""
    created = front.get("date")
    if isinstance(created, dict):
        created = created.get("created")
    return date(created.year, created.month, created.day) if isinstance(created, date) else None


def read_pages(project: Project) -> Iterator[tuple[str, str]]:
    """Yield each public page's path, relative to the site's folder, and its public text; or raise a LedgerError."""
    return ((_name(path, project.folder), blank_todos(read_written(path))) for path in list_pages(project))


def split_front(text: str) -> tuple[dict[str, Any], str]:
    """Return a page's front matter and its text."""
    try:
        front = construct(parse_front_matter(text))
    except TextError:  # `find_front_mistakes` reports it
        return {}, text
    if not isinstance(front, dict):
        return {}, text
    return front, FRONT_MATTER.sub("", text).lstrip("\n")


@lru_cache(maxsize=1024)
def read_title(text: str, path: str) -> str:
    """Return a page's title: that of its front matter, else its heading, else its file's name."""
    front, body = split_front(text)
    return str(front.get("title") or find_title(body, path))


def read_claims(project: Project) -> Ledger:
    """Return the claims of a site, from its ledger and its pages in all languages.

    The same claim in two languages counts once.

    Raises:
        LedgerError: a file can't be read or has mistakes; one line for each.
    """
    base = project.folder
    ledger = project.settings.claims
    pages = set(list_pages(project))
    translations = {page for page in pages if _is_translation(page, base)}
    language = read_language(project.config)
    original = read_ledger(base, ledger, pages - translations, language)
    if not translations:
        return original
    known = set(map(_identify, original.claims))
    translated = read_ledger(base, ledger, translations, language)
    others = [claim for claim in translated.claims if _identify(claim) not in known]
    return Ledger((*original.claims, *others))


def _identify(claim: Claim) -> tuple[str, ...]:
    """Return a key that's the same for a claim and its translations.

    A result's ID is left out, since it has the name of its file, which differs by language.
    """
    return "" if claim.is_result else claim.id, claim.measure, claim.expect


def _is_translation(page: Path, base: Path) -> bool:
    """Return whether a page is named like `about.es.md`, with a language that the site has."""
    _, dot, language = page.stem.rpartition(".")
    return bool(dot) and (base / f"mkdocs.{language}.yml").is_file()


def read_ledger(base: Path, ledger: str | None, pages: Iterable[Path], language: str = ENGLISH) -> Ledger:
    """Return the claims of the ledger, by default `claims.yml`, and of the pages' front matter and results.

    `language` is that of the pages that aren't translations.
    """
    file = base / (ledger or LEDGER)
    if ledger and not file.is_file():
        raise LedgerError(f"there's no file {ledger}. Create it, or correct the 'claims' option")
    paths = sorted(pages)
    if file.is_file():
        paths.insert(0, file)
    claims = Ledger()
    problems: list[Problem] = []
    for path in paths:
        parse = parse_ledger if path is file else partial(_parse_page_and_results, language=language)
        try:
            claims += parse(read_written(path), _name(path, base))
        except LedgerError as error:
            problems += error.problems
    if problems:
        raise LedgerError(*problems)
    return claims


def _parse_page_and_results(text: str, file: str, language: str) -> Ledger:
    """Return the claims in a page's front matter and its results, except for those in `TODO:` notes.

    `language` is the page's, unless the file is named like a translation.
    """
    public = blank_todos(text)
    return parse_page(public, file) + parse_results(public, file, find_language(file, language))


def read_written(path: Path) -> str:
    """Return the text of a page or of the ledger, or raise LedgerError."""
    try:
        if path.stat().st_size > MAX_BYTES:
            raise LedgerError(f"{path}: is larger than {MAX_BYTES // 1024**2} MiB. Split it")
        data = path.read_bytes()
    except OSError as error:
        raise LedgerError(f"{path}: can't be read ({error.strerror})") from error
    with naming(path, LedgerError):
        return decode_page(data) if path.suffix in PAGE_SUFFIXES else decode(data)


def _name(path: Path, base: Path) -> str:
    """Return a file's path relative to the site's folder, or only its name if it's outside."""
    full = path.resolve()
    root = base.resolve()
    return full.relative_to(root).as_posix() if full.is_relative_to(root) else path.name
