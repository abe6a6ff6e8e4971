"""Carry comments over to a YAML file that's written anew."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import yaml

from kubefolio.support.yaml_nodes import parse_yaml

_COMMENT = re.compile(r"(?<!\S)#.*")


class Comment(NamedTuple):
    """A comment, and the entry that it's about."""

    text: str
    keys: tuple[str, ...]
    """The keys that lead to the entry, and for an item of a list its value; empty at the end of the file."""
    is_beside: bool
    """Whether it's on the entry's line, and not above it."""


def _walk(node: yaml.Node | None, keys: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], yaml.Node]]:
    """Yield each key and plain value in the order of the text, with its entry."""
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield (*keys, key.value), key
            yield from _walk(value, (*keys, key.value))
    elif isinstance(node, yaml.SequenceNode):
        yield from (((*keys, str(item.value)), item) for item in node.value)
    elif node:
        yield keys, node


def read_comments(text: str) -> list[Comment]:
    """Return the comments of a file with mappings and plain lists."""
    entries: dict[int, tuple[str, ...]] = {}
    ends: dict[int, int] = {}
    for keys, node in _walk(parse_yaml(text)):
        entries.setdefault(node.start_mark.line, keys)
        ends[node.end_mark.line] = node.end_mark.column
    comments = []
    for number, line in enumerate(text.split("\n")):
        if comment := _COMMENT.search(line, ends.get(number, 0)):
            keys = next((keys for start, keys in entries.items() if start >= number), ())
            comments.append(Comment(comment[0].rstrip(), keys, number in entries))
    return comments


def add_comments(text: str, comments: Iterable[Comment]) -> str:
    """Return YAML with these comments, which replace those on their lines.

    The comment of an entry that's gone moves to the end. If it names that entry, which may be private now, it goes too.
    """
    lines = text.split("\n")
    numbers = {keys: node.start_mark.line for keys, node in reversed(list(_walk(parse_yaml(text))))}
    replaced = {comment.keys: comment.text for comment in read_comments(text)}
    above = [""] * len(lines)
    for comment in comments:
        number = numbers.get(comment.keys, -1)
        line = lines[number]
        if number >= 0 and comment.is_beside:
            lines[number] = f"{line.removesuffix(replaced.get(comment.keys, '')).rstrip()}  {comment.text}"
        elif number >= 0 or not comment.keys[1:] or comment.keys[-1].lower() not in comment.text.lower():
            above[number] += f"{line.removesuffix(line.lstrip())}{comment.text}\n"
    return "\n".join(before + line for before, line in zip(above, lines, strict=True))
