"""Warnings about old facts in a build."""

from __future__ import annotations

import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from tests.engines.mkdocs.test_plugins import write_site


def build_strictly(folder: Path, hours_old: int, **options: str) -> subprocess.CompletedProcess[str]:
    nodes: tuple[Node, ...] = ()
    origin = Origin("kubernetes", "/api/v1/nodes", datetime.now(UTC) - timedelta(hours=hours_old))
    write_snapshot(FactSet(nodes=Reading(nodes, origin)), folder / "facts.json")
    plugins: list[object] = [{"kubefolio": {"snapshot": "facts.json", **options}}]
    config = write_site(folder, {}, plugins, nav=["index.md"], not_in_nav="*")
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--config-file", str(config)]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_an_old_snapshot_is_a_warning_and_a_notice_on_every_page(tmp_path: Path) -> None:
    done = build_strictly(tmp_path, 72)
    assert done.returncode == 0, done.stderr
    assert "WARNING -  kubefolio: the data is 3 days old, more than 'max_age' allows" in done.stderr
    pages = list((tmp_path / "site").rglob("index.html"))
    assert len(pages) > 5
    with_facts = [page for page in pages if "As of" in page.read_text()]
    assert with_facts
    assert all("This data is 3 days old." in page.read_text() for page in with_facts)


def test_old_facts_fail_the_build_if_configured(tmp_path: Path) -> None:
    done = build_strictly(tmp_path, 72, old_facts="fail")
    assert done.returncode == 1
    assert "kubefolio: the data is 3 days old, more than 'max_age' allows. Save a new snapshot" in done.stderr


def test_an_old_dump_is_not_renewed_by_a_snapshot(tmp_path: Path) -> None:
    node = "apiVersion: v1\nkind: Node\nmetadata: {name: cellar, creationTimestamp: '2020-01-01T00:00:00Z'}"
    (tmp_path / "dump.yaml").write_text(node)
    options = {"sources": {"kubernetes": {"dump": "dump.yaml"}}, "old_facts": "fail"}
    config = write_site(tmp_path, {}, [{"kubefolio": options}], nav=["index.md"], not_in_nav="*")
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--config-file", str(config)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    assert "more than 'max_age' allows. Save a new dump with kubectl" in done.stderr


@pytest.mark.parametrize(("hours", "max_age"), [(1, "24h"), (72, "7d")])
def test_recent_facts_give_no_warning(tmp_path: Path, hours: int, max_age: str) -> None:
    done = build_strictly(tmp_path, hours, max_age=max_age, old_facts="fail")
    assert (done.returncode, "old" in done.stderr) == (0, False), done.stderr
