"""Pages as Markdown for AI assistants: `index.md` next to each `index.html`, and `llms-full.txt`."""

from __future__ import annotations

import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page

from kubefolio.core.cache import Results, keep_results
from kubefolio.engines.mkdocs.files import generate_file
from kubefolio.engines.mkdocs.generated import GeneratedPage
from kubefolio.engines.mkdocs.home_map import split_at_map
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.engines.mkdocs.other_plugins import find_encrypting
from kubefolio.engines.mkdocs.theme import language_of
from kubefolio.pipeline.content import Content
from kubefolio.rendering.portfolio.seo import LLMS

log = open_log(__name__)

_NEEDS_PARSER = re.compile(r'kf-prose|<pre\b|<ol class="kf-deps')
"""A note, a README, a block of code, or the steps of a rebuild."""
_MAP = "\N{OBJECT REPLACEMENT CHARACTER}map"
"""Stands for the map while the rest of its page is converted."""
_ROW = re.compile(r"<tr\b.*?</tr>", re.DOTALL)
_CELL = re.compile(r"<t[hd]\b[^>]*>(.*?)</t[hd]>", re.DOTALL)
_TAG = re.compile(r"<[^>]*>")
_LINK_TARGET = re.compile(r"(?<=\]\()[^)]+")
_MARKS = (
    (re.compile(r'<div class="kf-chart__.*?</div>'), ""),
    (re.compile(r'<caption class="kf-common".*?</caption>'), ""),  # it repeats the table's cells
    (
        re.compile(
            r'<svg\b.*?</svg>|<a class="headerlink.*?</a>|<span class="kf-icon[^>]*>[^<]*',
            re.DOTALL,
        ),
        "",
    ),
    (re.compile(r'<a\b[^>]*?\bhref="([^"#][^"]*)"[^>]*>(.*?)</a>', re.DOTALL), r"[\2](\1)"),
    (re.compile(r"<h([1-6])\b[^>]*>"), lambda match: f"\0{'#' * int(match[1])} "),
    (re.compile(r"<li\b[^>]*>|<dt>"), "\0- "),
    (re.compile(r"</dt>"), ": "),
    (re.compile(r"</(?:p|h\d|[uod]l|div|summary)>"), "\0"),
)
"""HTML → Markdown, in this order; \\0 starts a new line, since other white space is collapsed."""
_TEXTS = {f"&#{ord(char)};": char for char in "-./:,+';()%=@"}
"""Entities to decode: characters without a meaning in Markdown. The others stay encoded."""
_TEXTS |= {
    "/&#35;": "/#",
    "[ ": "[",
    " ](": "](",
    " . ": ". ",
    " , ": ", ",
    " .\n": ".\n",
    "\n\n- ": "\n- ",
    "|\n\n|": "|\n|",
}


def add_summaries(files: Files, config: MkDocsConfig, content: Content) -> None:
    """Add `llms.txt` and the feed, unless the owner has such a file, or our pages are only a part of the site."""
    texts = content.build_summaries(config.nav, files.get_file_from_path, config.site_description or "")
    for path, text in texts.items():
        if text and not (content.is_guest or Path(config.docs_dir, path).exists()):
            files.append(generate_file(config, path, text))


def add_markdown(files: Files, config: MkDocsConfig) -> None:
    """Add each page as Markdown, and link to those files in `llms.txt`."""
    if name := find_encrypting(config):
        log.info("pages get no Markdown copies, because %s wouldn't encrypt those", name)
        return
    root = config.site_url or "/"
    texts: dict[str, str] = {}  # both by the URL of the HTML page
    twin_urls: dict[str, str] = {}
    pages = [file.page for file in files.documentation_pages() if file.page and file.page.content]
    with keep_results("markdown", config.site_name, language_of(config)) as results:
        for page in pages:
            url = f"{root}{page.url}"
            path = f"{page.file.dest_uri.removesuffix('html')}md"
            texts[url] = _copy_page(page, results)
            twin_urls[url] = f"{root}{path}"
            twin = generate_file(config, f"{path}.txt", texts[url])
            twin.dest_uri = path  # a source of this name would be a page
            files.append(twin)
    if listing := files.get_file_from_path(LLMS):
        index = listing.content_string
        listed = dict.fromkeys(_LINK_TARGET.findall(index))
        full_text = "\n".join(texts[url] for url in listed if url in texts)
        listing.content_string = _LINK_TARGET.sub(lambda link: twin_urls.get(link[0], link[0]), index)
        files.append(generate_file(config, "llms-full.txt", full_text))


def to_markdown(content: str) -> str:
    """Return a page's HTML as Markdown."""
    from kubefolio.engines.mkdocs.markdown_copy import convert_prose  # noqa: PLC0415  # previews start faster without

    return convert_prose(content)


def _copy_page(page: Page, results: Results) -> str:
    content = page.content or ""
    if isinstance(page, GeneratedPage) and not _NEEDS_PARSER.search(content):
        return _convert_generated(content) + "\n"
    before, drawing, after = split_at_map(content)
    if not drawing:
        return results.recall(to_markdown, content)
    around_map = results.recall(to_markdown, f"{before}<p>{_MAP}</p>{after}")
    return around_map.replace(_MAP, _convert_generated(drawing), 1)


def _convert_generated(text: str) -> str:
    """Return the HTML of our own templates as Markdown. Parsing it would take too long with thousands of pages."""
    for pattern, mark in _MARKS:
        text = pattern.sub(mark, text)
    text = " ".join(_TAG.sub(" ", _ROW.sub(_lay_out_row, text)).split())
    lines = [line.strip(" ") for line in text.split("\0")]
    text = "\n\n".join(line for line in lines if line not in ("", "-"))
    for old, new in _TEXTS.items():
        text = text.replace(old, new)
    return text


def _lay_out_row(row: re.Match[str]) -> str:
    cells = (_TAG.sub(" ", cell).replace("\0", " ").replace("|", "&#124;") for cell in _CELL.findall(row[0]))
    line = f"\0| {' | '.join(cells)} |"
    return line if "<td" in row[0] else f"{line}\0|{' --- |' * row[0].count('<th')}"
