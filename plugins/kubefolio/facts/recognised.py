"""What objects were recognised as by their names and images, kept for the public edition, whose aliases say nothing."""

from typing import Literal

import msgspec

from kubefolio.facts.editions import AliasedImage, Name, Public
from kubefolio.facts.grouping.members import MemberKey
from kubefolio.facts.software import Group

Role = Literal[
    "manual",
    "maybe-manual",
    "manual-object",
    "missing-object",
    "waiting-balancer",
    "operator",
    "gitops-controller",
    "source-fetcher",
    "manifest-applier",
    "chart-installer",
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


class Identity(msgspec.Struct, frozen=True, omit_defaults=True):
    """What a published application runs, if some of its names have aliases, from which that can't be told."""

    namespace: Name[str]
    name: Name[str]
    environments: Name[tuple[str, ...]] = ()
    software: Name[str | None] = None
    """Its ID; empty if none was recognised, and None if the owner keeps it private."""
    unlisted_group: Public[Group | None] = None
    """Set if the software is only known by a chart's or an image's name."""
    image: AliasedImage[str] = ""
    """The image whose tag is the version."""
    version: Name[str] = ""
    """The version, if no image has it."""
