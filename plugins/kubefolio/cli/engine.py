"""Load the site generator: MkDocs, its fork ProperDocs, or Zensical."""

from __future__ import annotations

from datetime import UTC, date, datetime
from importlib import import_module
from importlib.metadata import version
from typing import Any

import click

from kubefolio.cli.terminal.output import ResultLine
from kubefolio.cli.terminal.packages import describe_missing, find_missing_here
from kubefolio.support.errors import SettingsError

ENGINES = {"mkdocs": "MkDocs", "properdocs": "ProperDocs", "zensical": "Zensical"}
END = date(2027, 5, 5)
"""End of maintenance of Material for MkDocs, which MkDocs and ProperDocs need."""


def load_engine(name: str) -> Any:  # noqa: ANN401  # a module with `build_site` and `serve_site`
    if missing := find_missing_here(name):
        context = click.get_current_context(silent=True)
        raise SettingsError(describe_missing(missing, (context and context.info_name) or "serve"))
    # Plugins that import `mkdocs` get ProperDocs from here on.
    import_module("properdocs.replacement" if name == "properdocs" else name)
    return import_module("kubefolio.engines.zensical.site" if name == "zensical" else "kubefolio.engines.mkdocs.run")


def examine_engine(name: str) -> ResultLine:
    """Return which engine builds the site, and how long it's maintained."""
    if name != "mkdocs":
        load_engine(name)
    text = f"{ENGINES[name]} {version(name)}"
    today = datetime.now(UTC).date()
    if name == "zensical":
        return ResultLine("ok", f"{text}, maintained", "Engine")
    text += f" with Material {version('mkdocs-material')}, maintained until {END.day} {END:%B %Y}"
    step = "Try the next one: kubefolio serve --engine zensical"
    return ResultLine("ok" if today <= END else "warning", f"{text}.\n{step}", "Engine")
