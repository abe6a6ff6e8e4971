"""Paragraphs that begin with `TODO:`. They're the owner's notes, which visitors don't get."""

import re
from collections.abc import Mapping
from typing import Any

from kubefolio.core.front_matter import FRONT_MATTER

_STAYS = r"^[ \t>]*(?P<fence>`{3,}|~{3,})[\s\S]*?^[ \t>]*(?P=fence)|<!--[\s\S]*?-->"
_PARAGRAPH = r"TODO:.*(?:\n(?![^\S\n]*(?:$|#|```|~~~|\{%|</)).*)*"
"""It ends before a line that another block needs, such as `{% endif %}`."""
_ITEM = r"(?:[-*+]|\d+\.) +"
_NESTED = (
    rf"(?P<indent>[ \t>]*)(?:{_ITEM})?TODO:.*"
    rf"(?:\n(?P=indent)(?![ \t>\r]*(?:$|#|```|~~~|\{{%|</|!!!|===|\?\?\?|{_ITEM})).*)*"
)
"""The same in a list, a quote, an admonition or a tab. It also ends with that item or block."""
_IN_FOOTNOTE = r"(?<=\]: )TODO:.*(?:\n[ \t]+\S.*)*"
_TODO = re.compile(rf"{_STAYS}|(?P<todo>^{_PARAGRAPH}|^{_NESTED}|{_IN_FOOTNOTE})", re.MULTILINE)
_ONLY_TODO = re.compile(
    rf"{_STAYS}|^(?P<todo>(?P<level>##+) .*(?:\s*\n(?>{_PARAGRAPH}))+)(?=\s*(?:^(?!(?P=level)#)#|\Z))", re.MULTILINE
)
"""A heading with nothing else below it."""


def blank_todos(page: str) -> str:
    """Return a page with spaces in place of its `TODO:` paragraphs, so that all other text keeps its position."""
    if "TODO:" not in page:
        return page
    front = FRONT_MATTER.match(page)
    start = front.end() if front else 0
    body = page[start:]
    for pattern in (_ONLY_TODO, _TODO):
        body = pattern.sub(lambda found: re.sub(".", " ", found[0]) if found["todo"] else found[0], body)
    return page[:start] + body


def list_todos(markdown: str) -> list[str]:
    """Return the first line of each `TODO:` paragraph."""
    return [found["todo"].splitlines()[0].strip() for found in _TODO.finditer(markdown) if found["todo"]]


def drop_todos(front: Mapping[str, Any]) -> dict[str, Any]:
    """Return a page's front matter without a summary or a description that begins with `TODO:`."""
    notes = {key for key in ("summary", "description") if str(front.get(key)).startswith("TODO:")}
    return {key: value for key, value in front.items() if key not in notes}
