"""Check who can open a private site, which has no login of its own."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import Any

from msgspec.structs import replace

from kubefolio.cli.deploy.argocd import SiteApplication, read_application
from kubefolio.cli.deploy.edition import find_edition, read_default_edition, read_effective_values
from kubefolio.cli.deploy.planned import add_planned
from kubefolio.cli.deploy.values import has_route
from kubefolio.cli.deploy.writers.layout import find_values
from kubefolio.cli.deploy.writers.values import read_section
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.facts.base import Untrusted
from kubefolio.facts.exposure import Backend, Hop, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.network import Route, Service
from kubefolio.facts.routing import TunnelRule
from kubefolio.integrations.shared.addresses import overlap
from kubefolio.integrations.shared.entrances import Attachment
from kubefolio.model.exposure import find_exposure_gap
from kubefolio.model.platform import platform
from kubefolio.model.reach.wiring import Wiring, place_of
from kubefolio.model.zones import locate

_REMEDY = "Remove that, use a private gateway, or require a sign-in there."
_TO_SETTLE = "Say what's public with the 'exposure' option in mkdocs.yml."
_TO_FOLLOW = "It may lead there even so, now or later. Remove it, or check again once that has changed."


def check_access(facts: FactSet) -> Iterator[ResultLine]:
    """Yield who reaches the release, now or once its values are synced; nothing if it serves the public site."""
    values = read_effective_values()
    if values.get("mode", "live") == "live" and not values.get("edition") and read_default_edition() == "private":
        text = (
            "names no edition, and mkdocs.yml says private, so the pod builds nothing. Set edition: public or private"
        )
        yield ResultLine("error", text, file=find_values())
    if find_edition(values) == "public":
        return
    site = read_application()
    yield _check_internet(site, values, facts)
    policy = read_section(values, "networkPolicy")
    if has_route(values) and not policy.get("from"):
        text = "a route to the private site needs the namespace of your gateway's pods. Set networkPolicy.from"
        yield ResultLine("error", text, file=find_values())
    if platform(facts).enforces_policies is False:
        yield ResultLine("warning", "every pod can open the private site: nothing enforces network policies", "Access")
    elif not policy.get("enabled", True):
        yield ResultLine(
            "warning", "every pod can open the private site. Set networkPolicy.enabled", file=find_values()
        )
    for other in seen(facts.network_policies):
        is_beside = other.namespace == site.namespace and other.name != site.name
        if is_beside and other.ingress_rules != 0 and other.selector.selects(_label_pods(site)):
            text = f"NetworkPolicy {other.namespace}/{other.name} also admits traffic to the private site. Check it"
            yield ResultLine("warning", text, "Access")


def _check_internet(site: SiteApplication, values: dict[str, Any], facts: FactSet) -> ResultLine:
    now = _start_stopped(facts)
    planned = add_planned(now, site, values)
    ways = [*_list_ways(site, now), *_list_ways(site, planned)]
    unguarded = [way for way in ways if not way.sign_in]
    for way in unguarded:
        if way.zone == "internet":
            text = f"the private site is open to the internet through {_name_way(way)}, without a known sign-in"
            return ResultLine("error", f"{text}.\n{_REMEDY}", "Access")
    doubtful = [way for way in unguarded if way.zone == "unknown"]
    for way in doubtful:
        if way.through:
            text = f"the internet may reach the private site through {_name_way(way)}, without a known sign-in"
            return ResultLine("error", f"{text}.\n{_TO_SETTLE}", "Access")
    text = "can't tell whether the internet reaches the private site"
    for obstacle in chain(_list_obstacles(site, now), _list_obstacles(site, planned)):
        return ResultLine("error", f"{text} through {obstacle}.\n{_TO_FOLLOW}", "Access")
    if gap := find_exposure_gap(facts, site.namespace):
        return ResultLine("error" if has_route(values) else "warning", f"{text}: {gap.missing}", "Access")
    if doubtful:
        return ResultLine("warning", f"{text}.\n{_TO_SETTLE}", "Access")
    if methods := sorted({way.sign_in for way in ways if way.zone in ("internet", "unknown")}):
        return ResultLine("ok", f"from the internet, the private site needs a sign-in: {', '.join(methods)}", "Access")
    return ResultLine("ok", "found no way from the internet to the private site", "Access")


def _list_ways(site: SiteApplication, facts: FactSet) -> Iterator[Way]:
    """Yield the network paths to the site's pods, also through Services and routes that aren't the chart's."""
    located = locate(facts)
    services = list(_list_services(site, located))
    backends = set(map(place_of, services))
    yield from (way for service in services for way in service.ways)
    for route in seen(*pick(located, ROUTE_FIELDS)):
        yield from (way for way in route.ways if backends.intersection(way.backends))


def _list_obstacles(site: SiteApplication, facts: FactSet) -> Iterator[str]:
    """Yield each route, tunnel and load balancer that doesn't seem to reach the site that it names, with the reason."""
    wiring = Wiring(facts)
    services = list(_list_services(site, facts))
    own = set(map(place_of, services))
    attachments = [attachment for backend in sorted(own) for attachment in wiring.leading_to[backend]]
    for route, reason in _list_unserved(facts, wiring, own, attachments):
        yield f"{route.kind} {route.namespace}/{route.name}: {reason}"
    for tunnel, forwarded in wiring.forwarded:
        idle = (rule for rule in tunnel.rules if rule not in forwarded)
        if any(_leads_to_site(rule, wiring, services, attachments) for rule in idle):
            yield f"{_name_hop(tunnel.hop)}: its rule for the site seems to get no requests"
    for service in services:
        if service.type == "LoadBalancer" and not (service.external_addresses or service.on_tailnet):
            yield f"Service {service.namespace}/{service.name}: the load balancer has no address yet"


def _leads_to_site(rule: TunnelRule, wiring: Wiring, services: list[Service], attachments: list[Attachment]) -> bool:
    """Return whether a tunnel's rule names a Service of the site, or a gateway and a host of a route to it."""
    for attachment in attachments:
        has_host = any(overlap(rule.host_header or rule.host, host) for host in attachment.rule.hosts or ("",))
        if has_host and wiring.leads_to(rule, attachment.entrance):
            return True
    return any(wiring.ends_at(rule, service) for service in services)


def _list_unserved(
    facts: FactSet, wiring: Wiring, own: set[Backend], attachments: list[Attachment]
) -> Iterator[tuple[Route, str]]:
    """Yield the routes to the site that seem to be broken, with the reason. They may work anyway, or soon."""
    refusals = (refusal for attachment in attachments for refusal in attachment.refusals)
    judged = {attachment.route for attachment in attachments}
    for detachment in (*wiring.detachments, *refusals):
        if own.intersection(wiring.follow(detachment.backends or _list_named(detachment.route))):
            judged.add(detachment.route)
            if detachment.is_mistake:
                yield detachment.route, detachment.reason.missing
    for route in seen(*pick(facts, ROUTE_FIELDS)):
        if route not in judged and own.intersection(wiring.follow(_list_named(route))):
            yield route, "no controller is known to serve that backend"


def _list_named(route: Route) -> list[Backend]:
    """Return the Services that a route names, also one for which it lacks a ReferenceGrant."""
    targets = chain(*(rule.targets for rule in route.rules), *(path.targets for path in route.paths))
    return [*route.backends, *(target.backend for target in targets)]


def _list_services(site: SiteApplication, facts: FactSet) -> Iterator[Service]:
    for service in seen(facts.services):
        selects_pods = service.selector and set(service.selector) <= _label_pods(site).items()
        if service.namespace == site.namespace and (selects_pods or service.name == site.name):
            yield service


def _start_stopped(facts: FactSet) -> FactSet:
    """Return the facts as they will be once each tunnel or proxy that's scaled to zero runs again."""
    started = tuple(replace(each, desired=each.desired or 1) for each in seen(facts.deployments))
    return replace(facts, deployments=replace(facts.deployments, value=started)) if started else facts


def _label_pods(site: SiteApplication) -> dict[Untrusted, Untrusted]:
    labels = {"app.kubernetes.io/name": "kubefolio", "app.kubernetes.io/instance": site.name}
    return {Untrusted(key): Untrusted(value) for key, value in labels.items()}


def _name_way(way: Way) -> str:
    if not way.hops:
        return f"{way.through} {way.entrance}"
    return _name_hop(way.hops[-1])


def _name_hop(hop: Hop) -> str:
    return f"{hop.kind} {hop.namespace}/{hop.name}"
