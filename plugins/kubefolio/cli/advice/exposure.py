"""Help the owner to state who can reach what: `doctor` prints the line, and `try` and `init` ask for it."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

import click
import msgspec
from msgspec.structs import replace

from kubefolio.cli.own_options import place_line
from kubefolio.cli.terminal.finding import Finding
from kubefolio.cli.terminal.output import count, shorten
from kubefolio.core.files import cache_folder, write_whole
from kubefolio.core.frozen import frozen
from kubefolio.core.terminal import plain
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.exposure import GATEWAY_KINDS, StatedExposure, Way, is_entry
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.facts.snapshot import PRIVATE_MODE
from kubefolio.model.applications import Application, applications
from kubefolio.model.reach.ports import ALLOW_LIST, MASQUERADED
from kubefolio.model.reach.split_hosts import MAY_BE_PASSED_ON
from kubefolio.model.reach.statements import list_names, matches_host, name_entry
from kubefolio.model.reach.suggestions import (
    SOME_SERVICE,
    is_local_host,
    list_tailnet_entrances,
    looks_private,
    name_exactly,
    rate_entrance,
    suggest_option,
)
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import has_only_git, locate, state_exposure, survey_of
from kubefolio.rendering.pages.exposure import place_applications
from kubefolio.sources.kubernetes.tunnels import list_connectors

MAX_NAMED = 8
_MAX_CHOICES = 80
"""A gateway's hosts aren't listed if there are more."""
_NUMBERS = re.compile(r"(?P<first>[0-9]{1,6})(-(?P<last>[0-9]{1,6}))?")
_STRAIGHT = "If a tunnel leads straight to a Service, write service/NAMESPACE/NAME"
_FORWARDED = "A port that your router forwards opens every host behind it."
_OTHERS = ""
"""Stands for the gateway in the question about Services, node ports and single hosts."""
_BEHIND_GATEWAY = (ALLOW_LIST, MASQUERADED, MAY_BE_PASSED_ON)
"""The doubts that an answer about the gateway doesn't settle."""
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
        lines.append(f"Move each entry from 'unknown' to 'internet' or 'network', and put this line {place}")
        yield Finding("warning", "\n".join(lines), area)
    elif reason := _find_blind_spot(facts):
        yield Finding("skipped", f"not known for every application: {reason.missing}", area)
    elif forwardable := _list_forwardable(facts):
        advice = _advise_forwarding(facts, forwardable)
        yield Finding("ok", f"no object shows a way in from the internet.\n{advice}", area)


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
    return facts.edition != "public" and not facts.example and bool(_list_unsettled(facts))


def can_ask(facts: FactSet) -> bool:
    """Return whether there's anything to ask, if only whether a router forwards a port."""
    if facts.edition == "public" or facts.example:
        return False
    return bool(_list_unsettled(facts) or _list_ways_to_ask(facts))


@frozen
class _Question:
    """Asks whether the internet reaches a gateway, or what no gateway decides."""

    subject: str
    entries: list[str]
    """What a yes opens."""
    choices: dict[str, set[str]]
    """The hosts and Services that can be chosen by number, with the applications behind each."""
    ways: tuple[Way, ...] = ()
    """The paths through its gateway, as they were before any answer."""


def ask_exposure(facts: FactSet, ask: Callable[[str, str], str]) -> StatedExposure | None:
    """Ask once about each gateway or class that the internet might reach. Return None without any answer."""
    if not can_ask(facts):
        return None
    _say(_introduce(facts))
    stated = replace(facts.exposure or StatedExposure(), unknown=())
    answered: list[str] = []
    skipped: list[str] = []
    answers: list[tuple[_Question, list[str]]] = []
    for question in _list_questions(facts):
        if answered and set(question.entries).issubset(stated.internet or ()):  # an earlier answer named it
            answered += question.entries
        elif (public := _ask_one(facts, stated, question, ask)) is not None:
            stated = _add_public(stated, public)
            answers.append((question, public))
            answered += question.entries
        else:
            skipped += question.entries
    if not answered:
        return None
    unknown = dict.fromkeys([*_list_still_unsorted(facts, answered), *skipped])
    stated = _close_the_rest(facts, replace(stated, unknown=tuple(unknown)), answered)
    for question, public in answers:
        if not public and _has_split_dns(facts, question):
            stated = _add_private(stated, question.entries)
    if facts.exposure:  # what it leaves private counts as a no, which a new pattern mustn't silently undo
        unasked = _list_unasked_gateways(facts, [*answered, *skipped])
        answers += [(question, []) for question in unasked]
    for question, public in answers:
        closed = _keep_no(state_exposure(facts, stated), question, public)
        stated = _add_private(stated, closed)
    return stated


def _list_unasked_gateways(facts: FactSet, asked: Collection[str]) -> list[_Question]:
    """Return a question for the private routes of each gateway that this run hasn't asked about."""
    by_gateway = defaultdict[str, list[Way]](list)
    for way in _list_ways(facts):
        gateway = _name_gateway(way)
        if way.zone == "network" and gateway != _OTHERS and gateway not in asked:
            by_gateway[gateway].append(way)
    return [_Question(gateway, [gateway], {}, tuple(ways)) for gateway, ways in sorted(by_gateway.items())]


def _list_skipped_hosts(answered: FactSet) -> set[str]:
    """Return the hosts of the gateways that were skipped. In `exposure.network`, they would outrank a later yes."""
    is_unsorted = survey_of(answered).statements.is_unsorted
    return {host for way in _list_ways(answered) if is_unsorted([name_entry(way)]) for host in way.hosts}


def _has_split_dns(facts: FactSet, question: _Question) -> bool:
    """Return whether a gateway shares a host with another one, and no object shows that the internet reaches it.

    Its private address then isn't enough: naming that host as public, now or later, would open both gateways.
    """
    others = [way for way in _list_ways(facts) if name_entry(way) not in question.entries]
    hosts = {host for way in others if way.through in GATEWAY_KINDS for host in way.hosts}
    if not any(hosts.intersection(way.hosts) for way in question.ways):
        return False
    return _list_seen_open(facts).isdisjoint(map(str.lower, question.entries))


def _list_seen_open(facts: FactSet) -> set[str]:
    """Return the entrances and hosts that objects show to be public, whatever the owner has answered."""
    without_answers = state_exposure(facts, StatedExposure())
    return survey_of(without_answers).open_names


def _keep_no(answered: FactSet, question: _Question, public: Collection[str]) -> list[str]:
    """Return the entries that keep private what an answer left out. If another answer opens some of it, say so."""
    if conflicting := _find_conflicts(answered, question, public):
        is_listed = survey_of(answered).statements.opens
        wanted = _list_public_elsewhere(answered, question)  # a host's entry would close it at every gateway
        unwanted = [host for host in conflicting if host not in wanted and not is_listed(host.lower())]
        closed = list(filter(_is_closable, unwanted))
        _say(_describe_conflict(question, conflicting, closed))
        return closed
    unknown = [way for way in question.ways if way.zone == "unknown"]  # a private address needs no statement
    if public or not unknown:
        return []
    if survey_of(answered).open_names.isdisjoint(map(str.lower, question.entries)):
        return question.entries
    # The gateway's own entry would also close the hosts that a tunnel reaches through it.
    hosts = {str(host) for way in unknown for host in way.hosts}
    public_hosts = {host for way in _list_ways(answered) if way.zone == "internet" for host in way.hosts}
    return sorted(filter(_is_closable, hosts - public_hosts - _list_skipped_hosts(answered)))


def _find_conflicts(answered: FactSet, question: _Question, public: Collection[str]) -> list[str]:
    """Return the hosts that an answer left out, and that another one opens: by a pattern, or by the same port."""
    if any(entry.partition("/")[0] in GATEWAY_KINDS for entry in public):
        return []
    asked = set(question.choices).union(*map(name_exactly, question.ways))
    left_out = {host for host in asked if not any(matches_host(entry, host) for entry in public)}
    opened: set[str] = set()
    for way in _list_ways(answered):
        if way.zone == "internet" and way.is_stated and _is_asked_about(way, question):
            opened.update(name_exactly(way))
    return sorted(left_out & opened)


def _list_public_elsewhere(answered: FactSet, question: _Question) -> set[str]:
    """Return the public hosts of the gateways that a question isn't about, and that the owner didn't call private."""
    private = answered.exposure.network if answered.exposure else ()
    hosts: set[str] = set()
    for way in _list_ways(answered):
        is_public = way.zone == "internet" and not way.is_inferred and name_entry(way) not in private
        if is_public and not _is_asked_about(way, question):
            hosts.update(way.hosts)
    return hosts


def _is_asked_about(way: Way, question: _Question) -> bool:
    return not {name_entry(way), *name_exactly(way)}.isdisjoint(question.entries)


def _is_closable(entry: str) -> bool:
    """Return whether an entry is an exact host, which alone outranks a pattern or a gateway in `exposure.internet`."""
    return is_entry(entry) and not {"*", "/"}.intersection(entry)


def _describe_conflict(question: _Question, conflicting: Sequence[str], closed: Sequence[str]) -> Iterator[str]:
    yield f"Two answers conflict: another one opens what you kept private of {question.subject}."
    yield _FORWARDED
    if closed:
        yield f"Your no is kept for {shorten(closed, MAX_NAMED)}. If that's wrong, take it out of exposure.network."
    if opened := [entry for entry in conflicting if entry not in closed]:
        yield f"Your yes is kept for {shorten(opened, MAX_NAMED)}. If that's wrong, correct exposure.internet."


def _list_still_unsorted(facts: FactSet, answered: Collection[str]) -> list[str]:
    """Return the owner's entries in `exposure.unknown` that no answer was about."""
    names = {*answered, SOME_SERVICE}
    for way in _list_every_unknown_way(facts):
        if {name_entry(way), *name_exactly(way)}.intersection(answered):
            names.update([name_entry(way), *list_names(way.through, way.entrance)])
    before = facts.exposure.unknown if facts.exposure else ()
    return [entry for entry in before if not any(matches_host(entry, name) for name in names)]


def _say(lines: Iterable[str]) -> None:
    click.echo("".join(f"\n  {plain(line)}" for line in lines), err=True)


def _introduce(facts: FactSet) -> Iterator[str]:
    yield f"Exposure is {_summarise(facts)}" if _list_unsettled(facts) else "Port forwarding can't be seen from here."
    yield "Answer yes or no. Enter skips a question."
    yield "If only some hosts are public, name them, as in *.example.com. The others then count as private."
    yield _STRAIGHT if survey_of(facts).tunnels.hidden else _FORWARDED


def _list_questions(facts: FactSet) -> Iterator[_Question]:
    """Yield a question for each gateway, and then one for everything else."""
    by_gateway = _group_by_gateway(facts)
    others = _list_choices(by_gateway.pop(_OTHERS, {}))
    for gateway, ways in sorted(by_gateway.items()):
        names = sorted(set[str]().union(*ways.values()))
        hosts = _list_choices(ways) if survey_of(facts).tunnels.hidden else {}  # only a tunnel opens single hosts
        hosts.pop(gateway, None)  # it stands for a route without a known host, but would open all others too
        subject = f"{shorten(names, 3)} through {gateway}"
        yield _Question(subject, [gateway], hosts if len(hosts) <= _MAX_CHOICES else {}, tuple(ways))
    if not (_list_unknown_ways(facts) and (by_gateway or others)):  # a tunnel can only lead straight to Services
        for application in _list_unsettled(facts):
            for service in application.services:
                others[f"service/{service.namespace}/{service.name}"] = {application.name}
    if others:
        yield _Question("these", list(others), others)


def _list_ways_to_ask(facts: FactSet) -> set[Way]:
    return {*_list_every_unknown_way(facts), *_list_private_routes(facts), *_list_private_services(facts)}


def _list_every_unknown_way(facts: FactSet) -> list[Way]:
    """Return the unknown paths, also those of public applications that an answer can settle."""
    ways = _list_unknown_ways(facts)
    for application in _list_applications(facts):
        for way in application.ways if application.zone == "internet" else ():
            # A no is kept as an entry for the path's entrance or host, which mustn't close anything public.
            entries = {name_entry(way).lower(), *filter(_is_closable, map(str.lower, way.hosts))}
            if way.zone == "unknown" and way.through and entries - survey_of(facts).open_names:
                ways.append(way)
    return ways


def _group_by_gateway(facts: FactSet) -> dict[str, dict[Way, set[str]]]:
    """Return the paths to ask about, with the names of their applications, by their gateway's entry."""
    in_question = _list_ways_to_ask(facts)
    settled = _list_settled_gateways(facts, in_question)
    before_routes = {step for way in in_question if way.through in GATEWAY_KINDS for step in way.hops}
    by_gateway = defaultdict[str, dict[Way, set[str]]](dict)
    for application in _list_applications(facts):
        for way in in_question.intersection(application.ways):
            if way.through not in GATEWAY_KINDS and before_routes.intersection(way.hops):
                continue  # a gateway's own port is settled with its routes
            was_skipped = survey_of(facts).statements.is_unsorted(way.hosts)
            is_about_hosts = (was_skipped or name_entry(way).lower() in settled) and not looks_private(way)
            gateway = _OTHERS if is_about_hosts else _name_gateway(way)  # a yes mustn't open the gateway's other hosts
            by_gateway[gateway].setdefault(way, set()).add(application.name)
    return by_gateway


def _list_settled_gateways(facts: FactSet, in_question: set[Way]) -> set[str]:
    """Return the open gateways where only other hosts of public applications are in doubt, so a no would be untrue."""
    in_doubt: set[str] = set()
    for application in _list_applications(facts):
        if application.zone != "internet":
            in_doubt.update(_name_gateway(way).lower() for way in in_question.intersection(application.ways))
    return _list_seen_open(facts) - in_doubt


def _name_gateway(way: Way) -> str:
    """Return the entry of the gateway that decides who reaches a path, or `_OTHERS`."""
    if way.through not in GATEWAY_KINDS or way.entrance == UNKNOWN_CLASS or way.reason in _BEHIND_GATEWAY:
        return _OTHERS
    return name_entry(way) if is_entry(name_entry(way)) else _OTHERS


def _list_choices(ways: Mapping[Way, set[str]]) -> dict[str, set[str]]:
    behind = defaultdict[str, set[str]](set)
    for way, names in ways.items():
        if way.through not in GATEWAY_KINDS or not looks_private(way):
            for entry in filter(is_entry, name_exactly(way)):
                behind[entry] |= names
    return dict(sorted(behind.items()))


def _ask_one(
    facts: FactSet, stated: StatedExposure, question: _Question, ask: Callable[[str, str], str]
) -> list[str] | None:
    """Return the entries that the answer to a question calls public, or None if it's skipped."""
    _say(_write_question(question))
    while answer := ask("Internet", "").strip():
        try:
            return _read_answer(facts, stated, answer, question)
        except ValueError as error:
            click.echo(f"  {plain(str(error))}", err=True)
    return None


def _write_question(question: _Question) -> Iterator[str]:
    width = max(map(len, question.choices), default=0)
    for number, (entry, names) in enumerate(question.choices.items(), 1):
        yield f"{number:4}  {entry:{width}}  {shorten(sorted(names), 3)}"
    if "nodes" in question.choices:
        yield "'nodes' stands for the ports that pods and Services open on your nodes."
    yield f"Does the internet reach {question.subject}?"
    if len(question.choices) > 1:
        yield "Answer yes, no, or with the numbers of the public ones, as in 1 3-5."


def _read_answer(facts: FactSet, before: StatedExposure, answer: str, question: _Question) -> list[str]:
    """Return the entries of an answer, or raise ValueError."""
    entries: list[str] = []
    for word in answer.replace(",", " ").split():
        entries += _choose(word.strip("\"'"), question)
    stated = _add_public(before, entries)
    for entry in survey_of(state_exposure(facts, stated)).statements.unmatched:
        if entry in entries:
            raise ValueError(f"No route or entrance matches {entry}. Correct it, or answer again without it")
    return entries


def _add_public(before: StatedExposure, entries: Iterable[str]) -> StatedExposure:
    return StatedExposure(tuple(dict.fromkeys([*(before.internet or ()), *entries])), before.network)


def _add_private(before: StatedExposure, entries: Iterable[str]) -> StatedExposure:
    return replace(before, network=tuple(dict.fromkeys([*before.network, *entries])))


def _choose(word: str, question: _Question) -> Sequence[str]:
    if word.lower() in ("y", "yes", "all"):
        return question.entries
    if word.lower() in ("n", "no", "none"):
        return []
    if is_entry(word):
        return [word]
    choices = list(question.choices)
    numbers = _NUMBERS.fullmatch(word)
    if numbers is None or not choices:
        raise ValueError("Answer yes, no, or with the public hosts, as in *.example.com")
    first = int(numbers["first"])
    last = int(numbers["last"] or first)
    if not 1 <= first <= last <= len(choices):
        raise ValueError(f"{word} isn't in the list. Choose from 1 to {len(choices)}")
    return choices[first - 1 : last]


def _close_the_rest(facts: FactSet, stated: StatedExposure, asked: Collection[str]) -> StatedExposure:
    """Add to `network` what the answers left out: by its gateway, or by its hosts where that gateway is open."""
    answered = state_exposure(facts, stated)
    open_names = survey_of(answered).open_names
    closed: set[str] = set()
    for way in _list_every_unknown_way(answered):
        entrance = name_entry(way)
        if entrance in asked:
            closed.update(way.hosts if entrance.lower() in open_names else (entrance,))
        else:
            closed.update(entry for entry in name_exactly(way) if entry in asked)
    closed.difference_update(stated.unknown, _list_skipped_hosts(answered))
    exact = sorted(entry for entry in closed if is_entry(entry) and "*" not in entry)
    return _add_private(stated, (entry for entry in exact if entry.lower() not in open_names))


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
    if facts.exposure or any(way.zone == "internet" for way in _list_ways(facts)):
        return []
    return _list_private_routes(facts)


def _list_ways(facts: FactSet) -> list[Way]:
    return [way for application in _list_applications(facts) for way in application.ways]


def _list_private_routes(facts: FactSet) -> list[Way]:
    """Return the routes at private addresses, to which a router may forward."""
    ways = [way for way in _list_unanswered_private(facts) if way.entrance not in list_tailnet_entrances(facts)]
    return [way for way in ways if way.hosts and way.through not in ("service", "tailnet")]


def _list_private_services(facts: FactSet) -> list[Way]:
    """Return the Services at private addresses, to which a router may forward, as for Plex or WireGuard."""
    return [way for way in _list_unanswered_private(facts) if way.through == "service" and not way.is_entrance]


def _list_unanswered_private(facts: FactSet) -> list[Way]:
    """Return the paths from the private network; once the owner has answered, the paths that they skipped."""
    if not facts.exposure:
        return [way for way in _list_ways(facts) if way.zone == "network"]
    is_unsorted = survey_of(facts).statements.is_unsorted
    # An answer about a host may have opened a gateway that was skipped.
    ways = [way for way in _list_ways(facts) if way.zone in ("network", "unknown") or way.is_stated]
    return [way for way in ways if is_unsorted([name_entry(way), *name_exactly(way)])]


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
