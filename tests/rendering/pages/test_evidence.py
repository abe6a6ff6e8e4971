"""The evidence page."""

from __future__ import annotations

import re
from dataclasses import replace
from html import unescape

from kubefolio.claims import parse_ledger
from tests.rendering.pages.rendered import seen
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, scenario

LEDGER = """\
- {id: nodes, says: three nodes, measure: nodes.total, expect: == 3}
- {id: more, says: ten nodes, measure: nodes.total, expect: == 10}
- {id: word, says: nobody broke in, stated: no metric shows it}
"""


def test_every_claim_and_measure_on_pages_has_a_row() -> None:
    site = replace(SITE, shown=("pods.total", "gone"))
    files = render(scenario("healthy"), site, parse_ledger(LEDGER, "claims.yml"))
    page = next(str(file.content) for file in files if file.path == "evidence/index.md")
    assert re.findall(r'id="claim-([^"]+)"', unescape(page)) == ["nodes", "more", "word", "pods-total"]
    text = seen(page).text
    assert text.index("three nodes") < text.index("Met") < text.index("ten nodes") < text.index("Missed")
    assert "My word" in text
    assert "gone" not in text
    assert "3, target 10" in text


def test_a_measure_that_could_not_be_read_says_why() -> None:
    site = replace(SITE, shown=("pods.total",))
    page = next(str(file.content) for file in render(scenario("missing"), site) if file.path == "evidence/index.md")
    assert "not measuredthe source did not answer" in seen(page).text


def test_a_target_keeps_its_direction() -> None:
    ledger = """
- {id: a, says: some nodes, measure: nodes.total, expect: ">= 1"}
- {id: b, says: few nodes, measure: nodes.total, expect: "<= 5"}
- {id: c, says: in Git, measure: gitops.share, expect: ">= 10 %"}
- {id: d, says: all ready, measure: nodes.ready/nodes.total, expect: all}
"""
    files = render(scenario("healthy"), SITE, parse_ledger(ledger, "claims.yml"))
    text = seen(next(str(file.content) for file in files if file.path == "evidence/index.md")).text
    for words in ("3, target at least 1", "3, target at most 5", "target at least 10%", " of 3, target all"):
        assert words in text
    assert "The total: All Node objects." in text
