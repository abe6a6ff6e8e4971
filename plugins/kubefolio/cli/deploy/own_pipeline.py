"""Show the recipe for the owner's own Dockerfile and pipeline, and check the little that their text can tell."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from kubefolio.cli.deploy.writers.layout import has_collector
from kubefolio.cli.deploy.writers.own_build import (
    is_dockerfile,
    list_own_builds,
    list_own_files,
    list_site_images,
    read_code,
    read_instructions,
    runs_kubefolio,
)
from kubefolio.cli.deploy.writers.pipelines import find_site_dir, name_build, needs_key
from kubefolio.cli.deploy.writers.recipe import lacks_fetch_step, list_site_pipelines, render_recipe
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_repository
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.settings import Settings
from kubefolio.facts.snapshot import PUBLIC_FILE
from kubefolio.privacy.aliases import KEY
from kubefolio.publish.seal import SEAL
from kubefolio.support.text import line_at

_KEY_IN_IMAGE = re.compile(rf"^ *(ARG|ENV) .*(?<![\w/]){KEY}\b", re.MULTILINE)
_KEY_AS_ARGUMENT = re.compile(rf"--build-arg[ =]\S*{KEY}\b|build-args:(.*\n(?= +\w+=))*.*\b{KEY}\b")


def show_recipe(settings: Settings) -> Iterator[ResultLine]:
    """Yield what `init` prints of the recipe, as information; nothing once the owner has followed all of it."""
    repository = find_repository()
    is_new = not _list_runners(repository)
    if recipe := render_recipe(repository, settings, with_steps=is_new, with_schedule=has_collector()):
        yield ResultLine("change", f"To publish the site, add the lines that begin with +.\n\n{recipe}")


def check_own_pipeline(settings: Settings) -> Iterator[ResultLine]:
    """Yield the mistakes, what's left of the recipe, and what only a run of the pipeline can show."""
    repository = find_repository()
    yield from find_mistakes(settings)
    runners = _list_runners(repository)
    if not runners:
        recipe = render_recipe(repository, settings, with_steps=True, with_schedule=has_collector())
        text = f"found no step that runs kubefolio. Add the lines that begin with +.\n\n{recipe}"
        # If we can't find their old build either, a script may run ours.
        yield ResultLine("error" if list_own_builds(repository) else "warning", text, "Pipeline")
        return
    text = f"found kubefolio's build in {_join(runners)}"
    if guarded := [file for file in list_own_files(repository) if is_dockerfile(file) and SEAL in read_code(file)]:
        text += f", and {SEAL} in {_join(guarded)}"
    passed = ResultLine("ok", text, "Pipeline")
    if recipe := render_recipe(repository, settings, with_steps=False, with_schedule=_lacks_schedule(repository)):
        left = replace(passed, level="warning", text=f"{text}, but this is left to do.\n\n{recipe}")
        yield replace(left, level="error") if lacks_fetch_step(repository) else left
    else:
        yield passed
    yield ResultLine("skipped", _describe_unchecked(settings), "Pipeline")


def _list_runners(repository: SiteRepository) -> list[Path]:
    return list(filter(runs_kubefolio, list_own_files(repository)))


def _join(files: list[Path]) -> str:
    return ", ".join(file.as_posix() for file in files)


def _lacks_schedule(repository: SiteRepository) -> bool:
    """Return whether a collector's data would wait for the next push. Only GitHub has its schedules in a file."""
    if not has_collector():
        return False
    workflows = [file for file in list_site_pipelines(repository) if file.parent.name == "workflows"]
    return bool(workflows) and not any("cron" in read_code(file) for file in workflows)


def _describe_unchecked(settings: Settings) -> str:
    needs = "all commits and your key" if needs_key(settings) else "all commits"
    text = f"not checked: whether that build runs, and gets {needs}. CI's log shows it"
    if has_collector():
        text += ".\nCheck there that a scheduled run publishes the site too"
        if list_site_images(find_repository(), find_site_dir()):
            text += ", under a new tag"
    return text


def find_mistakes(settings: Settings) -> Iterator[ResultLine]:
    """Yield what would give the key away, and builds from a plain snapshot that's no longer saved."""
    for file in list_own_files(find_repository()):
        code = read_code(file)
        name = file.as_posix()
        instructions = read_instructions(file) if is_dockerfile(file) else code
        if match := _KEY_IN_IMAGE.search(instructions) or _KEY_AS_ARGUMENT.search(code):
            text = "puts the alias key into the image or its provenance. Remove this: only the site's build needs it"
            yield ResultLine("error", text, file=name, line=line_at(code, match.end()))
        if "pull_request_target" in code and KEY in code:
            yield ResultLine("error", "pull_request_target can give a fork your alias key. Use pull_request", file=name)
        if runs_kubefolio(file) and PUBLIC_FILE in code and needs_key(settings) and not settings.clusters:
            text = f"has to build with the secret {KEY}, as: {name_build(settings)}"
            yield ResultLine("error", text, file=name, line=line_at(code, code.index(PUBLIC_FILE)))


def warn_of_other_builds() -> Iterator[ResultLine]:
    """Yield a warning if the owner's files build the site too, beside the pipeline that kubefolio writes."""
    if others := [file for file in list_own_builds(find_repository()) if not runs_kubefolio(file)]:
        text = f"Your own build in {_join(others)} lacks the cluster's data."
        yield ResultLine("warning", f"{text} Remove it, or publish with it instead: kubefolio init --deploy own")
