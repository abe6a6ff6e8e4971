"""Show notes on generated pages. A page carries its note in its front matter, so a preview renders both again."""

import importlib
import json
from collections.abc import Mapping
from urllib.parse import quote, unquote

from markdown import Markdown
from markdown.postprocessors import Postprocessor

from kubefolio.authoring.notes import name_note
from kubefolio.engines.zensical.source import Source
from kubefolio.pipeline.build import Build
from kubefolio.rendering.markdown_extension import KubefolioExtension, find_page, folder_of
from kubefolio.rendering.own_words import SLOT, lower_headings, move_links, render_own_words
from kubefolio.support.language import use_language

_KEY = "own_words"


def keep_pages_of_notes(build: Build) -> None:
    """Let the notes on applications be pages too, as they always were here, unless that gives an alias away."""
    notes = build.links.notes
    made = {file.path for file in build.made}
    for path in tuple(notes.paths):
        has_free_address = f"{path.removesuffix('.md')}/index.md" not in made
        if has_free_address and build.links.names.is_public(name_note(path)):
            notes.paths.remove(path)


def pack_note(file: Source, meta: Mapping[str, object], markdown: str, page_list: str) -> dict[str, str]:
    """Return the front matter that carries a note. It's quoted, or Zensical would check its links from there."""
    front = json.dumps({**meta, "is_note": True}, default=str)
    return {_KEY: quote(json.dumps([markdown, file.src_uri, file.url, front, page_list]))}


class NotesExtension(KubefolioExtension):
    """Our Markdown extension, which also renders the note of a generated page."""

    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802  # Markdown's name
        super().extendMarkdown(md)
        if self._prose:
            md.postprocessors.register(_Note(md, self._prose.language), "kubefolio-note", -20)


class _Note(Postprocessor):
    def __init__(self, md: Markdown, language: str) -> None:
        super().__init__(md)
        self._language = language

    def run(self, text: str) -> str:
        folder, _, meta = find_page(self.md)
        if SLOT not in text or _KEY not in meta:
            return text
        markdown, path, url, front, page_list = json.loads(unquote(str(meta[_KEY])))
        note = importlib.import_module("zensical.markdown.render").render(markdown, path, url, front)["content"]
        note = move_links(lower_headings(note), folder_of(path), folder)
        with use_language(self._language):
            return text.replace(SLOT, render_own_words(note, page_list), 1)
