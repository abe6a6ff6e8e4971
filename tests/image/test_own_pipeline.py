"""A public repository with its own Dockerfile and workflow, changed only as `init --deploy own` says.

The workflow's commands run in a clone, with buildah in place of Docker, and BusyBox in place of Alpine.
"""

import json
import os
import re
import secrets
import shlex
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.cli.writers.own_site import follow_advice, write_own_site
from tests.image import test_image
from tests.image.building import Image, read_only_command
from tests.model.manifests import thing
from tests.privacy.releases import release
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import listens, running
from tests.real.test_init_deploy import Computer

pytestmark = test_image.pytestmark

KEY = secrets.token_hex(32)
AUDIT = r'"run_as_non_root": ?(true|false|null)'
"""A weak point, as a snapshot has it."""
AFTER_INSTALLING = slice(1, None)
ONLY_THE_IMAGE = slice(-2, -1)


def run_steps(computer, shop, runner, steps=slice(None), key=KEY):
    """Return the log of the workflow's commands, which ends with the exit code. Each instruction leaves a layer."""
    job = yaml.safe_load((runner / ".github/workflows/image.yml").read_text())["jobs"]["publish"]
    buildah = shlex.join([*shop.command, "bud", "--layers", "--pull-never", "--isolation=chroot"])
    script = [". ../python/bin/activate"]
    for step in [step for step in job["steps"] if "run" in step][steps]:
        variables = {name: key if "secrets." in value else value for name, value in step.get("env", {}).items()}
        exports = "".join(f"export {name}={value}\n" for name, value in variables.items())
        script.append(f"({exports}{step['run']})".replace("docker build", buildah).replace("--push", ""))
    for_pip = {name: value for name, value in os.environ.items() if name.startswith("PIP_")}
    lines = "\n".join(script)
    command = f"sh -ec {shlex.quote(lines)} 2>&1; echo exit $?"
    return computer.run(runner, "sh", "-c", command, GITHUB_REPOSITORY="ann/notes", GITHUB_SHA="1", **for_pip)


def search(pattern, *folders):
    """Return the files with a pattern, apart from kubefolio's own, which has the demo's data."""
    command = ["grep", "-rlE", "--devices=skip", pattern, *folders]
    files = subprocess.run(command, capture_output=True, text=True, check=False).stdout.splitlines()
    return [file for file in files if not re.search("site-packages/kubefolio/|/examples/homelab/", file)]


def fetch_page(image, port, folder, path):
    """Run the image's web server, and return a page."""
    server = ("/bin/busybox", "httpd", "-f", "-p", f"{LOOPBACK}:{port}", "-h", "/var/www/notes")
    command = read_only_command(Image({"User": "101:101"}, image.root), *server)
    with running(command, name="the image", log=folder / "server.log", ready=partial(listens, port)):
        return urllib3.request("GET", f"http://{LOOPBACK}:{port}/{path}").data


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_the_printed_steps_give_an_image_and_leak_nothing(engine, shop, tmp_path):
    computer = Computer(tmp_path, Path(sys.executable).with_name("kubefolio"))
    site, runner, port = tmp_path / "notes", tmp_path / "runner", free_port()
    name = f"x{secrets.token_hex(8)}"  # of a node, an application and a host
    files = write_own_site(site, engine)
    (site / "Dockerfile").write_text(files["Dockerfile"].replace("python:3.15-slim", "python:3.10-alpine"))
    shop.make_busybox("docker.io/library/nginx:stable-alpine")
    subprocess.run([sys.executable, "-m", "uv", "venv", "--quiet", "--seed", tmp_path / "python"], check=True)
    objects = [thing("v1", "Node", f"/{name}-1"), *release(name, name)]
    objects += release("jellyfin", "jellyfin", host=name, web="jellyfin/jellyfin:10.11.3")
    (tmp_path / "cluster.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def owner(script):
        return computer.run(site, "sh", "-ec", script, KUBEFOLIO_ALIAS_KEY=KEY)

    owner("git init; git remote add origin https://github.com/ann/notes; kubefolio init --from ../cluster.json --yes")
    follow_advice(site, owner("kubefolio init --deploy own --yes"))
    owner("kubefolio review --yes; kubefolio snapshot; kubefolio snapshot --private")
    owner("git add .; git commit --message=site; git clone . ../runner")
    private = f"{KEY}|{name}|{AUDIT}"
    of_other_tests = search(AUDIT, shop.folder / "store")
    assert {Path(file).name for file in search(AUDIT, site)} == {"private.json"}, "the control"

    log = run_steps(computer, shop, runner)
    assert log.endswith("exit 0\n"), log
    image = shop.open("ghcr.io/ann/notes:1", log)
    assert b"10.11.3" in fetch_page(image, port, tmp_path, "cluster/applications/jellyfin/").replace(b"&#46;", b".")
    assert set(search(private, shop.folder / "store", runner)) <= set(of_other_tests)
    assert not re.search(private, image.said + owner("git log --patch"))

    installed = computer.run(runner, tmp_path / "python/bin/pip", "freeze")
    assert "mkdocs-material==9.7.0" not in installed
    (runner / "requirements.txt").write_text("mkdocs-material==9.7.0\n")  # a merged update
    assert run_steps(computer, shop, runner, slice(1)).endswith("exit 0\n")
    assert "mkdocs-material==9.7.0" in computer.run(runner, tmp_path / "python/bin/pip", "freeze")

    owner("kubefolio build; kubefolio build --private -d site")
    log = run_steps(computer, shop, site, ONLY_THE_IMAGE)
    assert "kubefolio-public.txt" in log.splitlines()[-2]
    assert not log.endswith("exit 0\n")

    (runner / "docs/rack.md").write_text(f"# The rack\n\nOpen {name}.hollowpine.net.\n")
    log = run_steps(computer, shop, runner, AFTER_INSTALLING)
    assert "docs/rack.md:3" in log
    assert not re.search(f"{private}|exit 0", log)
    assert "Set the secret KUBEFOLIO_ALIAS_KEY" in run_steps(computer, shop, runner, AFTER_INSTALLING, key="")
