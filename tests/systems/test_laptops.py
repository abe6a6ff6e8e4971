"""The README's five commands on Windows' Python under Wine, and without root on the newest Python."""

import os
import subprocess
import tempfile
import zipfile
from dataclasses import dataclass
from pathlib import Path

import pytest
import urllib3
import yaml

from tests.installing import ROOT, UV, run
from tests.real.servers.pinned import CACHE
from tests.systems.console import open_console

DOWN, RIGHT, LEFT, CTRL_C = "\x1b[B", "\x1b[C", "\x1b[D", "\x03"
NAMES = ("fernledger", "kiwiboard", "mossradio", "otterqueue", "plumtally")
OWNER = "Łucja Müller"
"""Neither ASCII nor cp1252 has all its letters."""
USER = "4242"
DEPLOYMENT = """---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, namespace: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template: {metadata: {labels: {app: NAME}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
"""


@dataclass(frozen=True)
class Laptop:
    """A user's home, what comes before each of their commands, and their Python."""

    home: Path
    shell: tuple
    python: tuple

    def run(self, *command, folder=""):
        """Return what a command writes into a pipe; it must succeed."""
        streams = {"input": b"", "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        done = subprocess.run([*self.shell, *command], cwd=self.home / folder, check=False, **streams)
        assert done.returncode == 0, done.stdout.decode(errors="replace")[-6000:]
        return done.stdout.decode()

    def kubefolio(self, *arguments, folder=""):
        """Return what kubefolio writes into a pipe."""
        return self.run(*self.python, "-m", "kubefolio", *arguments, folder=folder)

    def console(self, *arguments, folder=""):
        """Start kubefolio in a terminal."""
        return open_console([*self.shell, *self.python, "-m", "kubefolio", *arguments], self.home / folder)

    def start_site(self, folder):
        """Make a site about a small cluster."""
        (self.home / "dump.yaml").write_text("".join(DEPLOYMENT.replace("NAME", name) for name in NAMES))
        return self.kubefolio("init", "-y", folder, f"--name={OWNER}", "--from=dump.yaml", "--address=cv.zorg.dev")


def need(*folders):
    if os.getuid() != 0 or not all((CACHE / folder).is_dir() for folder in folders):
        pytest.skip(f"needs root, and {', '.join(folders)} in {CACHE}")


def list_offline_variables(wheels):
    """Return the variables with which pip and uv install only from a folder."""
    sources = [f"{tool}_FIND_LINKS={wheels}" for tool in ("PIP", "UV")]
    return [*sources, "PIP_NO_INDEX=1", "PIP_CONFIG_FILE=/dev/null", "UV_OFFLINE=1", "UV_NO_CONFIG=1"]


@pytest.fixture(scope="module")
def windows(tmp_path_factory):
    """Return Wine, with kubefolio from a clone that has the settings of Git for Windows."""
    need("wine", "python-windows", "python-3.15", "wheels-3.15")
    home = tmp_path_factory.mktemp("windows")
    run("git", "clone", "--config=core.autocrlf=true", "--config=core.symlinks=false", ROOT, home / "clone")
    offline = ("--no-config", "--no-index", "--find-links", CACHE / "wheels-3.15")
    builder = ("--python", CACHE / "python-3.15/bin/python3")  # the wheels that the build needs are for this one
    run(*UV, "pip", "install", *offline, *builder, "--no-deps", "--target", home / "installed", home / "clone")
    laptop = Laptop(home, (ROOT / "tests/systems/wine", CACHE, home), ("wine", "python"))
    (home / "prefix").mkdir()
    run("env", "--chdir", home, "sh", "-c", '"$@" wineserver --persistent >/dev/null 2>&1', "-", *laptop.shell)
    try:
        run("env", "--chdir", home, "sh", "-c", '"$@" wineboot --init >/dev/null 2>&1', "-", *laptop.shell)
        system = laptop.run(*laptop.python, "-c", "import locale, sys; print(sys.platform, locale.getencoding())")
        assert system.split() == ["win32", "cp1252"]
        yield laptop
    finally:
        laptop.run("wineserver", "--kill")


@pytest.fixture(scope="module")
def newest():
    """Return a user without an account or a locale, whose `python3` and first `.venv` have Python 3.9."""
    installed = ("python-3.9", "python-3.15", "wheels-3.15")
    need(*installed)
    with tempfile.TemporaryDirectory() as name:  # only root may enter pytest's folders, and the cache
        home = Path(name)
        run("cp", "--archive", *(CACHE / folder for folder in installed), home)
        run("git", "clone", "--no-hardlinks", ROOT, home / "clone")
        run("chown", "--recursive", USER, home)
        path = f"PATH={home}/python-3.9/bin:{home}/python-3.15/bin:/usr/bin:/bin"
        offline = list_offline_variables(home / "wheels-3.15")
        user = ("setpriv", "--reuid", USER, "--regid", USER, "--clear-groups")
        shell = (*user, "env", "--ignore-environment", f"HOME={home}", "LANG=C", "TERM=xterm", path, *offline)
        laptop = Laptop(home, shell, (home / "clone/.venv/bin/python",))
        laptop.run("python3", "-m", "venv", "--without-pip", ".venv", folder="clone")
        laptop.run("make", ".venv/test", folder="clone")
        assert laptop.run(*laptop.python, "--version").startswith("Python 3.15")
        yield laptop


@pytest.fixture(params=["windows", "newest"])
def laptop(request):
    return request.getfixturevalue(request.param)


def fetch(port, path=""):
    return urllib3.request("GET", f"http://127.0.0.1:{port}/{path}", timeout=300).data.decode()


def test_try_offers_a_menu_and_stops_at_ctrl_c(laptop):
    laptop.run("mkdir", "-p", "gitops/.git")
    with laptop.console("try", "--port=8771", folder="gitops") as console:
        console.wait_for("an invented homelab")
        console.press_in_menu(DOWN)
        console.wait_for("Demo")
        console.press_in_menu("\r")
        console.wait_for("Open http://")
        assert "Talos" in fetch(8771, "architecture/")
        console.press(CTRL_C)
        console.wait_for("Stopped. To make it yours")
        assert console.finish() == 0, console.shown.decode(errors="replace")


def test_serve_shows_an_edit(laptop):
    laptop.start_site("served")
    with laptop.console("serve", "--port=8772", folder="served") as console:
        console.wait_for("Open http://")
        assert OWNER in fetch(8772)
        with (laptop.home / "served/docs/index.md").open("ab") as page:
            page.write("\r\nZażółć, from Notepad\r\n".encode())
        while "Zażółć, from Notepad" not in fetch(8772):
            assert console.process.poll() is None
        console.press(CTRL_C)
        assert console.finish() == 0


def test_the_site_has_the_name_that_was_chosen_with_arrows_and_no_other(laptop):
    assert "✓ Created" in laptop.start_site("own")
    site = laptop.home / "own"
    with laptop.console("review", folder="own") as console:
        console.wait_for("q quit")
        console.press(RIGHT)
        console.wait_for("back")
        console.press(f"{DOWN}p{LEFT}")
        console.wait_for("q quit")
        console.press("s")
        console.wait_for("Saved public.yml")
        assert console.finish() == 0
    assert yaml.safe_load((site / "public.yml").read_bytes())["names"]["publish"] == ["kiwiboard"]
    for _ in range(2):  # the second build replaces a site
        assert "✓ Built" in laptop.kubefolio("build", folder="own")
    pages = "".join(page.read_text("utf-8") for page in site.glob("site/**/*.html"))
    assert [name for name in (OWNER, *NAMES) if name in pages] == [OWNER, "kiwiboard"]
    texts = [file for file in site.rglob("*") if file.suffix in (".md", ".yml", ".html", ".json", ".jsonl")]
    assert [file for file in texts if b"\r" in file.read_bytes()] == []


def test_what_windows_vendors_is_the_chart_and_the_code(windows, committed):
    windows.start_site("deployed")
    windows.kubefolio("init", "-y", "--deploy=image", "--image=registry.zorg.dev/cv", folder="deployed")
    vendor = windows.home / "deployed/vendor"
    assert (vendor / "kubefolio/nginx.conf").read_bytes() == (committed / "nginx.conf").read_bytes()
    with zipfile.ZipFile(next(vendor.glob("*.whl"))) as wheel:
        assert wheel.read("kubefolio/api.py") == (committed / "plugins/kubefolio/api.py").read_bytes()


def test_make_refuses_a_python_that_is_too_old(newest):
    newest.run("git", "clone", "clone", "second")
    (line,) = newest.run("sh", "-c", "! make serve PYTHON=python3.9", folder="second").splitlines()
    assert "needs Python 3.14 or later" in line
    assert not (newest.home / "second/.venv").exists()


def test_the_readmes_command_installs_all_that_an_encrypted_snapshot_needs_on_the_newest_python(newest):
    newest.run(newest.home / "clone/.venv/bin/uv", "tool", "install", ".", folder="clone")
    program = newest.home / ".local/bin/kubefolio"
    python = newest.home / ".local/share/uv/tools/kubefolio/bin/python"
    assert newest.run(python, "--version").startswith("Python 3.15")

    (newest.home / "dump.yaml").write_text("".join(DEPLOYMENT.replace("NAME", name) for name in NAMES))
    newest.run(program, "init", "-y", "locked", f"--name={OWNER}", "--from=dump.yaml", "--address=cv.zorg.dev")
    newest.run(program, "init", "-y", "--deploy=pages", folder="locked")
    newest.run(program, "review", "-y", folder="locked")
    newest.run(program, "snapshot", folder="locked")
    assert (newest.home / "locked/snapshot.age").read_bytes().startswith(b"age-encryption.org/v1\n")
    (newest.home / "dump.yaml").unlink()
    assert "✓ Built" in newest.run(program, "build", "--from=snapshot.age", folder="locked")
    assert OWNER in (newest.home / "locked/site/index.html").read_text("utf-8")


def test_the_quick_tests_pass_on_the_newest_python(newest):
    assert " passed" in newest.run("nice", "make", "quick", folder="clone")
