"""The pipelines that `init --deploy` writes, and the guide's examples of the action, in act and gitlab-ci-local."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.guide_workflows import list_examples
from tests.image.building import serving
from tests.model.manifests import deployment
from tests.real.certificates import write_chain
from tests.real.servers import httpserver
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.definitions import build_crds
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.registry import running_registry
from tests.systems.runners import INSTALLED, PAGES_URL, Forge, make_workshop

pytestmark = pytest.mark.skipif(
    not (INSTALLED / "uv.toml").exists(), reason="act and gitlab-ci-local aren't installed: see install-runners"
)
each_host = pytest.mark.parametrize("host", ["github", "gitlab"])
PUSH = "git add --all; git commit --quiet --message=change; git push --quiet ../origin HEAD:main"
PULL_REQUEST = """git switch --create change; git commit --all --message=change; git switch --detach main
git merge --no-ff --no-edit change; git push --force ../origin HEAD:refs/pull/7/merge"""


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    made = make_workshop(tmp_path_factory.mktemp("images"))
    yield made
    made.buildah("umount", "--all")
    shutil.rmtree(made.folder, ignore_errors=True)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with running_apiserver(tmp_path_factory.mktemp("cluster"), crds=build_crds()) as server:
        server.kubectl("create", "namespace", "media")
        server.kubectl("create", "deployment", "jellyfin", "--namespace=media", "--image=jellyfin/jellyfin:10.11.3")
        yield server


@pytest.fixture
def forge(shop, tmp_path):
    return Forge(tmp_path, shop)


@pytest.fixture
def registry(tmp_path):
    with running_registry(tmp_path / "registry") as address:
        yield address


@pytest.fixture
def owner(cluster, tmp_path):
    """Return a function that runs a script in the owner's clone, `notes`. Only the owner reaches the cluster."""
    (tmp_path / "notes").mkdir()
    (tmp_path / ".gitconfig").write_text("[user]\nname=Ann\nemail=ann@example.net\n[init]\ndefaultBranch=main", "utf-8")
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    variables = {"PATH": path, "HOME": str(tmp_path), "KUBECONFIG": str(cluster.kubeconfig)}

    def run(script):
        command = ["sh", "-ec", script]
        result = subprocess.run(command, cwd=tmp_path / "notes", env=variables, capture_output=True, check=False)
        assert result.returncode == 0, (result.stdout + result.stderr).decode()

    run("git init --bare ../origin; git init")
    return run


def push_site(owner, host, way):
    owner(f"git remote add origin https://{host}.com/ann/notes")
    owner("kubefolio init . --name Ann --from - --yes")
    owner(f"kubefolio init --deploy {way} --yes; kubefolio review --yes; kubefolio snapshot; {PUSH}")


def run_pipelines(forge, host, registry=""):
    """Run all that a push starts. Return whether it passed, and its log."""
    if host == "gitlab":
        results = [forge.run_gitlab(registry)]
    else:
        workflows = sorted(forge.folder.glob("notes/.github/workflows/*.yml"))
        results = [forge.run_github(workflow.read_text("utf-8")) for workflow in workflows]
    return all(result.returncode == 0 for result in results), "".join(result.stdout for result in results)


def read_image(owner, forge):
    """Pull, and return the image that Argo CD would deploy."""
    owner("git pull ../origin main")
    return "{repository}:{tag}".format(
        **yaml.safe_load((forge.folder / "notes/deploy/values.yaml").read_bytes())["image"]
    )


def list_tags(registry):
    return urllib3.request("GET", f"http://{registry}/v2/ann/notes/tags/list").json().get("tags", [])


@each_host
def test_the_image_whose_tag_ci_commits_serves_the_site(host, owner, forge, registry, shop, tmp_path):
    push_site(owner, host, f"image --address notes.example.net --image {registry}/ann/notes")
    has_passed, log = run_pipelines(forge, host, registry)
    assert has_passed, log
    tagged, digest = read_image(owner, forge).split("@")
    repository, tag = tagged.rsplit(":", 1)
    chart = yaml.safe_load((tmp_path / "notes/vendor/kubefolio/Chart.yaml").read_bytes())
    assert set(list_tags(registry)) == {tag, chart["appVersion"]}, "the site, and the builder"
    image = shop.open(shop.buildah("pull", "--quiet", "--tls-verify=false", f"{repository}@{digest}"))
    with serving(image, tmp_path) as url:
        assert b"jellyfin" in urllib3.request("GET", f"{url}/applications/").data
        assert b"https://notes.example.net/applications/" in urllib3.request("GET", f"{url}/sitemap.xml").data


@each_host
def test_a_broken_nginx_conf_stops_the_site_before_its_image_or_tag_is_pushed(host, owner, forge, registry):
    push_site(owner, host, f"image --address notes.example.net --image {registry}/ann/notes")
    owner(f"sed -i s/sendfile/sendfiel/ vendor/kubefolio/nginx.conf; {PUSH}")
    before = read_image(owner, forge)
    has_passed, log = run_pipelines(forge, host, registry)
    assert not has_passed, log
    assert 'unknown directive "sendfiel"' in log
    assert [tag for tag in list_tags(registry) if tag.startswith("site-")] == []
    assert read_image(owner, forge) == before


@each_host
def test_pages_get_the_site_at_their_address(host, owner, forge, tmp_path):
    push_site(owner, host, "pages")
    has_passed, log = run_pipelines(forge, host)
    assert has_passed, log
    assert "jellyfin" in (tmp_path / "pages/applications/index.html").read_text("utf-8")
    assert f"{PAGES_URL}/applications/" in (tmp_path / "pages/sitemap.xml").read_text("utf-8")


@pytest.mark.parametrize("example", list_examples("check"))
def test_the_guides_check_passes_until_a_claim_is_missed(example, owner, forge, committed):
    push_site(owner, "github", "pages --no-encrypt")
    owner("git push ../origin HEAD:refs/pull/7/merge")
    result = forge.run_github(example.workflow, "pull_request", committed)
    assert result.returncode == 0, result.stdout
    owner(f"echo '- {{id: a, says: 99 nodes, measure: nodes.total, expect: 99}}' >claims.yml; {PULL_REQUEST}")
    result = forge.run_github(example.workflow, "pull_request", committed)
    assert result.returncode == 1, result.stdout
    assert "::error file=claims.yml,line=1::" in result.stdout


@pytest.fixture
def _upgrade(owner, tmp_path):
    """Push a GitOps repository with a table in its README, and a pull request that upgrades an application."""
    manifest = yaml.safe_dump(deployment("media/jellyfin", "jellyfin/jellyfin:10.11.3"))
    (tmp_path / "notes/jellyfin.yaml").write_text(manifest, "utf-8")
    (tmp_path / "notes/README.md").write_text("<!-- kubefolio: applications -->\n<!-- /kubefolio -->\n", "utf-8")
    owner(f"{PUSH}; kubefolio review --from . --yes; kubefolio readme; {PUSH}")
    owner(f"sed -i s/10.11.3/10.12.0/ jellyfin.yaml; {PULL_REQUEST}")


@pytest.mark.usefixtures("_upgrade")
@pytest.mark.parametrize("example", list_examples("readme"))
def test_the_guides_readme_check_fails_until_the_table_is_updated(example, owner, forge, committed):
    result = forge.run_github(example.workflow, "pull_request", committed)
    assert result.returncode == 1, result.stdout
    assert "::error file=README.md,line=1::the table 'applications' is out of date" in result.stdout
    owner("kubefolio readme; git commit --all --message=table; git push ../origin HEAD:refs/pull/7/merge")
    result = forge.run_github(example.workflow, "pull_request", committed)
    assert result.returncode == 0, result.stdout


@pytest.mark.usefixtures("_upgrade")
@pytest.mark.parametrize("example", list_examples("diff"))
def test_the_guides_diff_comments_on_the_pull_request(example, forge, committed, tmp_path):
    posted = []

    def github(request):
        if request.method == "POST":
            posted.append((request.path, json.loads(request.body)["body"]))
        return Answer(body=b"[]")

    with httpserver.serving(github, Faults(), write_chain(tmp_path)) as url:
        api = {"GH_HOST": url.removeprefix("https://"), "GH_ENTERPRISE_TOKEN": "invented"}
        api |= {"GH_NO_UPDATE_NOTIFIER": "1", "SSL_CERT_FILE": str(tmp_path / "root.crt")}
        result = forge.run_github(example.workflow, "pull_request", committed, **api)
    assert result.returncode == 0, result.stdout
    ((path, comment),) = posted
    assert path.endswith("/issues/7/comments")
    assert "10.12.0" in comment
