"""The temporary folder that Zensical builds in. Pages have the same paths as the owner's, for Git and for links."""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from typing import Any

from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.config.project import Project
from kubefolio.config.zensical_toml import ZENSICAL_FILE

GIT_PLUGINS = ("git-revision-date-localized", "git-authors")
"""Plugins that read the history of each page."""
INCLUDES = "kubefolio-includes"
_OURS = ("site", "theme", "mkdocs.yml", INCLUDES, ZENSICAL_FILE)
"""Names in the project that can't be the owner's."""
_INSTALLED = ("venv", "node_modules")
"""Folders that are too large to copy."""


@contextmanager
def new_workspace(project: Project) -> Iterator[Path]:
    """Yield an empty folder. If plugins need the history, it's at the site's place in a tree of its repository."""
    own = project.folder.resolve()
    top = next((folder for folder in (own, *own.parents) if (folder / ".git").exists()), None)
    needs_history = any(name in GIT_PLUGINS for name in list_plugins(project.config))
    with TemporaryDirectory(prefix="kubefolio-", ignore_cleanup_errors=True) as name:  # Zensical may still write
        workspace = Path(name).resolve()
        if top and needs_history:
            (workspace / ".git").write_text(f"gitdir: {_find_git_folder(top)}\n", "utf-8")
            workspace /= own.relative_to(top)
            workspace.mkdir(parents=True, exist_ok=True)
        yield workspace


def _find_git_folder(top: Path) -> Path:
    entry = top / ".git"
    if entry.is_dir():
        return entry
    return top / entry.read_text("utf-8").removeprefix("gitdir:").strip()  # a work tree or a submodule


def name_docs(config: Mapping[str, Any]) -> str:
    """Return the project's folder of pages: the owner's `docs_dir`, if it can be there."""
    path = PurePosixPath(str(config.get("docs_dir") or "docs"))
    is_inside = path.parts and not path.is_absolute() and ".." not in path.parts
    return str(path) if is_inside and path.parts[0] not in _OURS else "docs"


def link_other_files(own: Path, workspace: Path) -> None:
    """Let plugins find the owner's files beside the pages, such as a README or a table that a page includes."""
    for path in own.resolve().glob("[!.]*"):
        if path.name not in _OURS:
            with suppress(OSError):  # it's there already, or can't be read
                _link_or_copy(path, workspace / path.name)


def _link_or_copy(source: Path, target: Path) -> None:
    try:
        target.symlink_to(source)
    except OSError:  # Windows allows links only in Developer Mode
        if target.exists() or source.name in _INSTALLED:
            return
        copy = shutil.copytree if source.is_dir() else shutil.copy2
        copy(source, target)
