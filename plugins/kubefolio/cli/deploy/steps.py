"""`kubefolio doctor --deploy`: each step from this folder to the public site, and what to type next."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

from kubefolio.cli.advice.disclosure import examine_histories
from kubefolio.cli.deploy.access import check_access
from kubefolio.cli.deploy.argocd import check_application, name_kubectl, read_application
from kubefolio.cli.deploy.collector import check_collector, check_collector_values
from kubefolio.cli.deploy.data_repository import check_data_repository
from kubefolio.cli.deploy.edition import find_edition, read_effective_values
from kubefolio.cli.deploy.files import check_files, check_pipeline, check_settings, check_tag
from kubefolio.cli.deploy.kinds import check_kinds
from kubefolio.cli.deploy.online import check_online, find_pages_url
from kubefolio.cli.deploy.own_pipeline import check_own_pipeline
from kubefolio.cli.deploy.push import check_pushed
from kubefolio.cli.deploy.secret import add_secret_step
from kubefolio.cli.deploy.snapshots import check_encryption, check_snapshots, has_plain_snapshot
from kubefolio.cli.deploy.trial import check_build, check_pages_build
from kubefolio.cli.deploy.values import check_values
from kubefolio.cli.deploy.way import find_way, find_way_of_ci, read_mode
from kubefolio.cli.deploy.writers.deploy import is_owners_url
from kubefolio.cli.deploy.writers.layout import (
    has_collector,
    has_second_release,
    refuse_other_encodings,
    second_release,
)
from kubefolio.cli.deploy.writers.record import read_record
from kubefolio.cli.deploy.writers.repository import find_remote
from kubefolio.cli.deploy.writers.vendor import list_deployed_wheels
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import ResultLine, working
from kubefolio.collect.read import read_without_saving
from kubefolio.collect.stated.stated_exposure import add_exposure
from kubefolio.config.load import load_settings
from kubefolio.config.project import describe_project
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import PUBLIC_FILE
from kubefolio.sources.kubernetes.client import KubernetesSettings

AFTER_CORRECTING = "kubefolio doctor --deploy  # once you've corrected the first error"
_AFTER_WARNINGS = "kubefolio doctor --deploy  # once you've dealt with the warnings"
_WRITE = "kubefolio serve  # to go on writing; a push publishes it"


def check_deploy() -> Iterator[ResultLine]:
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


def _check_steps() -> list[ResultLine]:
    """Return the state of each step. Nobody is asked about the site's address while an earlier one fails."""
    way = find_way()
    if not way:
        step = "kubefolio init --deploy argocd  # or image, pages or own"
        return [ResultLine("error", "nothing publishes it yet", "Site", next=step)]
    if way == "own" and not list_deployed_wheels():
        step = "kubefolio init --deploy own  # to keep it; or argocd, image or pages"
        return [
            ResultLine("error", "your own pipeline builds it, but it isn't set up for kubefolio yet", "Site", next=step)
        ]
    settings = load_settings(CONFIG)
    remote = find_remote(Path())
    findings = list(check_data_repository(settings))  # first, since it fetches the data that the other steps use
    findings += _check_folder(way, settings)
    if way in ("pages", "own"):
        return _check_pages(findings, settings, remote)
    values = read_effective_values()
    is_private = find_edition(values) == "private"
    has_private_site = is_private or has_second_release()
    facts = _read_cluster(settings, with_git=has_private_site)
    access = list(check_access(facts))
    second = []
    if has_second_release():
        with second_release():
            refuse_other_encodings()
            access += check_access(facts)
            second = [*check_settings(settings), *_check_argocd(settings, remote, facts, has_private_site=True)]
    findings = [*access, *findings]  # first, so that no step pushes a route to a private site
    findings += _check_argocd(settings, remote, facts, has_private_site=has_private_site)
    findings += second
    if is_private and find_way_of_ci():
        findings = _check_pages(findings, settings, remote)
    elif not is_private and read_mode() != "collector":
        findings = _add_collector(findings, settings, facts)
        findings = _check_address(findings, f"https://{values.get('host') or ''}/", remote, facts)
    return list(dict.fromkeys(findings))  # both releases have the same repository


def _check_pages(earlier: list[ResultLine], settings: Settings, remote: str) -> list[ResultLine]:
    """Return the earlier steps, followed by those of a site on Pages, or of the owner's own pipeline."""
    build = [] if _has_error(earlier) else [check_pages_build(settings)]
    pushed = check_pushed(remote, remote, may_be_public=settings.publishes_gaps or not has_plain_snapshot(settings))
    url = find_pages_url("" if find_way_of_ci() == "own" else remote)
    findings = [*earlier, *build, *add_secret_step(pushed, settings)]
    if has_collector():
        findings = _add_collector(findings, settings, _read_cluster(settings, with_git=False))
    return _check_address(findings, url, remote, FactSet())


def _add_collector(earlier: list[ResultLine], settings: Settings, facts: FactSet) -> list[ResultLine]:
    """Return the earlier steps with the collector's. If only the push is missing, its commands follow that at once."""
    if not has_collector():
        return earlier
    findings = [*check_collector_values(settings, facts), *earlier]
    own = check_collector(settings, facts)
    errors = [finding for finding in findings if finding.level == "error"]
    if len(errors) == 1 and errors[0].area == "Git" and errors[0].next:
        steps = [finding.next for finding in (*errors, *own) if finding.level == "error" and finding.next]
        findings[findings.index(errors[0])] = replace(errors[0], next="\n".join(steps))
    return [*findings, *own]


def _check_address(earlier: list[ResultLine], url: str, remote: str, facts: FactSet) -> list[ResultLine]:
    """Return the earlier steps, followed by whether the public site is online."""
    if _has_error(earlier):
        address = f"{url} is " if urlsplit(url).hostname else ""
        return [*earlier, ResultLine("skipped", f"{address}not checked: it needs the steps above", "Site")]
    return [*earlier, *check_online(url, remote, facts)]


def _read_cluster(settings: Settings, *, with_git: bool) -> FactSet:
    """Read the cluster that runs the site. Git may have the rules of its tunnels."""
    cluster = settings.sources.kubernetes or KubernetesSettings()
    sources = SourcesSettings(cluster, settings.sources.gitops if with_git else None)
    with working("Reading"):
        facts = read_without_saving(describe_project(CONFIG, settings), sources)
    return add_exposure(facts, settings)


def _has_error(findings: list[ResultLine]) -> bool:
    return any(finding.level == "error" for finding in findings)


def _check_folder(way: str, settings: Settings) -> Iterator[ResultLine]:
    unsafe = [finding for finding in examine_histories(settings) if finding.next]
    for finding in check_files(settings):  # an error holds back the command that would commit it
        yield replace(finding, level="error") if finding in unsafe else finding
    yield from check_kinds(settings)
    yield from check_pipeline(way)
    if way == "own" or read_record().has_own_pipeline:
        yield from check_own_pipeline(settings)
    yield from check_settings(settings)
    if way_of_ci := find_way_of_ci():
        yield from check_snapshots(settings)
        yield from check_encryption(way_of_ci, settings)


def _check_argocd(settings: Settings, remote: str, facts: FactSet, *, has_private_site: bool) -> Iterator[ResultLine]:
    cluster = settings.sources.kubernetes or KubernetesSettings()
    application = read_application()
    values = read_effective_values()
    mode = read_mode()

    yield from check_values(application, facts, settings.sources, cluster)
    if mode != "collector":
        yield from check_build(settings, values)
    wanted = remote if is_owners_url(application.repository) else application.repository
    has_plain = Path(settings.snapshot or PUBLIC_FILE).exists() if mode == "live" else has_plain_snapshot(settings)
    may_be_public = settings.publishes_gaps or not has_plain
    pushed = check_pushed(remote, wanted, may_be_public=may_be_public and not has_private_site)
    if mode == "image":
        yield from add_secret_step(pushed, settings)
        yield from check_tag()
    else:
        yield pushed
    in_cluster = list(check_application(application, facts, name_kubectl(cluster)))
    yield from in_cluster
    if find_edition(values) == "private" and not _has_error(in_cluster):
        forward = [*name_kubectl(cluster), "-n", application.namespace, "port-forward", f"svc/{application.name}"]
        text = f"to open the private site at http://127.0.0.1:8080:\n{shlex.join(forward)} 8080:80"
        yield ResultLine("skipped", text, "Site")
