"""Ask whether the site gets a collector. It needs a credential that may push, so only the owner can choose it."""

from __future__ import annotations

from pathlib import Path

import click

from kubefolio.cli.deploy.writers.collector import list_other_branches
from kubefolio.cli.deploy.writers.data_repository import explain_missing_address
from kubefolio.cli.deploy.writers.layout import collector_release, find_values, has_collector
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.support.errors import SettingsError

_ABOUT = """
  CI can't reach your cluster, so the site only has the data that you last saved.
  A collector, which is a CronJob in your cluster, can push new data every hour, encrypted, to a repository of its own.
  It needs a token that may push there. With Argo CD, use --deploy argocd instead, which needs no such token."""


def choose_collector(way: str, settings: Settings, snapshot: str, *, asks: bool, is_wanted: bool) -> bool:
    """Return whether the site has or gets a collector; raise a SettingsError if a wanted one can't work."""
    if has_collector():
        if snapshot not in ("", ENCRYPTED_FILE):
            raise SettingsError("The site's collector only pushes an encrypted snapshot. Leave out --no-encrypt")
        return True
    obstacle = _find_obstacle(way, settings, snapshot)
    if is_wanted and obstacle:
        raise SettingsError(obstacle)
    if is_wanted or obstacle or not (asks and _may_need_one(settings)):
        return is_wanted
    click.echo(_ABOUT, err=True)
    return click.confirm("  Keep the data fresh with a collector?", default=False, err=True)


def mention_collector(way: str, settings: Settings, snapshot: str) -> list[ResultLine]:
    """Return how to get a collector later, if the site could have one."""
    if has_collector() or not _may_need_one(settings) or _find_obstacle(way, settings, snapshot):
        return []
    command = f"kubefolio init --deploy {way} --collector"
    return [ResultLine("skipped", f"The data gets old until you save it again. To have a CronJob do that: {command}")]


def recommend_pod(facts: FactSet) -> list[ResultLine]:
    """Return the recommendation for an owner who got a collector, if their cluster has Argo CD."""
    if isinstance(facts.argocd_applications.value, Missing):
        return []
    text = "With Argo CD, we recommend a pod instead, which needs no token that can write: --deploy argocd"
    return [ResultLine("skipped", text)]


def _may_need_one(settings: Settings) -> bool:
    return bool(settings.sources.kubernetes) and not list_other_branches()


def _find_obstacle(way: str, settings: Settings, snapshot: str) -> str:
    """Return why this site can't have a collector; empty if it can."""
    if way == "argocd":
        return "A site that's built in the cluster needs no collector. Leave out --collector"
    if settings.clusters:
        return 'The site has several clusters, and each needs its own collector: see "Connect several clusters"'
    with collector_release():
        if Path(find_values()).exists():
            return f"{find_values()} is for a collector of your own. To replace that one, first delete the file"
    if snapshot != ENCRYPTED_FILE:
        return "A collector only pushes an encrypted snapshot. Add --encrypt"
    return explain_missing_address(find_repository())
