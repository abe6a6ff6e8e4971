"""The Python with which CI builds a site: the owner's, if their project names one that kubefolio runs on."""

from __future__ import annotations

import re
import tomllib
from contextlib import suppress
from pathlib import Path

from packaging.specifiers import InvalidSpecifier, SpecifierSet
from packaging.version import Version

from kubefolio.cli.deploy.writers.layout import read_if_there
from kubefolio.cli.deploy.writers.repository import find_repository

USUAL_PYTHON = "3.15"
_PYTHONS = (USUAL_PYTHON, "3.14")
"""Those that kubefolio supports, in the order in which they're tried."""
OLDEST_PYTHON = min(_PYTHONS, key=Version)
_CHOICE = re.compile(r"""(?:\bpython(?:-version|-version-file)?:|--python\b)[ ="']*(3\.\d+)?""")
"""Where a file chooses a Python, by an image or an option of setup-python or uv; with the version, if it's plain."""


def choose_python() -> str:
    """Return the version in `.python-version`, else one that `requires-python` allows. The site's folder is first."""
    for folder in (Path(), find_repository().root):
        pinned = re.search(r"(?m)^\s*(3\.\d+)", read_if_there(folder / ".python-version"))
        if pinned and pinned[1] in _PYTHONS:
            return pinned[1]
        if allowed := _list_allowed(folder / "pyproject.toml"):
            return allowed[0]
    return USUAL_PYTHON


def list_old_pythons(code: str) -> list[re.Match[str]]:
    """Return where a pipeline or a Dockerfile chooses a Python that is too old; nothing if it may also have another."""
    choices = list(_CHOICE.finditer(code))
    are_all_old = all(choice[1] and Version(choice[1]) < Version(OLDEST_PYTHON) for choice in choices)
    return choices if are_all_old else []


def _list_allowed(file: Path) -> list[str]:
    with suppress(tomllib.TOMLDecodeError, InvalidSpecifier, KeyError, TypeError):
        required = SpecifierSet(tomllib.loads(read_if_there(file))["project"]["requires-python"])
        return [version for version in _PYTHONS if any(f"{version}.{patch}" in required for patch in range(100))]
    return []
