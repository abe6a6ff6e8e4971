"""`init` keeps the engine that a site is published with."""

from __future__ import annotations

import click
import pytest
from click.testing import CliRunner

from kubefolio.cli.setup.join import join_site
from kubefolio.config.load import load_settings
from tests.engines.sites import SmallSite

OLD = "site_name: Old\n"
TOML = {"web/zensical.toml": '[project]\nsite_name = "New"\n'}
BOTH_INSTALLED = {"web/requirements.txt": "mkdocs-material[imaging]\nzensical>=0.1\n"}


def join(folder, files, *arguments):
    for path, text in {".git/HEAD": "", "web/mkdocs.yml": OLD, **files}.items():
        SmallSite(folder).write(path, text)
    return SmallSite(folder / "web").succeed("init", *arguments)


@pytest.mark.parametrize(
    ("engine", "files"),
    [
        ("mkdocs", {}),
        ("zensical", TOML | BOTH_INSTALLED | {"web/Dockerfile": "# was: mkdocs build\nRUN zensical build\n"}),
        ("zensical", {".github/workflows/a.yaml": "- name: mkdocs build\n  run: uvx zensical@0.1 build\n"}),
        ("zensical", {"Containerfile": 'RUN ["zensical", "build"]', "web/Makefile": "a:\n\tmkdocs build"}),
        ("zensical", {"pyproject.toml": 'dependencies = ["zensical", "mkdocstrings", "mkdocs-glightbox"]'}),
        ("mkdocs", TOML | BOTH_INSTALLED | {".gitlab-ci.yml": "script: python -m mkdocs gh-deploy"}),
        ("mkdocs", TOML | {"justfile": "docker run squidfunk/mkdocs-material:9 build"}),
        ("properdocs", {"web/requirements.txt": "mkdocs-material", "netlify.toml": 'command = "properdocs build"'}),
    ],
)
def test_the_engine_is_that_of_the_pipeline_or_else_of_the_requirements(tmp_path, engine, files):
    assert "If it's" not in join(tmp_path, files)
    assert load_settings(tmp_path / "web/mkdocs.yml").engine == engine


@pytest.mark.parametrize("files", [TOML, BOTH_INSTALLED])
def test_a_doubt_is_named_with_the_line_that_settles_it(tmp_path, files):
    assert "add 'engine: zensical'" in join(tmp_path, files)


def test_in_a_terminal_the_owner_chooses(tmp_path):
    for path, text in (TOML | {"web/mkdocs.yml": OLD}).items():
        SmallSite(tmp_path).write(path, text)
    command = click.Command("init", callback=lambda: join_site(tmp_path / "web", "", "", asks=True))
    down_and_enter = "\x1b[B\n"
    assert "What builds your site?" in CliRunner().invoke(command, input=down_and_enter).output
    assert load_settings(tmp_path / "web/mkdocs.yml").engine == "zensical"


def test_a_file_that_the_engine_does_not_read_stays(tmp_path):
    join(tmp_path, TOML, "--engine", "zensical")
    assert (tmp_path / "web/mkdocs.yml").read_text() == OLD


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_the_output_of_kubectl_becomes_a_source_that_loads(tmp_path, engine):
    dump = "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Node, metadata: {name: a, uid: a}}\n"
    join(tmp_path, TOML | {"web/all.yaml": dump}, "--from", "all.yaml", "--engine", engine)
    assert load_settings(tmp_path / "web/mkdocs.yml").sources.kubernetes.dump == str(tmp_path / "web/all.yaml")


@pytest.mark.parametrize("arguments", ["--from a/b --from c/d", "--from - --from -"])
def test_options_that_would_not_load_are_not_written(tmp_path, arguments):
    site = SmallSite(tmp_path)
    site.write("mkdocs.yml", OLD)
    site.refuse("init", *arguments.split(), code=2)
