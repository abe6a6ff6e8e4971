"""Forbidding a kind changes a verdict only to "not known", or to one that says what wasn't read."""

import random
from functools import partial

import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.merge import seen
from kubefolio.integrations import KINDS
from kubefolio.model.applications import applications
from kubefolio.model.data.storage import Storage
from kubefolio.model.security.workload_security import Protection
from kubefolio.model.verdict import NotKnown
from tests.model.backup_objects import CASES, shop
from tests.model.manifests import deployment, service, thing
from tests.scenarios import without

SEED = 32
GATEWAY_API = "gateway.networking.k8s.io/v1"


@pytest.fixture(name="chance")
def _chance():
    return random.Random(SEED)  # noqa: S311


def list_verdicts(facts):
    """Return each verdict by its subject; None for one that isn't known, or says what wasn't read."""
    verdicts = {}
    readable = attempt(partial(applications, facts))
    for application in () if isinstance(readable, Missing) else readable:
        health = value_of(application.health_verdict)
        verdicts["health", application.key] = health.state if health else None
        verdicts["version", application.key] = value_of(application.version_verdict)
        verdicts["as in Git", application.key] = value_of(application.git_verdict)
        verdicts["exposure", application.key] = value_of(application.exposure)
    storage = Storage(facts)
    for claim in seen(facts.volume_claims):
        verdicts["backup", claim.namespace, claim.name] = value_of(storage.of(claim).backed_up)
        verdicts["off-cluster", claim.namespace, claim.name] = value_of(storage.of(claim).off_cluster)
    protection = Protection(facts)
    for workload in seen(facts.deployments):
        isolation = attempt(partial(protection.isolation, workload, "Ingress"))
        is_closed = None if isinstance(isolation, Missing) else isolation.is_closed
        verdicts["isolation", workload.namespace, workload.name] = is_closed
    return verdicts


def value_of(verdict):
    if isinstance(verdict, NotKnown) or getattr(verdict.value, "unread", None):
        return None
    return verdict.value


def find_changes(facts, chance):
    """Forbid each kind that has objects, then some at once. Return the verdicts that turn into another."""
    fields = [kind.field for kind in KINDS if seen(getattr(facts, kind.field))]
    choices = [[field] for field in fields] + [chance.sample(fields, 3) for _ in range(3)]
    before = list_verdicts(facts)
    assert any(verdict is not None for verdict in before.values())
    changes = []
    for forbidden in choices:
        for subject, verdict in list_verdicts(without(facts, *forbidden)).items():
            if subject in before and verdict not in (None, before[subject]):
                changes.append((forbidden, subject, before[subject], verdict))
    return changes


def draw_way_in(chance):
    address = chance.choice(["192.168.7.9", "203.0.113.9"])
    balanced = {"loadBalancer": {"ingress": [{"ip": address}]}}
    inside = service("shop/shop", ports=[{"port": 80}])
    backend = {"defaultBackend": {"service": {"name": "shop"}}}
    ingress = thing("networking.k8s.io/v1", "Ingress", "shop/shop", backend, status=balanced)
    listeners = {"listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}
    gateway = thing(GATEWAY_API, "Gateway", "shop/edge", listeners, status={"addresses": [{"value": address}]})
    rules = {"parentRefs": [{"name": "edge"}], "rules": [{"backendRefs": [{"name": "shop"}]}]}
    return chance.choice(
        [
            [inside],
            [inside, ingress],
            [inside, gateway, thing(GATEWAY_API, "HTTPRoute", "shop/shop", rules)],
            [inside, deployment("edge/cloudflared", "cloudflare/cloudflared:2026.1.0"), ingress],
            [service("shop/shop", type="LoadBalancer") | {"status": balanced}],
        ]
    )


def draw_application(chance):
    workload, pod, *nodes = shop()
    objects = [workload, pod, *nodes]
    trouble = chance.choice(["none", "crash", "rollout", "node"])
    if trouble == "crash":
        workload["status"] = {}
        waiting = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}}
        pod["status"] = {"phase": "Running", "containerStatuses": [waiting]}
    elif trouble == "rollout":
        workload["spec"]["template"]["spec"]["containers"] = [{"name": "app", "image": "example/app:2.0"}]
        stuck = {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"}
        workload["status"] |= {"replicas": 2, "updatedReplicas": 1, "conditions": [stuck]}
    elif trouble == "node":
        nodes[0]["status"] = {"conditions": [{"type": "Ready", "status": "Unknown"}]}
    if chance.choice([True, False]):
        workload["metadata"]["labels"] = {f"helm.toolkit.fluxcd.io/{key}": "shop" for key in ("name", "namespace")}
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        objects.append(thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop/shop", status=ready))
    return objects


@pytest.mark.parametrize("rounds", [1, pytest.param(40, marks=pytest.mark.nightly)])
@pytest.mark.slow
@pytest.mark.timeout(900)
def test_in_random_clusters(rounds, chance):
    changes = []
    for backups, _ in list(CASES.values()) * rounds:
        changes += find_changes(read_objects(draw_application(chance) + draw_way_in(chance) + backups), chance)
    assert changes == []


@pytest.mark.nightly
def test_in_the_example(chance):
    assert find_changes(read_example(), chance) == []


def test_the_version_of_a_proxy_does_not_stand_in_for_an_unread_workload():
    facts = without(read_example(), "stateful_sets")
    (loki,) = [application for application in applications(facts) if application.name == "loki"]
    assert loki.version_verdict == NotKnown(facts.stateful_sets.value)
