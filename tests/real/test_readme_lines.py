"""The README's lines for an existing site, typed as they're printed, where only MkDocs and a theme are installed."""

import os
import re
import signal
import subprocess
import sys

import pytest
import urllib3
import yaml

from tests.installing import ROOT, UV, run
from tests.real.servers.ports import LOOPBACK, reserved_port
from tests.real.servers.process import wait_until

REPOSITORY = "https://github.com/you/homelab"
"""The README's placeholder, which is all that the owner changes."""
HINTS = ("To see the real ones: kubefolio serve", "set sources.prometheus", "history.jsonl")
WORKLOAD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: fernledger, namespace: fernledger}
spec:
  selector: {matchLabels: {app: fernledger}}
  template: {metadata: {labels: {app: fernledger}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
"""


def read_lines():
    """Return the README's YAML for an existing site, and the commands after it."""
    section = (ROOT / "README.md").read_text("utf-8").partition("To add the pages to an MkDocs site")[2]
    options, commands, *_ = re.findall(r"^```\w+\n(.*?)^```", section, re.DOTALL | re.MULTILINE)
    return options, commands


def write_repository(folder):
    """Return the URL of a new GitOps repository."""
    folder.mkdir()
    (folder / "fernledger.yaml").write_text(WORKLOAD)
    for command in ("init", "add .", "-c user.name=Ann -c user.email=ann@example.org commit --message=Deploy"):
        run("git", "-C", folder, *command.split())
    return folder.as_uri()


def set_up_computer(home, kubeconfig):
    """Return the variables of a shell with the owner's own MkDocs, the context `homelab`, and our clone."""
    (home / "kubefolio").symlink_to(ROOT)
    run(sys.executable, "-m", "venv", "--without-pip", home / "venv")
    run(*UV, "pip", "install", "--python", home / "venv", "pip", "mkdocs", "mkdocs-material")
    contexts = yaml.safe_load(kubeconfig.read_bytes())
    contexts["contexts"][0]["name"] = contexts["current-context"] = "homelab"
    (home / "kubeconfig").write_text(yaml.safe_dump(contexts))
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("KUBEFOLIO_", "COV"))}
    return inherited | {
        "PATH": os.pathsep.join((str(home / "venv/bin"), os.defpath)),
        "KUBECONFIG": str(home / "kubeconfig"),
        "PIP_NO_COMPILE": "0",  # pip reads this as "compile: no", which halves the time
    }


@pytest.mark.timeout(600)
@pytest.mark.usefixtures("own_cache")
def test_the_readme_leads_from_the_install_command_to_mkdocs_serve(control_plane, servers, tmp_path):
    control_plane.apply(WORKLOAD, "fernledger")
    repository = write_repository(tmp_path / "homelab")
    variables = set_up_computer(tmp_path, control_plane.server.kubeconfig)

    options, commands = read_lines()
    assert re.findall(r"https://[^\"]+", options) == [REPOSITORY]
    address = f"{LOOPBACK}:{servers.enter_context(reserved_port())}"
    site = tmp_path / "notes"
    (site / "docs").mkdir(parents=True)
    (site / "docs/index.md").write_text("# My notes\n")
    own = f"site_name: Notes\ntheme: material\ndev_addr: {address}\n"
    (site / "mkdocs.yml").write_text(own + options.replace(REPOSITORY, repository))

    log = tmp_path / "log"
    streams = {"stdin": subprocess.DEVNULL, "stdout": servers.enter_context(log.open("w")), "stderr": subprocess.STDOUT}
    shell = subprocess.Popen(["/bin/sh", "-ec", commands], cwd=site, env=variables, start_new_session=True, **streams)

    def wait_for_log(text):
        wait_until(lambda: text in log.read_text() or shell.poll() is not None, text, timeout_s=500)
        assert shell.poll() is None, log.read_text()

    def read_page(path):
        return urllib3.request("GET", f"http://{address}/{path}", timeout=60).data.decode()

    try:
        wait_for_log("Serving on")
        applications = read_page("cluster/applications/")
        (site / "docs/more.md").write_text("# More notes\n")
        wait_for_log("Reloading browsers")
        assert "More notes" in read_page("more/")
    finally:
        if shell.poll() is None:
            os.killpg(shell.pid, signal.SIGTERM)
        shell.wait()

    assert "Private application" in applications
    assert "fernledger" not in applications
    lines = log.read_text().splitlines()
    for hint in HINTS:
        assert [line.split()[0] for line in lines if hint in line] == ["INFO"], log.read_text()
    assert [line for line in lines if line.startswith(("ERROR", "Traceback"))] == []
    assert sorted(path.name for path in site.iterdir()) == ["docs", "mkdocs.yml"]
    assert (tmp_path / "venv/bin/kubefolio").exists()  # which the log advises
