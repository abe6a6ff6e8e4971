"""The names that `kubefolio review` asks about, in groups with suggestions."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

import msgspec

from kubefolio.facts.factset import FactSet
from kubefolio.model.zones import locate
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.applications.belongings import HiddenBelongings, list_applications
from kubefolio.privacy.decisions import Answer, Choice, Decisions
from kubefolio.privacy.hosts import SHARED_SUFFIX, Publisher, image_host, is_on_tailnet, list_domains, plain, url_host
from kubefolio.privacy.names import Names, name_image
from kubefolio.privacy.patterns import is_private_address

INSTEAD = {"commits": {"alias": "hide"}, "names": {}, "software": {}}
"""Answers that a group doesn't have, and their replacements; by default, `hide` means `alias`."""
_BY_STRICTNESS = ("ask", "publish", "alias", "hide")


@dataclass
class Group:
    """Names that are usually decided on together."""

    kind: str
    """The key in `public.yml`."""
    title: str
    answers: dict[str, str]
    """publish, alias, hide or `ask`, for each name."""
    new: frozenset[str]
    """Undecided names."""
    on_internet: frozenset[str] = frozenset()
    """The hosts that the internet reaches."""

    def decide(self, answer: str, names: Iterable[str]) -> None:
        self.answers |= dict.fromkeys(names, INSTEAD.get(self.kind, {"hide": "alias"}).get(answer, answer))


def list_groups(names: Names, shown: Iterable[FactSet] = (), published: Collection[str] = ()) -> tuple[Group, ...]:
    """Return all names of a site by group, with the decision or a suggestion for each."""
    decisions = names.decisions

    def group(kind: str, title: str, every: Iterable[str], decided: str, suggestion: str) -> Group:
        answers = dict[str, str]()
        new = set[str]()
        for name in dict.fromkeys(every):
            if kind in ("names", "software") and name in names.aliased_stems:
                continue
            if names.is_kept_private(name):
                answers[name] = "hide" if names.is_hidden(name) else "alias"
            elif names.is_listed(name) or name in names.named_by_workloads:
                answers[name] = "publish"
            elif decided != "ask":
                answers[name] = decided
            elif name in decisions.deployment and name not in published:
                answers[name] = "alias"
            else:
                answers[name] = "publish" if name in published else suggestion
                new.add(name)
        return Group(kind, title, answers, frozenset(new))

    collected = names.found
    images = sorted(set(map(name_image, collected["images"])))
    titles = sorted({*collected["names"], *filter(names.is_common_name, collected["applications"])})
    own = {*names.list_reviewable(), *names.shown_by_stem.intersection(published, names.own)}
    by_stem = names.shown_by_stem - own
    software = (name for name in (*titles, *images) if name not in names.own or name in by_stem)
    hosts = (*collected["hosts"], *map(image_host, images), *map(url_host, collected["urls"]))
    domains = _group_domains(hosts, shown, names)
    groups = (
        group("names", "Your own names", sorted(own), decisions.names.others, "ask"),
        group("software", "Public software", software, decisions.software, "publish"),
        *sorted(domains, key=lambda domain_group: set(domain_group.answers.values()) == {"alias"}),
        group("nodes", "Nodes", collected["nodes"], decisions.nodes, "alias"),
        group(
            "objects", "Other objects", filter(names.has_unknown_part, collected["objects"]), decisions.objects, "alias"
        ),
        group("commits", "Commit messages", collected["commits"], decisions.commits, "hide"),
    )
    return tuple(listed_group for listed_group in groups if listed_group.answers)


def drop_derived(group: Group, names: Names, shown: Collection[FactSet]) -> Group:
    """Return a group without the aliases that no review asks about, such as a snapshot's for `name-7dk2m9q-db`."""
    if group.kind != "names" or not shown or any(facts.withheld is None for facts in shown):
        return group
    asked = {alias for facts in shown for alias in facts.withheld or ()}
    return replace(
        group, new=frozenset(name for name in group.new if not ALIAS.search(name) or names.alias_of(name) in asked)
    )


def _group_domains(hosts: Collection[str], shown: Iterable[FactSet], names: Names) -> Iterator[Group]:
    """Yield the hosts of each domain. The owner decides on those that the internet reaches: none is suggested."""
    on_internet = _list_internet_hosts(map(locate, shown), names)
    public = Publisher(names.decisions)
    domains = names.decisions.domains
    for domain, inside in _sort_hosts(hosts).items():
        answers = dict[str, str]()
        new = set[str]()
        for host in sorted(inside):
            if names.is_kept_private(host):
                answers[host] = "alias"
            elif public.shows_host(host):
                answers[host] = "publish"
            elif host in on_internet and names.alias_of(host) not in domains.alias:
                answers[host] = "ask"
                new.add(host)
            else:
                answers[host] = "alias"
                if domains.others == "ask":
                    new.add(host)
        yield Group("domains", f"*.{domain}", answers, frozenset(new), frozenset(inside & on_internet))


def _list_internet_hosts(shown: Iterable[FactSet], names: Names) -> set[str]:
    """Return the hosts by which the internet reaches applications that aren't hidden, also through a tunnel."""
    every = list(list_applications(shown))
    ways = [way for application in every for way in application.ways if way.zone == "internet"]
    hidden = {host.value for host in HiddenBelongings(every, names).hosts}
    return {plain(host) for way in ways for host in way.hosts} - hidden


def _list_refused_hosts(groups: Iterable[Group], names: Names) -> tuple[str, ...]:
    """Return the aliases of the hosts on the internet that stay private, so that no later review asks again."""
    refused = set(names.decisions.domains.alias)
    for group in groups:
        refused.update(names.alias_of(host) for host in group.on_internet if group.answers[host] == "alias")
        refused -= {names.alias_of(host) for host, answer in group.answers.items() if answer == "publish"}
    return tuple(sorted(refused))


def _sort_hosts(hosts: Iterable[str]) -> dict[str, set[str]]:
    """Return hosts by domain, without well-known ones and addresses."""
    sorted_ = dict[str, set[str]]()
    everybody = Publisher()
    for host in hosts:
        name = plain(host.removeprefix("*."))
        if "." in name and not everybody.is_public(name) and not is_private_address(name):
            above = name.partition(".")[2]
            is_own = host.startswith("*.") or "." not in above or SHARED_SUFFIX.fullmatch(above)
            sorted_.setdefault(name if is_own else above, set()).add(name)
    return sorted_


def make_decisions(groups: Collection[Group], names: Names) -> Decisions:
    """Return the decisions in these groups; those on names that are gone stay."""
    decisions = names.decisions
    kinds = {other_group.kind: other_group.answers for other_group in groups if other_group.kind != "domains"}
    whole = {
        "names": "ask",
        "software": _decide_whole(kinds.get("software"), decisions.software, if_mixed="publish"),
        "nodes": _decide_whole(kinds.get("nodes"), decisions.nodes),
        "objects": _decide_whole(kinds.get("objects"), decisions.objects),
    }
    given = [(kind, name, answer) for kind in whole for name, answer in kinds.get(kind, {}).items()]
    given.sort(key=lambda one: _BY_STRICTNESS.index(one[2]))  # of a name's own answers, the strictest counts
    single = {name: answer for kind, name, answer in given if answer != whole[kind]}
    commits = decisions.commits
    if "commits" in kinds:
        commits = "publish" if set(kinds["commits"].values()) == {"publish"} else "hide"
    known = {name for every in kinds.values() for name in every}
    codes = {names.alias_of(name) for name in known}
    refused = [name.lower() for _, name, answer in given if answer in ("alias", "hide")]
    domains = [other_group for other_group in groups if other_group.kind == "domains"]
    hosts = {host for domain_group in domains for host in (domain_group.title[2:], *domain_group.answers)}
    kept = [
        pattern
        for pattern in decisions.names.publish
        if pattern not in known | hosts and not any(fnmatchcase(it, pattern) for it in refused)
    ]
    chosen = [name for name, answer in single.items() if answer == "publish"]
    publish = [
        *kept,
        *(
            chosen_name
            for chosen_name in chosen
            if not any(fnmatchcase(chosen_name.lower(), it.lower()) for it in kept)
        ),
    ]

    def list_codes(answer: str, before: Collection[str]) -> tuple[str, ...]:
        said = (names.alias_of(name) for name, choice in single.items() if choice == answer)
        return tuple(sorted({*said, *(code for code in before if names.alias_of(code) not in codes)}))

    earlier = [pattern for pattern in decisions.domains.publish if pattern not in hosts]
    open_, alone = _choose_domains(domains, earlier, decisions)
    publish += alone
    aliased = (host for domain in domains for host, answer in domain.answers.items() if answer == "alias")
    is_all_public = decisions.domains.others == "publish" and all(map(is_on_tailnet, aliased))
    public = Publisher(Decisions(domains=Choice(tuple(open_)), names=Choice(tuple(alone))))

    def write(name: str) -> str:  # an approved image doesn't tell its private registry
        host, _, path = name.partition("/")
        return f"*/{path}" if path and "." in host and not public.is_public(host) else name

    return msgspec.structs.replace(
        decisions,
        software=whole["software"],
        domains=Choice(
            tuple(open_), _list_refused_hosts(domains, names), others="publish" if is_all_public else "alias"
        ),
        names=Choice(
            tuple(map(write, publish)),
            list_codes("alias", decisions.names.alias),
            list_codes("hide", decisions.names.hide),
            decisions.names.others,
        ),
        nodes=whole["nodes"],
        objects=whole["objects"],
        commits=commits,
        key=names.key,
    )


def _decide_whole(answers: dict[str, str] | None, before: Answer, if_mixed: Answer = "alias") -> Answer:
    """Return the answer for a whole kind. An earlier refusal stays, since a name that it was for may just be away."""
    if not answers or before == "alias":
        return before
    said = set(answers.values())
    if said == {"publish"}:
        return "publish"
    return if_mixed if "publish" in said else "alias"


def _choose_domains(
    groups: Collection[Group], earlier: Iterable[str], decisions: Decisions
) -> tuple[list[str], list[str]]:
    """Return the domains to publish with their subdomains, and the hosts to publish without.

    No review opens a domain, since that would publish the hosts that are added to it later.
    """
    with_subdomains = Publisher(Decisions(domains=decisions.domains))
    refused = [host for group in groups for host, answer in group.answers.items() if answer != "publish"]
    closed = {domain for host in refused for domain in list_domains(host)}

    def stays_open(domain: str) -> bool:
        return domain not in closed and with_subdomains.shows_host(domain)

    domains = [pattern for pattern in earlier if plain(pattern).removeprefix("*.") not in closed]
    alone = []
    for group in groups:
        domain = group.title.removeprefix("*.")
        chosen = [host for host, answer in group.answers.items() if answer == "publish"]
        if stays_open(domain):
            domains.append(domain)
            continue
        for host in chosen:
            if stays_open(host):
                domains.append(host)
            else:
                alone.append(host)
    return domains, alone
