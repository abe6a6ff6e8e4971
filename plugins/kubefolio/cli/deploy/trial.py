"""Build the site as its pod or CI will, and say what nginx would block in it."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from kubefolio.cli.deploy.edition import find_edition, read_default_edition
from kubefolio.cli.deploy.way import find_way_of_ci
from kubefolio.cli.deploy.writers.layout import (
    find_pipeline,
    find_site_dockerfile,
    find_values,
    has_collector,
    read_if_there,
)
from kubefolio.cli.deploy.writers.own_build import list_own_builds, read_strictness, runs_kubefolio
from kubefolio.cli.deploy.writers.pipelines import UNATTENDED, list_snapshots, name_build
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import MARKS, ResultLine, working
from kubefolio.collect.reading.collected import has_snapshot
from kubefolio.config.load import load_settings
from kubefolio.config.overrides import EDITION, export_overrides, override
from kubefolio.config.project import load_project
from kubefolio.config.settings import Settings
from kubefolio.privacy.blocked import find_blocked
from kubefolio.publish.committed_history import copy_committed_history

_LIVE_BUILD = f"kubefolio build {UNATTENDED}"
_SETTING = "contentSecurityPolicy"
_NAMED_EDITION = re.compile(rf"^[^#\n]*{EDITION}[:=][ \"']*(\w+)", re.MULTILINE)
_KINDS = {
    "connect-src": "requests",
    "font-src": "fonts",
    "form-action": "forms",
    "frame-src": "frames",
    "img-src": "pictures",
    "manifest-src": "manifests",
    "media-src": "videos",
    "object-src": "embedded files",
    "script-src": "scripts",
    "style-src": "styles",
}


def check_build(settings: Settings, values: dict[str, Any]) -> Iterator[ResultLine]:
    """Yield whether the site builds on this computer, and what its pages won't be allowed to load."""
    if values.get("mode") != "image":
        command = "kubefolio build --no-strict"
    else:
        command = name_build(settings) if _has_snapshots(settings) else _LIVE_BUILD
        command = _follow_pipelines(command, [Path(find_site_dockerfile())])
    with TemporaryDirectory(prefix="kubefolio-") as folder:
        build = _build(command, folder, find_edition(values))
        yield build
        if build.level == "ok":
            yield _check_policy(Path(folder, "site"), values, settings)
        else:
            yield ResultLine("skipped", "not checked: it needs the build", "Policy")


def check_pages_build(settings: Settings) -> ResultLine:
    """Return whether the command of the pipeline for Pages, or of the owner's, builds the public site here."""
    repository = find_repository()
    ours = Path(find_pipeline(repository, "site"))
    pipelines = [ours] if ours.exists() and find_way_of_ci() != "own" else list_own_builds(repository)
    for pipeline in pipelines:
        named = _NAMED_EDITION.findall(read_if_there(pipeline))
        if "private" in (named or [read_default_edition()]):
            text = f"would publish the private site. Set {EDITION} to public for its build"
            return ResultLine("error", text, file=pipeline.as_posix())
    if _has_snapshots(settings):
        command = name_build(settings)
    elif has_collector():  # it hasn't pushed yet, and will read what this computer does
        command = _LIVE_BUILD
    else:
        return ResultLine("skipped", "not checked: the snapshot is on a collector's branch", "Build")
    with TemporaryDirectory(prefix="kubefolio-") as folder:
        return _build(_follow_pipelines(command, pipelines), folder, "public")


def _follow_pipelines(command: str, pipelines: list[Path]) -> str:
    """Return our pipelines' command, but as strict as the build in these files, if they have one."""
    flags = {read_strictness(file) for file in pipelines if runs_kubefolio(file)}
    if not flags or UNATTENDED in flags:
        return command
    return command.replace(UNATTENDED, "--no-strict" if "--no-strict" in flags else "--strict")


def _has_snapshots(settings: Settings) -> bool:
    return all(has_snapshot(Path(file)) for _, file, _ in list_snapshots(settings))


def _build(command: str, folder: str, edition: str) -> ResultLine:
    """Return whether a build succeeds. The owner's site and history stay as they are."""
    arguments = [sys.executable, "-m", *command.split(), f"--site-dir={folder}/site"]
    with working("Building the site"), override(edition=edition, history=f"{folder}/history.jsonl"):
        copy_committed_history(load_project(CONFIG))
        build = subprocess.run(arguments, env=export_overrides(), capture_output=True, check=False)  # noqa: S603  # ours
    if build.returncode:
        if edition != load_settings(CONFIG).edition:
            command = f"{EDITION}={edition} {command}"
        text = "\n".join((f"the {edition} site doesn't build", *_list_errors(build.stderr)[:1]))
        return ResultLine("error", text, "Build", next=f"{command}  # says more")
    return ResultLine("ok", f"the {edition} site builds on this computer", "Build")


def _list_errors(output: bytes) -> list[str]:
    """Return the first line of each error that a build printed."""
    mark, _ = MARKS["error"]
    return re.findall(rf"(?m)^  {re.escape(mark)} (.+)", output.decode(errors="replace"))


def _check_policy(site: Path, values: dict[str, Any], settings: Settings) -> ResultLine:
    allowed = {}
    for directive, sources in read_section(values, _SETTING).items():
        if not isinstance(sources, list):
            return ResultLine("error", f"{_SETTING}.{directive}: write a list, in [ ]", file=find_values())
        allowed[directive] = list(map(str, sources))
    name = _SETTING
    place = find_values()
    if settings.content_security_policy:  # it replaces the chart's
        allowed = {directive: list(sources) for directive, sources in settings.content_security_policy.items()}
        name = "content_security_policy"
        place = "the options of the kubefolio plugin"
    blocked = find_blocked(site, str(values.get("host")), allowed)
    if not blocked:
        return ResultLine("ok", "found nothing in your pages that nginx blocks", "Policy")
    for directive, sources in blocked.items():
        allowed[directive] = [*allowed.get(directive, ()), *sources]
    kinds = ", ".join(_KINDS[directive] for directive in blocked)
    if find_edition(values) == "private":
        text = f"nginx will block some {kinds} on the private site. Allow only what may see its pages, in {name}"
        return ResultLine("skipped", text, "Policy")
    setting = yaml.safe_dump({name: allowed}, default_flow_style=None, width=sys.maxsize)
    text = f"nginx will block some {kinds}.\nTo allow them, set in {place}:\n{setting.rstrip()}"
    return ResultLine("warning", text, "Policy")
