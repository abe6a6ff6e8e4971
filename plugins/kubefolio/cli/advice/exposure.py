"""Help the owner to state who can reach what: `doctor` prints the line, and `try` and `init` ask for it."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress

import click
import msgspec

from kubefolio.cli.own_options import place_line
from kubefolio.cli.terminal.finding import Finding
from kubefolio.cli.terminal.output import count, shorten
from kubefolio.core.files import cache_folder, write_whole
from kubefolio.core.terminal import plain
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.exposure import StatedExposure, Way, is_entry
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import PRIVATE_MODE
from kubefolio.model.applications import Application, applications
from kubefolio.model.reach.statements import format_option, name_entry
from kubefolio.model.reach.suggestions import (
    is_local_host,
    list_tailnet_entrances,
    looks_private,
    name_exactly,
    rate_entrance,
    suggest_option,
)
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import has_only_git, locate, state_exposure, survey_of
from kubefolio.sources.kubernetes.tunnels import list_connectors

MAX_NAMED = 8
_MAX_CHOICES = 80
"""With more hosts, only entrances are listed."""
_NUMBERS = re.compile(r"(?P<first>[0-9]{1,6})(-(?P<last>[0-9]{1,6}))?")
_STRAIGHT = "If a tunnel leads straight to a Service, write service/NAMESPACE/NAME"
_FORWARDED = "A port that your router forwards opens every host behind it: choose its entrance."
_ANSWER_FILE = "tried-exposure.json"


def examine_exposure(facts: FactSet, area: str, *, can_ask_tunnels: bool = False) -> Iterator[Finding]:
    """Yield rejected routes, entries that match nothing, and the line that would settle what isn't known."""
    if facts.edition == "public" or facts.example:
        return
    yield from list_rejections(facts, area)
    if unmatched := survey_of(facts).statements.unmatched:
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
        lines.append(f"Move what's private to 'network', and put this line {place}")
        yield Finding("warning", "\n".join(lines), area)
    elif reason := _find_blind_spot(facts):
        yield Finding("skipped", f"not known for every application: {reason.missing}", area)
    elif forwardable := _list_forwardable(facts):
        yield Finding("ok", f"nothing leads in from the internet. {_advise_forwarding(facts, forwardable)}", area)


def _advise_forwarding(facts: FactSet, ways: list[Way]) -> str:
    """Return how to state a forwarded port."""
    entrances = _list_likeliest_entrances(facts, ways)
    if not entrances:
        return "If your router forwards a port, name its entrance in exposure.internet"
    advice = f"If your router forwards a port, put this line {place_line(format_option(entrances))}"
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
    return facts.edition != "public" and not facts.example and bool(_list_unsettled(facts))


def ask_exposure(facts: FactSet, ask: Callable[[str, str], str]) -> StatedExposure | None:
    """Ask what the internet reaches, if that isn't known. Return None without an answer."""
    if facts.edition == "public" or facts.example or not (_list_unsettled(facts) or _list_forwardable(facts)):
        return None
    choices = _list_choices(facts)
    click.echo("".join(f"\n  {plain(line)}".rstrip(" ") for line in _write_question(facts, choices)), err=True)
    while answer := ask("Internet", "").strip():
        try:
            stated = _add_answer(facts, answer, list(choices))
        except ValueError as error:
            click.echo(f"  {plain(str(error))}", err=True)
        else:
            return _close_the_rest(facts, stated)
    return None


def _write_question(facts: FactSet, choices: Mapping[str, str]) -> Iterator[str]:
    yield f"Exposure is {_summarise(facts)}" if _list_unsettled(facts) else "Port forwarding can't be seen from here."
    yield "Which of these does the internet reach?" if choices else "What does the internet reach?"
    yield ""
    width = max(map(len, choices), default=0)
    for number, (entry, names) in enumerate(choices.items(), 1):
        yield f"{number:4}  {entry:{width}}  {names}"
    yield ""
    yield "Answer as in 1 3-5, *.example.com, all or none. The rest counts as private. Enter skips this."
    yield _STRAIGHT if survey_of(facts).tunnels.hidden else _FORWARDED


def _list_choices(facts: FactSet) -> dict[str, str]:
    """Return the hosts and entrances that the owner chooses from, with the applications behind each."""
    in_question = set(_list_unknown_ways(facts) or _list_forwardable(facts))
    exact = defaultdict[str, set[str]](set)
    entrances = defaultdict[str, set[str]](set)
    for application in _list_applications(facts):
        for way in in_question.intersection(application.ways):
            if way.is_entrance or looks_private(way):  # its routes stand for an entrance
                continue
            entrances[name_entry(way)].add(application.name)
            for entry in name_exactly(way):
                exact[entry].add(application.name)
    if not entrances:  # a tunnel can only lead straight to Services
        for application in _list_unsettled(facts):
            for service in application.services:
                exact[f"service/{service.namespace}/{service.name}"].add(application.name)
    behind = exact | entrances if len(exact) <= _MAX_CHOICES else entrances
    hosts_first = sorted(filter(is_entry, behind), key=lambda entry: (entry in entrances, entry))
    return {entry: shorten(sorted(behind[entry]), 3) for entry in hosts_first}


def _add_answer(facts: FactSet, answer: str, choices: Sequence[str]) -> StatedExposure:
    """Return the owner's option with the entries of an answer, or raise ValueError."""
    entries: list[str] = []
    for word in answer.replace(",", " ").split():
        entries += _choose(word.strip("\"'"), choices)
    before = facts.exposure or StatedExposure()
    stated = StatedExposure(tuple(dict.fromkeys([*(before.internet or ()), *entries])), before.network)
    for entry in survey_of(state_exposure(facts, stated)).statements.unmatched:
        if entry in entries:
            raise ValueError(f"No route or entrance matches {entry}")
    return stated


def _choose(word: str, choices: Sequence[str]) -> Sequence[str]:
    if word.lower() in ("all", "none"):
        return choices if word.lower() == "all" else []
    numbers = _NUMBERS.fullmatch(word)
    if numbers is None:
        return [word]
    first = int(numbers["first"])
    last = int(numbers["last"] or first)
    if not 1 <= first <= last <= len(choices):
        raise ValueError(f"{word} isn't in the list. Choose from 1 to {len(choices)}")
    return choices[first - 1 : last]


def _close_the_rest(facts: FactSet, stated: StatedExposure) -> StatedExposure:
    """Add to `network` what's still unknown: by its entrance, or by its hosts where that entrance is open."""
    answered = state_exposure(facts, stated)
    open_names = survey_of(answered).open_names
    closed: set[str] = set()
    for way in _list_unknown_ways(answered):
        entrance = name_entry(way)
        entries = way.hosts if entrance.lower() in open_names else (entrance,)
        closed.update(entry for entry in entries if is_entry(entry) and entry.lower() not in open_names)
    exact = sorted(entry for entry in closed if "*" not in entry)
    return StatedExposure(stated.internet, tuple(dict.fromkeys([*stated.network, *exact])))


def remember_answer(sources: str, stated: StatedExposure) -> None:
    """Keep an answer for `init`."""
    with suppress(OSError):
        write_whole(cache_folder() / _ANSWER_FILE, msgspec.json.encode({sources: stated}), mode=PRIVATE_MODE)


def forget_answer() -> None:
    """Drop the answer of an earlier `try`."""
    with suppress(OSError):
        (cache_folder() / _ANSWER_FILE).unlink()


def recall_answer(sources: str) -> StatedExposure | None:
    """Return what the owner answered in the last `try`, if that was about the same sources."""
    with suppress(OSError, ValueError, msgspec.MsgspecError):
        saved = (cache_folder() / _ANSWER_FILE).read_bytes()
        return msgspec.json.decode(saved, type=dict[str, StatedExposure]).get(sources)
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
    ways = [way for way in ways if way.entrance not in list_tailnet_entrances(facts)]
    return [way for way in ways if way.zone == "network" and way.hosts and way.through not in ("service", "tailnet")]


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
    unknown = sum(application.zone == "unknown" for application in _list_applications(facts))
    total = reasons.total() if has_only_git(facts) else unknown  # as on the map, which sets those without a route apart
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
