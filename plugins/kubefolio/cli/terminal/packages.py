"""Name the packages that a site needs and this environment lacks, and install them if the owner agrees."""

from __future__ import annotations

import shlex
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import replace
from itertools import chain
from pathlib import Path

import click

from kubefolio.cli.deploy.writers.missing_packages import find_missing
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.installation import is_temporary, name_remedy
from kubefolio.cli.terminal.output import ResultLine, working
from kubefolio.config.mkdocs_yml import locate_config, read_config
from kubefolio.support.terminal import plain

_UNKNOWN = "PACKAGE"


def find_missing_here(engine: str) -> dict[str, list[str]]:
    """Return what the site in this folder lacks, with the requirements that provide it."""
    is_for_another_engine = locate_config(CONFIG).suffix == ".toml" and engine != "zensical"
    return find_missing(Path(), {} if is_for_another_engine else read_config(CONFIG), engine)


def describe_missing(missing: Mapping[str, list[str]], command: str) -> str:
    """Return what's missing, and the one command that adds it. With uvx, that's kubefolio's `command` again."""
    return f"{_summarise(missing)}\nType: {shlex.join(name_remedy(_list_packages(missing), command))}"


def offer_packages(findings: list[ResultLine], engine: str, enter: str, *, asks: bool) -> list[ResultLine]:
    """Install what the site in this folder lacks, if the owner agrees; else make that the findings' first step."""
    missing = find_missing_here(engine)
    if not missing:
        return findings
    remedy = name_remedy(_list_packages(missing), "serve")
    can_install = all(missing.values()) and shutil.which(remedy[0]) and not is_temporary()
    text = _summarise(missing)
    if asks and can_install:
        click.echo(f"\n  {plain(text)} This adds it:\n  {plain(shlex.join(remedy))}\n", err=True)
        if click.confirm("  Run it now?", default=True):
            with working("Installing"):
                process = subprocess.run(remedy, capture_output=True, encoding="utf-8", errors="replace", check=False)  # noqa: S603  # as shown
            if process.returncode == 0:
                return [*findings, ResultLine("ok", f"Installed {', '.join(missing)}")]
            text += f" Installing it failed:\n{process.stderr.strip()}"
    later = [finding.next for finding in findings if finding.next]
    steps = [enter + shlex.join(remedy)] if is_temporary() else [shlex.join(remedy), *later]
    return [*(replace(finding, next="") for finding in findings), ResultLine("warning", text, next="\n".join(steps))]


def _summarise(missing: Mapping[str, list[str]]) -> str:
    text = f"Your site uses what kubefolio's environment doesn't have: {', '.join(missing)}."
    unknown = " and ".join(name for name, requirements in missing.items() if not requirements)
    return f"{text}\nIn the command below, replace {_UNKNOWN} with the package of {unknown}." if unknown else text


def _list_packages(missing: Mapping[str, list[str]]) -> list[str]:
    return list(dict.fromkeys(chain.from_iterable(requirements or [_UNKNOWN] for requirements in missing.values())))
