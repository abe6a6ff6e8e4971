"""What `check` and `doctor` report about the names that the owner hasn't yet chosen to publish or to keep private."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from kubefolio.cli.reviewing.waiting import describe_waiting
from kubefolio.cli.terminal.output import Level, ResultLine, count
from kubefolio.facts.factset import FactSet
from kubefolio.privacy.gate import SHOWN
from kubefolio.privacy.names import Names
from kubefolio.privacy.review import list_groups
from kubefolio.privacy.waiting import find_waiting

_KINDS_DECIDED_AS_A_WHOLE = {"domains": "hosts", "nodes": "nodes", "objects": "other objects"}
"""The keys of `public.yml` that have one answer for all names of their kind, and what a message calls each."""


def check_names(
    names: Names, *, strict: bool = False, shown: Collection[FactSet] = (), lists_aliases: bool = True
) -> Iterator[ResultLine]:
    """Yield what still needs `kubefolio review`, without any real name, since CI logs may be public.

    `names` has the site's names and the owner's decisions, and `shown` has the facts of each cluster.
    `strict` turns the warnings into errors. `lists_aliases` adds a line with the aliases of the undecided names.
    """
    level: Level = "error" if strict else "warning"
    waiting = find_waiting(names, shown)  # applications, namespaces, workloads, images and repositories
    is_count_unknown = bool(waiting.doubt)  # a source is down, or a snapshot's aliases can't be matched to decisions
    if waiting.aliases:  # the review that these need also asks about hosts, nodes and other objects
        yield replace(describe_waiting(waiting), level=level, next="kubefolio review")
        if lists_aliases and not is_count_unknown:
            yield ResultLine("skipped", ", ".join(sorted(waiting.aliases)[:SHOWN]), "Names")
        return

    groups = list_groups(names, shown)
    if groups or is_count_unknown:  # a site without any names gets no line that says that all are decided
        yield describe_waiting(waiting)

    if kinds := _list_undecided_kinds(names):
        yield ResultLine(level, f"private until you review them: {', '.join(kinds)}", "Others", next="kubefolio review")
        return

    # `domains.others` in public.yml covers new hosts, but `review` still asks about those that the internet reaches.
    new_internet_hosts = sum(len(group.new & group.on_internet) for group in groups)
    if new_internet_hosts:
        text = f"{count(new_internet_hosts, 'host')} on the internet to review, and private until then"
        yield ResultLine("skipped", text, "Hosts")


def _list_undecided_kinds(names: Names) -> list[str]:
    """Return those of "hosts", "nodes" and "other objects" that have names without a decision in `public.yml`.

    Their names aren't counted, because a snapshot can't say how many there are.
    """
    undecided = {group.kind for group in list_groups(names) if group.new}
    return [title for kind, title in _KINDS_DECIDED_AS_A_WHOLE.items() if kind in undecided]
