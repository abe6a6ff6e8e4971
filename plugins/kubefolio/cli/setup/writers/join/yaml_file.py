"""Add entries to `mkdocs.yml` as text, so that comments, tags, quotes and indentation all stay."""

from __future__ import annotations

import json
import sys
import textwrap
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from kubefolio.support import bounded_yaml
from kubefolio.support.errors import SettingsError
from kubefolio.support.owner_file import child

_INDENT = 2


class _Dumper(yaml.SafeDumper):
    """Indents a list below its key, as the manuals of MkDocs and Material do."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:  # noqa: ARG002, FBT001, FBT002
        super().increase_indent(flow, indentless=False)


def find_holder(file: Path, key: str) -> Path:
    """Return the file that sets a key: this one, or one that it inherits from. Lists aren't merged."""
    current = file
    while True:
        root = bounded_yaml.compose(current.read_text("utf-8-sig"))
        if child(root, key):
            return current
        parent = child(root, "INHERIT")
        if not parent:
            return file
        current = current.parent / str(parent.value)


def append(text: str, key: str, entries: Mapping[str, Any], file: Path) -> str:
    """Return YAML with more entries in the list or mapping of a top-level key. None stands for a plain name.

    Raises:
        SettingsError: the file is written in a way that we can't extend.
    """
    node = child(bounded_yaml.compose(text), key)
    if isinstance(node, yaml.MappingNode):
        new: object = {name: value or {} for name, value in entries.items()}
    else:
        new = [name if value is None else {name: value} for name, value in entries.items()]
    changed = extend(text, node, new) if node else _add_key(text, key, new)
    if _count_entries(changed, key) != _count_entries(text, key) + len(entries):
        lines = _dump_block(new, _INDENT).rstrip()
        raise SettingsError(f"{file}: '{key}' can't be extended, so nothing was changed. Add this to it:\n{lines}")
    return changed


def add_macros_module(text: str, module: str) -> str:
    """Return YAML in which the macros plugin loads one more module."""
    plugins = child(bounded_yaml.compose(text), "plugins")
    for entry in plugins.value if isinstance(plugins, yaml.SequenceNode) else [plugins]:
        options = child(entry, "macros")
        if isinstance(options, yaml.MappingNode):
            modules = child(options, "modules")
            return extend(text, modules, [module]) if modules else extend(text, options, {"modules": [module]})
        if options:  # null
            return f"{text[: options.start_mark.index]} {{modules: [{module}]}}{text[options.end_mark.index :]}"
        if entry and entry.value == "macros":
            return f"{text[: entry.end_mark.index]}: {{modules: [{module}]}}{text[entry.end_mark.index :]}"
    return text


def extend(text: str, node: yaml.Node | None, new: object) -> str:
    """Return YAML with a list or mapping added to the end of one of its nodes. None stands for an empty document."""
    if node is None:
        return text.lstrip("\n") + _dump_block(new, 0)
    if not isinstance(node, yaml.CollectionNode):
        return _replace_null(text, node, new)
    if node.flow_style:
        return _append_flow(text, node, new)
    return _append_block(text, node, new)


def set_list(text: str, key: yaml.Node, old: yaml.SequenceNode, new: list[str]) -> str:
    """Return YAML with other items in a key's list. Lines with the owner's comments stay, if need be as comments."""
    if len(old.value) <= len(new) and all(map(_stands_for, old.value, new, strict=False)):
        added = new[len(old.value) :]
        return extend(text, old, added) if added else text
    start = key.end_mark.index
    end = old.end_mark.index if old.flow_style else text.index("\n", old.value[-1].end_mark.index)
    line_start = text.rfind("\n", 0, start) + 1
    comments = keep_comments(text[key.start_mark.index : end], key.start_mark.column)
    return f"{text[:line_start]}{comments}{text[line_start:start]}: {json.dumps(new)}{text[end:]}"


def _stands_for(item: yaml.Node, value: str) -> bool:
    return item.tag == "!ENV" or item.value == value


def keep_comments(replaced: str, column: int) -> str:
    """Return each line that has a comment as a comment line, so that it still shows what it's about."""
    lines = (line.strip().removeprefix("# ") for line in replaced.splitlines() if "#" in line)
    return "".join(f"{' ' * column}# {line}\n" for line in lines)


def _add_key(text: str, key: str, new: object) -> str:
    root = bounded_yaml.compose(text)
    if isinstance(root, yaml.MappingNode) and root.flow_style:
        return _append_flow(text, root, {key: new})
    at = root.end_mark.index if root else len(text)  # before a closing `...`
    return f"{text[:at]}\n{key}:\n{_dump_block(new, _INDENT)}{text[at:]}"


def _count_entries(text: str, key: str) -> int:
    try:
        node = child(bounded_yaml.compose(text), key)
    except yaml.YAMLError:
        return 0
    is_plain = isinstance(node, yaml.CollectionNode) and not node.tag.startswith("!")
    return len(node.value) if node and is_plain else 0


def _dump_block(new: object, column: int) -> str:
    text = yaml.dump(new, Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=sys.maxsize)
    return textwrap.indent(text, " " * column)


def _replace_null(text: str, node: yaml.Node, new: object) -> str:
    if not node.tag.endswith(":null"):
        return text
    comment, _, rest = text[node.end_mark.index :].partition("\n")
    return f"{text[: node.start_mark.index]}{comment}\n{_dump_block(new, _INDENT)}{rest}"


def _append_flow(text: str, node: yaml.CollectionNode, new: object) -> str:
    dumped = yaml.safe_dump(new, default_flow_style=True, allow_unicode=True, sort_keys=False, width=sys.maxsize)
    items = dumped.strip()[1:-1]
    if not node.value:
        at = node.end_mark.index - 1
        return f"{text[:at]}{items}{text[at:]}"
    last = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    at = last.end_mark.index
    return f"{text[:at]}, {items}{text[at:]}"


def _append_block(text: str, node: yaml.CollectionNode, new: object) -> str:
    """Insert after the block's last line. Comments that are indented no deeper than its entries come after ours."""
    lines = text.split("\n")
    first = node.value[0][0] if isinstance(node, yaml.MappingNode) else node.value[0]
    column = _measure_indent(lines[first.start_mark.line])
    at = node.end_mark.line
    while _is_filler(lines[at - 1], column):
        at -= 1
    lines.insert(at, _dump_block(new, column).rstrip("\n"))
    return "\n".join(lines)


def _measure_indent(line: str) -> int:
    return len(line) - len(line.lstrip())


def _is_filler(line: str, column: int) -> bool:
    is_comment = line.lstrip().startswith("#") and _measure_indent(line) <= column
    return is_comment or not line.strip()
