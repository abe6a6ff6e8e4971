"""Find what a site uses and this environment lacks: its engine, theme, plugins and Markdown extensions."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from importlib import metadata
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from kubefolio.cli.deploy.writers.existing_pipelines import list_pip_installs
from kubefolio.cli.deploy.writers.repository import to_slug
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins

_REQUIREMENTS = ("*requirements*.txt", "docs/requirements*.txt", "requirements/*.txt")
_OWN_INDEX = re.compile(r"^(-i|--index-url|--extra-index-url)\b|\[tool\.uv\.(index|sources)", re.MULTILINE)
_PACKAGES = {
    "autolinks": "mkdocs-autolinks-plugin",
    "awesome-nav": "mkdocs-awesome-nav",
    "awesome-pages": "mkdocs-awesome-pages-plugin",
    "git-revision-date-localized": "mkdocs-git-revision-date-localized-plugin",
    "glightbox": "mkdocs-glightbox",
    "i18n": "mkdocs-static-i18n",
    "literate-nav": "mkdocs-literate-nav",
    "minify": "mkdocs-minify-plugin",
    "monorepo": "mkdocs-monorepo-plugin",
    "redirects": "mkdocs-redirects",
    "rss": "mkdocs-rss-plugin",
    "section-index": "mkdocs-section-index",
}
"""The packages of common plugins, for a site without requirements. Any other name would be a guess."""
TESTED_ENGINES = {"properdocs": "properdocs>=1.6.7,<2", "zensical": "zensical>=0.1.6,<0.2"}
"""What to install for an engine that doesn't come with kubefolio. Before 1.0, a minor release may change anything."""


def find_missing(folder: Path, config: Mapping[str, Any], engine: str) -> dict[str, list[str]]:
    """Return the name of each missing part, with the requirements that provide it; none if they aren't known."""
    missing = {} if find_spec(engine) else {engine: [TESTED_ENGINES.get(engine, engine)]}
    for name in _list_missing_parts(config, engine):
        own = _select(name, _read_requirements(folder)) or _select(name, list_pip_installs(folder))[:1]
        known = [_PACKAGES[name]] if name in _PACKAGES else []
        missing[name] = own or known
    return missing


def _select(name: str, lines: Iterable[object]) -> list[str]:
    """Return the requirements whose package has the name of a theme, a plugin or an extension in its own."""
    from packaging.requirements import InvalidRequirement, Requirement  # noqa: PLC0415  # slow, and rarely needed

    stem = to_slug(name.partition(".")[0])
    requirements = []
    for line in lines:
        with suppress(InvalidRequirement):
            requirements.append(Requirement(str(line)))
    return [str(requirement) for requirement in requirements if f"-{stem}-" in f"-{to_slug(requirement.name)}-"]


def _list_missing_parts(config: Mapping[str, Any], engine: str) -> Iterator[str]:
    if engine == "zensical":  # it has its own theme, plugins and extensions
        return
    entry_points = metadata.entry_points()

    def list_installed(kind: str) -> set[str]:
        return entry_points.select(group=f"mkdocs.{kind}").names | entry_points.select(group=f"{engine}.{kind}").names

    theme = config.get("theme")
    theme = theme.get("name") if isinstance(theme, dict) else theme
    if theme and theme not in list_installed("themes"):
        yield str(theme)
    plugins = list_installed("plugins")
    for name in map(str, list_plugins(config)):
        if not name.startswith(PLUGIN) and plugins.isdisjoint((name.removeprefix("/"), f"{theme}/{name}")):
            yield name
    extensions = entry_points.select(group="markdown.extensions").names
    for name in map(str, list_plugins({"plugins": config.get("markdown_extensions")})):
        if name not in extensions and not find_spec(re.split(r"\b[.:]", name)[0]):
            yield name


def _read_requirements(folder: Path) -> Iterator[object]:
    """Yield the owner's requirements, except from a file with an index of its own: the public one may differ."""
    from kubefolio.cli.deploy.writers.requirements import split_lines  # noqa: PLC0415  # it imports `packaging` too

    for pattern in (*_REQUIREMENTS, "pyproject.toml"):
        for file in sorted(folder.glob(pattern)):
            text = file.read_text("utf-8-sig", errors="replace")
            if _OWN_INDEX.search(text):
                continue
            if file.suffix == ".toml":
                yield from _list_dependencies(text)
            else:
                yield from (line.requirement for line in split_lines(text))


def _list_dependencies(pyproject: str) -> Iterator[object]:
    with suppress(tomllib.TOMLDecodeError):
        document = tomllib.loads(pyproject)
        project = document.get("project", {})
        yield from project.get("dependencies", ())
        for groups in (project.get("optional-dependencies", {}), document.get("dependency-groups", {})):
            for group in groups.values():
                yield from group
