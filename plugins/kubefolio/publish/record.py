"""What a build leaves with its site: for the metrics, and for the next build to compare with."""

from __future__ import annotations

from pathlib import Path

import msgspec

from kubefolio.support.files import read_if_there, write_whole

RECORD = ".kubefolio-build.json"


class BuildRecord(msgspec.Struct, frozen=True):
    """What a site was built from, and what was wrong. It has nothing that the site's pages don't say."""

    readable: dict[str, tuple[str, ...]] = {}
    """The kinds of facts that could be read, by cluster."""
    claims_failed: int = 0
    sources_failed: int = 0
    """Sources that failed as a whole or in part, in all clusters."""
    problems: int = 0
    """All that would have stopped a strict build, and a history that isn't recorded."""
    warnings: int = 0
    """All that the build warned of, problems included."""
    is_public: bool = False
    """Whether the site is the public edition."""
    hidden: tuple[str, ...] = ()
    """The site's own files whose paths begin with a dot, or folders with only such. The next build keeps all others."""
    is_site_starting: bool = False
    """Whether the build saw the site's own pods starting, so that another should follow soon."""
    cluster_ids: dict[str, str] = {}
    """What identifies each cluster, by its name, so that the next build notices if it reads another one."""


def read_record(folder: Path) -> BuildRecord:
    """Return the record in a folder; an empty one if there's none."""
    return parse_record(read_if_there(folder / RECORD) or b"")


def parse_record(data: bytes) -> BuildRecord:
    """Return the record in a file's bytes; an empty one if they have none."""
    try:
        return msgspec.json.decode(data, type=BuildRecord)
    except msgspec.MsgspecError:
        return BuildRecord()


def write_record(record: BuildRecord, folder: Path) -> None:
    """Write the record of a build into a folder."""
    write_whole(folder / RECORD, msgspec.json.encode(record), mode=0o644)
