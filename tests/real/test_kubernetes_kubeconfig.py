"""Invalid kubeconfigs: one line of error, without secrets."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.real.conftest import StartFaultyHttp
from tests.real.reading import look
from tests.real.servers.faults import Answer
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.kubeconfig import CONTEXT
from tests.real.servers.ports import free_port
from tests.reports import add_texts

SECRET = "s3cr3t-of-the-owner"


def write(path: Path, user: Mapping[str, Any], **cluster: Any) -> Path:  # any field
    """Write a kubeconfig, by default of an unreachable cluster."""
    server = {"server": f"https://127.0.0.1:{free_port()}"}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": CONTEXT, "cluster": server | cluster}],
        "users": [{"name": CONTEXT, "user": dict(user)}],
        "contexts": [{"name": CONTEXT, "context": {"cluster": CONTEXT, "user": CONTEXT}}],
        "current-context": CONTEXT,
    }
    path.write_text(yaml.safe_dump(config))
    return path


def why(kubeconfig: Path, **settings: Any) -> str:  # any setting
    """Return the logged error when everything is missing, and check that the public reason has no details."""
    told: list[str] = []
    seen = look(kubeconfig, add_texts(told), **settings)
    assert set(seen.causes) == set(seen.readings)
    assert set(seen.causes.values()) == {"failed"}
    (reason,) = set(seen.reasons.splitlines())
    assert SECRET not in f"{reason} {told}"
    assert "127.0.0.1" not in reason
    assert not told or reason == "the kubeconfig can't be used" or "doesn't answer at 127.0.0.1" in told[0]
    return told[0] if told else reason


def test_a_missing_kubeconfig_is_reported(tmp_path: Path) -> None:
    reason = why(tmp_path / "nowhere")
    assert reason.startswith("kubernetes: found no kubeconfig")
    assert reason.endswith("To list yours: kubectl config get-contexts")


def test_a_missing_context_is_reported(tmp_path: Path) -> None:
    assert "nonesuch" in why(write(tmp_path / "kubeconfig", {"token": SECRET}), context="nonesuch")


@pytest.mark.parametrize(
    "text",
    [
        "",
        "token: [" + SECRET,
        "- " + SECRET,
        "users: 5",
        f"current-context: a\ncontexts: {SECRET}",
        "\x00",
        "contexts: &a [*a]",
    ],
    ids=["empty", "broken", "list", "numbers", "text", "binary", "anchors"],
)
def test_an_invalid_kubeconfig_is_reported(text: str, tmp_path: Path) -> None:
    path = tmp_path / "kubeconfig"
    path.write_text(text)
    assert why(path).startswith("kubernetes: ")


def test_a_binary_kubeconfig_is_reported(tmp_path: Path) -> None:
    path = tmp_path / "kubeconfig"
    path.write_bytes(b"token: \xff\xfe")
    assert why(path).startswith("kubernetes: ")


@pytest.mark.parametrize(
    "cluster",
    [
        {"certificate-authority": "/nowhere/ca.crt"},
        {"certificate-authority-data": "%%%" + SECRET},
        {"certificate-authority-data": "bm90IGEgY2VydGlmaWNhdGU="},
        {"server": "https://"},
        {"server": "nonsense"},
        {"server": "https://a b/"},
    ],
    ids=["no file", "no base64", "no certificate", "no host", "no address", "a space"],
)
def test_invalid_cluster_settings_are_reported(cluster: dict[str, str], tmp_path: Path) -> None:
    assert why(write(tmp_path / "kubeconfig", {"token": SECRET}, **cluster))


@pytest.mark.parametrize("token", [f"{SECRET}\r\nX-Other: 1", f"{SECRET}\n", f"{SECRET}é", f"{SECRET}\u20ac"])
def test_an_invalid_token_is_reported_without_its_value(token: str, tmp_path: Path) -> None:
    reason = why(write(tmp_path / "kubeconfig", {"token": token}))
    assert reason == "kubernetes: the token in the kubeconfig isn't valid. Log in again"


def test_a_token_is_not_sent_without_tls(start_faulty_http: StartFaultyHttp, tmp_path: Path) -> None:
    server = start_faulty_http({"": Answer(401, b"{}")})
    seen = look(write(tmp_path / "kubeconfig", {"token": SECRET}, server=server.url))
    assert set(seen.causes.values()) == {"failed"}
    assert [request.headers.get("authorization") for request in server.faults.requests] == [None]


def exec_user(command: str, *arguments: str) -> dict[str, Any]:
    plugin = {"apiVersion": "client.authentication.k8s.io/v1", "command": command, "args": list(arguments)}
    return {"exec": plugin | {"interactiveMode": "Never"}}


@pytest.mark.parametrize(
    "user",
    [
        exec_user("sh", "-c", f"echo {SECRET} >&2; exit 1"),
        exec_user("sh", "-c", f"echo {SECRET}"),
        exec_user("sh", "-c", "echo '{}'"),
        exec_user("sh", "-c", 'echo \'{"apiVersion": "client.authentication.k8s.io/v1", "status": {}}\''),
    ],
    ids=["fails", "garbage", "nothing", "empty"],
)
def test_an_exec_plugin_without_credentials_is_reported(user: dict[str, Any], tmp_path: Path) -> None:
    assert why(write(tmp_path / "kubeconfig", user)) == (
        "kubernetes: the kubeconfig's exec plugin gave no credentials. "
        f"To see why: kubectl --kubeconfig {tmp_path}/kubeconfig get nodes"
    )


def test_a_missing_exec_plugin_shows_its_install_hint(tmp_path: Path) -> None:
    user = exec_user("/nowhere/no-such-plugin")
    user["exec"]["installHint"] = "Install it with:\n  brew install login\n"
    assert "can't be started. Install it with: brew install login." in why(write(tmp_path / "kubeconfig", user))


def test_a_hanging_exec_plugin_is_killed_with_its_children(tmp_path: Path) -> None:
    ends = tmp_path / "ends"
    user = exec_user("sh", "-c", f"(sleep 3; echo still there > {ends}) & sleep 60")
    began = time.monotonic()
    assert "gave no credentials within 0.5 s (sources.kubernetes.exec_timeout_s)" in why(
        write(tmp_path / "kubeconfig", user), exec_timeout_s=0.5
    )
    assert time.monotonic() - began < 3
    time.sleep(max(0.0, began + 4 - time.monotonic()))
    assert not ends.exists()


def test_an_interactive_exec_plugin_is_not_run_without_a_terminal(tmp_path: Path) -> None:
    user = exec_user("touch", str(tmp_path / "asked"))
    user["exec"]["interactiveMode"] = "Always"
    assert "gave no credentials" in why(write(tmp_path / "kubeconfig", user))
    assert not (tmp_path / "asked").exists()


def test_exec_plugins_run_without_a_shell(tmp_path: Path) -> None:
    user = exec_user(f"true; touch {tmp_path}/run", f"$(touch {tmp_path}/run)", f"; touch {tmp_path}/run")
    assert "gave no credentials" in why(write(tmp_path / "kubeconfig", user))
    assert not (tmp_path / "run").exists()


def test_output_of_an_exec_plugin_is_never_printed(tmp_path: Path) -> None:
    path = write(tmp_path / "kubeconfig", exec_user("sh", "-c", f"echo {SECRET} >&2; exit 1"))
    done = subprocess.run(
        [sys.executable, "-m", "kubefolio", "snapshot", "--from", "-", "out.json"],
        cwd=tmp_path, env={**os.environ, "KUBECONFIG": str(path)}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 3
    assert "gave no credentials" in done.stderr
    assert SECRET not in done.stdout + done.stderr


def test_impersonation_has_the_permissions_of_that_user(apiserver: ApiServer, tmp_path: Path) -> None:
    def causes(**who: Any) -> dict[str, str]:  # any field
        cluster = {"server": apiserver.url, "certificate-authority": str(apiserver.ca_file)}
        return look(write(tmp_path / "kubeconfig", {"token": apiserver.admin_token} | who, **cluster)).causes

    groups, extra = ["viewers", "system:masters"], {"example.org/team": ["web", "api"]}
    assert causes(**{"as": "jané"})["pods"] == "forbidden"
    assert "pods" not in causes(**{"as": "jané", "as-groups": groups, "as-user-extra": extra})
    users = [event["impersonatedUser"] for event in apiserver.audit_events() if "impersonatedUser" in event]
    assert users[-1] == {"username": "jané", "groups": [*groups, "system:authenticated"], "extra": extra}


def test_impersonating_a_group_without_a_user_is_refused_like_kubectl(tmp_path: Path) -> None:
    path = write(tmp_path / "kubeconfig", {"token": SECRET, "as-groups": ["viewers"]})
    assert why(path) == "kubernetes: the kubeconfig impersonates groups, but no user. Add 'as'"


def test_the_token_of_an_exec_plugin_is_used(apiserver: ApiServer, tmp_path: Path) -> None:
    token = apiserver.service_account("kubeconfig-exec", "plugin")
    credential = {
        "apiVersion": "client.authentication.k8s.io/v1",
        "kind": "ExecCredential",
        "status": {"token": token},
    }
    user = exec_user("echo", json.dumps(credential))
    path = write(
        tmp_path / "kubeconfig", user, server=apiserver.url, **{"certificate-authority": str(apiserver.ca_file)}
    )
    seen = look(path)
    assert seen.missing("pods").missing == "the service account may not list pods"
    assert "version" not in seen.causes
