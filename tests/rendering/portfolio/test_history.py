"""Changes between two runs of `kubefolio snapshot` are in the feed."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path
from xml.dom.minidom import parseString

import msgspec
import pytest
from click.testing import CliRunner

from kubefolio.api import read_history
from kubefolio.cli import main
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from tests.engines.mkdocs.test_plugins import build_site, write_site
from tests.scenarios import scenario


def later(facts: FactSet) -> FactSet:
    """Return the same cluster 40 days later, with another Kubernetes version."""
    reading = facts.version
    assert not isinstance(reading.value, Missing)
    origin = msgspec.structs.replace(reading.origin, observed_at=reading.origin.observed_at + timedelta(days=40))
    newer = msgspec.structs.replace(reading.value[0], git_version="v1.99.0")
    return msgspec.structs.replace(facts, version=Reading((newer,), origin))


def collect(folder: Path, facts: FactSet) -> int:
    """Save a public snapshot, and return the length of the history."""
    write_snapshot(facts, folder / "private.json")
    done = CliRunner().invoke(main, ["snapshot", "snapshot.json", "--from", "private.json"])
    assert done.exit_code == 0, done.output
    return len(read_history(folder / "history.jsonl"))


@pytest.mark.slow
def test_changes_since_the_last_snapshot_are_in_the_feed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    facts = scenario("healthy")
    assert [collect(tmp_path, one) for one in (facts, facts, later(facts))] == [1, 1, 2]

    plugins = [
        {"kubefolio": {"snapshot": "snapshot.json"}},
        {"macros": {"on_undefined": "strict", "on_error_fail": True}},
    ]
    site = build_site(write_site(tmp_path, {}, plugins, site_url="https://example.net/"))
    feed = parseString((site / "feed.xml").read_bytes())  # noqa: S318  # our own
    (entry,) = feed.getElementsByTagName("entry")
    assert "v1.99.0" in entry.getElementsByTagName("title")[0].firstChild.nodeValue  # type: ignore[union-attr]
    assert entry.getElementsByTagName("link")[0].getAttribute("href") == "https://example.net/delivery/"
