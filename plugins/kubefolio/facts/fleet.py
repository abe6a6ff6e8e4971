"""The clusters of a site."""

from collections.abc import Iterable, Iterator
from datetime import timedelta
from itertools import combinations
from typing import Any

import msgspec

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.census import Census
from kubefolio.facts.factset import KUBERNETES, FactSet, cluster_of, readings
from kubefolio.facts.named_kinds import lose_kinds
from kubefolio.facts.past.history import NO_HISTORY, History, State
from kubefolio.support.frozen import frozen


@frozen
class Cluster:
    name: str
    """The owner's name for it, a DNS label; empty if there's only one."""
    facts: FactSet
    max_age: timedelta = timedelta(hours=24)
    is_live: bool = True
    """False if it only has a snapshot."""
    past: History = NO_HISTORY
    is_site_starting: bool = False
    """Whether the site's own pods are starting, and the facts show them as they are once this build is served."""
    had_history: bool = True
    """False if nothing was recorded before this build."""
    last_states: tuple[State, ...] = ()
    """The history's last two states, before this build replaced today's."""
    has_real_names: bool = True
    """Whether this build read the real name of every application, and so can tell that a name is wrong."""
    collected_history: str = ""
    """The text of the history that came in a collector's encrypted snapshot."""
    census: Census | None = None
    """Its software before redaction, also what's hidden, and so apart from the facts. None in the private edition."""


Fleet = tuple[Cluster, ...]
"""All clusters of a site, in the owner's order."""


def unread(reason: Missing, kinds: Iterable[str] = ()) -> FactSet:
    """Return facts that are all Missing, for the same reason. `kinds` are the entries of that option."""
    nothing: dict[str, Reading[Any]] = {name: Reading(reason, reading.origin) for name, reading in readings(FactSet())}
    named = lose_kinds(kinds, reason, KUBERNETES.origin)
    return msgspec.structs.replace(
        FactSet(edition="public", named_kinds=named), **nothing
    )  # there is nothing to hide in it


def find_twins(fleet: Iterable[tuple[str, FactSet]]) -> Iterator[tuple[str, str]]:
    """Yield pairs of names that refer to the same cluster."""
    known = [(name, cluster) for name, facts in fleet if (cluster := cluster_of(facts))]
    yield from ((first_name, other) for (first_name, here), (other, there) in combinations(known, 2) if here == there)
