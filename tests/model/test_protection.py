"""Protection of workloads: network policies, mesh, tokens, disruption budgets, and unread resources."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, NotReadError, attempt
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet
from kubefolio.facts.network import NetworkPolicy
from kubefolio.facts.security import CiliumPolicy, CiliumRule, PeerAuthentication, ServiceAccount
from kubefolio.facts.selector import Requirement, Selector
from kubefolio.facts.workloads import DisruptionBudget, Workload
from kubefolio.model.security.policies import UNDECIDED
from kubefolio.model.security.workload_security import Encryption, Isolation, Protection
from tests.model.manifests import EVERY_MONITOR, thing
from tests.scenarios import scenario, without
from tests.scenarios.objects import U, found, owned_by, pod, workload

EMPTY = scenario("empty")
LABELS = {"labels": ((U("app"), U("web")), (U("tier"), U("front")))}
WEB = workload("Deployment", "shop", "web", "nginx:1", **LABELS)


def policy(name: str = "deny", **fields: Any) -> NetworkPolicy:  # any field
    plain: dict[str, Any] = {
        "namespace": U("shop"),
        "name": U(name),
        "pod_selector": (),
        "types": (U("Ingress"),),
        "allows_all_ingress": False,
        "allows_all_egress": False,
    }
    return NetworkPolicy(**plain | fields)


def cilium(namespace: str = "shop", **labels: str) -> CiliumPolicy:
    selector = Selector(tuple((U(key.replace("__", ".")), U(value)) for key, value in labels.items()))
    return CiliumPolicy(U(namespace), U("cilium"), (CiliumRule(selector, (U("Ingress"),), False, False, False),))


def with_(**fields: Any) -> FactSet:  # any reading
    return msgspec.structs.replace(EMPTY, **fields)


def isolation(one: Workload = WEB, **fields: Any) -> Isolation | Missing:  # any reading
    return attempt(lambda: Protection(with_(**fields)).isolation(one, "Ingress"))


def is_closed(**fields: Any) -> bool:  # any reading
    found = isolation(**fields)
    assert isinstance(found, Isolation)
    return found.is_closed


def test_workload_without_a_policy_is_open() -> None:
    assert not is_closed()


@pytest.mark.parametrize(
    ("fields", "closed"),
    [
        ({}, True),
        ({"types": (U("Egress"),)}, False),
        ({"namespace": U("other")}, False),
        ({"pod_selector": ((U("app"), U("web")),)}, True),
        ({"pod_selector": ((U("app"), U("db")),)}, False),
        ({"expressions": (Requirement(U("tier"), U("In"), (U("front"),)),)}, True),
        ({"expressions": (Requirement(U("tier"), U("NotIn"), (U("front"),)),)}, False),
        ({"allows_all_ingress": True}, False),
        ({"allows_cluster_ingress": True}, False),
    ],
    ids=str,
)
def test_policy_isolates_selected_pods_unless_a_rule_allows_all(fields: dict[str, Any], *, closed: bool) -> None:
    assert is_closed(network_policies=found(policy(**fields))) is closed


def test_a_policy_that_allows_all_overrides_a_deny() -> None:
    facts = with_(network_policies=found(policy(), policy("mistake", allows_all_ingress=True)))
    seen = Protection(facts).isolation(WEB, "Ingress")
    assert ([one.name for one in seen.closed_by], [one.name for one in seen.opened_by]) == (
        ["deny", "mistake"],
        ["mistake"],
    )


def test_cilium_policies_isolate_too() -> None:
    assert is_closed(cilium_policies=found(cilium(app="web")))
    assert not is_closed(cilium_policies=found(cilium(app="db")))
    assert is_closed(cilium_clusterwide_policies=found(cilium("", io__kubernetes__pod__namespace="shop")))
    assert not is_closed(cilium_clusterwide_policies=found(cilium("", io__kubernetes__pod__namespace="bank")))


def test_cilium_policies_select_by_namespace_label_and_service_account() -> None:
    by_name = cilium("", **{"io__cilium__k8s__namespace__labels__kubernetes__io/metadata__name": "shop"})
    assert is_closed(cilium_clusterwide_policies=found(by_name))
    assert is_closed(cilium_policies=found(cilium(io__cilium__k8s__policy__serviceaccount="default")))
    assert not is_closed(cilium_policies=found(cilium(io__cilium__k8s__policy__serviceaccount="other")))


def test_cilium_namespace_selectors_make_isolation_undecidable() -> None:
    unsure = cilium("", io__cilium__k8s__namespace__labels__team="blue")
    assert isolation(cilium_clusterwide_policies=found(unsure)) == UNDECIDED
    assert isolation(cilium_policies=found(cilium(**{"reserved:host": ""}))) == UNDECIDED
    assert is_closed(cilium_clusterwide_policies=found(unsure), network_policies=found(policy()))
    elsewhere = cilium("", io__cilium__k8s__namespace__labels__team="blue", app="db")
    assert not is_closed(cilium_clusterwide_policies=found(elsewhere))


def test_a_policy_that_may_allow_all_makes_isolation_undecidable() -> None:
    rule = cilium("", io__cilium__k8s__namespace__labels__team="blue").rules[0]
    opening = msgspec.structs.replace(rule, allows_all_ingress=True)
    policies = found(CiliumPolicy(U(""), U("maybe"), (opening,)))
    assert isolation(cilium_clusterwide_policies=policies, network_policies=found(policy())) == UNDECIDED


def test_a_deny_rule_that_may_apply_makes_an_open_workload_undecidable() -> None:
    rule = cilium("", io__cilium__k8s__namespace__labels__team="blue").rules[0]
    denying = msgspec.structs.replace(rule, types=(), blocks=(U("Ingress"),))
    policies = found(CiliumPolicy(U(""), U("maybe"), (denying,)))
    allow_all = found(policy(allows_all_ingress=True))
    assert isolation(cilium_clusterwide_policies=policies, network_policies=allow_all) == UNDECIDED
    assert isolation(cilium_clusterwide_policies=policies) == UNDECIDED
    assert is_closed(cilium_clusterwide_policies=policies, network_policies=found(policy()))


def test_policies_do_not_apply_to_host_network_pods() -> None:
    one = msgspec.structs.replace(WEB, host_network=True)
    assert isolation(one, network_policies=found(policy())) == Isolation(beyond=True)


def test_unread_policies_make_isolation_undecidable() -> None:
    assert isinstance(
        attempt(lambda: Protection(without(EMPTY, "network_policies")).isolation(WEB, "Ingress")), Missing
    )
    without_cilium = without(with_(network_policies=found(policy())), "cilium_policies")
    assert isinstance(attempt(lambda: Protection(without_cilium).isolation(WEB, "Ingress")), Missing)
    assert isinstance(
        Protection(without(EMPTY, "cilium_policies", cause="absent")).isolation(WEB, "Ingress"), Isolation
    )


def test_a_policy_that_allows_all_may_be_overridden_by_an_unread_deny_rule() -> None:
    facts = without(with_(network_policies=found(policy(allows_all_ingress=True))), "cilium_policies")
    with pytest.raises(NotReadError):
        Protection(facts).isolation(WEB, "Ingress")


def namespace(**fields: str) -> Namespace:
    plain = {"name": "shop", "phase": "Active", "pod_security": "", "istio_dataplane": "", "istio_injection": ""}
    return Namespace(**{key: U(value) for key, value in (plain | fields).items()})  # type: ignore[arg-type]


def peer(mode: str, where: str = "istio-system", **labels: str) -> PeerAuthentication:
    selector = Selector(tuple((U(key), U(value)) for key, value in labels.items()))
    return PeerAuthentication(U(where), U(f"{where}-{mode}"), U(mode), selector, 0)


AMBIENT = {"istio_dataplane": "ambient"}


@pytest.mark.parametrize(
    ("marks", "labels", "mesh"),
    [
        ({}, {}, ""),
        (AMBIENT, {}, "Istio ambient"),
        (AMBIENT, {"istio.io/dataplane-mode": "none"}, ""),
        ({}, {"istio.io/dataplane-mode": "ambient"}, "Istio ambient"),
        ({"istio_injection": "enabled"}, {}, "Istio sidecar"),
        ({"istio_revision": "canary"}, {}, "Istio sidecar"),
        ({"istio_injection": "enabled"}, {"sidecar.istio.io/inject": "false"}, ""),
        ({}, {"sidecar.istio.io/inject": "true"}, "Istio sidecar"),
        ({"linkerd_injection": "enabled"}, {}, "Linkerd"),
    ],
    ids=str,
)
def test_mesh_is_detected_by_pod_and_namespace_labels(marks: dict[str, str], labels: dict[str, str], mesh: str) -> None:
    one = msgspec.structs.replace(WEB, labels=tuple((U(key), U(value)) for key, value in labels.items()))
    seen = Protection(with_(namespaces=found(namespace(**marks)))).encryption(one)
    assert isinstance(seen, Encryption)
    assert seen.mesh == mesh


@pytest.mark.parametrize(
    ("peers", "mode"),
    [
        ((), "PERMISSIVE"),
        ((peer("STRICT"),), "STRICT"),
        ((peer("STRICT"), peer("DISABLE", "shop")), "DISABLE"),
        ((peer("STRICT"), peer("", "shop")), "STRICT"),
        ((peer("DISABLE", "shop"), peer("STRICT", "shop", app="web")), "STRICT"),
        ((peer("DISABLE", "shop"), peer("STRICT", "shop", app="db")), "DISABLE"),
        ((peer("STRICT", app="web"),), "PERMISSIVE"),
        ((peer("DISABLE", "other"),), "PERMISSIVE"),
    ],
    ids=str,
)
def test_the_nearest_policy_of_the_mesh_says_whether_encryption_is_required(
    peers: tuple[PeerAuthentication, ...], mode: str
) -> None:
    facts = with_(namespaces=found(namespace(**AMBIENT)), peer_authentications=found(*peers))
    without_switch = mode.replace("DISABLE", "PERMISSIVE")  # ztunnel always offers it
    assert Protection(facts).encryption(WEB) == Encryption("Istio ambient", without_switch)
    facts = with_(namespaces=found(namespace(istio_injection="enabled")), peer_authentications=found(*peers))
    assert Protection(facts).encryption(WEB) == Encryption("Istio sidecar", mode)


def test_port_level_mtls_may_allow_plain_text() -> None:
    policy_with_port = msgspec.structs.replace(peer("STRICT", "shop", app="web"), port_exceptions=1)
    facts = with_(namespaces=found(namespace(**AMBIENT)), peer_authentications=found(policy_with_port))
    assert Protection(facts).encryption(WEB).mode == "PERMISSIVE"


def test_mesh_wide_policy_is_in_istiods_namespace() -> None:
    facts = with_(
        namespaces=found(namespace(**AMBIENT)),
        deployments=found(workload("Deployment", "mesh", "istiod", "docker.io/istio/pilot:1.30.2")),
        peer_authentications=found(peer("STRICT", "mesh"), peer("DISABLE")),
    )
    assert Protection(facts).encryption(WEB) == Encryption("Istio ambient", "STRICT")


ZTUNNEL = pod("ztunnel-a", "istio-system", images=((U("docker.io/istio/ztunnel:1.30.2"), U("")),))


@pytest.mark.parametrize(
    ("marks", "pods", "required"),
    [
        ({"istio_injection": "enabled"}, ("",), False),
        ({"istio_injection": "enabled"}, ("istio-proxy",), True),
        ({"istio_injection": "enabled"}, ("istio-proxy", ""), False),
        ({"istio_injection": "enabled"}, (), False),
        (AMBIENT, ("ambient",), True),
        (AMBIENT, ("",), False),
    ],
    ids=str,
)
def test_mutual_tls_is_required_only_where_every_pod_has_the_proxy(
    marks: dict[str, str], pods: tuple[str, ...], *, required: bool
) -> None:
    own = [pod(f"web-1-{at}", "shop", owner=owned_by("ReplicaSet", "web-1"), proxy=one) for at, one in enumerate(pods)]
    facts = with_(
        namespaces=found(namespace(**marks)), peer_authentications=found(peer("STRICT")), pods=found(ZTUNNEL, *own)
    )
    assert Protection(facts).encryption(WEB).is_required is required


def test_ambient_mesh_needs_a_ztunnel_that_is_ready_on_the_node_of_the_pod() -> None:
    one = pod("web-1-a", "shop", owner=owned_by("ReplicaSet", "web-1"), proxy="ambient")
    fields = {"namespaces": found(namespace(**AMBIENT)), "peer_authentications": found(peer("STRICT"))}
    for broken in ({"ready": False}, {"node": U("node-2")}):
        tunnel = msgspec.structs.replace(ZTUNNEL, **broken)
        assert Protection(with_(pods=found(tunnel, one), **fields)).encryption(WEB).meshed == 0
    assert isinstance(attempt(lambda: Protection(without(with_(**fields), "pods")).encryption(WEB)), Missing)


def test_mesh_needs_namespaces_and_its_mode_needs_policies() -> None:
    assert isinstance(attempt(lambda: Protection(without(EMPTY, "namespaces")).encryption(WEB)), Missing)
    seen = Protection(without(with_(namespaces=found(namespace(**AMBIENT))), "peer_authentications")).encryption(WEB)
    assert isinstance(seen, Encryption)
    assert isinstance(seen.mode, Missing)


@pytest.mark.parametrize(
    ("pod", "account", "mounted"),
    [(None, None, True), (None, False, False), (False, True, False), (True, False, True), (None, True, True)],
)
def test_pod_overrides_the_service_accounts_token_setting(
    *, pod: bool | None, account: bool | None, mounted: bool
) -> None:
    facts = with_(service_accounts=found(ServiceAccount(U("shop"), U("default"), account)))
    one = msgspec.structs.replace(WEB, automount_token=pod)
    assert Protection(facts).mounts_token(one) is mounted


def test_token_is_undecidable_without_pod_and_service_account_setting() -> None:
    assert isinstance(attempt(lambda: Protection(without(EMPTY, "service_accounts")).mounts_token(WEB)), Missing)


def test_budget_without_a_selector_protects_nobody() -> None:
    none = DisruptionBudget(U("shop"), U("a"), (), has_selector=False)
    every = DisruptionBudget(U("shop"), U("b"), ())
    seen = Protection(with_(disruption_budgets=found(none, every))).budgets(WEB)
    assert [one.name for one in seen] == ["b"]


def test_only_a_workloads_own_service_account_keeps_its_token_away() -> None:
    accounts = found(ServiceAccount(U("shop"), U("default"), None), ServiceAccount(U("shop"), U("web"), False))
    protection = Protection(with_(service_accounts=accounts))
    assert protection.mounts_token(WEB)
    assert not protection.mounts_token(msgspec.structs.replace(WEB, service_account=U("web")))


def test_a_limit_range_has_defaults_for_requests_and_for_limits() -> None:
    limits = [{"type": "Container", "defaultRequest": {"cpu": "1", "memory": "1Gi"}, "default": {"memory": "1Gi"}}]
    protection = Protection(read_objects([thing("v1", "LimitRange", "shop/usual", {"limits": limits})]))
    assert protection.defaults("shop", "requests") == {"cpu", "memory"}
    assert protection.defaults("shop", "limits") == {"memory"}


def monitor(kind: str, namespace: str = "shop", app: str = "web", **namespaces: Any) -> dict[str, Any]:
    spec = {"selector": {"matchLabels": {"app": app}}, "namespaceSelector": namespaces}
    return thing("monitoring.coreos.com/v1", kind, f"{namespace}/{app}", spec)


@pytest.mark.parametrize("kind", ["PodMonitor", "ServiceMonitor"])
@pytest.mark.parametrize(
    ("fields", "is_scraped"),
    [
        ({}, True),
        ({"app": "db"}, False),
        ({"namespace": "metrics"}, False),
        ({"namespace": "metrics", "any": True}, True),
        ({"namespace": "metrics", "matchNames": ["shop"]}, True),
    ],
    ids=str,
)
def test_a_monitor_looks_in_its_own_namespace_unless_it_names_others(
    kind: str, fields: dict[str, Any], *, is_scraped: bool
) -> None:
    services = [
        thing("v1", "Service", f"shop/{app}", {"selector": {"app": app}}, labels={"app": app}) for app in ("web", "db")
    ]
    others = [monitor(each, app="other") for each in ("PodMonitor", "ServiceMonitor")]
    others.append(thing("monitoring.coreos.com/v1", "Prometheus", "metrics/main", EVERY_MONITOR))
    assert Protection(read_objects([*services, *others, monitor(kind, **fields)])).is_scraped(WEB) is is_scraped
