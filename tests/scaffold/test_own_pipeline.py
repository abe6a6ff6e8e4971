"""The owner's own pipeline gets the lines that it lacks, and has none left once they're changed."""

from pathlib import Path

import click
import pytest

from kubefolio.cli.deploy.files import check_pushed
from kubefolio.cli.deploy.own_pipeline import check_own_pipeline
from kubefolio.cli.terminal.output import show
from kubefolio.config.settings import Settings
from tests.engines.sites import SmallSite
from tests.scaffold.own_site import HOST, follow_advice
from tests.scaffold.test_beside import git, load, own_files  # noqa: F401  # a fixture
from tests.scaffold.test_upgrade import append, init

WORKFLOW = Path(".github/workflows/image.yml")
KEY = "KUBEFOLIO_ALIAS_KEY"
SECRET = "${{ secrets.KUBEFOLIO_ALIAS_KEY }}"
INSTALL = "pip install -r vendor/requirements.txt"
MOUNT = "RUN --mount=type=secret,id=alias-key,mode=0444"
BUILD = f"{KEY}_FILE=/run/secrets/alias-key KUBEFOLIO_EDITION=public kubefolio build --from snapshot.age"


def check():
    Path("snapshot.age").touch()
    return list(check_own_pipeline(Settings(history="history.jsonl")))


@pytest.fixture
def follow(capsys):
    def follow():
        with click.Context(click.Command("doctor")):
            show(check())
        follow_advice(Path(), capsys.readouterr().out)
        assert [finding for finding in check() if finding.level != "ok"] == []

    return follow


def write_steps(steps, on="push"):
    WORKFLOW.write_text(f"on: {on}\njobs:\n a:\n  steps:\n  - {steps}\n  - run: docker build ./api\n")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("RUN zensical build", f"RUN {INSTALL}\n{MOUNT} {BUILD}"),
        ("RUN A=b mkdocs build -f prod.yml", f"RUN {INSTALL}\n{MOUNT} {BUILD.replace(' ', ' A=b ', 1)} -f prod.yml"),
        ("RUN kubefolio build", f"RUN {INSTALL}\n{MOUNT} {BUILD}"),
        (f"RUN {INSTALL} && kubefolio build --from snapshot.json", f"RUN {INSTALL}\n{MOUNT} {BUILD}"),
        ("RUN ls \\\n  && mkdocs build \\\n  && ls", f"RUN ls \\\n  && {INSTALL}\n{MOUNT} {BUILD} \\\n  && ls"),
        ("RUN cd /a && \\\n  mkdocs build", f"{MOUNT} cd /a && \\\n  {INSTALL} && {BUILD}"),
    ],
)
def test_a_dockerfile_mounts_the_key_after_installing(follow, old, new):
    start = "FROM python:3.13\nCOPY . .\n# mkdocs build\n"
    Path("Dockerfile").write_text(f"{start}{old}\n")
    follow()
    assert Path("Dockerfile").read_text() == f"{start}{new}\n"


@pytest.mark.parametrize(
    ("inputs", "others"),
    [
        ("", []),
        ("with: {push: true}", []),
        ("with:\n      context: .\n      file: ./Dockerfile", []),
        ("with:\n      secrets: a=b # mine", ["a=b"]),
        ("with:\n      secrets: |\n        a=b\n        c=d", ["a=b", "c=d"]),
    ],
)
def test_the_action_gets_the_key_beside_its_other_secrets(follow, inputs, others):
    write_steps(f"uses: docker/build-push-action@v6\n    {inputs}")
    follow()
    step, _ = load(WORKFLOW)["jobs"]["a"]["steps"]
    assert set(step["with"]["secrets"].splitlines()) == {f"alias-key={SECRET}", *others}


@pytest.mark.parametrize(
    "step",
    [
        "run: docker build -t a .",
        "name: Build\n    env:\n      A: b\n    run: |\n      docker buildx build \\\n        --file Dockerfile .",
        "run: mkdocs build",
        "run: mkdocs gh-deploy --force",
    ],
)
def test_only_the_step_that_builds_the_site_gets_the_key_and_forks_skip_it(follow, step):
    if "mkdocs" in step:
        Path("Dockerfile").unlink()
    write_steps(step, on="[push, pull_request]")
    follow()
    job = load(WORKFLOW)["jobs"]["a"]
    assert job["steps"][0]["env"][KEY] == SECRET
    assert job["steps"][1] == {"run": "docker build ./api"}
    assert "head.repo.fork" in job["if"]


def test_a_job_on_gitlab_passes_its_variable(follow):
    WORKFLOW.unlink()
    Path(".gitlab-ci.yml").write_text("image-job:\n  script:\n    - buildah bud -t $IMAGE .\n")
    follow()
    assert load(".gitlab-ci.yml")["image-job"]["script"] == [f"buildah bud --secret id=alias-key,env={KEY} -t $IMAGE ."]


def test_the_context_has_the_data_and_nothing_private(follow):
    Path(".dockerignore").write_text("*.txt\n*.jsonl\n")
    follow()
    assert Path(".dockerignore").read_text().split()[2:] == ["!history.jsonl", "private.json", ".kubefolio"]


def test_a_site_with_a_private_page_is_told_what_hides_its_past_commits(follow):
    Path(".gitlab-ci.yml").write_text("image-job:\n  script:\n    - buildah bud -t $IMAGE .\n")
    WORKFLOW.with_name("lint.yml").write_text("jobs: {a: {steps: [{uses: actions/checkout@v4}]}}\n")
    follow()
    Path("docs/keys.md").write_text("---\nprivate: true\n---\n")
    assert list_files_that_hide_past_commits() == {WORKFLOW.as_posix(), ".gitlab-ci.yml", ".dockerignore", "Dockerfile"}
    Path("Dockerfile").write_text(Path("Dockerfile").read_text().replace("WORKDIR", "RUN apt-get install git\nWORKDIR"))
    WORKFLOW.write_text(WORKFLOW.read_text().replace("checkout@v4", "checkout@v4\n        with: {fetch-depth: 0}"))
    append(Path(".gitlab-ci.yml"), 'variables: {GIT_DEPTH: "0"}\n')
    append(Path(".dockerignore"), "!.git\n")
    assert [finding.level for finding in check()] == ["ok"]


def list_files_that_hide_past_commits():
    return {finding.file for finding in check() if "past commits" in finding.text}


@pytest.mark.parametrize("line", [".git/", "*", "**", "**/*", ".git/*", ".git/**"])
def test_the_advised_line_brings_git_into_any_context(follow, line):
    follow()
    Path("docs/keys.md").write_text("---\nprivate: true\n---\n")
    Path(".dockerignore").write_text(f"{line}\n")
    assert ".dockerignore" in list_files_that_hide_past_commits()
    append(Path(".dockerignore"), "!.git\n")
    assert ".dockerignore" not in list_files_that_hide_past_commits()


@pytest.mark.parametrize(
    ("images", "lacks_git"),
    [
        ("FROM debian:13-slim", True),
        ("ARG TAG=slim\nFROM python:${TAG}", True),
        ("FROM nginx:1.27-alpine3.21-slim AS server\nFROM python:3.13", False),
        ("FROM node:22-slim AS css\nFROM python:3.13", False),
        ("from node:22-slim as css\n  from python:3.13", False),
        ("ARG CSS=node:22-slim\nFROM $CSS AS css\nFROM python:3.13", False),
        ("ARG TAG=slim\nARG IMAGE=python:$TAG\nFROM ${IMAGE}", True),
        ("ARG V=3.13-slim\nFROM python:$V-bookworm", True),
        ("  ARG V=3.13 \\\n    KIND=slim\nFROM python:${V}-${KIND}", True),
        ("FROM python:3.13-slim\nRUN python - <<EOF\nfrom pathlib import Path\nEOF", True),
        ("FROM debian AS python\nRUN apt-get install git\nFROM python:3.13-slim", True),
        ("FROM node:22-slim AS node\nFROM node:22\nARG NODE", False),
        ("FROM python:3.13-slim\tAS build\t", True),
        ("ARG BASE=base\nFROM python:3.13-slim AS base\nFROM $BASE", True),
        ("FROM python:3.13-slim AS base\nFROM ${BASE:-base}", True),
        ('ARG TOOLS="curl git"\nFROM python:3.13-slim\nARG TOOLS\nRUN apt-get install $TOOLS', False),
        ("FROM node:22-slim\nRUN apt-get install python3-pip", True),
        ("FROM python:3.13-slim AS build-for-nginx", True),
        ("FROM python:3.13-slim as base\nFROM base AS tools\nFROM --platform=$BUILDPLATFORM tools", True),
        ("FROM python:3.13-slim AS base\nRUN apt-get install git\nFROM base", False),
        ("FROM debian AS theme\nRUN apt-get install git\nFROM python:3.13-slim", True),
    ],
)
def test_a_slim_stage_that_builds_the_site_needs_git(follow, images, lacks_git):
    follow()
    Path("docs/keys.md").write_text("---\nprivate: true\n---\n")
    Path("Dockerfile").write_text(f"{images}\nCOPY . .\nRUN mkdocs build\n")
    assert ("Dockerfile" in list_files_that_hide_past_commits()) == lacks_git


@pytest.mark.parametrize(
    ("step", "on", "problem"),
    [
        ("run: make image", "push", "found no step that passes the key"),
        (f"run: docker build --build-arg {KEY} .", "push", "into the image"),
        (f"with:\n      build-args: |\n        A=b\n        K={SECRET}", "push", "into the image"),
        (f"run: |\n      docker build - <<EOF\n      FROM a\n      ARG {KEY}\n      EOF", "push", "into the image"),
        (f"run: echo {SECRET}", "pull_request_target", "can give a fork"),
    ],
)
def test_a_key_that_is_not_passed_or_is_given_away_is_named(follow, step, on, problem):
    follow()
    write_steps(step, on)
    assert problem in str(check())


@pytest.mark.parametrize(
    ("instructions", "line"),
    [
        (f"ARG {KEY}", 2),
        (f"  arg\t{KEY}", 2),
        (f"ENV A=b \\\n    {KEY}=c", 3),
        (f"ENV A=b \\ \n    # for aliases\n\n    {KEY}=c", 5),
        (f"RUN cat <<EOF\nA\nEOF\nENV {KEY}=c\nRUN cat <<EOF\nB\nEOF", 5),
        (f"ENV {KEY}_FILE=/run/secrets/{KEY}", None),
        (f"{MOUNT} bash << END-SH\nenv {KEY}=$(cat /run/secrets/alias-key) true\nEND-SH", None),
        (f"ENV A=b\n{MOUNT} \\\n    env {KEY}=$(cat /run/secrets/alias-key) true", None),
        (f"{MOUNT} <<'EOF'\nenv {KEY}=$(cat /run/secrets/alias-key) true\nEOF", None),
    ],
)
def test_a_key_in_the_image_is_found_however_the_instruction_is_written(instructions, line):
    Path("Dockerfile").write_text(f"FROM python:3.13\n{instructions}\nCOPY . .\nRUN mkdocs build\n")
    lines = [finding.line for finding in check() if "into the image" in finding.text]
    assert lines == ([line] if line else [])


def test_a_pipeline_may_pass_the_key_with_the_program_env():
    write_steps(f"run: |\n      env {KEY}={SECRET} kubefolio build")
    assert "into the image" not in str(check())


@pytest.mark.parametrize("start", ["FROM", " from", "FROM --platform=linux/amd64 \\\n "])
def test_a_build_on_alpine_gets_a_warning(start):
    Path("Dockerfile").write_text(f"{start} python:3.13-alpine\nRUN mkdocs build\n")
    assert "is Alpine" in str(check())


@pytest.mark.slow
@pytest.mark.parametrize("again", ["own", "image", "pages"])
def test_init_only_writes_what_the_pipeline_installs_also_in_an_upgrade(again):
    SmallSite(Path()).succeed("init", "--yes")
    git("add", ".")
    follow_advice(Path(), init("own"))
    assert "change this line" not in init(again)
    assert git("ls-files", "--others", "--directory") == "vendor/"
    assert not Path("vendor/kubefolio").exists()


def test_a_path_in_the_sites_url_is_refused_for_a_route():
    site = SmallSite(Path())
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace(f"{HOST}/", f"{HOST}/handbook/"))
    assert f"{HOST}/handbook" in site.refuse("init", "--deploy", "image", code=2)


def test_a_dockerfile_above_the_site_keeps_copying_only_the_sites_folder(follow):
    for name in (".git", ".github", "Dockerfile"):
        Path(name).rename(f"../{name}")
    Path("../Dockerfile").write_text("FROM python:3.13\nCOPY notes/ .\nRUN mkdocs build\n")
    follow()
    assert Path("../Dockerfile").read_text().count("COPY") == 1
    assert Path("../.dockerignore").read_text().split() == ["notes/private.json", "notes/.kubefolio"]


@pytest.mark.slow
def test_a_private_page_in_an_earlier_commit_still_needs_a_private_repository():
    init("own")
    Path("docs/keys.md").write_text("---\nprivate: true\n---\n")
    append(Path(".gitignore"), "keys.md\n")
    assert "--public" in check_pushed("", "").next
    for command in ("add --force", "rm --cached"):
        git(*command.split(), "docs/keys.md")
        git("commit", "--message=Edit")
    assert "--private" in check_pushed("", "").next
