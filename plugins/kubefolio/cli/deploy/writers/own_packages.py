"""The owner's own list of Python packages, and the commands that install it: for pip, uv or Poetry."""

from __future__ import annotations

import os
import re
import shlex
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from kubefolio.cli.deploy.writers.layout import read_if_there
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.deploy.writers.requirements import RequirementLine, split_lines
from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.text import read_text

_UV = "uv.lock"
_POETRY = "poetry.lock"
_PROJECT = "pyproject.toml"
_FILES = ("docs/requirements.txt", "requirements-docs.txt", "requirements.txt", _UV, _POETRY)
_ENGINE = re.compile(r"mkdocs|properdocs|zensical", re.IGNORECASE)
_INCLUDE = re.compile(r"(?:-r|-c|--requirement|--constraint)[= ]?(?P<path>[^:\s]+)")
_TOOLS = "/tmp/installer"  # noqa: S108  # in CI
"""The environment of uv or Poetry, whose own dependencies must stay out of the site's."""


@frozen
class OwnPackages:
    """A requirements file or a lock file of the owner's."""

    file: Path
    """From the site's folder."""

    @property
    def is_above_site(self) -> bool:
        """Return whether it's at the root of a repository whose site is in a subfolder."""
        return ".." in self.file.parts

    @property
    def _is_lock(self) -> bool:
        return self.file.name in (_UV, _POETRY)

    @property
    def is_for_site(self) -> bool:
        """Return whether it names an engine, its plugins or kubefolio. Otherwise it's for, say, Ansible or a hook."""
        names = [line.package for line in self.list_lines()]
        return self._is_lock or "kubefolio" in names or any(map(_ENGINE.search, names))

    def read_files(self) -> dict[Path, list[RequirementLine]]:
        """Return each file that an installation reads, with pip's lines in it; raise a SettingsError if one is gone."""
        if self._is_lock:
            return {self.file.with_name(_PROJECT): [], self.file: []}
        files = [self.file]
        lines: dict[Path, list[RequirementLine]] = {}
        for file in files:  # grows with each included file
            lines[file] = []
            for line in split_lines(read_text(file)):
                if include := _INCLUDE.fullmatch(line.requirement):
                    included = Path(os.path.normpath(file.parent / include["path"]))
                    if not included.is_file():
                        raise SettingsError(f"{file}: there's no file {include['path']}. Correct the path")
                    if included not in files:
                        files.append(included)
                elif line.requirement:
                    lines[file].append(line)
        return lines

    def list_lines(self) -> list[RequirementLine]:
        """Return the lines of a requirements file and of those that it includes. A lock file has none."""
        return [line for lines in self.read_files().values() for line in lines]

    def list_locked(self) -> list[RequirementLine]:
        """Return the versions in a lock file, as pip's lines."""
        packages = _read_toml(self.file).get("package", ()) if self._is_lock else ()
        return [RequirementLine(f"{package.get('name')}=={package.get('version')}") for package in packages]

    def list_commands(self) -> list[str]:
        """Return the commands that install the packages for the Python on PATH, from the site's folder."""
        if not self._is_lock:
            names_us = any(line.package == "kubefolio" for line in self.list_lines())
            return [f"pip install {'--find-links vendor ' if names_us else ''}-r {self.file.as_posix()}"]
        folder = f" --directory {self.file.parent.as_posix()}" if self.is_above_site else ""
        project = _read_toml(self.file.with_name(_PROJECT))
        groups = list(_list_site_groups(project))
        extras = list(_list_site_extras(project))
        if self.file.name == _UV:
            options = "".join((*(f" --group {name}" for name in groups), *(f" --extra {name}" for name in extras)))
            locked = f"{_TOOLS}/locked.txt"
            return [
                f"python -m venv {_TOOLS} && {_TOOLS}/bin/pip install uv",
                f"{_TOOLS}/bin/uv{folder} export --quiet --frozen --no-emit-project{options} --output-file {locked}",
                f'{_TOOLS}/bin/uv{folder} pip install --python "$(command -v python)" -r {locked}',
            ]
        options = "".join((*(f" --with {name}" for name in groups), *(f" --extras {name}" for name in extras)))
        # Without VIRTUAL_ENV, Poetry would make an environment that later commands don't use.
        prefix = """"$(python -c 'import sys; print(sys.prefix)')\""""
        return [
            f"python -m venv {_TOOLS} && {_TOOLS}/bin/pip install poetry",
            f"VIRTUAL_ENV={prefix} {_TOOLS}/bin/poetry{folder} install --no-root{options}",
        ]


def find_own_packages() -> OwnPackages | None:
    """Return the first file that names an engine or its plugins, since others may be a program's.

    The site's folder comes before the repository's root. Without such a file, any of pip's in that folder will do.
    """
    folders = dict.fromkeys((Path(), find_repository().root))
    files = [folder / name for folder in folders for name in _FILES]
    candidates = [OwnPackages(file) for file in files if file.is_file()]
    for packages in candidates:
        if _ENGINE.search(read_if_there(packages.file)):
            return packages
    return next((each for each in candidates if each.file.suffix == ".txt" and not each.is_above_site), None)


def _read_toml(file: Path) -> dict[str, Any]:
    try:
        return tomllib.loads(read_if_there(file))
    except tomllib.TOMLDecodeError as error:
        raise SettingsError(f"{file}: {error}. Correct the file") from error


def _list_site_groups(project: dict[str, Any]) -> Iterator[str]:
    yield from _select_for_site(project, "dependency-groups")
    yield from _select_for_site(project, "tool", "poetry", "group")


def _list_site_extras(project: dict[str, Any]) -> Iterator[str]:
    yield from _select_for_site(project, "project", "optional-dependencies")
    yield from _select_for_site(project, "tool", "poetry", "extras")


def _select_for_site(project: dict[str, Any], *keys: str) -> list[str]:
    """Return the names of those lists in a table that have an engine or its plugins, quoted for a shell."""
    table: object = project
    for key in keys:
        table = table.get(key) if isinstance(table, dict) else None
    lists = table if isinstance(table, dict) else {}
    return [shlex.quote(name) for name, packages in lists.items() if _ENGINE.search(str(packages))]
