"""Show the pipeline's problems the way of MkDocs: in its log, and as its exception."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from mkdocs.exceptions import PluginError

from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.engines.mkdocs.log import open_log
from kubefolio.pipeline.rules import Problem, Severity
from kubefolio.rendering.markdown_extension import Prose
from kubefolio.support.errors import KubefolioError, PublishError
from kubefolio.support.terminal import plain

log = open_log(__name__)


def warn_and_go_on(text: str) -> None:
    """Log a warning that doesn't fail a strict build: MkDocs only counts those of its own loggers."""
    logging.getLogger("kubefolio").warning("WARNING -  kubefolio: %s", plain(text))


def log_problem(problem: Problem, *, stops: bool) -> None:
    """Log a problem at the level that fits it."""
    if problem.severity is Severity.NOTE:
        log.info(problem.text)
    elif problem.severity is Severity.ADVICE:
        warn_and_go_on(problem.text)
    elif problem.severity is Severity.LEAK and stops:
        log.error(problem.text)
    else:
        log.warning(problem.text)


def report_invalid_references(prose: Prose, *, is_serving: bool) -> None:
    """Stop a build at the invalid references of a page. A preview logs them, and shows them on that page."""
    if is_serving:
        for line in dict.fromkeys(prose.errors):
            log.error(line)
        prose.errors.clear()
    elif prose.errors:
        mistakes = PublishError("\n".join(map(plain, dict.fromkeys((*prose.errors, *prose.warnings)))))
        raise PluginError(str(mistakes)) from mistakes


@contextmanager
def stop_on_error(plugin: str = PLUGIN) -> Iterator[None]:
    """Turn our errors into the one that ends a build without a traceback."""
    try:
        yield
    except PublishError as error:
        last_line = str(error).splitlines()[-1]  # the others are in the log
        raise PluginError(f"{plugin}: {last_line}") from error
    except KubefolioError as error:
        raise PluginError(str(error)) from error
