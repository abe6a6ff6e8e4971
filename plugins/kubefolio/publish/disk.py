"""Make a built private site work from a folder on disk too. Its pages stay at their addresses.

Under `file://`, a browser lists a folder instead of showing its `index.html`, takes `/` for the disk's root, loads no
file as a mask, and lets scripts neither fetch a file nor start a worker. It does load other scripts.
"""

from __future__ import annotations

import json
import posixpath
import re
from base64 import b64encode
from collections.abc import Collection, Iterator
from pathlib import Path

from kubefolio.privacy.decoding import list_files
from kubefolio.publish.file_links import FileLinks
from kubefolio.rendering.look import read_disk_script

_SCRIPT = "assets/kubefolio-disk.js"
_BANNER = "kf-demo"
"""Pages in the theme have it, unlike redirects and HTML files that the owner brought."""
_END_OF_HEAD = re.compile(r"</head>|<body\b")
_FONT_PRELOAD = re.compile(r"<link rel=\"?preload\b[^>]*/geist[\w-]*\.woff2[^>]*>")
"""From a disk it fails with an error, though the stylesheet then loads the font."""
_SEARCH_INDEX = re.compile(r"(?P<folder>(?:.*/)?)(?:search/search_index|search)\.json")
"""Of Material, and of Zensical. Each language has one."""
_SIGNATURE = "facts.signature.json"
_STYLESHEET = re.compile(r"(?:.*/)?assets/kubefolio(?:\.\w+)*\.css")
_ICON_CLASS = re.compile(r"kf-icon--([\w-]+)")
_ICON_URL = re.compile(r"""url\("?(?P<file>icons/(?P<name>[\w-]+)\.svg)"?\)""")


def prepare_for_disk(site: Path, site_url: str, *, has_folder_urls: bool) -> None:
    """Change a finished site so that its links, icons and search need no server."""
    files = list_files(site)
    links = FileLinks(files, site_url)
    icons: set[str] = set()
    for path in files:
        is_for_any_address = posixpath.basename(path) == "404.html"  # only a server shows it
        if not path.endswith((".html", ".svg")) or is_for_any_address:
            continue
        built = (site / path).read_bytes().decode("utf-8", "surrogateescape")
        icons.update(_ICON_CLASS.findall(built))
        text = _change_head(path, links.rewrite_document(path, built))
        if text != built:
            (site / path).write_bytes(text.encode("utf-8", "surrogateescape"))
    for path in filter(_STYLESHEET.fullmatch, files):
        inline_icons(site / path, icons)
    scripts = dict(_write_data_as_scripts(site, files, links))
    _write_script(site, scripts, has_folder_urls=has_folder_urls)


def inline_icons(stylesheet: Path, names: Collection[str] | None = None) -> None:
    """Put the icons of these names, or all, into our stylesheet: from a disk, a browser loads no file as a mask."""

    def inline(url: re.Match[str]) -> str:
        """Return an icon's `url()` with the file's data in it; unchanged if the icon is unwanted or missing."""
        icon = stylesheet.parent / url["file"]
        is_wanted = names is None or url["name"] in names
        if not (is_wanted and icon.is_file()):
            return url[0]
        return f'url("data:image/svg+xml;base64,{b64encode(icon.read_bytes()).decode()}")'

    stylesheet.write_bytes(_ICON_URL.sub(inline, stylesheet.read_text("utf-8")).encode())


def _change_head(path: str, page: str) -> str:
    """Return a page of our theme with the script for use from disk, and without the font preload that fails there.

    Any other file stays as it is. `path` is the file's in the site.
    """
    if not (path.endswith(".html") and _BANNER in page):
        return page
    tag = f'<script src="{"../" * path.count("/")}{_SCRIPT}"></script>\n'
    return _END_OF_HEAD.sub(lambda end: tag + end[0], _FONT_PRELOAD.sub("", page), count=1)


def _write_script(site: Path, scripts: dict[str, str], *, has_folder_urls: bool) -> None:
    """Write the script that pages load to work from disk, with its settings filled in.

    `scripts` has the script to load in place of each data file, since a page on disk can't fetch one.
    """
    settings = json.dumps({"scripts": scripts, "hasFolderUrls": has_folder_urls})
    (site / _SCRIPT).parent.mkdir(exist_ok=True)
    (site / _SCRIPT).write_bytes(read_disk_script().replace("SETTINGS", settings, 1).encode())


def _write_data_as_scripts(site: Path, files: Collection[str], links: FileLinks) -> Iterator[tuple[str, str]]:
    """Write each file that our pages fetch as a script too. Yield the paths of both."""
    for path, code in _list_data(site, files, links):
        script = f"{path.removesuffix('.json')}.js"
        # The offline plugin has the same variable in a file of this name. Any other such file is the owner's.
        if script not in files or (site / script).read_bytes().startswith(b"var __index"):
            (site / script).write_bytes(code.encode())
            yield path, script


def _list_data(site: Path, files: Collection[str], links: FileLinks) -> Iterator[tuple[str, str]]:
    """Yield the path of each search index and signed file, with the script that stands for it."""
    for path in files:
        if place := _SEARCH_INDEX.fullmatch(path):
            if index := _read_index(site / path, place["folder"], links):
                yield path, f"var __index = {json.dumps(index)}"  # the themes of both engines look for this
        elif path.endswith(("facts.json", _SIGNATURE)) and path.replace("facts.json", _SIGNATURE) in files:
            yield path, f"var __text = {json.dumps((site / path).read_bytes().decode(errors='replace'))}"


def _read_index(file: Path, folder: str, links: FileLinks) -> object:
    """Return a search index whose results lead to files; None for other data of that name."""
    try:
        index = json.loads(file.read_bytes())
        for entry in index["docs"] if "docs" in index else index["items"]:
            address = links.rewrite_address(folder, f"./{entry['location']}")
            entry["location"] = address.removeprefix("./")
    except ValueError, LookupError, TypeError:
        return None
    return index
