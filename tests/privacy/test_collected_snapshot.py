"""A build takes the newer of the committed snapshot and the collector's, and the days of both histories."""

import os
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import time_machine
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.options import CONFIG
from kubefolio.collect.recording.stored_history import read_lines
from kubefolio.config.load import load_settings
from kubefolio.config.overrides import override
from kubefolio.facts.past.history import unfold
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.facts.past.merging import merge_histories
from kubefolio.support.errors import SnapshotError
from kubefolio.support.files import find_asset
from tests.cli.writers.test_beside import git
from tests.editions import read_site
from tests.privacy.releases import release
from tests.privacy.test_encrypted_snapshot import KEY, NODE, OTHER_KEY, VARIABLE, commit, site, write_cluster  # noqa: F401

pytestmark = pytest.mark.usefixtures("own_cache")

BRANCH = "refs/remotes/origin/snapshots/site"
FIRST_DAY = datetime(2027, 1, 4, 12, tzinfo=UTC)


def run(*arguments, day, code=0):
    with time_machine.travel(FIRST_DAY + timedelta(days=day)):
        write_cluster(*release("jellyfin", "jellyfin", web=f"jellyfin/jellyfin:10.11.{day}"))
        os.utime("../dump.json", (time.time(), time.time()))  # a dump is as old as its file
        result = CliRunner().invoke(main, arguments, catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output


def collect(day, code=0):
    """Do what the collector's containers do, and fetch the result."""
    volume = Path("../volume").resolve()
    volume.mkdir(exist_ok=True)
    (volume / "history.jsonl").unlink(missing_ok=True)
    with override(history=str(volume / "history.jsonl")):
        said = run("snapshot", str(volume / "snapshot.age"), day=day, code=code)
    if not code:
        push(volume / "snapshot.age")
    return said


def push(file):
    git("init", "../branch")
    Path("../branch/snapshot.age").write_bytes(file.read_bytes())
    git("-C", "../branch", "add", ".")
    git("-C", "../branch", "commit", "--message=facts")
    git("fetch", "../branch", f"+HEAD:{BRANCH}")


def read_days():
    """Return the day of the facts that a build shows, and those of its history."""
    now = FIRST_DAY + timedelta(days=9)
    with override(sources=["snapshot.age"]), time_machine.travel(now):
        edition = read_site(load_settings(CONFIG), now)
    days = [(state.at.date() - FIRST_DAY.date()).days for state in edition.clusters[0].past]
    return (edition.facts.observed_at.date() - FIRST_DAY.date()).days, days


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_the_newer_snapshot_counts_and_no_day_is_lost():
    run("snapshot", "snapshot.age", day=0)
    collect(1)
    assert read_days() == (1, [0, 1])
    run("snapshot", "snapshot.age", day=2)
    assert read_days() == (2, [0, 1, 2])
    collect(3)
    Path("history.jsonl").unlink()
    assert read_days() == (3, [0, 1, 2, 3])
    Path("snapshot.age").unlink()
    assert read_days() == (3, [0, 1, 2, 3])


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_snapshot_from_the_future_does_not_hide_the_collectors():
    run("snapshot", "snapshot.age", day=0)
    run("snapshot", "snapshot.age", day=400)
    collect(1)
    assert read_days() == (1, [0, 1])


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_the_committed_history_gets_nothing_from_the_collector():
    run("snapshot", "snapshot.age", day=0)
    commit()
    collect(1)
    run("build", "--from", "snapshot.age", day=1)
    assert git("status", "--porcelain") == ""


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_collector_with_another_key_pushes_nothing(monkeypatch):
    run("snapshot", "snapshot.age", day=0)
    monkeypatch.setenv(VARIABLE, OTHER_KEY)
    assert "another alias key" in collect(1, code=2)
    assert not Path("../volume/snapshot.age").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("site")
@pytest.mark.parametrize("is_committed", [True, False])
def test_a_file_on_the_branch_only_counts_if_it_was_made_with_the_key(is_committed):
    if is_committed:
        run("snapshot", "snapshot.age", day=0)
    run("snapshot", "../plain.json", day=1)
    push(Path("../plain.json"))
    with pytest.raises(SnapshotError, match="origin/snapshots/site"):
        read_days()


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_committed_copy_of_its_file_keeps_the_days_of_a_deleted_branch():
    collect(1)
    Path("snapshot.age").write_bytes(Path("../branch/snapshot.age").read_bytes())
    Path("../volume/snapshot.age").unlink()
    collect(2)
    Path("snapshot.age").unlink()
    assert read_days() == (2, [1, 2])


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_new_key_keeps_the_collectors_days(monkeypatch, tmp_path):
    """Takes the guide's steps."""
    run("snapshot", "snapshot.age", day=0)
    collect(1)
    Path("snapshot.age").write_bytes(Path("../branch/snapshot.age").read_bytes())
    (tmp_path / "old-key").write_text(KEY)
    monkeypatch.delenv(VARIABLE)
    run("review", "--yes", "--old-key", str(tmp_path / "old-key"), day=2)
    run("snapshot", "snapshot.age", day=2)
    assert "git push origin --delete snapshots/site" in run("build", "--from", "snapshot.age", day=2, code=1)
    git("update-ref", "-d", BRANCH)
    Path("../volume/snapshot.age").unlink()
    collect(3)
    assert read_days() == (3, [0, 1, 2, 3])


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_new_key_keeps_the_days_in_a_data_repository(monkeypatch, tmp_path):
    """Takes the guide's steps."""
    monkeypatch.delenv("CI", raising=False)
    values = {"git": {"repository": "https://git.example.net/me/site"}, "collector": {"site": "."}}
    values["collector"]["repository"] = (tmp_path / "data").as_uri()
    Path("deploy/collector").mkdir(parents=True)
    Path("deploy/collector/values.yaml").write_text(yaml.safe_dump({"mode": "collector", **values}))
    git("init", "--bare", tmp_path / "data")

    def collect_there(day):
        collect(day)
        git("update-ref", "-d", BRANCH)
        git("-C", "../branch", "push", tmp_path / "data", "HEAD:refs/heads/snapshots/site")
        run("diff", "--from", "snapshot.age", "snapshot.age", day=day)

    run("snapshot", "snapshot.age", day=0)
    collect_there(1)
    Path("snapshot.age").write_bytes(Path(".git/kubefolio/site.age").read_bytes())
    (tmp_path / "old-key").write_text(KEY)
    monkeypatch.delenv(VARIABLE)
    run("review", "--yes", "--old-key", str(tmp_path / "old-key"), day=2)
    run("snapshot", "snapshot.age", day=2)
    said = run("build", "--from", "snapshot.age", day=2, code=1)
    assert "delete the branch snapshots/site of its data repository" in said
    git("push", tmp_path / "data", "--delete", "snapshots/site")
    Path("../volume/snapshot.age").unlink()
    collect_there(3)
    assert read_days() == (3, [0, 1, 2, 3])


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_away_from_the_cluster_the_hook_has_the_collectors_names(tmp_path, monkeypatch):
    run("init", "--deploy=pages", "--collector", "--yes", day=0)
    collect(1)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "empty"))
    Path("../dump.json").write_text("no answer")
    Path("docs/index.md").write_text(f"# Home\n\nI cleaned {NODE}.\n")
    result = CliRunner().invoke(main, ["check", "--skip-site"])
    assert (result.exit_code, "docs/index.md:3" in result.output) == (1, True), result.output


@pytest.mark.parametrize("cut", [1, 7, 20])
def test_merging_a_history_with_its_own_beginning_changes_no_state(cut):
    lines = read_lines(find_asset("example-history.jsonl", "examples/homelab/history.jsonl"))
    merged = lines
    for _ in range(2):  # as in each run of a collector
        merged = list(decode_lines(encode_lines(merge_histories([merged, lines[:cut]])), "merged"))
    assert list(unfold(merged)) == list(unfold(lines))
