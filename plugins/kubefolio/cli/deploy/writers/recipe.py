"""The recipe for the owner's own pipeline: it builds the site as ours does for Pages, and their image copies that."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path
from urllib.parse import urlsplit

from kubefolio.cli.deploy.writers.data_repository import read_data_repository
from kubefolio.cli.deploy.writers.layout import has_collector
from kubefolio.cli.deploy.writers.own_build import (
    find_deploy_command,
    is_dockerfile,
    list_own_builds,
    list_own_files,
    list_site_images,
    locate_in_context,
    read_code,
    runs_kubefolio,
)
from kubefolio.cli.deploy.writers.pipelines import FETCH_STEP, find_site_dir, render_own_steps
from kubefolio.cli.deploy.writers.repository import SiteRepository
from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.config.mkdocs_yml import read_config, read_config_file
from kubefolio.config.settings import Settings
from kubefolio.publish.seal import SEAL
from kubefolio.support.errors import KubefolioError
from kubefolio.support.frozen import frozen

_BUILDS_IMAGE = re.compile(r"docker|buildah|podman|kaniko|nerdctl|buildctl")
_CANCELS = re.compile(r"cancel-in-progress: *true")
_PATH_FILTER = re.compile(r"\b(paths|changes):")


@frozen
class _Image:
    """A Dockerfile that has to copy the finished site."""

    dockerfile: str
    site: str
    """The site's folder in the build's context."""
    dockerignore: str
    """Empty if there's none."""


def render_recipe(repository: SiteRepository, settings: Settings, *, with_steps: bool, with_schedule: bool) -> str:
    """Return the parts that are asked for, and those that the owner's files still lack; empty if there are none."""
    site_dir = find_site_dir()
    dockerfiles = list_site_images(repository, site_dir)
    unchanged = [file for file in dockerfiles if SEAL not in read_code(file) and not runs_kubefolio(file)]
    commands = {file.as_posix(): find_deploy_command(file) for file in list_own_builds(repository)}
    pipelines = list_site_pipelines(repository)
    only_pipeline = pipelines[0] if len(pipelines) == 1 else None
    is_other_ci = bool(only_pipeline and not repository.is_gitlab and only_pipeline.parent.name != "workflows")
    code = "\n".join(map(read_code, pipelines))
    has_data_repository = bool(read_data_repository())
    deploys_pages = "actions/deploy-pages" in code
    is_on_github = urlsplit(repository.url).hostname == "github.com" and not is_other_ci
    # A collector that pushes to the site's repository keeps the schedule enabled by itself.
    needs_schedule_job = is_on_github and (has_data_repository or (deploys_pages and has_collector()))
    return render_own_steps(
        repository,
        settings,
        with_steps=with_steps,
        with_schedule=with_schedule,
        with_fetch=not with_steps and lacks_fetch_step(repository),
        with_schedule_job=needs_schedule_job and "/enable" not in code,
        cancels_schedule=needs_schedule_job and deploys_pages and bool(_CANCELS.search(code)),
        deploys_pages=deploys_pages,
        pipeline=only_pipeline.as_posix() if only_pipeline else "",
        last_of_jobs=_name_last_of_jobs(only_pipeline) if only_pipeline else "",
        is_other_ci=is_other_ci,
        runs_for_forks=any("pull_request" in read_code(file) for file in pipelines),
        filters_paths=any(_PATH_FILTER.search(read_code(file)) for file in pipelines),
        job=f"build-{repository.slug}-site" if repository.slug else "build-site",
        images=[_describe_image(file, site_dir, repository) for file in unchanged],
        has_image=bool(dockerfiles),
        seal=SEAL,
        deploy_commands={file: command for file, command in commands.items() if command},
        pages_branch=read_config(Path("mkdocs.yml")).get("remote_branch") or "gh-pages",
        snapshot=name_snapshot(),
    ).strip("\n")


def lacks_fetch_step(repository: SiteRepository) -> bool:
    """Return whether the site has a data repository that none of the owner's files fetches from."""
    fetches = any(FETCH_STEP.search(read_code(file)) for file in list_own_files(repository))
    return bool(read_data_repository()) and not fetches


def list_site_pipelines(repository: SiteRepository) -> list[Path]:
    """Return the owner's pipelines that may publish the site: those that build it, or else an image."""
    pipelines = [file for file in list_own_files(repository) if not is_dockerfile(file)]
    builds = list_own_builds(repository)
    building_site = [file for file in pipelines if file in builds]
    building_image = [file for file in pipelines if _BUILDS_IMAGE.search(read_code(file))]
    has_image = list_site_images(repository, find_site_dir())
    return list(filter(runs_kubefolio, pipelines)) or (building_image if has_image else []) or building_site


def _name_last_of_jobs(workflow: Path) -> str:
    """Return the last job of a GitHub workflow that waits for another, and so may publish; empty if none does."""
    with suppress(KubefolioError):  # another CI's file needn't be YAML
        jobs = read_config_file(workflow).get("jobs")
        for name, job in reversed(jobs.items() if isinstance(jobs, dict) else ()):
            if isinstance(job, dict) and job.get("needs"):
                return str(name)
    return ""


def _describe_image(dockerfile: Path, site_dir: str, repository: SiteRepository) -> _Image:
    context = repository.root if ".." in dockerfile.parts else Path()
    ignore_files = (Path(f"{dockerfile}.dockerignore"), context / ".containerignore", context / ".dockerignore")
    dockerignore = next((file.as_posix() for file in ignore_files if file.exists()), "")
    return _Image(dockerfile.as_posix(), locate_in_context(site_dir, dockerfile, repository), dockerignore)
