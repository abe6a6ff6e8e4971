"""Replacing a site can be undone at every step."""

import os
import subprocess
import sys
from itertools import count

import pytest

from kubefolio.publish.swap import replace_site, restore_site_folder
from tests.publish.killing import INTERRUPTING, stop_at
from tests.publish.test_new_site import read_folder

OLD = {"index.html": b"old", "gone/index.html": b"old", ".htaccess": b"mine"}
NEW = {"index.html": b"new", "added/index.html": b"new"}
REPLACED = NEW | {".htaccess": b"mine"}
REPLACE = """
from pathlib import Path
from kubefolio.publish.swap import replace_site
replace_site(Path(sys.argv[1], "site"), Path(sys.argv[1], "new"), [".htaccess"])
"""


def write_sites(folder):
    for name, files in (("site", OLD), ("new", NEW)):
        for path, content in files.items():
            (folder / name / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / name / path).write_bytes(content)


@pytest.mark.slow
@pytest.mark.parametrize("by", ["kill", "ctrl-c"])
@pytest.mark.parametrize("start", [".", "site"], ids=["renamed", "in place"])
def test_an_interrupted_swap_leaves_the_old_site_or_the_next_command_puts_it_back(tmp_path, by, start):
    for step in count(1):
        folder = tmp_path / str(step)
        write_sites(folder)
        command = [sys.executable, "-c", INTERRUPTING + REPLACE, folder]
        variables = os.environ | stop_at(step, by)
        done = subprocess.run(command, cwd=folder / start, env=variables, capture_output=True, check=False)
        if done.returncode == 0:
            break
        if by == "kill":
            restore_site_folder(folder / "site")
        files = read_folder(folder / "site")
        assert {path: files[path] for path in files if ".kubefolio-swap-" not in path} == OLD, step
    assert step > 3
    assert read_folder(folder / "site") == REPLACED
    assert [path.name for path in folder.iterdir()] == ["site"]


@pytest.mark.slow
def test_a_bind_mount_gets_the_new_files(tmp_path):
    write_sites(tmp_path)
    in_namespace = ["unshare", "--map-root-user", "--mount"]
    if subprocess.run([*in_namespace, "true"], capture_output=True, check=False).returncode:
        pytest.skip("no mount namespace")
    script = 'mount --bind site site && "$@"'
    command = [*in_namespace, "sh", "-c", script, "-", sys.executable, "-c", f"import sys{REPLACE}", tmp_path]
    subprocess.run(command, cwd=tmp_path, check=True)
    assert read_folder(tmp_path / "site") == REPLACED
    assert [path.name for path in tmp_path.iterdir()] == ["site"]


def test_the_folder_keeps_its_permissions_and_a_folder_with_a_similar_name_stays(tmp_path):
    write_sites(tmp_path)
    (tmp_path / "site").chmod(0o750)
    (tmp_path / ".site-backup").mkdir()
    os.utime(tmp_path / ".site-backup", (0, 0))
    replace_site(tmp_path / "site", tmp_path / "new", [".htaccess"])
    assert (tmp_path / "site").stat().st_mode & 0o777 == 0o750
    assert (tmp_path / ".site-backup").is_dir()
