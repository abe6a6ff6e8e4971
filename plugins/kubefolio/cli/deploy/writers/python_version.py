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
_NAMED_PYTHON = re.compile(r"""\bpython(?:-version)?: *["']?(3\.\d+)""")
"""The tag of Python's image, or the option of GitHub's setup-python."""


def choose_python() -> str:
    """Return the version in `.python-version`, else one that `requires-python` allows. The site's folder is first."""
    for folder in (Path(), find_repository().root):
        pinned = re.search(r"(?m)^\s*(3\.\d+)", read_if_there(folder / ".python-version"))
        if pinned and pinned[1] in _PYTHONS:
            return pinned[1]
        if allowed := _list_allowed(folder / "pyproject.toml"):
            return allowed[0]
    return USUAL_PYTHON


def find_old_python(code: str) -> re.Match[str] | None:
    """Return where a pipeline or a Dockerfile names a Python that is too old. If another job has a newer one, None."""
    named = list(_NAMED_PYTHON.finditer(code))
    if named and all(Version(match[1]) < Version(OLDEST_PYTHON) for match in named):
        return named[0]
    return None


def _list_allowed(file: Path) -> list[str]:
    with suppress(tomllib.TOMLDecodeError, InvalidSpecifier, KeyError, TypeError):
        required = SpecifierSet(tomllib.loads(read_if_there(file))["project"]["requires-python"])
        return [version for version in _PYTHONS if any(f"{version}.{patch}" in required for patch in range(100))]
    return []
