"""The `exposure` option of `mkdocs.yml`, in which the site's owner states who can reach what.

The most specific entry wins: a host at a gateway, an exact host, the longest pattern, an entry point, a Gateway or
Service, and then a class. An entry under `network` can't make Traefik's `web` or `websecure` private if a public entry
covers their port. With `others: unknown`, only a plain host or pattern overrules other evidence.
"""

import json
import re
from collections.abc import Collection, Iterable
from fnmatch import fnmatchcase
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Hop, StatedExposure, Way, Zone
from kubefolio.integrations.shared.addresses import covers

OPTION = "exposure"
EVERYTHING = "*"
NOT_LISTED = Missing("the owner hasn't said yet which ways in are public", "undecidable")
_NARROWNESS = {"class": 0, "entrypoint": 2, "workload": 2}
_MAIN_ENTRY_POINTS = ("entrypoint/web", "entrypoint/websecure", "entrypoint/default")
_ENDS_IN_ALIAS = re.compile(r"\b(?:host|domain)-[a-z0-9]{7,}\.example$")


class Statement(NamedTuple):
    """An entry of the `exposure` option, such as `gateway/public`, and the zone that it's listed under."""

    entry: str
    zone: Zone
    yields_to_evidence: bool = False
    """Whether it leaves a path public if objects show that it is."""

    @property
    def opens(self) -> bool:
        """Return whether the entry is listed under `exposure.internet`."""
        return self.zone == "internet"

    def apply(self, way: Way) -> Way:
        """Return a network path with the zone that this entry of the `exposure` option states.

        The entry `*` only settles unknown paths or, under `internet`, opens paths that have an entrance.
        """
        opens_entrance = self.opens and way.through
        if self.entry == EVERYTHING and way.zone != "unknown" and not opens_entrance:
            return way
        if self.opens and way.zone == "internet":
            return way
        if self.yields_to_evidence and way.zone == "internet" and not way.is_stated:
            return way
        return replace(way, zone=self.zone, reason=None, is_stated=True)


class Statements:
    """Applies the `exposure` option to network paths, and remembers which of its entries matched."""

    def __init__(self, stated: StatedExposure | None) -> None:
        stated = stated or StatedExposure()
        self.lists_internet = stated.internet is not None
        self.is_complete = stated.is_complete
        self.doubts_others = stated.others == "unknown"
        """Whether the entries are the ticks of a list, and so say nothing about a way in that came later."""
        self._internet = stated.internet
        self.has_nameless_public_host = any(map(_ENDS_IN_ALIAS.search, stated.internet or ()))
        """Whether `exposure.internet` has the alias of a host that no object names, which any wildcard may cover."""
        self._unknown = stated.unknown
        self._by_name: dict[str, Statement] = {}
        for entry in stated.network:
            is_tick = "@" in entry or (self.doubts_others and not _is_host(entry))
            self._by_name[entry.lower()] = Statement(entry, "network", yields_to_evidence=is_tick)
        self._by_name |= {entry.lower(): Statement(entry, "internet") for entry in stated.internet or ()}
        hosts = (statement for statement in self._by_name.values() if _is_host(statement.entry))
        self._patterns = [statement for statement in hosts if set("*?[") & set(statement.entry)]
        self._names_routes = any("@" in entry for entry in self._by_name)
        self._matched: set[str] = set()

    @property
    def unmatched(self) -> list[str]:
        """Return the entries of the `exposure` option that have matched nothing, apart from unticked rows."""
        wanted = (statement for statement in self._by_name.values() if not statement.yields_to_evidence)
        return [statement.entry for statement in wanted if statement.entry not in self._matched]

    @property
    def settles_tunnels(self) -> bool:
        """Return whether `exposure.internet` can be taken as all that's public: it's `[]`, or an entry has matched."""
        if self._internet is None:
            return False
        return not self._internet or not self._matched.isdisjoint(self._internet)

    def find(self, names: Collection[str], host: str = "", shared: Collection[str] = ()) -> Statement | None:
        """Return the most specific `exposure` entry that matches: a host, a host pattern, a gateway, or `*`.

        `shared` names gateways that serve only some of the route's ports. They can make it public, but not private.
        """
        found = [statement for statement in self._patterns if matches_host(statement.entry, host)]
        found += filter(None, map(self._by_name.get, (host.lower(), *names, EVERYTHING)))
        found += (statement for statement in map(self._by_name.get, shared) if statement and statement.opens)
        self._matched.update(statement.entry for statement in found)
        return max(found, key=lambda statement: _rank(statement, found), default=None)

    def opens(self, name: str) -> bool:
        """Return whether a name, such as `gateway/public`, is listed under `exposure.internet`."""
        statement = self._by_name.get(name)
        return statement is not None and statement.opens

    def is_unsorted(self, names: Collection[str]) -> bool:
        """Return whether `exposure.unknown` lists one of these gateways, Services or hosts."""
        return any(matches_host(entry, name) for entry in self._unknown for name in names)

    def list_public_hosts(self, wildcard: str) -> list[str]:
        """Return the hosts and patterns in `exposure.internet` that a wildcard covers; all for an empty wildcard."""
        return [entry for entry in self._internet or () if _is_host(entry) and covers(wildcard, entry)]

    def apply(self, way: Way, names: Collection[str], host: str = "") -> Way:
        """Return a network path with the zone of the most specific `exposure` entry for these names or this host."""
        statement = self.find(names, host)
        return statement.apply(way) if statement else way

    def apply_to_route(self, way: Way, entrance: tuple[str, str], route: Hop, host: str) -> Way:
        """Return a route's path with the zone of the entry for its host at one gateway, given by kind and name."""
        if not self._names_routes:
            return way
        statement = self.find([name_route(name, route, host).lower() for name in list_names(*entrance)])
        if statement is None or statement.entry == EVERYTHING:
            return way
        return replace(statement.apply(way), is_inferred=False)

    def doubt_unlisted(self, way: Way) -> Way:
        """Return a private path as unknown if only an entry may call it private. A tailnet needs none."""
        if self.doubts_others and way.zone == "network" and way.through != "tailnet":
            return replace(way, zone="unknown", reason=NOT_LISTED)
        return way


def _is_host(entry: str) -> bool:
    return "." in entry and "/" not in entry


def matches_host(pattern: str, host: str) -> bool:
    """Return whether a host matches an `exposure` entry such as `*.example.com`, ignoring case."""
    return fnmatchcase(host.lower(), pattern.lower())


def _rank(statement: Statement, rivals: Iterable[Statement]) -> tuple[int, ...]:
    """Return a key that's higher for a more specific `exposure` entry. On a tie, one under `internet` wins."""
    entry = statement.entry.lower()
    if _is_host(entry):
        return 2, "*" not in entry, len(entry)
    kind, _, name = entry.partition("/")
    is_spelled_out = any(fnmatchcase(rival.entry.lower(), f"{kind}/*/{name}") for rival in rivals)
    if entry == EVERYTHING or is_spelled_out:
        return (0,)
    is_whole_controller = entry in _MAIN_ENTRY_POINTS and not statement.opens
    return 1, 0 if is_whole_controller else _NARROWNESS.get(kind, 1), statement.opens


def list_names(kind: str, name: str) -> list[str]:
    """Return both spellings of an `exposure` entry: `gateway/infra/public` and `gateway/public`."""
    short = name.rpartition("/")[2]
    return [f"{kind}/{name}".lower(), f"{kind}/{short or 'default'}".lower()]


def name_entry(way: Way) -> str:
    """Return the `exposure` entry for a network path's gateway, such as `class/nginx`; empty if it has none."""
    if way.through in ("", "nodes"):
        return way.through
    if way.through in ("tunnel", "tailnet"):
        return f"service/{way.entrance}"
    return f"{way.through}/{way.entrance or 'default'}"


def name_route(entrance: str, route: Hop, host: str) -> str:
    """Return the entry for a host at one gateway, as in `a.example.com@class/nginx`; without a host, for its route."""
    subject = f"{route.namespace}/{route.name}" if host in ("", "*") else host
    return f"{subject.replace('@', '')}@{entrance}"


def format_stated(stated: StatedExposure) -> str:
    """Return the `exposure` option as one line for `mkdocs.yml`."""
    return format_option(stated.internet, stated.network, stated.unknown, stated.others, stated.key)


def format_option(
    internet: Iterable[str] | None = None,
    network: Collection[str] = (),
    unknown: Collection[str] = (),
    others: str = "network",
    key: str = "",
) -> str:
    """Return the `exposure` option with these entries, as one line for `mkdocs.yml`."""
    lists = []
    if internet is not None:
        lists.append(f"internet: {json.dumps(list(internet))}")
    if network:
        lists.append(f"network: {json.dumps(list(network))}")
    if unknown:
        lists.append(f"unknown: {json.dumps(list(unknown))}")
    if others != "network":
        lists.append(f"others: {others}")
    if key:
        lists.append(f"key: {key}")
    return f"{OPTION}: {{{', '.join(lists)}}}"
