"""A round of `kubefolio build --every` publishes what a new process would."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

from tests.engines.sites import SmallSite
from tests.publish.test_loop import wait

HOOK = """\
import sys, own_words
def on_page_markdown(markdown, config, **_):
    sys.rounds = [*getattr(sys, "rounds", ()), own_words.WORD]
    return f"{markdown}\\n{set(sys.rounds)} by {type(config).__module__}"
"""


def read_site(folder):
    site = folder / "current/site"
    return {path.relative_to(site): path.read_bytes() for path in site.rglob("*") if path.is_file()}


@pytest.mark.slow
def test_each_round_begins_anew_with_the_modules_and_the_engine_of_its_commit(tmp_path):
    for engine in ("mkdocs", "properdocs"):
        commit = SmallSite(tmp_path / engine, engine)
        commit.configure(hooks=["hooks/words.py"])
        commit.write("hooks/words.py", HOOK)
        commit.write("own_words.py", f"WORD = 'only {engine}'")
    (tmp_path / "link").symlink_to("mkdocs")
    (tmp_path / "next").symlink_to("properdocs")
    build = [sys.executable, "-m", "kubefolio", "build", "--no-strict", "-C"]
    home = tmp_path / "www/current/site/index.html"
    with subprocess.Popen([*build, tmp_path / "link", "--into", tmp_path / "www", "--every=1h"]) as loop:
        try:
            wait(home.exists, 60)
            assert "{'only mkdocs'} by mkdocs." in home.read_text("utf-8")
            (tmp_path / "next").replace(tmp_path / "link")
            wait(lambda: "{'only properdocs'} by properdocs." in home.read_text("utf-8"), 60)
        finally:
            loop.terminate()
    subprocess.run([*build, ".", "--into", tmp_path / "fresh"], cwd=tmp_path / "properdocs", check=True)
    assert read_site(tmp_path / "www") == read_site(tmp_path / "fresh")


@pytest.mark.slow
@pytest.mark.parametrize("path", ["lib", "{link}/lib"])
def test_each_round_finds_the_modules_of_its_commit_through_pythonpath(tmp_path, path):
    first, second = SmallSite(tmp_path / "first"), SmallSite(tmp_path / "second")
    first.configure()
    second.configure(hooks=["hooks/words.py"])
    second.write("hooks/words.py", HOOK)
    second.write("lib/own_words.py", "WORD = 'second'")
    link = tmp_path / "link"
    link.symlink_to("first")
    (tmp_path / "next").symlink_to("second")
    build = [sys.executable, "-m", "kubefolio", "build", "-C", link, "--into", tmp_path / "www", "--every=1h"]
    home = tmp_path / "www/current/site/index.html"
    with subprocess.Popen(build, env={**os.environ, "PYTHONPATH": path.format(link=link)}) as loop:
        try:
            wait(home.exists, 60)
            (tmp_path / "next").replace(link)
            wait(lambda: "{'second'}" in home.read_text("utf-8"), 20)
        finally:
            loop.terminate()
    assert "{'second'}" in home.read_text("utf-8")
