"""Aliases in the entries of `exposure`, as in `host-7dk2m9q.example@gateway/edge/name-b4x8k2c`."""

import re
from collections.abc import Callable, Collection, Iterable

from msgspec.structs import replace

from kubefolio.facts.exposure import StatedExposure, is_entry
from kubefolio.privacy.aliases import ALIAS, Aliases
from kubefolio.privacy.naming.keys import key_of
from kubefolio.support.errors import SettingsError

PART = re.compile(r"[^@/]+")
"""A host or a name in an entry."""
_WHOLE_ALIAS = re.compile(rf"(?<![a-z0-9]){ALIAS.pattern}(?![a-z0-9])")


def list_aliases(stated: StatedExposure | None) -> list[str]:
    """Return the aliases in all entries, each once."""
    entries = stated.entries if stated else ()
    return list(dict.fromkeys(_WHOLE_ALIAS.findall(" ".join(entries))))


def take_letters(alias: str) -> str:
    """Return the part of an alias that depends on the key and the name, and not on the name's kind."""
    return alias.partition("-")[2].removesuffix(".example")


def find_names(aliases: Collection[str], key: bytes, candidates: Iterable[str]) -> dict[str, str]:
    """Return the name behind each alias that one of the candidates has. It only takes as many as it needs."""
    code = Aliases(key, {}).code
    wanted = set(map(take_letters, aliases))
    found: dict[str, str] = {}
    tried: set[str] = set()
    for name in candidates:
        if name not in tried and (letters := take_letters(code(name))) in wanted:
            found[letters] = name
        tried.add(name)
        if len(found) == len(wanted):
            break
    else:  # `public.yml` has the alias of a name's words, whatever joins them
        for name in sorted(tried, key=lambda name: (-name.count("."), name)):
            found.setdefault(take_letters(code(key_of(name))), name)
    return {alias: found[take_letters(alias)] for alias in aliases if take_letters(alias) in found}


def reveal(stated: StatedExposure, name_by_alias: dict[str, str]) -> StatedExposure:
    """Return the option with real names. The alias of a name that has gone stays as it is."""

    def reveal_entry(entry: str) -> str:
        revealed = _WHOLE_ALIAS.sub(lambda alias: name_by_alias.get(alias[0], alias[0]), entry)
        if not is_entry(revealed):
            raise SettingsError(f"exposure: {entry} is the alias of no host. Write it as service/NAMESPACE/{entry}")
        return revealed

    return replace(change_entries(stated, reveal_entry), key="")


def change_entries(stated: StatedExposure, change: Callable[[str], str]) -> StatedExposure:
    """Return the option with each entry of each list changed."""
    internet = None if stated.internet is None else tuple(map(change, stated.internet))
    network = tuple(map(change, stated.network))
    unknown = tuple(map(change, stated.unknown))
    return replace(stated, internet=internet, network=network, unknown=unknown)
