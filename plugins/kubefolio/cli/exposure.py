"""Help the owner to state who can reach what: `doctor` prints the line, and `init` asks for it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

import click

from kubefolio.cli.finding import Finding
from kubefolio.cli.output import count, shorten
from kubefolio.core.terminal import plain
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.exposure import StatedExposure, Way
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application, applications
from kubefolio.model.reach.routes import MAY_BE_FORWARDED
from kubefolio.model.reach.statements import format_option, name_entry
from kubefolio.model.reach.tunnels import HIDDEN_RULES
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import state_exposure, survey_of

MAX_NAMED = 8


def examine_exposure(facts: FactSet, area: str) -> Iterator[Finding]:
    """Yield the line that would settle what isn't known, and entries that match nothing."""
    if facts.edition == "public" or facts.example:
        return
    unsettled = _list_unsettled(facts)
    if unmatched := survey_of(facts).statements.unmatched:
        hint = "If a tunnel leads straight to a Service, write service/NAMESPACE/NAME"
        yield Finding("warning", f"no route or entrance matches {shorten(unmatched, MAX_NAMED)}.\n{hint}", area)
    if not unsettled:
        if entrances := _list_entrances(_list_forwardable(facts)):
            line = format_option(entrances)
            yield Finding("ok", f"nothing leads in from the internet. If your router forwards a port:\n{line}", area)
        return
    stated = facts.exposure or StatedExposure()
    ways = _list_unknown_ways(facts)
    if _needs_tunnel_hosts(facts):
        advice = "Keep what the internet reaches, and put this line below kubefolio in mkdocs.yml:"
        line = format_option(_list_candidates(ways) or ["service/NAMESPACE/NAME"], stated.network)
    else:
        advice = "Check that 'internet' has all that's public, and put this line below kubefolio in mkdocs.yml:"
        forwarded = _list_entrances([way for way in ways if way.reason == MAY_BE_FORWARDED])
        others = [entry for entry in _list_entrances(ways) if entry not in forwarded]
        line = format_option([*(stated.internet or ()), *forwarded], [*stated.network, *others])
    yield Finding("warning", f"{_summarise(facts)}\n{advice}\n{line}", area)


def ask_exposure(facts: FactSet, ask: Callable[[str, str], str]) -> StatedExposure | None:
    """Ask what the internet reaches, if that isn't known. Return None without an answer."""
    if facts.edition == "public" or facts.example or not (_list_unsettled(facts) or _list_forwardable(facts)):
        return None
    candidates = _list_candidates(_list_unknown_ways(facts) or _list_forwardable(facts)) or ["service/NAMESPACE/NAME"]
    lines = (
        f"Exposure is {_summarise(facts)}" if _list_unsettled(facts) else "Port forwarding can't be seen from here.",
        f"What does the internet reach? For example: {shorten(candidates, MAX_NAMED)}",
        "Name all of it, or answer none; the rest counts as private. Enter skips this.",
    )
    click.echo("".join(f"\n  {plain(line)}" for line in lines), err=True)
    while entries := ask("Internet", "").replace(",", " ").split():
        try:
            stated = StatedExposure(() if entries == ["none"] else tuple(entry.strip("\"'") for entry in entries))
        except ValueError as error:
            click.echo(f"  {plain(str(error))}", err=True)
            continue
        answered = state_exposure(facts, stated)
        if unmatched := survey_of(answered).statements.unmatched:
            click.echo(f"  No route or entrance matches {plain(unmatched[0])}", err=True)
            continue
        return StatedExposure(stated.internet, tuple(_list_entrances(_list_unknown_ways(answered))))
    return None


def _list_applications(facts: FactSet) -> tuple[Application, ...]:
    known = attempt(lambda: applications(facts))
    return () if isinstance(known, Missing) else known


def _list_forwardable(facts: FactSet) -> list[Way]:
    """Return the private routes of a cluster where neither an object nor the owner speaks of the internet."""
    ways: list[Way] = []
    for application in _list_applications(facts):
        ways += application.ways
    if facts.exposure or any(way.zone == "internet" for way in ways):
        return []
    return [way for way in ways if way.zone == "network" and way.hosts]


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
    return f"not known for {count(reasons.total(), 'application')}: {reason}."


def _needs_tunnel_hosts(facts: FactSet) -> bool:
    return any(verdict.reason.code == HIDDEN_RULES for verdict in _list_unsettled(facts).values())


def _list_unknown_ways(facts: FactSet) -> list[Way]:
    ways = []
    for application in _list_unsettled(facts):
        ways += [way for way in application.ways if way.zone == "unknown" and way.through]
    return ways


def _list_entrances(ways: list[Way]) -> list[str]:
    return sorted(set(map(name_entry, ways)))


def _list_candidates(ways: list[Way]) -> list[str]:
    """Return what the owner chooses from: entrances, or hosts if all routes share one."""
    routed = [way for way in ways if way.hosts] or ways
    entrances = _list_entrances(routed)
    if len(entrances) > 1 and any(way.through != "entrypoint" for way in routed):
        return entrances
    hosts: set[str] = set()
    for way in routed:
        hosts.update(way.hosts)
    return sorted(hosts) or entrances
