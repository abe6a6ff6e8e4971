"""Take over what 1.6.0 and 1.7.0 kept in the cache: each cluster's last data, and which pages were private."""

import os
import zlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path

from kubefolio.support.files import read_if_there

LineSums = Mapping[str, Sequence[int]]
"""All that 1.7.0 kept of docs/: the sorted checksums of a private page's lines, by its path. Other files have none."""


def find_private_pages(sums_by_path: LineSums, pages: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Return the path that each once private page had, by its present one. `pages` has today's paths and texts."""
    path_by_sums = {tuple(sums): path for path, sums in sums_by_path.items() if sums}
    origins = {path: path for path, sums in sums_by_path.items() if sums}
    for path, text in pages:
        if origin := path_by_sums.get(_sum_lines(text)):
            origins[path] = origin
    return origins


def _sum_lines(text: str) -> tuple[int, ...]:
    """Return the checksums by which 1.7.0 knew a page: those of its lines with a word, without their indentation."""
    worded_lines = {line.strip() for line in text.splitlines() if any(map(str.isalnum, line))}
    return tuple(sorted({zlib.crc32(line.encode()) for line in worded_lines}))


def move_last_data(
    cluster_name: str,
    sources_folder: Path,
    index_folder: Path,
    unnamed_files: Iterable[Path],
    locate: Callable[[Path, str], Path | None],
) -> None:
    """Move a cluster's last data from the folders of 1.6.0 and 1.7.0 to today's files.

    1.7.0 had a folder for each set of sources, named by their hash: `sources_folder` is that of the configured ones,
    and an index in `index_folder` lists its files in the others. `unnamed_files` don't say which sources they're from.
    `locate` takes a file and that hash, and returns its new path; None if the file is missing or damaged.
    """
    index = index_folder / f"{cluster_name}.paths"
    files = [sources_folder / f"{cluster_name}.json"]
    files += [Path(os.fsdecode(line)) for line in (read_if_there(index) or b"").splitlines()]
    sources_keys = {file: file.parent.name for file in files}
    sources_keys |= dict.fromkeys(unnamed_files, sources_folder.name)

    for old_file, sources_key in sources_keys.items():
        new_file = locate(old_file, sources_key)
        if new_file is None:
            continue
        if not new_file.exists() or new_file.stat().st_mtime <= old_file.stat().st_mtime:  # the newer data wins
            old_file.replace(new_file)
        old_file.unlink(missing_ok=True)
    index.unlink(missing_ok=True)


def list_unnamed_files(
    cluster_name: str, sources_folder: Path, output_folder: Path | None, *, has_from_option: bool
) -> list[Path]:
    """Return the paths at which 1.6.0 may have saved a cluster's last data.

    A build of 1.6.0 had a folder for the site's output folder, whichever cluster it read. That's `output_folder`, or
    None if its file may be another cluster's.
    """
    folders = [sources_folder, output_folder] if output_folder else [sources_folder]
    names = [f"{cluster_name}.json"]
    if has_from_option:  # it didn't name the file after a cluster that --from had chosen
        names.append("cluster.json")
    return [folder / name for folder in folders for name in names]
