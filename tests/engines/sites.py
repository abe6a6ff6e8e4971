"""A small site, built from the command line by any engine."""

from __future__ import annotations

import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from tests.scenarios.small_example import SMALL, write_small_example

ENGINES = ("mkdocs", "zensical", pytest.param("properdocs", marks=pytest.mark.nightly))
"""ProperDocs runs the plugins of MkDocs, and needs a process for each build."""


@dataclass(frozen=True)
class Outcome:
    """How a command ended."""

    code: int
    output: str


@dataclass(frozen=True)
class SmallSite:
    """The folder of a site with few generated pages."""

    folder: Path
    engine: str = "mkdocs"

    def configure(self, *, hooks=(), exempt=(), **options) -> None:
        """Write a home page, and `mkdocs.yml` with these options of kubefolio.

        Without a source, the site shows the small example. With `snapshot=None`, it shows the whole one.
        """
        if not options.keys() & {"snapshot", "sources", "clusters"}:
            options |= SMALL
            self.folder.mkdir(parents=True, exist_ok=True)
            write_small_example(self.folder)
        config = {
            "site_name": "Small",
            "site_url": "https://small.example.org/",
            "theme": {"name": "material", "font": False},
            "hooks": list(hooks),
            "plugins": [
                {"kubefolio": {"engine": self.engine, "only": ["evidence", "data"], **options}},
                {"kubefolio/gate": {"exempt": list(exempt)}},
            ],
        }
        self.write("mkdocs.yml", yaml.safe_dump(config))
        self.write("docs/index.md", "# Home\n")

    def write(self, path: str, text: str) -> None:
        """Write one of the owner's files."""
        (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / path).write_text(text, "utf-8")

    def read(self, path: str) -> str:
        """Return the text of a file."""
        return (self.folder / path).read_text("utf-8")

    def read_all(self) -> dict[Path, bytes]:
        """Return every file, to see whether a command changed any."""
        return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def run(self, *arguments: str) -> Outcome:
        """Run a command of kubefolio in this site."""
        arguments = (*arguments, "-C", str(self.folder))
        if self.engine == "properdocs":  # it takes the place of MkDocs for good
            command = [sys.executable, "-m", "kubefolio", *arguments]
            process = subprocess.run(command, capture_output=True, text=True, check=False)
            return Outcome(process.returncode, process.stdout + process.stderr)
        result = CliRunner().invoke(main, arguments, catch_exceptions=False)
        return Outcome(result.exit_code, result.output)

    def succeed(self, *arguments: str) -> str:
        """Run a command that must succeed, and return its output."""
        outcome = self.run(*arguments)
        assert outcome.code == 0, outcome.output
        return outcome.output

    def refuse(self, *arguments: str, code: int = 1) -> str:
        """Run a command that must fail without changing a file, and return its output."""
        before = self.read_all()
        outcome = self.run(*arguments)
        assert outcome.code == code, outcome.output
        assert self.read_all() == before
        return outcome.output
