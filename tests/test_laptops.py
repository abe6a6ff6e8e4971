"""What differs on Windows and macOS, imitated. `make systems-test` runs Windows' Python and other real ones."""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import click
import pytest

from kubefolio.cli.deploy.trial import check_build
from kubefolio.cli.setup.questions import ask
from kubefolio.cli.terminal.output import choose, read_key
from kubefolio.collect.reading.losses import read_replaced
from kubefolio.config.load import load_settings
from kubefolio.engines.mkdocs.files import generate_file
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.aliases import data_folder
from kubefolio.support.errors import SettingsError
from kubefolio.support.files import cache_folder
from tests.engines.sites import SmallSite
from tests.installing import ROOT, run
from tests.scenarios.small_example import SMALL, write_small_example

NO_LINKS = """import os
def refuse(*_, **__):
    raise OSError(22, "A required privilege is not held by the client")
os.symlink = refuse
"""


@pytest.mark.slow
def test_a_checkout_on_windows_has_the_same_files_as_one_on_linux(tmp_path):
    for name, (links, crlf) in {"linux": ("true", "false"), "windows": ("false", "true")}.items():
        git = ("git", "-C", ROOT, "-c", f"core.symlinks={links}", "-c", f"core.autocrlf={crlf}")
        run(*git, "checkout-index", "--all", f"--prefix={tmp_path / name}/")
    run("diff", "--recursive", "--brief", "--no-dereference", tmp_path / "linux", tmp_path / "windows")


def test_the_chart_has_the_nginx_conf_of_the_image():
    assert (ROOT / "deploy/chart/nginx.conf").read_text() == (ROOT / "nginx.conf").read_text(), "make generated"


def test_every_text_file_is_opened_with_an_encoding():
    run(sys.executable, "-m", "ruff", "check", "--preview", "--select=PLW1514", ROOT / "plugins", ROOT / "hooks")


@pytest.mark.parametrize("start", ["\xe0", "\x00"])
def test_the_arrows_of_windows_move_and_its_other_special_keys_are_no_letters(start, monkeypatch):
    keys = iter([*(start + code for code in "KMsPPH"), "\r"])
    monkeypatch.setattr(click, "getchar", lambda: next(keys))
    assert [read_key(), read_key(), read_key()] == ["\x1b[D", "\x1b[C", ""]
    assert choose("Which?", [("a", ""), ("b", ""), ("c", "")]) == 1


def test_a_menu_takes_keys_that_arrive_at_once(monkeypatch):
    monkeypatch.setattr(click, "getchar", iter(["\x1b[B\x1b[B\r"]).__next__)
    assert choose("Which?", [("a", ""), ("b", ""), ("c", "")]) == 2


def test_a_user_without_a_home_is_told_to_set_one(monkeypatch):
    for name in ("HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr("pwd.getpwuid", {}.__getitem__)
    for find_folder in (cache_folder, data_folder):
        with pytest.raises(SettingsError, match="Set HOME"):
            find_folder()


def test_a_snapshot_in_utf16_may_be_replaced(tmp_path):
    file = tmp_path / "snapshot.json"
    write_snapshot(FactSet(), file)
    outline = read_replaced(file)
    file.write_text(file.read_text("utf-8"), "utf-16")
    assert read_replaced(file) == outline


def test_without_readline_a_question_shows_what_enter_answers(monkeypatch):
    monkeypatch.setitem(sys.modules, "readline", None)
    monkeypatch.setattr("builtins.input", lambda prompt: prompt)
    assert ask("Read from", "homelab") == "Read from [homelab]"


def test_generated_text_has_lf_where_files_get_crlf(tmp_path, monkeypatch):
    def open_on_windows(path, mode, **options):
        return Path(path).open(mode, newline=None if "b" in mode else "\r\n", **options)

    monkeypatch.setattr("mkdocs.structure.files.open", open_on_windows, raising=False)
    config = SimpleNamespace(site_dir=tmp_path, use_directory_urls=True, plugins=SimpleNamespace(_current_plugin=""))
    generate_file(config, "llms.txt", "Łucja\n").copy_file()
    assert (tmp_path / "llms.txt").read_bytes() == "Łucja\n".encode()


@pytest.fixture
def on_windows(tmp_path_factory, monkeypatch):
    """Return a function that runs a command without links, into a pipe in cp1252, and returns what it prints."""
    imitation = tmp_path_factory.mktemp("imitation")
    (imitation / "sitecustomize.py").write_text(NO_LINKS)
    monkeypatch.setenv("PYTHONPATH", str(imitation))
    monkeypatch.setenv("PYTHONIOENCODING", "cp1252")
    monkeypatch.setenv("KUBECONFIG", os.devnull)

    def run_command(*arguments):
        command = [sys.executable, "-X", "warn_default_encoding", "-m", "kubefolio", *arguments]
        done = subprocess.run(command, input=b"", capture_output=True, check=False)
        shown = (done.stdout + done.stderr).decode()
        assert [line for line in shown.splitlines() if "EncodingWarning" in line and "site-packages" not in line] == []
        return shown

    return run_command


@pytest.mark.slow
def test_a_site_that_git_gave_crlf_is_built_and_examined_without_links(tmp_path, monkeypatch, on_windows):
    monkeypatch.chdir(tmp_path)
    write_small_example(tmp_path, with_metrics=True)
    assert "✓" in on_windows("init", "-y", "site", "--name=Łucja", f"--from={SMALL['snapshot']}")
    monkeypatch.chdir("site")
    assert "✗ " in on_windows("build", "--from=missing.json")  # on stderr
    for file in (tmp_path / "site").rglob("*"):
        if file.is_file() and ".git" not in file.parts and b"\0" not in file.read_bytes():
            file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    assert "✓ Built" in on_windows("build")
    assert "Łucja" in Path("site/index.html").read_text("utf-8")
    findings = check_build(load_settings(Path("mkdocs.yml")), {})
    assert {finding.area: finding.level for finding in findings} == {"Build": "ok", "Policy": "ok"}


@pytest.mark.slow
def test_without_links_zensical_includes_files_beside_the_pages(tmp_path, on_windows):
    site = SmallSite(tmp_path, "zensical")
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "markdown_extensions: [pymdownx.snippets]\n")
    site.write("docs/index.md", '# Home\n\n--8<-- "README.md"\n\n--8<-- "notes/more.md"\n')
    site.write("README.md", "From the README\n")
    site.write("notes/more.md", "From the notes\n")
    assert "✓ Built" in on_windows("build", "-C", tmp_path)
    assert "<p>From the README</p>\n<p>From the notes</p>" in site.read("site/index.html")


@pytest.fixture
def make(tmp_path):
    """Return a function that runs make in a small clone, where `python3` is too old. It installs nothing."""
    shutil.copy(ROOT / "Makefile", tmp_path)
    (tmp_path / "bin").mkdir()
    old = f'#!/bin/sh\nexec {sys.executable} -c "import sys; sys.version_info = (3, 13); $2"\n'
    (tmp_path / "bin/python3").write_text(old)
    (tmp_path / "bin/python3").chmod(0o755)
    (tmp_path / "requirements").symlink_to(ROOT / "requirements")

    def run_make(*arguments):
        command = [shutil.which("make"), *arguments, ".venv/bin/uv"]
        variables = {"PATH": str(tmp_path / "bin")}
        return subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, check=False)

    return run_make


def test_make_says_in_one_line_that_python_is_too_old(tmp_path, make):
    (line,) = make().stderr.splitlines()
    assert "needs Python 3.14 or later" in line
    assert not (tmp_path / ".venv").exists()


@pytest.mark.parametrize(("used", "is_replaced"), [("python3", True), ("uninstalled", True), ("python3.15", False)])
def test_make_replaces_an_environment_without_a_suitable_python(tmp_path, make, used, is_replaced):
    (tmp_path / "bin/python3.15").symlink_to(sys.executable)
    (tmp_path / ".venv/bin").mkdir(parents=True)
    (tmp_path / ".venv/bin/python").symlink_to(tmp_path / "bin" / used)
    (tmp_path / ".venv/bin/uv").touch()
    assert make("--dry-run").stdout.startswith("python3.15 -m venv --clear") == is_replaced


def test_make_takes_a_python_whose_path_has_a_space(tmp_path, make):
    python = tmp_path / "My Python"
    python.symlink_to(sys.executable)
    assert shlex.split(make("--dry-run", f"PYTHON={python}").stdout)[:3] == [str(python), "-m", "venv"]


def test_make_finds_the_pip_of_a_python_whose_path_has_a_space(tmp_path, make):
    python = tmp_path / ".venv/bin/python"
    python.parent.mkdir(parents=True)
    python.write_text('#!/bin/sh\ncase $2 in *pip-*) echo "/My Python/pip-1.whl"; esac\n')
    python.chmod(0o755)
    assert shlex.split(make("--dry-run").stdout)[1] == "/My Python/pip-1.whl/pip"
