"""Give the data's date and source once on a page with several blocks, which know nothing of each other."""

import re

_OF_CHECKS = re.compile(r' data-checked-on="(\d+)">')
_OF_DIAGRAM = re.compile(r' ?<span data-read-on="(\d+)">.*?</span>')
_FROM_GIT = re.compile(r' ?<span data-from-git="(diagram|map)">.*?</span>')
_GIT_COUNT = re.compile(r"<span data-git-count>.*?</span> ?")
_TIP = re.compile(r'<span class="kf-tip".*?</span>', re.DOTALL)
_TIME = re.compile(r"<time [^>]*(>[^<]*</time>)")


def add_missing_date(html: str, as_of: str) -> str:
    """Return a page that's made of parts with the line `as_of` at its end, unless a part shows that time already."""
    times = _TIME.findall(as_of)
    shown = _TIP.sub("", html)
    if not times or _OF_CHECKS.search(shown) or any(time in shown for time in times):
        return html
    return f'{html}\n<div class="kf-in">{as_of}</div>'


def drop_repeated_dates(html: str) -> str:
    """Return a page without each diagram's date that its targets, its project or a diagram above give already."""
    said = set(_OF_CHECKS.findall(html))

    def keep_first(sentence: re.Match[str]) -> str:
        is_repeated = sentence[1] in said
        said.add(sentence[1])
        return "" if is_repeated else sentence[0]

    return _OF_DIAGRAM.sub(keep_first, html)


def drop_repeated_source(html: str) -> str:
    """Return a page that only says once that it's from Git, and how many applications Git has.

    The sentence stays with a diagram, since phones may hide the map. The count stays in the map's heading.
    """
    sentences = list(_FROM_GIT.finditer(html))
    if not sentences[1:]:
        return html
    kept = min(sentences, key=lambda sentence: sentence[1] == "map")
    html = _keep_only(kept, _FROM_GIT, html)
    if len(set(map(str.strip, _GIT_COUNT.findall(html)))) > 1:  # of several clusters
        return html
    has_map = any(sentence[1] == "map" for sentence in sentences)
    return _keep_only(None if has_map else _GIT_COUNT.search(html), _GIT_COUNT, html)


def _keep_only(kept: re.Match[str] | None, pattern: re.Pattern[str], html: str) -> str:
    return pattern.sub(lambda match: match[0] if kept and match.start() == kept.start() else "", html)
