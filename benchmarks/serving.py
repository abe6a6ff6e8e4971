"""What a saved page costs under `mkdocs serve`: in a large site, and in an existing one with and without kubefolio."""

from __future__ import annotations

import shutil
import subprocess
from functools import partial
from math import ceil
from pathlib import Path
from typing import NamedTuple

import yaml
from mkdocs.utils.meta import get_data

from benchmarks.building import Built
from benchmarks.costs import measure, take_turns
from benchmarks.edit import MKDOCS, Edit, measure_edits
from benchmarks.facts import build_facts
from benchmarks.figures import Figure
from benchmarks.own_site import BIN, environment_of
from benchmarks.table import Comparison, Report
from kubefolio.facts.snapshot import write_snapshot

EDITS = 3
PAGES = 15
APPLICATIONS = 35
_AIM = 25
"""Target for the CPU of a save, and for its time with other plugins, as a percentage of that of plain MkDocs."""
_ZENSICAL_AIMS = {APPLICATIONS: 100, 1000: 50}
"""A number of applications → the target for the time, as a percentage of Zensical's."""
_PLAIN = "plain MkDocs"
_PREVIEWS = {_PLAIN: MKDOCS, "MkDocs with `--dirty`": (*MKDOCS, "--dirty"), "Zensical": ("zensical", "serve")}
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


class _Saves(NamedTuple):
    """The costs of `Edit`, for all saves with one server."""

    wall_s: Figure
    cpu_s: Figure
    whole_cpu_s: Figure


def measure_serving(report: Report, built: Built) -> None:
    """Measure several edits in a large site, and in one that has its generated pages as Markdown, without us."""
    _compare_saves(report, built.applications, built.folder / "ours", built.folder / "plain", built.folder, EDITS)


def measure_writing(report: Report, folder: Path, rounds: int) -> None:
    """Measure an edit a round in a site before and after `kubefolio init`."""
    before = _write_site(folder / "before")
    after = shutil.copytree(before, folder / "after")
    write_snapshot(build_facts(APPLICATIONS), folder / "private.json")
    init = [BIN / "kubefolio", "init", "--from", folder / "private.json", "--deploy", "none", "--yes"]
    measure(init, after, environment_of(folder))
    _compare_saves(report, APPLICATIONS, after, before, folder, rounds)
    servers = [partial(measure_edits, _add_plugins(site), environment_of(folder), EDITS) for site in (after, before)]
    ours, plain = (_gather(turns).wall_s * 1000 for turns in take_turns(servers, ceil(rounds / EDITS)))
    what = f"Save a page, {APPLICATIONS} applications, with tags, revision dates and own macros: time"
    report.compare(Comparison(what, _PLAIN, _AIM, ours, plain, "ms"))


def _add_plugins(site: Path) -> Path:
    """Give each page of a site a tag, a macro of the owner's, and a commit for its revision date."""
    config = yaml.safe_load((site / "mkdocs.yml").read_text())
    others = [plugin for plugin in config["plugins"] if "macros" not in plugin]
    config["plugins"] = ["tags", "git-revision-date-localized", "macros", *others]
    (site / "mkdocs.yml").write_text(yaml.safe_dump(config))
    (site / "main.py").write_text("def define_env(env):\n    env.macro(str.upper, 'shout')\n")
    for page in site.glob("docs/*.md"):
        text, _ = get_data(page.read_text())
        page.write_text("---\ntags: [runbook]\n---\n" + text + "\n{{ shout('done') }}\n")
    for command in ("init", "add --all", "-c user.name=Ann -c user.email=ann@example.net commit --message=Pages"):
        subprocess.run(["git", *command.split()], cwd=site, check=True, capture_output=True)
    return site


def _compare_saves(report: Report, applications: int, site: Path, plain: Path, folder: Path, rounds: int) -> None:
    """Report what a save costs in a site, and in the plain one with each other preview. The servers take turns."""
    env = environment_of(folder)
    servers = [partial(measure_edits, site, env, EDITS)]
    servers += [partial(measure_edits, plain, env, EDITS, command) for command in _PREVIEWS.values()]
    ours, *others = (_gather(turns) for turns in take_turns(servers, ceil(rounds / EDITS)))
    theirs = dict(zip(_PREVIEWS, others, strict=True))
    what = f"Save a page, {applications:,} applications"
    for name, saves in theirs.items():
        aim = _AIM if name == _PLAIN else None
        report.compare(Comparison(f"{what}: CPU", name, aim, ours.cpu_s * 1000, saves.cpu_s * 1000, "ms"))
    for name, saves in theirs.items():
        aim = _ZENSICAL_AIMS.get(applications) if name == "Zensical" else None
        report.compare(Comparison(f"{what}: time", name, aim, ours.wall_s * 1000, saves.wall_s * 1000, "ms"))
    whole = f"{what}: CPU with the build that follows"
    report.compare(Comparison(whole, _PLAIN, None, ours.whole_cpu_s, theirs[_PLAIN].whole_cpu_s))


def _gather(turns: list[list[Edit]]) -> _Saves:
    edits = [edit for turn in turns for edit in turn]
    return _Saves(*map(Figure, zip(*edits, strict=True)))


def _write_site(site: Path) -> Path:
    """Write a site with Material's theme, whose pages have text, tables and code."""
    (site / "docs").mkdir(parents=True)
    paths = ["index.md", *(f"page-{number}.md" for number in range(1, PAGES))]
    sections = "".join(_SECTION.format(number=number) for number in range(_SECTIONS))
    for path in paths:
        (site / "docs" / path).write_text(f"# About {path}\n{sections}")
    (site / "mkdocs.yml").write_text(yaml.safe_dump(_CONFIG | {"nav": paths}))
    return site
