"""Who can reach something, by which way, and what the owner states about it."""

import re
from typing import Literal, get_args

import msgspec

from kubefolio.facts.base import Missing, Namespaced, Untrusted
from kubefolio.facts.editions import AliasedHost, Name, Private, Public

Zone = Literal["internet", "network", "unknown", "inside"]
"""Who can reach something, the most open first: anybody on the internet; the network that the cluster is in, such as a
home's or a company's; nobody can tell; only what runs inside the cluster."""
ZONES: tuple[Zone, ...] = get_args(Zone)

EntranceKind = Literal["", "gateway", "class", "entrypoint", "router", "service", "tunnel", "tailnet", "nodes"]
GATEWAY_KINDS: tuple[EntranceKind, ...] = ("gateway", "class", "entrypoint", "router")
"""The entrances that serve routes."""
Clients = Literal["any", "private", "listed"]
"""Whom an allow list admits: everybody, only private address ranges, or some public ones too."""

_ENTRY = re.compile(
    r"\*|nodes|(gateway|service|workload)(/[^/\s,]+){1,2}|(class|entrypoint|router)/[^/\s,]+|[^/\s,:]+\.[^/\s,:]+"
    r"|[^@]+@(gateway|class|entrypoint|router)/.+|(name|hidden)-[b-z2-9]{7}",
    re.IGNORECASE,
)


def is_entry(text: str) -> bool:
    """Return whether a text has one of the forms of the `exposure` option."""
    return bool(_ENTRY.fullmatch(text))


class Backend(msgspec.Struct, frozen=True, order=True):
    """A Service that something leads to."""

    namespace: Name[Untrusted]
    service: Name[Untrusted]


class Hop(Namespaced, frozen=True):
    """An object on the way to an application."""

    kind: Public[Untrusted]


class Way(msgspec.Struct, frozen=True, omit_defaults=True):
    """A way in. It's stored with the facts, because the public edition lacks the addresses that show it."""

    zone: Public[Zone]
    through: Public[EntranceKind] = ""
    """Empty if there's no entrance, or none that can be seen."""
    entrance: Name[Untrusted] = Untrusted("")
    """Its name, as `namespace/name` if it has a namespace."""
    hosts: AliasedHost[tuple[Untrusted, ...]] = ()
    backends: Public[tuple[Backend, ...]] = ()
    hops: Public[tuple[Hop, ...]] = ()
    """From the outside in."""
    reason: Public[Missing | None] = None
    """Why the zone isn't known, or why the way is closed."""
    is_stated: Public[bool] = False
    """Whether the zone rests on the owner's word."""
    tls: Public[bool | None] = None
    """None if it can't be seen."""
    sign_in: Public[str] = ""
    """The method, such as `OIDC`; empty if none was seen. Redaction removes it unless gaps are published."""
    is_entrance: Public[bool] = False
    """Whether it ends at a gateway's own port, rather than at something behind it."""
    is_rejected: Public[bool] = False
    """Whether a mistake in its route closes it."""
    is_guess: Public[bool] = False
    """Whether one of its hops is only known from the values of a chart that wasn't rendered."""
    unlinked_hosts: AliasedHost[tuple[Untrusted, ...]] = ()
    """The hosts whose name alone is no URL, for the port of their listener or the rule of their tunnel."""
    is_dead_end: Public[bool] = False
    """Whether it's open, but none of its requests reaches a pod."""
    is_inferred: Public[bool] = False
    """Whether a stated zone only follows from what the owner says about something else, or leaves out."""


class StatedExposure(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """Who can reach what, where no object shows it."""

    internet: Private[tuple[str, ...] | None] = None
    """All that tunnels and port forwarding open to the internet: `gateway/NAME`, `*.example.com`, or `[]` for none."""
    network: Private[tuple[str, ...]] = ()
    """What only your private network reaches, in the same forms."""
    unknown: Private[tuple[str, ...]] = ()
    """What you haven't sorted into the other lists yet. Being left out of `internet` doesn't make it private."""
    others: Private[Literal["network", "unknown"]] = "network"
    """With `unknown`, a way in that no entry names is not known, even at a private address."""
    key: Private[str] = ""
    """Identifies the alias key, if entries have aliases. It's no secret, and `kubefolio init` writes it."""

    @property
    def entries(self) -> tuple[str, ...]:
        """Return the entries of all lists."""
        return (*(self.internet or ()), *self.network, *self.unknown)

    @property
    def is_complete(self) -> bool:
        """Return whether it also answers for the ways in that it doesn't name."""
        return self.internet is not None or "*" in self.network

    def __post_init__(self) -> None:
        """Refuse entries that can match nothing."""
        for entry in self.entries:
            if not is_entry(entry):
                forms = "gateway/NAME, class/NAME, service/NAMESPACE/NAME or *.example.com"
                raise ValueError(f"{entry[:80]!r} is neither an entrance nor a host. Write it as {forms}")
