"""Lead the links of a built site to files. Without a server, nothing turns `/cluster/` into a page."""

from __future__ import annotations

import html
import posixpath
import re
from collections.abc import Collection
from functools import partial
from urllib.parse import quote, unquote, urlsplit

_INDEX = "index.html"
_ATTRIBUTES = r"""(?>(?:[^>"']+|"[^"]*"|'[^']*')*)"""
_ELEMENT = re.compile(
    r"<(?:!--.*?-->|textarea\b.*?</textarea"
    rf"|(?P<script>script\b{_ATTRIBUTES}>)(?P<code>.*?)(?=</script)"
    rf"|(?P<name>a|area|audio|embed|iframe|image|img|link|meta|object|source|video)\s{_ATTRIBUTES}>)",
    re.DOTALL | re.IGNORECASE,
)
"""Elements with an address, and those whose text may only look like one."""
_ATTRIBUTE = re.compile(r"""(?P<name>[\w:-]+)\s*=\s*(?P<value>"[^"]*"|'[^']*'|[^\s>]+)""")
_ADDRESS_NAMES = frozenset({"href", "xlink:href", "src", "data", "poster"})
_ADDRESS = re.compile(
    r"(?:(?:https?:)?//(?P<host>[^/?#]+)|(?![a-z][a-z0-9+.-]*:|//))(?P<path>[^?#]*)(?P<rest>.*)",
    re.DOTALL | re.IGNORECASE,
)
"""One on the web, with a host or without."""
_REFRESH = re.compile(r"(?P<start>\d+; *url=)(?P<address>.+)", re.IGNORECASE)
_REDIRECT = re.compile(r"""(?P<start>location\.(?:href ?= ?|replace\()["'`])(?P<address>[^"'`]+)""")
"""In the script of a page that has moved, which keeps the anchor."""


class FileLinks:
    """Rewrites the addresses that lead to a file of the site, so that they work with a server and without."""

    def __init__(self, files: Collection[str], site_url: str) -> None:
        """Take the paths of the site's files, and its URL, which may be empty."""
        url = urlsplit(site_url)
        self._files = frozenset(files)
        self._host = url.netloc.lower()
        self._root = url.path.rstrip("/") + "/"

    def rewrite_document(self, path: str, text: str) -> str:
        """Return the HTML or SVG of a file with each of its addresses rewritten."""
        is_redirect = "http-equiv=refresh" in text.replace('"', "")
        return _ELEMENT.sub(partial(self._rewrite_element, posixpath.dirname(path), is_redirect=is_redirect), text)

    def rewrite_address(self, folder: str, address: str) -> str:
        """Return an address in a folder of the site as a relative one that names a file, as `a/index.html` for `a/`.

        It stays as it is if it leads to another site, or to no file of this one.
        """
        parts = _ADDRESS.fullmatch(address)
        if not parts:
            return address
        host, path = parts["host"], parts["path"]
        may_name_a_file = host.lower() == self._host if host else bool(path)
        if not may_name_a_file:
            return address
        is_absolute = bool(host) or path.startswith("/")
        if is_absolute and not f"{path}/".startswith(self._root):
            return address
        from_root = path[len(self._root) :] if is_absolute else posixpath.join(quote(folder), path)
        target = posixpath.normpath(unquote(from_root))
        page = _INDEX if target == "." else f"{target}/{_INDEX}"
        is_folder = page in self._files
        if not (is_folder or target in self._files):
            return address
        if is_absolute:
            path = quote(posixpath.relpath(f"/{target}", f"/{folder}"))
        if is_folder:
            path = f"{path.rstrip('/')}/{_INDEX}"
        return path + parts["rest"]

    def _rewrite_element(self, folder: str, element: re.Match[str], *, is_redirect: bool) -> str:
        """Return an element of a page in `folder` with its addresses rewritten. Comments and text areas stay.

        A script's code and a `<meta>` only change in a page that `is_redirect`, where they have its new address.
        """
        rewrite_attribute = partial(self._rewrite_attribute, folder)
        if element["script"]:
            code = element["code"]
            if is_redirect:
                code = _REDIRECT.sub(partial(self._rewrite_redirect, folder), code)
            return f"<{_ATTRIBUTE.sub(rewrite_attribute, element['script'])}{code}"
        if element["name"] == "meta":
            return _ATTRIBUTE.sub(rewrite_attribute, element[0]) if is_redirect else element[0]
        names_a_page = element["name"] == "link" and ("canonical" in element[0] or "hreflang" in element[0])
        if not element["name"] or names_a_page:  # nobody follows those from a disk
            return element[0]
        return _ATTRIBUTE.sub(rewrite_attribute, element[0])

    def _rewrite_attribute(self, folder: str, attribute: re.Match[str]) -> str:
        """Return an attribute with its address rewritten, if it has one. That of `content` is in `0; url=ADDRESS`."""
        name = attribute["name"].lower()
        if name not in _ADDRESS_NAMES and name != "content":
            return attribute[0]
        value = attribute["value"]
        value = html.unescape(value[1:-1] if value[0] in "\"'" else value)
        if name == "content":
            rewritten = _REFRESH.sub(partial(self._rewrite_redirect, folder), value)
        else:
            rewritten = self.rewrite_address(folder, value)
        return attribute[0] if rewritten == value else f'{attribute["name"]}="{html.escape(rewritten)}"'

    def _rewrite_redirect(self, folder: str, redirect: re.Match[str]) -> str:
        """Return the start of a redirect, such as `0; url=` or `location.href="`, with its address rewritten."""
        return redirect["start"] + self.rewrite_address(folder, redirect["address"])
