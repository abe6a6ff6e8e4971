"""Recognise a dump, and open its files."""

import gzip
import os
import re
import tarfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from io import BytesIO, FileIO
from itertools import islice
from pathlib import Path, PurePosixPath
from typing import IO, NamedTuple, Self

from kubefolio.sources.kubernetes.dump_limits import Allowance, DumpTooLargeError
from kubefolio.sources.kubernetes.dump_names import BUNDLE_OBJECTS
from kubefolio.sources.kubernetes.dump_text import NOT_UTF8, decode_item, list_batches, read_text, refuse
from kubefolio.support.errors import KubernetesError
from kubefolio.support.go_yaml import Plain, decode

SUFFIXES = (".yaml", ".yml", ".json")
SAMPLED_FILES = 50
SAMPLED_BYTES = 200_000
API_VERSION = re.compile(r'\bapiVersion"?:')
FROM_SERVER = re.compile(r"""\bresourceVersion"?: *["'\d]""")
MAY_BE_FROM_SERVER = re.compile(r'\b(uid|status)"?:')
_VALUE_FROM_SERVER = re.compile(r"""\b(uid|phase|lastTransitionTime)"?: *["'\w]""")
_EMPTY_LIST = re.compile(r'\bitems"?: *\[\s*\]')
_MAX_SAMPLING_WORK = 1_000_000
BUILD_FILES = ("kustomization.yaml", "kustomization.yml", "Chart.yaml")
_MAX_ATTRIBUTES = 32
_MAX_HEADER_BYTES = 4096
_SKIPPING_IS_FASTER = 5
"""Logs in an archive are only unpacked, which is so many times faster than reading objects."""


def is_dump(path: Path) -> bool:
    """Return whether a path has objects saved from a cluster, as by `kubectl get`, rather than a GitOps repository.

    A folder with `.git` is a repository, unless it's a support bundle.
    """
    if not path.is_dir():  # a single file is no repository, so any Kubernetes object will do
        return _is_archive(path) or bool(API_VERSION.search(_read_beginning(path)))
    is_support_bundle = any((path / BUNDLE_OBJECTS / name).is_file() for name in ("nodes.json", "namespaces.json"))
    if is_support_bundle:
        return True
    if (path / ".git").exists():
        return False
    return _is_mostly_from_server(path)


def _is_mostly_from_server(folder: Path) -> bool:
    """Return whether an API server wrote most of the manifests among the first files of a folder."""
    beginnings = {file: _read_beginning(file) for file in islice(list_files(folder), SAMPLED_FILES)}
    manifests = [file for file, text in beginnings.items() if _tells_its_origin(text)]
    half = len(manifests) / 2
    versioned = [file for file in manifests if FROM_SERVER.search(beginnings[file])]
    if len(versioned) > half:
        return True
    # Without `resourceVersion`, a `uid` or a `status` may still show a dump, but not beside a kustomization or chart.
    if any(file.name in BUILD_FILES for file in beginnings):
        return False
    candidates = [file for file in manifests if file not in versioned and MAY_BE_FROM_SERVER.search(beginnings[file])]
    if len(versioned) + len(candidates) < half:  # spares a repository the parsing
        return False
    allowance = Allowance(_MAX_SAMPLING_WORK)
    live = versioned + [file for file in candidates if _are_live(_try_reading(file, allowance))]
    if len(live) == half:  # in a tie, a Node that an API server wrote makes it a dump
        return any(_has_live_node(_try_reading(file, allowance)) for file in live)
    return len(live) > half


def _tells_its_origin(text: str) -> bool:
    """Return whether a file is a manifest, other than an empty list without a sign of a server.

    A dump with a file for each kind has more empty lists than others.
    """
    if _EMPTY_LIST.search(text) and "name" not in text:
        return bool(FROM_SERVER.search(text))
    return bool(API_VERSION.search(text))


class _Sample(NamedTuple):
    is_node: bool
    is_live: bool


def _try_reading(file: Path, allowance: Allowance) -> list[_Sample]:
    """Return a sample for each object; for a file beyond the allowance, one for its beginning."""
    try:
        return [_Sample(body.get("kind") == "Node", _is_live(body)) for body in read_objects(file, allowance)]
    except DumpTooLargeError:
        return [_Sample(is_node=False, is_live=bool(_VALUE_FROM_SERVER.search(_read_beginning(file))))]
    except KubernetesError:
        return []


def _are_live(objects: list[_Sample]) -> bool:
    """Return whether a server wrote a Node among these objects, or most of them."""
    return _has_live_node(objects) or sum(sample.is_live for sample in objects) > len(objects) / 2


def _has_live_node(objects: list[_Sample]) -> bool:
    return any(sample.is_node and sample.is_live for sample in objects)


def _is_live(body: dict[str, Plain]) -> bool:
    metadata = body.get("metadata")
    if isinstance(metadata, dict) and metadata.get("uid"):
        return True
    if body.get("kind") == "CustomResourceDefinition":  # some are published with their stored versions
        return False
    return _is_filled(body.get("status"))


def _is_filled(value: Plain) -> bool:
    """Return whether a status has more than the empty values that generators leave in manifests."""
    if isinstance(value, dict):
        return any(map(_is_filled, value.values()))
    return bool(value)


def _read_beginning(file: Path) -> str:
    if not file.is_file():
        return ""
    try:
        with file.open("rb") as stream:
            return decode(stream.read(SAMPLED_BYTES))
    except OSError:
        return ""


def list_files(path: Path) -> Iterator[Path]:
    """Yield a file itself, or the YAML and JSON files below a folder, except hidden ones."""
    if not path.is_dir():
        yield path
        return
    for folder, folders, names in os.walk(path):
        folders[:] = sorted(name for name in folders if not name.startswith("."))
        yield from (Path(folder, name) for name in sorted(names) if name.endswith(SUFFIXES) and name[0] != ".")


def read_objects(file: Path, allowance: Allowance | None = None) -> Iterator[dict[str, Plain]]:
    """Yield a file's documents, and in place of a list its items. A KubernetesError never quotes the file."""
    allowance = allowance or Allowance()
    text = DumpFile(PurePosixPath(file.name), partial(FileIO, file)).read(allowance)
    for batch in list_batches(file.name, text, allowance):
        shared = {"apiVersion": batch.api_version, "kind": batch.kind} if batch.kind else {}
        yield from (shared | body for item in batch.items if (body := decode_item(file.name, item)))


class DumpFile(NamedTuple):
    """A file in a folder or an archive."""

    path: PurePosixPath
    open: Callable[[], IO[bytes] | None]

    def read(self, allowance: Allowance) -> bytearray:
        """Return its text, or raise KubernetesError."""
        try:
            with self.open() or BytesIO() as stream:
                return read_text(stream, allowance)
        except OSError as error:
            raise refuse(str(self.path), str(error.strerror), "Correct the path") from None
        except UnicodeDecodeError:  # UTF-16 that's cut off
            raise refuse(str(self.path), *NOT_UTF8) from None


@contextmanager
def open_dump(path: Path, allowance: Allowance) -> Iterator[Iterator[DumpFile]]:
    """Give the files of a dump; read each before taking the next. An archive is never unpacked onto the disk."""
    if not _is_archive(path):
        yield _list_on_disk(path, allowance)
        return
    try:
        with gzip.open(path) as unpacked, tarfile.open(fileobj=unpacked, mode="r:", tarinfo=_Member) as archive:
            yield _list_in_archive(archive, allowance)
    except tarfile.TarError, OSError, EOFError, zlib.error, RecursionError:
        raise refuse(path.name, "the archive is damaged", "Copy it again") from None


def _is_archive(path: Path) -> bool:
    return path.name.endswith((".tar.gz", ".tgz")) and path.is_file()


def _list_on_disk(path: Path, allowance: Allowance) -> Iterator[DumpFile]:
    base = path if path.is_dir() and path.name != BUNDLE_OBJECTS else path.parent
    for file in list_files(path):
        allowance.spend(1, "files")
        yield DumpFile(PurePosixPath(file.relative_to(base).as_posix()), partial(FileIO, file))


class _Member(tarfile.TarInfo):
    """Refuses huge names and attributes, which tarfile would read into memory."""

    @classmethod
    def frombuf(cls, buf: bytes | bytearray, encoding: str, errors: str) -> Self:
        member = super().frombuf(buf, encoding, errors)
        if not member.isfile() and member.size > _MAX_HEADER_BYTES:
            raise tarfile.ReadError
        return member


def _list_in_archive(archive: tarfile.TarFile, allowance: Allowance) -> Iterator[DumpFile]:
    for member in archive:
        if len(member.pax_headers) > _MAX_ATTRIBUTES:  # tarfile copies global ones into every member
            raise tarfile.ReadError
        header_bytes = member.offset_data - member.offset
        allowance.spend(1 + header_bytes // 2048, "files")  # a long header costs as much as several files
        path = PurePosixPath(member.name)
        if member.isfile() and path.suffix in SUFFIXES and not path.name.startswith("."):
            yield DumpFile(path, partial(archive.extractfile, member))
        else:
            allowance.spend(member.size // _SKIPPING_IS_FASTER, "bytes")
