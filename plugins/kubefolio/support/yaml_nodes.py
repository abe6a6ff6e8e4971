"""The owner's YAML as nodes, which know their line and how they were typed. Mistakes raise a TextError."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any

import yaml

from kubefolio.support import bounded_yaml
from kubefolio.support.text import Mistake, TextError, line_at

_ADVICE = {
    r"character '\\t'": "Use spaces, not tabs",
    "character '`'": "Remove the lines with ```, or put the text in quotes",
    "mapping values are not allowed": 'Check the indentation, and put a text with a colon in quotes: "Lab: 3 nodes"',
    "indicator|cannot start any token|alphabetic or numeric|for the tag|undefined alias|a comment or a line break": (
        'Put it in quotes, as in expect: ">= 30"'
    ),
    "escape": "Put a text with a backslash in single quotes",
    "could not find expected ':'": "Write the line above as 'key: value', with a space after the colon",
    "expected <block end>": "Check the indentation and the quotes",
    "end of stream|<stream end>": "Close the quote or the bracket",
    "another document": "Remove this line",
}
"""Pattern for the parser's message → what usually helps."""
_ODD_SPACE = re.compile(r"^ *(?:-|(?:- )?[\w-]+:)?[\u00a0\u2000-\u200b\u202f\u3000]", re.MULTILINE)


def parse_yaml(text: str) -> yaml.Node | None:
    """Return the root node of a text; None if it's empty."""
    try:
        return bounded_yaml.compose(text)
    except yaml.reader.ReaderError as error:
        problem = f"has the control character U+{error.character:04X}. Remove it"
        raise TextError(Mistake(line_at(text, error.position), problem)) from error
    except bounded_yaml.YamlLimitError as error:
        raise _explain(error) from error
    except yaml.MarkedYAMLError as error:
        if "'\\t'" in str(error.problem):
            return _parse_with_tabs(text, error)
        if space := _ODD_SPACE.search(text):
            problem = "has a non-breaking or invisible space. Type the spaces of this line again"
            raise TextError(Mistake(line_at(text, space.start()), problem)) from error
        raise _explain(error) from error


def _parse_with_tabs(text: str, failure: yaml.MarkedYAMLError) -> yaml.Node | None:
    """Parse with libyaml, as MkDocs does: YAML allows a tab after a colon or a value, but PyYAML doesn't."""
    try:
        root: yaml.Node | None = yaml.compose(text, yaml.CSafeLoader)
    except (yaml.YAMLError, ValueError) as error:
        raise _explain(failure) from error
    return root


def construct(node: yaml.Node | None, loader: type[yaml.SafeLoader] = yaml.SafeLoader) -> Any:  # noqa: ANN401
    """Return the value of a node."""
    try:
        return bounded_yaml.construct(node, loader)
    except yaml.MarkedYAMLError as error:
        raise _explain(error) from error


def _explain(error: yaml.MarkedYAMLError) -> TextError:
    """Return the parser's error with advice, but without the quoted line, which may have a secret."""
    line = error.problem_mark.line + 1 if error.problem_mark else 1
    if isinstance(error, bounded_yaml.YamlLimitError):
        return TextError(Mistake(line, f"is too large: {error.problem}"))
    problem = f"not valid YAML: {error.problem}"
    for pattern, advice in _ADVICE.items():
        if re.search(pattern, problem):
            return TextError(Mistake(line, f"{problem}. {advice}"))
    return TextError(Mistake(line, problem))


def line_of(node: yaml.Node | None) -> int:
    """Return the line where a node begins; 0 without a node."""
    return node.start_mark.line + 1 if node else 0


def list_pairs(node: yaml.Node | None) -> list[tuple[yaml.Node, yaml.Node]]:
    """Return the keys and values of a mapping; none for another node."""
    return node.value if isinstance(node, yaml.MappingNode) else []


def find_key(node: yaml.Node | None, name: str) -> yaml.Node | None:
    """Return a key of a mapping; None if it has no such key."""
    return next((key for key, _ in list_pairs(node) if key.value == name), None)


def child(node: yaml.Node | None, name: str, index: str = "") -> yaml.Node | None:
    """Return a mapping's value by key, or a list's item by index; None if it has none."""
    if isinstance(node, yaml.SequenceNode) and index and int(index) < len(node.value):
        item: yaml.Node = node.value[int(index)]
        return item
    return next((value for key, value in reversed(list_pairs(node)) if key.value == name), None)


def find_repeated(node: yaml.Node | None) -> Iterator[Mistake]:
    """Yield a mistake for each duplicate key, of which YAML would silently keep the last."""
    seen = set()
    for key, value in list_pairs(node):
        if isinstance(key, yaml.ScalarNode):
            if key.value in seen:
                yield Mistake(line_of(key), f"'{key.value}' is here twice. Keep one of the two")
            seen.add(key.value)
        yield from find_repeated(value)
    if isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from find_repeated(item)


def explain_comma(node: yaml.Node | None, name: str) -> str:
    """Return advice if a key is really the rest of the value before it, as in `{target: 99,9 %}`; else nothing."""
    if not isinstance(node, yaml.MappingNode) or not node.flow_style:
        return ""
    for (option, start), (key, value) in pairwise(node.value):
        if key.value == name and value.value == "" and isinstance(start, yaml.ScalarNode):
            comma = "," if key.start_mark.index == start.end_mark.index + 1 else ", "
            example = f'{option.value}: "{start.value}{comma}{name}"'
            return f"between {{ and }}, a comma ends the value. Put it in quotes, as in {example}"
    return ""
