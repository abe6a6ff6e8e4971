"""`kubefolio build` of this checkout, compared with that of an earlier commit."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from benchmarks.building import LARGE
from benchmarks.costs import Cost, measure, share_core
from benchmarks.own_site import environment_of
from benchmarks.table import Report, share
from benchmarks.visitor import time_first_searches
from tests.installing import ROOT, UV, build_wheel, run

BASELINE = "8bcec46a"
"""This commit was slow on an untidy cluster, so some targets are lower against it than against other commits."""
_AIMS = {"public": 103, "private": 115}
"""The target for a site of each edition, as a percentage of what the earlier commit's costs."""
_LARGE_PRIVATE_AIM, _SEARCH_AIM = 70, 50
"""Targets against the baseline."""
_CREATE_SITE = """\
import pathlib, sys
from benchmarks.own_site import create_site
create_site(int(sys.argv[1]), pathlib.Path(sys.argv[2]))
"""


def _list_releases() -> list[Path]:
    """Return the folders of the releases that `tests/compat` has recorded, the newest last."""
    releases = (ROOT / "tests/compat/releases").glob("*.*.*")
    return sorted(releases, key=lambda release: tuple(map(int, release.name.split("."))))


def _read_commit(release: Path) -> str:
    """Return the commit in the title of a release's README; empty if it names none."""
    readme = release / "source/README.md"
    match = re.search(r"\(commit (\w+)\)", readme.read_text("utf-8")) if readme.exists() else None
    return match[1] if match else ""


def find_last_release() -> str:
    """Return the commit of the newest release."""
    newest = _list_releases()[-1]
    if commit := _read_commit(newest):
        return commit
    raise SystemExit(f"{newest}/source/README.md names no commit. Add `(commit …)` to its title, or set AGAINST=…")


def name_commit(commit: str) -> str:
    """Return what the tables call a commit: its version if it's a release."""
    versions = {_read_commit(release): release.name for release in _list_releases()}
    return versions.get(commit, f"our commit `{commit}`")


def resolve_commit(name: str) -> str:
    """Return the short hash of a commit, a tag or a branch of this repository."""
    command = ["git", "rev-parse", "--quiet", "--verify", "--short=8", "--end-of-options", f"{name}^{{commit}}"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"This clone has no commit {name}. Fetch it, or choose another with AGAINST=…")
    return done.stdout.strip()


def measure_against(report: Report, commit: str, edition: str, rounds_by_size: Mapping[int, int], folder: Path) -> None:
    """Install both versions, and let them build the same clusters at once, on one core."""
    new = install_version(ROOT, folder / "new")
    earlier = export_commit(commit, folder / "source")
    old = install_version(earlier, folder / "old")
    against = f"against {name_commit(commit)}"
    aim = _AIMS[edition]
    for size, rounds in rounds_by_size.items():
        sites = {new: create_site_with(ROOT, new, size), old: create_site_with(earlier, old, size)}
        builds = [prepare_build(scripts, site, edition) for scripts, site in sites.items()]
        ours, theirs = share_core(builds, rounds)
        rows = [("This checkout", ours, theirs), (f"`{commit}`", theirs, None)]
        report.table(f"Building {size} applications, {edition}, compared with an earlier commit", rows)
        what = f"Build {size:,} applications, {edition}"
        was_slow = (commit, edition, size) == (BASELINE, "private", LARGE)
        report.hold(share(f"{what}: CPU, {against}", _LARGE_PRIVATE_AIM if was_slow else aim, ours.cpu_s, theirs.cpu_s))
        if size < max(rounds_by_size):
            continue
        report.hold(share(f"{what}: memory, {against}", aim, ours.memory_mb, theirs.memory_mb))
        if edition == "private":
            ours_ms, theirs_ms = time_first_searches([site.parent / edition for site in sites.values()], rounds)
            report.say(f"First search result: this checkout {ours_ms.show('ms')}, `{commit}` {theirs_ms.show('ms')}")
            what = f"The private search of {size:,} applications is ready: time, {against}"
            report.hold(share(what, _SEARCH_AIM if was_slow else aim, ours_ms, theirs_ms))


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


def create_site_with(source: Path, scripts: Path, applications: int) -> Path:
    """Let a version write the site, the snapshot and the history in its own formats. Return the site's folder."""
    folder = scripts.parents[1] / f"site-{applications}"
    folder.mkdir()
    measure([scripts / "python", "-c", _CREATE_SITE, str(applications), folder], source)
    return folder / "ours"


def prepare_build(scripts: Path, site: Path, edition: str) -> Callable[[], Cost]:
    """Return the build of a version's site, once that has filled its own cache."""
    flags = ["--private", "-d", str(site.parent / edition)] if edition == "private" else []
    build = partial(measure, [scripts / "kubefolio", "build", *flags], site, environment_of(site.parent))
    build()
    return build
