"""A Material site in Spanish with overrides, blog, macros, minify and Git dates, as it was before kubefolio."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

from kubefolio.facts.snapshot import write_snapshot
from tests.engines.sites import SmallSite
from tests.scenarios import scenario

WRITTEN_ON = "2026-03-20"
CONFIGS = ("mkdocs.yml", "zensical.toml")


def copy_existing_site(repository: Path, *configs: str) -> SmallSite:
    """Commit the site with these configuration files in a folder of a new repository, and add a private snapshot."""
    folder = repository / "web"
    others = shutil.ignore_patterns("__pycache__", *set(CONFIGS).difference(configs))
    shutil.copytree(Path(__file__).with_name("existing_site"), folder, ignore=others)
    dates = dict.fromkeys(("GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"), f"{WRITTEN_ON}T12:00:00Z")
    for command in ("init", "add .", "-c user.name=Ines -c user.email=ines@example.org commit --message=Inicio"):
        subprocess.run(
            ["git", *command.split()], cwd=repository, env=os.environ | dates, check=True, capture_output=True
        )
    write_snapshot(scenario("healthy"), folder / "private.json")
    return SmallSite(folder)
