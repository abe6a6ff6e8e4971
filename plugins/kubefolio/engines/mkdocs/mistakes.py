"""Show a preview's mistakes in the browser. The server adds them to its answers, so the built site has none."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterable, Iterator, Sequence
from ipaddress import ip_address
from pathlib import Path
from typing import TYPE_CHECKING, Any

from markupsafe import Markup
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page

from kubefolio.engines.mkdocs import internals
from kubefolio.engines.mkdocs.generated import find_source
from kubefolio.engines.mkdocs.log import open_log

if TYPE_CHECKING:
    from wsgiref.types import StartResponse, WSGIEnvironment

    from mkdocs.livereload import LiveReloadServer

log = open_log(__name__)

_BOX = Markup('<details class="kf-mistakes" lang="en" open><summary>{}</summary>{}</details>')
_BOX_PLACE = re.compile(rb"</main>|</body>|\Z")
"""Material's instant navigation replaces `main`, but keeps `body`."""
_PREFIX = re.compile(r"^(?:WARNING -  )?kubefolio: |^Error \w+ page '.*':$")
_PAGE = re.compile(r"(?:^|['])([^':\n]+\.(?:md|markdown))[':]")
"""How we and MkDocs name a page. The first one in a message has the mistake."""
_OTHER_PLUGIN = re.compile(r"\.plugins\.(?!kubefolio)|^root$|^kubefolio$")
"""The loggers whose warnings stay in the terminal: those of other plugins, and that of our advice."""


def keep_building_after_mistakes(config: MkDocsConfig) -> None:
    """Let a preview's build go on after a warning, a mistake in a macro, or a page that can't be rendered."""
    config.strict = False
    if macros := config.plugins.get("macros"):
        macros.config["on_error_fail"] = False  # it would end the server
    internals.run_first(config, "pre_page", _guard_rendering)


def _guard_rendering(page: Page, **_: object) -> None:
    def render(config: MkDocsConfig, files: Files) -> None:
        try:
            type(page).render(page, config, files)
        except Exception as error:  # noqa: BLE001  # of any Markdown extension
            log.error("docs/%s: %s", (find_source(page) or page.file).src_uri, error)  # noqa: TRY400
            page.content = ""

    if find_source(page):
        vars(page)["render"] = render


def sort_by_page(records: Iterable[logging.LogRecord], languages: Sequence[internals.Built]) -> dict[str, list[str]]:
    """Return the warnings and errors that name one of the owner's pages, by the absolute path of its HTML."""
    mistakes: dict[str, list[str]] = {}
    for text in list_messages(records, logging.WARNING):
        if named := _PAGE.search(text):
            for path in _find_built_pages(named[1], languages):
                mistakes.setdefault(path, []).append(text)
    return mistakes


def list_messages(records: Iterable[logging.LogRecord], level: int) -> list[str]:
    """Return the texts for the browser of the records with at least this level."""
    serious = (record for record in records if record.levelno >= level)
    shown = (record for record in serious if record.levelno >= logging.ERROR or not _OTHER_PLUGIN.search(record.name))
    return list(filter(None, (_PREFIX.sub("", record.getMessage()) for record in shown)))


def _find_built_pages(name: str, languages: Sequence[internals.Built]) -> Iterator[str]:
    """Yield the HTML files that show a page. Its name may begin with the folder of all pages."""
    for built in languages:
        path = name.removeprefix(f"{Path(built.config.docs_dir).name}/").removeprefix("docs/")
        for file in built.files:
            source = find_source(file.page)
            if source and source.src_uri in (name, path):
                yield file.abs_dest_path


class MistakeBoxes:
    """The server's WSGI application, with a box on each page that has mistakes."""

    def __init__(self, server: LiveReloadServer) -> None:
        self.by_page: dict[str, list[str]] = {}
        self.failure: list[str] = []
        """Why the last build stopped. Every page says so, since it may be out of date."""
        self._site = Path(server.root)
        self._mount_path = server.mount_path
        self._serve = server.get_app() or server.serve_request
        server.set_app(self._answer)

    def _answer(self, request: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        started: list[Any] = []
        note_start: Any = lambda *arguments: started.extend(arguments)  # noqa: E731
        body = self._serve(request, note_start)  # it waits for a running build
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
        texts = self.failure or self.by_page.get(str(file))
        if not texts:
            return b""
        if not ip_address(request["REMOTE_ADDR"]).is_loopback:  # a message can have a private name
            texts = ["The terminal of the preview has the details."]
        title = "The build stopped, so this is the last good version" if self.failure else "This page has a mistake"
        paragraphs = Markup().join(Markup("<p>{}</p>").format(text) for text in texts)
        return _BOX.format(title, paragraphs).encode(errors="replace")
