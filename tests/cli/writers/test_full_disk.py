"""`init` on a disk that's full at one of its files: nothing is half-written, and the same command finishes the job."""

import os
import resource
import subprocess
from contextlib import chdir
from functools import cache
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.deploy.writers.record import NOT_YET_RECORDED, RECORD, encode_record
from tests.scenarios.clone import clone_demo

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]


def read_tree(folder):
    files = (file for file in folder.rglob("*") if file.is_file() and ".git" not in file.parts)
    return {file.relative_to(folder): file.read_bytes() for file in files}


def prepare(parent, kind):
    parent.mkdir()
    if kind == "clone":
        return clone_demo(parent)
    folder = parent / "site"
    folder.mkdir()
    if kind != "new":
        (folder / "mkdocs.yml").write_text("site_name: Mine\n")
        for command in ("init --quiet", "remote add origin https://git.example.com/ann/site"):
            subprocess.run(["git", *command.split()], cwd=folder, check=True)
    return folder


@cache
def list_keys(content):
    """Return the keys at the top of a YAML file, which must be whole."""
    return {key.value for key, _ in yaml.compose(content).value}


def init(folder, kind, limit=None):
    """Return the exit code of a child process in which no file can grow beyond the limit."""
    arguments = ["init", ".", "--name", "Ann", "--address", "a.example.org"]
    if not (child := os.fork()):
        try:
            if limit is not None:
                resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
            with chdir(folder):
                result = CliRunner().invoke(main, [*arguments, *(["--deploy", "argocd"] if kind == "deploy" else [])])
            os._exit(result.exit_code if isinstance(result.exception, SystemExit | None) else 99)
        finally:
            os._exit(99)
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("kind", ["new", "existing", "clone", "deploy"])
def test_init_finishes_after_a_full_disk(kind, tmp_path):
    whole = prepare(tmp_path / "whole", kind)
    folder = prepare(tmp_path / "full", kind)
    before = read_tree(folder)
    assert init(whole, kind) == 0
    expected = read_tree(whole)
    sizes = sorted({len(content) for path, content in expected.items() if before.get(path) != content})
    for size in sizes[:: 6 if kind == "deploy" else 1]:
        assert init(folder, kind, size - 1) in (1, 2)
        for path, content in read_tree(folder).items():
            if path in (Path("mkdocs.yml"), Path("public.yml")):  # they're edited in several steps
                kept = list_keys(before.get(path, b"{}")) & list_keys(expected[path])
                assert list_keys(content) >= kept
            elif (path, content) != (RECORD, encode_record(NOT_YET_RECORDED)):
                assert content in (before.get(path), expected.get(path))
    assert init(folder, kind) == 0
    assert read_tree(folder) == expected
