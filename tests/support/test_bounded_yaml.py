"""The owner's YAML files have the limits of those in Git."""

import pytest
import yaml

from kubefolio.claims.ledger import parse_ledger, parse_page
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.support import bounded_yaml
from kubefolio.support.errors import LedgerError, SettingsError
from kubefolio.support.owner_file import compose
from tests.sources.gitops.test_budgets import DEEP, aliases

TOO_MUCH = {
    "300000 values": aliases(9, "x"),
    "8000000 characters": aliases(4, "x" * 5_000),
    "200 levels": DEEP,
    "nested deeper": "[" * 100_000,
    "inside its own anchor": "a: &a [*a]",
}


def read_front_matter(path):
    return parse_page(f"---\n{path.read_text()}\n---\n", path.name)


def read_ledger(path):
    return parse_ledger(path.read_text(), path.name)


@pytest.mark.slow
@pytest.mark.parametrize("read", [compose, read_config, read_ledger, read_front_matter])
@pytest.mark.parametrize("limit", TOO_MUCH)
def test_one_line_names_the_file_and_the_limit(limit, read, tmp_path):
    path = tmp_path / "own.yml"
    path.write_text(TOO_MUCH[limit])
    with pytest.raises((SettingsError, LedgerError), match=rf"own\.yml.*{limit}.*\Z"):
        read(path)


def test_aliases_within_the_limits_load_as_with_pyyaml():
    text = aliases(2, "{day: 2026-01-31}") + "merged: {<<: *a0, more: 1.5}"
    assert bounded_yaml.load(text) == yaml.safe_load(text)


def test_a_day_that_does_not_exist_is_an_error_with_its_line():
    with pytest.raises(yaml.MarkedYAMLError, match="valid date") as raised:
        bounded_yaml.load("a: 1\nb:\n  day: 2026-02-30")
    assert raised.value.problem_mark.line == 2
