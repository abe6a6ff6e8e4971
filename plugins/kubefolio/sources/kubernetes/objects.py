"""Decode the pages of a list. An object that doesn't fit its schema is skipped and named."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

import msgspec

from kubefolio.facts.base import SkippedObject, Untrusted
from kubefolio.integrations import Kind
from kubefolio.sources.http import UNREADABLE

T = TypeVar("T")

_MAX_EMPTY_BYTES = 500
FIELD_IN_ERROR = re.compile(r" - at `\$\.([\w.\[\]/-]+)`$")
"""Where msgspec found a mistake. The rest of its message may quote the value."""


class ListMetaWire(msgspec.Struct):
    """The metadata of a page."""

    continue_: str = msgspec.field(name="continue", default="")


class _Page(msgspec.Struct, Generic[T]):
    items: list[T] | None
    metadata: ListMetaWire = msgspec.field(default_factory=ListMetaWire)


class _Metadata(msgspec.Struct):
    name: str
    namespace: str = ""


class _NamedObject(msgspec.Struct):
    metadata: _Metadata


def _is_empty(body: bytes) -> bool:
    if len(body) > _MAX_EMPTY_BYTES:
        return False
    page = msgspec.json.decode(body, type=_Page[msgspec.Raw])
    return not page.items and not page.metadata.continue_


@dataclass
class Listing:
    """The objects of a kind, from the pages so far."""

    kind: Kind
    facts: list[Any] = field(default_factory=list)
    skipped: list[SkippedObject] = field(default_factory=list)

    @property
    def count(self) -> int:
        """Return how many objects the server sent."""
        return len(self.facts) + len(self.skipped)

    def add_page(self, body: bytes) -> str:
        """Add the objects of a page, and return the token of the next one; raise if it's no list of objects."""
        if _is_empty(body):  # most kinds are, and making their parser takes longer than the request
            return ""
        shape = self.kind.shape
        try:
            page = msgspec.json.decode(body, type=_Page[shape.wire])  # type: ignore[name-defined]
            self.facts += shape.parse_all(page.items or ())
        except UNREADABLE:
            page = msgspec.json.decode(body, type=_Page[msgspec.Raw])
            for item in page.items or ():
                self.add_object(item)
        return page.metadata.continue_

    def add_object(self, item: bytes | msgspec.Raw) -> None:
        """Add one object that has a name."""
        self.add_parsed(_parse_object(self.kind, item))

    def add_parsed(self, parsed: object) -> None:
        """Add a result of `parse_objects`."""
        if isinstance(parsed, SkippedObject):
            self.skipped.append(parsed)
        else:
            self.facts.append(parsed)


def parse_objects(kind: Kind, items: Sequence[bytes]) -> list[object]:
    """Return the fact of each object, or a SkippedObject. All have a name."""
    try:
        return kind.shape.parse_all([msgspec.json.decode(item, type=kind.shape.wire) for item in items])
    except UNREADABLE:
        return [_parse_object(kind, item) for item in items]


def _parse_object(kind: Kind, item: bytes | msgspec.Raw) -> object:
    try:
        return kind.shape.parse(msgspec.json.decode(item, type=kind.shape.wire))
    except UNREADABLE as error:
        metadata = msgspec.json.decode(item, type=_NamedObject).metadata
        place = FIELD_IN_ERROR.search(str(error))
        path = place[1] if place else ""
        return SkippedObject(Untrusted(metadata.namespace), Untrusted(metadata.name), path)
