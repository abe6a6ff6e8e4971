"""`kubefolio doctor --deploy`: each step from this folder to the public site, and what to type next."""

from __future__ import annotations

import os
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from kubefolio.cli.advice.disclosure import examine_histories
from kubefolio.cli.deploy.argocd import check_application, read_application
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
from kubefolio.cli.deploy.trial import check_build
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


def check_deploy() -> Iterator[Finding]:
    """Yield the state of each step. Only the first that fails has commands: the others depend on it."""
    has_failed = False
    for finding in _check_steps():
        yield replace(finding, next="") if has_failed else finding
        has_failed |= finding.level == "error"


def _check_steps() -> Iterator[Finding]:
    way = find_way()
    if not way:
        step = "kubefolio init --deploy argocd  # or image, or pages"
        yield Finding("error", "nothing publishes it yet", "Site", next=step)
        return
    settings = load_settings(CONFIG)
    remote = find_remote(Path())
    unsafe = [finding for finding in examine_histories(settings) if finding.next]
    for finding in check_files(settings):  # an error holds back the command that would commit it
        yield replace(finding, level="error") if finding in unsafe else finding
    yield from check_pipeline(way)
    yield from check_settings(settings)
    if way != "argocd":
        yield from check_snapshots(settings)
    if way == "pages":
        yield check_pushed(remote, remote, may_be_public=settings.publishes_gaps)
        yield from check_online(find_pages_url(remote), remote, FactSet())
    else:
        yield from _check_argocd(settings, remote)


def _check_argocd(settings: Settings, remote: str) -> Iterator[Finding]:
    application = read_application()
    cluster = settings.sources.kubernetes or KubernetesSettings()
    with working("Reading the cluster") as step:
        facts = msgspec.structs.replace(FactSet(), **kubernetes.read(cluster, datetime.now(UTC), step))
    kubectl = ["kubectl", "--context", cluster.context] if cluster.context else ["kubectl"]
    if cluster.kubeconfig and os.pathsep not in cluster.kubeconfig:  # kubectl takes several only from $KUBECONFIG
        kubectl += ["--kubeconfig", cluster.kubeconfig]
    values = read_config(Path(find_values()))
    url = f"https://{values.get('host') or ''}/"
    mode = read_mode()

    yield from check_values(application, facts, settings.sources, cluster)
    if mode != "collector":
        yield from check_build(settings, values)
    wanted = remote if is_owners_url(application.repository) else application.repository
    may_be_public = settings.publishes_gaps or (mode == "live" and not Path(settings.snapshot or PUBLIC_FILE).exists())
    yield check_pushed(remote, wanted, may_be_public=may_be_public)
    if mode == "image":
        yield from check_tag()
    yield from check_application(application, facts, kubectl)
    if mode != "collector":
        yield from check_online(url, remote, facts)
