"""Run the real Helm, without the user's repositories, plugins and cluster."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from collections.abc import Mapping
from pathlib import Path

from tests.real.servers.programs import find_program


class HelmError(Exception):
    """Helm ended with an error; the text is what it said."""


def run(*arguments: str | Path, values: Mapping[str, object] | None = None, kubeconfig: Path | None = None) -> str:
    """Run Helm and return its standard output.

    Raises:
        HelmError: It failed.
        ServerNotFound: It is not installed.
    """
    command = [find_program("helm"), *arguments]
    if values is not None:
        command.append("--values=-")
    with tempfile.TemporaryDirectory() as home:
        result = subprocess.run(
            command,
            input=json.dumps(values, ensure_ascii=False),
            env={"HOME": home, "KUBECONFIG": str(kubeconfig or os.devnull), "GOGC": "400"},
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
    if result.returncode:
        raise HelmError(result.stdout + result.stderr)
    return result.stdout


def template(chart: Path, values: Mapping[str, object], *flags: str, name: str, namespace: str) -> str:
    """Return the manifests of a chart as YAML documents."""
    return run("template", name, chart, f"--namespace={namespace}", *flags, values=values)


def lint(chart: Path, values: Mapping[str, object]) -> str:
    """Return the report of `helm lint`; a warning raises `HelmError`."""
    return run("lint", "--strict", chart, values=values)
