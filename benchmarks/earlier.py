"""`kubefolio build` of this checkout, compared with that of an earlier commit."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path

from benchmarks.building import LARGE
from benchmarks.costs import Cost, Rounds, measure, share_core
from benchmarks.own_site import environment_of
from benchmarks.table import Report, share
from tests.installing import ROOT, UV, build_wheel, run

BASELINE = "8bcec46a"
"""Release 1.6.0 was slow on an untidy cluster, so some targets are lower against it than against other commits."""
CPU_AIMS = {"public": 103, "private": 115}
"""The target for a build of each edition, as a percentage of the earlier commit's CPU time."""
SIZES = (30, LARGE)
_CREATE_SITE = """\
import pathlib, sys
from benchmarks.own_site import create_site
create_site(int(sys.argv[1]), pathlib.Path(sys.argv[2]))
"""


def find_last_release() -> str:
    """Return the commit of the newest release that `tests/compat` has recorded."""
    releases = (ROOT / "tests/compat/releases").glob("*.*.*")
    newest = max(releases, key=lambda release: tuple(map(int, release.name.split("."))))
    readme = newest / "source/README.md"
    match = re.search(r"\(commit (\w+)\)", readme.read_text("utf-8"))
    if not match:
        raise SystemExit(f"{readme} names no commit. Add `(commit …)` to its title, or choose one with AGAINST=…")
    return match[1]


def resolve_commit(name: str) -> str:
    """Return the short hash of a commit, a tag or a branch of this repository."""
    command = ["git", "rev-parse", "--quiet", "--verify", "--short=8", "--end-of-options", f"{name}^{{commit}}"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"This clone has no commit {name}. Fetch it, or choose another with AGAINST=…")
    return done.stdout.strip()


def measure_against(report: Report, commit: str, sizes: Iterable[int], folder: Path, rounds: Rounds) -> None:
    """Install both versions, and let them build the same cluster at once, on one core."""
    new = install_version(ROOT, folder / "new")
    old = install_version(export_commit(commit, folder / "source"), folder / "old")
    for size in sizes:
        sites = {scripts: create_site_with(scripts, size) for scripts in (new, old)}
        for edition, aim in CPU_AIMS.items():
            builds = [_prepare_build(scripts, site, edition) for scripts, site in sites.items()]
            ours, theirs = share_core(builds, rounds.short if size >= LARGE else rounds.close)
            rows = [("This checkout", ours, theirs), (f"`{commit}`", theirs, None)]
            report.table(f"Building {size} applications, {edition}, compared with an earlier commit", rows)
            what = f"Build {size:,} applications, {edition}: CPU"
            report.hold(share(f"{what}, against our commit `{commit}`", aim, ours.cpu_s, theirs.cpu_s))


def export_commit(commit: str, source: Path) -> Path:
    """Write the files of a commit into a new folder."""
    source.mkdir()
    archive = source.with_suffix(".tar")
    run("git", "-C", ROOT, "archive", "--output", archive, commit)
    run("tar", "--extract", "--file", archive, "--directory", source)
    return source


def install_version(source: Path, folder: Path) -> Path:
    """Install and compile a version, with the dependencies that this checkout locks. Return its folder of scripts."""
    wheel = build_wheel(folder / "wheel", source)
    run(*UV, "venv", "--python", sys.executable, folder / "environment")
    install = (*UV, "pip", "install", "--python", folder / "environment", "--compile-bytecode")
    run(*install, "--require-hashes", "--requirement", ROOT / "requirements/site.txt")
    run(*install, "--no-deps", wheel)
    return folder / "environment/bin"


def create_site_with(scripts: Path, applications: int) -> Path:
    """Let a version write the site, the snapshot and the history in its own formats. Return the site's folder."""
    folder = scripts.parents[1] / f"site-{applications}"
    folder.mkdir()
    measure([scripts / "python", "-c", _CREATE_SITE, str(applications), folder], ROOT)
    return folder / "ours"


def _prepare_build(scripts: Path, site: Path, edition: str) -> Callable[[], Cost]:
    """Return the build of a version's site, once that has filled its own cache."""
    flags = ["--private"] if edition == "private" else []
    build = partial(measure, [scripts / "kubefolio", "build", *flags], site, environment_of(site.parent))
    build()
    return build
