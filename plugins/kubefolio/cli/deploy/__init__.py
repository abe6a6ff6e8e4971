"""`kubefolio doctor --deploy`: each step from this folder to the public site, and what to type next."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

import msgspec

from kubefolio.cli.advice.disclosure import examine_histories
from kubefolio.cli.deploy.argocd import check_application, name_kubectl, read_application
from kubefolio.cli.deploy.files import (
    check_files,
    check_pipeline,
    check_pushed,
    check_settings,
    check_snapshots,
    check_tag,
    find_way,
    read_mode,
)
from kubefolio.cli.deploy.online import check_online, find_pages_url
from kubefolio.cli.deploy.trial import check_build, check_pages_build
from kubefolio.cli.deploy.values import check_values
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import Finding, working
from kubefolio.config.load import load_settings
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import PUBLIC_FILE
from kubefolio.scaffold.deploy import is_owners_url
from kubefolio.scaffold.layout import find_values
from kubefolio.scaffold.repository import find_remote
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes.client import KubernetesSettings

AFTER_CORRECTING = "kubefolio doctor --deploy  # once you've corrected the first error"
_AFTER_WARNINGS = "kubefolio doctor --deploy  # once you've dealt with the warnings"
_WRITE = "kubefolio serve  # to go on writing; a push publishes it"


def check_deploy() -> Iterator[Finding]:
    """Yield the state of each step, and always what to type next. The steps after a failed one have no commands."""
    findings = _check_steps()
    levels = [finding.level for finding in findings]
    if "error" in levels:
        last = levels.index("error")
        step = AFTER_CORRECTING
    else:
        last = len(findings) - 1
        step = _AFTER_WARNINGS if "warning" in levels else _WRITE
    yield from findings[:last]
    yield replace(findings[last], next=findings[last].next or step)
    yield from (replace(finding, next="") for finding in findings[last + 1 :])


def _check_steps() -> list[Finding]:
    """Return the state of each step. Nobody is asked about the site's address while an earlier one fails."""
    way = find_way()
    if not way:
        step = "kubefolio init --deploy argocd  # or image, or pages"
        return [Finding("error", "nothing publishes it yet", "Site", next=step)]
    settings = load_settings(CONFIG)
    remote = find_remote(Path())
    findings = list(_check_folder(way, settings))
    if way == "pages":
        facts = FactSet()
        url = find_pages_url(remote)
        if not _has_error(findings):
            findings.append(check_pages_build(settings))
        findings.append(check_pushed(remote, remote, may_be_public=settings.publishes_gaps))
    else:
        cluster = settings.sources.kubernetes or KubernetesSettings()
        with working("Reading the cluster") as progress:
            facts = msgspec.structs.replace(FactSet(), **kubernetes.read(cluster, datetime.now(UTC), progress))
        url = f"https://{read_config(Path(find_values())).get('host') or ''}/"
        findings += _check_argocd(settings, remote, cluster, facts)
    if read_mode() == "collector":
        return findings
    if _has_error(findings):
        address = f"{url} is " if urlsplit(url).hostname else ""
        return [*findings, Finding("skipped", f"{address}not checked: it needs the steps above", "Site")]
    return [*findings, *check_online(url, remote, facts)]


def _has_error(findings: list[Finding]) -> bool:
    return any(finding.level == "error" for finding in findings)


def _check_folder(way: str, settings: Settings) -> Iterator[Finding]:
    unsafe = [finding for finding in examine_histories(settings) if finding.next]
    for finding in check_files(settings):  # an error holds back the command that would commit it
        yield replace(finding, level="error") if finding in unsafe else finding
    yield from check_pipeline(way)
    yield from check_settings(settings)
    if way != "argocd":
        yield from check_snapshots(settings)


def _check_argocd(settings: Settings, remote: str, cluster: KubernetesSettings, facts: FactSet) -> Iterator[Finding]:
    application = read_application()
    values = read_config(Path(find_values()))
    mode = read_mode()

    yield from check_values(application, facts, settings.sources, cluster)
    if mode != "collector":
        yield from check_build(settings, values)
    wanted = remote if is_owners_url(application.repository) else application.repository
    may_be_public = settings.publishes_gaps or (mode == "live" and not Path(settings.snapshot or PUBLIC_FILE).exists())
    yield check_pushed(remote, wanted, may_be_public=may_be_public)
    if mode == "image":
        yield from check_tag()
    yield from check_application(application, facts, name_kubectl(cluster))
