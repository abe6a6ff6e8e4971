"""Change where the links of a page lead, or turn them into text. Code stays as it is."""

import posixpath
import re
from collections.abc import Callable, Collection
from urllib.parse import unquote

from kubefolio.support.page_text import blank_code

_PATH = r"""(?:[^()#\s]|\([^()\s]*\)| (?=[\w (][\w ()/-]*\.\w))+"""
"""With spaces only before a file's suffix, as in `Screenshot (1).png`."""
_TARGET = rf"(?:<(?P<spaced>[^<>#\n]+)[^<>\n]*>|(?P<target>{_PATH})(?:#[^()\s]*)?)"
_TITLE = r"""(?:(?: +| *\r?\n *)(?:"[^\n]*?"|'[^\n]*?'|\([^()\n]*\)))?"""
_DEFINITION = re.compile(rf"^[ >]*\[(?!\^)(?P<label>[^][]+)\]: *\n? *{_TARGET}{_TITLE} *\r?$", re.MULTILINE)
_LINK = re.compile(
    r"\\."
    r"|!?\[(?P<words>[^][]*|(?:[^][]|\[[^][]*\])*(?=\][(\[]))\]"
    rf"(?:\(\s*{_TARGET}{_TITLE}\s*\)|\[(?P<label>[^][]*)\])?(?:\{{[^{{}}%]*\}})?"
)
"""An escape, or a link in one of its forms: `[a](b.md)`, `[a][b]`, `[a][]` and `[a]`."""
_ELEMENT = re.compile(
    r"<(?P<tag>a|iframe|object|video|audio)\s[^<>]*>(?=.*?(?P<end></(?P=tag)>))"
    r"|<(?:img|source|embed|track|link)\s[^<>]*>|<(?P<url>https?://[^<>\s]+)>",
    re.DOTALL | re.IGNORECASE,
)
_ATTRIBUTE = re.compile(r"""\s(?i:href|src|srcset|data)\s*=\s*(["'])?(?P<target>(?(1)(?:(?!\1)[^#])+|[^\s>#]+))""")

ALL_BELOW = "**"
"""In a collection of paths, `folder/**` stands for all that the folder may have."""
Retarget = Callable[[str], str | None]
"""Takes a link's target without its anchor, and returns the new one; None turns the link into its text."""


def resolve_link(target: str, folder: str) -> str:
    """Return the path in docs/ that a link leads to from a folder."""
    return posixpath.normpath(posixpath.join(folder, unquote(target.partition("?")[0]))).lstrip("/")


def is_below(path: str, paths: Collection[str]) -> bool:
    """Return whether `paths` has an entry like `folder/**` for one of the folders that a path is in."""
    return any(f"{path[: slash.end()]}{ALL_BELOW}" in paths for slash in re.finditer("/", path))


def list_targets(markdown: str) -> list[str]:
    """Return the targets of a page's links and media, in Markdown and in HTML."""
    targets = []

    def note(target: str) -> str:
        """Record a target, and leave its link as it is."""
        targets.append(target)
        return target

    rewrite_html_links(rewrite_links(markdown, note), note)
    return targets


def rewrite_links(markdown: str, retarget: Retarget) -> str:
    """Return a page with the targets that `retarget` gives its Markdown links and images.

    If it gives None, a link becomes its text. A definition like `[label]: target` then goes, and the links with its
    label become text too.
    """
    dropped_labels = set()
    for definition in _find_from_end(_DEFINITION, markdown):
        changed = _retarget(markdown, definition, retarget)
        if changed is None:
            dropped_labels.add(_normalise(markdown[slice(*definition.span("label"))]))
        markdown = changed or _replace(markdown, definition.span(), "")
    for link in _find_from_end(_LINK, markdown):
        words = markdown[slice(*link.span("words"))]  # with their code
        if link["spaced"] or link["target"]:
            changed = _retarget(markdown, link, retarget)
        else:
            changed = None if words and _normalise(link["label"] or words) in dropped_labels else markdown
        new_words = rewrite_links(words, retarget) if "![" in words else words
        if changed is None:
            markdown = _replace(markdown, link.span(), new_words)
        else:
            markdown = _replace(changed, link.span("words"), new_words)
    return markdown


def rewrite_html_links(markdown: str, retarget: Retarget) -> str:
    """Return a page with the targets that `retarget` gives the links and media in its HTML.

    If it gives none, the element's tags go, and its content stays. An autolink like `<https://…>` goes as a whole.
    """
    for element in _find_from_end(_ELEMENT, markdown):
        if element["url"] and retarget(element["url"].partition("#")[0]) is None:
            markdown = _replace(markdown, element.span(), "")
        if not (attribute := _ATTRIBUTE.search(markdown, *element.span())) or element["url"]:
            continue
        if target := retarget(attribute["target"]):
            markdown = _replace(markdown, attribute.span("target"), target)
        else:
            rest = markdown[element.end() :].replace(element["end"] or "", "", 1)
            markdown = markdown[: element.start()] + rest
    return markdown


def _find_from_end(pattern: re.Pattern[str], markdown: str) -> list[re.Match[str]]:
    """Return the matches outside of code, the last one first, so that replacing one moves none that follows."""
    if not pattern.search(markdown):
        return []
    return list(pattern.finditer(blank_code(markdown, keeps_comments=True)))[::-1]


def _retarget(markdown: str, link: re.Match[str], retarget: Retarget) -> str | None:
    """Return a page with a new target for one link or definition in it; None if `retarget` drops that link."""
    span = link.span("spaced" if link["spaced"] else "target")
    target = retarget(markdown[slice(*span)])
    return None if target is None else _replace(markdown, span, target)


def _normalise(label: str) -> str:
    """Return a link's label as Markdown compares it: whatever its case and spacing."""
    return " ".join(label.lower().split())


def _replace(markdown: str, span: tuple[int, int], new: str) -> str:
    """Return a text with `new` in place of the characters in a span."""
    start, end = span
    return markdown[:start] + new + markdown[end:]
