"""The commands that commit and push a site can be pasted, and warn of private pages."""

import shlex
from pathlib import Path

import pytest

from kubefolio.cli.advice.disclosure import ONLY_PRIVATE
from kubefolio.cli.deploy.push import check_pushed
from tests.authoring.test_private_files import PRIVATE, git


@pytest.fixture(autouse=True)
def _site_in_a_subfolder(tmp_path, monkeypatch):
    (tmp_path / "site/docs").mkdir(parents=True)
    (tmp_path / "site/mkdocs.yml").write_text("site_name: Lab\n")
    git(tmp_path, "init")
    monkeypatch.chdir(tmp_path / "site")


def test_the_advice_for_a_changed_remote_warns_of_private_pages():
    Path("docs/keys.md").write_text(PRIVATE)
    finding = check_pushed("https://git.example.org/new", "https://git.example.org/old")
    assert "A push includes your private pages" in finding.text
    assert finding.next.endswith(ONLY_PRIVATE)


def test_the_advice_quotes_the_path_of_a_pipeline():
    workflow = Path("../.github/workflows/my site.yml")
    workflow.parent.mkdir(parents=True)
    workflow.write_text("jobs:\n  build:\n    steps:\n      - run: mkdocs build -f site/mkdocs.yml\n")
    steps = check_pushed("", "").next.splitlines()
    assert ["git", "add", workflow.as_posix()] in [shlex.split(step, comments=True) for step in steps]
