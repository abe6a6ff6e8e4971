"""Small sites of each release, and the list of what that release offered."""

import shutil
from pathlib import Path

import yaml
from click.testing import CliRunner

from kubefolio.cli import main

FOLDER = Path(__file__).parent / "releases"
SNAPSHOTS = {
    "0.1.0": FOLDER / "0.1.0/source/public-snapshot.json",
    "1.0.0": FOLDER / "1.0.0/source/snapshot.json",
    "1.1.0": FOLDER / "1.1.0/source/snapshot.json",
    "1.2.0": FOLDER / "1.2.0/source/snapshot.json",
    "1.3.0": FOLDER / "1.3.0/source/snapshot.json",
    "1.4.0": FOLDER / "1.4.0/source/snapshot.json",
    "1.5.0": FOLDER / "1.5.0/source/snapshot.json",
    "1.6.0": FOLDER / "1.6.0/source/snapshot.json",
    "1.7.0": FOLDER / "1.7.0/source/snapshot.json",
}
RELEASES = {name: yaml.load((FOLDER / name / "interface.yml").read_bytes(), yaml.CSafeLoader) for name in SNAPSHOTS}
ALIAS_KEY = "fixture-key-not-a-secret-0123456789abcdef"


def copy_site(release, folder):
    """Copy a release's site into a folder."""
    return shutil.copytree(FOLDER / release / "source", folder / release)


def run(*arguments):
    """Run a command in this process."""
    environment = {"KUBEFOLIO_ALIAS_KEY": ALIAS_KEY}
    return CliRunner().invoke(main, list(map(str, arguments)), env=environment, catch_exceptions=False)


def edit(file, old, new):
    """Replace a text that a file must have."""
    text = file.read_text("utf-8")
    assert old in text
    file.write_text(text.replace(old, new), "utf-8")
