"""What a history may have if it can end up in a public repository: no more than the public site shows."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from functools import cache
from pathlib import Path

from kubefolio.collect.wanted import Wanted
from kubefolio.config.project import Project
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.history import State
from kubefolio.facts.past.history_file import decode_lines
from kubefolio.facts.past.history_parts import IsPublic, select_public
from kubefolio.facts.snapshot import ENCRYPTED_FILE, PUBLIC_FILE
from kubefolio.measures.audit import is_about_what_runs
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import SnapshotError, SourceError

_RECOVERY = ("backups", "restores")
"""The measures and protections that need the history's `backups`."""


def is_traffic(group: str, key: str) -> bool:
    """Return whether a value of the history counts requests."""
    return group == "traffic" or (group in ("measures", "ranges") and key.startswith("traffic."))


def may_be_committed(history: Path, site_folder: Path) -> bool:
    """Return whether a history is in the site's folder or a repository. That of a pod or a collector isn't."""
    folders = history.resolve().parents
    return site_folder.resolve() in folders or any((folder / ".git").exists() for folder in folders)


def _keep_all(_group: str, _key: str) -> bool:
    """Treat every value as public. It has a name so that `describe_committed` can recognise it."""
    return True


def choose_public_values(project: Project, wanted: Wanted, cluster: str = "") -> IsPublic:
    """Return a function that says whether a value, given by its group and key, may be in a cluster's history file.

    The file may be committed, so it mustn't have the audit totals or the traffic that the site hides. Every value stays
    if the site hides neither, if the file can't be committed, or if a plain snapshot beside it tells more anyway.
    """
    settings = project.settings
    catalogue = wanted.catalogue
    history = Path(settings.history)
    decisions = settings.decisions
    hides = (decisions.hides_audit or decisions.traffic == "hide") and may_be_committed(history, project.folder)
    if not hides or _has_plain_snapshot(history):
        return _keep_all

    # Of the audit, the file keeps what the owner has chosen to show: measures by name, and backups by application.
    # The empty application stands for the whole cluster.
    chosen = {"day", *(measure.id for measure in catalogue.own_measures)}
    with_public_backups = {""} if set(decisions.protections) & set(_RECOVERY) else set()
    for name in map(parse_measure_name, wanted.list_shown_measures()):
        if name.cluster in ("", cluster):
            shown = name._replace(application=name.application and catalogue.refer(name.application))
            chosen.add(shown.in_cluster)
            if name.id.startswith(_RECOVERY):
                # The record only writes NAMESPACE/NAME if several applications have the name, so allow both forms.
                without_namespace = shown.application.rpartition("/")[2]
                with_public_backups.update((shown.application, without_namespace))

    @cache
    def is_public(group: str, key: str) -> bool:
        if is_traffic(group, key):
            return decisions.traffic != "hide"
        if not decisions.hides_audit:
            return True
        if group == "checks":
            return key in decisions.protections
        if group == "backups":
            return parse_measure_name(key).application in with_public_backups
        return key in chosen or is_about_what_runs(parse_measure_name(key).id)

    return is_public


def _has_plain_snapshot(history: Path) -> bool:
    """Return whether a plain snapshot is committed beside a history, and no encrypted one is taking its place."""
    if history.with_name(ENCRYPTED_FILE).exists():
        return False
    return bool(_read_committed(history.with_name(PUBLIC_FILE), "-t"))


def _read_committed(file: Path, part: str = "-p") -> bytes:
    """Return a file's content in the last commit, or with `-t` its type; nothing if it isn't there."""
    try:
        return git.run(file.absolute().parent, ["cat-file", part, f"HEAD:./{file.name}"], timeout_s=10)
    except SourceError:
        return b""


def has_private_values(lines: Collection[State], is_public: IsPublic) -> bool:
    """Return whether a history has values that the public site hides."""
    return any(select_public(line, is_public) != line for line in lines)


def describe_committed(history: Path, is_public: IsPublic) -> str:
    """Return what to do if the last commit has a history with private values; else nothing."""
    if is_public is _keep_all:  # then no build has to ask Git, or decode its history a second time
        return ""
    with suppress(SnapshotError):
        if has_private_values(list(decode_lines(_read_committed(history), history.name)), is_public):
            return (
                f"{history.name} was committed with totals that your site hides. Builds take them out, so commit it "
                "again. Earlier commits keep them: if the repository is public, make it private or rewrite them"
            )
    return ""
