"""Without pyrage, a command says so before anything depends on an encrypted snapshot."""

import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from tests.privacy.test_encrypted_snapshot import site

__all__ = ["site"]
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

NEEDS_IT = "needs the package pyrage"


def uninstall(monkeypatch):
    monkeypatch.setitem(sys.modules, "pyrage", None)


@pytest.mark.parametrize("way", ["pages", "image", "own"])
def test_a_new_site_is_not_written(tmp_path, monkeypatch, way):
    uninstall(monkeypatch)
    result = CliRunner().invoke(main, ["init", str(tmp_path / "new"), "--deploy", way])
    assert NEEDS_IT in result.output
    assert "--no-encrypt" in result.output
    assert not (tmp_path / "new").exists()


@pytest.mark.parametrize(
    ("command", "plain_way"),
    [
        ("init --deploy pages", "--no-encrypt"),
        ("init --deploy image", "--no-encrypt"),
        ("init --encrypt", "kubefolio snapshot snapshot.json"),
        ("snapshot snapshot.age", "kubefolio snapshot snapshot.json"),
        ("init --deploy pages --collector", ""),
    ],
)
def test_nothing_is_read_or_written(site, monkeypatch, command, plain_way):
    uninstall(monkeypatch)
    Path("../dump.json").write_text("reading this would fail")
    output = site.refuse(*command.split(), code=2)
    assert NEEDS_IT in output
    assert plain_way in output
    assert ("without encryption" in output) == bool(plain_way)


def test_the_way_without_encryption_works(site, monkeypatch):
    site.succeed("init", "--deploy", "pages")
    uninstall(monkeypatch)
    assert NEEDS_IT in site.run("doctor").output
    assert "kubefolio init --no-encrypt" in site.refuse("snapshot", code=2)
    site.succeed("init", "--no-encrypt")
    assert "Saved snapshot.json" in site.succeed("snapshot")
    assert NEEDS_IT not in site.run("doctor").output


@pytest.mark.parametrize(
    "command", ["doctor", "doctor --deploy", "doctor --from snapshot.age", "snapshot", "build --from snapshot.age"]
)
def test_the_remedy_fits_the_installer(site, monkeypatch, tmp_path, command):
    site.succeed("init", "--encrypt")
    uninstall(monkeypatch)
    (tmp_path / "kubefolio").mkdir()
    (tmp_path / "kubefolio/pipx_metadata.json").touch()
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "kubefolio"))
    outcome = site.run(*command.split())
    assert outcome.code
    assert outcome.output.count(NEEDS_IT) == 1
    assert "pipx inject kubefolio pyrage" in outcome.output
    assert "without encryption" not in outcome.output
