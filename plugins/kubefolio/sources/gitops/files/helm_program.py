"""Run the `helm` on the PATH, without the user's cluster, plugins, repositories and credentials."""

import math
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from textwrap import shorten
from threading import TIMEOUT_MAX, Timer

from kubefolio.sources.gitops.files.git import KEPT
from kubefolio.support.processes import count_workers, kill_tree
from kubefolio.support.terminal import plain

MAX_OUTPUT_BYTES = 50_000_000
MAX_FILE_BYTES = 200_000_000
"""The largest file that Helm may write. The index of a large chart repository has tens of megabytes."""
MAX_MEMORY_BYTES = 2_000_000_000
PASSED_ON = (*KEPT, "HTTP_PROXY", "http_proxy", "SSL_CERT_DIR")
OWN_FOLDERS = ("HELM_CONFIG_HOME", "HELM_CACHE_HOME", "HELM_DATA_HOME", "HELM_PLUGINS", "DOCKER_CONFIG")
NOT_INSTALLED = "helm isn't on the PATH. Install Helm 3.17 or newer"
_running: dict[subprocess.Popen[bytes], Exception | None] = {}
"""Each Helm process, with the error to raise if we have killed it."""


class HelmError(Exception):
    """Helm failed. The message may name hosts and values, so it belongs in the log, not on the site."""


class HelmTimeoutError(HelmError):
    """Helm was ended at its time limit."""


class HelmCpuError(HelmError):
    """Helm used up its CPU time."""


def run_helm(
    arguments: Sequence[str],
    folder: Path,
    timeout_s: float,
    max_bytes: int = MAX_MEMORY_BYTES,
    max_cpu_s: float | None = None,
) -> str:
    """Run Helm in a temporary folder and return its output, or raise HelmError. Memory and CPU are limited on Linux."""
    program = shutil.which("helm")
    if program is None:
        raise HelmError(NOT_INSTALLED)
    output = folder / "stdout"
    errors = folder / "stderr"
    with output.open("wb") as stdout, errors.open("wb") as stderr:
        process = subprocess.Popen(  # noqa: S603 - no shell, and the repository's texts are never options
            [program, *arguments],
            cwd=folder,
            env=_build_environment(folder),
            stdin=subprocess.DEVNULL,
            stdout=stdout,
            stderr=stderr,
            start_new_session=True,
        )
    _limit_resources(process.pid, max_bytes, max_cpu_s)
    _wait(process, arguments[0], timeout_s)
    if sys.platform == "linux" and max_cpu_s and process.returncode == -signal.SIGKILL:
        raise HelmCpuError(f"helm {arguments[0]} was killed")
    if process.returncode:
        error = _read_error(errors)
        if error.startswith("fatal error") and "memory" in error:  # from Go's runtime
            error = f"helm {arguments[0]} needs more than {max_bytes // 1_000_000} MB of memory"
        raise HelmError(error or f"helm {arguments[0]} ended with {process.returncode}")
    if output.stat().st_size > MAX_OUTPUT_BYTES:
        raise HelmError(f"it renders to more than {MAX_OUTPUT_BYTES} bytes")
    return output.read_text(encoding="utf-8", errors="replace")


def stop_helm() -> None:
    """Kill the Helm processes of all threads. Ctrl-C doesn't reach them, since each has its own session."""
    for process in list(_running):
        _kill(process, InterruptedError("helm was stopped"))


def _kill(process: subprocess.Popen[bytes], reason: Exception) -> None:
    if process.returncode is None:
        _running[process] = reason
        kill_tree(process)


def _wait(process: subprocess.Popen[bytes], command: str, timeout_s: float) -> None:
    """Wait for Helm to end. `Popen.wait` with a timeout would poll, and lose up to 50 ms for each release."""
    too_late = HelmTimeoutError(f"helm {command} took longer than {timeout_s:g} s (chart_timeout_s)")
    _running[process] = None
    timer = Timer(min(timeout_s, TIMEOUT_MAX), _kill, (process, too_late))
    timer.daemon = True
    timer.start()
    process.wait()
    timer.cancel()
    if reason := _running.pop(process):
        raise reason


def _build_environment(folder: Path) -> dict[str, str]:
    environment = {name: os.environ[name] for name in PASSED_ON if name in os.environ}
    environment |= {name: str(folder / name.lower()) for name in OWN_FOLDERS}
    return environment | {"KUBECONFIG": os.devnull, "HELM_NO_PLUGINS": "1", "GOMAXPROCS": str(count_workers())}


def _limit_resources(pid: int, max_bytes: int, max_cpu_s: float | None) -> None:
    if sys.platform == "linux":
        import resource  # noqa: PLC0415 - other systems can't limit another process

        limits = {resource.RLIMIT_DATA: max_bytes, resource.RLIMIT_FSIZE: MAX_FILE_BYTES}
        if max_cpu_s:
            limits[resource.RLIMIT_CPU] = math.ceil(max_cpu_s)
        for kind, limit in limits.items():
            with suppress(OSError):  # it has ended already, or has a lower limit
                resource.prlimit(pid, kind, (limit, limit))


def _read_error(file: Path) -> str:
    with file.open(encoding="utf-8", errors="replace") as stream:
        printed = stream.read(100_000)
    error = printed.partition("Error: ")[2] or printed
    first_paragraph = error.partition("\n\n")[0]
    if first_paragraph.startswith("unknown flag"):
        return "this Helm is too old. Install 3.17 or newer"
    return plain(shorten(first_paragraph, 2000))
