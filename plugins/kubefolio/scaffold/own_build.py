"""What to change in the owner's own Dockerfile or pipeline, so that it builds the site with kubefolio."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from kubefolio.config.overrides import EDITION, FROM
from kubefolio.core.frozen import frozen
from kubefolio.facts.snapshot import ENCRYPTED_FILE, PUBLIC_FILE
from kubefolio.scaffold.existing_pipelines import PIPELINES
from kubefolio.scaffold.key_passing import (
    OUR_BUILD,
    Lines,
    find_instruction,
    join_continued,
    mount_key,
    pass_in_workflow,
    pass_to_commands,
)
from kubefolio.scaffold.layout import is_ours, read_if_there
from kubefolio.scaffold.record import name_snapshot
from kubefolio.scaffold.repository import Repository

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
_ENDS_OF_TEXTS = (".dockerignore", ".md", ".txt")
_SNAPSHOT = re.compile(rf"(?<![\w-])({re.escape(PUBLIC_FILE)}|{re.escape(ENCRYPTED_FILE)})\b")
_HAS_SOURCE = re.compile(rf"{FROM}|(?i:kubeconfig)")
_COPIES_ALL = re.compile(r"^(COPY|ADD) +(--\S+ +)*\./? |--mount=type=bind", re.MULTILINE)
_BACKSLASH = r"\\ *\n\s*"
_HERE_DOCUMENT = r"""<<-? *["']?(?P<end>[\w.-]+)(?s:.*?)\n *(?P=end)$"""
_CONTINUATION = re.compile(f"{_BACKSLASH}|{_HERE_DOCUMENT}", re.MULTILINE)
_KEYWORD = re.compile(r"(?m)^ *[A-Za-z]+ ")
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


def is_dockerfile(file: Path) -> bool:
    return "Dockerfile" in file.name or file.name == "Containerfile"


def locate_in_context(path: str, dockerfile: Path, repository: Repository) -> str:
    """Return a path of the site as a Dockerfile names it. One above the site's folder has the whole repository."""
    return repository.locate(path) if ".." in dockerfile.parts else path


def read_code(file: Path) -> str:
    """Return a file's text with empty lines in place of comments, and of the names of steps."""
    return "\n".join("" if _NO_COMMAND.match(line) else line for line in read_if_there(file).splitlines())


def read_instructions(dockerfile: Path) -> str:
    """Return a Dockerfile with one line for each instruction, and keywords in capitals. Positions are `read_code`'s."""
    code = read_code(dockerfile).replace("\t", " ")
    joined = _CONTINUATION.sub(lambda lines: re.sub(r"[\\\n]", " ", lines[0]), code)
    return _KEYWORD.sub(lambda keyword: keyword[0].upper(), joined)


def list_own_files(repository: Repository) -> list[Path]:
    """Return the owner's Dockerfiles, followed by their pipelines. Outside the site's folder, they must name it."""
    files = {*Path().glob("*Dockerfile*"), *Path().glob("Containerfile")}
    files.update(file for file in Path().glob("*/*Dockerfile*") if not file.with_name("mkdocs.yml").exists())
    at_root = [file for pattern in PIPELINES for file in repository.root.glob(pattern)]
    naming_site = [file for file in at_root if not repository.slug or repository.folder in read_if_there(file)]
    files.update(naming_site)
    if any(map(is_dockerfile, naming_site)):  # a pipeline builds that one without naming the folder
        files.update(file for file in at_root if not is_dockerfile(file) and not _builds_site(file))
    own = (file for file in files if not (is_ours(file) or file.name.endswith(_ENDS_OF_TEXTS)))
    return sorted(own, key=lambda file: (not is_dockerfile(file), file))


def list_own_builds(repository: Repository) -> list[Path]:
    """Return the owner's files that build the site, with kubefolio or without."""
    return list(filter(_builds_site, list_own_files(repository)))


def _builds_site(file: Path) -> bool:
    return _has_build(read_code(file))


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


def runs_kubefolio(file: Path) -> bool:
    """Return whether the owner has changed their build to use kubefolio."""
    code = read_code(file)
    return FROM in code or bool(OUR_BUILD.search(code))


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
