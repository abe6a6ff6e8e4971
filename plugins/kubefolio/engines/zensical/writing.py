"""What a Zensical project is written from, and how its files are written."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any, Protocol

import yaml

from kubefolio.config.python_tags import TagDumper
from kubefolio.engines.zensical.source import Source
from kubefolio.pipeline.build import Build


class LanguageSite(Protocol):
    """The site in one language."""

    build: Build
    config: dict[str, Any]
    """The owner's `mkdocs.yml`."""
    theme: dict[str, Any]
    nav: Any
    folder: Path
    """The folder of `mkdocs.yml`."""
    docs: Path
    url: str
    codes: tuple[str, ...]
    """All languages of the site, the main one first."""
    written: dict[str, Source]
    notes: dict[str, Source]
    """The note of each generated page that has one, by that page's path."""
    empty: frozenset[str]
    """Paths of the pages with nothing to show."""

    def find_file(self, path: str) -> Source | None:
        """Return the file at a path below docs/."""


def dump_yaml(data: dict[str, Any], *, flow: bool = False) -> str:
    """Return data as YAML, in their order and without folded lines."""
    return str(
        yaml.dump(
            data, Dumper=TagDumper, allow_unicode=True, sort_keys=False, default_flow_style=flow, width=sys.maxsize
        )
    )


def write_if_changed(file: Path, text: str | bytes) -> None:
    """Write a file only if its content changes, so that serving rebuilds less."""
    data = text.encode() if isinstance(text, str) else text
    if not file.exists() or file.read_bytes() != data:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(data)
