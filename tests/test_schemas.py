"""The JSON schemas for editors."""

from __future__ import annotations

import json
from pathlib import Path

import jsonschema
import pytest
import yaml

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.config.mkdocs_yml import read_config
from tools.schemas import FOLDER, build_all

ROOT = Path(__file__).parents[1]
FILES = ("claims", "measures", "mkdocs")


def find_mistakes(content: object, name: str) -> list[str]:
    plain = json.loads(json.dumps(content, default=str))  # as an editor sees it: keys and dates are texts
    schema = json.loads((FOLDER / f"{name}.json").read_text("utf-8"))
    jsonschema.Draft7Validator.check_schema(schema)
    return [one.message for one in jsonschema.Draft7Validator(schema).iter_errors(plain)]


def test_schemas_are_up_to_date() -> None:
    written = {file.name: file.read_text("utf-8") for file in FOLDER.iterdir()}
    assert written == build_all(), "run 'make schemas'"


def test_files_of_the_example_and_a_new_site_are_valid(tmp_path: Path) -> None:
    write_starter(build_starter(Answers("Ann", context="home", gitops="https://example.net/infra")), tmp_path)
    files = [ROOT / f"{name}.yml" for name in FILES] + [tmp_path / f"{name}.yml" for name in ("claims", "mkdocs")]
    for file in files:
        assert find_mistakes(read_config(file), file.stem) == [], file
        named = file.read_text("utf-8").splitlines()[0].removeprefix("# yaml-language-server: $schema=")
        assert (file.parent / named).is_file(), file


@pytest.mark.parametrize(
    ("name", "text", "told"),
    [
        ("claims", "[{id: a, says: b, misure: nodes.total, expect: 3}]", "misure"),
        ("claims", "[{id: a, says: b, stated: c, severity: bad}]", "bad"),
        ("measures", "measures: [{id: a.b, title: c, definition: d, query: up, unti: count}]", "unti"),
        ("mkdocs", "plugins: [{kubefolio: {snapshoot: a.json}}]", "snapshoot"),
        ("mkdocs", "plugins: {kubefolio: {edition: pubic}}", "pubic"),
    ],
)
def test_a_typo_is_marked(name: str, text: str, told: str) -> None:
    assert told in " ".join(find_mistakes(yaml.safe_load(text), name))


def test_a_typo_in_a_nested_option_is_marked() -> None:
    assert find_mistakes(yaml.safe_load("plugins: [{kubefolio: {portfolio: {nmae: Ann}}}]"), "mkdocs")
    assert find_mistakes(yaml.safe_load("plugins: [{kubefolio: {sources: {promethus: home}}}]"), "mkdocs")
