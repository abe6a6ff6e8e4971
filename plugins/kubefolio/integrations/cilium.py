"""Cilium's network policies, whether it enforces them, and the addresses that it announces."""

from collections.abc import Mapping, Sequence
from itertools import chain

import msgspec

from kubefolio.facts.security import CiliumRule
from kubefolio.facts.selector import Requirement, Selector
from kubefolio.facts.values import Body, dotted, mapping, string
from kubefolio.integrations.istio import HBONE_PORT
from kubefolio.integrations.shared.arguments import Program, list_flags, read_variables
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import ChartClass, KnownChart, Release
from kubefolio.integrations.shared.common import ConditionWire, Kind, SelectorWire, condition, selector
from kubefolio.integrations.shared.decode import Text, Wire, convert

NAMESPACE_KEYS = frozenset(
    {"io.kubernetes.pod.namespace", "io.cilium.k8s.namespace.labels.kubernetes.io/metadata.name"}
)
"""Labels that every pod has. A selector with one of them isn't limited to the policy's namespace."""
ACCOUNT_KEY = Text("io.kubernetes.pod.serviceaccount")
_SYNONYMS = {
    "io.cilium.k8s.policy.serviceaccount": ACCOUNT_KEY,
    **dict.fromkeys(NAMESPACE_KEYS, "io.kubernetes.pod.namespace"),
}
LAST_PORT = 65535


class CiliumPortWire(Wire):
    port: str | int = "0"
    end_port: int = 0
    protocol: str = "ANY"

    @property
    def is_any(self) -> bool:
        """Return whether it stands for every TCP port."""
        is_whole_range = str(self.port) == "1" and self.end_port == LAST_PORT
        return self.protocol in ("ANY", "TCP") and (str(self.port) == "0" or is_whole_range)

    def covers(self, port: int) -> bool:
        """Return whether it includes a TCP port."""
        if self.protocol not in ("ANY", "TCP") or not str(self.port).isdecimal():
            return False
        first = int(self.port)
        return self.is_any or first <= port <= (self.end_port or first)


class CiliumPortsWire(Wire):
    ports: list[CiliumPortWire] | None = None


class CiliumRuleWire(Wire):
    to_ports: list[CiliumPortsWire] | None = None
    icmps: list[msgspec.Raw] | None = None


class CiliumIngressWire(CiliumRuleWire):
    entities: list[str] | None = msgspec.field(name="fromEntities", default=None)
    endpoints: list[SelectorWire] | None = msgspec.field(name="fromEndpoints", default=None)
    ranges: list[msgspec.Raw] | None = msgspec.field(name="fromCIDR", default=None)
    range_sets: list[msgspec.Raw] | None = msgspec.field(name="fromCIDRSet", default=None)
    from_nodes: list[msgspec.Raw] | None = None
    from_groups: list[msgspec.Raw] | None = None


class _EgressDenyWire(CiliumRuleWire):
    entities: list[str] | None = msgspec.field(name="toEntities", default=None)
    endpoints: list[SelectorWire] | None = msgspec.field(name="toEndpoints", default=None)
    ranges: list[msgspec.Raw] | None = msgspec.field(name="toCIDR", default=None)
    range_sets: list[msgspec.Raw] | None = msgspec.field(name="toCIDRSet", default=None)
    to_services: list[msgspec.Raw] | None = None
    to_nodes: list[msgspec.Raw] | None = None
    to_groups: list[msgspec.Raw] | None = None


class CiliumEgressWire(_EgressDenyWire):
    hosts: list[msgspec.Raw] | None = msgspec.field(name="toFQDNs", default=None)
    """Cilium can allow a host, but not deny one."""


class DenyWire(Wire):
    ingress: bool | None = None
    egress: bool | None = None


class CiliumSpecWire(Wire):
    endpoint_selector: SelectorWire | None = None
    ingress: list[CiliumIngressWire] | None = None
    egress: list[CiliumEgressWire] | None = None
    ingress_deny: list[CiliumIngressWire] | None = None
    egress_deny: list[_EgressDenyWire] | None = None
    enable_default_deny: DenyWire | None = None


def cilium_rules(
    one: CiliumSpecWire | None, more: list[CiliumSpecWire] | None, namespace: str | None = None
) -> tuple[CiliumRule, ...]:
    """Return the rules for pods; those without an endpoint selector are for nodes."""
    specs = (spec for spec in (one, *(more or ())) if spec)
    return tuple(_cilium_rule(spec, namespace or "") for spec in specs if spec.endpoint_selector is not None)


def _cilium_rule(spec: CiliumSpecWire, namespace: str) -> CiliumRule:
    default_deny = spec.enable_default_deny or DenyWire()
    directions = (
        (Text("Ingress"), spec.ingress, spec.ingress_deny, default_deny.ingress),
        (Text("Egress"), spec.egress, spec.egress_deny, default_deny.egress),
    )
    closes = []
    blocks = []
    for direction, allowed, denied, denies_by_default in directions:
        if (allowed or denied) and denies_by_default is not False:
            closes.append(direction)
        if not _find_peers(denied, namespace).isdisjoint({"all", "cluster"}):
            blocks.append(direction)
    sources = _find_peers(spec.ingress, namespace)
    return CiliumRule(
        selector=_own_labels(selector(spec.endpoint_selector)),
        types=tuple(closes),
        allows_all_ingress="all" in sources,
        allows_all_egress="all" in _find_peers(spec.egress, namespace),
        allows_cluster_ingress="cluster" in sources,
        ingress_rules=len(spec.ingress or ()),
        egress_rules=len(spec.egress or ()),
        allows_world_ingress="world" in sources,
        blocks=tuple(blocks),
        allows_mesh_ingress=any(_allows_mesh(rule, namespace) for rule in spec.ingress or ()),
    )


def _allows_mesh(rule: CiliumIngressWire, namespace: str) -> bool:
    ports = chain.from_iterable(entry.ports or () for entry in rule.to_ports or ())
    if not any(port.covers(HBONE_PORT) for port in ports):
        return False
    if _is_for_everybody(rule):
        return True
    has_every_pod = any(_selects_every_pod(endpoints, namespace) for endpoints in rule.endpoints or ())
    return has_every_pod or not {"all", "cluster"}.isdisjoint(rule.entities or ())


def _is_for_everybody(rule: CiliumRuleWire) -> bool:
    """Return whether a rule has ports and no peers. One with neither matches nothing."""
    peers = (getattr(rule, name) for name in rule.__struct_fields__ if name not in CiliumRuleWire.__struct_fields__)
    return bool(rule.to_ports) and all(kind is None for kind in peers)


def _find_peers(rules: Sequence[CiliumIngressWire | _EgressDenyWire] | None, namespace: str) -> set[str]:
    """Return the entities that rules cover on every port; all pods count as `cluster`."""
    entities: set[str] = set()
    for rule in filter(_has_every_port, rules or ()):
        entities.update(["all"] if _is_for_everybody(rule) else rule.entities or ())
        if any(_selects_every_pod(endpoints, namespace) for endpoints in rule.endpoints or ()):
            entities.add("cluster")
    if {"cluster", "world"} <= entities:
        entities.add("all")
    return entities


def _has_every_port(rule: CiliumRuleWire) -> bool:
    for entry in rule.to_ports or ():
        if any(port.is_any for port in entry.ports or ()):
            return True
    return not rule.to_ports and not rule.icmps


def _selects_every_pod(endpoints: SelectorWire, namespace: str) -> bool:
    peers = _own_labels(selector(endpoints))
    if peers.selects_all:
        return not namespace  # in a namespaced policy, it means that namespace
    if peers.match_labels:
        return False
    return all(rule.operator == "Exists" and rule.key in NAMESPACE_KEYS for rule in peers.expressions)


def _own_labels(label_selector: Selector) -> Selector:
    """Spell the keys of a selector so that aliases keep their meaning. Only those that aren't read have a source."""

    def plain(key: Text) -> Text:
        bare = key[4:] if key.startswith(("k8s:", "any:")) else key
        return Text(_SYNONYMS.get(bare) or (f"k8s:{bare}" if bare.startswith("io.cilium.") else bare))

    return Selector(
        tuple((plain(key), value) for key, value in label_selector.match_labels),
        tuple(Requirement(plain(rule.key), rule.operator, rule.values) for rule in label_selector.expressions),
    )


def _needs_lease(balancer_class: str | None, conditions: list[ConditionWire] | None) -> bool | None:
    """Return whether Cilium announces a Service's address by ARP. Without a class, it may also use BGP."""
    if balancer_class:
        return balancer_class == "io.cilium/l2-announcer"
    is_from_cilium = any("cilium" in entry.type and entry.status == "True" for entry in conditions or ())
    return None if is_from_cilium else False


def _skips_policies(settings: Mapping[str, object]) -> bool:
    """Return whether the agent's settings let all traffic through, as its audit mode does."""
    is_auditing = string(settings.get("policy-audit-mode")).lower() not in ("", "false", "f", "0")
    return is_auditing or string(settings.get("enable-policy")) == "never"


def is_started_without_policies(container: Program) -> bool:
    """Return whether a container's flags or variables tell Cilium to let all traffic through."""
    if b"-policy" not in bytes(container.args) and b"CILIUM_" not in bytes(container.env):
        return False  # decoding every container would be slow
    variables = read_variables(container).items()
    settings = {name.removeprefix("CILIUM_").lower().replace("_", "-"): value for name, value in variables}
    return _skips_policies(settings | dict(list_flags(container)))


def is_configured_without_policies(manifest: Body) -> bool:
    """Return whether a manifest is Cilium's ConfigMap, and tells it to let all traffic through."""
    is_config = manifest.get("kind") == "ConfigMap" and dotted(manifest, "metadata.name") == "cilium-config"
    return is_config and _skips_policies(mapping(manifest.get("data")))


def _is_released_without_policies(release: Release) -> bool:
    settings = {
        "policy-audit-mode": release.read("policyAuditMode"),
        "enable-policy": release.read("policyEnforcementMode"),
    }
    return _skips_policies({**settings, **mapping(release.values.get("extraConfig"))})


NEEDS_LEASE = convert(_needs_lease, "spec.loadBalancerClass", "status.conditions")
CILIUM = {"rules": convert(cilium_rules, "spec", "specs", "metadata.namespace"), "valid": condition("Valid")}

INTEGRATION = Integration(
    name="Cilium",
    understood="Whether a policy for pods denies by default or allows all traffic, and whether audit mode is on.",
    kinds=(
        Kind("cilium_policies", "cilium.io/v2 CiliumNetworkPolicy", **CILIUM),
        Kind("cilium_clusterwide_policies", "cilium.io/v2 CiliumClusterwideNetworkPolicy", **CILIUM),
    ),
    charts=(
        KnownChart(
            name="cilium",
            list_proxy_classes=ChartClass(usual_name="cilium", default_at=("ingressController.default",)),
            services={"hubble": "hubble"},
            skips_policies=_is_released_without_policies,
        ),
    ),
)
