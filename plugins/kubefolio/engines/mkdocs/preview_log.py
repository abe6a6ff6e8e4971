"""The log of a preview: a rebuild prints only what's new, and its warnings are kept for the browser."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import NamedTuple

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.utils import CountHandler, DuplicateFilter

from kubefolio.engines.mkdocs import internals
from kubefolio.engines.mkdocs.problems import find_problem

_ENGINE = CountHandler.__module__.partition(".")[0]
"""The parent of its loggers: `mkdocs`, or `properdocs`."""
_END_OF_BUILD = "Documentation built"
_MACROS_INVENTORY = re.compile(r"(\x1b\[\d+m)?\[macros\] - (?!WARNING)")
"""mkdocs-macros lists its modules and variables in each build, in colour on a terminal. Some warnings are INFO."""
_config = ContextVar[MkDocsConfig | None]("config", default=None)
"""That of the language whose pages are being rendered."""


class Logged(NamedTuple):
    """A message of a build."""

    text: str
    level: int
    logger: str
    page: str
    """The absolute path of the HTML file that was being rendered; empty between pages."""
    file: str = ""
    """The owner's file that one of our problems is about."""


def follow_build(config: MkDocsConfig) -> None:
    """Keep track of the page that a preview's build renders, and let no warning stop that build."""

    def note_language(_page: object, **_: object) -> None:
        _config.set(config)

    internals.run_first(config, "pre_page", note_language)
    config.strict = False
    engine = logging.getLogger(_ENGINE)
    engine.handlers = [handler for handler in engine.handlers if not isinstance(handler, CountHandler)]


class PreviewLog(logging.Filter):
    """A filter for all that's printed."""

    def __init__(self) -> None:
        super().__init__()
        self._records: dict[str, logging.LogRecord] = {}
        """Those of the last build, by their text."""
        self._logged: list[Logged] = []
        self._printed: set[str] = set()
        self._is_rebuilding = False
        self._is_silent = False

    def install(self) -> None:
        """Begin to filter. Some plugins write to the root logger, and our advice has a logger of its own."""
        for filtered in (*logging.getLogger(_ENGINE).handlers, logging.getLogger("kubefolio"), logging.root):
            filtered.addFilter(self)

    def filter(self, record: logging.LogRecord) -> bool:
        """Keep a record, and return whether to print it."""
        if record.levelno < logging.INFO or record.name.endswith(".livereload"):
            return True
        text = record.getMessage()
        if record.levelno == logging.INFO and _MACROS_INVENTORY.match(text):
            return logging.getLogger(_ENGINE).isEnabledFor(logging.DEBUG)
        config = _config.get()
        page = internals.find_current_page(config) if config else None
        built_page = page.file.abs_dest_path if page else ""
        problem = find_problem(record)
        self._logged.append(Logged(text, record.levelno, record.name, built_page, problem.file if problem else ""))
        first = self._records.setdefault(text, record)  # each language logs a page's mistakes
        is_known = text in self._printed or first is not record
        is_repeated = self._is_rebuilding and is_known and not text.startswith(_END_OF_BUILD)
        return not (self._is_silent or is_repeated)

    def list_records(self) -> list[Logged]:
        """Return what the last build has logged."""
        return list(self._logged)

    @contextmanager
    def rebuilding(self) -> Iterator[None]:
        """Print only what the last build didn't log. A build that stops forgets nothing, as it didn't see all pages."""
        self._printed.update(self._records)
        self._records = {}
        self._logged = []
        self._is_rebuilding = True
        for filter_ in logging.getLogger(f"{_ENGINE}.commands.build").filters:
            if isinstance(filter_, DuplicateFilter):  # it would drop an error that stops a second build too
                filter_.msgs.clear()
        try:
            yield
            self._printed.clear()
        finally:
            self._is_rebuilding = False

    @contextmanager
    def silenced(self) -> Iterator[None]:
        """Print nothing, and forget these records afterwards: the build that follows logs them again."""
        of_last_build = self._records
        self._records = {}
        self._logged = []
        self._is_silent = True
        try:
            yield
        finally:
            self._is_silent = False
            self._records = of_last_build
