"""Give the date of the data once on a page with several blocks. A block can't know which others its page has."""

import re

_OF_CHECKS = re.compile(r' data-checked-on="(\d+)">')
_OF_DIAGRAM = re.compile(r' ?<span data-read-on="(\d+)">.*?</span>')


def drop_repeated_dates(html: str) -> str:
    """Return a page without each diagram's date that its targets, its project or a diagram above give already."""
    said = set(_OF_CHECKS.findall(html))

    def keep_first(sentence: re.Match[str]) -> str:
        is_repeated = sentence[1] in said
        said.add(sentence[1])
        return "" if is_repeated else sentence[0]

    return _OF_DIAGRAM.sub(keep_first, html)
