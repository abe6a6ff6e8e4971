"""Give the data's date and source once on a page with several blocks, which know nothing of each other."""

import re

_OF_CHECKS = re.compile(r' data-checked-on="(\d+)">')
_OF_DIAGRAM = re.compile(r' ?<span data-read-on="(\d+)">.*?</span>')
_FROM_GIT = re.compile(r' ?<span data-from-git="(diagram|map)">.*?</span>')


def drop_repeated_dates(html: str) -> str:
    """Return a page without each diagram's date that its targets, its project or a diagram above give already."""
    said = set(_OF_CHECKS.findall(html))

    def keep_first(sentence: re.Match[str]) -> str:
        is_repeated = sentence[1] in said
        said.add(sentence[1])
        return "" if is_repeated else sentence[0]

    return _OF_DIAGRAM.sub(keep_first, html)


def drop_repeated_source(html: str) -> str:
    """Return a page that only says once that it's from Git. A diagram is preferred, since phones may hide the map."""
    sentences = list(_FROM_GIT.finditer(html))
    if not sentences[1:]:
        return html
    kept = min(sentences, key=lambda sentence: sentence[1] == "map")
    return _FROM_GIT.sub(lambda sentence: sentence[0] if sentence.start() == kept.start() else "", html)
