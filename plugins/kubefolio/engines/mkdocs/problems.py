"""Show the pipeline's problems the way of MkDocs: in its log, and as its exception."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from mkdocs.exceptions import PluginError

from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.rendering.markdown_extension import Prose
from kubefolio.support.errors import KubefolioError, PublishError
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.terminal import plain

log = open_log(__name__)
_PROBLEM = "kubefolio_problem"
"""The attribute of a log record."""


def warn_and_go_on(text: str) -> None:
    """Log a warning that doesn't fail a strict build."""
    log_problem(Problem(Severity.ADVICE, text))


def log_problem(problem: Problem, *, is_error: bool = False) -> None:
    """Log a problem at the level that fits it. The record has the problem too, for those of ours that read the log."""
    extra = attach(problem)
    if is_error:
        log.error(problem.text, extra=extra)
    elif problem.severity is Severity.NOTE:
        log.info(problem.text, extra=extra)
    elif problem.severity < Severity.FAULT:  # a strict MkDocs only counts the warnings of its own loggers
        logging.getLogger("kubefolio").warning("WARNING -  kubefolio: %s", plain(problem.text), extra=extra)
    else:
        log.warning(problem.text, extra=extra)


def attach(problem: Problem) -> dict[str, Problem]:
    """Return the `extra` argument that lets a log record carry a problem."""
    return {_PROBLEM: problem}


def find_problem(record: logging.LogRecord) -> Problem | None:
    """Return the problem that a record carries; None for any other line of the log."""
    return getattr(record, _PROBLEM, None)


def report_invalid_references(prose: Prose, *, is_serving: bool) -> None:
    """Stop a build at the invalid references of a page. A preview logs them, and shows them on that page."""
    if is_serving:
        for problem in dict.fromkeys(prose.errors):
            log_problem(problem, is_error=True)
        prose.errors.clear()
    elif prose.errors:
        mistakes = PublishError(*dict.fromkeys((*prose.errors, *prose.warnings)))
        raise PluginError(str(mistakes)) from mistakes


@contextmanager
def stop_on_error() -> Iterator[None]:
    """Turn our errors into the one that ends a build without a traceback."""
    try:
        yield
    except PublishError as error:
        last = error.problems[-1]  # the others are in the log
        raise PluginError(f"{PLUGIN}: {plain(last.text)}") from error
    except KubefolioError as error:
        raise PluginError(str(error)) from error
