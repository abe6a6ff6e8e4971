"""Show a preview's mistakes in the browser. The server adds them to its answers, so the built site has none."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from ipaddress import ip_address
from pathlib import Path
from typing import TYPE_CHECKING, Any

from jinja2 import Environment, TemplateError, TemplateNotFound
from markupsafe import Markup
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import TableOfContents

from kubefolio.authoring.macro_mistakes import describe_macro_mistake
from kubefolio.authoring.written import read_title
from kubefolio.engines.mkdocs import internals
from kubefolio.engines.mkdocs.generated import GeneratedPage, find_source
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.engines.mkdocs.preview_log import Logged, follow_build
from kubefolio.engines.mkdocs.problems import attach
from kubefolio.pipeline.build import Build
from kubefolio.support.errors import KubefolioError
from kubefolio.support.problems import Problem, Severity

if TYPE_CHECKING:
    from wsgiref.types import StartResponse, WSGIEnvironment

    from mkdocs.livereload import LiveReloadServer

log = open_log(__name__)

_BOX = Markup('<details class="kf-mistakes" lang="en" open><summary>{}</summary>{}</details>')
_DETAILS = "The terminal of the preview has the details."
_BOX_PLACE = re.compile(rb"</main>|</body>|\Z")
"""Material's instant navigation replaces `main`, but keeps `body`."""
_PREFIX = re.compile(r"^(?:WARNING -  )?kubefolio: |^Error \w+ page '.*':$")
_PAGE = re.compile(r"(?:^|\B')((?:[^':\n]|\b'\b)+\.(?:md|markdown))[':]")
"""How MkDocs and other plugins name a page. The first one in a message has the mistake."""
_NO_MISTAKES = re.compile(r"git|rss|^root$|^kubefolio$")
"""The loggers whose warnings stay in the terminal: those about uncommitted pages, and that of our advice."""


def keep_building_after_mistakes(config: MkDocsConfig, build: Build) -> None:
    """Let a preview's build go on after a warning, a mistake in a macro, or a page that can't be rendered."""
    follow_build(config)
    if macros := config.plugins.get("macros"):
        macros.config["on_error_fail"] = False  # it would end the server
    internals.run_first(config, "pre_page", _guard_rendering)
    config.plugins.events["env"].append(_drop_missing_templates)
    vars(config.plugins)["on_page_markdown"] = partial(_run_markdown_plugins, build)


def _run_markdown_plugins(build: Build, markdown: str, *, page: Page, config: MkDocsConfig, files: Files) -> str:
    plugins = config.plugins
    try:
        return type(plugins).on_page_markdown(plugins, markdown, page=page, config=config, files=files)
    except Exception as error:  # of any plugin
        if isinstance(page, GeneratedPage):
            raise
        path = page.file.src_uri
        if isinstance(error, KubefolioError | TemplateError):
            _log_mistake(describe_macro_mistake(build.project, path, str(error)))
        else:
            text = f"{internals.find_failed_plugin(error)} failed: {type(error).__name__}: {error}"
            _log_mistake(Problem(Severity.ERROR, text, f"docs/{path}"))
        return f"# {read_title(markdown, path)}"  # for the menu. The text may still have parts that aren't public


def _log_mistake(problem: Problem) -> None:
    """Log why a page can't be shown as written. `find_failure` knows such a record by this module's logger."""
    log.error(problem.text, extra=attach(problem))


def _guard_rendering(page: Page, **_: object) -> None:
    def render(source: File, config: MkDocsConfig, files: Files) -> None:
        try:
            type(page).render(page, config, files)
        except Exception as error:  # noqa: BLE001  # of any Markdown extension
            _log_mistake(Problem(Severity.ERROR, str(error), f"docs/{source.src_uri}"))
            page.markdown = ""  # the blog would render it again for an excerpt
            page.content = ""
            page.toc = TableOfContents([])  # plugins such as autorefs read it
            if isinstance(page, GeneratedPage):
                page.note = None
                GeneratedPage.render(page, config, files)
                page.note = source

    if source := find_source(page):
        vars(page)["render"] = partial(render, source)


def _drop_missing_templates(env: Environment, *, files: Files, **_: object) -> None:
    for file in files:
        if file.page and "template" in file.page.meta:
            name = file.page.meta["template"]
            try:
                env.get_template(str(name))
            except TemplateNotFound:
                _log_mistake(Problem(Severity.ERROR, f"the theme has no template '{name}'", f"docs/{file.src_uri}"))
                del file.page.meta["template"]


def find_failure(records: Iterable[Logged]) -> str:
    """Return why a page was left empty, if one was."""
    return next((_PREFIX.sub("", record.text) for record in records if record.logger.endswith(__name__)), "")


def list_messages(records: Iterable[Logged], level: int) -> list[str]:
    """Return the texts for the browser of the records with at least this level."""
    texts = (_PREFIX.sub("", record.text) for record in records if _is_shown(record, level))
    return list(filter(None, dict.fromkeys(texts)))


def _is_shown(record: Logged, level: int = logging.WARNING) -> bool:
    return record.level >= (logging.ERROR if _NO_MISTAKES.search(record.logger) else level)


def _find_built_pages(record: Logged, languages: Sequence[internals.Built]) -> Iterator[str]:
    """Yield the HTML files that show the page that a message is about, maybe named with the folder of all pages."""
    named = record.file
    if not named and (in_text := _PAGE.search(_PREFIX.sub("", record.text))):
        named = in_text[1]
    if not named:
        return
    for built in languages:
        docs = Path(built.config.docs_dir)
        inside = named.removeprefix(f"{docs.name}/").removeprefix("docs/")
        paths = (str(docs / named), str(docs / inside))
        for file in built.files:
            source = find_source(file.page)
            if source and source.abs_src_path in paths:
                yield file.abs_dest_path


def _is_from_this_computer(request: WSGIEnvironment) -> bool:
    """Return whether the owner asks. A tunnel or a proxy connects from loopback too, but says for whom."""
    is_passed_on = any("FORWARDED" in name for name in request if name.startswith("HTTP_"))
    return ip_address(request["REMOTE_ADDR"]).is_loopback and not is_passed_on


class MistakeBoxes:
    """The server's WSGI application, with a box on each page that has mistakes."""

    def __init__(self, server: LiveReloadServer) -> None:
        self._of_rendering: list[Logged] = []
        self._of_whole_site: list[Logged] = []
        """The mistakes that only a build finds, such as a missing anchor. A saved page keeps them until then."""
        self.failure: list[str] = []
        """Why the last build stopped. Every page says so, since it may be out of date."""
        self._site = Path(server.root)
        self._mount_path = server.mount_path
        self._serve = server.get_app() or server.serve_request
        server.set_app(self._answer)

    def take_build(self, records: Iterable[Logged], languages: Sequence[internals.Built]) -> None:
        """Replace all mistakes by those of a complete build."""
        shown = list(filter(_is_shown, records))
        self.failure = []
        self._of_rendering = [record for record in shown if record.page]
        between_pages = (record for record in shown if not record.page)
        self._of_whole_site = [
            record._replace(page=page) for record in between_pages for page in _find_built_pages(record, languages)
        ]

    def take_saved(self, records: Iterable[Logged], pages: Sequence[Path]) -> None:
        """Replace the mistakes of some pages that were rendered again."""
        of_others = (record for record in self._of_rendering if Path(record.page) not in pages)
        self._of_rendering = [*of_others, *filter(_is_shown, records)]

    def list_all(self) -> list[Logged]:
        """Return the mistakes of all pages."""
        return sorted({*self._of_rendering, *self._of_whole_site})

    def _answer(self, request: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        started: list[Any] = []
        note_start: Any = lambda *arguments: started.extend(arguments)  # noqa: E731
        body = self._serve(request, note_start)  # it waits for a running build
        if self.failure and not _is_from_this_computer(request):  # the failed change may have hidden something
            start_response("503 Service Unavailable", [("Content-Type", "text/plain"), ("Refresh", "3")])
            return [f"The build stopped. {_DETAILS}".encode()]
        status, headers = started[-2:]
        box = self._render_box(request) if ("Content-Type", "text/html") in headers else b""
        if box:
            body = [_BOX_PLACE.sub(lambda end: box + end[0], b"".join(body), count=1)]
            headers = [(name, value) for name, value in headers if name != "Content-Length"]
        start_response(status, headers)
        return body

    def _render_box(self, request: WSGIEnvironment) -> bytes:
        address = request["PATH_INFO"].encode("latin-1").decode("utf-8", "ignore")
        file = self._site / re.sub("/$", "/index.html", address).removeprefix(self._mount_path)
        of_page = (record for record in self.list_all() if record.page == str(file))
        texts = self.failure or list_messages(of_page, logging.WARNING)
        if not texts:
            return b""
        if not _is_from_this_computer(request):  # a message can have a private name
            texts = [_DETAILS]
        title = "The build stopped, so this is the last good version" if self.failure else "This page has a mistake"
        paragraphs = Markup().join(Markup("<p>{}</p>").format(text) for text in texts)
        return _BOX.format(title, paragraphs).encode(errors="replace")
