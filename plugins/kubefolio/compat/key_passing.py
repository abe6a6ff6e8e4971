"""Released as `scaffold.key_passing`: change the owner's lines, so that the site's build gets the alias key."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Collection

import yaml

from kubefolio.core.yaml_nodes import child, list_pairs
from kubefolio.privacy.aliases import KEY, KEY_FILE

Lines = dict[int, str]
"""The lines of a file by number. A changed line can have several."""

_SECRET = "alias-key"  # noqa: S105  # its ID
SECRET_OPTION = f"--secret id={_SECRET},env={KEY}"
_MOUNT = f"--mount=type=secret,id={_SECRET},mode=0444"
"""Its mode lets a USER other than root read it."""
_FROM_GITHUB = f"${{{{ secrets.{KEY} }}}}"
_HAS_SECRETS = "github.actor != 'dependabot[bot]' && !github.event.pull_request.head.repo.fork"
OUR_BUILD = re.compile(r"(?:(?<![\w=,-])[A-Z_]+=\S+ +)*(?:\S+ (?:-m|run) |[\w./-]*/)?kubefolio build\b")
"""The command with its variables."""
_READS_SNAPSHOT = re.compile(r"kubefolio build\b|gh-deploy|mike deploy|snapshot\.age")
_IMAGE_BUILD = re.compile(r"\b(?:docker(?: buildx| image)?|podman|buildah|nerdctl) (?:build|bud)\b")
_FILE_OPTION = re.compile(r" (?:-f|--file)[ =][\"']?([^\s\"']+)")
_SHELL_STATE = re.compile(r"\b(?:cd|export|source|if|for)\b|/activate|--mount|<<")
"""What the rest of a RUN may depend on, so that it can't be split."""


def find_instruction(lines: Lines, number: int) -> int:
    """Return the number of the line with the RUN that a line belongs to; 0 if there's none."""
    return next((start for start in range(number, 0, -1) if lines[start].lstrip().startswith("RUN ")), 0)


def mount_key(lines: Lines, number: int) -> None:
    """Mount the key for the build in a Dockerfile's line. If that can have its own RUN, no installer sees the key."""
    start = find_instruction(lines, number)
    build = OUR_BUILD.search(lines[number])
    if not (start and build):
        return
    head = lines[number][: build.start()]
    command = lines[number][build.start() :]
    before = "\n".join((*(lines[earlier] for earlier in range(start, number)), head))
    if "type=secret" in before and KEY in before + command:  # the owner may have mounted it in another way
        return
    if KEY_FILE not in command:
        command = f"{KEY_FILE}=/run/secrets/{_SECRET} {command}"
    installation, separator, rest = head.rpartition(" && ")
    if separator and installation.strip() and not rest and not _SHELL_STATE.search(before):
        lines[number] = f"{installation}\nRUN {_MOUNT} {command}"
        return
    lines[number] = head + command
    if f"id={_SECRET}" not in before:
        lines[start] = lines[start].replace("RUN ", f"RUN {_MOUNT} ", 1)


def pass_to_commands(lines: Lines, commands: list[int], dockerfiles: Collection[str]) -> None:
    """Add the secret to each command that builds one of these Dockerfiles, which are named from the root."""
    for number in commands:
        line = lines[number]
        build = _IMAGE_BUILD.search(line)
        if not build:
            continue
        command = join_continued(lines, number)[build.start() :]
        command = re.split(r"&&|;|\|", command)[0]
        named = _FILE_OPTION.search(command)
        files = [named[1]] if named else [f"{word}/Dockerfile" for word in command.split()]
        has_key = "--secret" in command and KEY in command
        if not has_key and any(_is_among(file, dockerfiles) for file in files):
            lines[number] = line.replace(build[0], f"{build[0]} {SECRET_OPTION}", 1)


def join_continued(lines: Lines, number: int) -> str:
    """Return a line together with those that a backslash adds to it."""
    command = lines[number]
    while command.endswith("\\"):
        number += 1
        command = command.removesuffix("\\") + lines.get(number, "")
    return command


def _is_among(file: str, dockerfiles: Collection[str]) -> bool:
    path = posixpath.normpath(file)
    return path in dockerfiles or path.replace("Dockerfile", "Containerfile") in dockerfiles


def pass_in_workflow(text: str, lines: Lines, dockerfiles: Collection[str]) -> None:
    """Give GitHub's secret to the steps that need it. `text` is the workflow before `lines` were changed."""
    try:
        workflow = yaml.compose(text, yaml.SafeLoader)
    except yaml.YAMLError:
        return
    runs_for_forks = "pull_request" in _read_source(child(workflow, "on"), text)
    for _, job in list_pairs(child(workflow, "jobs")):
        steps = child(job, "steps")
        is_inherited = any(child(child(parent, "env"), KEY) for parent in (workflow, job))
        uses_key = False
        for step in steps.value if isinstance(steps, yaml.SequenceNode) else ():
            if _is_image_action(step, dockerfiles):
                uses_key = True
                _pass_to_action(step, text, lines)
            elif _runs_with_key(step, lines):
                uses_key = True
                if not (is_inherited or child(child(step, "env"), KEY)):
                    _add_option(step, "env", KEY, _FROM_GITHUB, lines)
        if uses_key and runs_for_forks and not child(job, "if"):
            _add_entry(job, f"if: {_HAS_SECRETS}", lines)


def _read_source(node: yaml.Node | None, text: str) -> str:
    return text[node.start_mark.index : node.end_mark.index] if node else ""


def _read_scalar(mapping: yaml.Node | None, key: str) -> str:
    node = child(mapping, key)
    return str(node.value) if isinstance(node, yaml.ScalarNode) else ""


def _is_image_action(step: yaml.Node, dockerfiles: Collection[str]) -> bool:
    inputs = child(step, "with")
    file = _read_scalar(inputs, "file") or f"{_read_scalar(inputs, 'context') or '.'}/Dockerfile"
    return "docker/build-push-action" in _read_scalar(step, "uses") and _is_among(file, dockerfiles)


def _runs_with_key(step: yaml.Node, lines: Lines) -> bool:
    script = child(step, "run") or child(child(step, "with"), "arguments")
    if not script:
        return False
    last = script.end_mark.line + bool(script.end_mark.column)  # a block ends at the start of the next line
    code = "\n".join(lines.get(number, "") for number in range(script.start_mark.line + 1, last + 1))
    return f"env={KEY}" in code or bool(_READS_SNAPSHOT.search(code))


def _pass_to_action(step: yaml.Node, text: str, lines: Lines) -> None:
    """Add the key to the `secrets` of docker/build-push-action, which has one on each line."""
    inputs = child(step, "with")
    secrets = child(inputs, "secrets")
    entry = f"{_SECRET}={_FROM_GITHUB}"
    given = _read_source(secrets, text) + _read_scalar(inputs, "secret-envs")
    if KEY in given or f"{_SECRET}=" in given:
        return
    if not isinstance(secrets, yaml.ScalarNode):
        _add_option(step, "with", "secrets", entry, lines)
        return
    number = secrets.start_mark.line + 1
    source = _read_source(secrets, text)
    if block := re.match(r"\|.*\n+( +)", source):
        lines[number] += f"\n{block[1]}{entry}"
    else:
        lines[number] = lines[number].replace(source, json.dumps(f"{secrets.value}\n{entry}"), 1)


def _add_option(step: yaml.Node, section: str, key: str, value: str, lines: Lines) -> None:
    """Add an entry to a step's `env` or `with`."""
    mapping = child(step, section)
    quoted = f"{key}: {json.dumps(value)}"
    if not isinstance(mapping, yaml.MappingNode):
        _add_entry(step, f"{section}: {{{quoted}}}", lines)
    else:
        _add_entry(mapping, quoted if mapping.flow_style else f"{key}: {value}", lines)


def _add_entry(mapping: yaml.Node, entry: str, lines: Lines) -> None:
    """Put an entry before the first one of a mapping."""
    if not (isinstance(mapping, yaml.MappingNode) and mapping.value):
        return
    first = mapping.value[0][0].start_mark
    line = lines[first.line + 1]
    separator = ", " if mapping.flow_style else "\n" + " " * first.column
    lines[first.line + 1] = line[: first.column] + entry + separator + line[first.column :]
