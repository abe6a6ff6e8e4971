"""Between a text as its readers see it, and as JSON or Markdown spell it."""

import re

from kubefolio.privacy.decoding import unescape

_JSON = re.compile(r"(?:\.json|\.ipynb|(?:^|/)search(?:_index)?\.js)(?:\.gz|\.br)?$")
_SEARCH_INDEX = re.compile(r"(?:^|/)search(?:_index)?\.js(?:on)?(?:\.gz|\.br)?$")
_JSON_ESCAPE = re.compile(rb'\\[nrtbf/"\\]|(?:\\u[0-9a-fA-F]{4})+')
_MARKUP = r"(?:</?[a-z][^<>\n]*>|[\s*`|\\])"


def is_json(file: str) -> bool:
    """Return whether a file of a site is JSON, or a search index as a script."""
    return bool(_JSON.search(file))


def is_search_index(file: str) -> bool:
    """Return whether a file of a site repeats the text of its pages, without most of their tags."""
    return bool(_SEARCH_INDEX.search(file))


def unescape_json(data: bytes) -> bytes:
    """Return JSON without its own escapes, which nobody reads: the `n` of a line break is no part of the next word."""
    return _JSON_ESCAPE.sub(lambda escape: unescape(escape[0]), data)


def compile_with_markup(value: str) -> re.Pattern[str]:
    """Return a pattern for a value with tags, emphasis, borders of cells or line breaks between its characters."""
    characters = (re.escape(character) for character in value if not re.fullmatch(_MARKUP, character))
    return re.compile(f"(?>{_MARKUP}*)".join(characters), re.IGNORECASE)
