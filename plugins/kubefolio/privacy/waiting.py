"""The owner's own names that wait for a decision. Every command that counts them asks here.

These are applications, namespaces, workloads, images and repositories. Public software needs no decision, and hosts,
nodes, other objects and commit messages each have one answer for their whole kind.

A public snapshot no longer has the names, but it lists their aliases in `withheld`. Those that `public.yml` doesn't
account for still wait.
"""

from collections.abc import Collection, Iterator
from fnmatch import fnmatchcase

from kubefolio.facts.factset import FactSet
from kubefolio.facts.problems import failed_sources
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.names import Names, name_image, name_repository
from kubefolio.privacy.review import select_asked
from kubefolio.support.frozen import frozen

_UNREAD = "a source can't be read"
_ONLY_ALIASES = "the snapshot only has aliases"


@frozen
class Waiting:
    """The names that wait for a decision."""

    aliases: frozenset[str] = frozenset()
    """One for each name, since CI logs may be public."""
    doubt: str = ""
    """Why their number isn't known. `aliases` then only has those that seem to wait, and mustn't be counted."""


def find_waiting(names: Names, shown: Collection[FactSet]) -> Waiting:
    """Return the names that wait in these facts, which may be private, redacted just now, or a public snapshot's."""
    if names.decisions.names.others != "ask":
        return Waiting()
    undecided = names.list_undecided()
    real_names = {name for name, parts in names.own.items() if not any(map(ALIAS.search, parts))}
    readable = frozenset(map(names.alias_of, real_names.intersection(undecided) - _list_published_paths(names)))
    withheld = _list_unaccounted(names, shown, real_names)

    is_unrecorded = any(facts.withheld is None for facts in shown) and not real_names.issuperset(names.own)
    if is_unrecorded or (withheld and _may_be_decided(names, shown)):
        return Waiting(readable.union(map(names.alias_of, select_asked(undecided, names, shown))), _ONLY_ALIASES)
    if any({"kubernetes", "gitops"}.intersection(failed_sources(facts)) for facts in shown):
        return Waiting(readable | withheld, _UNREAD)
    return Waiting(readable | withheld)


def list_inherited(names: Names) -> frozenset[str]:
    """Return the aliases of the names that are private because of another name or a pattern, without an entry.

    A snapshot leaves them out of `withheld`, where they'd look undecided.
    """
    choice = names.decisions.names
    kept = frozenset(map(names.alias_of, filter(names.is_kept_private, names.own)))
    return kept.difference(map(names.alias_of, (*choice.alias, *choice.hide)))


def _list_published_paths(names: Names) -> set[str]:
    """Return a snapshot's images and repositories whose host has an alias, while `names.publish` spells it out."""
    published = {entry.lower().partition("/")[2] for entry in names.decisions.names.publish if "/" in entry}
    return {name for name in names.own if ALIAS.match(name) and name.lower().partition("/")[2] in published}


def _list_unaccounted(names: Names, shown: Collection[FactSet], real_names: Collection[str]) -> frozenset[str]:
    """Return the aliases of the names that snapshots lack, without those that are known to need no decision."""
    withheld = {alias for facts in shown for alias in facts.withheld or ()}
    if not withheld:
        return frozenset()
    by_stem = (name for facts in shown for name, _ in facts.stems)
    # An everyday namespace is readable, but only `withheld` says whether a longer name waits for it.
    readable = set(real_names) - names.settled_namespaces
    published = names.decisions.names.publish
    parts = (part for entry in published if "/" in entry and "*" not in entry for part in names.own_parts(entry))
    accounted_for = (*readable, *by_stem, *published, *parts, *names.decisions.deployment)
    withheld.difference_update(map(names.alias_of, accounted_for))
    return frozenset(alias for alias in withheld if not names.is_kept_private(alias))


def _may_be_decided(names: Names, shown: Collection[FactSet]) -> bool:
    """Return whether a decision could be about a snapshot's alias, although nothing here can match the two."""
    choice = names.decisions.names
    published = [entry.lower() for entry in (*choice.publish, *names.decisions.deployment) if not _is_host(entry)]
    # If the snapshot shows what an entry publishes, that entry is older than the snapshot.
    shown_names = [name for name in names.own if not _has_alias_of_name(name)]
    for pattern in (entry for entry in published if "*" in entry):
        if not any(fnmatchcase(name.lower(), pattern) for name in shown_names):
            return True
    refused = [entry for entry in (*choice.alias, *choice.hide) if not ALIAS.fullmatch(entry)]
    if _has_same_key(names, shown):
        return False
    texts = set(map(str.lower, _list_names(names)))
    return bool(refused) or any("*" not in entry and entry not in texts for entry in published)


def _has_alias_of_name(text: str) -> bool:
    """Return whether a name is replaced in a text. A published image may still have an alias for a hash."""
    return any(alias.startswith(("name-", "hidden-")) for alias in ALIAS.findall(text))


def _is_host(entry: str) -> bool:
    return "." in entry and "/" not in entry


def _list_names(names: Names) -> Iterator[str]:
    """Yield every text that an entry of `names.publish` can be about, apart from hosts."""
    yield from (*names.list_titles(), *names.found["objects"], *names.found["nodes"])
    yield from map(name_image, names.found["images"])
    yield from map(name_repository, names.found["urls"])


def _has_same_key(names: Names, shown: Collection[FactSet]) -> bool:
    """Return whether the snapshots were saved with this alias key. Until a review, only their fingerprints tell."""
    if names.decisions.key:
        return names.decisions.key == names.key
    recorded = {fingerprint for facts in shown for _, fingerprint in facts.spellings}
    spellings = (spelling for title in names.list_titles() for spelling in (title, f"{title}/"))
    return not recorded.isdisjoint(map(names.fingerprint, spellings))
