"""Name the packages that a site needs and this environment lacks, and install them if the owner agrees."""

from __future__ import annotations

import shlex
import shutil
import subprocess
from collections.abc import Mapping
from itertools import chain
from pathlib import Path

import click

from kubefolio.cli._installation import is_temporary, name_installer, name_program
from kubefolio.cli.options import CONFIG
from kubefolio.cli.output import Finding, working
from kubefolio.config.mkdocs_yml import locate_config, read_config
from kubefolio.core.terminal import plain
from kubefolio.scaffold._missing import find_missing

_UNKNOWN = "PACKAGE"


def find_missing_here(engine: str) -> dict[str, list[str]]:
    """Return what the site in this folder lacks, with the requirements that provide it."""
    is_for_another_engine = locate_config(CONFIG).suffix == ".toml" and engine != "zensical"
    return find_missing(Path(), {} if is_for_another_engine else read_config(CONFIG), engine)


def describe_missing(missing: Mapping[str, list[str]], command: str) -> str:
    """Return what's missing, and the one command that adds it. With uvx, that's kubefolio's `command` again."""
    packages = _list_packages(missing)
    words = [*name_program(packages), command] if is_temporary() else name_installer(packages)
    unknown = " and ".join(name for name, requirements in missing.items() if not requirements)
    step = f"Type this, with the package of {unknown} for {_UNKNOWN}" if unknown else "Type"
    return (
        f"Your site uses what kubefolio's environment doesn't have: {', '.join(missing)}.\n{step}: {shlex.join(words)}"
    )


def offer_packages(engine: str, *, asks: bool) -> list[Finding]:
    """Install what the site in this folder lacks, if the owner agrees; else return the command that does it."""
    missing = find_missing_here(engine)
    if not missing:
        return []
    advice = Finding("warning", describe_missing(missing, "serve"))
    installer = name_installer(_list_packages(missing))
    can_install = all(missing.values()) and shutil.which(installer[0]) and not is_temporary()
    if not (asks and can_install):
        return [advice]
    names = ", ".join(missing)
    click.echo(f"\n  Your site uses {plain(names)}. This adds what's missing:\n  {plain(shlex.join(installer))}\n")
    if not click.confirm("  Run it now?", default=True):
        return [advice]
    with working("Installing"):
        process = subprocess.run(installer, capture_output=True, errors="replace", check=False)  # noqa: S603  # as shown
    if process.returncode:
        return [Finding("warning", f"That failed:\n{process.stderr.strip()}"), advice]
    return [Finding("ok", f"Installed {names}")]


def _list_packages(missing: Mapping[str, list[str]]) -> list[str]:
    return list(dict.fromkeys(chain.from_iterable(requirements or [_UNKNOWN] for requirements in missing.values())))
