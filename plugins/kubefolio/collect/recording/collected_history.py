"""Merge the history inside a collector's snapshot with the one that's committed, so that neither loses a day."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from pathlib import Path

from kubefolio.collect.reading.snapshots import open_snapshot
from kubefolio.collect.recording.history import Show, open_history, skim_lines
from kubefolio.collect.recording.stored_history import read_lines
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.hidden_versions import rename_lines
from kubefolio.facts.past.history import History, State
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.facts.past.merging import merge_histories
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.support.files import write_whole


def skim_with_collected(collected: str, settings: Settings, show: Show = str, facts: FactSet | None = None) -> History:
    """Return the states of a collector's history, whose text is `collected`, merged with the site's own.

    `show` gives each name's public form. To save memory, only the last state has the groups that grow daily.
    """
    histories = (_decode(collected), open_history(settings.history, settings.aliases).join())
    lines = rename_lines(_merge(histories, settings.rebuilt_from), show)
    return skim_lines(lines, facts)


def add_committed_history(project: Project, snapshot: Path) -> None:
    """Add the days in the site's folder to a history outside it, which a collector will put into `snapshot`."""
    settings = project.settings
    if settings.cluster_names:  # each of several clusters has a history of its own
        return
    history = Path(settings.history)
    committed = project.committed_history
    committed_snapshot = project.folder / ENCRYPTED_FILE
    others = []
    if committed.resolve() != history.resolve():
        others.append(open_history(committed, settings.aliases).join())
    if committed_snapshot.exists() and committed_snapshot.resolve() != snapshot.resolve():
        # This also stops a collector that was given another key than the site's.
        others.append(_decode(open_snapshot(committed_snapshot, settings.aliases).history))
    if any(others):
        lines = _merge((read_lines(history), *others), settings.rebuilt_from)
        write_whole(history, encode_lines(lines), mode=0o644)


def _decode(text: str) -> list[State]:
    """Return the lines of the history that a snapshot carries as text."""
    return list(decode_lines(text.encode(), "the snapshot's history"))


def _merge(histories: Sequence[list[State]], rebuilt_from: Collection[str]) -> list[State]:
    """Return the lines of the first history, with those of each other one that's about the same cluster.

    Empty histories are skipped. A cluster in `rebuilt_from` counts as the same as its successor.
    """
    kept = []
    clusters = set[str]()
    for lines in filter(None, histories):
        cluster = next((line.cluster for line in reversed(lines) if line.cluster), "")
        distinct_ids = (clusters | {cluster}) - {"", *rebuilt_from}
        if len(distinct_ids) <= 1:
            clusters = distinct_ids
            kept.append(lines)
    return merge_histories(kept)
