"""`check` says what stands in the way of a missed claim."""

import pytest
import yaml
from msgspec.structs import replace

from examples.homelab.record import SNAPSHOT
from kubefolio.cli.advice.obstacles import _list_failing
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from kubefolio.facts.workloads import Tracking
from tests.engines.sites import SmallSite
from tests.failures.test_other_workloads import cluster, run
from tests.model.manifests import service
from tests.model.upstream import synced
from tests.privacy import public

CLAIMS = {
    "applications.degraded": 0,
    "failure.critical_nodes": "0",
    "gitops.share": "100 %",
    "storage.backed_up": ">= 100",
    "api.availability.30d": "100 %",
}
FAILING = "- Crashing: paperless-ngx"
WEAK_POINTS = (
    "- Let Longhorn release the volumes of a lost node (nodeDownPodDeletionPolicy:",
    "in infrastructure/longhorn)",
    "- Not managed by GitOps: Deployment",
    "- No working backup: jellyfin/",
)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    site = SmallSite(tmp_path_factory.mktemp("obstacles"))
    site.configure(snapshot="private.json")
    facts = read_snapshot(SNAPSHOT)
    deployments = facts.deployments.known
    by_hand = replace(deployments[0], name="zorblat", tracking=Tracking())
    facts = replace(facts, example=False, deployments=replace(facts.deployments, value=(*deployments, by_hand)))
    write_snapshot(facts, site.folder / "private.json")
    claims = [{"id": name, "says": "It's good", "measure": name, "expect": value} for name, value in CLAIMS.items()]
    site.write("claims.yml", yaml.safe_dump(claims))
    return site


@pytest.mark.slow
def test_the_owner_sees_changes_workloads_volumes_and_outages(site):
    output = site.run("check", "--private").output
    assert [line for line in (*WEAK_POINTS, "/zorblat", "- Outage: 2026-11-08", FAILING) if line not in output] == []


@pytest.mark.slow
def test_output_for_ci_has_no_weak_points(site):
    output = site.run("check", "-o", "json").output
    assert [line for line in (*WEAK_POINTS, "zorblat") if line in output] == []
    assert output.count("kubefolio check --private") == 3
    assert "- Outage: 2026-11-08" in output
    assert FAILING in output


def test_output_for_ci_only_counts_the_failures_that_the_site_only_counts():
    hidden = synced("tv", [*run("tv/sonarr", "linuxserver/sonarr:4.0.1", crashes=True), service("tv/sonarr")])
    facts = cluster(*hidden, *run("savannah/zebra", "example/zebra:1.0", crashes=True), dns_crashes=True)
    dns = "Crashing: Deployment kube-system/coredns"

    assert list(_list_failing(facts)) == [dns, "Crashing: Deployment savannah/zebra", "Crashing: tv"]
    assert list(_list_failing(public(facts))) == [
        dns,
        "Failing: 1 unnamed workload",
        "Not healthy: 1 hidden application",
    ]
