"""Run a repository's pipelines in act or gitlab-ci-local. Their jobs run on this machine, without a container."""

import json
import os
import re
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

import yaml

from tests.guide_workflows import OWN_ACTION
from tests.image.building import Workshop, choose_workshop, make_rootfs
from tests.installing import ROOT, run
from tests.real.servers.network import require_isolation
from tests.real.servers.pinned import CACHE

INSTALLED = CACHE / "runners-3.15"
PAGES_URL = "https://ann.example.net/notes"
_PROGRAMS = INSTALLED / "programs/bin"
_FROM_APT = ("git", "openssh-client")
"""What the Dockerfiles install. Without a network, apt has to find it installed."""
_STAND_INS = yaml.safe_load(Path(__file__).with_name("stand_ins.yml").read_bytes())
_BUILDAH = """#!/bin/bash
options=(--tls-verify=false)
[ "$1" != push ] || options+=(--compression-level=1)
[ "$1" != bud ] || options=(--layers --volume=/dev/null:/etc/apt/sources.list:ro {options})
exec {buildah} "$1" "${{options[@]}}" "${{@:2}}"
"""


def make_workshop(folder):
    """Return a workshop with the base image and the wheels, and the jobs' programs in its `bin`."""
    shop = choose_workshop(folder)
    shop.make_base(*_FROM_APT)
    for name in ("wheels", "pip.conf", "uv.toml"):
        (folder / name).symlink_to(INSTALLED / name)
    buildah = _BUILDAH.format(buildah=shlex.join(shop.command), options=shlex.join(shop.build_options))
    (folder / "bin").mkdir()
    for name, script in {"buildah": buildah, "apt-get": "#!/bin/sh\n"}.items():
        (folder / "bin" / name).write_text(script, "utf-8")
        (folder / "bin" / name).chmod(0o755)
    return shop


@dataclass(frozen=True)
class Forge:
    """What GitHub or GitLab would have: the bare repository `origin`, and runners without kubeconfig or alias key."""

    folder: Path
    shop: Workshop

    def run_github(self, workflow, event="push", kubefolio=ROOT, **variables):
        """Run a workflow, given as text, for a push to main or for pull request 7. Our action is in `kubefolio`."""
        work = self._clone()
        (work.parent / "workflow.yml").write_text(workflow, "utf-8")
        payload = {"ref": "refs/heads/main", "repository": {"default_branch": "main"}}
        if event == "pull_request":
            payload |= {"number": 7, "pull_request": {"number": 7}}
        (work.parent / "event.json").write_text(json.dumps(payload), "utf-8")
        command = [_PROGRAMS / "act", event, "--workflows=../workflow.yml", "--eventpath=../event.json"]
        command += ["--action-offline-mode", "--no-cache-server", "--container-daemon-socket=-", "--no-skip-checkout"]
        command += [f"--platform={name}=-self-hosted" for name in ("ubuntu-24.04", "ubuntu-latest")]
        command += ["--secret=GITHUB_TOKEN=invented", f"--secret=KUBEFOLIO_ALIAS_KEY={self._read_key()}"]
        for action in re.findall(r"uses: (\S+)", workflow + (kubefolio / "action.yml").read_text("utf-8")):
            name = action.partition("@")[0]
            folder = kubefolio if name == OWN_ACTION else _write_stand_in(name, work.parent)
            command.append(f"--local-repository={action}={folder}")
        variables |= {"FORGE": str(self.folder), "PAGES_URL": PAGES_URL, "ACT_DISABLE_VERSION_CHECK": "1"}
        return self._run(command, work, variables)

    def run_gitlab(self, registry=""):
        """Run the pipeline of main. Its artifact `public` becomes the folder `pages`."""
        work = self._clone()
        run(_PROGRAMS / "python3", "-m", "venv", work.parent / "python")
        known = {"CI_REGISTRY": registry, "CI_REGISTRY_USER": "ci", "CI_REGISTRY_PASSWORD": "invented"}
        known |= {"CI_PAGES_URL": PAGES_URL, "CI_PROJECT_DIR": work / ".gitlab-ci-local/builds/pages"}
        known["KUBEFOLIO_ALIAS_KEY"] = self._read_key()
        command = [INSTALLED / "gitlab/node_modules/.bin/gitlab-ci-local", "--force-shell-executor"]
        command += ["--shell-isolation", "--concurrency=1", "--evaluate-rule-changes=false"]
        command += [f"--variable={name}={value}" for name, value in known.items()]
        result = self._run(command, work, {})
        for public in work.glob(".gitlab-ci-local/artifacts/pages/public"):
            public.rename(self.folder / "pages")
        return result

    def _read_key(self):
        """Return the owner's alias key, which they have set as a secret."""
        return (self.folder / ".local/share/kubefolio/alias-key").read_text("utf-8").strip()

    def _clone(self):
        """Return a clone in the home of a new runner."""
        work = self.folder / f"runner-{len(list(self.folder.glob('runner-*')))}/notes"
        run("git", "clone", "--quiet", self.folder / "origin", work)
        return work

    def _run(self, command, work, variables):
        require_isolation("A CI runner")
        home = work.parent
        variables |= {
            "PATH": f"{self.shop.folder}/bin:{home}/python/bin:{_PROGRAMS}:{os.defpath}:/usr/sbin",
            "HOME": str(home),
            "TMPDIR": str(home),
            "REGISTRY_AUTH_FILE": str(home / "auth.json"),
            "PIP_NO_INDEX": "1",
            "PIP_FIND_LINKS": str(INSTALLED / "wheels"),
        }
        output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "encoding": "utf-8"}
        return subprocess.run(command, cwd=work, env=variables, stdin=subprocess.DEVNULL, check=False, **output)


def _write_stand_in(name, home):
    """Write the stand-in for an action, and return its folder."""
    stand_in = _STAND_INS[name]
    inputs = stand_in.get("inputs", {})
    variables = {f"INPUT_{key.upper().replace('-', '_')}": f"${{{{ inputs.{key} }}}}" for key in inputs}
    action = {
        "name": name,
        "inputs": {key: {"default": default} for key, default in inputs.items()},
        "outputs": {key: {"value": f"${{{{ steps.it.outputs.{key} }}}}"} for key in stand_in.get("outputs", ())},
        "runs": {
            "using": "composite",
            "steps": [{"id": "it", "shell": "bash", "env": variables, "run": stand_in["run"]}],
        },
    }
    folder = home / "stand-ins" / name
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "action.yml").write_text(yaml.safe_dump(action), "utf-8")
    return folder


if __name__ == "__main__":  # for install-runners
    make_rootfs(*_FROM_APT)
    Workshop(INSTALLED, "vfs").download_wheels()
