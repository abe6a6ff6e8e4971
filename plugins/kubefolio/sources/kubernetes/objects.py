"""Decode the pages of a list. An object that doesn't fit its schema is mended, or else skipped and named."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Self

import msgspec

from kubefolio.facts.base import SkippedObject, Untrusted
from kubefolio.facts.links import LINK_PREFIXES, find_links
from kubefolio.integrations import Kind
from kubefolio.integrations.kubernetes.own_pods import add_pod_details, is_own_pod
from kubefolio.sources.http import UNREADABLE
from kubefolio.sources.kubernetes.mending import mend

_MAX_EMPTY_BYTES = 500
_LINK_DOMAINS = tuple(prefix.removesuffix("/").encode() for prefix in LINK_PREFIXES)
FIELD_IN_ERROR = re.compile(r" - at `\$\.([\w.\[\]/-]+)`$")
"""Where msgspec found a mistake. The rest of its message may quote the value."""


class ListMetaWire(msgspec.Struct):
    """The metadata of a page."""

    continue_: str = msgspec.field(name="continue", default="")


class _Page[T](msgspec.Struct):
    items: list[T] | None
    metadata: ListMetaWire = msgspec.field(default_factory=ListMetaWire)


class _Metadata(msgspec.Struct):
    name: str
    namespace: str = ""


class _NamedObject(msgspec.Struct):
    metadata: _Metadata


class _Annotations(msgspec.Struct):
    annotations: dict[str, msgspec.Raw] | None = None


class _AnnotatedObject(msgspec.Struct):
    metadata: _Annotations = msgspec.field(default_factory=_Annotations)


class Mended(NamedTuple):
    """The fact of an object, and the paths of the invalid fields that it was read without."""

    fact: object
    ignored_fields: tuple[str, ...]


def _may_have_links(kind: Kind, text: bytes) -> bool:
    return "links" in kind.fact.__struct_fields__ and any(domain in text for domain in _LINK_DOMAINS)


def _add_links(kind: Kind, fact: msgspec.Struct, item: bytes | msgspec.Raw) -> msgspec.Struct:
    """Return a fact with the links of its object. The values of other annotations aren't decoded."""
    if not _may_have_links(kind, bytes(item)):
        return fact
    annotations = msgspec.json.decode(item, type=_AnnotatedObject).metadata.annotations or {}
    wanted = {key: msgspec.json.decode(value) for key, value in annotations.items() if key.startswith(LINK_PREFIXES)}
    return msgspec.structs.replace(fact, links=find_links(wanted))


def _complete(kind: Kind, fact: msgspec.Struct, item: bytes | msgspec.Raw) -> msgspec.Struct:
    """Return a fact with the fields that take a second look at its object."""
    return add_pod_details(_add_links(kind, fact, item), item)


def _is_empty(body: bytes) -> bool:
    if len(body) > _MAX_EMPTY_BYTES:
        return False
    page = msgspec.json.decode(body, type=_Page[msgspec.Raw])
    return not page.items and not page.metadata.continue_


@dataclass
class ListedObjects:
    """The objects of a kind, from the pages so far."""

    kind: Kind
    facts: list[Any] = field(default_factory=list)
    skipped: list[SkippedObject] = field(default_factory=list)
    ignored_fields: set[str] = field(default_factory=set)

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
            facts = shape.parse_all(page.items or ())
            if _may_have_links(self.kind, body) or any(map(is_own_pod, facts)):
                items = msgspec.json.decode(body, type=_Page[msgspec.Raw]).items or ()
                facts = [_complete(self.kind, fact, item) for fact, item in zip(facts, items, strict=True)]
            self.facts += facts
        except UNREADABLE:
            page = msgspec.json.decode(body, type=_Page[msgspec.Raw])
            for item in page.items or ():
                self.add_object(item)
        return page.metadata.continue_

    def add_listing(self, other: Self) -> None:
        """Add the objects of another namespace."""
        self.facts += other.facts
        self.skipped += other.skipped
        self.ignored_fields |= other.ignored_fields

    def add_object(self, item: bytes | msgspec.Raw) -> None:
        """Add one object that has a name."""
        self.add_parsed(_parse_object(self.kind, item))

    def add_parsed(self, parsed: object) -> None:
        """Add a result of `parse_objects`."""
        if isinstance(parsed, SkippedObject):
            self.skipped.append(parsed)
        elif isinstance(parsed, Mended):
            self.facts.append(parsed.fact)
            self.ignored_fields.update(parsed.ignored_fields)
        else:
            self.facts.append(parsed)


def parse_objects(kind: Kind, items: Sequence[bytes]) -> list[object]:
    """Return the fact of each object, a Mended or a SkippedObject. All have a name."""
    try:
        facts = kind.shape.parse_all([msgspec.json.decode(item, type=kind.shape.wire) for item in items])
        return [_complete(kind, fact, item) for fact, item in zip(facts, items, strict=True)]
    except UNREADABLE:
        return [_parse_object(kind, item) for item in items]


def _parse_object(kind: Kind, item: bytes | msgspec.Raw) -> object:
    try:
        text, ignored_fields = mend(item, kind.shape.wire)
        fact = kind.shape.parse(msgspec.json.decode(text, type=kind.shape.wire))
        fact = _complete(kind, fact, text)
        return Mended(fact, ignored_fields) if ignored_fields else fact
    except UNREADABLE as error:
        metadata = msgspec.json.decode(item, type=_NamedObject).metadata
        place = FIELD_IN_ERROR.search(str(error))
        path = place[1] if place else ""
        return SkippedObject(Untrusted(metadata.namespace), Untrusted(metadata.name), path)
