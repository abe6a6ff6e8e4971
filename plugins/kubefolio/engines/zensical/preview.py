"""What a preview needs beyond writing pages: Zensical renders them later, in its own threads, and only changed ones."""

from __future__ import annotations

import logging
import os
import re
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from itertools import filterfalse
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO

from kubefolio.authoring.macro_mistakes import describe_macro_mistake
from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins
from kubefolio.config.project import Project
from kubefolio.engines.zensical.command import COLOUR, MACRO
from kubefolio.engines.zensical.language import Language
from kubefolio.engines.zensical.output import WARNING, divert_output, list_broken_links
from kubefolio.engines.zensical.workspace import name_docs
from kubefolio.engines.zensical.writing import dump_yaml
from kubefolio.pipeline.rules import fold_alike
from kubefolio.rendering.markdown_extension import Prose
from kubefolio.support.problems import OnLog, Problem, Severity
from kubefolio.support.progress import Wait, report_progress

_ROUTINE = re.compile(r"Serving |Build started|\w+ issues? found|Warning: |[\s\d]*(?:[╭│─]|$)")
"""Zensical's progress, and its drawings of broken links."""
_END_OF_REPORT = re.compile(r"(?m)^\w+ issues? found\n")
_PAUSE_S = 0.5
_MAX_PAUSES = 120
_IDLE_CPU_S = 0.02


class MistakeLog(logging.Handler):
    """Passes on the mistakes that come to light while pages are rendered, in the words of a build."""

    def __init__(self, project: Project, docs: Path, printed: IO[str], on_log: OnLog) -> None:
        """Take the owner's site, the workspace's pages, Zensical's output, and a function for each mistake."""
        super().__init__(logging.WARNING)
        self._docs = docs
        self._printed = printed
        self._unread = ""
        self._project = project
        self._on_log = on_log
        self._prose: Prose | None = None
        self._told: set[str] = set()
        self._warnings: list[Problem] = []
        self._waiting: list[tuple[int, Problem]] = []

    def emit(self, record: logging.LogRecord) -> None:
        """Keep a line of Zensical's log for `tell`, which runs in the thread of the command."""
        text = record.getMessage()
        if macro := MACRO.match(text):
            self._waiting.append((logging.ERROR, describe_macro_mistake(self._project, macro[1], macro[2])))
        else:
            self._waiting.append((record.levelno, Problem(Severity.FAULT, text)))

    def tell(self, prose: Prose, *, with_anchors: bool = True) -> None:
        """Pass on what's new, each mistake once for each time that the pages are written."""
        if prose is not self._prose:
            self._prose = prose
            self._told = set()
        mistakes = [self._waiting.pop(0) for _ in range(len(self._waiting))]
        mistakes += ((logging.WARNING, problem) for problem in self._read_printed(with_anchors=with_anchors))
        is_settled = self._warnings == prose.warnings  # else a count would be told again as it grows
        self._warnings = list(prose.warnings)
        mistakes += ((logging.ERROR, error) for error in _select_placed(prose.errors))
        if is_settled:
            mistakes += ((logging.WARNING, warning) for warning in fold_alike(_select_placed(self._warnings)))
        for level, mistake in mistakes:
            if mistake.text not in self._told:
                self._told.add(mistake.text)
                self._on_log(level, mistake)

    def finish_without_metrics(self, prose: Prose) -> None:
        """Wait for the pages that lack their metrics, and pass on their mistakes, apart from the anchors."""
        wait_until_idle()
        self._unread += self._printed.read()
        self.tell(prose, with_anchors=False)

    def _read_printed(self, *, with_anchors: bool) -> Iterator[Problem]:
        """Yield the broken links and whatever else Zensical has objected to, once it has stopped printing."""
        if more := self._printed.read():
            self._unread += more
            return
        printed = COLOUR.sub("", self._unread)
        *reports, rest = _END_OF_REPORT.split(printed)
        has_stalled = WARNING.search(rest) or (rest and not rest.endswith("\n"))
        if has_stalled:  # on a busy machine, in the middle of a report or of a line
            return
        self._unread = ""
        newest_report = reports[-1] if reports else ""  # each has all broken links, so earlier ones are out of date
        with suppress(OSError, IndexError):  # the page has changed again
            yield from list_broken_links(newest_report, self._docs, with_anchors=with_anchors)
        for line in filterfalse(_ROUTINE.match, printed.splitlines()):
            yield Problem(Severity.FAULT, line)


def _select_placed(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems that have their file. The others are of a page that isn't finished yet."""
    return [problem for problem in problems if problem.file]


@contextmanager
def log_mistakes(project: Project, docs: Path, on_log: OnLog) -> Iterator[MistakeLog]:
    """Yield a log in place of Zensical's output, which says "No issues found" of a page that we wouldn't build."""
    with ExitStack() as stack:
        for descriptor, redirect in ((1, redirect_stdout), (2, redirect_stderr)):  # ours still go to the terminal
            stack.enter_context(redirect(stack.enter_context(os.fdopen(os.dup(descriptor), "w", 1, "utf-8"))))
        output = Path(stack.enter_context(TemporaryDirectory(prefix="kubefolio-")), "output")
        written = stack.enter_context(output.open("w", encoding="utf-8"))
        stack.enter_context(divert_output(written))
        printed = stack.enter_context(output.open(encoding="utf-8", errors="replace"))
        log = MistakeLog(project, docs, printed, on_log)
        logging.getLogger("zensical").addHandler(log)
        stack.callback(logging.getLogger("zensical").removeHandler, log)
        yield log


def remove_gone(workspace: Path, before: Language, now: Language) -> None:
    """Remove the pages that are gone. Zensical stops for good if one vanishes before it has read it."""
    gone = _list_paths(before) - _list_paths(now)
    private = now.build.left_out.unpublished & now.build.left_out.withheld  # pages, with their attachments
    gone |= private - before.build.left_out.withheld
    if gone:
        wait_until_idle()
    for path in gone:
        (workspace / name_docs(now.config) / path).unlink(missing_ok=True)


def wait_for_home_page(workspace: Path) -> None:
    """Wait until Zensical serves the home page, or has finished a site that has none."""
    wait_until_idle((workspace / "site/index.html").exists)


def wait_until_idle(is_enough: Callable[[], bool] = bool) -> None:
    """Wait until Zensical's threads, which don't say when they're done, leave this process without work."""
    for _ in range(_MAX_PAUSES):
        report_progress(Wait("rendering pages with Zensical"))
        used = time.process_time()
        time.sleep(_PAUSE_S)
        if is_enough() or time.process_time() - used < _IDLE_CPU_S:
            return


def choose_stamp(before: Language, now: Language) -> str:
    """Return a comment that makes Zensical render the owner's pages again, if their data or options have changed.

    It must be written with each page. If it came later, Zensical could first put the old text into the new site, and
    a browser that is loading that would miss the next change.
    """
    if (before.build.prose.verdicts, before.build.site) == (now.build.prose.verdicts, now.build.site):
        return ""
    return f"\n\n<!-- {time.time_ns()} -->\n"


def describe_configuration(language: Language) -> object:
    """Return what Zensical only gets at its start. It would restart at a change, and may then fail to get its port."""
    plugins = list_plugins(language.config) | {PLUGIN: None}
    config = dump_yaml(language.config | {"plugins": plugins})
    return config, language.nav, language.build.site.look, language.build.list_data()


def _list_paths(language: Language) -> set[str]:
    return {*language.written, *(file.path for file in language.build.made)}
