"""How network policies, of Kubernetes and of Cilium, isolate a workload."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from kubefolio.facts.base import Cause, Missing, NotReadError, Untrusted
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import NEWER_KINDS, check_complete, find_gap, pick
from kubefolio.facts.merge import seen
from kubefolio.facts.network import NetworkPolicy
from kubefolio.facts.security import CiliumPolicy, CiliumRule, Direction
from kubefolio.facts.selector import Selector, SelectorIndex
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.cilium import ACCOUNT_KEY
from kubefolio.model.cni import has_unread_policies
from kubefolio.model.platform import platform
from kubefolio.model.security.pod_groups import list_running_pods
from kubefolio.support.frozen import frozen

Labels = Mapping[Untrusted, Untrusted]

CILIUM_NAMESPACE = Untrusted("io.kubernetes.pod.namespace")
CILIUM_NAMESPACE_NAME = Untrusted("io.cilium.k8s.namespace.labels.kubernetes.io/metadata.name")
CILIUM_ACCOUNT = Untrusted("io.cilium.k8s.policy.serviceaccount")
"""The labels that Cilium's selectors use for namespaces and service accounts."""
CILIUM_OWN = "io.cilium."
"""The prefix of labels that Cilium adds. Apart from the namespace and service account, their values aren't known."""
UNDECIDED = Missing("a Cilium policy selects by labels that weren't read", "undecidable")
_UP_TO_OTHERS = Missing("a Calico or admin network policy may change it, and its selector isn't read", "undecidable")
_UNREAD = Missing("the network has policies of its own, which weren't read", "undecidable")
_ORDERED = ("calico_policies", "calico_global_policies", "admin_policies", "baseline_policies", "cluster_policies")


@frozen
class NetworkRule:
    """A network policy of Kubernetes, or a rule of a Cilium policy."""

    namespace: str
    """The policy's namespace; empty for a cluster-wide policy."""
    name: str
    selector: Selector
    closes: frozenset[str]
    """The directions, Ingress or Egress, in which the policy denies traffic by default."""
    opens: frozenset[str]
    """The directions, Ingress or Egress, in which a rule of the policy allows all traffic."""
    opens_cluster: bool
    """Whether an ingress rule of the policy allows traffic from all namespaces."""
    blocks: frozenset[str] = frozenset()
    """The directions in which a Cilium deny rule blocks all pods, whatever other policies allow."""
    opens_mesh: bool = False
    """Whether a rule allows all namespaces on the tunnel port of Istio's ambient mesh, which leads to every port."""

    def selects(self, labels: Labels) -> bool | None:
        """Return whether the policy selects a pod with these labels; None if that depends on unknown labels."""
        known = _keep_known(self.selector, labels)
        if not known.selects(labels):
            return False
        return True if known == self.selector else None

    def allows(self, direction: Direction) -> bool:
        """Return whether the policy allows all traffic in a direction. Ingress from the whole cluster counts as all."""
        return direction in self.opens or (direction == "Ingress" and self.opens_cluster)


@frozen
class Isolation:
    """How network policies isolate a workload in one direction."""

    closed_by: tuple[NetworkRule, ...] = ()
    """The policies that select the workload and deny traffic by default."""
    opened_by: tuple[NetworkRule, ...] = ()
    """The policies that select the workload and allow all traffic."""
    beyond: bool = False
    """Whether the workload uses the host network, where network policies don't apply."""

    enforced: bool | None = None
    """Whether the cluster's CNI plugin enforces network policies; None if unknown."""
    is_open_to_mesh: bool = False
    """Whether the policies in `opened_by` only open the ambient mesh's port, which unread mesh policies may guard."""

    @property
    def is_closed(self) -> bool:
        """Return whether policies deny by default and none allows all traffic, enforced or not."""
        return bool(self.closed_by) and not self.opened_by and not self.beyond


def _keep_known(selector: Selector, labels: Collection[Untrusted]) -> Selector:
    """Return the part of a selector that can be evaluated for a pod with these labels."""
    return Selector(
        tuple((key, value) for key, value in selector.match_labels if _is_known(key, labels)),
        tuple(requirement for requirement in selector.expressions if _is_known(requirement.key, labels)),
    )


def _is_known(key: Untrusted, labels: Collection[Untrusted]) -> bool:
    return key in labels or not (key.startswith(CILIUM_OWN) or ":" in key)


def labels_of(workload: Workload) -> Labels:
    """Return the labels of a workload's pods, with those that Cilium adds."""
    return {
        **dict(workload.labels),
        CILIUM_NAMESPACE: workload.namespace,
        CILIUM_NAMESPACE_NAME: workload.namespace,
        **dict.fromkeys((CILIUM_ACCOUNT, ACCOUNT_KEY), workload.service_account or Untrusted("default")),
    }


def list_policies(facts: FactSet) -> Iterator[NetworkRule]:
    """Yield every network policy, and every rule of a Cilium policy."""
    for policy in seen(facts.network_policies):
        yield _policy(policy, policy)
    for cilium_policy in seen(facts.cilium_policies, facts.cilium_clusterwide_policies):
        if cilium_policy.valid is False:
            continue
        for rule in cilium_policy.rules:
            yield _policy(cilium_policy, rule)


@once
def index_policies(facts: FactSet) -> SelectorIndex[NetworkRule]:
    """Return an index that finds the policies that may select a workload, by what `labels_of` returns for it."""
    added = (CILIUM_NAMESPACE_NAME, CILIUM_ACCOUNT, ACCOUNT_KEY)
    policies = list_policies(facts)
    return SelectorIndex((policy.namespace, _keep_known(policy.selector, added), policy) for policy in policies)


def _policy(policy: NetworkPolicy | CiliumPolicy, rule: NetworkPolicy | CiliumRule) -> NetworkRule:
    opens = (("Ingress", rule.allows_all_ingress), ("Egress", rule.allows_all_egress))
    return NetworkRule(
        namespace=policy.namespace,
        name=policy.name,
        selector=rule.selector,
        closes=frozenset(rule.types),
        opens=frozenset(direction for direction, is_open in opens if is_open),
        opens_cluster=rule.allows_cluster_ingress,
        blocks=frozenset(rule.blocks if isinstance(rule, CiliumRule) else ()),
        opens_mesh=rule.allows_mesh_ingress is True,
    )


def judge_isolation(
    facts: FactSet, policies: Iterable[NetworkRule], workload: Workload, direction: Direction
) -> Isolation:
    """Return how these policies isolate a workload, or raise NotReadError if something unread could change that."""
    if workload.host_network:  # most network plugins apply no policies to such pods
        return Isolation(beyond=True)
    selecting, maybe_selecting = _match_selectors(policies, labels_of(workload))
    # A Cilium deny rule wins over whatever other policies allow.
    if blocking := tuple(policy for policy in selecting if direction in policy.blocks):
        return Isolation(closed_by=blocking, enforced=platform(facts).enforces_policies)
    check_complete(facts.cilium_policies, facts.cilium_clusterwide_policies, namespace=workload.namespace)
    isolation = Isolation(
        closed_by=tuple(policy for policy in selecting if direction in policy.closes),
        opened_by=tuple(policy for policy in selecting if policy.allows(direction)),
        enforced=platform(facts).enforces_policies,
    )
    # Policies add up, so one that allows all traffic decides, unless a Cilium, Calico or admin policy may deny it.
    if maybe_selecting and not isolation.is_closed:
        _check_deny_rules(maybe_selecting, direction)
    if isolation.opened_by:
        _check_ordered(facts, workload.namespace, direction, is_closed=False)
        return isolation
    could_open = any(policy.allows(direction) for policy in maybe_selecting)
    # In Istio's ambient mesh, allowing the tunnel's port 15008 opens every port of the pod.
    if direction == "Ingress" and isolation.closed_by and _accepts_tunnels(facts, workload):
        if for_mesh := tuple(policy for policy in selecting if policy.opens_mesh):
            _check_deny_rules(maybe_selecting, direction)
            _check_ordered(facts, workload.namespace, direction, is_closed=False)
            return replace(isolation, opened_by=for_mesh, is_open_to_mesh=True)
        could_open = could_open or any(policy.opens_mesh for policy in maybe_selecting)
    could_close = not isolation.closed_by and any(direction in policy.closes for policy in maybe_selecting)
    if could_open or could_close:
        raise NotReadError(UNDECIDED)
    # An unread NetworkPolicy can't undo a deny rule or an allow-all above, but it could change this answer.
    check_complete(facts.network_policies, namespace=workload.namespace)
    _check_other_policies(facts, workload.namespace, direction, is_closed=isolation.is_closed)
    return isolation


def _match_selectors(policies: Iterable[NetworkRule], labels: Labels) -> tuple[list[NetworkRule], list[NetworkRule]]:
    """Return the policies that select a pod, and those that may, since they ask for a Cilium label we don't know."""
    selecting = []
    maybe_selecting = []
    for policy in policies:
        is_selected = policy.selects(labels)
        if is_selected is None:
            maybe_selecting.append(policy)
        elif is_selected:
            selecting.append(policy)
    return selecting, maybe_selecting


def _check_deny_rules(maybe_selecting: Iterable[NetworkRule], direction: Direction) -> None:
    """Raise NotReadError if a Cilium deny rule may block a workload that's otherwise open."""
    if any(direction in policy.blocks for policy in maybe_selecting):
        raise NotReadError(UNDECIDED)


def _check_other_policies(facts: FactSet, namespace: str, direction: Direction, *, is_closed: bool) -> None:
    """Raise NotReadError if a Calico, admin or other unevaluated policy could change a workload's isolation."""
    if has_unread_policies(facts):
        raise NotReadError(_UNREAD)
    tolerated: Collection[Cause] = NEWER_KINDS if is_closed else ()
    if isinstance(facts.custom_resource_definitions.value, Missing):  # then nothing says that they're installed
        tolerated = {*NEWER_KINDS, "not-dumped"}
    if gap := find_gap(*pick(facts, _ORDERED), namespace=namespace, tolerate=tolerated):
        raise NotReadError(gap)
    _check_ordered(facts, namespace, direction, is_closed=is_closed)


def _check_ordered(facts: FactSet, namespace: str, direction: Direction, *, is_closed: bool) -> None:
    changeable = _find_changeable(facts)
    if (namespace, direction, is_closed) in changeable or ("", direction, is_closed) in changeable:
        raise NotReadError(_UP_TO_OTHERS)


@once
def _find_changeable(facts: FactSet) -> set[tuple[str, str, bool]]:
    """Return what Calico and admin policies may change: a namespace, a direction, and whether that's closed."""
    changeable: set[tuple[str, str, bool]] = set()
    for policy in seen(*pick(facts, _ORDERED)):
        changeable.update((policy.namespace, direction, True) for direction in policy.may_open)
        changeable.update((policy.namespace, direction, False) for direction in policy.may_close)
    return changeable


def _accepts_tunnels(facts: FactSet, workload: Workload) -> bool:
    """Return whether the cluster has Istio's ambient mesh and a workload's pods are meshed, so accept its tunnels."""
    if not _has_ambient_mesh(facts):
        return False
    return any(pod.proxy in ("ambient", "istio-proxy") for pod in list_running_pods(facts, workload))


@once
def _has_ambient_mesh(facts: FactSet) -> bool:
    return any(pod.proxy == "ambient" for pod in seen(facts.pods))
