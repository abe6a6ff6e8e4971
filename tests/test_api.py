"""The Python API does what its page in the guide says."""

import doctest
import re
import shutil
from pathlib import Path

import pytest

from kubefolio import api
from kubefolio.collect.read import read_example
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.rendering.pages.checks.statements import STATEMENTS

ROOT = Path(__file__).parents[1]
PAGE = ROOT / "guide/docs/reference/python-api.md"


def test_the_examples_print_what_the_page_shows(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_snapshot(read_example(), tmp_path / "snapshot.json")
    shutil.copy(ROOT / "measures.yml", tmp_path)
    examples = "\n".join(re.findall(r"```pycon\n(.*?)```", PAGE.read_text("utf-8"), re.DOTALL))
    result = doctest.DocTestRunner().run(doctest.DocTestParser().get_doctest(examples, {}, PAGE.name, None, 0))
    assert result.attempted > 10
    assert result.failed == 0


def test_the_page_lists_every_name_and_no_other():
    assert sorted(re.findall(r"^\| `(\w+)", PAGE.read_text("utf-8"), re.MULTILINE)) == sorted(api.__all__)


def test_what_was_not_read_is_an_error(tmp_path):
    with pytest.raises(api.SnapshotError, match=r"none\.json"):
        api.read_snapshot(tmp_path / "none.json")
    with pytest.raises(api.NotReadError):
        api.applications(api.FactSet())
    with pytest.raises(api.NotReadError):
        api.check_applications(api.FactSet())
    verdicts = api.judge_protections(api.FactSet())
    assert {type(verdict) for verdict in verdicts.values()} == {api.Missing}


def test_the_page_names_every_protection():
    assert [one.id for one in STATEMENTS if f"`{one.id}`" not in PAGE.read_text("utf-8")] == []
