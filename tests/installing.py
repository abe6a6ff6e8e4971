"""Build the wheel, and install kubefolio as its users do."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[1]
UV = (sys.executable, "-m", "uv")


def run(*command: str | Path, **variables: str) -> None:
    """Run a program with additional environment variables; it must succeed."""
    result = subprocess.run(command, env=os.environ | variables, capture_output=True, errors="replace", check=False)
    assert result.returncode == 0, result.stdout[-2000:] + result.stderr[-2000:]


def build_wheel(folder: Path, source: Path = ROOT) -> Path:
    """Build the wheel of a checkout into a folder."""
    locked = ("--build-constraints", ROOT / "requirements/build.txt", "--require-hashes")
    run(*UV, "build", "--quiet", "--wheel", "--out-dir", folder, *locked, source)
    return next(folder.glob("*.whl"))


def install_with_pip(source: str | Path, environment: Path, *, locked: bool) -> Path:
    """Install kubefolio with pip into a new virtual environment, and return its command.

    With `locked`, uv puts the dependencies there first, which saves pip a minute. Otherwise pip chooses them, and may
    compile none.
    """
    scripts = environment / ("Scripts" if sys.platform == "win32" else "bin")
    run(sys.executable, "-m", "venv", environment)
    if locked:
        run(*UV, "pip", "install", "--python", environment, "--require-hashes", "-r", ROOT / "requirements/site.txt")
    only = "--no-index" if locked else "--only-binary=:all:"
    run(scripts / "pip", "install", "--disable-pip-version-check", "--no-compile", only, source)
    return scripts / "kubefolio"
