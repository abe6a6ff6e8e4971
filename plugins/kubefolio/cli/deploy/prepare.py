"""What `init --deploy` asks for or refuses, before anything is written."""

from __future__ import annotations

import re
from pathlib import Path
from urllib.parse import urlsplit

import click

from kubefolio.cli.deploy.way import find_way, read_mode
from kubefolio.cli.deploy.writers.deploy import WITH_CHART
from kubefolio.cli.deploy.writers.layout import find_pipeline, find_values
from kubefolio.cli.deploy.writers.own_build import list_own_builds, runs_kubefolio
from kubefolio.cli.deploy.writers.packages import refuse_unfit_requirements
from kubefolio.cli.deploy.writers.record import RECORD, read_record
from kubefolio.cli.deploy.writers.release import choose_image
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_repository
from kubefolio.cli.deploy.writers.values import NO_TAG
from kubefolio.cli.options import CONFIG
from kubefolio.config.mkdocs_yml import read_options
from kubefolio.support.errors import SettingsError

_IMAGE = re.compile(r"[a-z0-9.-]+(:\d+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)+")


def choose_way(way: str) -> str:
    """Return `own` if the owner's pipeline already runs kubefolio: before that way had a name, they typed another."""
    was_deployed = RECORD.exists() and read_record().is_deployed
    is_upgrade = way in ("image", "pages") and was_deployed and find_way() == "own"
    return "own" if is_upgrade and any(map(runs_kubefolio, list_own_builds(find_repository()))) else way


def prepare_deploy(way: str, image: str, *, asks: bool) -> str:
    """Return the image that the owner names, if any; raise a SettingsError if this folder can't be deployed."""
    repository = find_repository()
    if not re.fullmatch(r"[\w.][\w./-]*", repository.folder, re.ASCII):
        raise SettingsError(f"CI can't use the folder {repository.folder}. Rename it, with letters, digits and -")
    refuse_unfit_requirements(for_image=way in WITH_CHART)
    if way not in WITH_CHART:
        return ""
    if Path(find_values()).exists():
        _refuse_other_values(way, image)
        return ""
    if repository.url and not repository.has_web_address:
        step = "git remote set-url origin https://…"
        raise SettingsError(f"Your cluster can't clone {repository.url}. Name the repository's web address: {step}")
    return choose_registry(image, asks=asks)


def choose_registry(image: str, *, asks: bool) -> str:
    """Return the image that the owner names. They're only asked if the repository doesn't tell its registry."""
    repository = find_repository()
    if repository.has_unknown_registry and not image:
        return check_image(_ask_image(repository, asks=asks))
    return image


def check_private_deploy() -> None:
    """Raise a SettingsError if no pod can build the private site of this folder."""
    if read_options(CONFIG).get("clusters"):
        raise SettingsError("A pod reads one cluster, and the site has several. For the private site: kubefolio serve")
    repository = find_repository()
    if repository.is_gitlab and find_way() == "pages":
        pipeline = find_pipeline(repository, "site")
        raise SettingsError(f"{pipeline}: its Pages job would be replaced. To keep it, delete the comment at its top")


def check_image(image: str) -> str:
    """Return the name of an image, or raise a SettingsError."""
    if image and not _IMAGE.fullmatch(image):
        raise SettingsError(f"{image[:80]} isn't an image without a tag. Write it as in registry.example.net/me/site")
    return image


def _refuse_other_values(way: str, image: str) -> None:
    """The values are the owner's, and are never written again."""
    values = find_values()
    if way == "image" and read_mode() != "image":
        step = f"set mode: image and image.tag: {NO_TAG} there, or delete the file"
        raise SettingsError(f"{values} has mode: {read_mode()}.\nTo switch, {step}. Then run this again")
    if image and image not in Path(values).read_text("utf-8"):
        raise SettingsError(f"{values} names another image. Set image.repository there")


def _ask_image(repository: SiteRepository, *, asks: bool) -> str:
    host = urlsplit(repository.url).hostname
    path = choose_image(repository).partition("/")[2]
    example = f"{host}:5050/{path}"
    where = "Your GitLab shows its registry's address in Deploy > Container registry."
    if not asks:
        raise SettingsError(f"{where}\nName your site's image, as in: --image {example}")
    return str(click.prompt(f"  {where}\n  Image", example))
