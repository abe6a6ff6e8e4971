"""Translate a command line of 0.1.0 before it's parsed."""

import os
import signal
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from importlib import import_module
from pathlib import Path

import click

from kubefolio.compat.notice import notify_ignored, notify_renamed
from kubefolio.config.overrides import CONFIG_VARIABLE, Overrides, override

OLD_COMMANDS = {
    "collect": "kubefolio snapshot",
    "render": "kubefolio build --markdown FOLDER",
    "find": "kubefolio check --suggest",
    "gate": "kubefolio check FOLDER",
    "csp": "kubefolio build, which sets the policy",
    "publish": "kubefolio build --into FOLDER --every 10m",
    "rbac": "kubefolio doctor --rbac",
}
RENAMED_FLAGS = {
    "--cluster": "--from",
    "--gitops": "--from",
    "--snapshot": "--from",
    "--config": "-f",
    "--edition": "--private, or nothing for the public site",
}
"""Flags of every command. Each takes a value."""
_CONFIG_FLAGS = ("-f", "--config-file")
"""MkDocs' names for `--config`, which get no notice."""
IGNORED_FLAGS = {
    "gate": ("--processes",),
    "publish": ("--trigger", "--debounce", "--keep", "--timeout", "--build"),
}
"""Flags that only tuned something. Each takes a value."""
OLD_FLAGS = {
    "check": {
        "--format": "-o FORMAT",
        "--output": "> FILE",
        "--ledger": "the 'claims' option",
        "--baseline": "'severity: warn' on a claim",
        "--update-baseline": "'severity: warn' on a claim",
    },
    "init": {
        "--role": "the 'portfolio.role' option",
        "--summary": "the 'portfolio.lead' option",
        "--site-url": "--address HOST",
    },
}
"""Flags that select the old form of a command that still exists."""


@dataclass
class _Call:
    """A command line in its new form."""

    arguments: list[str] = field(default_factory=list)
    overrides: Overrides = field(default_factory=Overrides)
    variables: dict[str, str] = field(default_factory=dict)

    def add_renamed(self, flag: str, value: str) -> None:
        """Add what replaces a flag. Paths were relative to the current folder, not to the site's."""
        path = Path(value).absolute()
        if flag in ("--config", *_CONFIG_FLAGS):
            self.arguments += ["-C", str(path.parent)]
            self.variables[CONFIG_VARIABLE] = path.name
        elif flag == "--edition":
            self.overrides["edition"] = value
        elif flag == "--snapshot" or (flag == "--gitops" and path.exists()):
            self.arguments += ["--from", str(path)]
        else:
            self.arguments += ["--from", value]


def upgrade_arguments(ctx: click.Context, name: str, arguments: Sequence[str]) -> list[str]:
    """Return a command's arguments with today's flags, and apply the others."""
    call = _Call()
    given = {}
    ignored = []
    words = iter(arguments)
    for word in words:
        flag = word.partition("=")[0]
        if flag in IGNORED_FLAGS.get(name, ()):
            ignored.append(flag)
            _take_value(word, words)
        elif name == "try" and "--from" in (flag, RENAMED_FLAGS.get(flag)):
            call.arguments.append(_take_value(word, words))
        elif flag in RENAMED_FLAGS or (flag in _CONFIG_FLAGS and name != "try"):
            given[flag] = _take_value(word, words)
            call.add_renamed(flag, given[flag])
        elif (name, word) == ("check", "-o"):
            value = _take_value(word, words)
            is_file = "." in value or "/" in value or any(other.startswith("--format") for other in arguments)
            call.arguments += ["--output" if is_file else "-o", value]
        else:
            call.arguments.append(word)
    ctx.meta["old_flags"] = given
    _apply(ctx, call, [name, *arguments])
    ctx.with_resource(override(**call.overrides))
    for flag in filter(RENAMED_FLAGS.get, given):
        notify_renamed(flag, RENAMED_FLAGS[flag])
    for flag in ignored:
        notify_ignored(flag)
    return call.arguments


def _take_value(word: str, words: Iterator[str]) -> str:
    flag, has_value, attached = word.partition("=")
    value = attached if has_value else next(words, None)
    if value is None:
        raise click.UsageError(f"Option '{flag}' requires an argument.")
    return value


def _apply(ctx: click.Context, call: _Call, original: list[str]) -> None:
    """Run a call that needs other variables in a process that has them."""
    if not call.variables:
        return
    given = ctx.meta["old_flags"]
    current = {CONFIG_VARIABLE: "mkdocs.yml", **os.environ}
    config = Path(given.get("--config") or given.get("-f") or given.get("--config-file", ""))
    if original[0] != "publish" and not config.is_file():
        raise click.UsageError(f"there's no file {config}")
    if not call.variables.items() <= current.items():
        ctx.exit(_run_again(original, {**os.environ, **call.variables}))


def _run_again(arguments: list[str], environment: dict[str, str]) -> int:
    """Return the exit code of a command in a new process, which ends in order when this one is told to."""
    import subprocess  # noqa: PLC0415

    with subprocess.Popen([sys.executable, "-m", "kubefolio", *arguments], env=environment) as child:  # noqa: S603  # ours
        handler = signal.signal(signal.SIGTERM, lambda *_: child.terminate())
        try:
            return child.wait()
        finally:
            signal.signal(signal.SIGTERM, handler)


def find_old_command(name: str, arguments: Sequence[str]) -> click.Command | None:
    """Return the command of 0.1.0 that a name and its flags ask for; None for one of today's."""
    given = {word.partition("=")[0] for word in arguments}
    old_forms = {flag: new for flag, new in OLD_FLAGS.get(name, {}).items() if flag in given}
    if name in OLD_COMMANDS:
        old_forms[f"kubefolio {name}"] = OLD_COMMANDS[name]
    if not old_forms:
        return None
    for old, new in old_forms.items():
        notify_renamed(old, new)
    module = "reports" if name in ("check", "find", "gate") else "commands"
    command: click.Command = getattr(import_module(f"{__package__}.{module}"), f"{name}_command")
    return command
