"""Carry the owner's edits of the demo's `mkdocs.yml` over to that of a new site, as they wrote them."""

from __future__ import annotations

import re
import textwrap

import yaml

from kubefolio.support.errors import SettingsError

_ENTRY = re.compile(
    r"^(?P<head>(?: *(?:#.*)?\n)*"  # empty lines and comments above it
    r"(?P<key>(?P<dash>- +)?[^\s#][^:#\n]*)(?P<inline>[^#\n]*).*\n)"
    r"(?P<body>(?:(?:(?:#.*)?\n)*(?(dash) |[ -]).*\n)*)",  # a list needn't be indented below its key
    re.MULTILINE,
)
_COMMENT = re.compile(r"(?<!\S)#.*")
_MERGED = ("theme", "plugins", "- kubefolio", "portfolio", "nav")
"""Blocks that are compared entry by entry. Any other one is kept whole if it was edited."""


def keep_edits(demo: str, own: str, new: str) -> str:
    """Return the YAML `own`, in which whatever is still as in `demo` has given way to `new`."""
    merged = _merge(demo, own, new)
    if _parse(merged) == merged:
        raise SettingsError("mkdocs.yml: your edits can't be kept, so nothing was written. Choose another folder")
    comments = [comment for comment in _COMMENT.findall(own) if comment not in demo + merged]
    return merged + "".join(f"{comment}\n" for comment in comments)


def _merge(demo: str, own: str, new: str) -> str:
    of_demo = dict(_split(demo))
    of_new = dict(_split(new))
    parts = []
    for key, entry in _split(own):
        before = of_demo.get(key)
        after = of_new.pop(key, None)
        if before and _parse(before[0]) == _parse(entry[0]):
            parts.append(after[0] if after else "")
        elif before and key in _MERGED and entry["inline"].strip() == ":":
            parts.append(after["head"] if after and entry["head"] == before["head"] else entry["head"])
            parts.append(_merge(before["body"], entry["body"], after["body"] if after else ""))
        else:
            parts.append(entry[0])
    parts += (entry[0] for key, entry in of_new.items() if key not in of_demo)
    return textwrap.indent("".join(parts), _find_indent(own))


def _split(block: str) -> list[tuple[str, re.Match[str]]]:
    """Return the entries of a mapping or a list, with their keys and without the block's indentation."""
    text = re.sub(f"(?m)^{_find_indent(block)}", "", f"{block}\n")
    return [(" ".join(entry["key"].split()), entry) for entry in _ENTRY.finditer(text)]


def _find_indent(block: str) -> str:
    first = re.search(r"(?m)^( *)[^\s#]", block)
    return first[1] if first else ""


def _parse(text: str) -> object:
    """Return the value of YAML, or the text itself if it has none, as with an alias without its anchor."""
    try:
        return yaml.load(text, yaml.BaseLoader)  # noqa: S506  # it only makes texts, lists and mappings
    except yaml.YAMLError:
        return text
