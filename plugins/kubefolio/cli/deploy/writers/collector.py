"""Write `deploy/collector/`: a CronJob that pushes the cluster's data to a repository of its own."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import msgspec
import yaml

from kubefolio.cli.deploy.writers.data_repository import (
    explain_missing_address,
    name_data_repository,
    read_data_repository,
)
from kubefolio.cli.deploy.writers.layout import collector_release, find_values, has_collector
from kubefolio.cli.deploy.writers.placement import Placement
from kubefolio.cli.deploy.writers.record import RECORD, encode_record, read_record
from kubefolio.cli.deploy.writers.release import choose_image, name_release, name_second_release
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.deploy.writers.routing import Routing
from kubefolio.cli.deploy.writers.values import DeployTarget, read_section, render_settings
from kubefolio.cli.setup.writers.join import Edit, save_edits
from kubefolio.cli.setup.writers.join.setting import set_options
from kubefolio.collect.reading.collected import name_branch
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.settings import SourcesSettings
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import write_together
from kubefolio.support.programs import run

_FOR_PODS = ("images", "imagePullSecrets", "nodeSelector", "tolerations")
"""The values that are copied from the site's own release, if it has one."""


def add_collector(target: DeployTarget) -> list[str]:
    """Write the collector's values and Application unless they exist; return the paths of the new files."""
    repository = find_repository()
    first = read_config(Path(find_values()))
    image = read_section(first, "image").get("repository") or target.image or choose_image(repository)
    sources = list_outside_sources(target.sources)
    target = replace(target, routing=Routing(), sources=sources, image=image, is_private=False, placement=Placement())
    name = name_second_release(name_release(target.facts), target.facts, "collector")
    with collector_release():
        texts = render_settings(target, name, repository.url, repository.folder, "collector")
        if copied := {key: first[key] for key in _FOR_PODS if key in first}:
            texts[find_values()] += yaml.safe_dump(copied, sort_keys=False)
    added = [path for path in texts if not Path(path).exists()]
    record = read_record()  # with the URL in it, these files follow a changed remote
    record = msgspec.structs.replace(record, repository=record.repository or repository.url)
    write_together({RECORD: encode_record(record)} | {Path(path): texts[path].encode() for path in added})
    return added


def move_collector() -> None:
    """Give a collector that pushes to the site's repository a data repository. The owner's other values stay."""
    if not has_collector():
        raise SettingsError("The site has no collector to move. To add one, use --collector")
    if read_data_repository():
        return
    repository = find_repository()
    if obstacle := explain_missing_address(repository):
        raise SettingsError(obstacle)
    urls: dict[tuple[str, ...], object] = {
        ("git", "repository"): repository.url,
        ("collector", "repository"): name_data_repository(repository),
    }
    with collector_release():
        file = Path(find_values())
    save_edits([Edit.keeping_form(file, set_options(file, urls))])


def list_other_branches() -> list[str]:
    """Return the branches of collectors that the owner set up by hand, as this clone knows them."""
    branches = run("git", "for-each-ref", "--format=%(refname:lstrip=3)", "refs/remotes/origin/snapshots/").split()
    own = name_branch(".")
    return [branch for branch in branches if branch != own and not branch.startswith(f"{own}-")]


def list_outside_sources(sources: SourcesSettings) -> SourcesSettings:
    """Return the sources without a GitOps folder in the site's own repository, since the collector clones that."""
    if not sources.gitops:
        return sources
    folder = Path(sources.gitops.url)
    root = find_repository().root.resolve()
    is_cloned = folder.is_dir() and not folder.is_absolute() and folder.resolve().is_relative_to(root)
    return msgspec.structs.replace(sources, gitops=None) if is_cloned else sources
