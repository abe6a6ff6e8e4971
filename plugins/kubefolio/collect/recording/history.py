"""Read a cluster's history file, and add to it."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from msgspec.structs import replace

from kubefolio.collect.recording.stored_history import StoredHistory, find_key
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.past.hidden_past import end_observation, merge_by_time, put_back, select_applications
from kubefolio.facts.past.hidden_versions import rename_lines
from kubefolio.facts.past.history import GROWING_GROUPS, History, State, add_state, skim, skip_misdated, unfold
from kubefolio.facts.past.history_file import has_conflict
from kubefolio.facts.past.history_parts import IsPublic, select_private, select_public, update_private
from kubefolio.facts.past.misdated import drop_misdated
from kubefolio.facts.past.uptime_history import record_all_uptime
from kubefolio.measures import CATALOGUE, Catalogue
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.encryption import is_strong
from kubefolio.support.clock import CLOCK_SKEW
from kubefolio.support.errors import SnapshotError
from kubefolio.support.files import find_asset
from kubefolio.support.git_ignore import merge_by_union
from kubefolio.support.programs import run

_USUAL_KEY = AliasSettings()
_SHARED_BRANCHES = ("@{upstream}", "origin/HEAD", "origin/main")
"""Where other computers add to a history. The clone that first pushed a repository may lack `origin/HEAD`."""
_MOST_INSPECTED_COMMITS = 20
Show = Callable[[str], str]
"""Returns the public name of something."""


def read_history(path: str | Path, show: Show = str, *, aliases: AliasSettings = _USUAL_KEY) -> History:
    """Return the states in a history file, oldest first, with their public names; empty if there's no file.

    Without your alias key, they lack the values that your site hides.
    """
    lines = rename_lines(open_history(path, aliases).join(), show)
    return History(skip_misdated(list(unfold(drop_misdated(lines, GROWING_GROUPS)))))


def open_history(path: str | Path, aliases: AliasSettings) -> StoredHistory:
    """Read a history's files with this computer's key, if it has one."""
    return StoredHistory(Path(path), find_key(aliases))


def skim_history(
    path: str | Path,
    show: Show = str,
    *,
    aliases: AliasSettings = _USUAL_KEY,
    with_hidden: bool = False,
    facts: FactSet | None = None,
) -> History:
    """Return what `read_history` does, in far less memory: only the last state has the `GROWING_GROUPS`.

    `with_hidden` adds the past of hidden applications, for the private site. For `facts`, see `skim_lines`.
    """
    stored = open_history(path, aliases)
    lines = put_back(stored.join(), stored.hidden) if with_hidden else stored.join()
    del stored
    lines = rename_lines(lines, show)
    return skim_lines(lines, facts)


def skim_lines(lines: list[State], facts: FactSet | None) -> History:
    """Return the states that no wrong clock dated. If they're to go with `facts`, that includes any in the future."""
    if not (lines and facts and facts.observed_at):
        return History(skip_misdated(skim(lines)))
    present = _find_present(facts.observed_at)
    states = skim(lines, present)
    days = {group: getattr(states[-1], group) for group in GROWING_GROUPS}
    past = skip_misdated([*states, State(present)])[:-1]
    return History((*past[:-1], replace(past[-1], **days)) if past else ())


def _find_present(observed_at: datetime) -> datetime:
    """Return the latest time that a line can truly have. Facts may be old, or this computer's clock behind."""
    return max(observed_at, datetime.now(UTC)) + CLOCK_SKEW


def is_other_history(past: History, facts: FactSet, rebuilt_from: Collection[str] = ()) -> bool:
    """Return whether a history is known to be of another cluster than these facts, and not of its predecessor."""
    return bool(past) and _is_other(past[-1].cluster, cluster_of(facts), rebuilt_from)


def _is_other(recorded: str, cluster: str, rebuilt_from: Collection[str]) -> bool:
    """Return whether the `recorded` cluster ID is neither `cluster` nor in `rebuilt_from`; False if one is empty.

    An empty ID means that it couldn't be read, which doesn't show that the cluster is another one.
    """
    return bool(cluster) and recorded not in ("", cluster, *rebuilt_from)


def describe_other_history(path: str | Path, cluster: str) -> str:
    """Return what to do about the history of the cluster with this ID."""
    problem = f"{path}: is the history of another cluster, so nothing is recorded"
    return f"{problem}. {advise_rebuilt(cluster)}. Otherwise, set another path: 'history'"


def advise_rebuilt(cluster: str) -> str:
    """Return the step that makes a new cluster the successor of the one with this ID."""
    return f'If you rebuilt that cluster, add the option rebuilt_from: ["{cluster}"]'


def is_writable(path: str | Path) -> bool:
    """Return whether a history could be written at this path."""
    folder = next(parent for parent in Path(path).absolute().parents if os.path.lexists(parent))
    return os.access(folder, os.W_OK | os.X_OK) and folder.is_dir() and not Path(path).is_dir()


def is_in_conflict(path: Path) -> bool:
    """Return whether a history has Git's conflict markers, which the next recording removes."""
    return path.is_file() and has_conflict(path.read_bytes())


def write_history(
    path: str | Path,
    facts: FactSet,
    catalogue: Catalogue = CATALOGUE,
    show: Show = str,
    *,
    rebuilt_from: Collection[str] = (),
    is_public: IsPublic | None = None,
    aliases: AliasSettings = _USUAL_KEY,
    encrypts: bool = False,
) -> None:
    """Append the cluster's current state to its history file, atomically; private names in it get aliases.

    With `is_public`, all other values are only in the history's private part. With `encrypts`, that's in the same
    file, if the key is strong enough.
    """
    from kubefolio.collect.recording.states import take_state  # noqa: PLC0415  # slow to import

    take = partial(take_state, facts, catalogue)
    _append(Path(path), take, show, rebuilt_from, is_public, find_key(aliases), encrypts=encrypts)


def write_uptime(path: str | Path, facts: FactSet, *, rebuilt_from: Collection[str] = ()) -> None:
    """Append only the cluster's uptime, which has no names, to its history file."""

    def take(last: State | None) -> State | None:
        uptime = record_all_uptime(facts.queries, last)
        if uptime is None or facts.observed_at is None:
            return None
        return State(facts.observed_at.replace(microsecond=0), cluster_of(facts), uptime=uptime)

    _append(Path(path), take, str, rebuilt_from)


def take_in_ignored_files(path: Path, aliases: AliasSettings) -> None:
    """Encrypt into a history what only `.kubefolio/` has, without adding a state. A weak key changes nothing."""
    key = find_key(aliases)
    if not (key and is_strong(key)):
        return
    stored = StoredHistory(path, key)
    if stored.has_ignored_files and stored.public:
        stored.write_encrypted(stored.public, stored.private, stored.hidden)


def _append(
    path: Path,
    take: Callable[[State | None], State | None],
    show: Show,
    rebuilt_from: Collection[str],
    is_public: IsPublic | None = None,
    key: bytes | None = None,
    *,
    encrypts: bool = False,
) -> None:
    """Add a state to a history file. `take` gets the last recorded state, and returns the new one or None.

    `show` gives each name's public form, also in earlier lines. Values that `is_public` rejects only go into the
    history's private part, and so does the past of hidden applications. If another build changes the history
    meanwhile, this starts again.

    It raises SnapshotError if the history is another cluster's, or can't be read or written.
    """
    stored = StoredHistory(path, key)
    encrypts = encrypts and key is not None and is_strong(key)
    joined = stored.join(borrows=False) if is_public else stored.public
    lines = rename_lines(joined, show)
    past = skim(lines)
    state = take(past[-1] if past else None)
    hidden = stored.hidden
    newly_hidden = select_applications(joined, lambda name: not show(name)) if is_public else []
    if state:
        # Only what's listed today comes back. An application that's gone may still be meant to be hidden.
        listed = state.applications or {}
        if listed_again := select_applications(hidden, lambda name: show(name) in listed):
            lines = put_back(lines, rename_lines(listed_again, show))
            past = skim(lines)
        if lines and max(line.at for line in lines) > min(lines[-1].at, state.at):
            past = skim(lines, state.at)  # a clock was wrong, and this state's time tells which lines it dated
            state = take(past[-1]) or state
        last = past[-1] if past else State(state.at)
        if _is_other(last.cluster, state.cluster, rebuilt_from):
            raise SnapshotError(describe_other_history(path, last.cluster))
        if _is_latest(state, past):
            lines = add_state(lines, last, state)
    public = [select_public(line, is_public) for line in lines] if is_public else lines
    has_files_to_take_in = encrypts and stored.has_ignored_files
    if public == stored.public and not (stored.has_conflict or has_files_to_take_in):  # there's nothing to write
        return

    if newly_hidden:
        end = end_observation(newly_hidden, max(state.at, joined[-1].at) if state else joined[-1].at)
        hidden = merge_by_time((*hidden, *newly_hidden, end))
    private = stored.private
    if is_public and public != lines:
        # A file that Git ignores also serves other branches, which may hide more. So that one gets every value.
        values = [select_private(line, is_public) for line in lines] if encrypts else lines
        private = list(update_private(private, stored.public, values, is_public))
    del joined, lines, past  # years of lines are too large to hold beside the new text
    write = stored.write_encrypted if encrypts else stored.write_unencrypted
    if not write(public, private, hidden):  # another build was faster
        _append(path, take, show, rebuilt_from, is_public, key, encrypts=encrypts)
    elif _can_merge(path):
        merge_by_union(path)


def _can_merge(path: Path) -> bool:
    """Return whether Git may merge this history by keeping the lines of both sides. It's False outside a clone.

    A line only has what changed since an earlier one, its base. Lines of an older format have no `id` and don't name
    their base, so they can't be mixed with others. No commit that's still to be merged may have a file of that format.
    """
    if not any((folder / ".git").exists() for folder in path.resolve().parents):
        return False
    git = ("git", "-C", str(path.resolve().parent))
    tips = (run(*git, "rev-parse", "--verify", "--quiet", name) for name in _SHARED_BRANCHES)
    shared_commits = set(filter(None, tips))
    # `^COMMIT` leaves out what a shared branch has. Without such a branch, every commit counts as unmerged.
    exclusions = [[f"^{commit}"] for commit in shared_commits] or [[]]
    for exclusion in exclusions:
        unmerged = run(*git, "rev-list", "HEAD", "--branches", "--remotes", *exclusion, "--", path.name).split()
        oldest = unmerged[-_MOST_INSPECTED_COMMITS:]
        if oldest and run(*git, "grep", "--files-without-match", '"id":"', *oldest, "--", path.name):
            return False
    return True


def _is_latest(state: State, past: list[State]) -> bool:
    """Return whether a state is newer than all recorded ones, apart from those that are dated in the future.

    Those come from a wrong clock, and would otherwise block all recording until their date.
    """
    present = _find_present(state.at)
    return not any(state.at <= recorded.at <= present for recorded in past)


def read_example_history() -> History:
    """Return the history that comes with the example cluster."""
    return read_history(find_asset("example-history.jsonl", "examples/homelab/history.jsonl"))
