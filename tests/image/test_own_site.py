"""Both images of a site that somebody has, from the jobs that `init --deploy image` wrote for GitLab.

Their scripts run unchanged, with buildah, Git and a registry. No GitLab runs, and Debian stands in for the base images.
"""

import re
import secrets
import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.cli.writers.own_site import write_own_site
from tests.deploy.rendered import containers_of, workloads_of
from tests.image import test_image
from tests.image.building import read_only_command, serving
from tests.model.manifests import deployment, thing
from tests.real.servers import helm
from tests.real.servers.registry import running_registry
from tests.real.test_init_deploy import Computer

pytestmark = test_image.pytestmark

SECRET = f"a{secrets.token_hex(12)}"
"""In a node's name, the alias key, the job's token, and files that a build on the owner's computer would see."""
KEY = f"{SECRET}{secrets.token_hex(32)}"[:64]
CLUSTER = [
    thing("v1", "Node", f"/{SECRET}", uid="a", resourceVersion="1"),
    deployment("media/jellyfin", "jellyfin/jellyfin:10.11.3"),
]


@dataclass(frozen=True)
class Pipeline:
    """A site after its pipeline has run."""

    site: Path

    def pull(self, shop, container, **values):
        """Return the image that the chart gives a container, from the registry."""
        values = yaml.safe_load((self.site / "deploy/values.yaml").read_text()) | values
        if values["mode"] != "image":
            del values["image"]["tag"]
        text = helm.template(self.site / "vendor/kubefolio", values, name="a", namespace="a")
        (workload,) = workloads_of(list(filter(None, yaml.safe_load_all(text))))
        (name,) = (member["image"] for member in containers_of(workload) if member["name"] == container)
        return shop.open(shop.buildah("pull", "--quiet", "--tls-verify=false", "--policy=always", name))


def run_jobs(computer, site, shop, registry):
    """Run the scripts of all jobs. buildah keeps a layer for each step, as a cache in CI would."""
    buildah = f"""buildah() {{
      options=(--tls-verify=false)
      [ "$1" != push ] || options+=(--compression-level=1)
      [ "$1" != bud ] || options=(--layers {shlex.join(shop.build_options)})
      {shlex.join(shop.command)} "$1" "${{options[@]}}" "${{@:2}}"
    }}"""
    variables = {
        "CI_DEFAULT_BRANCH": "main",
        "CI_PIPELINE_IID": "7",
        "CI_REGISTRY": registry,
        "CI_REGISTRY_USER": "ci",
        "CI_REGISTRY_PASSWORD": SECRET,
        "KUBEFOLIO_ALIAS_KEY": KEY,
        "REGISTRY_AUTH_FILE": str(computer.home / "auth.json"),
        "TMPDIR": str(computer.home),
    }
    common, *jobs = yaml.safe_load((site / ".gitlab-ci.yml").read_text()).values()
    for job in jobs:
        computer.run(site, "bash", "-ec", "\n".join((buildah, *common["before_script"], *job["script"])), **variables)


@pytest.fixture(scope="module", params=["mkdocs", "zensical"])
def pipeline(request, shop, tmp_path_factory):
    home = tmp_path_factory.mktemp(request.param)
    computer = Computer(home, Path(sys.executable).with_name("kubefolio"))
    site = home / "notes"
    write_own_site(site, request.param)
    (home / "cluster.yaml").write_text(yaml.safe_dump({"apiVersion": "v1", "kind": "List", "items": CLUSTER}))
    shop.pip("wheel", f"--wheel-dir={shop.folder}/wheels", "mkdocs-minify-plugin")  # some of what it needs has none
    shop.download("zensical")

    def owner(script):
        return computer.run(site, "sh", "-ec", script, KUBEFOLIO_ALIAS_KEY=KEY)

    with running_registry(home / "registry") as registry:
        owner("git init --initial-branch=main; git remote add origin https://gitlab.example.net/ann/notes")
        owner("kubefolio init --from ../cluster.yaml --yes; kubefolio review --yes")
        plain = "--no-encrypt" if request.param == "mkdocs" else ""
        owner(f"kubefolio init --deploy image {plain} --yes --image {registry}/ann/notes")
        owner("kubefolio snapshot")
        owner(f"git init --bare ../origin; git remote set-url origin {home}/origin")
        owner("git add .; git commit --message=site; git push origin main")
        owner(f"kubefolio snapshot --private; git config ci.token {SECRET}; echo {SECRET} >alias-key")
        run_jobs(computer, site, shop, registry)
        owner("git pull origin main")
        yield Pipeline(site)


def test_no_layer_of_any_stage_has_a_key_a_token_or_a_private_snapshot(pipeline, shop):
    control = pipeline.site / "private.json"
    search = ["grep", "--recursive", "--devices=skip", "--files-with-matches", SECRET, shop.folder / "store", control]
    assert subprocess.run(search, capture_output=True, text=True, check=False).stdout.splitlines() == [str(control)]


def test_the_image_that_the_job_committed_serves_the_site(pipeline, shop, tmp_path):
    image = pipeline.pull(shop, "nginx")
    with serving(image, tmp_path) as url:
        assert b"Three small computers" in urllib3.request("GET", f"{url}/rack/").data
        assert b"jellyfin" in urllib3.request("GET", f"{url}/cluster/applications/media/").data
    assert not (image.root / "src").exists()
    assert list((image.root / "srv").rglob("snapshot.*")) == []


def test_the_job_gets_the_alerts_and_the_image_does_not(pipeline, shop):
    assert (pipeline.site / ".kubefolio-alerts/message").read_text() == ""
    assert (pipeline.site / ".kubefolio-alerts/memory").stat().st_size
    root = pipeline.pull(shop, "nginx").root
    assert [path for path in (root / "alerts", *(root / "srv").rglob("*alerts*")) if path.exists()] == []


def test_the_builder_has_the_owners_plugins_and_builds_from_a_read_only_clone(pipeline, shop):
    image = pipeline.pull(shop, "builder", mode="live", git={"repository": "https://gitlab.example.net/ann/notes"})
    subprocess.run(["git", "clone", "--quiet", pipeline.site, image.root / "git"], check=True)
    (snapshot,) = pipeline.site.glob("snapshot.*")
    variables = (*image.config["Env"], f"KUBEFOLIO_ALIAS_KEY={KEY}")
    arguments = ("build", "-C", "/git", f"--from={snapshot.name}", "--into=/tmp/www")
    command = read_only_command(image, "env", "-i", *variables, *image.config["Entrypoint"], *arguments)
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert "✓ Built" in result.stdout, result.stderr


def test_a_dockerfile_that_mounts_the_key_as_1_8_advised_still_builds(pipeline, shop, tmp_path, monkeypatch):
    subprocess.run(["git", "clone", "--quiet", pipeline.site, tmp_path], check=True)
    (snapshot,) = tmp_path.glob("snapshot.*")
    build = (
        "RUN pip install -r vendor/requirements.txt\n"
        "RUN --mount=type=secret,id=alias-key,mode=0444 KUBEFOLIO_ALIAS_KEY_FILE=/run/secrets/alias-key "
        f"KUBEFOLIO_EDITION=public kubefolio build --from {snapshot.name}"
    )
    monkeypatch.setenv("KEY", KEY)
    text = re.sub(r"RUN \w+ build", build, (tmp_path / "Dockerfile").read_text())
    (tmp_path / "Dockerfile").write_text(re.sub(r"FROM \S+", "FROM localhost/base", text))
    shop.run("bud", *shop.build_options, "--secret=id=alias-key,env=KEY", "--tag=localhost/own", ".", folder=tmp_path)
    assert (shop.open("localhost/own").root / "var/www/notes/cluster/applications/media/index.html").exists()
