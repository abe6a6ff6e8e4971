"""A snapshot replaces failed queries; the built-in example never does."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path
from urllib.parse import quote_plus

import msgspec
import pytest

from kubefolio.collect.read import read_example, read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import QueryResult
from kubefolio.facts.problems import list_problems
from kubefolio.facts.snapshot import encode_snapshot, read_snapshot, write_snapshot
from kubefolio.measures import QUERIES
from kubefolio.sources.prometheus import PrometheusSettings
from kubefolio.support.errors import SnapshotError
from tests.editions import read_site
from tests.real.conftest import StartFaultyHttp
from tests.real.reading import NOON, START
from tests.real.servers import faults
from tests.real.servers.faulty import FaultyHttp, prometheus_answer
from tests.reports import add_texts

YESTERDAY = NOON - timedelta(days=1)
BROKEN = min(QUERIES, key=lambda query: query.id)
ASKED = f"query={re.escape(quote_plus(BROKEN.promql))}(&|$)"


@pytest.fixture(name="server")
def _server(start_faulty_http: StartFaultyHttp) -> FaultyHttp:
    return start_faulty_http({"/api/v1/query": prometheus_answer([{"metric": {}, "value": [START, "1"]}])})


@pytest.fixture(name="settings")
def _settings(server: FaultyHttp, tmp_path: Path) -> Settings:
    """Return the settings of a site with a complete snapshot from yesterday."""
    sources = SourcesSettings(prometheus=PrometheusSettings(url=server.url, timeout_s=5.0))
    settings = Settings(sources=sources, snapshot=str(tmp_path / "snapshot.json"))
    write_snapshot(read_live(settings, YESTERDAY), tmp_path / "snapshot.json")
    return settings


def stood_in(facts: FactSet) -> list[QueryResult]:
    return [result for result in facts.queries.known if result.from_snapshot]


def test_the_snapshot_is_not_used_while_prometheus_is_reachable(settings: Settings) -> None:
    facts = read_site(settings, NOON).facts
    assert stood_in(facts) == []
    assert b"from_snapshot" not in encode_snapshot(facts)


def test_only_failed_queries_come_from_the_snapshot(settings: Settings, server: FaultyHttp) -> None:
    server.faults.set(ASKED, faults.status(422))
    told: list[str] = []
    facts = read_site(settings, NOON, report=add_texts(told)).facts
    (result,) = stood_in(facts)
    recorded = {one.id: one for one in read_snapshot(Path(settings.snapshot or "")).queries.known}
    assert result == msgspec.structs.replace(recorded[BROKEN.id], from_snapshot=True)
    without_pods = [query.id for query in QUERIES if not query.id.startswith("pod.")]
    assert [one.id for one in facts.queries.known] == sorted(without_pods)
    assert facts.queries.origin.observed_at == NOON
    assert not facts.queries.origin.from_snapshot
    assert list_problems(facts) == (f"prometheus: query {BROKEN.id}: it failed, so this is from the last snapshot",)
    reason = "Prometheus answered HTTP 422 Unprocessable Content"
    assert told == [f"prometheus: query {BROKEN.id}: {reason}"]


def test_a_query_missing_in_the_snapshot_is_missing(settings: Settings, server: FaultyHttp) -> None:
    server.faults.set(ASKED, faults.status(422))
    write_snapshot(read_live(settings, YESTERDAY), Path(settings.snapshot or ""))
    facts = read_site(settings, NOON).facts
    assert stood_in(facts) == []
    assert [result.id for result in facts.queries.known if isinstance(result.series, Missing)] == [BROKEN.id]


@pytest.mark.parametrize("path", [ASKED, "query="], ids=["one query", "the server"])
def test_the_example_is_never_a_fallback(path: str, settings: Settings, server: FaultyHttp) -> None:
    server.faults.set(path, faults.status(422))
    write_snapshot(read_example(), Path(settings.snapshot or ""))
    with pytest.raises(SnapshotError, match="is the demo's snapshot") as caught:
        read_site(settings, NOON)
    assert "\n" not in str(caught.value)
