"""What objects were recognised as by their names and images, kept for the public edition, whose aliases say nothing."""

from typing import Literal

import msgspec

from kubefolio.facts.editions import Public
from kubefolio.facts.grouping.members import MemberKey

Role = Literal[
    "manual",
    "maybe-manual",
    "manual-object",
    "operator",
    "gitops-controller",
    "network",
    "policy-agent",
    "maybe-policy-agent",
    "agent-with-own-policies",
    "mesh-controller",
    "mesh-node-proxy",
    "mesh-proxy",
    "database-operator",
    "monitoring",
    "dns",
    "tunnel",
    "tunnel-or-proxy",
    "majority",
    "maybe-majority",
    "platform-namespace",
    "system-namespace",
    "default-namespace",
]


class RoleHolders(msgspec.Struct, frozen=True):
    """The objects that have a role. No role names a piece of software."""

    role: Public[Role]
    objects: Public[tuple[MemberKey, ...]]
