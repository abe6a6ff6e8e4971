"""What the `track_record` block costs: its first reading, and each later build."""

from __future__ import annotations

import os
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

from benchmarks.costs import gather, measure, measure_together
from benchmarks.own_site import BIN, environment_of, without_cache
from benchmarks.read_gitops import SET, manifests
from benchmarks.table import Line, Report, share
from kubefolio.model.layers import PLATFORM_LAYERS

_APPLICATIONS = 60
_MONTHS = 60
_BLOCK = '{{ portfolio("track_record") }}'
_PLUGIN = "  - kubefolio:\n"
_TIME_LIMIT = "      track_record: {timeout_s: 600}\n"
"""Within the default, a slow machine doesn't read all past commits."""
_PLATFORM = [ids.split()[0] for purposes in PLATFORM_LAYERS.values() for ids in purposes.values()]


def measure_track_record(report: Report, folder: Path, rounds: int) -> None:
    """Measure two sites about one repository, of which one has the block. Both are built at once, on one core."""
    repository = _create_repository(folder / "repository")
    env = environment_of(folder)
    sites = [folder / "with", folder / "without"]
    for site in sites:
        measure([BIN / "kubefolio", "init", site, "--from", repository, "--name", "Benchmark", "--yes"], folder, env)
    config = sites[0] / "mkdocs.yml"
    config.write_text(config.read_text("utf-8").replace(_PLUGIN, _PLUGIN + _TIME_LIMIT), "utf-8")
    page = sites[1] / "docs/projects/cluster.md"
    page.write_text(page.read_text("utf-8").replace(_BLOCK, ""), "utf-8")

    build: list[str | Path] = [BIN / "kubefolio", "build"]
    first = gather([measure(build, sites[0], without_cache(folder))])
    if "4 years and" not in (sites[0] / "site/projects/cluster/index.html").read_text("utf-8"):
        raise SystemExit("the first build didn't read the whole track record")
    for site in sites:
        measure(build, site, env)  # fills the cache, which gets no past samples: they come from the history
    runs = [measure_together(build, sites, env) for _ in range(rounds)]
    with_block, without = (gather(costs) for costs in zip(*runs, strict=True))
    rows = [("the first build", first, None), ("a later build", with_block, without), ("without it", without, None)]
    report.table(f"The track record, {_APPLICATIONS + len(_PLATFORM)} applications and five years", rows)
    report.hold(
        share("A later build with the track record: CPU, against one without", 103, with_block.cpu_s, without.cpu_s),
        Line("First build with the track record: memory", 300, first.memory_mb, "MB"),
    )


def _create_repository(root: Path) -> Path:
    """Create a repository in which each application is upgraded every 30 days."""
    root.mkdir()
    (root / "root.yaml").write_text(SET)
    git = ["git", "-C", str(root), "-c", "user.name=Benchmark", "-c", "user.email=benchmark@example.org"]
    subprocess.run([*git, "init", "--quiet"], check=True)
    names = [*_PLATFORM, *(f"app-{number:04}" for number in range(_APPLICATIONS))]
    for month in range(_MONTHS):
        for name in names:
            (root / "apps" / name).mkdir(parents=True, exist_ok=True)
            for file, text in manifests(name).items():
                (root / "apps" / name / file).write_text(text.replace("1.2.3", f"1.{month}.0"))
        when = (datetime.now(UTC) - timedelta(days=30 * (_MONTHS - month))).isoformat(timespec="seconds")
        subprocess.run([*git, "add", "--all"], check=True)
        dated = os.environ | {"GIT_COMMITTER_DATE": when}
        subprocess.run([*git, "commit", "--quiet", "--message", "Upgrade"], check=True, env=dated)
    return root
