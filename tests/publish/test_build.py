"""`kubefolio build` never publishes a broken site or private data."""

from __future__ import annotations

from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from kubefolio.cli import main
from tests.scenarios.small_example import SMALL, write_small_example

CONFIG = f"""
site_name: x
theme: {{name: material, font: false}}
plugins: [kubefolio: {SMALL}]
not_in_nav: '*'
nav: [index.md]
"""


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Work in a folder with a small site, whose `mkdocs.yml` has no gate."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Good\n")
    (tmp_path / "mkdocs.yml").write_text(CONFIG)
    write_small_example(tmp_path)
    return tmp_path


def build(*options: str) -> Result:
    return CliRunner().invoke(main, ["build", *options])


@pytest.mark.slow
def test_only_a_valid_site_is_published(folder: Path) -> None:
    done = build()
    assert done.exit_code == 0, done.output
    assert "pages in site, and found nothing private in them" in done.stdout
    for text, why in (
        ("[broken](nowhere.md)", "contains a link 'nowhere.md'"),
        ("`-----BEGIN RSA PRIVATE KEY-----`", "docs/index.md:"),
        ("[nothing](claim:nothing)", "unknown claim 'nothing'"),
    ):
        (folder / "docs/index.md").write_text(f"# Bad\n\n{text}\n")
        done = build()
        assert done.exit_code == 1, text
        assert "✗ " in done.stderr
        assert why in done.stderr
    assert "Good" in (folder / "site/index.html").read_text()
    assert {file.name for file in folder.iterdir()} == {"docs", "mkdocs.yml", "site", "small.json"}


def test_a_private_site_is_not_published(folder: Path) -> None:
    done = build("--private", "--into", "www")
    assert done.exit_code == 0, done.output
    assert "with private data. Don't publish them." in done.stdout
    assert (folder / "www/current/site/index.html.br").exists()


def test_invalid_arguments_exit_with_2(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert build().exit_code == 2
    assert build("--every", "10m").exit_code == 2
    assert build("--every", "soon", "--into", "www").exit_code == 2
    assert list(tmp_path.iterdir()) == []
