"""Calico's policies and admin network policies: what each could change, whichever pods it selects."""

from collections.abc import Sequence

import msgspec

from kubefolio.facts.security import Direction
from kubefolio.integrations.base import Integration
from kubefolio.integrations.common import Kind, SelectorWire, selector
from kubefolio.integrations.decode import Wire, constant, convert

_CALICO = "crd.projectcalico.org/v1 projectcalico.org/v3"
_ADMIN = "policy.networking.k8s.io"
_EVERYTHING = ("", "all()")


class _EntityWire(Wire):
    selector: str = ""
    namespace_selector: str = ""
    nets: list[str] | None = None
    ports: list[str | int] | None = None
    services: Wire | None = None
    service_accounts: Wire | None = None


class _CalicoRuleWire(Wire):
    action: str = ""
    protocol: str | int = "TCP"
    source: _EntityWire | None = None
    destination: _EntityWire | None = None


_CalicoRules = list[_CalicoRuleWire]


def _list_calicos_closed(
    types: list[str] | None, ingress: _CalicoRules | None, egress: _CalicoRules | None
) -> tuple[Direction, ...]:
    """Return the directions that it applies to. What no rule allows there is denied."""
    if types:
        return _name_directions(ingress="Ingress" in types, egress="Egress" in types)
    return _name_directions(ingress=bool(ingress) or not egress, egress=bool(egress))


def _list_calicos_opened(
    namespace: str | None, tier: str | None, ingress: _CalicoRules | None, egress: _CalicoRules | None
) -> tuple[Direction, ...]:
    def opens(rule: _CalicoRuleWire, peer: _EntityWire | None) -> bool:
        skips_others = rule.action == "Pass" and tier in (None, "default")  # Kubernetes' policies are in that tier
        has_every_port = str(rule.protocol) in ("TCP", "6") and not (rule.destination and rule.destination.ports)
        return (rule.action == "Allow" or skips_others) and has_every_port and _is_anyone(peer, namespace or "")

    return _name_directions(
        ingress=any(opens(rule, rule.source) for rule in ingress or ()),
        egress=any(opens(rule, rule.destination) for rule in egress or ()),
    )


def _is_anyone(peer: _EntityWire | None, namespace: str) -> bool:
    if peer is None:
        return True
    if peer.services or peer.service_accounts or (peer.nets and not any(net.endswith("/0") for net in peer.nets)):
        return False
    if namespace and peer.selector and not peer.namespace_selector:
        return False  # then it means that namespace
    return peer.selector in _EVERYTHING and peer.namespace_selector in _EVERYTHING


class _PodsWire(Wire):
    namespace_selector: SelectorWire | None = None
    pod_selector: SelectorWire | None = None


class _PeerWire(Wire):
    namespaces: SelectorWire | None = None
    pods: _PodsWire | None = None
    networks: list[str] | None = None

    @property
    def is_anyone(self) -> bool:
        if self.pods:
            return selector(self.pods.namespace_selector).selects_all and selector(self.pods.pod_selector).selects_all
        if self.namespaces:
            return selector(self.namespaces).selects_all
        return any(network.endswith("/0") for network in self.networks or ())


class _AdminRuleWire(Wire):
    action: str = ""
    ports: list[Wire] | None = None
    protocols: list[Wire] | None = None
    sources: list[_PeerWire] | None = msgspec.field(name="from", default=None)
    to: list[_PeerWire] | None = None

    @property
    def allows_all(self) -> bool:
        is_for_anyone = any(peer.is_anyone for peer in self.sources or self.to or ())
        return self.action in ("Allow", "Accept") and is_for_anyone and not self.ports and not self.protocols


_AdminRules = list[_AdminRuleWire]


def _list_admins_closed(ingress: _AdminRules | None, egress: _AdminRules | None) -> tuple[Direction, ...]:
    return _name_directions(ingress=_denies(ingress or ()), egress=_denies(egress or ()))


def _denies(rules: Sequence[_AdminRuleWire]) -> bool:
    return any(rule.action == "Deny" for rule in rules)


def _list_admins_opened(
    tier: str | None, ingress: _AdminRules | None, egress: _AdminRules | None
) -> tuple[Direction, ...]:
    if tier == "Baseline":  # it comes after Kubernetes' policies
        return ()
    return _name_directions(
        ingress=any(rule.allows_all for rule in ingress or ()), egress=any(rule.allows_all for rule in egress or ())
    )


def _name_directions(*, ingress: bool, egress: bool) -> tuple[Direction, ...]:
    applies: dict[Direction, bool] = {"Ingress": ingress, "Egress": egress}
    return tuple(direction for direction in applies if applies[direction])


_RULES = ("spec.ingress", "spec.egress")
_OF_CALICO = {
    "may_close": convert(_list_calicos_closed, "spec.types", *_RULES),
    "may_open": convert(_list_calicos_opened, "metadata.namespace", "spec.tier", *_RULES),
}
_CLOSED_BY_ADMIN = convert(_list_admins_closed, *_RULES)

INTEGRATION = Integration(
    name="Calico and admin network policies",
    understood="Whether a policy could deny by default or allow all traffic, but not which pods it selects.",
    kinds=(
        Kind("calico_policies", f"{_CALICO} NetworkPolicy", **_OF_CALICO),
        Kind("calico_global_policies", f"{_CALICO} GlobalNetworkPolicy", **_OF_CALICO),
        Kind(
            "admin_policies",
            f"{_ADMIN}/v1alpha1 AdminNetworkPolicy",
            may_close=_CLOSED_BY_ADMIN,
            may_open=convert(_list_admins_opened, "spec.tier", *_RULES),
        ),
        Kind(
            "baseline_policies",
            f"{_ADMIN}/v1alpha1 BaselineAdminNetworkPolicy",
            may_close=_CLOSED_BY_ADMIN,
            may_open=constant(()),
        ),
        Kind(
            "cluster_policies",
            f"{_ADMIN}/v1alpha2 ClusterNetworkPolicy",
            may_close=_CLOSED_BY_ADMIN,
            may_open=convert(_list_admins_opened, "spec.tier", *_RULES),
        ),
    ),
)
