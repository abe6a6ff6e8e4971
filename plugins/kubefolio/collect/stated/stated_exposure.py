"""Translate between the option `exposure` as it's committed, with aliases, and as the model needs it, without."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain

import msgspec

from kubefolio.collect.options import Statements
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import DeclaredNetwork
from kubefolio.model.reach.ways_in import list_entries
from kubefolio.model.zones import state_exposure
from kubefolio.privacy.aliases import (
    KEY,
    Aliases,
    AliasSettings,
    explain_key,
    has_fingerprint,
    has_key,
    read_key,
    read_table,
    table_path,
    write_table,
)
from kubefolio.privacy.entry_aliases import PART, change_entries, find_names, list_aliases, reveal, take_letters
from kubefolio.privacy.hosts import list_domains
from kubefolio.privacy.names import key_of
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import ignore

_NAME_IN_JSON = re.compile(r"\\.|([a-z0-9*][a-z0-9*._-]*)")
_RESTORE = f"Copy ~/.local/share/kubefolio/alias-key here, or set {KEY} (for a pod, the Secret kubefolio-aliases)"
_IF_LOST = "If the key is lost, run kubefolio review --old-key aliases.json, or delete exposure and run kubefolio init"


def add_exposure(facts: FactSet, settings: Statements, earlier: Sequence[FactSet] = ()) -> FactSet:
    """Return the facts with the site's `exposure`. `earlier` facts may later stand in for a failed reading."""
    return state_exposure(facts, resolve_exposure(facts, settings, earlier))


def resolve_exposure(
    facts: FactSet, settings: Statements, earlier: Sequence[FactSet] = (), key: bytes | None = None
) -> StatedExposure | None:
    """Return the site's `exposure` with the real names that its aliases have in these facts.

    A public snapshot has its verdicts already, and needs no key. Pass a `key` that is about to be replaced.

    Raises:
        SettingsError: the key is missing or another one, so that an exposed host could look private.
    """
    stated = _reveal_aliases(facts, settings, earlier, key)
    moved = _list_moved_entries(facts) if stated else {}
    return change_entries(stated, lambda entry: moved.get(entry, entry)) if stated and moved else stated


def _list_moved_entries(facts: FactSet) -> dict[str, str]:
    """Return the entries for what charts install outside their application's destination, by their former spelling.

    `init` used to save them with the destination's namespace. Without a match, a public Service would look private.
    """
    moved = {}
    present = {f"service/{service.namespace}/{service.name}" for service in seen(facts.services)}
    for application in seen(facts.declared_applications):
        network = application.network or DeclaredNetwork()
        for kind, objects in (("service", network.services), ("workload", network.on_nodes)):
            for each in objects:
                entry = f"{kind}/{each.namespace}/{each.name}"
                present.add(entry)
                if any((hop.namespace, hop.name) == (each.namespace, each.name) for hop in network.guessed):
                    moved[f"{kind}/{application.namespace}/{each.name}"] = entry
    return {former: entry for former, entry in moved.items() if former not in present}


def _reveal_aliases(
    facts: FactSet, settings: Statements, earlier: Sequence[FactSet], key: bytes | None
) -> StatedExposure | None:
    stated = settings.exposure
    aliases = list_aliases(stated)
    if stated is None or not aliases or facts.edition == "public" or facts.example:
        return stated
    if key:
        return reveal(stated, find_names(aliases, key, list_candidates(facts, *earlier)))

    key = read_exposure_key(settings)
    name_by_alias = find_names(aliases, key, list_candidates(facts, *earlier))
    if not (name_by_alias or _find_fingerprint(settings) or _is_in_table(aliases, key, settings.aliases)):
        fingerprint = Aliases(key, {}).identify_key()
        raise SettingsError(
            f"exposure: no alias matches a name, so this may be another alias key. {_RESTORE}. "
            f"If the key is right and those names are gone, add this to exposure: key: {fingerprint}"
        )
    record_aliases(name_by_alias, key, settings.aliases)
    return reveal(stated, name_by_alias)


def read_exposure_key(settings: Statements) -> bytes:
    """Return the key of the aliases in `exposure`, or raise a SettingsError. This never creates one."""
    fingerprint = _find_fingerprint(settings)
    cause = "there's no alias key here"
    if has_key(settings.aliases):
        key = read_key(settings.aliases, ignore)
        if not fingerprint or has_fingerprint(fingerprint, key):
            return key
        cause = "they were made with another alias key"
    advice = explain_key(settings.aliases, partial(has_fingerprint, fingerprint)) or _RESTORE
    raise SettingsError(f"exposure: its aliases can't be read, since {cause}. {advice}. {_IF_LOST}")


def _find_fingerprint(settings: Statements) -> str:
    """Return what identifies the key. Aliases that the owner has copied by hand have the key of `public.yml`."""
    own = settings.exposure.key if settings.exposure else ""
    return own or (settings.public.key if settings.public else "")


def _is_in_table(aliases: Sequence[str], key: bytes, settings: AliasSettings) -> bool:
    """Return whether this key gave one of the aliases to a name in the owner's table."""
    return bool(find_names(aliases, key, map(str, read_table(settings).values())))


def record_aliases(name_by_alias: dict[str, str], key: bytes, settings: AliasSettings) -> None:
    """Add aliases to the owner's table, where they can look them up, and a change of key finds them."""
    code = Aliases(key, {}).code
    table = read_table(settings)
    new = {}
    for alias, name in name_by_alias.items():
        if alias not in table:
            new[alias] = name if take_letters(code(name)) == take_letters(alias) else key_of(name)
    with suppress(SettingsError):  # a pod may have no place for it, and the public edition says so
        write_table(new, table_path(settings))


def list_names_of_ways(*fact_sets: FactSet) -> Iterator[str]:
    """Yield the hosts, their domains, and the names in the entries of all ways in."""
    for entry in chain.from_iterable(map(list_entries, fact_sets)):
        for part in PART.findall(entry.lower()):
            yield part
            yield from list_domains(part)


def list_candidates(*fact_sets: FactSet) -> Iterator[str]:
    """Yield every name that an entry could mean: first those of the ways in, and then any word of the facts.

    The second part is slower, but a route that has no way in at present must not lose its entry.
    """
    with_names = [facts for facts in fact_sets if facts.edition == "private"]
    yield from list_names_of_ways(*with_names)
    for facts in with_names:
        text = msgspec.json.encode(facts, enc_hook=str).decode().lower()
        for word in set(_NAME_IN_JSON.findall(text)):
            yield word
            yield from list_domains(word)
