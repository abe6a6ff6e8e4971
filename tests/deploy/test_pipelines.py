"""The pipelines and the Dockerfile: pinned versions, minimal permissions, existing targets."""

from __future__ import annotations

import fnmatch
import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.deploy.rendered import DEPLOY, containers_of, render, workloads_of
from tests.deploy.written import render_all

ROOT = DEPLOY.parent
WORKFLOWS = sorted((ROOT / ".github/workflows").glob("*.yml"))
TEMPLATES = ROOT / "plugins/kubefolio/assets/deploy"
WRITTEN = render_all()
GITLAB = {".gitlab-ci.yml": (ROOT / ".gitlab-ci.yml").read_text()}
GITLAB |= {name: WRITTEN[name] for name in fnmatch.filter(WRITTEN, "gitlab-*.yml")}
EVERY = {path.name: path.read_text() for path in WORKFLOWS}
EVERY |= {name: WRITTEN[name] for name in fnmatch.filter(WRITTEN, "github-*.yml")}
"""Workflows of this repository, and those that `kubefolio init` writes."""
TARGETS = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))


def workflow(path: Path) -> dict[str, Any]:
    loaded: dict[str, Any] = yaml.safe_load(path.read_text())
    return loaded


@pytest.mark.parametrize("name", EVERY)
def test_every_action_is_pinned_by_commit_with_a_version_comment(name) -> None:
    used = re.findall(r"uses: ([^.].+)", EVERY[name])  # what begins with a dot is ours
    assert used or "uses: ./" in EVERY[name]
    assert [one for one in used if not re.fullmatch(r"[\w.-]+/[\w./-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+", one)] == []


def test_each_action_is_pinned_to_a_single_version() -> None:
    texts = "".join(EVERY.values()) + (ROOT / "action.yml").read_text()
    used = set(re.findall(r"uses: (\S+)", texts))
    assert len(used) == len({one.partition("@")[0] for one in used})


@pytest.mark.parametrize("name", EVERY)
def test_permissions_are_set_per_job_only(name) -> None:
    loaded = yaml.safe_load(EVERY[name])
    assert loaded["permissions"] == {}
    for job in loaded["jobs"].values():
        assert job["permissions"].get("contents") in {"read", "write"} or "checkout" not in str(job)
        if "uses" in job:  # a workflow of ours, with jobs of its own
            continue
        assert job["timeout-minutes"] <= (300 if name == "nightly.yml" else 60)
        assert all(step["with"]["persist-credentials"] is False for step in job["steps"] if "checkout" in str(step))


@pytest.mark.parametrize("name", ["image.yml", "release.yml"])
def test_a_job_that_downloads_artifacts_may_read_them_in_a_private_repository(name):
    jobs = [job for job in yaml.safe_load(EVERY[name])["jobs"].values() if "gh run download" in str(job)]
    assert {job["permissions"].get("actions") for job in jobs} == {"read"}


def test_pull_request_jobs_are_read_only_and_have_no_secrets() -> None:
    (path,) = (path for path in WORKFLOWS if "pull_request" in workflow(path)[True])
    assert "secrets." not in path.read_text()
    for job in workflow(path)["jobs"].values():
        assert job["permissions"] == {"contents": "read"}


@pytest.mark.parametrize("path", [*WORKFLOWS, ROOT / ".gitlab-ci.yml"], ids=lambda path: path.name)
def test_pipelines_call_targets_that_exist(path: Path) -> None:
    lines = re.findall(r"(?:run:|-) make (.+)", path.read_text())
    called = {word for line in lines for word in line.split() if re.fullmatch(r"[a-z][a-z-]+", word)}
    assert called <= TARGETS
    assert called or path.name in {"image.yml", "build-images.yml"}


def test_base_images_are_pinned_by_digest_or_to_a_branch_of_nginx() -> None:
    text = (ROOT / "Dockerfile").read_text()
    pins = re.findall(r"^ARG \w+_IMAGE=(.+)", text, re.MULTILINE)
    assert len(pins) == 2
    assert pins[1] in (DEPLOY / "chart/values.yaml").read_text(), "the chart's nginx is the one that the image has"
    assert all(re.fullmatch(r"[\w./-]+:([\w.-]+@sha256:[0-9a-f]{64}|\d+\.\d+-alpine)", pin) for pin in pins)
    written = "".join(one.read_text() for one in TEMPLATES.iterdir())
    assert set(re.findall(r"(?:_IMAGE=|image: )(docker\.io/\S+)", written)) == set(pins)
    assert set(re.findall(r"^FROM (\S+)", text, re.MULTILINE)) == {"${PYTHON_IMAGE}", "${NGINX_IMAGE}", "install"}
    assert re.findall(r"^USER (.+)", text, re.MULTILINE) == ["10101:10101"] * 3


SITE_DOCKERFILES = {name: WRITTEN[name] for name in fnmatch.filter(WRITTEN, "*site.Dockerfile")}


@pytest.mark.parametrize("name", ["Dockerfile", *SITE_DOCKERFILES])
def test_an_image_takes_nginx_conf_from_a_stage_in_which_nginx_has_tested_it(name):
    """BuildKit skips a stage from which nothing is taken."""
    *stages, image = (SITE_DOCKERFILES.get(name) or (ROOT / name).read_text("utf-8")).split("\nFROM ")
    (source,) = re.findall(r"^COPY --from=(\w+) /etc/nginx/nginx.conf /etc/nginx/nginx.conf$", image, re.MULTILINE)
    (stage,) = (stage for stage in stages if f"${{NGINX_IMAGE}} AS {source}\n" in stage)
    assert re.search(r"(?s)nginx.conf /etc/nginx/nginx.conf\n.*RUN nginx -e stderr -t\b", stage)


NGINX = "docker.io/nginx/nginx-unprivileged"
WITH_NGINX = ("Dockerfile", "deploy/chart/values.yaml", "plugins/kubefolio/assets/deploy/site.Dockerfile.j2")


@pytest.mark.parametrize("file", WITH_NGINX)
def test_nginx_is_of_a_stable_branch_and_renovates_patterns_find_it(file):
    config = json.loads((ROOT / ".github/renovate.json").read_text())
    (manager,) = config["customManagers"]
    assert any(fnmatch.fnmatch(file, pattern) for pattern in manager["managerFilePatterns"])
    images = re.finditer(manager["matchStrings"][0].replace("(?<", "(?P<"), (ROOT / file).read_text())
    (tag,) = (image["currentValue"] for image in images if image["depName"] == NGINX)
    stable = config["packageRules"][0]["allowedVersions"].strip("/")
    assert re.match(stable, tag)
    assert not re.match(stable, "1.31.4-alpine")


@pytest.mark.slow
def test_pinning_moves_nginx_to_the_next_stable_branch(tmp_path):
    for file in (*WITH_NGINX, "tools/pin-images", ".gitlab-ci.yml", ".github/workflows/image.yml"):
        (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / file, tmp_path / file)
    skopeo = tmp_path / "skopeo"  # each manifest is the image's address
    skopeo.write_text("""#!/bin/sh\n[ "$2" = --raw ] && printf %s "$3" || echo '"NGINX_VERSION=1.32.1",'\n""")
    skopeo.chmod(0o755)
    for _ in range(2):
        subprocess.run([tmp_path / "tools/pin-images"], env={"PATH": f"{tmp_path}:{os.environ['PATH']}"}, check=True)
    image = f"{NGINX}:1.32-alpine"
    digest = hashlib.sha256(f"docker://{image}".encode()).hexdigest()
    for file in WITH_NGINX:
        assert f"{image}@sha256:{digest}\n" in (tmp_path / file).read_text()


def test_docker_context_excludes_what_git_ignores() -> None:
    allowed = [line[1:] for line in (ROOT / ".dockerignore").read_text().splitlines() if line.startswith("!")]
    assert not {".git", ".venv", ".cache", "tests"} & set(allowed)
    assert {"public.yml", "claims.yml", "measures.yml", "standard.yml"} <= set(allowed)
    copied = re.findall(r"^COPY ([a-z][\w./-]*)", (ROOT / "Dockerfile").read_text(), re.MULTILINE)
    assert [one for one in copied if not any(one.startswith(name) or name.startswith(one) for name in allowed)] == []


@pytest.mark.parametrize("name", fnmatch.filter(EVERY, "github-*"))
def test_a_push_to_another_branch_cancels_no_waiting_deployment(name):
    assert "${{ github.ref }}" in yaml.safe_load(EVERY[name])["concurrency"]["group"]


@pytest.mark.parametrize("file", GITLAB)
def test_gitlab_jobs_have_valid_names_and_scripts(file):
    """See https://docs.gitlab.com/ci/jobs/#job-names."""
    reserved = {"image", "services", "stages", "before_script", "after_script", "variables", "cache", "include"}
    jobs = {name: job for name, job in yaml.safe_load(GITLAB[file]).items() if "script" in job}
    assert jobs
    assert not reserved & jobs.keys()
    for job in jobs.values():
        assert all(isinstance(line, str) for line in job["script"])


@pytest.mark.parametrize("name", [name for name in GITLAB if "--alerts" in GITLAB[name] or "/alerts" in GITLAB[name]])
def test_on_gitlab_a_job_of_its_own_fails_and_only_that_saves_the_memory(name):
    jobs = yaml.safe_load(GITLAB[name])
    (last,) = (job for job in jobs.values() if job.get("stage") == ".post")
    (site,) = (jobs[name] for name in last["needs"])
    assert last["rules"] == site["rules"], "GitLab refuses a pipeline in which a needed job is missing"
    assert site["cache"]["policy"] == "pull"
    assert last["cache"] == site["cache"] | {"policy": "push", "when": "always"}
    (memory,) = last["cache"]["paths"]
    folder = memory.removesuffix("/memory")
    assert folder in site["artifacts"]["paths"]
    assert f"cat {folder}/message; exit 1" in last["script"][0]


def commit_script(path: Path) -> str:
    """Return the script of a pipeline before its commit."""
    loaded = workflow(path)
    script = loaded["jobs"]["commit"]["steps"][-1]["run"] if "jobs" in loaded else "\n".join(loaded["digest"]["script"])
    return str(script).partition("git config")[0]


@pytest.mark.slow
@pytest.mark.parametrize(("mode", "digest"), [("live", "b" * 64), ("image", "a" * 64)])
@pytest.mark.parametrize(
    "path", [ROOT / ".github/workflows/image.yml", ROOT / ".gitlab-ci.yml"], ids=lambda one: one.name
)
def test_a_pipeline_deploys_its_new_image_by_digest(path: Path, mode: str, digest: str, tmp_path: Path) -> None:
    for name, hashed in (("site", "a" * 64), ("builder", "b" * 64)):
        (tmp_path / f"digests/digest-{name}").mkdir(parents=True)
        (tmp_path / f"digests/digest-{name}/{name}").write_text(f"ghcr.io/example/{name}@sha256:{hashed}\n")
        (tmp_path / f"digests/{name}").write_text(f"sha256:{hashed}")
    values = tmp_path / "deploy/values.yaml"
    values.parent.mkdir()
    values.write_text((DEPLOY / "values.yaml").read_text().replace("mode: live", f"mode: {mode}"))
    script = commit_script(path).replace("/tmp/digests", "digests")
    environment = {"PATH": os.environ["PATH"], "GITHUB_SHA": "c0ffee", "CI_COMMIT_SHA": "c0ffee"}
    subprocess.run(["bash", "-euc", script], cwd=tmp_path, env=environment, check=True)
    (workload,) = workloads_of(render("live", **yaml.safe_load(values.read_text())))
    image = f"ghcr.io/example/portfolio-builder:c0ffee@sha256:{digest}"
    assert image in {one["image"] for one in containers_of(workload)}


def test_no_workflow_attaches_the_push_event_to_an_image() -> None:
    templates = (ROOT / "plugins/kubefolio/assets/deploy").glob("*.j2")
    texts = "\n".join(file.read_text("utf-8") for file in (*WORKFLOWS, *templates))
    assert texts.count("docker/build-push-action@") == texts.count(" provenance: false") == 4
    assert "cache-to" not in texts
