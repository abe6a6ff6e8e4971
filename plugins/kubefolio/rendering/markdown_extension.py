"""Claims, measures and notices in hand-written Markdown, as a Python-Markdown extension for any engine.

- `[30+ applications](claim:applications)` becomes the claim with its verdict and evidence.
- `[35](measure:applications.total)` becomes the current value. Other Markdown viewers show the text as written.
- `[60 services](claim:mine)` is the owner's word, which nothing checks.
- A table with a link like `[6 h](result:backups.recovery_point)` becomes a table of results.
- They also work in HTML blocks, and so do `{{ claim("id") }}` and `{{ measure("id") }}` without the macros plugin.
- Notices go below the heading, and the time of the data at the end.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any
from xml.etree.ElementTree import Element

from markdown import Extension, Markdown
from markdown.extensions.toc import strip_tags
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor
from markdown.treeprocessors import Treeprocessor
from markupsafe import Markup

from kubefolio.claims import ClaimResult
from kubefolio.claims.check import describe_other_numbers, find_other_numbers
from kubefolio.facts.past.history import History
from kubefolio.measures import Measurement
from kubefolio.measures.named_kinds import describe_unsaved_count
from kubefolio.measures.part_and_total import explain_unknown_in_page
from kubefolio.rendering.comments import empty_long_comments
from kubefolio.rendering.components.diagnosis import hide_diagnosis, word_for_visitors
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.labels import Labels
from kubefolio.rendering.components.verdict import MY_WORD, render_caveat, render_claim, render_measure
from kubefolio.rendering.escaped_mentions import EscapedMentions
from kubefolio.rendering.excerpts import ExcerptLinks
from kubefolio.rendering.macros.unmasking import register_unmasking
from kubefolio.rendering.mentions import MentionInPage, replace_mentions
from kubefolio.rendering.own_words import render_private_mark
from kubefolio.rendering.prompts import remove_prompts
from kubefolio.rendering.published_todos import find_published_todos
from kubefolio.rendering.repeated_dates import add_missing_date, drop_repeated_dates, drop_repeated_source
from kubefolio.rendering.results import ResultTables
from kubefolio.rendering.typed_blocks import TypedBlocks
from kubefolio.support.errors import PageError
from kubefolio.support.language import use_language
from kubefolio.support.owner_file import suggest
from kubefolio.support.problems import Place, Problem, Severity

_OURS = re.compile(r'class="kf-(?!left|center|right|word"|prompt")')
_OPENS = re.compile(r"<(?:div|section|header)\b")
_CLOSES = re.compile(r"</(?:div|section|header)>")
_ALIGNED = re.compile(r"text-align: (left|center|right);")


NO_FRAME = Markup(), Markup()
"""No notices and no footer."""


@dataclass(repr=False)  # mkdocs-macros prints the configuration
class Prose:
    """The names that hand-written pages can refer to, and the errors found in them."""

    verdicts: Mapping[str, ClaimResult]
    measured: Mapping[str, Measurement]
    language: str
    frame: Callable[[str], tuple[Markup, Markup]]
    """Returns what stands below the heading and at the end of the page at an address."""
    lay_out: Callable[[str, str, str], str]
    """Returns the HTML of a page, by its path below docs/, that is made from its parts."""
    adapt: Callable[[str, str], str]
    """Returns HTML of ours with links to where generated pages are, for the page at an address."""
    frames_all: bool
    """Whether pages whose macros may print data get notices and a footer, or only those with HTML of ours."""
    original: str = ""
    """Language of untranslated pages; empty if there are none."""
    translated: frozenset[str] = frozenset()
    """Paths of the translated pages, relative to docs/."""
    errors: list[Problem] = field(default_factory=list)
    """References that don't exist; the caller logs and clears them."""
    warnings: list[Problem] = field(default_factory=list)
    keeps_tables: bool = False
    """Whether tables stay as Markdown makes them, with inline styles."""
    pasts: Mapping[str, History] = field(default_factory=dict)
    """The history of each cluster, by its name."""
    macros: Callable[[str, str], Mapping[str, object]] = lambda _page, _path: {}
    """Returns the macros of a page, by its address and its path below docs/."""
    is_private: bool = False
    """Whether pages say why a value is missing."""
    labels: Labels = field(default_factory=Labels)
    advice: list[Problem] = field(default_factory=list)
    """What the owner should know about the pages. Unlike warnings, it stops no build."""
    locate_mistake: Callable[[str, str], Problem] = lambda _path, text: Problem(Severity.ERROR, text)
    """Returns a mistake in a block with its file and line, by the page's path below docs/."""
    relink: Callable[[str, str, str | None], str] = lambda markdown, _path, _page: markdown
    """Returns Markdown with the links that this edition can have, by its page's path and address."""
    private: frozenset[str] = frozenset()
    """Paths of the pages that the public site leaves out."""
    without_data: frozenset[str] = frozenset()
    """Paths of the pages whose only cluster data is in claims and measures, if they have any."""
    with_facts: set[str] = field(default_factory=set)
    """Paths of the pages whose macros have read the facts, which they may print as plain text."""
    has_snapshot: bool = False
    """Whether the facts of any cluster are from a snapshot."""

    def link_measure(self, taken: Measurement, page: str) -> str:
        """Return a value as a link to its evidence."""
        if self.has_snapshot and (advice := describe_unsaved_count(taken)):
            self.advice.append(Problem(Severity.ADVICE, advice))
        return self.adapt(render_measure(taken if self.is_private else hide_diagnosis(taken), page), page)

    def place_problems(self, page: Place) -> None:
        """Give the page that has just been rendered to the problems that don't have a file yet."""
        for problems in (self.errors, self.warnings, self.advice):
            problems[:] = (problem if problem.file else problem.at(page) for problem in problems)

    def _word(self, verdict: ClaimResult) -> ClaimResult:
        return verdict if self.is_private else word_for_visitors(verdict)

    def replace_links(self, html: str, page: str) -> str:
        """Return HTML with its claims and measures as links to their evidence."""
        return replace_mentions(html, lambda mention: self._render_mention(mention, page), self._render_caveat)

    def spell_out(self, html: str) -> str:
        """Return HTML with its claims and measures as text, for a menu or an excerpt."""
        quiet = replace(self, errors=[], warnings=[])  # the page itself reports them

        def render_as_text(mention: MentionInPage) -> str:
            return quiet._render_mention(replace(mention, may_link=False), "")  # noqa: SLF001

        with use_language(self.language):
            return self.labels.in_html(replace_mentions(html, render_as_text, self._render_caveat))

    def _render_caveat(self, mention: MentionInPage) -> str:
        verdict = self.verdicts.get(mention.name) if mention.kind == "claim" else None
        return render_caveat(verdict) if verdict else ""

    def _render_mention(self, mention: MentionInPage, page: str) -> str:
        name = mention.name
        words = Markup(mention.words)  # noqa: S704  # HTML of the page itself
        if name == MY_WORD:
            return f'<span class="kf-word">{words}</span>'
        try:
            if mention.kind != "claim":
                taken = find(self.measured, name, "measure", "The Measures page lists them")
                return self.link_measure(taken, page) if mention.may_link else encode(taken.text)
            verdict = find(self.verdicts, name, "claim", "Add it to claims.yml")
        except PageError as error:
            self.errors += error.problems
            return str(words)
        words = words or encode(verdict.claim.sentence)
        if other := find_other_numbers(words.striptags(), verdict.claim):
            self.warnings.append(Problem(Severity.FAULT, describe_other_numbers(other, verdict.claim)))
        if other or not mention.may_link:  # a build that goes on mustn't tick a number that nothing has checked
            return words
        return self.adapt(render_claim(self._word(verdict), words, page, with_caveat=False), page)

    def render(self, html: str, page: str, path: str, *, in_parts: bool, is_note: bool = False) -> str:
        """Return a page's HTML with its claims, measures, notices and footer.

        Pages with a template of their own (`in_parts`) may have the date in it. A note gets the notices of its page.
        """
        code = "" if path in self.translated else self.original
        with use_language(self.language):
            try:
                verdicts = list(map(self._word, self.verdicts.values()))
                html = ResultTables(verdicts, self.pasts, self.adapt, page, path).replace_tables(html)
            except PageError as error:
                self.errors += error.problems
            html = self.labels.in_html(self.replace_links(html, page))
            may_have_data = self.frames_all and path not in self.without_data
            has_data = _OURS.search(html) or path in self.with_facts or may_have_data
            above, below = self.frame(page) if has_data and not is_note else NO_FRAME
            if path in self.private:
                above = render_private_mark() + above
            if in_parts:
                above = Markup('<div class="kf-in">{}</div>\n').format(above) if above else above
                try:
                    html = f"{above}{self.labels.in_html(self.lay_out(path, html, page))}"
                except PageError as error:
                    self.errors += error.problems
                html = add_missing_date(drop_repeated_source(drop_repeated_dates(html)), below)
                return f'<div lang="{code}">{html}</div>' if code else html
        head, heading, rest = drop_repeated_source(html).partition("</h1>")
        if code and heading:
            head = head.replace("<h1", f'<h1 lang="{code}"', 1)
            rest = f'<div lang="{code}">{rest}</div>'
        elif code:
            head = f'<div lang="{code}">{head}</div>'
        is_in_layout = len(_OPENS.findall(head)) > len(_CLOSES.findall(head))  # such as the owner's hero
        if heading and not is_in_layout:
            return f"{head}{heading}{above}{rest}{below}"
        return f"{above}{head}{heading}{rest}{below}"


def find[T](known: Mapping[str, T], name: str, kind: str, hint: str) -> T:
    """Return a claim or a measurement by name."""
    if name in known:
        return known[name]
    text = explain_unknown_in_page(name, known) if kind == "measure" else suggest(kind, name, known)
    raise PageError(text if text.endswith("?") else f"{text}. {hint}")


class _Relink(Preprocessor):
    """Resolves the links that macros and snippets have added to a page."""

    def __init__(self, md: Markdown, prose: Prose) -> None:
        super().__init__(md)
        self._prose = prose

    def run(self, lines: list[str]) -> list[str]:
        page, path, meta = find_page(self.md)
        if "generated" in meta or not path:
            return lines
        if "excerpt" in self.md.treeprocessors:  # `ExcerptLinks` starts from the post's address
            page = folder_of(self.md.treeprocessors["excerpt"].page.url)  # type: ignore[attr-defined]
        return self._prose.relink("\n".join(lines), path, page).split("\n")


class _HideComments(Preprocessor):
    """Keeps Markdown from showing a comment as text, also one that a macro or a snippet has added."""

    def run(self, lines: list[str]) -> list[str]:
        return empty_long_comments("\n".join(lines)).split("\n")


class _Links(Postprocessor):
    """Replaces links in whole pages only: the table of contents also runs each heading through postprocessors."""

    is_whole = False

    def __init__(self, md: Markdown, prose: Prose) -> None:
        super().__init__(md)
        self._prose = prose

    def run(self, text: str) -> str:
        contents = getattr(self.md, "toc_tokens", [])
        if not self.is_whole:  # anchors are made before the contents, and mustn't change with a value; the title after
            return self._prose.spell_out(text) if contents else text
        self.is_whole = False
        if "excerpt" in self.md.treeprocessors:  # the blog's list of posts has no room for evidence
            return self._prose.spell_out(text)
        page, path, meta = find_page(self.md)
        if "generated" in meta or _is_fragment(self.md):
            return text
        self._spell_out_contents(contents)
        self._label_titles()
        is_note = "is_note" in meta or not path  # what a plugin converts without a page needs no notices either
        html = self._prose.render(text, page, path, in_parts=meta.get("prose") is False, is_note=is_note)
        for todo in find_published_todos(f"{remove_prompts(html)}\n{meta.get('description', '')}"):
            self._prose.advice.append(Problem(Severity.ADVICE, todo))
        self._prose.place_problems(Place(f"docs/{path}"))
        return html

    def _label_titles(self) -> None:
        """Put labels into the page's title and description, where a macro may have put a private name."""
        page = None
        if "relpath" in self.md.treeprocessors:
            page = self.md.treeprocessors["relpath"].file.page  # type: ignore[attr-defined]
        elif "rendering_context" in self.md.preprocessors:
            page = self.md.preprocessors["rendering_context"].page  # type: ignore[attr-defined]
        if page is None:
            return
        with use_language(self._prose.language):
            for name in ("title", "rendered_metadata_title"):
                title = str(getattr(page, name, None) or "")
                if (labelled := self._prose.labels.in_text(title)) != title:
                    setattr(page, name, labelled)
            for name in ("title", "description"):
                if isinstance(page.meta.get(name), str):
                    page.meta[name] = self._prose.labels.in_text(page.meta[name])

    def _spell_out_contents(self, headings: list[dict[str, Any]]) -> None:
        for heading in headings:
            html = self._prose.spell_out(heading["html"])
            if html != heading["html"]:
                heading.update(html=html, name=strip_tags(html))
            self._spell_out_contents(heading["children"])


def _is_fragment(md: Markdown) -> bool:
    """Return whether a plugin converts a part of a page, such as a docstring. We get it again with the whole page."""
    steps = md.treeprocessors
    is_whole_page = "mkdocs_extract_title" in steps or "properdocs_extract_title" in steps
    return "mkdocstrings_ids" in steps or ("relpath" in steps and not is_whole_page)


def find_page(md: Markdown) -> tuple[str, str, Mapping[str, object]]:
    """Return URL, path and front matter of the page that's being rendered, by MkDocs or Zensical.

    Zensical resolves links from the folder of the Markdown file, so its URL is that folder.
    """
    if "relpath" in md.treeprocessors:
        file = md.treeprocessors["relpath"].file  # type: ignore[attr-defined]
        return folder_of(file.url.removeprefix("./")), file.src_uri, file.page.meta if file.page else {}
    if "rendering_context" in md.preprocessors:
        page = md.preprocessors["rendering_context"].page  # type: ignore[attr-defined]
        return folder_of(page.path), page.path, page.meta
    return "", "", {}


def folder_of(path: str) -> str:
    return "".join(path.rpartition("/")[:2])


class _MarkWholePage(Treeprocessor):
    def __init__(self, md: Markdown, links: _Links) -> None:
        super().__init__(md)
        self._links = links

    def run(self, root: Element) -> None:  # noqa: ARG002  # Markdown's signature
        self._links.is_whole = True


class _AlignByClass(Treeprocessor):
    """Align table columns with classes: a strict Content-Security-Policy blocks inline styles."""

    def run(self, root: Element) -> None:
        for cell in (cell for tag in ("th", "td") for cell in root.iter(tag)):
            style = _ALIGNED.fullmatch(cell.get("style", ""))
            if side := style[1] if style else cell.get("align"):
                cell.attrib.pop("style", None)
                cell.attrib.pop("align", None)
                cell.set("class", f"{cell.get('class', '')} kf-{side}".strip())


class KubefolioExtension(Extension):
    """The extension. Its option `prose` has the names that pages can refer to."""

    def __init__(self, prose: Prose | None = None) -> None:
        """Without `prose`, only tables and masked text change."""
        super().__init__()
        self._prose = prose

    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802  # Markdown's name
        register_unmasking(md)
        if not (self._prose and self._prose.keeps_tables):
            md.treeprocessors.register(_AlignByClass(md), "kubefolio-align", 5)
        if prose := self._prose:
            blocks = TypedBlocks(
                md,
                lambda: prose.macros(*find_page(md)[:2]),
                prose.errors,
                lambda problem: prose.locate_mistake(find_page(md)[1], problem),
            )
            md.preprocessors.register(_HideComments(md), "kubefolio-comments", 31.5)
            md.preprocessors.register(_Relink(md, prose), "kubefolio-relink", 31)  # right after snippets
            md.treeprocessors.register(blocks, "kubefolio-blocks", 30)  # before quotes and emphasis are replaced
            md.treeprocessors.register(ExcerptLinks(md), "kubefolio-excerpt", 7)  # before links are resolved
            md.treeprocessors.register(EscapedMentions(md), "kubefolio-escapes", 1)  # before escapes are undone
            links = _Links(md, prose)
            md.treeprocessors.register(_MarkWholePage(md, links), "kubefolio-last", -10)
            md.postprocessors.register(links, "kubefolio-links", -10)


def makeExtension(prose: Prose | None = None) -> KubefolioExtension:  # noqa: N802  # Markdown's name
    """Return the extension; Markdown calls this by module name, and so does mkdocstrings, without `prose`."""
    return KubefolioExtension(prose)
