"""An old snapshot keeps its numbers and charts when a query changes."""

import re
import runpy

import pytest

from kubefolio.api import measure_all, read_history
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.measures import CATALOGUE
from kubefolio.measures.exporters import EXPORTERS
from tests.comparisons import CASES
from tests.compat.sites import ALIAS_KEY, FOLDER, SNAPSHOTS
from tests.rendering.pages.test_metrics import show

OF_PARTLY_FAILED_BACKUP = {"backups.recovery_point@vaultwarden", "gap bounds"}
"""The example's last backup saved that volume, which earlier releases overlooked."""
OF_PRIVATE_ADDRESS = {"exposure", "immich"}
"""Nobody has said what the internet reaches, so a private address no longer counts as private."""
CORRECTED_LINES = {
    "d7011e83": {"traffic.requests", "backups.recovery_point@vaultwarden", "traffic.success_rate"},
    "992b242e": {"traffic.success_rate", "gap bounds"},
    "ff11ec06": OF_PARTLY_FAILED_BACKUP,
    "8bcec46a": OF_PARTLY_FAILED_BACKUP,
    "38d7fde8": {*OF_PARTLY_FAILED_BACKUP, "snapshot format"},
}


@pytest.mark.parametrize("release", SNAPSHOTS)
def test_every_stored_answer_still_counts(release):
    only_for_advice = {exporter.query.id for exporter in EXPORTERS}
    lost = {}
    for result in read_snapshot(SNAPSHOTS[release]).queries.known:
        query = CATALOGUE.by_id.get(result.id)
        if query and query.id not in only_for_advice and result.query_digest not in (query.digest, *query.replaces):
            lost[result.id] = result.query_digest
    assert lost == {}, "add them to EARLIER_DIGESTS"


@pytest.mark.parametrize("release", ["1.5.0", "1.6.0", "1.7.0", "1.8.0", "1.9.0"])
def test_the_charts_of_the_cluster_stay_in_cores_and_bytes(release):
    page = show(read_snapshot(SNAPSHOTS[release]))
    assert re.findall(r'data-unit="([^"]+)"', page)[:2] == ["CPU", "GiB"]


def measure_gap(release):
    past = read_history(FOLDER / release / "source/history.jsonl")
    return measure_all(read_snapshot(SNAPSHOTS[release]), CATALOGUE, past)["backups.longest_gap@vaultwarden"]


def test_a_gap_that_1_7_0_recorded_across_a_partly_failed_run_is_only_an_upper_bound():
    between_the_runs = 86555 / 60
    as_recorded = 116303 / 60
    assert measure_gap("1.7.0").bounds == (between_the_runs, as_recorded)
    assert measure_gap("1.7.0").text.startswith("at most")
    assert measure_gap("1.8.0").bounds == (between_the_runs, between_the_runs)


@pytest.mark.comparison
@pytest.mark.parametrize(
    "script", sorted(CASES.parent.glob("releases/*/use_api.py")), ids=lambda path: path.parent.name
)
def test_a_script_prints_what_it_printed_with_its_release(script, monkeypatch, capsys):
    monkeypatch.chdir(script.parent)
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", ALIAS_KEY)  # so that a key which the script sets is undone
    runpy.run_path(script.name)
    lines = zip(
        script.with_suffix(".txt").read_text("utf-8").splitlines(), capsys.readouterr().out.splitlines(), strict=True
    )
    changed = {before.partition(":")[0] for before, now in lines if before != now}
    assert changed - OF_PRIVATE_ADDRESS == CORRECTED_LINES.get(script.parent.name, set())
