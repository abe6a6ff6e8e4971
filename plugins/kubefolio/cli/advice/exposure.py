"""What commands tell the owner about who can reach their applications, and how the `exposure` option settles doubts.

A way (`Way`) is one network path to an application. Its zone says who can use it: the internet, the private network,
only the inside of the cluster, or "unknown". Its entrance is the Gateway, Ingress class or Service where it enters the
cluster. An entry is an item in one of the option's lists, such as `class/nginx` or `*.example.com`.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator

from kubefolio.cli.own_options import explain_aliases, place_line
from kubefolio.cli.terminal.finding import ResultLine
from kubefolio.cli.terminal.output import count, shorten
from kubefolio.collect.stated.concealed_exposure import conceal_exposure
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.exposure import Way
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application, applications, list_apart
from kubefolio.model.exposure import can_rule_out_internet, find_exposure_gap
from kubefolio.model.reach.statements import format_option, format_stated, name_entry
from kubefolio.model.reach.suggestions import is_local_host, suggest_exposure
from kubefolio.model.reach.upstreams import ABOUT_PROXIES, BEHIND_PRIVATE_PROXY, BEHIND_PROXY
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import has_only_git, locate, survey_of
from kubefolio.privacy.aliases import read_table
from kubefolio.rendering.pages.exposure import place_applications
from kubefolio.sources.kubernetes.tunnels import list_connectors
from kubefolio.support.errors import SettingsError

MAX_NAMED = 8
"""How many hosts, routes or entries a message lists."""
_HOW_TO_NAME_SERVICE = "If a tunnel leads straight to a Service, write service/NAMESPACE/NAME"


def examine_exposure(
    facts: FactSet,
    area: str,
    *,
    settings: Settings | None = None,
    can_ask_tunnels: bool = False,
    can_tick: bool = False,
) -> Iterator[ResultLine]:
    """Yield `doctor`'s findings on one cluster: rejected routes, wrong entries in `exposure`, and unknown exposure.

    `area` is the findings' label. `can_ask_tunnels` says that there's an API server, through which cloudflared could
    be asked for its rules. `can_tick` says that `init` can show a list to tick, which it can't for several clusters.
    """
    if facts.edition == "public" or facts.example:  # redacted facts lack the real names, and the demo's are invented
        return
    yield from list_rejections(facts, area)

    table = read_table(settings.aliases) if settings else {}
    if lines := explain_aliases(settings.exposure if settings else None, table):
        yield ResultLine("ok", "\n".join(("the option has aliases:", *lines)), area)

    unmatched_entries = survey_of(facts).statements.unmatched
    if unmatched_entries and _has_read_every_way(facts):  # otherwise they may name something that wasn't read
        text = f"no route or entrance matches {shorten(unmatched_entries, MAX_NAMED)}.\n{_HOW_TO_NAME_SERVICE}"
        yield ResultLine("warning", text, area)

    if _find_unsettled(facts):  # the option would settle who reaches these applications
        try:
            advice = _advise_option(facts, settings or Settings(), can_ask_tunnels=can_ask_tunnels, can_tick=can_tick)
        except SettingsError as error:  # the line needs the site's alias key
            advice = f"{_count_unknown_applications(facts)}\n{error}"
        yield ResultLine("warning", advice, area)
    elif reason := _find_reason_for_unknown(facts):  # no option would help, so there's only the reason to give
        yield ResultLine("skipped", f"not known for every application: {reason.missing}", area)
    elif _lacks_empty_list(facts):
        where_and_line = place_line(format_option(internet=()))
        text = f"no object shows a way in from the internet. If there's none, put this line {where_and_line}"
        yield ResultLine("skipped", text, area)


def list_rejections(facts: FactSet, area: str = "") -> Iterator[ResultLine]:
    """Yield the routes that their controllers don't serve, in one warning for each reason. `area` is its label."""
    if facts.edition == "public":  # redacted facts lack the real names
        return
    routes_by_reason = defaultdict[str, set[str]](set)
    for rejection in survey_of(facts).rejections:
        route = rejection.route
        description = f"{route.kind} {route.namespace}/{route.name}"
        if rejection.subject:  # what in the route the reason is about
            description += f" ({rejection.subject})"
        routes_by_reason[rejection.reason.missing].add(description)
    for reason, routes in routes_by_reason.items():
        yield ResultLine("warning", f"Not served: {shorten(sorted(routes), MAX_NAMED)}\nReason: {reason}.", area)


def has_question(facts: FactSet) -> bool:
    """Return whether some application's exposure isn't known until the owner says what the internet reaches."""
    if facts.edition == "public" or facts.example:  # redacted facts lack the real names, and the demo's are invented
        return False
    return bool(_find_unsettled(facts))


def _lacks_empty_list(facts: FactSet) -> bool:
    """Return whether only the owner's word is missing for the site to say that the internet reaches nothing."""
    every = _list_applications(facts)
    is_closed = all(application.zone in ("network", "inside") for application in every)
    return bool(every) and is_closed and not can_rule_out_internet(facts, (each.exposure for each in every))


def _has_read_every_way(facts: FactSet) -> bool:
    """Return whether all routes and entrances were read, so that an `exposure` entry that matches none is a mistake."""
    if has_only_git(facts):  # without a cluster, they all come from the applications that Git declares
        return not isinstance(facts.declared_applications.value, Missing)
    why_incomplete = find_exposure_gap(facts, namespace="")
    return why_incomplete is None


def _list_applications(facts: FactSet) -> tuple[Application, ...]:
    """Return everything that has an exposure, or nothing if the applications couldn't be read.

    Besides the applications, that's the folders that run nothing and are listed apart, such as one with only routes.
    """
    listed = attempt(lambda: applications(facts) + list_apart(facts))
    return () if isinstance(listed, Missing) else listed


# --- applications whose exposure isn't known


def _find_unsettled(facts: FactSet) -> dict[Application, NotKnown]:
    """Return each application whose exposure isn't known until the `exposure` option states it, with its verdict."""
    unsettled = {}
    for application in _list_applications(facts):
        verdict = application.exposure
        if isinstance(verdict, NotKnown) and verdict.setting:  # that's the line of mkdocs.yml that would settle it
            unsettled[application] = verdict
    return unsettled


def _find_reason_for_unknown(facts: FactSet) -> Missing | None:
    """Return why it isn't known who reaches the first such application; None if it's known for all.

    An application without any route or open port doesn't count.
    """
    for application in _list_applications(facts):
        if application.ways and isinstance(application.exposure, NotKnown):
            return application.exposure.reason
    return None


def _advise_option(facts: FactSet, settings: Settings, *, can_ask_tunnels: bool, can_tick: bool) -> str:
    """Return a message on the applications whose exposure isn't known, which ends with an `exposure` line to complete.

    That line lists the entries in question under `unknown`, so pasting it unchanged calls nothing public or private.
    `can_ask_tunnels` allows the advice to read cloudflared's rules, and `can_tick` the advice to answer in `init`.
    """
    unknown_ways = _list_unknown_ways(facts)
    suggested = conceal_exposure(suggest_exposure(locate(facts), unknown_ways), (facts,), settings)
    where_and_line = place_line(format_stated(suggested.option))
    lines = [_count_unknown_applications(facts)]
    lines += _name_services_behind_proxies(unknown_ways)

    has_unread_tunnel_rules = survey_of(facts).tunnels.hidden
    if has_unread_tunnel_rules and any(way.reason not in ABOUT_PROXIES for way in unknown_ways):
        if can_ask_tunnels:
            lines += _advise_asking_cloudflared(facts)
        lines.append(_HOW_TO_NAME_SERVICE)
    else:
        # The owner may forward a port to an entrance with a public-looking host, and overlook its local hosts.
        likely_forwarded = {name_entry(way) for way in unknown_ways if not all(map(is_local_host, way.hosts))}
        lines += _warn_of_local_hosts(unknown_ways, likely_forwarded)

    if facts.exposure is not None and facts.exposure.internet is None:  # entries under `network` alone confirm no list
        lines.append("If the internet reaches nothing, add this to 'exposure': internet: []")
    lines += explain_aliases(suggested.option, suggested.name_by_alias)
    instruction = f"each entry from 'unknown' to 'internet' or 'network', and put this line {where_and_line}"
    if can_tick:
        lines.append("To tick what the internet reaches in a list, type: kubefolio init")
        lines.append(f"Or move {instruction}")
    else:
        lines.append(f"Move {instruction}")
    return "\n".join(lines)


def _list_unknown_ways(facts: FactSet) -> list[Way]:
    """Return the network paths of unknown zone that lead to applications whose exposure the option would settle."""
    unknown_ways = []
    for application in _find_unsettled(facts):
        for way in application.ways:
            can_be_named = way.through or way.backends  # an entry of the option needs an entrance or a Service
            if way.zone == "unknown" and can_be_named:
                unknown_ways.append(way)
    return unknown_ways


def _count_unknown_applications(facts: FactSet) -> str:
    """Return a sentence with the number of applications whose exposure isn't known, and the most common reason.

    There must be at least one that the `exposure` option would settle.
    """
    reasons = Counter(verdict.reason.missing for verdict in _find_unsettled(facts).values())
    most_common_reason, _ = reasons.most_common(1)[0]
    all_applications = _list_applications(facts)
    total = sum(application.zone == "unknown" for application in all_applications)
    if has_only_git(facts):
        # The site's map may then show those without a route as "No route found". Give the number that the map shows.
        zones_on_map = place_applications(all_applications, has_cluster=False)
        if "unknown" in zones_on_map:
            total = len(zones_on_map["unknown"].members)
    return f"not known for {count(total, 'application')}: {most_common_reason}."


def _name_services_behind_proxies(ways: list[Way]) -> Iterator[str]:
    """Yield a line with the Services that a proxy seems to lead to, if there are any."""
    backends = (way.backends[0] for way in ways if way.reason in (BEHIND_PROXY, BEHIND_PRIVATE_PROXY))
    if names := sorted({f"{backend.namespace}/{backend.service}" for backend in backends}):
        yield f"Whoever reaches a proxy may also reach these Services: {shorten(names, MAX_NAMED)}."


def _advise_asking_cloudflared(facts: FactSet) -> Iterator[str]:
    """Yield the option that reads a tunnel's rules from cloudflared, which saves listing the public hosts by hand.

    Yield nothing if no cloudflared can be asked, or the option names all of them already.
    """
    # cloudflared serves its rules on its metrics port.
    reachable = [connector for connector in list_connectors(facts) if connector.settings.metrics_port]
    is_configured = all(connector.settings.is_relied_on for connector in reachable)
    if not is_configured:
        urls = json.dumps([connector.urls[0] for connector in reachable])
        yield f"To read the rules from cloudflared, set sources.kubernetes.tunnels to {urls}"
        yield "Or state them yourself:"


def _warn_of_local_hosts(ways: list[Way], entrances: Collection[str]) -> Iterator[str]:
    """Yield a line with the local hosts, such as `nas.lan`, of those network paths that use one of some entrances.

    The entrances are `exposure` entries. If a port is forwarded to one, anyone can ask it for such a host by name.
    """
    local_hosts: set[str] = set()
    for way in ways:
        if name_entry(way) in entrances:
            local_hosts.update(filter(is_local_host, way.hosts))
    if local_hosts:
        yield f"A forwarded port would also open {shorten(sorted(local_hosts), MAX_NAMED)}."
