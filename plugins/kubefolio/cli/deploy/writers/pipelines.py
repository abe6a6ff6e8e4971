"""Write the Dockerfiles of a site, and the pipelines that build them on GitHub or GitLab."""

from __future__ import annotations

import re
import shlex
from functools import partial
from pathlib import Path
from textwrap import indent
from typing import Any

import jinja2

from kubefolio.cli.deploy.writers import layout
from kubefolio.cli.deploy.writers.data_repository import choose_data_repository
from kubefolio.cli.deploy.writers.packages import find_requirements, list_install_commands, list_own_package_files
from kubefolio.cli.deploy.writers.python_version import USUAL_PYTHON, choose_python
from kubefolio.cli.deploy.writers.repository import SiteRepository
from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.collect.reading.collected import MAX_BYTES, name_branch, name_fetched
from kubefolio.config.mkdocs_yml import list_plugins, read_config, read_config_file
from kubefolio.config.settings import Settings
from kubefolio.facts.snapshot import is_encrypted
from kubefolio.support.files import package_path

UNATTENDED = "--unattended"
SCRIPT = "vendor/kubefolio-ci.sh"
FETCH_STEP = re.compile(r"""kubefolio-ci\.sh["']? snapshots""")
_TEMPLATES = jinja2.Environment(  # noqa: S701  # not HTML
    loader=jinja2.FileSystemLoader(package_path("assets/deploy")),
    variable_start_string="[[",  # GitHub has the usual ones
    variable_end_string="]]",
    undefined=jinja2.StrictUndefined,
    trim_blocks=True,
    keep_trailing_newline=True,
)
_TEMPLATES.filters["shell"] = shlex.join
_TEMPLATES.filters["added"] = partial(indent, prefix="+ ")


def render_pipelines(
    way: str, repository: SiteRepository, settings: Settings, snapshot: str = "", *, collects: bool = False
) -> dict[str, str]:
    """Return the files with which CI builds the site in this folder, by path.

    `snapshot` replaces its present one. `collects` is for a site that has or gets a collector.
    """
    context = _describe_site(way, repository, settings, snapshot, collects=collects)
    files = {}
    for path, name in _choose_templates(way, repository, collects=collects).items():
        files[path] = _TEMPLATES.get_template(f"{name}.j2").render(context, path=path)
    return files


def render_own_steps(repository: SiteRepository, settings: Settings, **about_owner: object) -> str:
    """Return the recipe for the owner's pipeline, which has the steps of ours for Pages."""
    context = _describe_site("own", repository, settings, "", collects=layout.has_collector())
    return _TEMPLATES.get_template("recipe.j2").render(context, **about_owner)


def _describe_site(
    way: str, repository: SiteRepository, settings: Settings, snapshot: str, *, collects: bool
) -> dict[str, Any]:
    """Return the variables of all templates."""
    python = choose_python()
    return {
        "way": way,
        "repository": repository,
        "locate": repository.locate,
        "values": _find_image_values(way, collects=collects),
        "collects": collects,
        "collector_branch": name_branch(repository.folder),
        "data_repository": choose_data_repository(repository) if collects else "",
        "fetched_snapshot": name_fetched(repository.folder),
        "max_bytes": MAX_BYTES,
        "python": python,
        "other_image": "" if python == USUAL_PYTHON else f"docker.io/library/python:{python}-slim",
        "has_submodules": _needs_submodules(repository),
        "requirements": find_requirements(),
        "install": list_install_commands(),
        "builder_install": list_install_commands(only_site_folder=True),
        "own_package_files": list_own_package_files(),
        "builder_package_files": list_own_package_files(only_site_folder=True),
        "script": repository.locate(SCRIPT),
        "builder_dockerfile": layout.find_builder_dockerfile(),
        "site_dockerfile": layout.find_site_dockerfile(),
        "build": name_build(settings, snapshot),
        "alerts_folder": ".kubefolio-alerts",
        "snapshots": list_snapshots(settings, snapshot),
        "needs_key": needs_key(settings, snapshot),
        "site_dir": find_site_dir(),
        "draws_cards": "social" in _name_plugins(),
        "stage": _choose_stage(repository),
    }


def _needs_submodules(repository: SiteRepository) -> bool:
    """Return whether the pages or the theme are in a submodule. Others may be private, and would fail the checkout."""
    config = read_config(Path("mkdocs.yml"))
    theme = config.get("theme")
    folders = [config.get("docs_dir") or "docs", theme.get("custom_dir") if isinstance(theme, dict) else None]
    used = [Path(repository.locate(str(folder))) for folder in folders if folder]
    for path in re.findall(r"(?m)^\s*path *= *(.+)", layout.read_if_there(repository.root / ".gitmodules")):
        submodule = Path(path.strip())
        if any(submodule.is_relative_to(folder) or folder.is_relative_to(submodule) for folder in used):
            return True
    return False


def find_site_dir() -> str:
    """Return the folder that a build writes to, from the site's folder."""
    return Path(str(read_config(Path("mkdocs.yml")).get("site_dir") or "site")).as_posix()


def _find_image_values(way: str, *, collects: bool) -> str:
    """Return the values that name the builder's image. A site outside our chart only has its collector's."""
    if collects and way in ("pages", "own"):
        with layout.collector_release():
            return layout.find_values()
    return layout.find_values()


def _choose_templates(way: str, repository: SiteRepository, *, collects: bool) -> dict[str, str]:
    """Return the name of each file's template."""
    host = "gitlab" if repository.is_gitlab else "github"
    templates = {}
    if collects or way not in ("pages", "own"):
        builder = layout.find_builder_dockerfile()
        templates[builder] = "Dockerfile"
        templates[layout.find_pipeline(repository, "image")] = f"{host}-image.yml"
        templates[SCRIPT] = "ci.sh"
        if Path(".dockerignore").exists():  # it may leave out vendor/
            templates[f"{builder}.dockerignore"] = "dockerignore"
    if way == "own" and Path(SCRIPT).exists():  # their pipeline may fetch a collector's data with it
        templates[SCRIPT] = "ci.sh"
    if way == "pages":  # on GitLab, that file has the builder's job too
        templates[layout.find_pipeline(repository, "site")] = f"{host}-pages.yml"
    if way == "image":
        site = layout.find_site_dockerfile()
        templates[site] = "site.Dockerfile"
        templates[f"{site}.dockerignore"] = "site.dockerignore"
        templates.setdefault(layout.find_pipeline(repository, "site-image"), "github-site-image.yml")
    return templates


def _choose_stage(repository: SiteRepository) -> str:
    """Return a stage that the owner's pipeline on GitLab has."""
    pipeline = read_config_file(repository.root / layout.GITLAB_CI) if repository.is_gitlab else {}
    stages = pipeline.get("stages")
    return str(stages[-1]) if isinstance(stages, list) and stages else "deploy"


def name_build(settings: Settings, snapshot: str = "") -> str:
    """Return the command with which every pipeline builds the site. No cluster can be reached there."""
    source = "" if settings.clusters else f" --from {snapshot or name_snapshot()}"
    return f"kubefolio build{source} {UNATTENDED}"


def needs_key(settings: Settings, snapshot: str = "") -> bool:
    """Return whether CI builds from an encrypted snapshot."""
    return any(is_encrypted(file) for _, file, _ in list_snapshots(settings, snapshot))


def list_snapshots(settings: Settings, snapshot: str = "") -> list[tuple[str, str, str]]:
    """Return each cluster's name with the paths of its snapshot and history. The only one has any name: `*`."""
    if not settings.clusters:
        return [("*", snapshot or name_snapshot(), Path(settings.history).as_posix())]
    snapshots = []
    for name in settings.clusters:
        cluster = settings.of_cluster(name)
        if cluster.snapshot:
            snapshots.append((name, Path(cluster.snapshot).as_posix(), Path(cluster.history).as_posix()))
    return snapshots


def keeps_cache() -> bool:
    """Return whether a plugin writes into the site's folder."""
    return not _name_plugins().isdisjoint({"git-committers", "optimize", "privacy", "projects", "rss", "social"})


def _name_plugins() -> set[str]:
    return {name.removeprefix("material/") for name in list_plugins(read_config(Path("mkdocs.yml")))}
