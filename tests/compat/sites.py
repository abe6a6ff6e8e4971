"""What each release stored and measured, and a whole site of the newest one."""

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
    "1.8.0": FOLDER / "1.8.0/snapshot.json",  # what its site has inside snapshot.age
    "1.9.0": FOLDER / "1.9.0/snapshot.json",
}
_INTERFACES = [file for name in SNAPSHOTS if (file := FOLDER / name / "interface.yml").exists()]
"""A release that is being recorded has none yet."""
RELEASES = {file.parent.name: yaml.load(file.read_bytes(), yaml.CSafeLoader) for file in _INTERFACES}
*_, NEWEST = SNAPSHOTS
ALIAS_KEY = "fixture-key-not-a-secret-0123456789abcdef"


def copy_site(release, folder):
    """Copy a release's site into a folder. Of all but the newest, that's only the stored data."""
    return shutil.copytree(FOLDER / release / "source", folder / release)


def find_key(release):
    """Return the alias key of a release's site. One that encrypts its snapshot needs a stronger key than the others."""
    file = FOLDER / release / "source/fixture-key.txt"
    return file.read_text("utf-8").strip() if file.exists() else ALIAS_KEY


def run(*arguments, key=ALIAS_KEY):
    """Run a command in this process."""
    environment = {"KUBEFOLIO_ALIAS_KEY": key}
    return CliRunner().invoke(main, list(map(str, arguments)), env=environment, catch_exceptions=False)


def edit(file, old, new):
    """Replace a text that a file must have."""
    text = file.read_text("utf-8")
    assert old in text
    file.write_text(text.replace(old, new), "utf-8")
