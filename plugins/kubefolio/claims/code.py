"""Blank the code in a page, so that its examples aren't taken for what the page says."""

import re

FENCE = r"^[ \t]*(?P<fence>`{3,}|~{3,})[^\n]*\n.*?(?:^[ \t]*(?P=fence)[`~]*[ \t]*$|\Z)"
_CODE = re.compile(
    rf"{FENCE}|<!--.*?-->|<(?P<tag>pre|code)\b.*?</(?P=tag)>|(?P<ticks>`+)[^\n]+?(?P=ticks)", re.MULTILINE | re.DOTALL
)


def blank_code(text: str) -> str:
    """Replace fenced and inline code, and comments, by spaces."""
    return _CODE.sub(lambda match: re.sub(r"[^\n]", " ", match[0]), text)
