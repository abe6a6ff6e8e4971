"""The third question about a name: is it the owner's, and may the site show it?"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from itertools import accumulate, filterfalse

from kubefolio.facts.image import parse_image
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import FILE, Decisions
from kubefolio.privacy.hosts import WELL_KNOWN
from kubefolio.privacy.known import MIN_LENGTH, Found, KnownValue, is_distinctive
from kubefolio.privacy.naming.entries import Entries, NamespaceAndName
from kubefolio.privacy.naming.keys import key_of, list_key_runs, name_image, name_repository
from kubefolio.privacy.naming.vocabulary import Vocabulary, everyday_namespaces, ordinary
from kubefolio.support.frozen import frozen

_Parts = dict[str, tuple[str, ...]]
"""Names, each with the keys of its parts that nobody else has."""


@frozen
class Verdicts:
    """The owner's names, and whether each is public.

    Rule: a name is the owner's unless it's generic. It's public once it's approved, and refused until then.
    `alias` and `hide` make any name the owner's, and win over every approval.

    Example: with `publish: [blog]`, the workload `blog-api` needs no decision, and `payroll` is refused.
    """

    vocabulary: Vocabulary
    entries: Entries
    decisions: Decisions
    found: Found
    """The texts of all facts."""
    namespaces: tuple[str, ...]
    """The applications' namespaces, which `found` lacks if Git is the only source."""
    approved: frozenset[str]
    """Names that are public without an entry, such as those in a public repository."""
    places: tuple[NamespaceAndName, ...] = ()
    """The namespace and the name of each application."""
    named_by_workloads: frozenset[str] = frozenset()
    """Releases that are published with all their workloads, as `blog` is with `blog-wordpress`."""

    def is_approved(self, name: str) -> bool:
        """Return whether a name is approved, or public already. `alias` and `hide` win over both."""
        if self.entries.is_kept_private(name):
            return False
        return name in self.approved or self.entries.is_listed(name)

    def is_public(self, name: str) -> bool:
        """Return whether one of the owner's names may be shown."""
        if self.decisions.names.others == "publish":
            return not self.entries.is_kept_private(name)
        return self.is_approved(name)

    def is_published_with_others(self, name: str) -> bool:
        """Return whether only other names' approvals show a name, as that of `ghcr.io/ada/quince` shows `quince`."""
        if name not in self.own or self.is_public(name) or self.entries.is_kept_private(name):
            return False
        return self.public.issuperset(self.own[name])

    def is_telling(self, key: str) -> bool:
        """Return whether these words give a private name away, wherever they stand."""
        if key not in self.refused and not self.entries.is_kept_private(key):
            return False
        return not (_is_everyday(key) or key in self.in_public_names)

    def list_private(self, *, everything: bool = False) -> tuple[KnownValue, ...]:
        """Return the names under `alias` and `hide` that no text may have; with `everything`, undecided ones too."""
        keys = self._list_keys(lambda name: everything or self.entries.is_kept_private(name))
        searched = {key for key in self.hidden if len(key) >= MIN_LENGTH} | set(filter(is_distinctive, keys))
        if not everything:
            searched -= self.entries.heirs | self.entries.aliased_stems  # the owner's own pages may well name them
        searched -= self.open_namespaces
        return tuple(KnownValue("name", key, FILE) for key in sorted(searched & self.refused) if not key.isdigit())

    @cached_property
    def own(self) -> _Parts:
        """The owner's names, with those parts that nobody else has."""
        own: _Parts = {name: (key_of(name),) for name in self.found["names"] if self._is_own(name)}
        paths = (*map(name_image, self.found["images"]), *map(name_repository, self.found["urls"]))
        for path in dict.fromkeys(paths):
            if path and (parts := self.vocabulary.list_own_parts(path)):
                own[path] = parts
        keys = set[str]().union(*own.values())
        derived = self.found["workloads"] | self.found["applications"]
        for name in sorted(derived, key=len):  # `web-watch` is named after `web`
            if self._is_own(name, keys):
                own[name] = (key_of(name),)
                keys.add(key_of(name))
        return own | self._find_own_namespaces(own, keys)

    @cached_property
    def public(self) -> frozenset[str]:
        """The keys of the approved names."""
        keys = set(self._list_keys(self.is_approved))
        for name in filterfalse(self.entries.is_kept_private, (*self.approved, *self.entries.published)):
            keys.update(self.own.get(name, (key_of(name),)))
        return frozenset(filterfalse(self.entries.is_kept_private, keys))

    @cached_property
    def refused(self) -> frozenset[str]:
        """The keys that always get an alias."""
        return self._list_keys(lambda name: not ALIAS.search(name) and not self.is_public(name)) - self.public

    @cached_property
    def hidden(self) -> frozenset[str]:
        """The keys of the owner's names that `hide` covers."""
        return self._list_keys(self.entries.is_hidden)

    @cached_property
    def open_namespaces(self) -> frozenset[str]:
        """The everyday namespaces whose whole name is shown without an approval. As parts, they stay refused."""
        if self.decisions.names.others != "ask" or not self.vocabulary.has_software:
            return frozenset()
        read = (name for name, field in self.found["names"].items() if field == "namespaces.name")
        everyday = everyday_namespaces().intersection((*self.namespaces, *read)) & self.refused
        if not everyday:
            return everyday
        # Equal texts stay equal, so showing the namespace would show whatever else has its name.
        namesakes = set(map(key_of, (*self.found["applications"], *self.found["workloads"], *self.found["nodes"])))
        namesakes.update(part for name, parts in self.own.items() if "/" in name for part in parts)
        namesakes.update(parse_image(image).tag for image in self.found["images"])
        return frozenset(filterfalse(self._is_closed, everyday - namesakes))

    @cached_property
    def settled_namespaces(self) -> frozenset[str]:
        """Those of them that leave nothing to decide. Only a decision on `ai` can publish the application `ai-web`."""
        if not self.open_namespaces:
            return self.open_namespaces
        derived = (name for name in (*self.found["applications"], *self.namespaces) if name not in self.own)
        return self.open_namespaces.difference(*map(list_key_runs, derived))

    def _is_closed(self, namespace: str) -> bool:
        """Return whether an everyday namespace needs its alias."""
        if any(map(self.entries.is_kept_private, list_key_runs(namespace))):
            return True
        inside = [name for home, name in self.places if home == namespace]
        # Flux calls a release `ai-ollama`, and Helmfile `ollama-ai`. Grouping finds those by the namespace's name.
        releases = (release for name in inside for release in (f"{namespace}-{name}", f"{name}-{namespace}"))
        if any(release in self.found["references"] for release in releases):
            return True
        listed = list(filterfalse(self._has_hidden_part, inside))
        if inside and not listed:
            return True
        # The URL of a namesake has its namespace. A new URL would tell a visitor what the alias stands for.
        homes = Counter(name for home, name in set(self.places) if not self._has_hidden_part(home))
        return any(homes[name] > 1 for name in listed) and self.is_in_other_names(namespace)

    def is_in_other_names(self, namespace: str) -> bool:
        """Return whether a namespace's alias also stands in longer names or in hosts, as in that of `ai-chat`."""
        groups = ("applications", "names", "workloads", "objects", "hosts", "images")
        texts = (text for group in groups for text in self.found[group] if namespace in text and text != namespace)
        return any(namespace in list_key_runs(text) and not self._has_hidden_part(text) for text in texts)

    def _has_hidden_part(self, name: str) -> bool:
        return any(run in self.hidden or self.entries.is_hidden(run) for run in list_key_runs(name))

    @cached_property
    def spelled_out(self) -> frozenset[str]:
        """The keys of the names that `publish` lists one by one."""
        names = (name for name in self.entries.published if "*" not in name)
        return frozenset(map(key_of, filterfalse(self.entries.is_kept_private, names)))

    @cached_property
    def published_whole(self) -> frozenset[str]:
        """The keys of the names and domains that stay as they are, even if they have a private word."""
        return self.spelled_out.union(map(key_of, (*self.decisions.domains.publish, *WELL_KNOWN)))

    @cached_property
    def borrowed(self) -> frozenset[str]:
        """The hidden keys that are a part of one of those, as `gitlab` is of `gitlab.com`."""
        runs = (run for key in self.published_whole for run in list_key_runs(key))
        return frozenset(run for run in runs if self.entries.is_hidden(run) and not _is_everyday(run))

    @cached_property
    def in_public_names(self) -> frozenset[str]:
        """Each run of words in the names and domains that are published."""
        return frozenset(self._list_public_runs())

    def _list_public_runs(self) -> Iterator[str]:
        for key in self.published_whole:
            yield from list_key_runs(key)
        for key in self.public:
            yield from filterfalse(self.entries.is_kept_private, list_key_runs(key))

    def _is_own(self, name: str, known: Collection[str] = ()) -> bool:
        """Return whether a name needs a decision of its own, given the keys of those that have one."""
        return self.entries.is_kept_private(name) or not self.vocabulary.is_generic(key_of(name), known)

    def _find_own_namespaces(self, own: Mapping[str, tuple[str, ...]], keys: Collection[str]) -> _Parts:
        """Return the namespaces that need their own decision.

        `web-db` doesn't, because it's named after `web`. Neither does `web-zorg` while `web` is hidden. With an alias
        of its own, it would no longer be hidden with `web`.
        """
        is_hidden = self.entries.is_hidden
        hidden = {key for name, parts in own.items() if is_hidden(name) for key in parts}
        namespaces: _Parts = {}
        for name in self.namespaces:
            has_hidden_part = any(run in hidden or is_hidden(run) for run in list_key_runs(name))
            if has_hidden_part and not is_hidden(name):
                continue
            if self._is_own(name, keys):
                namespaces[name] = (key_of(name),)
        return namespaces

    def _list_keys(self, is_chosen: Callable[[str], bool]) -> frozenset[str]:
        return frozenset[str]().union(*(keys for name, keys in self.own.items() if is_chosen(name)))


def _is_everyday(key: str) -> bool:
    return key.isdigit() or len(key) == 1 or key in ordinary()


def approve_releases(verdicts: Verdicts) -> Verdicts:
    """Approve the Helm releases whose names the site shows anyway, as the start of their workloads' names."""
    releases = _index_releases(verdicts.found)
    named = frozenset(name for name, own in releases.items() if own and all(map(verdicts.is_approved, own)))
    approved = verdicts.approved | named
    if verdicts.decisions.objects == "publish":  # releases count among those, until a review has asked about them
        approved |= {name for name, own in releases.items() if not any(map(verdicts.entries.is_kept_private, own))}
    return replace(verdicts, approved=approved, named_by_workloads=named)


def _index_releases(found: Found) -> dict[str, list[str]]:
    """Return the applications that no object is called like, with the workloads whose names begin with theirs."""
    names = found["applications"].keys() - found["names"].keys() - found["workloads"].keys()
    releases: dict[str, list[str]] = {name: [] for name in names}
    for workload in found["workloads"].keys() - found["applications"].keys() if names else ():
        for name in names.intersection(accumulate(workload.split("-"), "{}-{}".format)):
            releases[name].append(workload)
    return releases
