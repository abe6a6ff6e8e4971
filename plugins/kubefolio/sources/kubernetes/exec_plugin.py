"""Run the exec plugin of a kubeconfig like kubectl.

Unlike there, it has a time limit. Without any terminal its messages aren't shown, since a log would keep their secrets.
"""

import contextlib
import json
import os
import signal
import subprocess
import sys
from base64 import b64encode
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from threading import Lock
from typing import Annotated, Any

import msgspec

from kubefolio.support.threads import wait_for

FAILED = 1
TOO_LATE = 124
_LONGEST_REUSE = timedelta(minutes=10)
"""Long enough for one command. A preview runs for hours, and has to get over a revoked token."""
_EXPIRY_MARGIN = timedelta(seconds=30)
_STEP = "waiting for your kubeconfig's login command"
_SILENT_S = 2


class _Status(msgspec.Struct, rename="camel"):
    token: str | None = None
    client_certificate_data: str | None = None
    client_key_data: str | None = None
    expiration_timestamp: Annotated[datetime, msgspec.Meta(tz=True)] | None = None


class _Credential(msgspec.Struct, rename="camel"):
    api_version: str
    status: _Status


_logins: dict[str, tuple[datetime, dict[str, str]]] = {}
_one_prompt = Lock()


def log_in(plugin: Mapping[str, Any], cluster: Mapping[str, Any], seconds: float) -> dict[str, str]:
    """Return a plugin's credentials as fields of a kubeconfig's user; empty if it gives none. They're reused.

    Raise OSError if it can't be started, and TimeoutExpired if it takes too long.
    """
    key = repr((plugin, cluster))
    with _one_prompt:
        if key in _logins and datetime.now(UTC) + _EXPIRY_MARGIN < _logins[key][0]:
            return _logins[key][1]
        status = _ask(plugin, cluster, seconds)
        fields = {"token": status.token} if status.token else {}
        if status.client_certificate_data and status.client_key_data:
            fields["client-certificate-data"] = b64encode(status.client_certificate_data.encode()).decode()
            fields["client-key-data"] = b64encode(status.client_key_data.encode()).decode()
        if fields:
            latest = datetime.now(UTC) + _LONGEST_REUSE
            _logins[key] = (min(latest, status.expiration_timestamp or latest), fields)
        return fields


def _ask(plugin: Mapping[str, Any], cluster: Mapping[str, Any], seconds: float) -> _Status:
    mode = plugin.get("interactiveMode", "")
    spec: dict[str, object] = {"interactive": _gets_input(mode)}
    if plugin.get("provideClusterInfo"):
        extensions = {entry["name"]: entry["extension"] for entry in cluster.get("extensions", ())}
        spec["cluster"] = {**cluster, "config": extensions.get("client.authentication.k8s.io/exec")}
    request = {"apiVersion": plugin["apiVersion"], "kind": "ExecCredential", "spec": spec}
    variables = {entry["name"]: entry["value"] for entry in plugin.get("env") or ()}
    variables["KUBERNETES_EXEC_INFO"] = json.dumps(request, default=str)
    code, output = _run(seconds, mode, [plugin["command"], *(plugin.get("args") or ())], variables)
    try:
        credential = msgspec.json.decode(output, type=_Credential)
    except msgspec.MsgspecError, UnicodeError:
        return _Status()
    return credential.status if not code and credential.api_version == plugin["apiVersion"] else _Status()


def _gets_input(mode: str) -> bool:
    return mode != "Never" and os.isatty(0)


def _run(seconds: float, mode: str, command: list[str], variables: dict[str, str]) -> tuple[int, bytes]:
    """Return a plugin's exit code and output."""
    if mode == "Always" and not _gets_input(mode):
        return FAILED, b""
    has_terminal = any(map(os.isatty, (0, 1, 2)))
    if os.isatty(2):
        os.write(2, b"\r\033[K")  # a spinner may be on this line
    with subprocess.Popen(  # noqa: S603  # the command that the owner's kubeconfig names; no shell
        command,
        stdin=None if _gets_input(mode) else subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=None if has_terminal else subprocess.DEVNULL,
        env=os.environ | variables,
        start_new_session=not has_terminal,
    ) as plugin:
        try:
            output = _wait(plugin, seconds)
        except BaseException:
            with contextlib.suppress(OSError):
                if sys.platform == "win32" or has_terminal:
                    plugin.kill()
                else:
                    os.killpg(plugin.pid, signal.SIGKILL)
            raise
    return plugin.returncode, output


def _wait(plugin: subprocess.Popen[bytes], seconds: float) -> bytes:
    """Return a plugin's output. In a terminal, one line names a long wait, since a spinner would erase its prompts."""
    if not os.isatty(2):
        return wait_for(_STEP, lambda: plugin.communicate(timeout=seconds)[0])
    if seconds > _SILENT_S:
        with contextlib.suppress(subprocess.TimeoutExpired):
            return plugin.communicate(timeout=_SILENT_S)[0]
        os.write(2, f"\n  Still {_STEP}, for up to {seconds:g} s\n".encode())
        seconds -= _SILENT_S
    return plugin.communicate(timeout=seconds)[0]


def main(seconds: float, mode: str, command: list[str]) -> int:
    """Run a plugin and print its output; return its exit code, or 124 if it took too long."""
    try:
        code, output = _run(seconds, mode, command, {})
    except OSError:
        return FAILED
    except subprocess.TimeoutExpired:
        return TOO_LATE
    sys.stdout.buffer.write(output)
    return code
