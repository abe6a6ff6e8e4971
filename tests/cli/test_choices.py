"""Questions with a few fixed answers."""

import io

import pytest

from kubefolio.cli.terminal.choices import ask_choice, ask_yes_or_no

ANSWERS = ("publish", "alias", "hide")


@pytest.mark.parametrize(("typed", "chosen"), [("p", "publish"), (" Hide ", "hide"), ("pub", "publish"), ("", "alias")])
def test_a_choice_is_typed_whole_or_by_its_first_letters(monkeypatch, capsys, typed, chosen):
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{typed}\n"))
    assert ask_choice("Which?", ANSWERS, "alias") == chosen
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("typed", ["private", "all", "yes"])
def test_another_word_is_asked_again_with_the_reason(monkeypatch, capsys, typed):
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{typed}\nh\n"))
    assert ask_choice("Which?", ANSWERS, "publish") == "hide"
    assert capsys.readouterr().err == f"  '{typed}' isn't one of the answers. Type publish, alias or hide.\n"


@pytest.mark.parametrize("default", [True, False])
def test_a_typing_mistake_is_neither_yes_nor_no(monkeypatch, capsys, default):
    monkeypatch.setattr("sys.stdin", io.StringIO("yse\n\n"))
    assert ask_yes_or_no("Really?", default=default) is default
    assert "Type yes or no." in capsys.readouterr().err
