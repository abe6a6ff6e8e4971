"""Which names the gate looks for: those with a word that nothing public explains."""

import pytest

from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.unapproved import is_home_of_software, list_unapproved
from tests.privacy.test_name_parts import decide


def names_with(own, found=(), **decisions):
    names = decide(own=own, **decisions)
    names.found.update({group: dict.fromkeys(texts, "") for group, texts in dict(found).items()})
    return names


@pytest.mark.parametrize(
    ("name", "found", "decisions", "is_searched"),
    [
        ("zorg", {}, {}, True),
        ("zog", {}, {}, False),
        ("zorg-data", {}, {}, True),
        ("zorg-4711", {"defined": ["zorg"]}, {}, False),
        ("zo-rg", {"defined": ["zorg"]}, {}, False),
        ("zorg", {"nodes": ["zorg"]}, {}, True),
        ("zorg", {"nodes": ["zorg"]}, {"nodes": "publish"}, False),
        ("zorg-labs", {"labels": ["zorg", "labs"]}, {}, False),
        ("zorg", {"labels": ["zorg"]}, {}, True),
        ("zorg", {"labels": ["zorg:9100"]}, {}, True),
        ("zorg", {}, {"names": Choice(publish=("zorg-site",))}, False),
        ("zorg", {}, {"names": Choice(publish=("zorg",), alias=("zorg",))}, True),
    ],
)
def test_a_name_is_searched_for_unless_public_text_has_its_words(name, found, decisions, is_searched):
    searched = [known.value for known in list_unapproved(names_with([name], found, **decisions))]
    assert searched == ([name] if is_searched else [])


@pytest.mark.parametrize(
    ("kind", "host", "found", "decisions", "is_home"),
    [
        ("git", "charts.longhorn.io", {}, {}, True),
        ("registry", "grafana.com", {"references": ["grafana"], "hosts": ["a.dev"]}, {}, True),
        ("registry", "grafana.com", {}, {}, False),
        ("git", "zorg.io", {}, {}, False),
        ("git", "git.longhorn.io", {}, {}, False),
        ("host", "longhorn.io", {}, {}, False),
        ("git", "longhorn.io", {"hosts": ["a.dev", "ui.longhorn.io"]}, {}, False),
        ("git", "longhorn.io", {}, {"software": "alias"}, False),
        ("git", "longhorn.io", {}, {"names": Choice(alias=("longhorn",))}, False),
    ],
)
def test_only_the_makers_domain_of_installed_software_is_no_leak(kind, host, found, decisions, is_home):
    names = names_with(["longhorn", "zorg"], found, **decisions)
    assert is_home_of_software(KnownValue(kind, host, ""), names) is is_home
