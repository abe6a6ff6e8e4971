"""Every check: what passes, fails, doesn't apply, or can't be decided."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from kubefolio.facts.delivery import ManagedObject
from kubefolio.facts.exposure import Way
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.facts.network import Backend, Gateway, GatewayListener, Monitor, NetworkPolicy, Route, Service
from kubefolio.facts.security import ServiceAccount
from kubefolio.facts.selector import Selector
from kubefolio.facts.workloads import DisruptionBudget, LimitRange, Quota, Workload
from kubefolio.measures.base import take
from kubefolio.measures.standard.rules import RULES, Finding
from kubefolio.measures.standard.score import Scorer, build_measures, score_all
from kubefolio.measures.standard.settings import Standard, Thresholds
from tests.scenarios import scenario, without
from tests.scenarios.objects import U, application, container, found, managed, resources, scraper, workload

GIB = 1024**3
LABELS = ((U("app"), U("web")),)
OBJECTS = (managed("Deployment", "shop", "web", "apps"), managed("Service", "shop", "web"))
SERVICE = Service(U("shop"), U("web"), U("ClusterIP"), LABELS, (), labels=LABELS)
ROUTE = Route(U("shop"), U("web"), U("HTTPRoute"), (), (U("edge/gate"),), (Backend(U("shop"), U("web")),), tls=False)


CILIUM = workload("DaemonSet", "kube-system", "cilium", "quay.io/cilium/cilium:v1.19.0")
FLANNEL = workload("DaemonSet", "kube-flannel", "kube-flannel-ds", "ghcr.io/flannel-io/flannel:v0.27.4")


def deployment(**fields: Any) -> Workload:  # any field
    return workload("Deployment", "shop", "web", "nginx:1", **{"labels": LABELS, "service_account": U("web")} | fields)


def holding(**fields: Any) -> Workload:  # any field of its container
    return deployment(containers=(msgspec.structs.replace(container("nginx:1"), **fields),))


def world(one: Workload | None = None, objects: Any = OBJECTS, **fields: Any) -> FactSet:
    plain = {
        "argocd_applications": found(application("web", objects)),
        "deployments": found(one or deployment()),
        "daemon_sets": found(CILIUM),
        "prometheuses": found(scraper("ServiceMonitor", "PodMonitor")),
    }
    return msgspec.structs.replace(scenario("empty"), **plain | fields)


def judge(rule: str, facts: FactSet, **thresholds: Any) -> Finding:  # any threshold
    standard = Standard(thresholds=((rule, Thresholds(**thresholds)),) if thresholds else ())
    card = score_all(facts, standard)
    return next(one for one in card.scores if one.application.name == "web").findings[rule]


def policy(**fields: Any) -> NetworkPolicy:  # any field
    plain = NetworkPolicy(U("shop"), U("deny"), (), (U("Ingress"),), False, False)
    return msgspec.structs.replace(plain, **fields)


def budget(*labels: tuple[str, str]) -> DisruptionBudget:
    return DisruptionBudget(U("shop"), U("web"), tuple((U(k), U(v)) for k, v in labels))


def monitor(kind: str, **fields: Any) -> Monitor:  # any field
    return msgspec.structs.replace(Monitor(U(kind), U("shop"), U("web"), Selector(LABELS), False, ()), **fields)


def gateway(protocol: str) -> Gateway:
    return Gateway(U("edge"), U("gate"), (GatewayListener(U("web"), U(protocol), 443, U("")),))


def two_applications() -> FactSet:
    other = workload("Deployment", "shop", "other", "nginx:1")
    apps = (application("web", OBJECTS), application("other", (managed("Deployment", "shop", "other", "apps"),)))
    return world(argocd_applications=found(*apps), deployments=found(deployment(), other))


def nothing() -> FactSet:
    """Return a cluster whose application has no workloads, since its operator hasn't started any."""
    return world(objects=(ManagedObject(U("acme.example"), U("Warehouse"), U("shop"), U("web")),))


def in_default() -> FactSet:
    objects = (managed("Deployment", "default", "web", "apps"),)
    return world(msgspec.structs.replace(deployment(), namespace=U("default")), objects)


KEPT: dict[str, list[FactSet]] = {
    "own-namespace": [world()],
    "service-account": [
        world(),
        world(deployment(service_account=U(""), automount_token=False)),
        world(
            deployment(service_account=U("")),
            service_accounts=found(ServiceAccount(U("shop"), U("default"), False)),
        ),
    ],
    "network-policy": [world(network_policies=found(policy()))],
    "disruption-budget": [world(deployment(desired=2), disruption_budgets=found(budget(("app", "web"))))],
    "requests": [
        world(holding(requests=resources(0.1, GIB))),
        world(holding(requests=resources(), limits=resources(1, GIB))),
        world(
            holding(requests=resources(0.1)),
            limit_ranges=found(LimitRange(U("shop"), U("a"), (U("memory"),), ())),
        ),
    ],
    "limits": [
        world(holding(limits=resources(None, GIB))),
        world(holding(limits=resources()), limit_ranges=found(LimitRange(U("shop"), U("a"), (), (U("memory"),)))),
    ],
    "quota": [world(quotas=found(Quota(U("shop"), U("q"), ())))],
    "probes": [world()],
    "route": [
        world(services=found(SERVICE), http_routes=found(ROUTE), gateways=found(gateway("HTTPS"))),
        world(services=found(SERVICE), ingresses=found(msgspec.structs.replace(ROUTE, kind=U("Ingress"), tls=True))),
    ],
    "metrics": [
        world(services=found(SERVICE), service_monitors=found(monitor("ServiceMonitor"))),
        world(pod_monitors=found(monitor("PodMonitor", namespace=U("monitoring"), any_namespace=True))),
        world(pod_monitors=found(monitor("PodMonitor", namespace=U("monitoring"), namespaces=(U("shop"),)))),
        world(deployment(scraped=True)),
        world(services=found(msgspec.structs.replace(SERVICE, scraped=True))),
    ],
    "non-root": [world()],
    "read-only-root": [world()],
    "no-host-access": [world()],
}

BROKEN: dict[str, list[tuple[FactSet, str]]] = {
    "own-namespace": [
        (two_applications(), "shop (with other)"),
        (in_default(), "default isn't part of an application"),
    ],
    "service-account": [
        (world(deployment(service_account=U(""))), "web"),
        (world(deployment(automount_token=True, service_account=U("default"))), "web"),
    ],
    "network-policy": [
        (world(), "web"),
        (world(network_policies=found(policy(allows_all_ingress=True))), "web"),
        (world(deployment(host_network=True), network_policies=found(policy())), "web"),
    ],
    "disruption-budget": [
        (world(deployment(desired=2)), "web"),
        (world(deployment(desired=2), disruption_budgets=found(budget(("app", "db")))), "web"),
    ],
    "requests": [(world(holding(requests=resources(0.1))), "web"), (world(holding(requests=resources())), "web")],
    "limits": [(world(holding(limits=resources(1.0))), "web")],
    "quota": [(world(), "shop"), (world(quotas=found(Quota(U("other"), U("q"), ()))), "shop")],
    "probes": [(world(holding(liveness_probe=False)), "web"), (world(holding(readiness_probe=False)), "web")],
    "route": [
        (
            world(services=found(msgspec.structs.replace(SERVICE, type=U("NodePort")))),
            "Service web (NodePort)",
        ),
        (
            world(services=found(SERVICE), http_routes=found(ROUTE), gateways=found(gateway("HTTP"))),
            "HTTPRoute web without TLS",
        ),
        (
            world(
                services=found(SERVICE),
                ingresses=found(msgspec.structs.replace(ROUTE, kind=U("Ingress"), parents=(U("nginx"),))),
            ),
            "Ingress web without TLS",
        ),
    ],
    "metrics": [
        (world(), "web"),
        (world(services=found(SERVICE), service_monitors=found(monitor("ServiceMonitor", namespace=U("else")))), "web"),
        (world(pod_monitors=found(monitor("PodMonitor", selector=Selector(((U("app"), U("db")),))))), "web"),
    ],
    "non-root": [
        (world(deployment(root_access=("runAsNonRoot",))), "web (runAsNonRoot)"),
    ],
    "read-only-root": [(world(holding(read_only_root=False)), "web")],
    "no-host-access": [
        (world(deployment(host_access=("hostPID", "privileged"))), "web (hostPID, privileged)"),
    ],
}

NOT_FOR: dict[str, FactSet] = dict.fromkeys((rule.id for rule in RULES), nothing()) | {
    "disruption-budget": world(deployment(desired=1)),
    "probes": world(deployment(desired=0)),
    "route": world(services=found(SERVICE)),
}

UNTOLD: dict[str, FactSet] = {
    "service-account": without(world(deployment(service_account=U(""))), "service_accounts"),
    "network-policy": without(world(), "network_policies"),
    "disruption-budget": without(world(deployment(desired=2)), "disruption_budgets"),
    "requests": without(world(holding(requests=resources())), "limit_ranges"),
    "limits": without(world(holding(limits=resources())), "limit_ranges"),
    "quota": without(world(), "quotas"),
    "route": without(world(), "services"),
    "metrics": without(world(), "service_monitors"),
}


def test_every_check_has_test_cases() -> None:
    rules = {rule.id for rule in RULES}
    assert rules == set(KEPT) == set(BROKEN) == set(NOT_FOR)
    assert len(rules) == len(RULES)


@pytest.mark.parametrize(("rule", "facts"), [(rule, facts) for rule, cases in KEPT.items() for facts in cases])
def test_check_passes(rule: str, facts: FactSet) -> None:
    assert judge(rule, facts) == Finding("pass")


@pytest.mark.parametrize(("rule", "case"), [(rule, case) for rule, cases in BROKEN.items() for case in cases])
def test_check_fails_with_the_reason(rule: str, case: tuple[FactSet, str]) -> None:
    assert judge(rule, case[0]) == Finding("fail", case[1])


@pytest.mark.parametrize("rule", NOT_FOR)
def test_check_does_not_apply(rule: str) -> None:
    assert judge(rule, NOT_FOR[rule]).outcome == "none"


@pytest.mark.parametrize("rule", UNTOLD)
def test_unread_resources_make_a_check_undecidable(rule: str) -> None:
    assert judge(rule, UNTOLD[rule]) == Finding("unknown", "the test took it away", "forbidden")


@pytest.mark.parametrize(("daemons", "outcome"), [((CILIUM,), "pass"), ((FLANNEL,), "fail"), ((), "unknown")], ids=str)
def test_network_policy_counts_only_where_something_enforces_it(daemons: tuple[Workload, ...], outcome: str) -> None:
    facts = world(network_policies=found(policy()), daemon_sets=found(*daemons))
    assert judge("network-policy", facts).outcome == outcome


def test_application_that_no_check_applies_to_doesnt_pass_all_checks() -> None:
    count = next(one for one in build_measures(Scorer(Standard())) if one.id == "scorecard.applications")
    assert take(count, nothing()).value == 0


def test_metrics_check_is_undecidable_without_the_prometheus_operator() -> None:
    facts = without(world(), "service_monitors", "pod_monitors", cause="absent")
    assert judge("metrics", facts).outcome == "unknown"
    assert judge("metrics", msgspec.structs.replace(facts, deployments=found(deployment(scraped=True)))) == Finding(
        "pass"
    )


def test_ingress_controller_needs_no_route() -> None:
    balanced = msgspec.structs.replace(SERVICE, type=U("LoadBalancer"))
    facts = world(objects=(*OBJECTS, managed("Gateway", "shop", "gate")), services=found(balanced))
    assert judge("route", facts).outcome == "none"


def test_tls_is_undecidable_for_traefik() -> None:
    facts = world(services=found(SERVICE), ingress_routes=found(msgspec.structs.replace(ROUTE, kind=U("IngressRoute"))))
    assert judge("route", facts).outcome == "unknown"
    assert judge("route", facts, tls=False) == Finding("pass")


def test_a_route_to_a_missing_gateway_exposes_nothing() -> None:
    assert judge("route", world(services=found(SERVICE), http_routes=found(ROUTE))).outcome == "none"


@pytest.mark.parametrize(
    ("rule", "facts", "thresholds", "outcome"),
    [
        ("limits", world(holding(limits=resources(None, GIB))), {"resources": ("cpu", "memory")}, "fail"),
        ("requests", world(holding(requests=resources(0.1))), {"resources": ("cpu",)}, "pass"),
        ("disruption-budget", world(deployment(desired=1)), {"min_replicas": 1}, "fail"),
        ("disruption-budget", world(deployment(desired=2)), {"min_replicas": 3}, "none"),
        ("network-policy", world(network_policies=found(policy())), {"directions": ("Ingress", "Egress")}, "fail"),
        ("probes", world(holding(liveness_probe=False)), {"probes": ("readiness",)}, "pass"),
        (
            "route",
            world(services=found(SERVICE), http_routes=found(ROUTE), gateways=found(gateway("HTTP"))),
            {"tls": False},
            "pass",
        ),
    ],
)
def test_threshold_changes_the_check(rule: str, facts: FactSet, thresholds: dict[str, Any], outcome: str) -> None:
    assert judge(rule, facts, **thresholds).outcome == outcome


@pytest.mark.slow
def test_unread_resources_never_make_a_failed_check_pass() -> None:
    for rule in RULES:
        for facts, _ in BROKEN[rule.id]:
            for field, _ in readings(facts):
                if field not in (*APPLICATION_FIELDS, *WORKLOAD_FIELDS):
                    assert judge(rule.id, without(facts, field)).outcome != "pass", (rule.id, field)


PLAIN, SECURE, DETACHED = Way("network", "gateway", tls=False), Way("network", "gateway", tls=True), Way("inside")


@pytest.mark.parametrize(
    ("changes", "outcome"),
    [
        ({"ways": (PLAIN, SECURE, DETACHED)}, "pass"),
        ({"ways": (PLAIN, DETACHED)}, "fail"),
        ({"ways": (DETACHED,)}, "none"),
        ({"ways": (PLAIN,), "backends": ()}, "none"),
        ({"ways": (PLAIN,), "backends": (), "kind": "Ingress"}, "fail"),
        ({"kind": "Ingress"}, "fail"),
        ({"kind": "Ingress", "ways": (Way("network", "class"),)}, "unknown"),
    ],
)
def test_only_a_route_that_serves_requests_needs_tls(changes, outcome):
    route = msgspec.structs.replace(ROUTE, **changes)
    objects = (*OBJECTS, managed(route.kind, "shop", "web"))
    field = "ingresses" if route.kind == "Ingress" else "http_routes"
    assert judge("route", world(objects=objects, edition="public", **{field: found(route)})).outcome == outcome


def test_one_bad_container_fails_but_one_probe_is_enough():
    lax = msgspec.structs.replace(container("nginx:1"), read_only_root=False, liveness_probe=False)
    mixed = world(deployment(containers=(container("nginx:1"), lax)))
    assert [judge(rule, mixed).outcome for rule in ("read-only-root", "probes")] == ["fail", "pass"]
    assert judge("probes", world(deployment(containers=(lax,)))).outcome == "fail"


@pytest.mark.parametrize(
    ("others", "names"), [("abc", "a, b, c"), ("abcd", "a, b, c and 1 more"), ("axyz", "a, x, y and 1 more")]
)
def test_three_neighbours_are_named(others, names):
    neighbours = [workload("Deployment", "shop", name, "nginx:1") for name in others]
    owners = [application(name, (managed("Deployment", "shop", name, "apps"),)) for name in ("web", *others)]
    facts = world(argocd_applications=found(*owners), deployments=found(deployment(), *neighbours))
    assert judge("own-namespace", facts).detail == f"shop (with {names})"
