"""What `doctor` says about who can reach what, with the line of configuration that would settle it."""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator

from kubefolio.cli.own_options import place_line
from kubefolio.cli.terminal.finding import Finding
from kubefolio.cli.terminal.output import count, shorten
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.exposure import Way
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application, applications, list_apart
from kubefolio.model.exposure import find_exposure_gap
from kubefolio.model.reach.statements import name_entry
from kubefolio.model.reach.suggestions import (
    is_local_host,
    list_tailnet_entrances,
    rate_entrance,
    suggest_option,
)
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import has_only_git, locate, survey_of
from kubefolio.rendering.pages.exposure import place_applications
from kubefolio.sources.kubernetes.tunnels import list_connectors

MAX_NAMED = 8
_STRAIGHT = "If a tunnel leads straight to a Service, write service/NAMESPACE/NAME"


def examine_exposure(
    facts: FactSet, area: str, *, can_ask_tunnels: bool = False, can_tick: bool = False
) -> Iterator[Finding]:
    """Yield rejected routes, entries that match nothing, and the line that would settle what isn't known.

    `can_tick` says that `init` has a list for this site, which it lacks for one with several clusters.
    """
    if facts.edition == "public" or facts.example:
        return
    yield from list_rejections(facts, area)
    if (unmatched := survey_of(facts).statements.unmatched) and _has_read_every_way(facts):
        yield Finding("warning", f"no route or entrance matches {shorten(unmatched, MAX_NAMED)}.\n{_STRAIGHT}", area)
    if _list_unsettled(facts):
        unknown = _list_unknown_ways(facts)
        place = place_line(suggest_option(locate(facts), unknown))
        lines = [_summarise(facts)]
        if survey_of(facts).tunnels.hidden:
            lines += _advise_asking(facts) if can_ask_tunnels else ()
            lines.append(_STRAIGHT)
        else:
            public = {name_entry(way) for way in unknown if not all(map(is_local_host, way.hosts))}
            lines += _warn_of_local_hosts(unknown, public)
        move = "Move"
        if can_tick:
            lines.append("To tick what the internet reaches in a list, type: kubefolio init")
            move = "Or move"
        lines.append(f"{move} each entry from 'unknown' to 'internet' or 'network', and put this line {place}")
        yield Finding("warning", "\n".join(lines), area)
    elif reason := _find_blind_spot(facts):
        yield Finding("skipped", f"not known for every application: {reason.missing}", area)
    elif forwardable := _list_forwardable(facts):
        advice = _advise_forwarding(facts, forwardable)
        if can_tick:
            advice += ", or tick it in a list: kubefolio init"
        yield Finding("ok", f"no object shows a way in from the internet.\n{advice}", area)


def _has_read_every_way(facts: FactSet) -> bool:
    """Return whether an entry that matches nothing is a mistake, rather than about something that wasn't read."""
    if has_only_git(facts):
        return not isinstance(facts.declared_applications.value, Missing)
    return find_exposure_gap(facts, "") is None


def _advise_forwarding(facts: FactSet, ways: list[Way]) -> str:
    """Return how to state a forwarded port."""
    entrances = _list_likeliest_entrances(facts, ways)
    example = f", such as {' or '.join(entrances)}," if entrances else ""
    advice = f"If your router forwards a port, name its entrance{example} in exposure.internet"
    return "\n".join([*_warn_of_local_hosts(ways, entrances), advice])


def _warn_of_local_hosts(ways: list[Way], entrances: Collection[str]) -> Iterator[str]:
    """Yield a line with the local hosts behind some entrances: anyone can send their names to a forwarded port."""
    hosts = {host for way in ways if name_entry(way) in entrances for host in way.hosts}
    if local := sorted(filter(is_local_host, hosts)):
        yield f"A forwarded port would also open {shorten(local, MAX_NAMED)}."


def _find_blind_spot(facts: FactSet) -> Missing | None:
    """Return why it isn't known who reaches an application that has a way in."""
    for application in _list_applications(facts):
        if application.ways and isinstance(application.exposure, NotKnown):
            return application.exposure.reason
    return None


def _advise_asking(facts: FactSet) -> Iterator[str]:
    """Yield how to read the rules of cloudflared, which saves listing the public hosts by hand."""
    connectors = [connector for connector in list_connectors(facts) if connector.settings.metrics_port]
    if not all(connector.settings.is_relied_on for connector in connectors):
        urls = json.dumps([connector.urls[0] for connector in connectors])
        yield f"To read the rules from cloudflared, set sources.kubernetes.tunnels to {urls}"
        yield "Or state them yourself:"


def list_rejections(facts: FactSet, area: str = "") -> Iterator[Finding]:
    """Yield the routes that their controllers don't serve, by reason."""
    if facts.edition == "public":
        return
    by_reason = defaultdict[str, set[str]](set)
    for rejection in survey_of(facts).rejections:
        route = rejection.route
        subject = f" ({rejection.subject})" if rejection.subject else ""
        by_reason[rejection.reason.missing].add(f"{route.kind} {route.namespace}/{route.name}{subject}")
    for reason, routes in by_reason.items():
        yield Finding("warning", f"Not served: {shorten(sorted(routes), MAX_NAMED)}\nReason: {reason}.", area)


def has_question(facts: FactSet) -> bool:
    """Return whether the owner's answer would settle anything."""
    return facts.edition != "public" and not facts.example and bool(_list_unsettled(facts) or _list_forwardable(facts))


def describe_unconfirmed(facts: FactSet) -> list[str]:
    """Return a sentence if routes only count as private by their addresses, and nothing is known to be public."""
    if facts.edition == "public" or not _list_forwardable(facts):
        return []
    return ["The private network is judged by its addresses. A port that your router forwards doesn't show in them."]


def _list_applications(facts: FactSet) -> tuple[Application, ...]:
    known = attempt(lambda: applications(facts) + list_apart(facts))
    return () if isinstance(known, Missing) else known


def _list_forwardable(facts: FactSet) -> list[Way]:
    """Return the private routes of a cluster where neither an object nor the owner speaks of the internet."""
    ways = [way for application in _list_applications(facts) for way in application.ways]
    if facts.exposure or any(way.zone == "internet" for way in ways):
        return []
    private = [way for way in ways if way.zone == "network" and way.entrance not in list_tailnet_entrances(facts)]
    return [way for way in private if way.hosts and way.through not in ("service", "tailnet")]


def _list_unsettled(facts: FactSet) -> dict[Application, NotKnown]:
    """Return the applications whose exposure the option would settle."""
    unsettled = {}
    for application in _list_applications(facts):
        if isinstance(application.exposure, NotKnown) and application.exposure.setting:
            unsettled[application] = application.exposure
    return unsettled


def _summarise(facts: FactSet) -> str:
    reasons = Counter(verdict.reason.missing for verdict in _list_unsettled(facts).values())
    reason, _ = reasons.most_common(1)[0]
    listed = _list_applications(facts)
    total = sum(application.zone == "unknown" for application in listed)
    if has_only_git(facts) and (on_map := place_applications(listed, has_cluster=False).get("unknown")):
        total = len(on_map.members)  # that map may set those without a route apart
    return f"not known for {count(total, 'application')}: {reason}."


def _list_unknown_ways(facts: FactSet) -> list[Way]:
    ways = []
    for application in _list_unsettled(facts):
        ways += [way for way in application.ways if way.zone == "unknown" and (way.through or way.backends)]
    return ways


def _list_likeliest_entrances(facts: FactSet, ways: list[Way]) -> list[str]:
    """Return the entrances of these ways that a router most likely forwards to; none that seems private."""
    ratings = {name_entry(way): rate_entrance(facts, way.entrance) for way in ways}
    return sorted(entry for entry, rating in ratings.items() if rating == max(0, *ratings.values()))
