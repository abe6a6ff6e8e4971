"""Find claims and measures in the HTML of a page, also where Markdown and the macros plugin left them as typed."""

from __future__ import annotations

import re
from collections.abc import Callable

from kubefolio.support.frozen import frozen

CODE_TAGS = ("pre", "code", "kbd", "samp")
"""Elements whose text is an example."""
UNSEEN = r"<!--.*?-->|<(?P<raw>script|style|textarea)\b.*?</(?P=raw)>"
"""Parts of HTML that aren't prose."""
NOT_PROSE = re.compile(rf"{UNSEEN}|<(?P<code>{'|'.join(CODE_TAGS)})\b.*?</(?P=code)>", re.DOTALL)

_KIND = "(?P<kind>claim|measure|result)"
_NAME = r"(?P<name>[\w./@-]+)"
_HREF_NAME = r"""(?:\s*/\s*(?=\w)|[^"'>\s])+"""
_QUOTE = r"""(?:["']|&quot;|&[lr][sd]quo;)"""
_ANCHOR = re.compile(rf"""<a\s[^>]*?href=["']?{_KIND}:(?P<name>{_HREF_NAME})[^>]*>(?P<words>.*?)</a>""", re.DOTALL)
_TYPED_LINK = re.compile(rf"\[(?P<words>[^\[\]]*)\]\({_KIND}:{_NAME}\)")
_TYPED_MACRO = re.compile(rf"\{{\{{\s*{_KIND}\({_QUOTE}{_NAME}{_QUOTE}\)(?P<as_text>\.text)?\s*\}}\}}")
_TOKEN = re.compile(rf"{UNSEEN}|<(?P<closes>/?)(?P<tag>[a-z][\w-]*)[^>]*>|[\[{{]", re.DOTALL)
_REST_OF_PHRASE = re.compile(
    r"""(?:
        </?(?:b|strong|em|i|mark)>
        | <(?P<tag>a|abbr|code)\b(?![^>]*headerlink)[^>]*>.*?</(?P=tag)>
        | &\#?\w+;
        | [.,:](?=\w)  # as in 99.9
        | [^<.,;:!?()|•·—。]
    )*""",
    re.DOTALL | re.VERBOSE,
)
"""Words, with their emphasis and links, up to the next punctuation or the end of their element."""


@frozen
class MentionInPage:
    """A claim or a measure in a page."""

    kind: str
    name: str
    words: str
    """The owner's HTML for it; empty for a macro."""
    may_link: bool
    """False inside another link, such as a card."""


def replace_mentions(
    html: str, render: Callable[[MentionInPage], str], remark: Callable[[MentionInPage], str] = lambda _mention: ""
) -> str:
    """Return HTML with each claim and measure replaced, except for examples in code.

    What `remark` returns for a mention is put at the end of the phrase that the mention is in.
    """
    if not any(kind in html for kind in ("claim", "measure", "result:")):
        return html
    parts = []
    open_tags: set[str] = set()
    done = 0
    for token in _TOKEN.finditer(html):
        if token.start() < done:
            continue
        is_code = not open_tags.isdisjoint(CODE_TAGS)
        if match := _match_mention(html, token.start(), is_code=is_code):
            groups = match.groupdict()
            may_link = not ("a" in open_tags or groups.get("as_text"))
            parts.append(html[done : match.start()])
            mention = MentionInPage(match["kind"], match["name"], groups.get("words", ""), may_link)
            parts.append(render(mention))
            done = match.end()
            if remarked := remark(mention):
                rest = _read_rest_of_phrase(html, done)
                parts += [rest, remarked]
                done += len(rest)
        elif token["closes"]:
            open_tags.discard(token["tag"])
        elif token["tag"]:
            open_tags.add(token["tag"])
    return "".join((*parts, html[done:]))


def _read_rest_of_phrase(html: str, start: int) -> str:
    """Return the phrase from a position on; empty if it has another mention, to which a remark would seem to belong."""
    match = _REST_OF_PHRASE.match(html, start)
    rest = match[0].rstrip() if match else ""
    tokens = _TOKEN.finditer(html, start, start + len(rest))
    has_mention = any(_match_mention(html, token.start(), is_code=False) for token in tokens)
    return "" if has_mention else rest


def _match_mention(html: str, at: int, *, is_code: bool) -> re.Match[str] | None:
    anchor = _ANCHOR.match(html, at)
    if anchor or is_code:
        return anchor
    return _TYPED_LINK.match(html, at) or _TYPED_MACRO.match(html, at)
