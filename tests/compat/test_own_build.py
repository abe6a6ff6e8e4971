"""The released functions that rewrote the owner's Dockerfile and workflow still do."""

from importlib import import_module
from pathlib import Path

import pytest

from kubefolio.config.settings import Settings
from kubefolio.scaffold.own_build import list_line_changes
from kubefolio.scaffold.repository import find_repository
from tests.scaffold.test_beside import own_files  # noqa: F401  # a fixture


def test_the_lines_to_change_mount_and_pass_the_key():
    Path("snapshot.age").touch()
    describe = import_module("kubefolio.cli.deploy.own_pipeline").describe_line_changes
    dockerfile, workflow = describe(Settings(history="history.jsonl"), "change this line")
    assert "+ RUN --mount=type=secret,id=alias-key" in dockerfile.text
    assert import_module("kubefolio.scaffold.key_passing").SECRET_OPTION in workflow.text


def test_the_stages_and_requirements_of_the_owners_build_are_read():
    stages = import_module("kubefolio.scaffold.own_build").read_build_stages(Path("Dockerfile"))
    assert stages.count("FROM") == 1
    lines = import_module("kubefolio.scaffold.packages").copy_own_requirements()
    assert [line.package for line in lines] == ["mkdocs-material", "mkdocs-minify-plugin"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("uvx zensical build --clean", "install && build"),
        ("uv sync && uv run --frozen mkdocs build", "uv sync && install && build"),
        (".venv/bin/mkdocs build -f notes/mkdocs.yml", "(cd notes && install && build)"),
        ("docker run -v .:/docs zensical/zensical build", "install && build"),
        (
            "mkdocs gh-deploy --force",
            "install && KUBEFOLIO_EDITION=public KUBEFOLIO_FROM=snapshot.json mkdocs gh-deploy --force",
        ),
    ],
)
def test_a_workflows_build_is_replaced_with_what_starts_it(old, new):
    Path(".github/workflows/image.yml").write_text(f"- run: {old}")
    *_, change = list_line_changes(find_repository(), "install && build", "site")
    assert change.new == f"- run: {new}"
