"""`kubefolio guide`: the manual of the installed release, on this computer."""

from __future__ import annotations

import logging
from contextlib import ExitStack
from pathlib import Path

import click

from kubefolio.cli.engine import load_engine
from kubefolio.cli.serve import show_address
from kubefolio.cli.terminal.output import ResultLine, show, working
from kubefolio.cli.terminal.port import hold_port, port_option
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import find_asset
from kubefolio.support.problems import Problem
from kubefolio.support.spelling import suggest


@click.command("guide")
@port_option
@click.argument("page", metavar="[PAGE]", default="")
def guide_command(page: str, port: int | None = None) -> None:
    """Read this release's guide in your browser. It needs no network.

    PAGE is the last part of a page's address, such as your-first-site.
    """
    guide = find_asset("assets/guide", "guide")
    path = _find_page(page, guide / "docs")

    def on_log(level: int, problem: Problem) -> None:
        if problem.cause == "serving":
            spinner.close()
            show_address(f"{problem.subject}/{path}")
        elif level >= logging.ERROR:
            show([ResultLine("error", problem.text)], err=True)

    with hold_port(port) as listener, ExitStack() as spinner:
        host, held_port = listener.getsockname()
        spinner.enter_context(working("Building the guide"))
        load_engine("mkdocs").serve_site(guide / "mkdocs.yml", f"{host}:{held_port}", on_log, listener)


def _find_page(name: str, docs: Path) -> str:
    """Return the path of a page's URL; empty for the first page."""
    paths: dict[str, str] = {}
    # A page for users wins over a contributors' page of the same name, which is deeper.
    for file in sorted(docs.rglob("*.md"), key=lambda file: len(file.parts)):
        path = file.relative_to(docs).as_posix().removesuffix(".md").removesuffix("index").rstrip("/")
        paths.setdefault(path.rpartition("/")[2], path and f"{path}/")
    if name not in paths:
        raise SettingsError(f"{suggest('page', name, paths)}\nTo search the guide: kubefolio guide")
    return paths[name]
