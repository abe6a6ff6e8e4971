"""The README's first two commands in a minimal Debian 12, as a user who isn't root."""

import signal
import subprocess
from functools import partial

import pytest

from tests.installing import ROOT, run
from tests.real.servers.pinned import CACHE, PACKAGES
from tests.real.servers.process import listens, running
from tests.systems.test_laptops import fetch, list_offline_variables, need


@pytest.fixture(scope="module")
def shell(tmp_path_factory):
    """Return what comes before each of the user's commands. What they would download is in their home already."""
    need("debian-12", "python-3.14", "wheels-3.14")
    root = tmp_path_factory.mktemp("debian") / "root"
    home = root / "home/sam"
    run("cp", "--archive", CACHE / "debian-12", root)
    run("cp", "--archive", CACHE / "python-3.14", root / "opt/python")
    run("cp", "/etc/hosts", "/etc/resolv.conf", root / "etc")
    run("chroot", root, "useradd", "--create-home", "sam")
    run("git", "clone", "--no-hardlinks", ROOT, home / "kubefolio")
    run("cp", "--archive", CACHE / "wheels-3.14", home / "wheels")
    programs = home / ".cache" / CACHE.name
    programs.mkdir(parents=True)
    run("cp", "--archive", *(package.folder() for package in PACKAGES if package.is_basic), programs)
    run("chroot", root, "chown", "--recursive", "sam:", "/home/sam")
    return (ROOT / "tests/systems/debian", root, *list_offline_variables("/home/sam/wheels"))


def test_make_serve_shows_the_demo(shell, tmp_path):
    ready = partial(listens, 8000)
    log = tmp_path / "serve.log"
    command = [*shell, "make", "serve"]
    with running(command, name="make serve", log=log, ready=ready, timeout_s=900, stop_signal=signal.SIGKILL):
        assert "Talos" in fetch(8000, "architecture/")


@pytest.mark.timeout(5400)
def test_make_test_passes(shell, tmp_path):
    log = tmp_path / "test.log"
    with log.open("wb") as output:
        done = subprocess.run([*shell, "make", "test"], stdout=output, stderr=subprocess.STDOUT, check=False)
    printed = log.read_text("utf-8")
    assert done.returncode == 0, printed[-6000:]
    assert "Python 3.14" in printed
