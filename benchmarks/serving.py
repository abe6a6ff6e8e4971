"""What a saved page costs under `mkdocs serve`: in a large site, and in an existing one with and without kubefolio."""

from __future__ import annotations

import shutil
from functools import partial
from math import ceil
from pathlib import Path

import yaml

from benchmarks.building import Built
from benchmarks.costs import measure, take_turns
from benchmarks.edit import measure_edits
from benchmarks.facts import build_facts
from benchmarks.figures import Figure
from benchmarks.own_site import BIN, environment_of
from benchmarks.table import Comparison, Line, Report
from kubefolio.facts.snapshot import write_snapshot

EDITS = 3
PAGES = 15
APPLICATIONS = 35
_SECTIONS = 6
_SECTION = """
## Step {number}

The cluster takes its settings from **Git**, and [the home page](index.md) says why. A change is reviewed, merged and
then rolled out, one node after the other. If a rollout fails, `git revert` brings back what ran before.

| Part | Purpose | Copies |
|---|---|---|
| Proxy | Takes requests from outside | 2 |
| Database | Keeps the orders | 3 |

```yaml
kind: Deployment
spec:
  replicas: {number}
```

!!! note
    Drain a node before you restart it.
"""
_CONFIG = {
    "site_name": "Existing",
    "theme": {"name": "material", "font": False, "features": ["navigation.tabs"]},
    "plugins": ["search"],
    "markdown_extensions": ["admonition", "attr_list", "tables", "pymdownx.highlight", "pymdownx.superfences"],
}


def measure_serving(report: Report, built: Built) -> None:
    """Measure several edits of a hand-written page in a served site."""
    edits = measure_edits(built.folder / "ours", environment_of(built.folder), EDITS)
    what = f"`mkdocs serve`, {built.applications} applications: an edit is shown after"
    report.hold(Line(what, None, Figure(tuple(edit.wall_s for edit in edits)), "s"))


def measure_writing(report: Report, folder: Path, rounds: int) -> None:
    """Measure an edit a round in a site before and after `kubefolio init`. Their servers take turns."""
    env = environment_of(folder)
    before = _write_site(folder / "before")
    after = shutil.copytree(before, folder / "after")
    write_snapshot(build_facts(APPLICATIONS), folder / "private.json")
    measure([BIN / "kubefolio", "init", "--from", folder / "private.json", "--deploy", "none", "--yes"], after, env)
    servers = [partial(measure_edits, site, env, EDITS) for site in (before, after)]
    theirs, ours = (
        Figure(tuple(edit.cpu_s for edits in turns for edit in edits))
        for turns in take_turns(servers, ceil(rounds / EDITS))
    )
    report.compare(Comparison("Save a page under `mkdocs serve`: CPU", "the site without us", 115, ours, theirs))


def _write_site(site: Path) -> Path:
    """Write a site with Material's theme, whose pages have text, tables and code."""
    (site / "docs").mkdir(parents=True)
    paths = ["index.md", *(f"page-{number}.md" for number in range(1, PAGES))]
    sections = "".join(_SECTION.format(number=number) for number in range(_SECTIONS))
    for path in paths:
        (site / "docs" / path).write_text(f"# About {path}\n{sections}")
    (site / "mkdocs.yml").write_text(yaml.safe_dump(_CONFIG | {"nav": paths}))
    return site
