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

REDIRECTS = yaml.safe_load((Path(__file__).parents[1] / "guide/redirects.yml").read_text("utf-8"))
# The refresh works without JavaScript. The script only adds the anchor, which a refresh drops.
REDIRECT_PAGE = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<link rel="canonical" href="{url}">
<script>location.replace("{url}" + location.hash)</script>
<meta http-equiv="refresh" content="0; url={url}">
<p>This page has <a href="{url}">moved</a>.</p>
</html>
"""
MOVED_SECTIONS = "<script>{{ const url = {urls}[location.hash]; if (url) location.replace(url) }}</script>"


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add a page at each old address that leads to the new one."""
    for old_path, new_path in REDIRECTS["pages"].items():
        old_file = File(old_path, config.docs_dir, config.site_dir, config.use_directory_urls)
        new_file = files.get_file_from_path(new_path)
        if new_file is None:
            log.warning("redirects.yml: %s leads to %s, which doesn't exist", old_path, new_path)
            continue
        content = REDIRECT_PAGE.format(url=new_file.url_relative_to(old_file))
        files.append(File.generated(config, old_file.dest_uri, content=content))
    return files


def on_page_content(html: str, page: Page, files: Files, **_: object) -> str:
    """Put each lost anchor into the heading that has taken its place, or send its visitors to another page."""
    moved = {}
    for anchor, target in REDIRECTS["anchors"].get(page.file.src_uri, {}).items():
        path, separator, heading = target.partition("#")
        if file := files.get_file_from_path(path):
            moved[f"#{anchor}"] = file.url_relative_to(page.file) + separator + heading
        # Without JavaScript, the anchor of a section that's on another page leads to the title.
        place = r'<h1 id=".+?">' if file else rf'<h\d id="{target}">'
        html, count = re.subn(place, rf'\g<0><span id="{anchor}"></span>', html)
        if not count:
            log.warning("redirects.yml: %s has no heading #%s for #%s", page.file.src_uri, target, anchor)
    return html + MOVED_SECTIONS.format(urls=json.dumps(moved)) if moved else html
