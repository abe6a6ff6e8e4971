"""The fork server of 1.5.0."""

import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from kubefolio.core.processes import Process


class ForkServer:
    """Starts each command as a new process."""

    def __init__(self, preloaded: Sequence[str]) -> None:
        """Ignore the modules to import ahead."""

    def start(self, command: Sequence[str], folder: Path, env: Mapping[str, str]) -> Process:
        """Start a command in its own process group."""
        return subprocess.Popen(command, cwd=folder, env=env, start_new_session=True)  # noqa: S603  # the caller's
