"""The owner is told to keep the alias key, and `doctor` names what a fresh clone lacks."""

import shutil
from pathlib import Path

import pytest

from kubefolio.privacy.aliases import AliasSettings, key_path
from tests.cli.writers.test_beside import git
from tests.engines.sites import SmallSite
from tests.privacy.test_encrypted_snapshot import OTHER_KEY, VARIABLE, commit, write_cluster

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

ADVICE = "Keep a copy"
DOCTORS = ["doctor", "doctor --deploy"]


@pytest.fixture
def site(tmp_path, monkeypatch):
    """Work in a site on a computer that has no key yet."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    monkeypatch.delenv(VARIABLE, raising=False)
    site = SmallSite(tmp_path / "web")
    site.configure(sources={"kubernetes": {"dump": "../dump.json"}}, only=["applications"], max_age="36500d")
    monkeypatch.chdir(site.folder)
    write_cluster()
    git("init")
    git("remote", "add", "origin", "https://git.example.invalid/me/web")
    return site


@pytest.mark.parametrize(
    "command", ["doctor", "review --yes", "snapshot -q", "init --encrypt", "check -o json", "build", "diff"]
)
def test_the_first_command_says_once_to_keep_the_key(site, command):
    output = site.run(*command.split()).output
    assert output.count(ADVICE) == key_path(AliasSettings()).exists()
    assert (output + site.succeed("snapshot")).count(ADVICE) == 1


def test_the_trial_build_of_doctor_creates_no_key_silently(site):
    site.succeed("init", "--deploy", "argocd", "--address", "lab.example.invalid")
    shutil.rmtree(key_path(AliasSettings()).parent, ignore_errors=True)
    assert site.run("doctor", "--deploy").output.count(ADVICE) == 1


@pytest.mark.parametrize("command", DOCTORS)
@pytest.mark.parametrize("is_reviewed", [True, False])
@pytest.mark.parametrize("has_other_key", [True, False])
def test_doctor_names_the_missing_key_and_hook(site, command, is_reviewed, has_other_key):
    if is_reviewed:
        site.succeed("review", "--yes")
    site.succeed("init", "--deploy", "pages")
    site.succeed("snapshot")
    commit()
    key = key_path(AliasSettings())
    key.unlink()
    if has_other_key:
        key.write_text(OTHER_KEY)
    output = site.refuse(*command.split())
    assert ("has another alias key" if has_other_key else "lacks the alias key") in output
    assert str(key) in output
    assert "kubefolio init --hook" in output
    assert "secret" not in output
    assert key.exists() == has_other_key


def test_doctor_names_the_key_of_a_site_that_only_has_a_snapshot(site):
    site.succeed("snapshot", "snapshot.age")
    site.configure(snapshot="snapshot.age")
    key_path(AliasSettings()).unlink()
    assert "lacks the alias key that" in site.refuse("doctor")


def test_doctor_names_the_key_of_a_snapshot_that_only_the_collector_has(site):
    site.succeed("init", "--deploy", "pages")
    site.succeed("snapshot")
    commit()
    git("update-ref", "refs/remotes/origin/snapshots/site", "HEAD")
    Path("snapshot.age").unlink()
    key_path(AliasSettings()).unlink()
    assert "lacks the alias key that snapshot.age" in site.refuse("doctor", "--deploy")


@pytest.mark.parametrize("command", DOCTORS)
def test_doctor_misses_nothing_on_the_first_computer(site, command):
    site.succeed("init", "--deploy", "pages", "--hook")
    site.succeed("snapshot")
    output = site.run(*command.split()).output
    assert "--old-key" not in output
    assert "--hook" not in output
    Path(".git/hooks/pre-push").write_text("# mine\n")
    assert "--hook" in site.run(*command.split()).output
