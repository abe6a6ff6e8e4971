"""A hook of `guide/mkdocs.yml` that keeps the addresses and anchors in `guide/redirects.yml` working."""

from __future__ import annotations

import json
import logging
import re
from pathlib import Path

import yaml
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

log = logging.getLogger("mkdocs.hooks.redirects")

_REDIRECTS = yaml.safe_load((Path(__file__).parents[1] / "redirects.yml").read_text("utf-8"))
# The refresh works without JavaScript. The script also follows the anchor, which a refresh drops.
_REDIRECT_PAGE = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<link rel="canonical" href="{page}">
<script>const url = {urls}[location.hash]; location.replace(url || "{page}" + location.hash)</script>
<meta http-equiv="refresh" content="0; url={url}">
<p>This page has <a href="{url}">moved</a>.</p>
</html>
"""
_MOVED_SECTIONS = "<script>{{ const url = {urls}[location.hash]; if (url) location.replace(url) }}</script>"


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add a page at each old address that leads to the new one."""
    for old_path in _REDIRECTS["pages"]:
        old_file = File(old_path, config.docs_dir, config.site_dir, config.use_directory_urls)
        url = _find_url(old_file, "", files)
        urls = {f"#{anchor}": _find_url(old_file, anchor, files) for anchor in _list_lost_anchors(old_path)}
        content = _REDIRECT_PAGE.format(url=url, page=url.partition("#")[0], urls=json.dumps({"": url} | urls))
        files.append(File.generated(config, old_file.dest_uri, content=content))
    return files


def on_page_content(html: str, page: Page, files: Files, **_: object) -> str:
    """Put each lost anchor into the heading that has taken its place, or send its visitors to another page."""
    moved = {}
    for anchor in _list_lost_anchors(page.file.src_uri):
        path, heading = _follow(page.file.src_uri, anchor)
        if path != page.file.src_uri:
            moved[f"#{anchor}"] = _find_url(page.file, anchor, files)
            heading = ""  # without JavaScript, the anchor leads to the title
        place = rf'<h\d id="{heading}">' if heading else r'<h1 id=".+?">'
        html, count = re.subn(place, rf'\g<0><span id="{anchor}"></span>', html)
        if not count:
            log.warning("redirects.yml: %s has no heading #%s for #%s", path, heading, anchor)
    return html + _MOVED_SECTIONS.format(urls=json.dumps(moved)) if moved else html


def _list_lost_anchors(path: str) -> list[str]:
    """Return the anchors that a page lost, under this name or a later one."""
    later_path = _REDIRECTS["pages"].get(path, "").partition("#")[0]
    return [*_REDIRECTS["anchors"].get(path, ()), *(_list_lost_anchors(later_path) if later_path else ())]


def _follow(path: str, anchor: str) -> tuple[str, str]:
    """Return today's page and anchor for old ones, which may have moved several times."""
    if target := _REDIRECTS["anchors"].get(path, {}).get(anchor):
        new_path, _, heading = target.partition("#")
        return _follow(new_path, heading) if new_path.endswith(".md") else _follow(path, target)
    if target := _REDIRECTS["pages"].get(path):
        new_path, _, heading = target.partition("#")
        return _follow(new_path, anchor or heading)
    return path, anchor


def _find_url(old_file: File, anchor: str, files: Files) -> str:
    path, heading = _follow(old_file.src_uri, anchor)
    file = files.get_file_from_path(path)
    if file is None:
        log.warning("redirects.yml: %s leads to %s, which doesn't exist", old_file.src_uri, path)
        return ""
    return file.url_relative_to(old_file) + (f"#{heading}" if heading else "")
