"""A login plugin gets the terminal as it does from kubectl, and prompts once."""

import json
import os
import pty
import select
import subprocess
import sys

import pytest

from kubefolio.sources.kubernetes.exec_plugin import log_in

pytestmark = pytest.mark.slow
API = "client.authentication.k8s.io/v1"


def plugin(script, mode="Never", **status):
    answer = json.dumps({"apiVersion": API, "kind": "ExecCredential", "status": status})
    return {"apiVersion": API, "command": "sh", "args": ["-c", f"{script}; echo '{answer}'"], "interactiveMode": mode}


@pytest.mark.parametrize(("mode", "gets_input"), [("Never", False), ("IfAvailable", True), ("Always", True)])
def test_a_prompt_appears_at_once_while_the_output_is_piped(mode, gets_input, tmp_path):
    script = 'printf "Code: " >&2; read code; printf "$code" > typed; echo "$KUBERNETES_EXEC_INFO" > info'
    code = f"from {log_in.__module__} import log_in; log_in({plugin(script, mode, token='t')}, {{}}, 100)"
    screen, terminal = pty.openpty()
    with subprocess.Popen(
        [sys.executable, "-c", code], stdin=terminal, stdout=subprocess.PIPE, stderr=terminal, cwd=tmp_path
    ):
        shown = b""
        while not shown.endswith(b"Code: "):
            assert select.select([screen], [], [], 100)[0]
            shown += os.read(screen, 100)
        os.write(screen, b"1234\n")
    os.close(screen)
    os.close(terminal)
    assert (tmp_path / "typed").read_text() == ("1234" if gets_input else "")
    assert json.loads((tmp_path / "info").read_text())["spec"] == {"interactive": gets_input}


@pytest.mark.parametrize(("expiry", "runs"), [(None, 1), ("2999-01-01T00:00:00Z", 1), ("2001-01-01T00:00:00Z", 2)])
def test_credentials_are_reused_until_they_expire(expiry, runs, tmp_path):
    login = plugin(f"echo >> {tmp_path}/runs", clientCertificateData="a", clientKeyData="b", expirationTimestamp=expiry)
    for _ in range(2):
        assert log_in(login, {}, 100) == {"client-certificate-data": "YQ==", "client-key-data": "Yg=="}
    assert (tmp_path / "runs").read_text() == "\n" * runs
