"""Work out from a site's files how it's published.

A way is one of the four values of `kubefolio init --deploy`:

- `argocd`: a pod in the cluster builds and serves the site.
- `image`: CI builds an image with the site in it, which the cluster runs.
- `pages`: our pipeline builds the site, and publishes it on GitHub Pages or GitLab Pages.
- `own`: a pipeline that the owner wrote builds the site.
"""

from __future__ import annotations

import re
from pathlib import Path

from kubefolio.cli.deploy.writers.layout import (
    find_application,
    find_pipeline,
    find_values,
    first_release,
    read_if_there,
    refuse_other_encodings,
)
from kubefolio.cli.deploy.writers.own_build import list_own_builds
from kubefolio.cli.deploy.writers.record import read_record
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_repository
from kubefolio.config.mkdocs_yml import read_config

_PAGES_JOB = re.compile(r"actions/deploy-pages|actions-gh-pages|gh-deploy|^pages:", re.MULTILINE)


def read_mode() -> str:
    """Return `mode` from the site's Helm values: live, image or collector. It's empty if the site has no values."""
    refuse_other_encodings()
    values = read_config(Path(find_values()))
    if not values:
        return ""
    return str(values.get("mode", "live"))  # live is the chart's default


def find_way() -> str:
    """Return how the site in this folder is published: argocd, image, pages or own. It's empty if it isn't yet."""
    with first_release():  # the site's Helm release, even if the caller is looking at that of its collector
        mode = read_mode()
        if mode == "image":
            return "image"
        if mode or Path(find_application()).exists():  # there are Helm values, or at least an Argo CD Application
            return "argocd"

    repository = find_repository()
    if _has_our_pages_job(repository):
        return "pages"
    # Either `init --deploy own` has run, or a Dockerfile or pipeline of the owner's builds the site already.
    if read_record().has_own_pipeline or list_own_builds(repository):
        return "own"
    return ""


def find_way_of_ci() -> str:
    """Return how CI builds the public site: image, pages or own. It's empty if CI doesn't build it.

    This only differs from `find_way` if a pod builds the site. That pod may serve the private edition, while CI
    publishes the public one.
    """
    way = find_way()
    if way != "argocd":
        return way
    with first_release():  # the site's Helm release, even if the caller is looking at that of its collector
        pod_serves_public_site = read_config(Path(find_values())).get("edition") != "private"
    if pod_serves_public_site:
        return ""
    if _has_our_pages_job(find_repository()):
        return "pages"
    return "own" if read_record().has_own_pipeline else ""


def _has_our_pages_job(repository: SiteRepository) -> bool:
    """Return whether the repository has the job from `init --deploy pages`, which publishes the site on Pages."""
    pipeline = Path(find_pipeline(repository, "site"))
    if repository.is_gitlab:  # one file has all our jobs there, so it may only build the collector's image
        return publishes_on_pages(pipeline)
    return pipeline.exists()  # on GitHub, this workflow does nothing else


def publishes_on_pages(pipeline: Path) -> bool:
    """Return whether a CI file exists, and has a job that publishes on GitHub Pages or GitLab Pages."""
    return bool(_PAGES_JOB.search(read_if_there(pipeline)))
