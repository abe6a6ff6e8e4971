"""To correct a version that an earlier release took from a helper or a neighbouring project is no upgrade."""

from datetime import UTC, datetime, timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.past.history import History, add_state, skim
from tests.model.programs import program
from tests.model.test_definitions import GATEWAY_API, declare, unit
from tests.model.test_main_program import job
from tests.model.test_same_evidence import chart
from tests.model.upstream import synced
from tests.privacy import public
from tests.sources.gitops.manifests import in_folder
from tests.yaml_text import dump_yaml

START = datetime(2026, 1, 5, 12, tzinfo=UTC)


def database(version):
    return read_objects(synced("records", [*program("web/main", f"postgres:{version}"), job("dump", "postgres:16")]))


def list_upgrades(first, *days):
    """Collect twice in one hour of each day, since the history only keeps the last state of an hour."""
    lines = [replace(first, at=START)]
    for day, facts in enumerate(days, 1):
        for minutes in (0, 10):
            last = skim(lines)[-1]
            state = replace(take_state(facts, last=last), at=START + timedelta(days=day, minutes=minutes))
            lines = add_state(lines, last, state)
    return [(change.before, change.after) for change in reversed(History(skim(lines)).changes)]


@pytest.mark.parametrize(
    ("recorded", "is_of_earlier_release", "expected"),
    [("16", True, []), ("17.6", True, [("17.6", "17.7")]), ("16", False, [("16", "17.7")])],
)
def test_the_version_of_a_job_is_corrected_without_an_upgrade(recorded, is_of_earlier_release, expected):
    first = replace(take_state(database("17.7")), versions={"PostgreSQL": recorded})
    if is_of_earlier_release:
        first = replace(first, counting=None)
    assert list_upgrades(first, database("17.7"), database("18.0")) == [*expected, ("17.7", "18.0")]


def test_the_release_of_a_remote_base_is_corrected_without_an_upgrade(tmp_path):
    kustomization = {
        "resources": [f"{GATEWAY_API}/releases/download/v1.3.0/standard-install.yaml"],
        "helmCharts": [chart("gateway-helm", "v1.6.2")],
    }
    files = unit(in_folder("kinds")) | {"kinds/kustomization.yaml": dump_yaml(kustomization)}
    facts = public(declare(tmp_path, files))
    first = take_state(facts)
    assert first.versions["Envoy Gateway"] == "v1.6.2"
    first = replace(first, versions=first.versions | {"Envoy Gateway": "v1.3.0"}, counting=None)
    assert list_upgrades(first, facts) == []
