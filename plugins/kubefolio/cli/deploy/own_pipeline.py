"""What the owner's own Dockerfile and pipeline lack to build the site with kubefolio."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from textwrap import indent

from pathspec import GitIgnoreSpec, PathSpec, Pattern

from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import Finding
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.overrides import EDITION
from kubefolio.config.settings import Settings
from kubefolio.core.text import line_at
from kubefolio.facts.snapshot import PRIVATE_FILE
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.written import list_unpublished
from kubefolio.pipeline.recording.history import locate_private
from kubefolio.privacy.aliases import KEY
from kubefolio.privacy.decisions import FILE
from kubefolio.scaffold.key_passing import SECRET_OPTION
from kubefolio.scaffold.own_build import (
    is_dockerfile,
    list_line_changes,
    list_own_builds,
    list_own_files,
    locate_in_context,
    read_build_stages,
    read_code,
    read_instructions,
)
from kubefolio.scaffold.packages import find_requirements
from kubefolio.scaffold.pipelines import list_snapshots, name_build, needs_key
from kubefolio.scaffold.record import name_snapshot
from kubefolio.scaffold.repository import Repository, find_repository
from kubefolio.scaffold.vendor import list_wheels

_KEY_IN_IMAGE = re.compile(rf"^ *(ARG|ENV) .*(?<![\w/]){KEY}\b", re.MULTILINE)
_KEY_AS_ARGUMENT = re.compile(rf"--build-arg[ =]\S*{KEY}\b|build-args:(.*\n(?= +\w+=))*.*\b{KEY}\b")
_KEY_AS_SECRET = re.compile(rf"alias-key|--secret.*{KEY}|=\W*secrets\.{KEY}")
_ALL_COMMITS = re.compile(r"(fetch-depth|GIT_DEPTH):\W*(value:\W*)?0\b|--unshallow")
_SLIM_IMAGE = re.compile(r"\bslim\b")
_GIT_PACKAGE = re.compile(r"(?<![.\w-])git\b")
_WHY_COMMITS = "because only past commits tell CI that a page used to be private"
_ALPINE = re.compile(r"^ *(FROM|image:) .*(python:\S*alpine|squidfunk/mkdocs-material|zensical/zensical)", re.MULTILINE)


def check_own_pipeline(settings: Settings) -> Iterator[Finding]:
    """Yield the lines to change, and what has to be checked by hand."""
    repository = find_repository()
    builds = list_own_builds(repository)
    findings = list(describe_line_changes(settings, "change this line"))
    for file in list_own_files(repository):
        findings += _find_mistakes(file, builds_site=file in builds)
    for dockerfile in filter(is_dockerfile, builds):
        findings += _check_dockerignore(dockerfile, settings, repository)
    if not builds:
        text = f"found no Dockerfile or pipeline that builds the site. Yours has to run\n+ {_name_command(settings)}"
        findings.append(Finding("warning", text, "Pipeline"))
    elif needs_key(settings) and not findings:
        findings += _doubt_key(builds, repository)
    if builds and _has_private_pages(settings):
        findings += _check_past_commits(builds, repository)
    files = ", ".join(file.as_posix() for file in builds)
    yield from findings or [Finding("ok", f"{files} runs kubefolio", "Pipeline")]


def describe_line_changes(settings: Settings, advice: str) -> Iterator[Finding]:
    """Yield each line to change. It's an error if the build would lack its snapshot or its key, else a warning."""
    site_dir = str(read_config(CONFIG).get("site_dir") or "site")
    for change in list_line_changes(
        find_repository(), _name_command(settings), site_dir, needs_key=needs_key(settings)
    ):
        text = f"{advice}\n- {change.old}\n{indent(change.new, '+ ')}"
        lacks_data = any(word in change.new and word not in change.old for word in (KEY, name_snapshot()))
        yield Finding("error" if lacks_data else "warning", text, file=change.file, line=change.number)


def _name_command(settings: Settings) -> str:
    return f"pip install -r {find_requirements()} && {EDITION}=public {name_build(settings)}"


def _find_mistakes(file: Path, *, builds_site: bool) -> Iterator[Finding]:
    """Yield what would give the key away, or keep kubefolio from being installed."""
    code = read_code(file)
    name = file.as_posix()
    instructions = read_instructions(file) if is_dockerfile(file) else code
    if match := _KEY_IN_IMAGE.search(instructions) or _KEY_AS_ARGUMENT.search(code):
        text = "puts the alias key into the image or its provenance. Remove this, and only mount the key as a secret"
        yield Finding("error", text, file=name, line=line_at(code, match.end()))
    if "pull_request_target" in code and KEY in code:
        yield Finding("error", "pull_request_target can give a fork your alias key. Use pull_request", file=name)
    if builds_site and (match := _ALPINE.search(instructions)):
        text = "this image is Alpine, for which kubefolio lacks wheels. Build the site in python:3.13-slim"
        yield Finding("warning", text, file=name, line=line_at(code, match.end()))


def _doubt_key(builds: list[Path], repository: Repository) -> Iterator[Finding]:
    """Yield a warning if no pipeline names the key, as with a builder or a CI whose syntax we don't know."""
    code = "\n".join(read_code(file) for file in list_own_files(repository) if not is_dockerfile(file))
    if any(map(is_dockerfile, builds)) and not _KEY_AS_SECRET.search(code):
        text = f"found no step that passes the key to the image's build. With Docker, that's {SECRET_OPTION}"
        yield Finding("warning", text, "Pipeline")
    elif KEY not in code and not repository.is_gitlab:  # which gives each job all variables
        yield Finding("warning", f"check that the build gets the secret {KEY} as a variable", "Pipeline")


def _has_private_pages(settings: Settings) -> bool:
    files = PrivateFiles(CONFIG, list_unpublished(CONFIG), settings.private_docs)
    return any(path.endswith(PAGE_SUFFIXES) for path in files.paths)


def _check_past_commits(builds: list[Path], repository: Repository) -> Iterator[Finding]:
    """Yield what keeps Git's history from the build, which would then publish a page that lost its private mark."""
    for file in list_own_files(repository):
        code = read_code(file)
        builds_site = file in builds or _KEY_AS_SECRET.search(code)  # other workflows may only lint
        if not builds_site or _ALL_COMMITS.search(code):
            continue
        if "actions/checkout" in code:
            yield Finding("warning", f"give actions/checkout 'fetch-depth: 0', {_WHY_COMMITS}", file=file.as_posix())
        if file.name == ".gitlab-ci.yml":
            yield Finding("warning", f"set the variable GIT_DEPTH to 0, {_WHY_COMMITS}", file=file.as_posix())
    for dockerfile in filter(is_dockerfile, builds):
        file, ignored = _read_dockerignore(dockerfile, repository)
        code = read_build_stages(dockerfile)
        if ignored.match_file(".git/HEAD"):
            text = f"add the line !.git at the end, {_WHY_COMMITS}.\nKeep .git out of the final image"
            yield Finding("warning", text, file=file.as_posix())
        if _SLIM_IMAGE.search(code) and not _GIT_PACKAGE.search(code):
            text = f"install git, which a slim image lacks, {_WHY_COMMITS}"
            yield Finding("warning", text, file=dockerfile.as_posix())


def _read_dockerignore(dockerfile: Path, repository: Repository) -> tuple[Path, PathSpec[Pattern]]:
    """Return the file that says what a Dockerfile's context leaves out, and its patterns."""
    file = Path(f"{dockerfile}.dockerignore")
    if not file.exists():
        context = repository.root if ".." in dockerfile.parts else Path()
        file = context / ".dockerignore"
    # Docker's patterns are like Git's, but always begin at the top folder, and the last one that matches always wins.
    patterns = [re.sub(r"^(!?)(\.?/)?", r"\1/", line.strip()) for line in read_code(file).splitlines() if line.strip()]
    return file, PathSpec(GitIgnoreSpec.from_lines(patterns).patterns)


def _check_dockerignore(dockerfile: Path, settings: Settings, repository: Repository) -> Iterator[Finding]:
    """Yield the lines with which `COPY . .` takes what the build needs, and nothing that's only for the owner."""
    file, ignored = _read_dockerignore(dockerfile, repository)
    needed = [FILE, find_requirements(), *(wheel.as_posix() for wheel in list_wheels())]
    for _, snapshot, history in list_snapshots(settings):
        needed += [snapshot, history]
    locate = partial(locate_in_context, dockerfile=dockerfile, repository=repository)
    lines = [f"!{path}" for path in map(locate, needed) if ignored.match_file(path)]
    private_history = locate_private(Path(settings.history))
    if not ignored.match_file(locate(PRIVATE_FILE)):
        lines.append(locate(PRIVATE_FILE))
    if not ignored.match_file(locate(private_history.as_posix())):
        lines.append(locate(private_history.parent.as_posix()))
    if lines:
        text = "add these lines at the end\n" + indent("\n".join(lines), "+ ")
        is_broken = lines[0].startswith("!")  # the other files only exist on the owner's computer
        yield Finding("error" if is_broken else "warning", text, file=file.as_posix())
