"""The owner's laptop, the collector's pod and CI's runner. Each only runs commands that kubefolio wrote or printed."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import zipfile
from base64 import b64decode
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import yaml

from tests.deploy.rendered import containers_of, pod_of
from tests.forking import forked
from tests.model.manifests import thing
from tests.real.servers import helm
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.programs import find_kubectl

SITE = "ann/notes"
DATA = "ann/notes-snapshots"
TOKENS = {
    "of-ann": {SITE: "write", DATA: "write"},
    "to-push-data": {DATA: "write"},
    "to-read-data": {DATA: "read"},
    "to-read-site": {SITE: "read"},
    "to-push-site": {SITE: "write"},
}
"""The code host's tokens, with what each may do."""
_CLOCK = """\
import os, sys
sys.modules["pytest"] = None  # time_machine would import it for each command
import time_machine
time_machine.travel(float(os.environ["NOW"])).start()
import http.client
def begin(answer, begin=http.client.HTTPResponse.begin):
    begin(answer)
    del answer.headers["Date"]  # the API server can't travel along
http.client.HTTPResponse.begin = begin
"""


@dataclass
class World:
    """What all parties share: a folder, the cluster and the time."""

    folder: Path
    cluster: ApiServer
    now: datetime

    def __post_init__(self):
        """Install the clock and kubefolio."""
        (self.folder / "clock").mkdir()
        (self.folder / "clock/sitecustomize.py").write_text(_CLOCK)
        write_program(self.folder / "bin/kubefolio", forked("kubefolio"))

    def run(self, command, folder, home, *, stdin="", **variables):
        """Run a command, or a line of shell, on the computer with this home."""
        environment = {
            "PATH": f"{self.folder}/bin:{os.environ['PATH']}:{find_kubectl().parent}",
            "HOME": str(home),
            "NOW": str(self.now.timestamp()),
            "PYTHONPATH": str(self.folder / "clock"),
            **variables,
        }
        command = ["bash", "-ec", command] if isinstance(command, str) else command
        streams = {"input": stdin, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        return subprocess.run(command, cwd=folder, env=environment, text=True, check=False, **streams)

    def create_repository(self, name, *, is_private=False):
        """Create an empty repository on the code host."""
        self.run(f"git init --bare --initial-branch=main host/{name}", self.folder, self.folder)
        if is_private:
            (self.folder / "host" / name / "private").touch()


def write_program(file, command):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@"\n')
    file.chmod(0o755)


@dataclass
class Laptop:
    """The owner's computer, which can read the cluster and push."""

    world: World
    site: Path

    def __post_init__(self):
        """Set up Git."""
        self.home = self.world.folder / "laptop"
        self.home.mkdir()
        account = '"!f() { echo username=ann; echo password=of-ann; }; f"'
        settings = f"[user]\nname = Ann\nemail = ann@example.net\n[credential]\nhelper = {account}\n"
        settings += "[http]\npostBuffer = 50000000\n"  # our server takes no chunks
        (self.home / ".gitconfig").write_text(settings + "[init]\ndefaultBranch = main\n")

    def attempt(self, command, stdin=""):
        """Run a command in the site's folder."""
        return self.world.run(command, self.site, self.home, stdin=stdin, KUBECONFIG=str(self.world.cluster.kubeconfig))

    def run(self, command, stdin=""):
        """Return the output of a command that must succeed."""
        done = self.attempt(command, stdin)
        assert done.returncode == 0, f"{command}\n{done.stdout}"
        return done.stdout

    def follow(self, said, for_push="to-push-data"):
        """Run the commands that end a command's output, and paste the token that each Secret needs."""
        assert "  Next" in said, said
        for line in re.split("  Next[:\n]", said)[-1].splitlines():
            step = re.split("   +", line.strip())[0]
            if step.startswith(("git ", "kubectl ", "kubefolio init ")):  # not the DNS record, or doctor again
                self.run(step, stdin="to-read-site\n" if "kubefolio-git" in step else f"{for_push}\n")

    def read_key(self):
        """Return the alias key that a command has created."""
        return (self.home / ".local/share/kubefolio/alias-key").read_text().strip()


class Collector:
    """The CronJob that Argo CD would deploy from the site's folder, with the Secrets that are in the cluster."""

    def __init__(self, world, site):
        """Sync the Application, as Argo CD would."""
        self.world = world
        application = next(yaml.safe_load_all((site / "deploy/collector/application.yaml").read_text()))
        source = application["spec"]["source"]
        values = yaml.safe_load((site / source["helm"]["valueFiles"][0].lstrip("/")).read_text())
        self.name = application["metadata"]["name"]
        rendered = helm.template(site / source["path"], values, name=self.name, namespace=self.name)
        manifests = list(filter(None, yaml.safe_load_all(rendered)))
        world.cluster.kubectl("apply", "-f", "-", stdin=yaml.safe_dump_all(manifests))
        status = {"sync": {"status": "Synced"}, "health": {"status": "Healthy"}}
        world.cluster.patch(
            f"/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/{self.name}", {"status": status}
        )
        (self.job,) = (manifest for manifest in manifests if manifest["kind"] == "CronJob")
        self.kubeconfig = world.cluster.kubeconfig_for(f"{self.name}/{self.name}")

    def list_running(self):
        """Return the Job and the pod that the collector sees of itself: it reads from an init container."""
        template = self.job["spec"]["jobTemplate"]["spec"]
        place = f"{self.name}/{self.name}-29980817"
        owner = {"apiVersion": "batch/v1", "uid": "1", "controller": True}
        of_job = [owner | {"kind": "CronJob", "name": self.name}]
        of_pod = [owner | {"kind": "Job", "name": f"{self.name}-29980817"}]
        waiting = {"name": "push", "state": {"waiting": {"reason": "PodInitializing"}}}
        status = {"phase": "Pending", "containerStatuses": [waiting]}
        labels = template["template"]["metadata"]["labels"]
        return [
            thing("batch/v1", "Job", place, template, status={"active": 1}, ownerReferences=of_job),
            thing(
                "v1", "Pod", f"{place}-x7k2p", pod_of(self.job), status=status, ownerReferences=of_pod, labels=labels
            ),
        ]

    def attempt(self):
        """Run the containers in new volumes, until one fails. Return the last one's result."""
        pod = self.world.folder / "pod"
        shutil.rmtree(pod, ignore_errors=True)
        for volume in pod_of(self.job)["volumes"]:
            self._fill(pod / volume["name"], volume.get("secret"))
        for container in containers_of(self.job):
            for file in (pod / "snapshot").iterdir():  # the file system can't travel along
                os.utime(file, (self.world.now.timestamp(), self.world.now.timestamp()))
            read_only = [pod / mount["name"] for mount in container["volumeMounts"] if mount.get("readOnly")]
            before = _list_files(read_only)
            done = self._run_container(container, pod)
            assert _list_files(read_only) == before, "a read-only volume would refuse this"
            if done.returncode:
                break
        return done

    def run(self):
        """Run the job, which must succeed."""
        done = self.attempt()
        assert done.returncode == 0, done.stdout

    def _fill(self, folder, secret):
        folder.mkdir(parents=True)
        if not secret:
            return
        stored = self.world.cluster.get(f"/api/v1/namespaces/{self.name}/secrets")["items"]
        data_by_name = {item["metadata"]["name"]: item["data"] for item in stored}
        if secret["secretName"] in data_by_name or not secret.get("optional"):
            for key, value in data_by_name[secret["secretName"]].items():
                (folder / key).write_bytes(b64decode(value))

    def _run_container(self, container, pod):
        mounts = {mount["mountPath"]: str(pod / mount["name"]) for mount in container["volumeMounts"]}
        places = re.compile(rf"(?<![\w}}])({'|'.join(sorted(mounts, key=len, reverse=True))})(?![\w.-])")

        def move(text):
            return places.sub(lambda place: mounts[place[1]], text)

        variables = {variable["name"]: move(variable["value"]) for variable in container["env"]}
        if "token" in (mount["name"] for mount in container["volumeMounts"]):
            variables["KUBECONFIG"] = str(self.kubeconfig)
        command = [*container.get("command", [str(self.world.folder / "bin/kubefolio")]), *map(move, container["args"])]
        return self.world.run(command, mounts["/tmp"], mounts["/tmp"], TMPDIR=mounts["/tmp"], **variables)


def _list_files(folders):
    return {file: file.stat().st_mtime_ns for folder in folders for file in folder.rglob("*") if file.is_file()}


class Runner:
    """CI, which only remembers its cache and can't read the cluster. Its Python has the packages of these tests."""

    def __init__(self, world, url, key, workflow):
        """Create its Python."""
        self.world = world
        self.url = url
        self.secrets = {"KUBEFOLIO_ALIAS_KEY": key}
        self.workflow = workflow
        self.clone = world.folder / "runner/clone"
        self.index = world.folder / "index"
        self.python = world.folder / "python"
        self.event = world.folder / "event.json"
        self.cache = {}
        subprocess.run([sys.executable, "-m", "venv", self.python], check=True)
        (packages,) = self.python.glob("lib/*/site-packages")
        (packages / "tests.pth").write_text(f"import site; site.addsitedir({sysconfig.get_path('purelib')!r})\n")
        write_program(self.python / "bin/kubefolio", [self.python / "bin/python", "-m", "kubefolio"])

    def attempt(self):
        """Check out all commits, and run the workflow's steps up to the image. Return the last one's result."""
        home = self.clone.parent
        shutil.rmtree(home, ignore_errors=True)
        home.mkdir()
        url = self.url.replace("://", "://ci:to-read-site@")
        assert self.world.run(["git", "clone", url, self.clone], home, home).returncode == 0
        job, *_ = yaml.safe_load((self.clone / self.workflow).read_text())["jobs"].values()
        assert job["steps"][0]["with"]["fetch-depth"] == 0
        usual = {"PATH": f"{self.python}/bin:{os.environ['PATH']}", "CI": "true"}
        usual |= {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(self.index)}
        usual["GITHUB_EVENT_PATH"] = str(self.event)
        for step in job["steps"]:
            self._use_cache(step)
            if "run" not in step or re.search("docker|apt-get", step["run"]):
                continue
            variables = {name: self._fill_in(value) for name, value in step.get("env", {}).items()}
            done = self.world.run(
                step["run"], self.clone / step.get("working-directory", ""), home, **usual, **variables
            )
            if done.returncode:
                break
        return done

    def _use_cache(self, step):
        """Do what a step with one of GitHub's actions for the cache does."""
        action = step.get("uses", "").partition("@")[0]
        file = self.clone / step.get("with", {}).get("path", "")
        if action == "actions/cache/save":
            self.cache[file] = file.read_bytes()
        elif action == "actions/cache/restore" and file in self.cache:
            file.parent.mkdir()
            file.write_bytes(self.cache[file])

    def _fill_in(self, value):
        value = re.sub(r"\$\{\{ secrets\.(\w+) }}", lambda name: self.secrets.get(name[1], ""), value)
        return value.replace("${{ steps.pages.outputs.base_url }}", "https://notes.example.net")


def publish_extension(index, version, warning=""):
    """Add a release of a Markdown extension to the index. It puts its version below each page."""
    module = f"""\
import logging
from markdown import Extension, postprocessors

class Stamp(postprocessors.Postprocessor):
    def run(self, text):
        if {warning!r}:
            logging.getLogger("mkdocs.plugins.page_stamp").warning({warning!r})
        return text + "<p>Stamped by release {version}</p>"

class Stamping(Extension):
    def extendMarkdown(self, md):
        md.postprocessors.register(Stamp(md), "stamp", 0)

def makeExtension(**options):
    return Stamping(**options)
"""
    index.mkdir(exist_ok=True)
    about = f"page_stamp-{version}.dist-info"
    with zipfile.ZipFile(index / f"page_stamp-{version}-py3-none-any.whl", "w") as wheel:
        wheel.writestr("page_stamp.py", module)
        wheel.writestr(f"{about}/METADATA", f"Metadata-Version: 2.1\nName: page-stamp\nVersion: {version}\n")
        wheel.writestr(f"{about}/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        wheel.writestr(f"{about}/RECORD", "")
    return index / f"page_stamp-{version}-py3-none-any.whl"
