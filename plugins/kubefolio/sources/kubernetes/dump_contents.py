"""Collect what the files of a dump hold. Of each object, only its fact is kept."""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import PurePosixPath

import msgspec

from kubefolio.core.bounded_yaml import MAX_VALUES
from kubefolio.core.errors import SourceError
from kubefolio.facts.base import Untrusted
from kubefolio.facts.cluster import ServerVersion
from kubefolio.integrations import Kind
from kubefolio.sources.gitops.repository import Body, dotted, mapping, mappings, string
from kubefolio.sources.kubernetes.dump_files import DumpFile
from kubefolio.sources.kubernetes.dump_names import BUNDLE_CUSTOM_OBJECTS, BUNDLE_OBJECTS, KindIndex
from kubefolio.sources.kubernetes.dump_text import (
    Allowance,
    Batch,
    DumpTooLargeError,
    decode_item,
    list_batches,
    refuse,
)
from kubefolio.sources.kubernetes.objects import Listing

_TIMES = (
    "creationTimestamp",
    "time",
    "lastHeartbeatTime",
    "lastTransitionTime",
    "lastUpdateTime",
    "lastScheduleTime",
    "lastTimestamp",
    "reconciledAt",
    "renewTime",
    "startTime",
)
"""Fields with a time that had passed when the object was saved. A certificate's expiry, for one, hadn't."""


@dataclass
class Part:
    """What one file has of one kind."""

    path: PurePosixPath
    objects: dict[tuple[str, str], Listing] = field(default_factory=dict)
    """By namespace and name, since files may overlap."""
    is_list: bool = False
    """Whether the file is meant to list this kind, by its name or its type."""
    is_damaged: bool = False


@dataclass
class Contents:
    """What the files so far hold of the kinds that we read."""

    index: KindIndex
    allowance: Allowance
    now: datetime
    parts: defaultdict[str, list[Part]] = field(default_factory=lambda: defaultdict(list))
    """By field of the FactSet."""
    list_kinds: list[str] = field(default_factory=list)
    """The kind of each list that names one, also those that we don't read."""
    has_custom_objects: bool = False
    """Whether a support bundle has listed every custom kind, except those in `refused`."""
    refused: set[Kind | None] = field(default_factory=set)
    errors: dict[PurePosixPath, SourceError] = field(default_factory=dict)
    last_seen: datetime | None = None
    version: ServerVersion | None = None

    def add_file(self, file: DumpFile) -> None:
        """Add the objects of a file; if it's damaged, note which kinds that costs."""
        parts = defaultdict[Kind, Part](lambda: Part(file.path))
        text = bytearray()
        try:
            text = file.read(self.allowance)
            for batch in list_batches(str(file.path), text, self.allowance):
                self._add_batch(file.path, batch, parts)
        except DumpTooLargeError:
            raise
        except SourceError as error:
            self.errors[file.path] = SourceError(str(error), error.reason)  # without the frames, which hold the text
            for kind in (*parts, *self.index.of_damaged(file.path, text)):
                parts[kind] = Part(file.path, is_list=True, is_damaged=True)
        for kind, part in parts.items():
            self.parts[kind.field].append(part)
        self.has_custom_objects |= {BUNDLE_OBJECTS, BUNDLE_CUSTOM_OBJECTS} <= set(file.path.parts) and bool(parts)

    def _add_batch(self, path: PurePosixPath, batch: Batch, parts: defaultdict[Kind, Part]) -> None:
        listed = self.index.of_type(batch.api_version, batch.kind) if batch.kind else self.index.of_path(path)
        self.list_kinds.append(batch.kind)
        for item in batch.items:
            body = decode_item(str(path), item)
            self._note_surroundings(path, body)
            kind = listed
            if body.get("kind"):
                kind = self.index.of_type(string(body.get("apiVersion")) or batch.api_version, string(body["kind"]))
            if kind and string(dotted(body, "metadata.name")):
                self._add_object(body, kind, parts[kind])
        if listed and (listed in parts or not batch.items):
            parts[listed].is_list = True

    def _add_object(self, body: Body, kind: Kind, part: Part) -> None:
        name = string(body["metadata"]["name"])
        namespace = string(body["metadata"].get("namespace"))
        body["metadata"] |= {"name": name, "namespace": namespace}
        text = msgspec.json.encode(body)
        if len(text) > MAX_VALUES and text.count(b",") > MAX_VALUES:
            raise refuse(str(part.path), f"an object has more than {MAX_VALUES:,} values", "Leave its kind out")
        listing = Listing(kind)
        listing.add_object(text)
        self.allowance.spend(len(msgspec.msgpack.encode(listing.facts, enc_hook=str)) + len(name), "bytes of facts")
        part.objects[namespace, name] = listing

    def _note_surroundings(self, path: PurePosixPath, body: Body) -> None:
        """Note what a document says about the dump itself: the server's version, failed lists and the time."""
        server = mapping(body.get("info" if path.name == "cluster_version.json" else "serverVersion"))
        if version := string(server.get("gitVersion")):
            self.version = ServerVersion(Untrusted(version), Untrusted(string(server.get("platform"))))
        if path.name == f"{BUNDLE_CUSTOM_OBJECTS}-errors.json":
            self.refused.update(self.index.of_word(name.partition("/")[0]) for name in body)
        for moment in _list_times(body):
            if moment <= self.now:
                self.last_seen = max(moment, self.last_seen or moment)


def _list_times(body: Body) -> Iterator[datetime]:
    metadata = mapping(body.get("metadata"))
    status = mapping(body.get("status"))
    entries = (*mappings(metadata.get("managedFields")), *mappings(status.get("conditions")))
    for place in (body, metadata, mapping(body.get("spec")), status, *entries):
        for key in place.keys() & _TIMES:
            with suppress(ValueError, OverflowError):
                yield datetime.fromisoformat(string(place[key])).astimezone(UTC).replace(microsecond=0)
