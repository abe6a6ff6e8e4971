"""The names by which the owner may refer to an application, in any link, note, block, measure or option.

A spelling is a name, alone or after a namespace: `wiki` or `family/wiki`. With several clusters, a cluster's name
may stand before either. The name is the full one, a former one, a short one, or the folder of the application's page.
The names of a unit that runs nothing mean the application that it has joined.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import product

from kubefolio.facts.factset import FactSet, once
from kubefolio.model.applications import Application, list_with_apart

Index = Mapping[str, list[Application]]
"""Applications by spelling."""

_SAFE = re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")
_OURS = re.compile(r".*-[0-9a-f]{8}")
"""The format of `hash_folder`: a name that already looks like this could be another application's folder."""


def index_by_name(known: Sequence[Application]) -> dict[str, list[Application]]:
    """Return applications by each of their spellings. A full name wins over a former one, and that over a short one.

    So if one part of a split keeps the name, the owner's notes, projects and dependencies stay with that part.
    """
    full: dict[str, list[Application]] = {}
    former: dict[str, list[Application]] = {}
    short: dict[str, list[Application]] = {}
    joined: dict[str, list[Application]] = {}
    joined_short: dict[str, list[Application]] = {}
    for application, folder in name_folders(known).items():
        home = application.namespace
        _add(full, application, product([home], (application.name, folder)))
        _add(former, application, (*application.former, *product([home], application.former_names)))
        _add(short, application, product([home], application.abbreviations))
        for unit in application.joined:
            if unit.has_page:
                _add(joined, application, ((unit.namespace, unit.name), *unit.former))
                _add(joined_short, application, product([unit.namespace], unit.abbreviations))
    return joined_short | short | joined | former | full


def _add(index: dict[str, list[Application]], application: Application, places: Iterable[tuple[str, str]]) -> None:
    spellings = []
    for namespace, name in places:
        spellings += [name, f"{namespace}/{name}"] if namespace else [name]
    for spelling in dict.fromkeys(spellings):
        meant = index.setdefault(spelling, [])
        if application not in meant[-1:]:
            meant.append(application)


@once
def index_listed(facts: FactSet) -> Index:
    """Return the applications that aren't hidden, by spelling; raise NotReadError if they weren't read."""
    return index_by_name([application for application in list_with_apart(facts) if not application.is_hidden])


def list_readings(written: str, cluster: str) -> tuple[str, str]:
    """Return the spellings to try in a cluster. A namespace that's called like the cluster comes first."""
    return written, written.removeprefix(f"{cluster}/")


def find_named[Named](index: Mapping[str, list[Named]], written: str, cluster: str = "") -> list[Named]:
    """Return what a spelling means in the index of one cluster."""
    return next((index[spelling] for spelling in list_readings(written, cluster) if spelling in index), [])


def is_short(spelling: str, application: Application) -> bool:
    """Return whether a spelling of an application has one of its short names."""
    name = spelling.rpartition("/")[2]
    return name in application.abbreviations and name not in application.former_names


def spell_out(index: Index, spelling: str) -> str:
    """Return a spelling with the full name in place of a short one, if that means the same applications."""
    meant = index[spelling]
    namespace, slash, _ = spelling.rpartition("/")
    full = f"{namespace}{slash}{meant[0].name}"
    return full if is_short(spelling, meant[0]) and index.get(full) == meant else spelling


def spell_alone(index: Index, application: Application) -> str:
    """Return a spelling that tells an application from its namesakes: `NAMESPACE/NAME`, or else its page's folder."""
    placed = f"{application.namespace}/{application.name}"
    if index.get(placed) == [application]:
        return placed
    unique = (spelling for spelling, meant in index.items() if meant == [application])
    return next(filter(_OURS.fullmatch, unique), placed)


def name_folders(known: Sequence[Application]) -> dict[Application, str]:
    """Return the folder of each application's page: its name, made unique if several have the same."""
    first_copies = {application.key: application for application in reversed(known)}
    names = Counter(application.name for application in first_copies.values())
    folders = {}
    for application in known:
        if first_copies[application.key] is not application:
            folders[application] = hash_folder(*application.environments, *application.key)
        elif names[application.name] == 1 and can_be_folder(application.name):
            folders[application] = application.name
        else:
            folders[application] = hash_folder(*application.key)
    return folders


def can_be_folder(name: str) -> bool:
    """Return whether a name can stand in a URL as it is."""
    return bool(_SAFE.fullmatch(name)) and not _OURS.fullmatch(name)


def hash_folder(*identity: str) -> str:
    """Return a folder name for any texts: safe in a URL, and unique through a hash."""
    text = "/".join(identity)
    words = re.sub(r"[^a-z0-9]+", "-", text.lower()).strip("-")[:48].strip("-")
    return f"{words}-{hashlib.sha256(text.encode()).hexdigest()[:8]}"
