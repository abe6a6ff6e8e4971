"""What decides where a pod can run, and what would become of it without its node."""

from functools import lru_cache
from typing import Literal

import msgspec

from kubefolio.facts.base import NOT_RECORDED, NotReadError, Untrusted
from kubefolio.facts.editions import AliasedNode, Name, Public
from kubefolio.facts.selector import Requirement, Selector

Labels = tuple[tuple[Untrusted, Untrusted], ...]
Quantities = tuple[tuple[Untrusted, int], ...]
NodeTerms = tuple[tuple[Requirement, ...], ...]
"""A node must meet every requirement of one term. Without terms, any node does."""

NODE_NAME = Untrusted("(name)")
"""Stands for `metadata.name` among a node's labels. No label can have this key."""
HOST_PORT = "port:"
"""Prefix of a host port, counted as a resource of which each node has one."""


def recorded[T](value: T | None) -> T:
    """Return rules or fates; raise NotReadError if the snapshot is older than they are."""
    if value is None:
        raise NotReadError(NOT_RECORDED)
    return value


class NodeTaint(msgspec.Struct, frozen=True):
    """A taint with its value."""

    key: Name[Untrusted]
    value: Name[Untrusted]
    effect: Public[Untrusted]


class Toleration(msgspec.Struct, frozen=True):
    """An entry of a pod's `tolerations`."""

    key: Name[Untrusted]
    value: Name[Untrusted | None]
    """None for any value."""
    effect: Public[Untrusted]

    def tolerates(self, taint: NodeTaint) -> bool:
        """Return whether it matches a taint. An empty key or effect matches all."""
        return self.key in ("", taint.key) and self.effect in ("", taint.effect) and self.value in (None, taint.value)


class PodTerm(msgspec.Struct, frozen=True, cache_hash=True):
    """A required term of pod affinity or anti-affinity."""

    selector: Public[Selector]
    topology_key: Name[Untrusted]
    namespaces: Name[tuple[Untrusted, ...]]
    """Empty for all."""
    is_exact: Public[bool] = True
    """False if it chooses namespaces by their labels, which aren't read."""


class Spread(msgspec.Struct, frozen=True, omit_defaults=True):
    """A topology spread constraint with `DoNotSchedule`."""

    term: Public[PodTerm]
    max_skew: Public[int]
    min_domains: Public[int] = 1
    honours_affinity: Public[bool] = True
    honours_taints: Public[bool] = False


class PodRules(msgspec.Struct, frozen=True, omit_defaults=True):
    """What the scheduler considers about a pod, apart from CPU, memory and claims."""

    labels: Name[Labels] = ()
    node_selector: Name[Labels] = ()
    node_terms: Public[NodeTerms] = ()
    tolerations: Public[tuple[Toleration, ...]] = ()
    """Without those that every pod gets."""
    affinity: Public[tuple[PodTerm, ...]] = ()
    anti_affinity: Public[tuple[PodTerm, ...]] = ()
    other_requests: Name[Quantities] = ()
    """Ephemeral storage, huge pages, devices and host ports."""
    priority: Public[int] = 0
    preempts: Public[bool] = True
    is_evicted: Public[bool] = True
    """Whether it's evicted from an unreachable node within an hour."""
    has_host_data: Public[bool] = False
    """Whether it mounts a host path that isn't part of every node's system."""
    has_other_rules: Public[bool] = False
    """Whether it has constraints that aren't recorded here."""
    spreads: Public[tuple[Spread, ...]] = ()

    def __post_init__(self) -> None:
        """Let the replicas in a snapshot share their labels."""
        msgspec.structs.force_setattr(self, "labels", _share(self.labels))


@lru_cache(maxsize=16)
def _share(labels: Labels) -> Labels:
    return labels


class NodeRules(msgspec.Struct, frozen=True, omit_defaults=True):
    """What the scheduler considers about a node."""

    labels: Name[Labels] = ()
    taints: Public[tuple[NodeTaint, ...]] = ()
    """Without `PreferNoSchedule`."""
    allocatable: Name[Quantities] = ()
    """CPU is in millicores."""


class VolumeRules(msgspec.Struct, frozen=True, omit_defaults=True):
    """Where a volume can be mounted."""

    node_terms: Public[NodeTerms] = ()
    is_nfs: Public[bool] = False


DownReason = Literal[
    "already-down",
    "data",
    "pinned",
    "anti-affinity",
    "spread",
    "room",
    "control-plane",
    "stateful",
    "attached",
    "not-evicted",
    "no-controller",
    "majority",
]
Doubt = Literal[
    "autoscaler",
    "release",
    "order",
    "preemption",
    "eviction",
    "consensus",
    "constraint",
    "operator",
    "storage",
    "host-path",
    "quorum",
    "disruption",
]
Reason = Literal["moves", DownReason, Doubt]


class Shortage(msgspec.Struct, frozen=True):
    """What a pod requests, and the most that a suitable node has free; in millicores or bytes."""

    resource: Public[Literal["cpu", "memory"]]
    needed: Public[int]
    free: Public[int]


class Fate(msgspec.Struct, frozen=True, omit_defaults=True):
    """Whether a lost pod is replaced, or why not."""

    reason: Public[Reason]
    shortage: Public[Shortage | None] = None


class Fates(msgspec.Struct, frozen=True, omit_defaults=True):
    """What becomes of a pod if its node fails, and if its zone does."""

    node: Public[Fate]
    zone: Public[Fate | None] = None
    evicted_with_nodes: AliasedNode[tuple[Untrusted, ...]] = ()
    """Other nodes whose pods may preempt it if they fail."""
    evicted_with_zones: Name[tuple[Untrusted, ...]] = ()
