"""Catch and read what Zensical prints; only a part of it goes through Python."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from kubefolio.engines.others_warnings import judge_others_warning
from kubefolio.support.problems import Problem, Severity

WARNING = re.compile(r"Warning: (.+)\n\W*([^:]+):(\d+):(\d+)")
_LINK = re.compile(r"(?:(?<=\]\()|(?<=\]: )|(?<=#)|(?=#\w))[^)\s]+|(?<=\[)[^\]]+")
OUTPUTS = (1, 2)
"""The descriptors of standard output and standard error."""


def list_broken_links(printed: str, docs: Path, *, with_anchors: bool = True) -> Iterator[Problem]:
    """Yield a problem with page, link and reason for each warning. Its line isn't the owner's: we add front matter.

    Anchors can't be judged while metrics are pending, since their charts bring some.
    """
    for text, file, line_number, column in WARNING.findall(printed):
        if text.startswith("anchor") and not with_anchors:
            continue
        lines = (docs / file).read_text("utf-8").splitlines()
        line = "".join(lines[int(line_number) - 1 : int(line_number)])
        # Zensical counts in the text that macros have rendered, so the place may have something else.
        link = _LINK.match(line, int(column) - 1)
        yield judge_others_warning(Problem(Severity.FAULT, f"{link[0] if link else 'a link'}: {text}", f"docs/{file}"))


@contextmanager
def divert_output(file: IO[str]) -> Iterator[None]:
    """Send all output of this process to a file."""
    originals = {descriptor: os.dup(descriptor) for descriptor in OUTPUTS}
    for descriptor in OUTPUTS:
        os.dup2(file.fileno(), descriptor)
    try:
        yield
    finally:
        for descriptor, original in originals.items():
            os.dup2(original, descriptor)
            os.close(original)
