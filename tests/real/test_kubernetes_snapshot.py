"""A snapshot replaces failed resources, but no forbidden or uninstalled ones."""

from __future__ import annotations

from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import gitops_applications
from kubefolio.facts.problems import list_problems
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.measures import measure_all
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.errors import SnapshotError
from tests.editions import read_site
from tests.real.conftest import PODS
from tests.real.servers import faults
from tests.real.servers.faulty import FaultyProxy, faulty_proxy
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.kubeconfig import write_kubeconfig

NOW = datetime(2026, 11, 22, 18, 0, tzinfo=UTC)
YESTERDAY = NOW - timedelta(days=1)


@pytest.fixture
def proxy(servers: ExitStack, bare_apiserver: ApiServer) -> FaultyProxy:
    """Return a fault-injecting proxy in front of the API server."""
    return servers.enter_context(faulty_proxy(bare_apiserver))


def settings_for(kubeconfig: Path, snapshot: Path | None) -> Settings:
    source = KubernetesSettings(kubeconfig=str(kubeconfig), timeout_s=1.0)
    return Settings(sources=SourcesSettings(kubernetes=source), snapshot=str(snapshot) if snapshot else None)


@pytest.fixture(name="settings")
def _settings(proxy: FaultyProxy, tmp_path: Path) -> Settings:
    """Return the settings of a site with a complete snapshot from yesterday."""
    path = tmp_path / "snapshot.json"
    write_snapshot(read_live(settings_for(proxy.kubeconfig, None), YESTERDAY), path)
    return settings_for(proxy.kubeconfig, path)


def stood_in(facts: FactSet) -> set[str]:
    return {field for field, reading in readings(facts) if reading.origin.from_snapshot}


def test_the_snapshot_is_not_used_while_the_cluster_is_reachable(settings: Settings) -> None:
    facts = read_site(settings, NOW).facts
    assert stood_in(facts) == set()
    assert facts.observed_at == NOW


def test_a_failed_resource_comes_from_the_snapshot_with_its_time(settings: Settings, proxy: FaultyProxy) -> None:
    proxy.faults.set(r"^/api/v1/pods\?", faults.status(500))
    facts = read_site(settings, NOW).facts
    assert stood_in(facts) == {"pods"}
    assert [pod.name for pod in facts.pods.known] == list(PODS)
    assert facts.pods.origin.observed_at == YESTERDAY
    assert facts.namespaces.origin.observed_at == NOW
    assert list_problems(facts) == ("kubernetes: pods: HTTP 500 Internal Server Error. Using the last snapshot",)


def test_numbers_from_a_snapshot_are_marked(settings: Settings, proxy: FaultyProxy) -> None:
    proxy.faults.set(r"^/api/v1/pods\?", faults.delay(60))
    measured = measure_all(read_site(settings, NOW).facts)
    assert measured["pods.total"].value == len(PODS)
    assert [origin.from_snapshot for origin in measured["pods.total"].origins] == [True]
    assert measured["pods.total"].observed_at == YESTERDAY
    assert [origin.from_snapshot for origin in measured["namespaces.total"].origins] == [False]


def test_a_stopped_server_is_replaced_by_the_whole_snapshot(
    settings: Settings, bare_apiserver: ApiServer, tmp_path: Path
) -> None:
    kubeconfig = tmp_path / "kubeconfig"
    with faulty_proxy(bare_apiserver) as stopped:
        write_kubeconfig(kubeconfig, url=stopped.url, token=bare_apiserver.admin_token, ca_file=bare_apiserver.ca_file)
    gone = settings_for(kubeconfig, Path(settings.snapshot or ""))
    facts = read_site(gone, NOW).facts
    values = {field: getattr(facts, field).value for field in kubernetes.FIELDS}
    there = {name for name, value in values.items() if not isinstance(value, Missing) or value.cause == "absent"}
    nothing_there = gitops_applications(facts)
    assert isinstance(nothing_there, Missing)
    assert nothing_there.cause == "absent"
    assert stood_in(facts) == there
    assert "pods" in there
    assert facts.observed_at == YESTERDAY
    assert "Using the last snapshot" in "".join(list_problems(facts))


@pytest.mark.parametrize("path", ["^/version", r"^/api/v1/pods\?"])
def test_the_snapshot_is_used_when_the_token_has_expired(path: str, settings: Settings, proxy: FaultyProxy) -> None:
    proxy.faults.set(path, faults.status(401))
    facts = read_site(settings, NOW).facts
    assert "pods" in stood_in(facts)
    assert "the cluster does not accept our credentials. Using the last snapshot" in list_problems(facts)


def test_forbidden_resources_are_not_taken_from_the_snapshot(settings: Settings, proxy: FaultyProxy) -> None:
    proxy.faults.set(r"^/api/v1/pods\?", faults.status(403))
    facts = read_site(settings, NOW).facts
    assert isinstance(facts.pods.value, Missing)
    assert facts.pods.value.missing == "the service account may not list pods"
    assert stood_in(facts) == set()


def test_uninstalled_resources_are_not_taken_from_the_snapshot(settings: Settings, proxy: FaultyProxy) -> None:
    proxy.faults.set(r"^/api/v1/pods\?", faults.status(404))
    facts = read_site(settings, NOW).facts
    assert isinstance(facts.pods.value, Missing)
    assert facts.pods.value.missing == "the cluster does not serve pods"
    assert stood_in(facts) == set()


def test_without_a_snapshot_failed_resources_are_missing(proxy: FaultyProxy, tmp_path: Path) -> None:
    proxy.faults.set(r"^/api/v1/pods\?", faults.status(500))
    for settings in (
        settings_for(proxy.kubeconfig, None),
        settings_for(proxy.kubeconfig, tmp_path / "not-recorded-yet.json"),
    ):
        measured = measure_all(read_site(settings, NOW).facts)
        assert measured["pods.total"].text == "not measured"
        assert measured["namespaces.total"].value != 0


def test_an_invalid_snapshot_is_an_error(proxy: FaultyProxy, tmp_path: Path) -> None:
    path = tmp_path / "snapshot.json"
    path.write_text('{"schema": 99}')
    proxy.faults.set(r"^/api/v1/pods\?", faults.status(500))
    with pytest.raises(SnapshotError, match="another version of kubefolio"):
        read_site(settings_for(proxy.kubeconfig, path), NOW)
