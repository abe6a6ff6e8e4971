"""What a snapshot or a history in a public repository would reveal."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from kubefolio.authoring.wanted import list_wanted
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.finding import ResultLine
from kubefolio.collect.recording.public_history import choose_public_values, describe_committed, has_private_values
from kubefolio.collect.recording.stored_history import read_lines
from kubefolio.config.project import describe_project
from kubefolio.config.settings import Settings
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.history_parts import IsPublic
from kubefolio.facts.snapshot import PUBLIC_FILE, is_encrypted

ONLY_PRIVATE = "  # only to a private repository"
"""Follows a command that commits or pushes a snapshot."""


def warn_of_disclosure(settings: Settings, file: str = PUBLIC_FILE) -> list[ResultLine]:
    """Return the warning for a plain snapshot that gets committed; none if the site shows its weak points."""
    if settings.publishes_gaps or is_encrypted(file):
        return []
    lines = (
        f"In a public repository, {file} would reveal the weak points that your site hides:",
        "which applications fail a check, or have no network policy or no backup.",
        "The history beside it has their totals.",
        "Keep the site's folder in a private repository, or encrypt the snapshot: kubefolio init --encrypt",
    )
    return [ResultLine("warning", "\n".join(lines))]


def examine_histories(settings: Settings) -> Iterator[ResultLine]:
    """Yield a warning for each history with totals that the site hides: on disk, or in the last commit."""
    project = describe_project(CONFIG, settings)
    wanted = list_wanted(project)
    for name in settings.clusters or ("",):
        cluster = project.of_cluster(name).settings
        history = Path(cluster.history)
        is_public = _ignore_applications(choose_public_values(project.of_cluster(name), wanted, name))
        if cluster.sources.is_live and has_private_values(read_lines(history), is_public):
            text = f"{history.name} has totals that your site hides. Don't commit it yet"
            yield ResultLine("warning", text, "History", next="kubefolio build  # encrypts them")
        if committed := describe_committed(history, is_public):
            yield ResultLine("warning", committed, "History")


def _ignore_applications(is_public: IsPublic) -> IsPublic:
    """Take the measures of single applications for public: without the facts, their aliases aren't known."""
    return lambda group, key: bool(parse_measure_name(key).application) or is_public(group, key)
