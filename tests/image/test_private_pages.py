"""Twins that differ in their private pages have the same files in every layer of the site's image."""

import json
import re
import subprocess
import sys
import tarfile
from hashlib import sha256
from pathlib import Path

import pytest

from tests.image import test_image
from tests.image.test_own_site import SECRET
from tests.real.test_init_deploy import Computer
from tests.scenarios.deployed_cluster import write_deployed_cluster

pytestmark = test_image.pytestmark

GENERATION = re.compile(r"generations/[^/]+")
"""Each build's folder is named after its time and a random word."""


def build_layers(shop, site, folder):
    """Build the site's image. Return the digest of each file, or the target of each link, in each layer."""
    dockerfile = site / "site.Dockerfile"  # a new line there keeps buildah from reusing the other twin's site
    dockerfile.write_text(dockerfile.read_text().replace("ARG SITE_URL", f"ENV TWIN={folder.name}\nARG SITE_URL"))
    options = ("--layers", "--file=site.Dockerfile", "--build-arg=SITE_URL=https://notes.example.net/")
    secret = f"--secret=id=alias-key,src={site.parent}/.local/share/kubefolio/alias-key"
    log = shop.run("bud", *shop.build_options, *options, secret, "--tag=localhost/twin", ".", folder=site).stdout
    assert "✓ Built" in log, "the site came from buildah's cache"
    shop.buildah("push", "--disable-compression", "localhost/twin", f"dir:{folder}")
    layers = json.loads((folder / "manifest.json").read_text())["layers"]
    return [dict(list_members(folder / layer["digest"].removeprefix("sha256:"))) for layer in layers]


def list_members(archive):
    with tarfile.open(archive) as tar:
        for member in tar:
            content = sha256(tar.extractfile(member).read()).hexdigest() if member.isfile() else member.linkname
            yield GENERATION.sub("generation", member.name), GENERATION.sub("generation", content)


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_private_pages_change_no_file_of_any_layer(shop, tmp_path, engine):
    computer = Computer(tmp_path, Path(sys.executable).with_name("kubefolio"))
    write_deployed_cluster(tmp_path / "home.json", "https://git.example.com/ann/lab.git")
    shop.download("zensical")
    site = tmp_path / "notes"
    site.mkdir()

    def owner(script):
        return computer.run(site, "sh", "-ec", script)

    owner("git init; git remote add origin https://git.example.net/ann/notes")
    owner(f"kubefolio init . --yes --name Ann --from ../home.json --engine {engine} --deploy image")
    owner("kubefolio review --yes; kubefolio snapshot; git add .; git commit --message=site")
    without = build_layers(shop, site, tmp_path / "without")

    runbook = f"---\nprivate: true\n---\n\n# {SECRET}\n\nLog in to 192.168.1.2 with [these steps](steps.txt).\n"
    (site / "docs/restore.md").write_text(runbook)
    (site / "docs/steps.txt").write_text(SECRET)
    owner("git add .; git commit --message=runbook; kubefolio build --private")
    assert SECRET in (site / "site-private/restore/index.html").read_text()

    assert "srv/kubefolio/generation/site/index.html" in without[-1]
    assert build_layers(shop, site, tmp_path / "with") == without
    search = ["grep", "--recursive", "--devices=skip", "--files-with-matches", SECRET, shop.folder / "store"]
    assert subprocess.run(search, capture_output=True, text=True, check=False).stdout == ""
