"""Find out which engine builds a site, from the files around it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from kubefolio.cli.deploy.writers.existing_pipelines import PIPELINES
from kubefolio.config.mkdocs_yml import list_config_files
from kubefolio.support.frozen import frozen

_TASKS = (
    "Makefile",
    "*[Jj]ustfile",
    "Taskfile.y*ml",
    ".taskfiles/**/*.y*ml",
    "*mise.toml",
    "package.json",
    "pyproject.toml",
    "tox.ini",
    "*.sh",
    "scripts/*.sh",
)
_REQUIREMENTS = ("*requirements*.txt", "docs/requirements*.txt", "requirements/*.txt", "pyproject.toml", "Pipfile")
_COMMAND = re.compile(r"""\b(mkdocs|properdocs|zensical)(?:-material)?(?:[:@]\S+)?["', ]+(?:build|gh-deploy)\b""")
"""Also as a list of arguments, and after the name of an image."""
_PACKAGE = re.compile(r"""(?m)(?:^|["'])(mkdocs|properdocs|zensical)(?:-material)?(?![\w.-])""")
_REMARK = re.compile(r"(?m)(?:^|\s)#.*|^[ -]*name:.*")


@frozen
class Clue:
    """A file that names an engine."""

    engine: str
    file: str


def find_engines(folder: Path) -> list[Clue]:
    """Return the engines that may build the site in a folder, MkDocs first. If there's one, it's settled.

    What publishes the site counts before what the owner runs by hand, and that before what's installed.
    """
    configs = [Clue(file.stem, file.name) for file in list_config_files(folder)]
    if len(configs) == 1 and configs[0].engine != "mkdocs":  # every engine reads mkdocs.yml
        return configs
    for patterns, mention in ((PIPELINES, _COMMAND), (_TASKS, _COMMAND), (_REQUIREMENTS, _PACKAGE)):
        for place in _list_places(folder):
            if clues := _search(place, patterns, mention):
                return clues
    return configs


def _list_places(folder: Path) -> Iterator[Path]:
    """Yield the site's folder, and those above it in its repository."""
    folder = folder.resolve()
    places = (folder, *folder.parents)
    top = next((place for place in places if (place / ".git").exists()), folder)
    yield from places[: places.index(top) + 1]


def _search(folder: Path, patterns: Iterable[str], mention: re.Pattern[str]) -> list[Clue]:
    first_files: dict[str, str] = {}
    for pattern in patterns:
        for file in filter(Path.is_file, sorted(folder.glob(pattern))):
            text = _REMARK.sub("", file.read_text("utf-8-sig", errors="replace"))
            for engine in mention.findall(text):
                first_files.setdefault(engine, file.relative_to(folder).as_posix())
    return [Clue(engine, file) for engine, file in sorted(first_files.items())]
