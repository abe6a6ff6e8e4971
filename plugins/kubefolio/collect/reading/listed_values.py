"""A site's `private_values`: from its options, their file, or an encrypted snapshot, so the file needn't be in Git."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sized
from contextlib import suppress
from itertools import chain
from pathlib import Path

from kubefolio.collect.options import PrivacyOptions
from kubefolio.collect.reading.collected import list_encrypted, read_branch
from kubefolio.collect.reading.snapshots import parse_private_values
from kubefolio.config.private_values import NO_FILE, list_missing_values, read_private_values
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import SettingsError, SnapshotError, SourceError
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.programs import run


def find_private_values(
    settings: PrivacyOptions, report: ReportProblems = ignore, earlier: tuple[str, ...] | None = None
) -> tuple[str, ...]:
    """Return the words that the owner has listed. A word that only the site's snapshot has counts too.

    `earlier` are the words of a snapshot outside the site, such as a collector's last one. They count last.

    Raises:
        SettingsError: neither the file nor a snapshot has them.
    """
    option = settings.private_values
    if not isinstance(option, str):
        return option
    if has_values_file(settings):
        only_saved = list_only_saved(settings)
        if only_saved:
            text = f"{describe_only_saved(settings, only_saved)}, and those stay private. To see or remove them: "
            report([Problem(Severity.ADVICE, f"{text}kubefolio snapshot")])
        return (*read_private_values(option, report), *only_saved)

    obstacles: list[str] = []
    carried = _find_carried(settings, obstacles)
    if carried is not None:
        return carried
    if earlier is not None:
        return earlier
    if option == NO_FILE:
        return ()
    advice = (
        "Correct the path. Or where that file is, save its words in snapshot.age, and commit that: kubefolio snapshot\n"
        "If the site has a plain snapshot: kubefolio init --encrypt"
    )
    problem = f"private_values: {option}: can't be read, and no snapshot gives its words"
    if obstacles:
        advice = f"{obstacles[0]}\nIf that key is lost, so are the words. Write the file again"
    raise SettingsError(f"{problem}.\n{advice}")


def has_values_file(settings: PrivacyOptions) -> bool:
    """Return whether `private_values` names a file that's on this computer."""
    option = settings.private_values
    return isinstance(option, str) and option != NO_FILE and os.path.exists(option)  # noqa: PTH110  # never raises


def list_only_saved(settings: PrivacyOptions) -> list[str]:
    """Return the words that the site's snapshot has and the file here lacks. Another computer may have added them."""
    if not has_values_file(settings):
        return []
    file = Path(str(settings.private_values))
    if run("git", "-C", str(file.parent), "ls-files", "--", file.name):  # every clone has the same file
        return []
    return list_missing_values(_find_carried(settings, []) or (), among=read_private_values(str(file)))


def describe_only_saved(settings: PrivacyOptions, words: Sized) -> str:
    """Return how many words the file lacks, without naming one."""
    file = Path(str(settings.private_values))
    return f"private_values: {file.name} lacks {len(words)} of the words in the encrypted snapshot"


def are_values_saved(settings: PrivacyOptions) -> bool:
    """Return whether a build without the file of `private_values` would know all of its words."""
    carried = _find_carried(settings, [])
    return carried is not None and not list_missing_values(find_private_values(settings), among=carried)


def _find_carried(settings: PrivacyOptions, obstacles: list[str]) -> tuple[str, ...] | None:
    """Return the words of all the site's snapshots, since each cluster's is saved at its own time.

    None means that no snapshot has a list. `obstacles` gets why one couldn't be opened.
    """
    found = (_find_in_versions(file, settings, obstacles) for file in list_encrypted(settings))
    lists = [words for words in found if words is not None]
    return tuple(dict.fromkeys(chain.from_iterable(lists))) if lists else None


def _find_in_versions(file: Path, settings: PrivacyOptions, obstacles: list[str]) -> tuple[str, ...] | None:
    """Return the words of the first version of a snapshot that has a list."""
    for name, data in _read_versions(file):
        try:
            carried = parse_private_values(data, name, settings.aliases)
        except SnapshotError as error:
            obstacles.append(str(error))
            continue
        if carried is not None:
            return carried
    return None


def _read_versions(file: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the bytes of each version of an encrypted snapshot, the owner's before the collector's.

    A collector only copies the owner's words, so its own are never newer, even if its data is.
    """
    with suppress(OSError):
        yield str(file), file.read_bytes()
    with suppress(SourceError):  # a pipeline may have put a collector's file in place of the committed one
        yield f"HEAD:{file.name}", _read_committed(file)
    branch, collected = read_branch(file)
    if collected:
        yield f"{branch}:{file.name}", collected


def _read_committed(file: Path) -> bytes:
    return git.run(file.absolute().parent, ["cat-file", "blob", f"HEAD:./{file.name}"], timeout_s=30)
