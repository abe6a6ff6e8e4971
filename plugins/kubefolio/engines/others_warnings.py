"""Tell which warnings of an engine or of other people's plugins are only advice."""

import re
from dataclasses import replace

from kubefolio.support.problems import Problem, Severity

_ADVICE = (
    # Git's plugins warn of a page until it's committed, so also when its author builds it.
    r"^(\[git-|git-committers|mkdocs_git_)",
    # MkDocs and its plugins
    r"\b(is|are|has been|have been) deprecated\b",
    r"^The following pages exist in the docs directory, but are not included in the \"nav\"",
    r"The option '\w+' has no effect",
    r"Plugin '\S+' was specified multiple times",
    r"^Path '.*' uses OS-specific separator",
    r"^A theme named '.*' is provided by the Python packages",
    r"^No translations could be found for the locale",
    r"^Failed to pre-build search index",
    # Zensical
    r": (unused|shadowed) (link|footnote) definition$",
)
"""Warnings after which every page is still true, and every link still works."""


def judge_others_warning(warning: Problem) -> Problem:
    """Return a warning as advice if it's known to be that. Any other stays as it is, since a page may be broken."""
    is_advice = any(re.search(pattern, warning.message) for pattern in _ADVICE)
    return replace(warning, severity=Severity.ADVICE, cause="tidy-up") if is_advice else warning
