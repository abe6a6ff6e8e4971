"""Claims in real MkDocs builds: their verdict on the page, and errors in strict builds."""

from __future__ import annotations

import html
import json
import logging
from pathlib import Path

import pytest
import yaml
from mkdocs.exceptions import Abort

from tests.engines.mkdocs.test_plugins import build_site, failure_of, write_site
from tests.scenarios.small_example import SMALL

PLUGINS: list[object] = [
    {"kubefolio": SMALL | {"only": ["evidence", "data"]}},
    {"macros": {"on_undefined": "strict", "on_error_fail": True}},
]
NODES = {"id": "nodes", "says": "a cluster of 3 nodes", "measure": "nodes.total", "expect": "== 3"}
QUORUM = {
    "id": "quorum",
    "says": "a 3-node quorum tolerates the loss of one node",
    "measure": "etcd.failures_tolerated",
    "expect": ">= 1",
}
"""A wrong claim: one etcd member tolerates no loss."""


def write(folder: Path, page: str, *claims: dict[str, str], **options: object) -> Path:
    (folder / "claims.yml").write_text(yaml.safe_dump(list(claims)), encoding="utf-8")
    return write_site(folder, {"about.md": page}, PLUGINS, **options)


def about(site: Path) -> str:
    return html.unescape((site / "about/index.html").read_text("utf-8"))


def lines(caplog: pytest.LogCaptureFixture, level: int) -> list[str]:
    """Return the plugin's log lines of a level, without its prefix."""
    records = (one for one in caplog.records if one.name.endswith("mkdocs.problems") and one.levelno == level)
    return [one.getMessage().removeprefix("kubefolio: ") for one in records]


@pytest.mark.slow
def test_macro_and_link_show_the_claim_with_verdict_and_evidence(tmp_path: Path) -> None:
    site = build_site(write(tmp_path, '# A\n\n{{ claim("nodes") }} and [three nodes](claim:nodes).\n', NODES))
    text = about(site)
    for words in ("a cluster of 3 nodes", "three nodes"):
        assert f'<a class="kf-fact" href="../evidence/#claim-nodes">{words}</a>' in text
    assert 'id="claim-nodes"' in (site / "evidence/index.html").read_text("utf-8")
    assert 'href="claim:' not in text
    assert "<b>Met</b> Nodes: 3 <small>Checked on <time" in text


@pytest.mark.slow
def test_claim_in_a_code_block_is_unchanged(tmp_path: Path) -> None:
    site = build_site(write(tmp_path, "# A\n\n`[three](claim:nodes)`\n\n    [four](claim:nodes)\n", NODES))
    assert "[three](claim:nodes)" in about(site)
    assert "[four](claim:nodes)" in about(site)


@pytest.mark.slow
def test_ledger_text_is_escaped(tmp_path: Path) -> None:
    hostile = NODES | {"says": "<script>alert(3)</script> **3** nodes & `co`"}
    site = build_site(write(tmp_path, '# A\n\n{{ claim("nodes") }}\n', hostile))
    page = (site / "about/index.html").read_text("utf-8")
    assert "<script>alert" not in page
    assert hostile["says"] in about(site)


@pytest.mark.slow
def test_front_matter_claim_is_checked_and_on_the_evidence_page(tmp_path: Path) -> None:
    page = (
        "---\nclaims:\n- {id: pods, says: many pods, measure: pods.total, expect: '> 5'}\n---\n\n[many](claim:pods)\n"
    )
    site = build_site(write(tmp_path, page))
    assert 'href="../evidence/#claim-pods">many</a>' in about(site)
    evidence = json.loads((site / "evidence.json").read_text("utf-8"))
    assert [(one["id"], one["verdict"], one["file"]) for one in evidence["claims"]] == [
        ("pods", "holds", "docs/about.md")
    ]


@pytest.mark.slow
def test_the_quorum_sentence_fails_and_stops_a_strict_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path, '# A\n\n{{ claim("quorum") }}\n', QUORUM, strict=True)
    with caplog.at_level(logging.INFO), pytest.raises(Abort):
        build_site(config)
    assert lines(caplog, logging.WARNING) == [
        "claims.yml:1: claim 'quorum' failed: expected >= 1, found 0 (etcd.failures_tolerated)"
    ]
    assert not (tmp_path / "site/about/index.html").exists()


@pytest.mark.slow
def test_failed_claim_is_shown_in_a_non_strict_build(tmp_path: Path) -> None:
    text = about(build_site(write(tmp_path, '# A\n\n{{ claim("quorum") }}\n', QUORUM)))
    assert "(not true today. Control-plane failures tolerated: 0)" in text


@pytest.mark.slow
def test_failing_claim_of_severity_warn_does_not_stop_a_strict_build(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    config = write(tmp_path, '# A\n\n{{ claim("quorum") }}\n', QUORUM | {"severity": "warn"}, strict=True)
    with caplog.at_level(logging.INFO):
        site = build_site(config)
    assert "(not true today. Control-plane failures tolerated: 0)" in about(site)
    assert any("claim 'quorum' failed" in record.message for record in caplog.records if record.levelname == "WARNING")


@pytest.mark.slow
def test_undecidable_claim_does_not_stop_a_strict_build(tmp_path: Path) -> None:
    used = {"id": "used", "says": "4 CPU in use", "measure": "cpu.used", "expect": "<= 1"}
    text = about(build_site(write(tmp_path, "# A\n\n[in use](claim:used)\n", used, strict=True)))
    assert "(not measured)" in text


@pytest.mark.slow
def test_page_text_that_contradicts_its_claim_stops_a_strict_build(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    build_site(write(tmp_path, "# A\n\n[5 nodes](claim:nodes)\n", NODES))
    problem = "the link to claim 'nodes' says 5, but that claim expects == 3 (claims.yml:1). Correct one of them"
    assert lines(caplog, logging.WARNING) == [f"docs/about.md: {problem}"]


@pytest.mark.slow
@pytest.mark.parametrize("page", ['{{ claim("node") }}', "[three](claim:node)"])
def test_unknown_claim_stops_the_build_with_a_suggestion(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, page: str
) -> None:
    with pytest.raises((Abort, SystemExit)) as stopped:
        build_site(write(tmp_path, page, NODES))
    assert "Did you mean 'nodes" in str(stopped.value) + caplog.text


@pytest.mark.slow
def test_ledger_mistake_stops_the_build_with_its_line(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path, "# A\n", NODES | {"measure": "node.total"})
    assert failure_of(config, caplog) == ("claims.yml:1: unknown measure 'node.total'. Did you mean 'nodes.total'?")


def test_missing_ledger_stops_the_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    plugins = [{"kubefolio": SMALL | {"claims": "truth.yml"}}]
    assert "there's no file truth.yml" in failure_of(write_site(tmp_path, {}, plugins), caplog)


@pytest.mark.slow
def test_evidence_page_without_claims_says_so(tmp_path: Path) -> None:
    site = build_site(write_site(tmp_path, {}, PLUGINS))
    assert "No number on this site links here yet" in (site / "evidence/index.html").read_text("utf-8")
    assert json.loads((site / "evidence.json").read_text("utf-8"))["claims"] == []
