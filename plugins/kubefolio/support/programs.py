"""Ask another program."""

import subprocess


def run(*command: str) -> str:
    """Return a command's output; empty if it fails or isn't installed."""
    try:
        process = subprocess.run(command, capture_output=True, encoding="utf-8", errors="replace", check=True)  # noqa: S603  # fixed commands
    except OSError, subprocess.CalledProcessError:
        return ""
    return process.stdout.strip()
