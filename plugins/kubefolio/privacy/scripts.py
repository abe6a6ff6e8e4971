"""Find scripts in pages that the theme didn't write, and make the Content-Security-Policy.

The theme writes the same inline scripts into every page, including `404.html`, which contains no other content.
"""

import base64
import hashlib
import html
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import NamedTuple

from kubefolio.privacy.decoding import list_pages
from kubefolio.support.mermaid import has_diagram

DOCUMENTS = (".html", ".htm", ".xhtml", ".svg")
"""Files that can contain scripts."""
THEME = "404.html"

_ATTRIBUTES = rb"(?:[^>\"']|\"[^\"]*\"|'[^']*')*"
_SCRIPT = re.compile(
    rb"<!--.*?-->|<script\b(?P<attributes>" + _ATTRIBUTES + rb")>(?P<body>.*?)</script\s*>", re.DOTALL | re.IGNORECASE
)
_TAG = re.compile(rb"<!--.*?-->|<[a-zA-Z][\w:-]*(?:[\s/]" + _ATTRIBUTES + rb")?>", re.DOTALL)
_HANDLER = re.compile(rb"[\s/\"']on[a-z]{3,}\s*=", re.IGNORECASE)
_RUNS = re.compile(rb"=\s*[\"']?\s*(?:javascript\s*:|vbscript\s*:|data\s*:\s*text/html)", re.IGNORECASE)
_DOES_NOTHING = re.compile(rb"(?<=\s)href=([\"']?)javascript:(?:void\(0\);?|;)\1(?=[\s>])")
"""A link that only serves as a button, such as Material's for `search.share`."""
_ADDRESS = re.compile(rb"\s(?:href|src)=([\"']?)[\w./#-]*\1(?=[\s>])")
"""An address within the site, which differs from page to page."""
_BLANK = re.compile(rb"[\x00-\x1f]")
_SUSPECTS = (
    re.compile(rb"on(?<=[\s\"'/]on)[a-z]{3,30}\s*="),
    re.compile(
        rb"=\s*[\"']?(?:[\x00-\x20]*(?:javascript|vbscript|data\s*:\s*text/html|[jvd][^\"'>]{0,20}[&\x00-\x1f])"
        rb"|&(?:#0*(?:106|74|118|86|100|68|[12]?\d|3[012])(?!\d)|#x0*(?:[64]a|[75]6|[64]4|1?[0-9a-f]|20)(?![0-9a-f])"
        rb"|tab;|newline;))"
    ),
)
"""A document without these runs nothing but scripts."""
_ELSEWHERE = re.compile(rb"\ssrc\s*=\s*[\"']?\s*(?:[a-z][a-z0-9+.-]*:|//)", re.IGNORECASE)
REDIRECT = b'var anchor=window.location.hash.substr(1);location.href=""+(anchor?""+anchor:"")'
"""Written by mkdocs-redirects for a page that moved."""
_PAGE_DATA = re.compile(
    rb'\s*// Current page data\n(?:\s*var mkdocs_page_\w+ = (?:null|"(?:[^"\\<\n]|\\[\w"\\])*");)+\s*'
)
"""Written by MkDocs' theme `readthedocs`: title and address of the page, as constants."""
_LIGHTBOX = re.compile(
    rb'const lightbox = GLightbox\(\{(?:"\w+": (?:true|false|"\w*")(?:, )?)*\}\);\s*'
    rb"(?:document\$\.subscribe\(\(\) ?=> ?\{ lightbox\.reload\(\);? \}\);\s*)?"
)
"""Written by mkdocs-glightbox: its options, as constants."""
_SOURCE = re.compile(rb"\ssrc\s*=", re.IGNORECASE)
_TYPE = re.compile(rb"\stype\s*=\s*[\"']?\s*([^\s\"'>]*)", re.IGNORECASE)
_SCRIPT_TYPES = frozenset({b"", b"module", b"text/javascript", b"application/javascript"})
_PATH = re.compile(rb"\"[^\":\\]*\"|'[^':\\]*'")
_MINIFIED_PATH = re.compile(rb"`[\w./-]*`")
"""It stays in a script's shape, because `public.yml` has digests of those."""
_QUOTED = re.compile(rb"\"[^\"]*\"|'[^']*'")


class Script(NamedTuple):
    """Something in a page that could run."""

    line: int
    reason: str
    name: str
    """What an exception calls it."""
    code: str
    """What tells it from others, the same on every page."""


def _inline(match: re.Match[bytes]) -> str:
    """Return the hash of an inline script, for the Content-Security-Policy; empty for other elements."""
    attributes = match["attributes"]
    if attributes is None or _SOURCE.search(attributes):
        return ""
    kind = _TYPE.search(attributes)
    if kind and kind[1].lower() not in _SCRIPT_TYPES:
        return ""
    return "sha256-" + base64.b64encode(hashlib.sha256(match["body"]).digest()).decode()


def known_scripts(site: Path) -> frozenset[bytes] | None:
    """Return the theme's own scripts, which are also in `404.html`; None if there's no such page."""
    page = site / THEME
    if not page.is_file():
        return None
    shapes = (_MINIFIED_PATH.sub(b'""', _shape(match)) for match in _SCRIPT.finditer(page.read_bytes()))
    return frozenset({REDIRECT, *_read_theme_scripts(), *shapes})


@cache
def _read_theme_scripts() -> frozenset[bytes]:
    """Return the scripts in the templates of Material and Zensical: a 404 page needn't have them all."""
    shapes: set[bytes] = set()
    for package in ("material", "zensical_ui"):
        spec = find_spec(package)
        if spec and spec.origin:
            templates = Path(spec.origin).parent / "templates"
            for template in (*templates.glob("*.html"), *templates.glob("partials/**/*.html")):
                shapes.update(map(_shape, _SCRIPT.finditer(template.read_bytes())))
    return frozenset(shapes)


def _shape(match: re.Match[bytes]) -> bytes:
    """Return a script without paths, which differ from page to page; for an external one, its address."""
    source = _SOURCE.search(match["attributes"] or b"")
    return match["attributes"][source.start() :] if source else _PATH.sub(b'""', match["body"] or b"")


def find_scripts(document: bytes, known: frozenset[bytes] = frozenset()) -> Iterator[Script]:
    """Yield everything that could run and isn't known."""
    for match in _SCRIPT.finditer(document):
        shape = _shape(match)
        is_known = shape in known or _MINIFIED_PATH.sub(b'""', shape) in known
        if is_known or (match["attributes"] == b"" and _PAGE_DATA.fullmatch(match["body"])):
            continue
        if _LIGHTBOX.fullmatch(match["body"] or b"") and _inline(match):
            continue
        if name := _inline(match):
            yield Script(_line(document, match), f"an inline script that isn't the theme's, {name}", name, _bare(shape))
        elif match["attributes"] and _ELSEWHERE.search(html.unescape(match["attributes"].decode("latin-1")).encode()):
            address = re.sub(r"(?i)^src ?= ?", "", _bare(shape)).partition(" ")[0]
            yield Script(_line(document, match), "a script from another site", "another origin", address)
    lower = document.lower()
    if any(suspect.search(lower) for suspect in _SUSPECTS):
        for match in _TAG.finditer(document):
            if reason := _what_runs(match[0]):
                yield Script(_line(document, match), reason, reason, _bare(_ADDRESS.sub(b"", match[0])))


def _bare(code: bytes) -> str:
    """Return code without what a minifier of HTML changes: quotes and white space."""
    return " ".join(code.translate(None, b"\"'").decode("utf-8", "replace").split())


def _what_runs(tag: bytes) -> str:
    if tag.startswith(b"<!--"):
        return ""
    if _HANDLER.search(tag) and _HANDLER.search(_QUOTED.sub(b'""', tag)):
        return "an attribute that runs a script"
    tag = _DOES_NOTHING.sub(b"", tag)
    if b"=" in tag and _RUNS.search(_BLANK.sub(b"", html.unescape(tag.decode("latin-1")).encode())):
        return "a link that runs a script"
    return ""


def _line(document: bytes, match: re.Match[bytes]) -> int:
    return document.count(b"\n", 0, match.start()) + 1


DIRECTIVES = {
    "default-src": "'none'",
    "base-uri": "'self'",
    "connect-src": "'self'",
    "font-src": "'self'",
    "form-action": "'none'",
    "frame-ancestors": "'self'",
    "frame-src": "'self'",
    "img-src": "'self' data:",
    "manifest-src": "'self'",
    "media-src": "'self'",
    "object-src": "'self'",
    "script-src": "'self'",
    "style-src": "'self'",
    "worker-src": "'self'",
}
"""What a page may do; nginx.conf has the same, since there inline scripts became files."""
INLINE = "'unsafe-inline'"

Sources = Mapping[str, Sequence[str]]
"""What the owner adds to each directive."""


def policy(document: bytes = b"", allowed: Sources | None = None) -> str:
    """Return the Content-Security-Policy of a page that the gate has read, which allows its inline scripts."""
    rules = dict(DIRECTIVES)
    for directive, sources in (allowed or {}).items():
        rules[directive] = " ".join((rules.get(directive, "'self'"), *sources)).removeprefix("'none' ")
    if INLINE not in rules["script-src"]:  # next to a hash, browsers ignore it
        hashes = sorted({_inline(match) for match in _SCRIPT.finditer(document)} - {""})
        rules["script-src"] += "".join(f" '{digest}'" for digest in hashes)
    if has_diagram(document.decode("latin-1")):  # Mermaid styles what it draws
        rules["style-src"] += f" {INLINE}"
    return "; ".join(f"{name} {value}" for name, value in rules.items())


def render_policy_tag(document: bytes, allowed: Sources | None) -> str:
    """Return the policy of a page as an element for its head."""
    rules = policy(document, allowed).replace("frame-ancestors 'self'; ", "")  # for headers only
    return f'<meta http-equiv="Content-Security-Policy" content="{rules}">'


def add_policies(site: Path, allowed: Sources | None = None, *, mark: str = "") -> None:
    """Write its policy into each page, for hosts that can't set headers.

    With `mark`, a page that got a policy also gets an empty file with its name and this ending.
    """
    for page in list_pages(site):
        with (site / page).open("r+b") as file:  # it only grows, and truncating it would take longer than writing
            document = file.read()
            tag = f"<head>\n{render_policy_tag(document, allowed)}"
            file.seek(0)
            file.write(document.replace(b"<head>", tag.encode(), 1))
        if mark and b"<head>" in document:
            (site / f"{page}{mark}").touch()
