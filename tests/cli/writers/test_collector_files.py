"""`init --deploy` offers a collector, and writes what it needs beside each way in which CI builds the site."""

import json
import os
import pty
import subprocess
from pathlib import Path

import click
import pytest
import yaml

from kubefolio.cli import main
from kubefolio.cli.deploy.collector import check_collector, check_collector_values
from kubefolio.cli.deploy.files import check_pipeline
from kubefolio.cli.deploy.trial import check_pages_build
from kubefolio.cli.deploy.way import find_way, find_way_of_ci
from kubefolio.cli.options import CONFIG
from kubefolio.config.load import load_settings
from kubefolio.facts.factset import FactSet
from tests.cli.writers.own_site import follow_advice, write_own_site
from tests.cli.writers.test_beside import git, load, read_tree
from tests.cli.writers.test_private_release import init
from tests.deploy.rendered import containers_of, workloads_of
from tests.engines.sites import SmallSite
from tests.forking import forked
from tests.model.manifests import deployment, thing
from tests.privacy.releases import read_releases
from tests.real.servers import helm

pytestmark = pytest.mark.slow

VALUES = Path("deploy/collector/values.yaml")
APPLICATION = Path("deploy/collector/application.yaml")
QUESTION = "Keep the data fresh with a collector?"


@pytest.fixture
def start(tmp_path, monkeypatch):
    """Return a function that works in an owner's site with our plugin, in some folder of a repository."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    application = thing("argoproj.io/v1alpha1", "Application", "gitops/wiki", {"destination": {"namespace": "wiki"}})
    objects = [application, thing("v1", "Namespace", "/wiki"), deployment("wiki/wiki")]
    (tmp_path / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def start_site(host="github.com", folder="."):
        write_own_site(tmp_path / "notes" / folder)
        git("init", tmp_path / "notes")
        monkeypatch.chdir(tmp_path / "notes" / folder)
        git("remote", "add", "origin", f"https://{host}/me/notes")
        init("--from", str(tmp_path / "dump.json"))

    return start_site


def answer(way, reply):
    """Run `init --deploy` in a terminal, and return what it showed. The next question is about the hook."""
    ours, theirs = pty.openpty()
    os.write(ours, f"{reply}\nn\n".encode())
    command = [*forked("kubefolio"), "init", "--deploy", way]
    done = subprocess.run(command, stdin=theirs, capture_output=True, text=True, check=True, timeout=120)
    os.close(ours)
    os.close(theirs)
    return done.stdout + done.stderr


@pytest.mark.parametrize("way", ["pages", "image", "own"])
@pytest.mark.parametrize(("host", "folder"), [("github.com", "."), ("gitlab.com", "web/Notes")])
def test_argo_cd_gets_a_cron_job_whose_image_ci_builds(start, way, host, folder):
    start(host, folder)
    init("--deploy", way, "--collector")
    assert find_way() == way
    root = Path(git("rev-parse", "--show-toplevel"))
    application, project, namespace = yaml.safe_load_all(APPLICATION.read_text())
    releases = [next(yaml.safe_load_all(file.read_text())) for file in Path("deploy").rglob("application.yaml")]
    assert {release["metadata"]["name"] for release in releases} <= set(load(Path("public.yml"))["deployment"])
    source = application["spec"]["source"]
    assert application["metadata"]["namespace"] == "gitops"
    assert project["spec"]["destinations"][0]["namespace"] == namespace["metadata"]["name"] == "notes-collector"
    values = load(f"{root}{source['helm']['valueFiles'][0]}")
    manifests = list(yaml.safe_load_all(helm.template(root / source["path"], values, name="a", namespace="a")))
    assert "ConfigMap" not in {manifest["kind"] for manifest in manifests if manifest}, "nothing is copied"
    (job,) = workloads_of(list(filter(None, manifests)))
    builder = subprocess.check_output(["sh", "vendor/kubefolio-ci.sh", "builder"], text=True).strip()
    assert {container["image"] for container in containers_of(job)} == {builder}
    assert containers_of(job)[2]["args"][2] == str(Path("/site/clone", folder))
    suffix = ".git" if host == "gitlab.com" else ""
    assert values["git"]["repository"] == f"https://{host}/me/notes{suffix}"
    assert values["collector"]["repository"] == f"https://{host}/me/notes-snapshots{suffix}"
    assert values["collector"]["cluster"] == ("site" if folder == "." else "site-web-notes")

    pipelines = "".join(file.read_text() for file in root.glob(".git[hl]*/**/*.yml"))
    assert "kubefolio-ci.sh builder" in pipelines
    assert list(check_pipeline(way)) == []
    assert check_collector_values(load_settings(CONFIG), FactSet()) == []
    written = read_tree()
    init("--deploy", way)
    assert read_tree() == written


def test_pages_builds_on_a_schedule_only_with_a_collector(start):
    start()
    init("--deploy", "pages")
    assert "schedule" not in load(".github/workflows/site.yml")[True]
    init("--deploy", "pages", "--collector")
    workflow = load(".github/workflows/site.yml")
    assert workflow[True]["schedule"]
    assert workflow["jobs"]["site"]["if"].startswith("github.event_name == 'schedule' || ")


def test_the_summary_names_the_workflow_for_pages_and_not_the_collectors_dockerfile(start):
    start()
    assert "Added .github/workflows/site.yml. GitHub" in init("--deploy", "pages", "--collector")


@pytest.mark.parametrize(("reply", "is_chosen"), [("y", True), ("", False)])
def test_one_question_decides_and_recommends_the_pod_that_needs_no_token(start, reply, is_chosen):
    start()
    shown = answer("own", reply)
    assert shown.count(QUESTION) == 1
    assert "With Argo CD, use --deploy argocd instead" in shown
    assert VALUES.exists() == is_chosen
    assert (QUESTION in answer("own", "n")) != is_chosen


def test_with_argo_cd_the_flag_gets_the_recommendation_too(start):
    start()
    assert "we recommend a pod instead" in init("--deploy", "pages", "--collector")
    assert "we recommend" not in init("--deploy", "pages", "--collector")


def test_yes_never_chooses_it(start):
    start()
    assert "kubefolio init --deploy pages --collector" in init("--deploy", "pages")
    assert not Path("deploy").exists()


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        (["--deploy=argocd"], "needs --deploy image, pages or own"),
        ([], "needs --deploy image, pages or own"),
        (["--deploy=pages", "--no-encrypt"], "Add --encrypt"),
    ],
)
def test_a_collector_that_cannot_work_is_refused_before_anything_is_written(start, options, advice):
    start()
    before = read_tree()
    assert advice in init("--collector", *options, code=2)
    assert read_tree() == before


def test_it_follows_a_moved_repository_and_doctor_notices_another_branch(start):
    start()
    init("--deploy", "own", "--collector")
    git("remote", "set-url", "origin", "https://github.com/me/portfolio")
    init("--deploy", "own")
    values = load(VALUES)
    assert values["git"]["repository"] == "https://github.com/me/portfolio"
    assert values["collector"]["repository"] == "https://github.com/me/notes-snapshots", "its data is there"
    assert "me/notes" not in values["image"]["repository"] + APPLICATION.read_text()
    VALUES.write_text(VALUES.read_text().replace("cluster: site", "cluster: home"))
    (finding,) = check_collector_values(load_settings(CONFIG), FactSet())
    assert finding.text.endswith("Set collector.cluster to site")


@pytest.mark.parametrize("encryption", ["--encrypt", "--no-encrypt"])
def test_a_collector_that_the_owner_wrote_for_an_earlier_release_still_feeds_the_image(start, encryption):
    start()
    init("--deploy", "image", encryption)
    VALUES.parent.mkdir()
    VALUES.write_text("mode: collector\ncollector:\n  cluster: home\n  public: {names: {public: [site]}}\n")
    before = read_tree()
    assert "collector" not in init("--deploy", "image")
    assert read_tree() == before
    assert "a collector of your own" in init("--deploy", "image", "--collector", code=2)


def test_beside_an_earlier_collectors_branch_none_is_offered_and_a_new_one_can_take_its_history(start):
    start()
    git("commit", "--allow-empty", "--message=facts")
    git("update-ref", "refs/remotes/origin/snapshots/home", "HEAD")
    assert "The data gets old" not in init("--deploy", "image")
    assert "git push origin origin/snapshots/home:refs/heads/snapshots/site" in init("--deploy=image", "--collector")


@pytest.mark.parametrize(("table", "is_writable"), [("private/aliases.json", False), ("~/aliases.json", True)])
def test_a_table_of_aliases_in_the_read_only_clone_is_named(start, table, is_writable):
    start()
    init("--deploy", "pages", "--collector")
    config = load(CONFIG)
    options = next(plugin["kubefolio"] for plugin in config["plugins"] if "kubefolio" in plugin)
    options["aliases"] = {"table": table}
    CONFIG.write_text(yaml.safe_dump(config))
    findings = check_collector_values(load_settings(CONFIG), FactSet())
    assert any("aliases.table" in finding.text for finding in findings) is not is_writable


def test_without_argo_cd_doctor_installs_it_with_helm(start, tmp_path):
    start()
    init("--deploy", "pages", "--collector")
    git("remote", "set-url", "origin", str(tmp_path / "none.git"))
    (finding,) = check_collector(load_settings(CONFIG), read_releases([deployment("wiki/wiki")]))
    install, aliases, push = finding.next.splitlines()
    assert install.startswith(f"helm upgrade --install notes-collector vendor/kubefolio --values {VALUES} ")
    assert "create secret generic kubefolio-aliases --from-file=key=" in aliases
    assert "create secret generic kubefolio-push " in push


@pytest.mark.parametrize("host", ["github.com", "gitlab.com"])
def test_the_private_site_leaves_the_public_ones_way_as_it_is(start, host):
    start(host)
    init("--deploy", "own")
    for options in (["--deploy=argocd", "--private"], ["--deploy=argocd"], ["--deploy=own"]):
        said = init(*options)
        assert "has to build with the secret" not in said
        assert "are still here" not in said
        assert find_way_of_ci() == "own"


def test_doctor_says_why_a_site_that_excludes_our_pages_does_not_build(start):
    start()
    init("--deploy", "own", "--collector")
    config = load("mkdocs.yml") | {"exclude_docs": "index.md"}
    del config["nav"]
    config["plugins"] = [plugin for plugin in config["plugins"] if "minify" not in plugin]
    Path("mkdocs.yml").write_text(yaml.safe_dump(config))
    said = SmallSite(Path()).run("build", "--no-strict").output
    assert "exclude_docs" in said
    assert "private value" not in said
    with click.Context(main):
        assert "should be in the site" in check_pages_build(load_settings(CONFIG)).text


def test_doctor_builds_as_strictly_as_the_pipeline_does(start):
    start()
    follow_advice(Path(), init("--deploy", "own", "--collector"))
    Path("mkdocs.yml").write_text(Path("mkdocs.yml").read_text().replace("  - minify: {minify_html: true}\n", ""))
    Path("docs/rack.md").write_text("# The rack\n\nSee [the switch](switch.md).\n")
    workflow = Path(".github/workflows/image.yml")
    with click.Context(main):
        assert check_pages_build(load_settings(CONFIG)).level == "ok"
        workflow.write_text(workflow.read_text().replace(" --unattended", ""))
        assert "switch.md" in check_pages_build(load_settings(CONFIG)).text
        workflow.write_text(workflow.read_text().replace("kubefolio build", "kubefolio build --no-strict"))
        assert check_pages_build(load_settings(CONFIG)).level == "ok"


@pytest.mark.parametrize(
    ("change", "remedy"),
    [(["remove", "origin"], "git remote add origin"), (["set-url", "origin", "../copy"], "git remote set-url origin")],
)
def test_without_a_web_address_a_collector_keeps_its_repository(start, change, remedy):
    start()
    init("--deploy", "pages", "--collector")
    values = load(VALUES)
    values["collector"]["repository"] = values.pop("git")["repository"]  # as 1.9.0 wrote it
    VALUES.write_text(yaml.safe_dump(values))
    git("remote", *change)
    assert remedy in init("--deploy", "pages", "--move-collector", code=2)
    assert load(VALUES) == values
    said = init("--deploy", "pages")
    assert remedy in said
    assert "Set collector.repository" not in said
