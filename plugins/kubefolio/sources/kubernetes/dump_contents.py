"""Collect what the files of a dump hold. Of each object, only its fact is kept."""

from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import lru_cache
from pathlib import PurePosixPath
from typing import NamedTuple, Protocol, TypedDict

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.cluster import ServerVersion
from kubefolio.facts.values import Body, mapping, mappings, string
from kubefolio.integrations import Kind
from kubefolio.sources.kubernetes.dump_files import DumpFile
from kubefolio.sources.kubernetes.dump_limits import Allowance, DumpTooLargeError
from kubefolio.sources.kubernetes.dump_names import BUNDLE_CUSTOM_OBJECTS, BUNDLE_OBJECTS, KindIndex
from kubefolio.sources.kubernetes.dump_text import MAX_OBJECT_BYTES, Batch, decode_item, list_batches, refuse
from kubefolio.sources.kubernetes.objects import parse_objects
from kubefolio.support.bounded_yaml import MAX_VALUES
from kubefolio.support.errors import KubernetesError
from kubefolio.support.go_yaml import Plain

_WAITING_BYTES = 1_000_000
"""Objects are parsed in groups of this size, in which replicas share their work and their memory."""


class _Dated(TypedDict, total=False):
    """Fields with a time that had passed when the object was saved. A certificate's expiry, for one, hadn't."""

    creationTimestamp: Plain
    time: Plain
    lastHeartbeatTime: Plain
    lastTransitionTime: Plain
    lastUpdateTime: Plain
    lastScheduleTime: Plain
    lastTimestamp: Plain
    reconciledAt: Plain
    renewTime: Plain
    startTime: Plain
    startedAt: Plain
    finishedAt: Plain
    completionTime: Plain
    lastSuccessfulTime: Plain


class _Metadata(_Dated, total=False):
    name: Plain
    namespace: Plain
    managedFields: list[_Dated] | None


class _Container(TypedDict, total=False):
    state: dict[str, _Dated]
    lastState: dict[str, _Dated]


class _Status(_Dated, total=False):
    conditions: list[_Dated] | None
    containerStatuses: list[_Container] | None
    initContainerStatuses: list[_Container] | None


class _Outline(_Dated, total=False):
    """All that this module reads of an object. Skipping the rest is several times faster than decoding it."""

    apiVersion: Plain
    kind: Plain
    metadata: _Metadata
    spec: _Dated
    status: _Status
    info: Plain
    serverVersion: Plain


_OUTLINE = msgspec.json.Decoder(_Outline)
_TIMES = _Dated.__optional_keys__


@dataclass
class Part:
    """What one file has of one kind."""

    path: PurePosixPath
    objects: dict[tuple[str, str], object] = field(default_factory=dict)
    """Facts and SkippedObjects, by namespace and name, since files may overlap."""
    is_list: bool = False
    """Whether the file is meant to list this kind, by its name or its type."""
    is_damaged: bool = False


class _Follower(Protocol):
    """Sees each list, object and damaged file, also of kinds that we don't read."""

    def add_batch(self, path: PurePosixPath, batch: Batch) -> None: ...
    def add_item(self, path: PurePosixPath, batch: Batch, item: msgspec.Raw, outline: Body) -> None: ...
    def add_damaged(self, path: PurePosixPath, content: bytearray) -> None: ...


class _Unparsed(NamedTuple):
    part: Part
    key: tuple[str, str]
    text: bytes


@dataclass
class Contents:
    """What the files so far hold of the kinds that we read. Call `parse_waiting` after the last one."""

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
    errors: dict[PurePosixPath, KubernetesError] = field(default_factory=dict)
    last_seen: datetime | None = None
    version: ServerVersion | None = None
    _waiting: defaultdict[Kind, list[_Unparsed]] = field(default_factory=lambda: defaultdict(list))
    _waiting_bytes: int = 0
    named: _Follower | None = None
    """Collects the kinds that the owner names, if there are any."""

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
        except KubernetesError as error:
            # A new error lacks the frames, which hold the text.
            self.errors[file.path] = KubernetesError(error.problem, error.reason)
            for kind in (*parts, *self.index.of_damaged(file.path, text)):
                parts[kind] = Part(file.path, is_list=True, is_damaged=True)
            if self.named:
                self.named.add_damaged(file.path, text)
        for kind, part in parts.items():
            self.parts[kind.field].append(part)
        self.has_custom_objects |= {BUNDLE_OBJECTS, BUNDLE_CUSTOM_OBJECTS} <= set(file.path.parts) and bool(parts)

    def parse_waiting(self) -> None:
        """Put the facts of the latest objects into their parts."""
        parsed = {}
        for kind, waiting in self._waiting.items():
            parsed[kind.field] = parse_objects(kind, [unparsed.text for unparsed in waiting])
            for unparsed, fact in zip(waiting, parsed[kind.field], strict=True):
                unparsed.part.objects[unparsed.key] = fact
        self.allowance.spend_on_facts(parsed)
        self._waiting.clear()
        self._waiting_bytes = 0

    def _add_batch(self, path: PurePosixPath, batch: Batch, parts: defaultdict[Kind, Part]) -> None:
        listed = self.index.of_type(batch.api_version, batch.kind) if batch.kind else self.index.of_path(path)
        self.list_kinds.append(batch.kind)
        if self.named:
            self.named.add_batch(path, batch)
        for item in batch.items:
            if path.name == f"{BUNDLE_CUSTOM_OBJECTS}-errors.json":
                self.refused.update(self.index.of_word(name.partition("/")[0]) for name in decode_item(str(path), item))
            outline = _decode_outline(str(path), item)
            self._note_surroundings(path, outline)
            if self.named:
                self.named.add_item(path, batch, item, outline)
            kind = listed
            if outline.get("kind"):
                api_version = string(outline.get("apiVersion")) or batch.api_version
                kind = self.index.of_type(api_version, string(outline["kind"]))
            metadata = mapping(outline.get("metadata"))
            if kind and string(metadata.get("name")):
                self._add_object(item, metadata, kind, parts[kind])
        if listed and (listed in parts or not batch.items):
            parts[listed].is_list = True

    def _add_object(self, item: msgspec.Raw, metadata: Body, kind: Kind, part: Part) -> None:
        name = string(metadata["name"])
        namespace = string(metadata.get("namespace"))
        text = bytes(item)
        if len(text) > MAX_VALUES and text.count(b",") > MAX_VALUES:
            raise refuse(str(part.path), f"an object has more than {MAX_VALUES:,} values", "Leave its kind out")
        has_text_names = name == metadata["name"] and namespace == metadata.get("namespace", "")
        if b"\\" in text or not has_text_names:  # write it as an API server would: some fields are searched as JSON
            body = decode_item(str(part.path), item)
            body["metadata"] |= {"name": name, "namespace": namespace}
            text = msgspec.json.encode(body)
        self.allowance.spend_on_object(kind.field, text)
        self._waiting[kind].append(_Unparsed(part, (namespace, name), text))
        self._waiting_bytes += len(text)
        if self._waiting_bytes > _WAITING_BYTES:
            self.parse_waiting()

    def _note_surroundings(self, path: PurePosixPath, outline: Body) -> None:
        """Note what a document says about the dump itself: the server's version and the time."""
        server = mapping(outline.get("info" if path.name == "cluster_version.json" else "serverVersion"))
        if version := string(server.get("gitVersion")):
            self.version = ServerVersion(Untrusted(version), Untrusted(string(server.get("platform"))))
        for moment in map(_parse_time, _list_times(outline)):
            if moment and moment <= self.now:
                self.last_seen = max(moment, self.last_seen or moment)


def _decode_outline(name: str, item: msgspec.Raw) -> Body:
    """Return the keys of `_Outline`; all keys, if an object has another form."""
    if len(item) <= MAX_OBJECT_BYTES:
        with suppress(msgspec.DecodeError, RecursionError):
            return dict(_OUTLINE.decode(item))
    return decode_item(name, item)


def _list_times(outline: Body) -> set[str]:
    metadata = mapping(outline.get("metadata"))
    status = mapping(outline.get("status"))
    entries = (*mappings(metadata.get("managedFields")), *mappings(status.get("conditions")))
    places = [outline, metadata, mapping(outline.get("spec")), status, *entries]
    for container in (*mappings(status.get("containerStatuses")), *mappings(status.get("initContainerStatuses"))):
        for key in ("state", "lastState"):
            places += map(mapping, mapping(container.get(key)).values())
    return {string(place[key]) for place in places for key in _TIMES.intersection(place)}


@lru_cache(maxsize=256)
def _parse_time(text: str) -> datetime | None:
    with suppress(ValueError, OverflowError):
        return datetime.fromisoformat(text).astimezone(UTC).replace(microsecond=0)
    return None
