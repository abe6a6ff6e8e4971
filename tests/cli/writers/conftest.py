"""A new site to deploy."""

import os
import subprocess

import pytest

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter


@pytest.fixture
def site(tmp_path, monkeypatch):
    """Return the folder of a new site with a Git remote, and work in it."""
    for name in list(os.environ):
        if name.startswith("KUBEFOLIO_"):
            monkeypatch.delenv(name)
    folder = tmp_path / "portfolio"
    write_starter(build_starter(Answers("Ann")), folder)
    monkeypatch.chdir(folder)
    subprocess.run(["git", "init", "--quiet"], check=True)
    subprocess.run(["git", "remote", "add", "origin", "https://github.com/example/portfolio"], check=True)
    return folder
