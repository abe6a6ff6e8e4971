"""Text from outside is escaped on pages, in errors and in the terminal."""

from __future__ import annotations

import ast
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.support.errors import SettingsError
from kubefolio.support.terminal import plain, plain_lines
from tests.scenarios.hostile import build_hostile_reasons
from tests.scenarios.hostile_strings import HOSTILE
from tests.test_sinks import parse_modules

PACKAGE = Path(__file__).parents[1] / "plugins" / "kubefolio"
ACTING = ("\x1b", "\x07", "\x9b", "\r", "\u202e", "\u2066", "\x00")


@pytest.mark.parametrize("text", HOSTILE, ids=range(len(HOSTILE)))
def test_control_characters_are_replaced(text: str) -> None:
    shown = plain(text)
    assert not any(character in shown for character in (*ACTING, "\n"))
    assert plain_lines(text).count("\n") == text.count("\n")


def test_quoted_text_in_errors_is_escaped() -> None:
    assert str(SettingsError("no \x1b[2Jsuch\r context")) == "no \ufffd[2Jsuch\ufffd context"


@pytest.mark.slow
def test_the_command_line_shows_hostile_reasons_and_no_escape_sequence(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    write_snapshot(build_hostile_reasons(), tmp_path / "facts.json")
    done = CliRunner().invoke(main, ["build", "--private", "--from", "facts.json", "--markdown", "out"])
    assert done.exit_code == 0, done.output
    assert "  ! " in done.stderr
    assert not any(character in done.output for character in ACTING)
    checked = CliRunner().invoke(main, ["doctor", "--from", "facts.json"])
    assert not any(character in checked.output for character in ACTING)


def test_markup_is_built_from_literals_or_has_a_reason() -> None:
    """`Markup(text)` bypasses the encoder: unless it's a literal, the line has a comment with the reason."""
    silent = []
    for name, tree in parse_modules("Markup").items():
        lines = (PACKAGE / name).read_text("utf-8").splitlines()
        for node in ast.walk(tree):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "Markup":
                literal = not node.args or isinstance(node.args[0], ast.Constant)
                said = any("noqa: S704  # " in line for line in lines[node.lineno - 1 : node.end_lineno])
                silent += [] if literal or said else [f"{name}:{node.lineno}"]
    assert silent == []


def test_no_template_marks_text_as_safe() -> None:
    marked = [path.name for path in PACKAGE.rglob("*.j2") if "|safe" in path.read_text("utf-8").replace(" ", "")]
    assert marked == []
