"""The second question about a name: does `public.yml` list it under `publish`, `alias` or `hide`?"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import cached_property
from itertools import filterfalse
from typing import NamedTuple

from kubefolio.model.grouping.lineage import Descent
from kubefolio.privacy.aliases import ALIAS, is_hidden
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.known import Found
from kubefolio.privacy.naming.keys import as_listed, key_of, list_key_runs, name_image
from kubefolio.privacy.naming.vocabulary import GENERATED, ordinary
from kubefolio.support.frozen import frozen

NamespaceAndName = tuple[str, str]
"""The namespace and the name of an application."""
_WILDCARD = re.compile(r"[*?\[]")


class DiscreetProgram(NamedTuple):
    """Software that's hidden until the owner publishes it by name."""

    id: str
    aliases: tuple[str, ...]
    places: frozenset[NamespaceAndName]
    """The applications that run it; none if only a name mentions it."""
    is_chosen: bool


@frozen
class Entries:
    """What the lists under `names` cover.

    Rule: an entry of `alias` or `hide` covers an application under each name that it has, or had before it was
    regrouped. Names are compared by their aliases, since `public.yml` may only have those.

    Example: `hide: [jellyfin]` also covers the application `movies`, if it's the one that runs Jellyfin.
    """

    hash_key: Callable[[str], str]
    """Returns the alias of a key, without recording it."""
    published: frozenset[str]
    """The names and patterns under `publish`, and the names of the site's own deployment, in lowercase."""
    private: frozenset[str] = frozenset()
    """The aliases of all that `alias` and `hide` cover."""
    hidden: frozenset[str] = frozenset()
    """The aliases of all that `hide` covers."""
    partly_hidden: frozenset[str] = frozenset()
    """Applications that `hide` means by another name, and that stay since their own is published or shared."""
    only_of_hidden: frozenset[str] = frozenset()
    """Names of hidden applications that stay public, because others have them as a part of theirs."""
    heirs: frozenset[str] = frozenset()
    """The keys of applications that are only private because they have objects of a private one."""
    aliased_stems: frozenset[str] = frozenset()
    """Keys whose alias only follows from that of a longer name, so a review mustn't save it."""

    def alias_of(self, name: str) -> str:
        """Return the alias by which `public.yml` refers to a name."""
        return as_listed(name) if ALIAS.fullmatch(name) else self.hash_key(key_of(name))

    def is_kept_private(self, name: str) -> bool:
        """Return whether `alias` or `hide` covers a name."""
        return bool(self.private) and self.alias_of(name) in self.private

    def is_hidden(self, name: str) -> bool:
        """Return whether `hide` covers a name."""
        return bool(self.hidden) and self.alias_of(name) in self.hidden

    def is_listed(self, name: str) -> bool:
        """Return whether `publish` has a name, or a pattern for it."""
        lower = name.lower()
        return lower in self.published or any(fnmatchcase(lower, pattern) for pattern in self._wildcards)

    @cached_property
    def _wildcards(self) -> tuple[str, ...]:
        return tuple(filter(_WILDCARD.search, self.published))


def read_entries(
    decisions: Decisions, hash_key: Callable[[str], str], found: Found, titles: Collection[str]
) -> Entries:
    """Return the entries as they're written. A pattern stands for each title, object and image that it matches."""
    release = (name for name in decisions.deployment if "/" not in name)
    entries = Entries(hash_key, frozenset(pattern.lower() for pattern in (*decisions.names.publish, *release)))

    def resolve(written: Iterable[str]) -> Iterator[str]:
        for entry in written:
            if "*" in entry:
                names = (*titles, *list_lasting_objects(found), *map(name_image, found["images"]))
                yield from (entries.alias_of(name) for name in names if fnmatchcase(name.lower(), entry.lower()))
            else:
                yield entries.alias_of(entry)

    hidden = frozenset(resolve(decisions.names.hide))
    return replace(entries, private=hidden.union(resolve(decisions.names.alias)), hidden=hidden)


def list_lasting_objects(found: Found) -> Iterator[str]:
    """Yield the names of the objects that somebody named, unlike pods."""
    return (name for name, field in found["objects"].items() if field not in GENERATED)


def hide_by_other_names(
    entries: Entries,
    written: Iterable[str],
    found: Found,
    other_names: Iterable[tuple[NamespaceAndName, str]],
    places: Collection[NamespaceAndName],
) -> Entries:
    """Hide each application that `hide` lists by another name, unless that's an application's or a namespace's."""
    # A namespace that only Git's manifests mention doesn't count, or software that `hide` lists would be shown.
    taken = set(map(key_of, found["applications"] | found["names"]))
    patterns = [entry.lower() for entry in written if "*" in entry]
    meant = set()
    for place, other in other_names:
        is_chosen = entries.is_hidden(other) or any(fnmatchcase(other.lower(), pattern) for pattern in patterns)
        if is_chosen and key_of(other) not in taken:
            meant.add(place)
    return _hide_places(entries, meant, places)


def hide_discreet(
    entries: Entries, listed: Entries, programs: Iterable[DiscreetProgram], places: Collection[NamespaceAndName]
) -> Entries:
    """Hide the programs that the owner hasn't chosen, with the applications that run them.

    `listed` has only the entries that `public.yml` spells out.
    """
    unchosen = [program for program in programs if not program.is_chosen]
    titles = [name for program in unchosen for name in (program.id, *program.aliases)]
    meant = {place for program in unchosen for place in program.places}
    # The owner's pages may have an everyday word such as `downloads` or `transmission`, unless they listed that one.
    names = (*titles, *(name for _, name in meant))
    heirs = {key_of(name) for name in names if key_of(name) in ordinary() and not listed.is_kept_private(name)}
    entries = _cover(entries, titles, hide=True)
    return _hide_places(replace(entries, heirs=frozenset(heirs)), meant, places)


def _hide_places(entries: Entries, meant: set[NamespaceAndName], places: Collection[NamespaceAndName]) -> Entries:
    """Hide some applications by their own names, unless that would hide others, or the name is published."""
    if not meant:
        return entries
    _, shared = _list_unhidden(entries, (), set(places) - meant)
    names = {place[1] for place in meant if not any(map(entries.is_hidden, place))}
    staying = frozenset(name for name in names if key_of(name) in shared or name.lower() in entries.published)
    return replace(_cover(entries, names - staying, hide=True), partly_hidden=entries.partly_hidden | staying)


def inherit(entries: Entries, lineage: Sequence[Descent], places: Iterable[NamespaceAndName]) -> Entries:
    """Keep private what has objects of a private application."""
    heirs = set(entries.heirs)
    only_of_hidden = set()
    listed, shared = _list_unhidden(entries, lineage, places) if entries.hidden else ((), ())
    by_owner = entries
    for (home, name), (namespace, former) in lineage:
        was_private = any(map(entries.is_kept_private, list_key_runs(former)))
        is_only_by_namespace = former == namespace or not was_private
        if home == namespace and entries.is_hidden(home) and is_only_by_namespace:
            continue  # that still hides it, and spares its namesakes elsewhere
        if key_of(name) in shared and by_owner.is_hidden(former):
            if name not in listed:
                only_of_hidden.add(name)
            continue  # likewise its former name: see `model.grouping.drafts`
        was_hidden = _has_hidden_name(entries, (namespace, former))
        if was_hidden or was_private:
            if not entries.is_kept_private(name):
                heirs.add(key_of(name))
            entries = _cover(entries, [name], hide=was_hidden)
    return replace(entries, heirs=frozenset(heirs), only_of_hidden=frozenset(only_of_hidden))


def alias_stems(entries: Entries, stems: Iterable[tuple[str, str]], applications: Iterable[str]) -> Entries:
    """Alias `plex` with `attic-plex`, since its namespace and Service have that name."""
    aliased = {key_of(stem) for name, stem in stems if entries.is_kept_private(name) and not entries.is_hidden(name)}
    for other in filterfalse(entries.is_kept_private, applications if aliased else ()):
        aliased.difference_update(list_key_runs(other))  # or its name and URL would change
    added = frozenset(key for key in aliased if not (entries.is_listed(key) or entries.is_kept_private(key)))
    return replace(_cover(entries, added, hide=False), aliased_stems=added)


def _cover(entries: Entries, names: Iterable[str], *, hide: bool) -> Entries:
    """Return the entries as if `alias` or `hide` also had these names."""
    aliases = frozenset(map(entries.alias_of, names))
    hidden = entries.hidden | aliases if hide else entries.hidden
    return replace(entries, private=entries.private | aliases, hidden=hidden)


def _has_hidden_name(entries: Entries, place: NamespaceAndName) -> bool:
    return is_hidden(*place) or any(entries.is_hidden(run) for text in place for run in list_key_runs(text))


def _list_unhidden(
    entries: Entries, lineage: Sequence[Descent], places: Iterable[NamespaceAndName]
) -> tuple[set[str], set[str]]:
    """Return the names of the applications that have nothing hidden, and all keys that would hide one of them."""
    unhidden = {place for place in places if not _has_hidden_name(entries, place)}
    unhidden.difference_update(place for place, former in lineage if _has_hidden_name(entries, former))
    formers = [former for place, former in lineage if place in unhidden]
    keys = {run for place in (*unhidden, *formers) for text in place for run in list_key_runs(text)}
    return {name for _, name in unhidden}, keys
