"""Check the collector's data repository: that it exists, that its snapshot opens, and that CI fetches it."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

from kubefolio.cli.deploy.fetch_data import address_like_origin, fetch_data
from kubefolio.cli.deploy.way import find_way_of_ci
from kubefolio.cli.deploy.writers.data_repository import DATA_TOKEN, read_data_repository
from kubefolio.cli.deploy.writers.layout import find_pipeline, read_if_there
from kubefolio.cli.deploy.writers.own_build import read_code
from kubefolio.cli.deploy.writers.pipelines import FETCH_STEP, SCRIPT
from kubefolio.cli.deploy.writers.repository import SiteRepository, find_repository, to_https
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.collect.reading.collected import locate_fetched, name_branch
from kubefolio.collect.reading.snapshots import parse_snapshot
from kubefolio.collect.site_key import describe_foreign_key
from kubefolio.config.settings import Settings
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.privacy.aliases import has_key
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import GitopsError, LockedSnapshotError, SnapshotError, UnsupportedSnapshotError
from kubefolio.support.programs import run

_AREA = "Data"
_ABSENT = re.compile(r"access was denied|there is none at its address")
"""A code host gives either answer for a repository that doesn't exist."""


def check_data_repository(settings: Settings) -> Iterator[ResultLine]:
    """Fetch the collector's snapshot, and yield what its repository and CI still need; nothing if it has none."""
    url = read_data_repository()
    if not url:
        return
    site = find_repository()
    yield from _check_fetch_step(url, site)
    try:
        fetch_data(url)
        _open_fetched(settings)
    except GitopsError as error:
        yield _describe_unread(url, site, error)
    except UnsupportedSnapshotError as error:
        yield ResultLine("error", f"{name_project(url)}: {error}", _AREA)
    except SnapshotError as error:
        yield _describe_unusable(url, site, error)
    else:
        yield _check_reader(url, site)


def name_project(url: str) -> str:
    """Return a repository's name as its host's own command takes it: `me/site`."""
    return urlsplit(to_https(url)).path.strip("/")


def _is_on_github(url: str) -> bool:
    return urlsplit(url).hostname == "github.com"


def _check_fetch_step(url: str, site: SiteRepository) -> Iterator[ResultLine]:
    """Yield an error if CI would build without the data. `check_own_pipeline` looks at the owner's pipeline."""
    way = find_way_of_ci()
    if url not in read_if_there(SCRIPT):
        yield ResultLine("error", f"doesn't fetch from {url}", file=SCRIPT, next=f"kubefolio init --deploy {way}")
    pipeline = Path(find_pipeline(site, "site" if way == "pages" else "site-image"))
    if way == "own" or not pipeline.exists():
        return
    code = read_code(pipeline)
    inherits_token = site.is_gitlab  # GitLab gives every job the project's variables
    if not FETCH_STEP.search(code) or not (DATA_TOKEN in code or inherits_token):
        text = f"has to run `sh {site.locate(SCRIPT)} snapshots` before the build, with the secret {DATA_TOKEN}.\n"
        text += f"Correct it, or delete it and run: kubefolio init --deploy {way}"
        yield ResultLine("error", text, file=pipeline.as_posix())


def _open_fetched(settings: Settings) -> None:
    """Raise a SnapshotError if the site's key doesn't open the collector's file. Without that key, nothing tells."""
    copy = locate_fetched(Path())
    if copy.exists() and has_key(settings.aliases) and not describe_foreign_key(settings):
        parse_snapshot(copy.read_bytes(), ENCRYPTED_FILE, settings.aliases)


def _describe_unread(url: str, site: SiteRepository, error: GitopsError) -> ResultLine:
    if not _ABSENT.search(error.reason):
        return ResultLine("warning", f"{name_project(url)} isn't checked: {error.reason}", _AREA)
    # The first branch becomes the default one, which can't be deleted, and on GitLab can't be replaced either.
    text = f"{url} doesn't exist, or you can't read it.\nCreate it with only a README. It gets the encrypted data"
    visibility = "--public" if git.is_public(site.url) else "--private"
    if site.is_gitlab:
        create = f"glab repo create {name_project(url)} {visibility} --readme\n"
    elif _is_on_github(url):
        create = f"gh repo create {name_project(url)} {visibility} --add-readme\n"
    else:
        create = ""
    return ResultLine("error", text, _AREA, next=f"{create}kubefolio doctor --deploy")


def _describe_unusable(url: str, site: SiteRepository, error: SnapshotError) -> ResultLine:
    if isinstance(error, LockedSnapshotError):
        text = f"{name_project(url)} has a snapshot of another alias key. Give the collector yours"
    else:
        text = f"{name_project(url)} has no snapshot that can be opened"
    text += ".\nIf you didn't cause that, replace the collector's token. Then let it start anew, without its history"
    delete = shlex.join(["git", "push", address_like_origin(url), "--delete", name_branch(site.folder)])
    return ResultLine("error", text, _AREA, next=delete)


def _check_reader(url: str, site: SiteRepository) -> ResultLine:
    """Return whether CI may read the repository. Only GitHub is asked, through its own command."""
    name = name_project(url)
    if not git.asks_for_login(url):
        return ResultLine("ok", f"{name} asks for no login, so CI needs no token to read it", _AREA)
    if site.is_gitlab:
        text = f"not checked: {name} is private, so CI's job token needs access.\n"
        text += f"In its Settings > CI/CD > Job token permissions, add {name_project(site.url)}"
        return ResultLine("skipped", text, _AREA)
    needs = f"{name} is private, so CI needs a token as the secret {DATA_TOKEN}"
    if not _is_on_github(url):
        return ResultLine("skipped", f"not checked: {needs}.\nIt should only be able to read that repository", _AREA)
    secrets = run("gh", "secret", "list", "--json", "name")
    if f'"{DATA_TOKEN}"' in secrets:
        return ResultLine("ok", f"GitHub has a secret {DATA_TOKEN}, with which CI reads {name}", _AREA)
    text = f"{needs}.\nMake a fine-grained one, for that repository alone, with only Contents: Read-only. Then:\n"
    text += f"gh secret set {DATA_TOKEN}"
    if secrets:  # only a warning, since an organisation or an environment may have it
        return ResultLine("warning", text, _AREA)
    return ResultLine("skipped", f"not checked: {text}", _AREA)
