"""A cache never changes a result."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from markupsafe import Markup

from kubefolio.rendering.templates import environment
from kubefolio.support.cache import Results, read_cached, write_cached


def shout(file: Path, *texts: str) -> list[str]:
    """Convert texts through a cache, and return those that had to be computed."""
    computed = []

    def upper(text: str) -> str:
        computed.append(text)
        return text.upper()

    results = Results(file)
    assert [results.recall(upper, text) for text in texts] == [text.upper() for text in texts]
    results.save()
    return computed


def test_only_new_arguments_are_computed_and_unused_results_are_dropped(tmp_path: Path) -> None:
    file = tmp_path / "cache/results"
    assert shout(file, "first", "second", "first") == ["first", "second"]
    assert shout(file, "second", "third") == ["third"]
    assert b"FIRST" not in file.read_bytes()
    assert file.stat().st_mode & 0o777 == 0o600


def test_html_is_told_apart_like_other_text(tmp_path: Path) -> None:
    def count(text: str) -> int:
        return len(text)

    results = Results(tmp_path / "results")
    assert [results.recall(count, html) for html in (Markup("<b>"), Markup("<br>"), Markup("<b>"))] == [3, 4, 3]


def test_a_damaged_file_is_only_slower(tmp_path: Path) -> None:
    file = tmp_path / "results"
    shout(file, "text")
    whole = file.read_bytes()
    changed = [whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1 :] for at in range(0, len(whole), 4)]
    for damaged in (b"", whole[:-1], whole + b"\0", whole.replace(b"TEXT", b"TEST"), *changed):
        file.write_bytes(damaged)
        assert shout(file, "text") == ["text"]
    assert shout(file, "text") == []


def test_what_cant_be_kept_is_computed_each_time(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    for file, text in ((tmp_path / "file/results", "text"), (tmp_path / "results", "half of \ud83d")):
        assert shout(file, text) == shout(file, text) == [text]


@pytest.mark.parametrize("mode", [0o620, 0o602])
def test_a_file_that_others_may_write_is_not_read(mode: int, tmp_path: Path) -> None:
    write_cached(tmp_path / "file", b"code")
    assert read_cached(tmp_path / "file") == b"code"
    (tmp_path / "file").chmod(mode)
    assert read_cached(tmp_path / "file") is None


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a file away")
def test_another_users_file_is_not_read(tmp_path: Path) -> None:
    write_cached(tmp_path / "file", b"code")
    os.chown(tmp_path / "file", 12345, 12345)
    assert read_cached(tmp_path / "file") is None


def test_another_version_of_a_package_empties_the_cache(tmp_path: Path) -> None:
    script = """\
from pathlib import Path
from kubefolio.support.cache import read_cached, write_cached
print(read_cached(Path("cache")))
write_cached(Path("cache"), b"kept")
"""

    def run() -> str:
        return subprocess.check_output([sys.executable, "-c", script], cwd=tmp_path, text=True).strip()

    (tmp_path / "library-1.0.dist-info").mkdir()
    assert [run(), run()] == ["None", "b'kept'"]
    (tmp_path / "library-1.0.dist-info").rename(tmp_path / "library-1.1.dist-info")
    assert run() == "None"


def test_a_damaged_template_is_compiled_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    (tmp_path / "page.j2").write_text("Healthy")

    def render() -> str:
        return environment.__wrapped__(tmp_path).get_template("page.j2").render()

    assert render() == "Healthy"
    (compiled,) = tmp_path.glob("cache/kubefolio/templates/*")
    assert b"Healthy" in compiled.read_bytes()
    compiled.write_bytes(compiled.read_bytes().replace(b"Healthy", b"Unknown"))
    assert render() == "Healthy"
