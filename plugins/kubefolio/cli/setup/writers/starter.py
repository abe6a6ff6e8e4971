"""The files of a new site, for `kubefolio init` and `kubefolio try`."""

from __future__ import annotations

import json
import os
import textwrap
from collections.abc import Sequence
from dataclasses import asdict
from datetime import UTC, datetime
from pathlib import Path
from string import Template

from kubefolio.cli.setup.writers.edits import keep_edits
from kubefolio.config.demo import find_needed, list_demo_files, locate_demo_text, read_demo_config
from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.reach.statements import format_stated
from kubefolio.privacy.decisions import FILE
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import find_asset, package_path, write_together
from kubefolio.support.frozen import frozen

_FOLDER = package_path("assets/starter")
POST = "docs/blog/posts/first.md"
"""A draft of the first post, dated on the day the site is created."""
PROJECT = "docs/projects/cluster.md"
_OPTIONS_OF_FILES = {
    "measures.yml": ("      measures: measures.yml\n", "      engine:"),
    "mkdocs.es.yml": ("  - kubefolio/languages:\n      also: [es]\n", "  - macros:"),
}
"""A file of the demo → the option that keeps it in use, and the starter's line that follows this option."""
_EXTENDED = (".gitignore", ".gitattributes")


@frozen
class Answers:
    """The owner's answers, with which `kubefolio init` creates a site."""

    name: str
    """Name of the person, and of the site."""
    site_url: str = "http://127.0.0.1:8000/"
    context: str = ""
    """Context of the kubeconfig; `-` for the current one."""
    gitops: str = ""
    """URL or folder."""
    prometheus: str = ""
    snapshot: str = ""
    engine: str = "mkdocs"
    exposure: StatedExposure | None = None
    dump: str = ""
    """File or folder with the output of kubectl."""
    tunnels: tuple[str, ...] = ()
    role: str = ""
    """The person's job."""


def name_cluster(context: str, tunnels: Sequence[str]) -> dict[str, object]:
    """Return the `sources.kubernetes` option for a cluster whose tunnels tell their rules."""
    named = {} if context == "-" else {"context": context}
    return {**named, "tunnels": list(tunnels)}


def _read_templates() -> dict[str, str]:
    """Return the starter's files by path, without the bytecode that pip compiles next to the hooks."""
    templates = {}
    for file in sorted(_FOLDER.rglob("*")):
        path = file.relative_to(_FOLDER)
        if file.is_file() and path.parts[0] != "hooks":
            templates[path.as_posix()] = file.read_text("utf-8")
    for hook in sorted(find_asset("assets/starter/hooks", "hooks").glob("*.py")):
        templates[f"hooks/{hook.name}"] = hook.read_text("utf-8")
    return templates


def read_support_files() -> dict[str, str]:
    """Return the starter's files that belong to a version of kubefolio: hooks, and schemas for editors."""
    return {path: text for path, text in _read_templates().items() if path.startswith(("hooks/", ".schemas/"))}


def build_starter(answers: Answers) -> dict[str, str]:
    """Return the files of a new site by path."""
    values = {key: value or None for key, value in asdict(answers).items()}
    del values["exposure"]
    if answers.dump:
        values["context"] = {"dump": answers.dump}
    elif answers.tunnels:
        values["context"] = name_cluster(answers.context, answers.tunnels)
    values |= {"name": answers.name, "role": answers.role, "site_url": f"{answers.site_url.rstrip('/')}/"}
    files = _read_templates()
    as_yaml = {key: json.dumps(value, ensure_ascii=False) for key, value in values.items()}
    files["mkdocs.yml"] = Template(files["mkdocs.yml"]).substitute(as_yaml, exposure=_write_exposure(answers.exposure))
    files[POST] = files[POST].replace("$today", datetime.now(UTC).date().isoformat())
    files[".gitignore"] = files.pop("gitignore.txt")  # Git and the wheel's builder would apply a real one
    files[".gitattributes"] = "/history.jsonl merge=union\n/snapshot.age -text\n"
    return files


def _write_exposure(stated: StatedExposure | None) -> str:
    if stated is None:
        return "# To answer, type: kubefolio init"
    return format_stated(stated)


def is_fork(folder: Path) -> bool:
    """Return whether a folder is a fork of kubefolio that still has the example's site."""
    return "mkdocs.yml" in list_demo_files(folder)


def _add_edits(folder: Path, demo: set[str], config: str) -> str:
    """Return a new site's configuration with the owner's edits of the demo's."""
    file = folder / "mkdocs.yml"
    if file.name in demo or not file.exists():
        return config
    return keep_edits(read_demo_config(folder), file.read_text("utf-8-sig"), config)


def _replace_demo(folder: Path, demo: set[str], files: dict[str, str]) -> list[str]:
    """Write a new site's files, and remove those of the demo that nothing needs; return what to tell."""
    config = files["mkdocs.yml"]
    pages = {path: files[path] for path in demo & files.keys() if path.endswith(".md")}
    needed = find_needed(folder, demo, pages | {"mkdocs.yml": _add_edits(folder, demo, config)})
    removed = sorted(demo - {"mkdocs.yml", *needed})
    for path, (option, next_line) in _OPTIONS_OF_FILES.items():
        if path not in removed and (folder / path).exists():
            config = config.replace(next_line, option + next_line, 1)
    new = {path: text for path, text in files.items() if path in removed or not (folder / path).exists()}
    _write_files(new | {"mkdocs.yml": _add_edits(folder, demo, config)}, folder)
    for path in removed:
        if path not in new:
            (folder / path).unlink()

    listed = textwrap.fill(", ".join(removed), 100, break_on_hyphens=False)
    notes = [f"Removed the demo's options in mkdocs.yml, and its files. To get one back: git restore FILE\n{listed}"]
    kept = [f"{path}, which {user} needs" for path, user in sorted(needed.items())]
    kept += (f"{place}, which you edited" for place in locate_demo_text(folder, "".join(files.values())))
    if kept:
        advice = "Kept these files, which still have the demo's content. Rewrite or remove it before you publish:"
        notes.append("\n".join((advice, *kept)))
    return notes


def write_starter(files: dict[str, str], folder: Path) -> list[str]:
    """Write a new site into a folder that has none of its files, or the demo's; return what became of the demo.

    An existing `.gitignore` or `.gitattributes` is extended.
    """
    if demo := list_demo_files(folder):
        return _replace_demo(folder, demo, files)
    if (folder / FILE).exists():  # from a review for a README
        files = {path: text for path, text in files.items() if path != FILE}
    existing = [path for path in files if (folder / path).exists()]
    if taken := [path for path in existing if path not in _EXTENDED]:
        raise SettingsError(f"{folder} already has {taken[0]}, so nothing was written. Choose another folder")
    for path in existing:
        before = (folder / path).read_text(encoding="utf-8").removesuffix("\n")
        files = files | {path: f"{before}\n{files[path]}"}
    _write_files(files, folder)
    return []


def _write_files(files: dict[str, str], folder: Path) -> None:
    try:
        write_together({folder / path: text.encode() for path, text in files.items()})
    except OSError as error:
        reason = os.strerror(error.errno or 0)
        raise SettingsError(f"{folder} can't be written ({reason}). Correct that, or choose another folder") from error
