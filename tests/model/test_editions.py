"""Aliases change no verdict and no measure."""

import json
from collections import Counter
from functools import cache
from pathlib import Path

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot, read_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from kubefolio.model.platform import platform
from kubefolio.model.security.pod_groups import list_all_pod_groups
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.statements import try_statements
from tests.comparisons import CASES
from tests.model.manifests import deployment, labels, thing
from tests.model.test_disguises import build_cluster
from tests.model.upstream import pod_spec, running, synced
from tests.privacy import public
from tests.scenarios import SITE

EXAMPLE = Path(__file__).parents[2] / "examples/homelab/snapshot.json"
NAMING_SOFTWARE = {"argocd.version", "attackers"}
"""What only says that some software runs, which the owner may keep private."""
PLUMBING = ("argocd", "cilium", "coredns", "default", "istio*", "kube-system", "longhorn*", "ztunnel")
DECISIONS = {"undecided": {}, "no software": {"software": "alias"}, "hidden": {"names": Choice(hide=PLUMBING)}}


def build_private_cluster():
    """Return a cluster in which names that get aliases decide verdicts."""

    def deny(place, key, value):
        spec = {"endpointSelector": {"matchLabels": {key: value}}, "ingress": [{}]}
        return thing("cilium.io/v2", "CiliumNetworkPolicy", place, spec)

    spec = pod_spec("example.com/zebra:1.0", serviceAccountName="zebra")
    return [
        *build_cluster("quay.io/cilium/cilium:v1.19.6", "fosrl/newt:1.5.0"),
        *synced("zebra", [*running("StatefulSet", "zebra/zebra", spec), deployment("zebra/quagga-operator")]),
        *synced("okapi", running("Deployment", "okapi/okapi", spec)),
        *synced("logs", [deployment("longhorn-system/logs")]),
        deny("zebra/by-team", "io.cilium.k8s.namespace.labels.herd", "stripes"),
        deny("okapi/by-account", "io.cilium.k8s.policy.serviceaccount", "zebra"),
        thing("v1", "PersistentVolumeClaim", "zebra/fodder-zebra-0"),
        deployment("zebra/foal", labels=labels(managed_by="quagga-operator")),
        deployment("zebra/stray", labels=labels(managed_by="ansible-savannah")),
        deployment("zebra/guest", managedFields=[{"manager": "gnu-controller", "time": "2026-01-01T00:00:00Z"}]),
        deployment("kube-system/kube-flannel"),
        deployment("kube-system/coredns"),
        deployment("gke-savannah/waterhole", labels=labels(name="waterhole")),
    ]


@cache
def read_cluster(name):
    if name == "example":
        return replace(read_snapshot(EXAMPLE), example=False)
    if name == "upstream":
        return read_objects(json.loads((CASES / "stack.json").read_bytes())["items"])
    return read_objects(build_private_cluster())


def summarise(facts):
    """Return all measures, and how often each verdict is given."""
    world = PageData(facts, SITE)
    summary = Counter({("enforced", platform(facts).enforces_policies): 1})
    for name, measured in measure_all(facts).items():
        summary[name, None if isinstance(measured.value, Missing) else measured.value, measured.bounds] += 1
    for statement, proof in try_statements(world):
        summary[statement.id, getattr(proof, "state", None)] += 1
    for workload in list_all_pod_groups(facts):
        summary["mesh", attempt(lambda workload=workload: world.protection.encryption(workload))] += 1
    for claim in facts.volume_claims.known:
        summary["backup", getattr(world.storage.of(claim).backed_up, "value", None)] += 1
    for application in applications(facts):
        outcomes = tuple(finding.outcome for finding in world.score(application).findings.values())
        sizes = (len(application.workloads), len(application.pods))
        summary["application", application.health, application.zone, application.sync, sizes, outcomes] += 1
    return {key: count for key, count in summary.items() if key[0] not in NAMING_SOFTWARE}


@cache
def summarise_private(name):
    summary = summarise(read_cluster(name))
    # Public facts don't list the counts of named kinds. Those objects must change nothing else.
    return {key: count for key, count in summary.items() if not key[0].startswith("kinds.")}


@pytest.mark.parametrize("decisions", DECISIONS)
@pytest.mark.parametrize(
    "cluster",
    [
        "private",
        pytest.param("example", marks=pytest.mark.slow),
        pytest.param("upstream", marks=pytest.mark.comparison),
    ],
)
@pytest.mark.slow
def test_public_snapshot_gives_the_verdicts_and_measures_of_the_private_facts(cluster, decisions):
    saved = encode_snapshot(public(read_cluster(cluster), traffic="publish", **DECISIONS[decisions]))
    assert summarise(decode_snapshot(saved)) == summarise_private(cluster)


def test_stopped_controller_is_noticed_behind_an_alias():
    controller = deployment("argocd/controller", ready=0, labels=labels(name="argocd-application-controller"))
    facts = public(read_objects([*synced("shop", [deployment("shop/shop")]), controller]), software="alias")
    assert "Synced" not in {application.sync for application in applications(facts)}


def test_roles_outlast_a_second_redaction_and_name_nothing_private():
    again = public(public(read_cluster("private")), software="alias")
    assert summarise(again) == summarise_private("private")
    assert not any(name in repr(again.roles) for name in ("zebra", "savannah", "longhorn", "ztunnel", "cilium"))
