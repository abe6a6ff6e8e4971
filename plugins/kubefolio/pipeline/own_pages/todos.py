"""Paragraphs that begin with `TODO:`. They're the owner's notes, which visitors don't get."""

import re
from collections.abc import Callable, Mapping
from typing import Any

from kubefolio.core.front_matter import FRONT_MATTER

_STAYS = (
    r"^(?P<margin>[ \t>]*)(?P<fence>`{3,}|~{3,})[^`\n]*\n(?:(?=(?P=margin)|[ \t>\r]*$).*\n)*?(?P=margin)(?P=fence)"
    r"|<!--[\s\S]*?-->"
)
"""Fenced code, which keeps its margin, or a comment."""
_PARAGRAPH = r"TODO:.*(?:\n(?![^\S\n]*(?:$|#|```|~~~|\{%|</)).*)*"
"""It ends before a line that another block needs, such as `{% endif %}`."""
_BULLET = r"(?:[-*+]|\d+\.) +"
_BOX = r"!!!|===|\?\?\?"
"""Begins an admonition or a tab."""
_FOOTNOTE = r"\[\^[^]]+\]:"
_GOES_ON = rf"(?![ \t>\r]*(?:$|#|```|~~~|\{{%|</|{_BOX}|{_BULLET}))"
_FORMS = (
    rf"^{_PARAGRAPH}",
    (
        rf"^(?P<item>[ \t>]*){_BULLET}(?:\[.\] +)?TODO:.*"
        rf"(?:(?:\n[ \t>\r]*$)*\n(?P=item)[ \t]+\S.*|\n(?P=item){_GOES_ON}.*)*\n?"  # with all that belongs to it
    ),
    rf"^ *>[ >]*TODO:.*(?:\n{_GOES_ON}.*)*",
    rf"^(?P<indent>[ \t]+)TODO:.*(?:\n(?P=indent){_GOES_ON}.*)*",
    rf"^(?P<footnote>{_FOOTNOTE} *)TODO:.*(?:\n(?!{_FOOTNOTE}){_GOES_ON}.*)*",
)
_TODO = re.compile(rf"{_STAYS}|(?P<todo>{'|'.join(_FORMS)})", re.MULTILINE)
_ONLY_TODO = re.compile(
    rf"{_STAYS}|^(?P<todo>(?P<level>##+) .*(?:\s*\n(?>{_PARAGRAPH}))+)(?=\s*(?:^(?!(?P=level)#)#|\Z))", re.MULTILINE
)
"""A heading with nothing else below it."""


def _is_todo(found: re.Match[str]) -> bool:
    """Return whether a match is a note. An indented one may be code, or the middle of a paragraph."""
    indent = found.groupdict().get("indent")
    item = found.groupdict().get("item")
    if not (indent or item):
        return bool(found["todo"])
    above = ["", *found.string[: found.start()].splitlines()]
    begins_paragraph = item or re.match(rf"\s*(?:$|#|\{{%|{_BOX}|{_FOOTNOTE}\s*$)", above[-1])
    outermost = next((line for line in reversed(above) if line[:1].strip()), "")
    is_nested = re.match(rf"{_BULLET}|{_BOX}|{_FOOTNOTE}", outermost)
    is_code = found[0].expandtabs(4).startswith("    ") and not is_nested
    return bool(begins_paragraph) and not is_code


def _replace_todos(page: str, replace: Callable[[re.Match[str]], str]) -> str:
    if "TODO:" not in page:
        return page
    front = FRONT_MATTER.match(page)
    start = front.end() if front else 0
    body = page[start:]
    for pattern in (_ONLY_TODO, _TODO):
        body = pattern.sub(lambda found: replace(found) if _is_todo(found) else found[0], body)
    return page[:start] + body


def blank_todos(page: str) -> str:
    """Return a page with spaces in place of its `TODO:` paragraphs, so that all other text keeps its position."""
    return _replace_todos(page, lambda found: re.sub(".", " ", found[0]))


def remove_todos(page: str) -> str:
    """Return a page for visitors. Markdown would take spaces for code, and split a list at an empty line."""
    return _replace_todos(page, lambda found: found.groupdict().get("footnote") or "")


def list_todos(markdown: str) -> list[str]:
    """Return the first line of each `TODO:` paragraph."""
    return [found["todo"].splitlines()[0].strip() for found in _TODO.finditer(markdown) if _is_todo(found)]


def drop_todos(front: Mapping[str, Any]) -> dict[str, Any]:
    """Return a page's front matter without a summary or a description that begins with `TODO:`."""
    notes = {key for key in ("summary", "description") if str(front.get(key)).startswith("TODO:")}
    return {key: value for key, value in front.items() if key not in notes}
