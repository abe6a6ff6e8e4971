"""Ask another program."""

import subprocess


def run(*command: str, given: str | None = None) -> str:
    """Return a command's output, with `given` as its input; empty if it fails or isn't installed."""
    try:
        process = subprocess.run(  # noqa: S603  # fixed commands
            command, input=given, capture_output=True, encoding="utf-8", errors="replace", check=True
        )
    except OSError, subprocess.CalledProcessError:
        return ""
    return process.stdout.strip()
