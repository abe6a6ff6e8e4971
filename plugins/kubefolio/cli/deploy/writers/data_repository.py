"""Name the data repository: the collector's own, so that its token can't change the site's repository."""

from __future__ import annotations

from pathlib import Path

from kubefolio.cli.deploy.writers.layout import collector_release, find_values, has_collector
from kubefolio.cli.deploy.writers.repository import SiteRepository, to_https
from kubefolio.config.mkdocs_yml import read_config

DATA_TOKEN = "KUBEFOLIO_DATA_TOKEN"  # noqa: S105  # only its name
"""CI's secret that may read a private data repository."""


def explain_missing_address(site: SiteRepository) -> str:
    """Return why a collector can't use the site's remote, and what to do; empty if it can."""
    if site.has_web_address:
        return ""
    action = "set-url" if site.url else "add"
    return f"A collector needs the repository's web address. First run: git remote {action} origin https://…"


def name_data_repository(site: SiteRepository) -> str:
    """Return the URL for a new data repository, which is beside the site's."""
    suffix = ".git" if site.url.endswith(".git") else ""
    return f"{site.url.removesuffix(suffix)}-snapshots{suffix}"


def read_data_repository() -> str:
    """Return the URL in the values; empty without a collector, or if it pushes to the site's repository."""
    if not has_collector():
        return ""
    with collector_release():
        values = read_config(Path(find_values()))
    pushed_to = _read_repository(values.get("collector"))
    cloned = _read_repository(values.get("git")) or pushed_to  # as in the chart
    return "" if to_https(pushed_to) == to_https(cloned) else pushed_to


def _read_repository(section: object) -> str:
    return str(section.get("repository") or "") if isinstance(section, dict) else ""


def choose_data_repository(site: SiteRepository) -> str:
    """Return the data repository of a site that has or gets a collector. One that's there stays where it pushes."""
    return read_data_repository() if has_collector() else name_data_repository(site)
