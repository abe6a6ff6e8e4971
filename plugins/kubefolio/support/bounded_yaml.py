"""Load YAML within limits. Aliases let a few lines stand for gigabytes, so every use of one counts."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

import yaml

MAX_DEPTH = 200
MAX_VALUES = 300_000
MAX_CHARACTERS = 8_000_000
_SMALL = 50_000


class YamlLimitError(yaml.MarkedYAMLError):
    """A document is too large; `problem` names the limit, and `problem_mark` the place."""


@dataclass(slots=True)
class Size:
    """The size of a value, with aliases expanded."""

    values: int = 1
    characters: int = 0
    depth: int = 0

    def add_item(self, item: Size) -> None:
        """Count an item of this list or mapping."""
        self.values += item.values
        self.characters += item.characters
        self.depth = max(self.depth, item.depth + 1)

    def describe_excess(self) -> str:
        """Return the limit that this size exceeds; empty if none."""
        if self.depth > MAX_DEPTH:
            return f"nested deeper than {MAX_DEPTH} levels"
        if self.values > MAX_VALUES:
            return f"more than {MAX_VALUES} values, aliases counted as often as they are used"
        if self.characters > MAX_CHARACTERS:
            return f"more than {MAX_CHARACTERS} characters, aliases counted as often as they are used"
        return ""


def compose(text: str) -> yaml.Node | None:
    """Return the root node of a document, like `yaml.compose`; raise only YAMLError. Don't change its nodes."""
    may_be_shared = len(text) < _SMALL and "<<" not in text  # constructing a merge changes the nodes
    return _compose_once(text) if may_be_shared else _compose(text)


def _compose(text: str) -> yaml.Node | None:
    check_limits(text)
    try:
        root: yaml.Node | None = yaml.compose(text, yaml.SafeLoader)
    except (ValueError, OverflowError) as error:
        raise yaml.MarkedYAMLError(problem="a number in an escape or a directive is too large") from error
    return root


_compose_once = lru_cache(maxsize=128)(_compose)
"""A build asks for `mkdocs.yml` and each front matter many times."""


def construct(root: yaml.Node | None, loader: type[yaml.SafeLoader] = yaml.SafeLoader) -> Any:  # noqa: ANN401
    """Return the value of a node from `compose`; raise only YAMLError."""
    constructor = loader("")
    try:
        return constructor.construct_document(root) if root else None
    except (ValueError, LookupError, AttributeError, TypeError, ArithmeticError) as error:  # as for 2026-02-30
        node = next(reversed(constructor.recursive_objects), root)
        problem = "this isn't a valid date, number or boolean. Correct it, or put it in quotes"
        raise yaml.MarkedYAMLError(problem=problem, problem_mark=node.start_mark if node else None) from error


def load(text: str, loader: type[yaml.SafeLoader] = yaml.SafeLoader) -> Any:  # noqa: ANN401  # any YAML value
    """Return the value of a document, like `yaml.safe_load`; raise only YAMLError."""
    return construct(compose(text), loader)


def check_limits(text: str) -> None:
    """Raise YamlLimitError if a text is too large to load, or another YAMLError if it isn't YAML."""
    try:
        _measure(yaml.parse(text, yaml.CSafeLoader))
    except YamlLimitError:
        raise
    except yaml.YAMLError, ValueError:
        # The slower parser accepts a little more than libyaml, and has better messages.
        with suppress(ValueError, OverflowError):
            _measure(yaml.parse(text, yaml.SafeLoader))


def _measure(events: Iterator[Any]) -> None:
    anchors: dict[str, Size] = {}
    enclosing = [Size()]
    for event in events:
        if isinstance(event, yaml.CollectionStartEvent):
            anchors[event.anchor or ""] = Size(depth=1)
            enclosing.append(anchors[event.anchor or ""])
            _refuse(Size(depth=len(enclosing)).describe_excess(), event)
            continue
        if isinstance(event, yaml.CollectionEndEvent):
            size = enclosing.pop()
        elif isinstance(event, yaml.ScalarEvent):
            size = Size(characters=len(event.value))
            anchors[event.anchor or ""] = size
        elif isinstance(event, yaml.AliasEvent):
            size = anchors.get(event.anchor or "", Size())
            if any(size is outer for outer in enclosing):
                _refuse("an alias is used inside its own anchor", event)
        else:
            continue
        enclosing[-1].add_item(size)
        _refuse(enclosing[-1].describe_excess(), event)


def _refuse(problem: str, event: Any) -> None:  # noqa: ANN401  # libyaml has its own type of mark
    if problem:
        raise YamlLimitError(problem=problem, problem_mark=event.start_mark)
