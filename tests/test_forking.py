"""A forked command can't be told from a new Python by its streams, its folder, its variables or its end."""

import signal
import subprocess
import sys

import pytest

from tests.forking import forked

SCRIPT = """
import atexit, os, sys
atexit.register(print, "at exit")
print(os.getcwd(), os.environ.get("WORD"), os.environ.get("HOME"), sys.argv[1:], input())
print("✓", file=sys.stderr)
sys.exit(3)
"""


def test_a_fork_does_what_a_new_python_does(tmp_path):
    (tmp_path / "script.py").write_text(SCRIPT, "utf-8")
    options = {"cwd": tmp_path, "env": {"WORD": "a"}, "input": b"typed\n", "capture_output": True}
    new = subprocess.run([sys.executable, "-m", "script", "b c"], check=False, **options)
    fork = subprocess.run([*forked("script"), "b c"], check=False, **options)
    assert (fork.returncode, fork.stdout, fork.stderr) == (3, new.stdout, new.stderr)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_a_signal_ends_the_fork(tmp_path, number):
    (tmp_path / "script.py").write_text("import signal; print('ready', flush=True); signal.pause()")
    with subprocess.Popen(forked("script"), cwd=tmp_path, stdout=subprocess.PIPE) as process:
        assert process.stdout.readline() == b"ready\n"
        process.send_signal(number)
        assert process.stdout.read() == b""
    assert process.returncode == -number
