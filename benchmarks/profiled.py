"""Count the function calls of a build or a save, in a process that `benchmarks.counts` starts in a site's folder."""

from __future__ import annotations

import cProfile
import os
import sys
from collections.abc import Callable
from pathlib import Path


def _write_calls(work: Callable[[], object]) -> None:
    """Run a function, and write the number of calls in its thread to the file that the last argument names."""
    profile = cProfile.Profile()
    profile.runcall(work)
    # pstats would keep only one of the functions that share a file, a line and a name, as generated methods do.
    calls = sum(entry.callcount for entry in profile.getstats())
    Path(sys.argv[-1]).write_text(str(calls), "utf-8")


def _build() -> None:
    """Run `kubefolio build`, with its imports."""
    from kubefolio.cli import main  # noqa: PLC0415

    if status := main(["build"], standalone_mode=False):
        sys.exit(status)


def _count_save() -> None:
    """Start `mkdocs serve`, but let it rebuild for one save instead of listening and polling."""
    from mkdocs.commands.serve import serve  # noqa: PLC0415  # a build must pay for its own imports
    from mkdocs.livereload import LiveReloadServer  # noqa: PLC0415

    from benchmarks.edit import save_page  # noqa: PLC0415

    def save(server: LiveReloadServer, **_: object) -> None:
        text = "An edit."
        save_page(Path(), text)
        _write_calls(server.builder)
        if text not in Path(server.root, "index.html").read_text("utf-8"):
            sys.exit("the preview doesn't show the saved page")

    LiveReloadServer.serve = save  # type: ignore[method-assign, assignment]
    serve()


if __name__ == "__main__":
    os.cpu_count = lambda: 1  # with more cores, a large site is scanned in workers, whose calls we wouldn't see
    if sys.argv[1] == "save":
        _count_save()
    else:
        _write_calls(_build)
