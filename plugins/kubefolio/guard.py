"""Stop Zensical's own commands, which skip our plugins without a word: no pages, no checked claims and no scan.

Its preview writes into the site's folder, just as its build does.

`init` lists this module where Zensical imports it. As a module of the macros plugin, that's before any file is touched.
As a Markdown extension, it's at the first page that isn't cached.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

from markdown import Extension, Markdown

_STOPPED = (
    "`zensical {0}` would write this site without the cluster's pages, with unchecked claims, and unscanned.\n"
    "Type: kubefolio {0} --engine zensical\n"
)


class _NoChange(Extension):
    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802  # Markdown's name
        """Add nothing."""


def makeExtension() -> Extension:  # noqa: N802  # Markdown's name
    """Return the extension that Markdown expects of this module."""
    return _NoChange()


def define_env(_env: object) -> None:
    """Define no macros; the macros plugin expects this function."""


def _check_command() -> None:
    program = Path(sys.argv[0])
    name = program.parent.name if program.stem == "__main__" else program.stem
    command = [name, *sys.argv[1:2]]
    if command in (["zensical", "build"], ["zensical", "serve"]):
        sys.stderr.write(_STOPPED.format(command[1]))
        os._exit(1)  # in one of Zensical's threads, an exception would be buried in two tracebacks


_check_command()
