"""Paragraphs that begin with `TODO:`. They're the owner's notes, which visitors don't get."""

import re

from kubefolio.core.front_matter import FRONT_MATTER

_STAYS = r"^(?P<fence>`{3,}|~{3,})[\s\S]*?^(?P=fence)|<!--[\s\S]*?-->"
_PARAGRAPH = r"TODO:.*(?:\n(?![^\S\n]*(?:$|#|```|~~~|\{%|</)).*)*"
"""It ends before a line that another block needs, such as `{% endif %}`."""
_TODO = re.compile(rf"{_STAYS}|^(?P<todo>{_PARAGRAPH})", re.MULTILINE)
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
    return [found["todo"].splitlines()[0] for found in _TODO.finditer(markdown) if found["todo"]]
