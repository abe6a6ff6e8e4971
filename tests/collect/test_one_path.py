"""A site and a snapshot get their public facts in the same way, so each of those guards holds for both."""

import cProfile
import json
import pstats
import subprocess
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.aliases import AliasSettings, read_table
from tests.privacy.test_names import namespaces
from tests.scenarios.named_deployment import write_deployment

COMMANDS = [pytest.param(["build"], marks=pytest.mark.slow), ["snapshot"]]
DUMP = {"sources": {"kubernetes": {"dump": "dump.yaml"}}}


@pytest.fixture(autouse=True)
def _site(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "home"))
    Path("docs").mkdir()
    Path("docs/index.md").write_text("# Home\n")
    write_deployment(Path("dump.yaml"), "quokka")


def run(command, options):
    config = {"site_name": "Lab", "theme": {"name": "material"}, "plugins": [{"kubefolio": options}]}
    Path("mkdocs.yml").write_text(json.dumps(config))
    return CliRunner().invoke(main, command)


def has_result():
    return Path("site/index.html").exists() or Path("snapshot.age").exists()


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"private_values": "none.txt"}, "none.txt: can't be read"),
        ({"aliases": {"table": "docs/index.md/table.json"}}, "table.json"),
    ],
)
def test_what_stops_one_stops_the_other(command, options, reason):
    result = run(command, DUMP | options)
    assert result.exit_code == 2
    assert reason in result.output
    assert not has_result()


@pytest.mark.slow
def test_a_dependency_that_has_left_the_cluster_stops_a_build_by_hand_but_no_collector():
    options = DUMP | {"dependencies": {"add": {"quokka": ["gone"]}}}
    by_hand = run(["build"], options)
    assert (by_hand.exit_code, has_result()) == (2, False)
    collected = run(["snapshot"], options)
    assert (collected.exit_code, has_result()) == (0, True)
    assert all("unknown application" in result.output for result in (by_hand, collected))
    assert run(["build", "--from", "snapshot.age", "--unattended"], options).exit_code == 0


@pytest.mark.slow
@pytest.mark.parametrize("command", [["build"], ["snapshot"]])
def test_a_private_snapshot_that_git_tracks_stops_both(command):
    write_snapshot(namespaces("zebra"), Path("lab.json"))
    subprocess.run(["git", "init", "--quiet"], check=True)
    subprocess.run(["git", "add", "lab.json"], check=True)
    assert "Git tracks it" in run(command, {"snapshot": "lab.json"}).output
    assert not has_result()


@pytest.mark.parametrize("command", COMMANDS)
def test_both_save_the_aliases_and_add_to_the_history(command):
    assert run(command, DUMP).exit_code == 0
    (alias,) = (alias for alias, name in read_table(AliasSettings()).items() if name == "quokka")
    history = Path("history.jsonl").read_text()
    assert alias in history
    assert "quokka" not in history


@pytest.mark.slow
def test_a_build_loads_its_settings_once():
    with cProfile.Profile() as profile:
        assert run(["build"], DUMP).exit_code == 0
    assert pstats.Stats(profile).get_stats_profile().func_profiles["load_settings"].ncalls == "1"


def test_a_build_names_the_owners_files_by_their_short_paths():
    assert "✗ none.json: " in run(["build"], {"snapshot": "none.json"}).output


def test_converting_a_snapshot_adds_no_kinds_to_it():
    write_snapshot(namespaces("zebra"), Path("lab.json"))
    Path("docs/index.md").write_text("[3](measure:kinds.widgets.example.com.total) widgets\n")
    result = run(["snapshot", "snapshot.json"], {"snapshot": "lab.json", "kinds": ["widgets.example.com"]})
    assert result.exit_code == 0
    assert "widgets" not in result.output + Path("snapshot.json").read_text()
