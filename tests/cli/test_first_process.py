"""As the first process of a container, for which Linux drops a signal without a handler, a command still stops."""

import json
import os
import re
import signal
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.publish.test_loop import ROOT, wait

CONTAINER = ["unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child"]
DOCKERFILES = ("Dockerfile", "plugins/kubefolio/assets/deploy/Dockerfile.j2")
BUILDER = ("build", "-C", "site", "--into=served", "--every=1h")
PAUSE = """
import os, sys

def pause(event, arguments):
    if event == "import" and arguments[0] == {module!r}:
        open("paused", "w").close()
        os.read(0, 1)

sys.addaudithook(pause)
pause("import", ["site"])
"""
"""A `sitecustomize.py` that holds Python at an import until its input is closed. `site` is before any of our code."""
pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _needs_namespaces():
    if sys.platform != "linux" or subprocess.run([*CONTAINER, "true"], check=False).returncode:
        pytest.skip("needs Linux with user namespaces")


def read_entrypoint(dockerfile):
    return json.loads(re.search(r"^ENTRYPOINT (.*kubefolio.*)", (ROOT / dockerfile).read_text(), re.MULTILINE)[1])


@contextmanager
def started(command, folder, pause_at=""):
    """Run a command as PID 1; yield the container, and that process's ID outside it."""
    (folder / "sitecustomize.py").write_text(PAUSE.format(module=pause_at))
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    environment = os.environ | {"PATH": path, "PYTHONPATH": str(folder)}
    pipes = {"stdin": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([*CONTAINER, *command], cwd=folder, env=environment, text=True, **pipes) as container:
        try:
            children = Path(f"/proc/{container.pid}/task/{container.pid}/children")
            wait((folder / "paused").exists if pause_at else children.read_text)
            yield container, int(children.read_text())
        finally:
            container.kill()


@pytest.mark.parametrize(
    ("command", "pause_at"),
    [
        *(([*read_entrypoint(dockerfile), *BUILDER], "site") for dockerfile in DOCKERFILES),
        (["kubefolio", *BUILDER], "click"),
        (["kubefolio", *BUILDER], "prometheus_client"),
        (["python", "-m", "kubefolio", *BUILDER], "click"),
        (["kubefolio", "snapshot"], "msgspec"),
    ],
)
def test_sigterm_during_the_start_ends_the_command(tmp_path, command, pause_at):
    with started(command, tmp_path, pause_at) as (container, first):
        os.kill(first, signal.SIGTERM)
        _, log = container.communicate(timeout=20)
    assert container.returncode == 128 + signal.SIGTERM
    assert log.strip() in ("", "Stopped.")


def test_a_builder_that_has_started_blocks_no_signal_and_ends_in_order(tmp_path):
    with started([*read_entrypoint("Dockerfile"), *BUILDER], tmp_path) as (container, first):
        assert "no folder" in container.stderr.readline()
        assert re.search(r"SigBlk:\s+0+\n", Path(f"/proc/{first}/status").read_text())
        os.kill(first, signal.SIGTERM)
        assert container.wait(20) == 0
