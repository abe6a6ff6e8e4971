"""What a site lacks is named with the one command that adds it, however kubefolio was installed."""

import shlex
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.deploy.writers.missing_packages import find_missing
from kubefolio.cli.terminal.output import add_uvx

CLONE = str(Path(__file__).parents[2])


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))


def refuse(plugin):
    """Return the last line that `build` says about a site with a plugin that isn't installed."""
    Path("mkdocs.yml").write_text(f"site_name: x\ntheme: material\nplugins: [blog, {plugin}, kubefolio]\n")
    result = CliRunner().invoke(main, ["build"])
    assert result.exit_code == 2
    assert f"doesn't have: {plugin}.\n" in result.stderr
    return result.stderr.splitlines()[-1].strip()


@pytest.mark.parametrize(
    ("environment", "mark", "start", "end"),
    [
        ("tools/kubefolio", "uv-receipt.toml", ["uv", "tool", "install", CLONE], ["--with", "mkdocs-awesome-nav"]),
        ("venvs/kubefolio", "pipx_metadata.json", ["pipx", "inject", "kubefolio"], ["mkdocs-awesome-nav"]),
        ("archive-v0/x7Rk", "pyvenv.cfg", ["uvx", "--from", CLONE], ["mkdocs-awesome-nav", "kubefolio", "build"]),
        (".venv", "pyvenv.cfg", [sys.executable, "-m"], ["mkdocs-awesome-nav"]),
    ],
)
def test_the_command_fits_the_installation(environment, mark, start, end, tmp_path, monkeypatch):
    (tmp_path / environment).mkdir(parents=True)
    (tmp_path / environment / mark).touch()
    monkeypatch.setattr(sys, "prefix", str(tmp_path / environment))
    monkeypatch.setenv("UV", "/usr/bin/uv")
    words = shlex.split(refuse("awesome-nav").removeprefix("Type: "))
    assert (words[: len(start)], words[-len(end) :]) == (start, end)
    if "--with" in words:  # uv would remove what was added earlier
        assert "zensical" in words
        assert "mkdocs-material" not in words


def test_the_command_of_uv_keeps_the_versions_that_were_asked_for_earlier(tmp_path, monkeypatch):
    requirements = '[{ name = "kubefolio", directory = "." }, { name = "zensical", specifier = ">=0.1.6,<0.2" }]'
    (tmp_path / "uv-receipt.toml").write_text(f"[tool]\nrequirements = {requirements}\n")
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    assert "zensical>=0.1.6,<0.2" in shlex.split(refuse("awesome-nav"))


def test_with_uvx_no_command_asks_an_index_for_kubefolio(monkeypatch):
    assert "To start one: kubefolio init" in CliRunner().invoke(main, ["build"]).output
    monkeypatch.setenv("UV", "/usr/bin/uv")
    monkeypatch.setattr(sys, "prefix", "/home/ann/.cache/uv/archive-v0/x7Rk")
    words = shlex.split(CliRunner().invoke(main, ["build"]).output.partition("To start one: ")[2])
    assert (words[:3], words[-2:]) == (["uvx", "--from", CLONE], ["kubefolio", "init"])
    assert add_uvx("+ RUN kubefolio build") == "+ RUN kubefolio build"  # that runs elsewhere


def test_the_package_of_an_unknown_plugin_is_not_guessed():
    assert refuse("recipes").endswith(" PACKAGE")


@pytest.mark.parametrize(
    ("file", "text", "expected"),
    [
        ("requirements.txt", "torch\nmkdocs_recipes>=2  # cards\nrecipesaurus\n", ["mkdocs_recipes>=2"]),
        ("pyproject.toml", '[dependency-groups]\ndocs = ["mkdocs-recipes", {include-group = "a"}]', ["mkdocs-recipes"]),
        ("requirements.txt", "--index-url https://pypi.example.com/simple\nmkdocs-recipes\n", []),
        ("pyproject.toml", "[", []),
        (".gitlab-ci.yml", "script:\n- pip install -U mkdocs 'mkdocs-recipes>=2' && ls recipes", ["mkdocs-recipes>=2"]),
        ("Dockerfile", "RUN pip install mkdocs \\\n  mkdocs-recipes\n", ["mkdocs-recipes"]),
        ("Dockerfile", "# RUN pip install mkdocs-recipes\nRUN pip install -r recipes.txt ./recipes\n", []),
        ("Dockerfile", "RUN pip install -i https://pypi.example.com mkdocs-recipes\n", []),
        ("Dockerfile", "ENV PIP_INDEX_URL=https://pypi.example.com\nRUN pip install mkdocs-recipes\n", []),
    ],
)
def test_the_owners_requirements_name_the_package(file, text, expected, tmp_path):
    Path(file).write_text(text)
    assert find_missing(tmp_path, {"plugins": ["search", "recipes"]}, "mkdocs") == {"recipes": expected}


def test_themes_and_extensions_count_too(tmp_path):
    extensions = ["toc", {"pymdownx.emoji": {}}, "markdown.extensions.toc:TocExtension", "shouting.loud"]
    config = {"theme": {"name": "paper"}, "markdown_extensions": extensions}
    assert list(find_missing(tmp_path, config, "mkdocs")) == ["paper", "shouting.loud"]
