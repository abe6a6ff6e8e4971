"""A private value in a site is a coincidence only if nothing but our own text has it."""

import pytest

from kubefolio.privacy.coincidences import list_coincidences
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.shipped import list_starter_lines, read_assets, read_our_text
from tests.privacy import redactor

NAMES = redactor().names


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "value", "inputs", "pages", "is_ours"),
    [
        ("node", "fill-rule", [b"other words"], [], True),
        ("node", "fill-rule", [b"other words", b"the node fill-rule, and box-shadow"], [], False),
        ("node", "shadow", [b"box-shadow: none"], [], True),
        ("node", "shadow", [b"crashcollector-shadow"], [], False),
        ("node", "zorg-7", [], ["other words"], False),
        ("node", "zorg-7", [], ["other words", "## Zorg 7"], True),
        ("node", "zorg-7", [b"zorg-7"], ["## Zorg 7"], False),
        ("node", "samwise", [], [], False),
        ("host", "zorg-7", [], ["## Zorg 7"], False),
        ("name", "md-typeset", [], [], True),
    ],
)
def test_what_the_cluster_or_the_owner_wrote_is_never_a_coincidence(kind, value, inputs, pages, is_ours):
    found = [KnownValue(kind, value, "")]
    assert list_coincidences(found, NAMES, inputs, pages) == ({value} if is_ours else set())


def test_our_text_is_what_a_page_can_show():
    text = read_our_text()
    assert "Public services" in text
    assert "md-footer" in text
    assert "Tell a leak from a coincidence" not in text
    names = [asset.partition(b"\n")[0] for asset in read_assets()]
    assert b"map.css" in names
    assert any(name.startswith(b"bundle.") for name in names)


def test_the_pages_that_init_has_in_its_code_are_ours():
    assert "description: What runs on the cluster, and who can reach it." in list_starter_lines()
