"""Released names from when `init --deploy` rewrote the lines of the owner's Dockerfile and pipeline."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path, PurePosixPath
from textwrap import indent

from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import Finding
from kubefolio.compat.key_passing import (
    OUR_BUILD,
    Lines,
    find_instruction,
    join_continued,
    mount_key,
    pass_in_workflow,
    pass_to_commands,
)
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.overrides import EDITION, FROM
from kubefolio.config.settings import Settings
from kubefolio.core.frozen import frozen
from kubefolio.facts.snapshot import ENCRYPTED_FILE, PUBLIC_FILE
from kubefolio.privacy.aliases import KEY
from kubefolio.scaffold.layout import read_if_there
from kubefolio.scaffold.own_build import (
    is_dockerfile,
    list_own_builds,
    list_own_files,
    locate_in_context,
    read_code,
    read_instructions,
)
from kubefolio.scaffold.packages import find_requirements
from kubefolio.scaffold.pipelines import name_build, needs_key
from kubefolio.scaffold.record import name_snapshot
from kubefolio.scaffold.repository import Repository, find_repository

_VARIABLES = r"(?P<variables>(?:\b[A-Z_]+=\S+ +)*)"
_BUILD = re.compile(
    rf"{_VARIABLES}"
    r"(?:(?:uvx|(?:uv|poetry|pipenv|pipx|docker) run) [^&;|]*?|\S*python3? -m )?"
    r"(?:[\w./-]*/)?(?:mkdocs(?:-material)?|properdocs|zensical) build(?P<options>(?: +[^\s&;|\\#]+)*)"
)
"""A build with what starts it."""
_DEPLOY = re.compile(rf"{_VARIABLES}(?:\w+ run |python3? -m )?(?P<command>mkdocs gh-deploy|mike deploy)\b")
_NO_COMMAND = re.compile(r"\s*(#|(- )?name:)")
_OLD_PYTHON = re.compile(r"(python:|python-version: *[\"']?)3\.(?:[6-9]|10)\b(?:\.\d+)?")
_SNAPSHOT = re.compile(rf"(?<![\w-])({re.escape(PUBLIC_FILE)}|{re.escape(ENCRYPTED_FILE)})\b")
_HAS_SOURCE = re.compile(rf"{FROM}|(?i:kubeconfig)")
_COPIES_ALL = re.compile(r"^(COPY|ADD) +(--\S+ +)*\./? |--mount=type=bind", re.MULTILINE)
_STAGE_START = re.compile(r"(?im)^ *(?=FROM(?: +--\S+)* +\S+(?: +AS +\S+)? *$)")
_STAGE_NAME = re.compile(r"(?i)FROM .* AS +(\S+)")
_ARGUMENT = re.compile(r"""(\w+)=("[^"]*"|'[^']*'|\S+)""")
_USE_OF_ARGUMENT = re.compile(r"\$\{?(?P<name>\w+)(?::-(?P<fallback>[^}]*))?\}?")


@frozen
class LineChange:
    """A line of the owner's, and what to write instead."""

    file: str
    number: int
    old: str
    new: str


def _has_build(code: str) -> bool:
    return any(command.search(code) for command in (_BUILD, _DEPLOY, OUR_BUILD))


def read_build_stages(dockerfile: Path) -> str:
    """Return the stages of a Dockerfile that build the site, with the stages that they're based on."""
    needed = ""
    for stage in reversed(_list_stages(dockerfile)):
        name = _STAGE_NAME.match(stage)
        is_base = name and re.search(rf"(?im)^FROM( +--\S+)* +{re.escape(name[1])}\s", needed)
        if is_base or _has_build(stage):
            needed = stage + needed
    return needed


def _list_stages(dockerfile: Path) -> list[str]:
    """Return the stages of a Dockerfile, with the defaults of its global arguments filled in."""
    arguments, *stages = _STAGE_START.split(read_instructions(dockerfile))
    defaults: dict[str, str] = {}

    def fill(text: str) -> str:
        return _USE_OF_ARGUMENT.sub(lambda use: defaults.get(use["name"]) or use["fallback"] or use[0], text)

    for name, value in _ARGUMENT.findall(arguments):
        defaults[name] = fill(value.strip("\"'"))
    return [fill(stage) for stage in stages]


def list_line_changes(
    repository: Repository, command: str, site_dir: str, *, needs_key: bool = False
) -> Iterator[LineChange]:
    """Yield the lines that have to change. `command` installs kubefolio and builds into `site_dir`."""
    builds = list_own_builds(repository)
    dockerfiles = [repository.locate(str(file)) for file in builds if is_dockerfile(file)]
    for file in list_own_files(repository):
        text = read_if_there(file)
        code = read_code(file)
        lines = dict(enumerate(text.splitlines(), 1))
        changed = dict(lines)
        commands = [number for number, line in lines.items() if not _NO_COMMAND.match(line)]
        for number in commands if file in builds else ():
            changed[number] = _change_line(_complete_ours(lines, number, code, command), code, command, site_dir)
        has_one_snapshot = "--from" in command  # several clusters each name their own
        for number in commands if has_one_snapshot and "kubefolio" in code.lower() else ():
            changed[number] = _SNAPSHOT.sub(name_snapshot(), changed[number])
        if is_dockerfile(file):
            _prepare_instructions(changed, commands, locate_in_context(".", file, repository), needs_key=needs_key)
        elif needs_key:
            pass_to_commands(changed, commands, dockerfiles)
            pass_in_workflow(text, changed, dockerfiles)
        for number, line in lines.items():
            if changed[number] != line:
                yield LineChange(file.as_posix(), number, line, changed[number])


def _prepare_instructions(lines: Lines, commands: list[int], folder: str, *, needs_key: bool) -> None:
    """Give each build in a Dockerfile the key, and the first one the site's files."""
    builds = [number for number in commands if OUR_BUILD.search(lines[number])]
    for number in builds if needs_key else ():
        mount_key(lines, number)
    start = find_instruction(lines, builds[0]) if builds else 0
    earlier = "\n".join(lines[number] for number in commands if number <= start)
    copied = " ".join(re.findall(r"(?m)^COPY .*", earlier))
    names_each = all(name in copied for name in ("public.yml", "snapshot", "history", "vendor"))
    has_folder = re.search(rf" (\./)?{re.escape(folder)}/?\.? ", copied) if folder != "." else None
    if start and not (names_each or has_folder or _COPIES_ALL.search(earlier)):
        lines[start] = f"COPY {folder} .\n{lines[start]}"


def _complete_ours(lines: Lines, number: int, code: str, command: str) -> str:
    """Return a line with what its `kubefolio build` lacks. `code` is the whole file."""
    build = OUR_BUILD.search(lines[number])
    if not build:
        return lines[number]
    install = command.partition(" && ")[0]
    requirements = re.escape(install.rpartition(" ")[2])
    completed = build[0]
    if "--from" not in join_continued(lines, number)[build.end() :] and not _HAS_SOURCE.search(code):
        completed += command.partition("kubefolio build")[2]
    if EDITION not in code:
        completed = f"{EDITION}=public {completed}"
    has_environment = " run " in build[0]  # as with `uv run`, whose project names the packages
    if not has_environment and not re.search(
        rf"\b(install|sync|FROM|image)\b[^&;\n]*({requirements}|kubefolio)", code.replace("\\\n", " ")
    ):
        completed = f"{install} && {completed}"
    return lines[number].replace(build[0], completed, 1)


def _change_line(line: str, code: str, command: str, site_dir: str) -> str:
    """Return a line with our command in place of an engine's, and with a Python that kubefolio runs on."""
    install, _, ours = command.partition(" && ")
    if (deploy := _DEPLOY.search(line)) and FROM not in code:
        variables = f"{deploy['variables']}{EDITION}=public {FROM}={name_snapshot()}"
        return line.replace(deploy[0], f"{install} && {variables} {deploy['command']}")
    build = _BUILD.search(line)
    if not build:
        return _OLD_PYTHON.sub(r"\g<1>3.13", line)
    command = f"{install} && {build['variables']}{ours}"
    option = re.search(r" (?:-f|--config-file)[ =](\S+)", build["options"])
    config = PurePosixPath(option[1] if option else "mkdocs.yml")
    if config.name not in ("mkdocs.yml", "zensical.toml"):
        command += f" -f {config.name}"
    output = re.search(r" (?:-d|--site-dir)[ =](\S+)", build["options"])
    if output and PurePosixPath(output[1]) != PurePosixPath(site_dir):
        command += f" && mkdir -p {output[1]} && cp -R {site_dir}/. {output[1]}"
    if config.parent != PurePosixPath():
        command = f"(cd {config.parent} && {command})"
    return line.replace(build[0], command)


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
