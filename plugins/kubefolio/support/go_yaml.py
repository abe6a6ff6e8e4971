"""YAML as Kubernetes' tools read it, within the limits of `bounded_yaml`. That module reads it as MkDocs does."""

import json
import re
from dataclasses import replace
from typing import Any, Literal

from yaml import events

from kubefolio.support.bounded_yaml import MAX_VALUES, Size
from kubefolio.support.text import to_text

Plain = Any
"""A JSON value."""
CONTROL = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\ufffe\uffff]")
ScalarEvent = events.ScalarEvent
AliasEvent = events.AliasEvent
STARTS = (events.MappingStartEvent, events.SequenceStartEvent)
ENDS = (events.MappingEndEvent, events.SequenceEndEvent)
INTEGER = re.compile(r"[-+]?(0|[1-9][0-9]{0,17})\Z")
BOOLEANS = {
    word: value
    for value, words in ((True, ("true", "yes", "on")), (False, ("false", "no", "off")))
    for lower in words
    for word in (lower, lower.capitalize(), lower.upper())
}
NULLS = frozenset({"", "~", "null", "Null", "NULL"})
TYPES = ("tag:yaml.org,2002:int", "tag:yaml.org,2002:bool", "tag:yaml.org,2002:null")


class YamlError(Exception):
    """A YAML error; its message never quotes the document."""

    def __init__(self, message: str, line: int = 0, kind: Literal["broken", "limit", "template"] = "broken") -> None:
        super().__init__(message)
        self.line = line
        self.kind = kind


class Builder:
    """Builds values from libyaml's events."""

    def __init__(self, parser: Plain) -> None:
        self.parser = parser
        self.size = Size(values=0)
        """Of all that was built so far."""
        self.anchors: dict[str, tuple[Plain, Size]] = {}
        """Values and their sizes; a repeated anchor replaces the first one."""

    def build(self, event: Plain, depth: int = 0) -> Plain:
        """Return the value that begins with this event, inside so many collections."""
        if type(event) is AliasEvent:
            return self._expand(event, depth)
        if not event.anchor:
            return self._build_value(event, depth)
        size = self.size
        before = replace(size)
        size.depth = depth
        value = self._build_value(event, depth)
        own = Size(size.values - before.values, size.characters - before.characters, size.depth - depth)
        self.anchors[event.anchor] = (value, own)
        size.depth = max(size.depth, before.depth)
        return value

    def _build_value(self, event: Plain, depth: int) -> Plain:
        size = self.size
        size.values += 1
        if type(event) is ScalarEvent:
            size.characters += len(event.value)
            if size.values > MAX_VALUES:
                self._check_size()
            is_plain = event.implicit[0] if event.tag in (None, "!") else event.tag in TYPES
            return resolve(event.value) if is_plain else event.value
        size.depth = max(size.depth, depth + 1)
        self._check_size()
        items = []
        while type(inner := self.parser.get_event()) not in ENDS:
            items.append(self.build(inner, depth + 1))
        return mapping(items) if type(event) is events.MappingStartEvent else items

    def _expand(self, alias: Plain, depth: int) -> Plain:
        if alias.anchor not in self.anchors:
            raise YamlError("alias without an anchor before it", alias.start_mark.line)
        value, size = self.anchors[alias.anchor]
        self.size.values += size.values
        self.size.characters += size.characters
        self.size.depth = max(self.size.depth, depth + size.depth)
        self._check_size()
        return value

    def _check_size(self) -> None:
        if excess := self.size.describe_excess():
            raise YamlError(excess, kind="limit")


def resolve(text: str) -> Plain:
    if text in BOOLEANS:
        return BOOLEANS[text]
    if text in NULLS:
        return None
    return int(text) if len(text) < 20 and INTEGER.match(text) else text  # noqa: PLR2004 - longer ones are no int64


def mapping(items: list[Plain]) -> dict[str, Plain]:
    """Build a mapping from alternating keys and values; merge keys (`<<`) never override others."""
    result: dict[str, Plain] = {}
    merged: list[Plain] = []
    for key, value in zip(items[::2], items[1::2], strict=True):
        if isinstance(key, dict | list):
            raise YamlError("a mapping is used as a key, as in an unquoted {{ … }}", kind="template")
        if key == "<<" and isinstance(value, dict | list):
            merged.extend(value if isinstance(value, list) else [value])
        else:
            result[json.dumps(key) if key is None or isinstance(key, bool) else str(key)] = value
    inherited: dict[str, Plain] = {}
    for source in reversed(merged):
        if isinstance(source, dict):
            inherited |= source
    return inherited | result if inherited else result


def decode(data: bytes) -> str:
    """Decode a YAML file as Go does: UTF-8, or UTF-16 with a byte order mark. Line ends become those of Unix.

    Invalid bytes become U+FFFD and control characters a space, so that they only damage one value.
    """
    text = to_text(data, "replace").replace("\r\n", "\n").replace("\r", "\n")
    return CONTROL.sub(" ", text) if CONTROL.search(text) else text
