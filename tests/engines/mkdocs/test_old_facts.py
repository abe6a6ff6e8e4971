"""Warnings about old facts in a build."""

from __future__ import annotations

import logging
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from mkdocs.exceptions import Abort

from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from tests.engines.mkdocs.test_plugins import build_site, write_site


def write_strict_site(folder: Path, **options: object) -> Path:
    return write_site(folder, {}, [{"kubefolio": options}], nav=["index.md"], not_in_nav="*", strict=True)


def write_old_site(folder: Path, hours_old: int, **options: str) -> Path:
    nodes: tuple[Node, ...] = ()
    origin = Origin("kubernetes", "/api/v1/nodes", datetime.now(UTC) - timedelta(hours=hours_old))
    write_snapshot(FactSet(nodes=Reading(nodes, origin)), folder / "facts.json")
    return write_strict_site(folder, snapshot="facts.json", **options)


def test_an_old_snapshot_is_a_warning_and_a_notice_on_every_page(tmp_path: Path, caplog) -> None:
    site = build_site(write_old_site(tmp_path, 72))
    assert "WARNING -  kubefolio: the data is 3 days old, more than 'max_age' allows" in caplog.text
    pages = list(site.rglob("index.html"))
    assert len(pages) > 5
    with_facts = [page for page in pages if "As of" in page.read_text()]
    assert with_facts
    assert all("This data is 3 days old." in page.read_text() for page in with_facts)


def test_old_facts_fail_the_build_if_configured(tmp_path: Path, caplog) -> None:
    with pytest.raises(Abort):
        build_site(write_old_site(tmp_path, 72, old_facts="fail"))
    assert "kubefolio: the data is 3 days old, more than 'max_age' allows. Save a new snapshot" in caplog.text


def test_an_old_dump_is_not_renewed_by_a_snapshot(tmp_path: Path, caplog) -> None:
    node = "apiVersion: v1\nkind: Node\nmetadata: {name: cellar, creationTimestamp: '2020-01-01T00:00:00Z'}"
    (tmp_path / "dump.yaml").write_text(node)
    with pytest.raises(Abort):
        build_site(write_strict_site(tmp_path, sources={"kubernetes": {"dump": "dump.yaml"}}, old_facts="fail"))
    assert "more than 'max_age' allows. Save a new dump with kubectl" in caplog.text


@pytest.mark.parametrize(("hours", "max_age"), [(1, "24h"), (72, "7d")])
def test_recent_facts_give_no_warning(tmp_path: Path, caplog, hours: int, max_age: str) -> None:
    caplog.set_level(logging.INFO)
    build_site(write_old_site(tmp_path, hours, max_age=max_age, old_facts="fail"))
    assert caplog.messages
    assert [message for message in caplog.messages if "old" in message] == []


@pytest.mark.parametrize(
    ("code", "macro", "says_age"),
    [
        ("import os.path, re\n", "own()", False),
        ("", "facts.nodes | length", True),
        ("def count(env): return len(env.variables.facts.nodes)\n", "own()", True),
        ("import os, yaml\n", "own()", True),
    ],
)
@pytest.mark.slow
def test_own_macros_only_date_a_page_if_they_can_reach_the_data(tmp_path: Path, code, macro, says_age) -> None:
    write_old_site(tmp_path, 72)
    plugins = [{"kubefolio": {"snapshot": "facts.json", "look": True}}, "macros"]
    config = write_site(tmp_path, {"own.md": f"# Own\n\n{{{{ {macro} }}}}\n"}, plugins, theme={"name": "material"})
    (tmp_path / "main.py").write_text(f"{code}def define_env(env): env.macro(lambda: 1, 'own')\n")
    assert ("This data is" in (build_site(config) / "own/index.html").read_text()) == says_age
