"""Keep hidden applications out of the lists under `publish`. `public.yml` is committed, so it's public."""

from collections.abc import Collection, Iterable

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.privacy.applications.belongings import HiddenBelongings, list_applications
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.names import Names, list_key_runs
from kubefolio.privacy.review import NameGroup


class HiddenEntries:
    """Tells which entries would give a hidden application away: what only it has, and what has its name."""

    def __init__(self, names: Names, shown: Collection[FactSet]) -> None:
        self._names = names
        every = list(list_applications(shown)) if names.hides_any else []
        self._belongings = HiddenBelongings(every, names)

    def is_belonging(self, entry: str) -> bool:
        """Return whether only hidden applications have this host, image, repository or object."""
        return entry.lower() in self._belongings.entries

    def tells(self, entry: str) -> bool:
        """Return whether an entry is a belonging, or has a hidden name that the site doesn't publish."""
        if self.is_belonging(entry) or any(self._belongings.mark(entry)):
            return True
        return any(self._names.is_hidden(run) and self._names.verdicts.is_telling(run) for run in list_key_runs(entry))

    def is_in(self, decisions: Decisions) -> bool:
        """Return whether these decisions spell out a belonging."""
        return any(map(self.is_belonging, _list_entries(decisions)))


def keep_earlier_entries(decisions: Decisions, earlier: Names) -> Decisions:
    """Return a review's decisions without its new entries, which would make a hidden word count as published.

    That of a discreet program stays, since only such an entry can end its hiding.
    """
    kept = {*_list_entries(earlier.decisions), *(program.id for program in earlier.discreet)}
    return _remove_entries(decisions, set(_list_entries(decisions)) - kept)


def withhold_entries(
    decisions: Decisions, groups: Iterable[NameGroup], earlier: Names, now: Names, shown: Collection[FactSet]
) -> Decisions:
    """Return a review's decisions without the entries that tell of a hidden application, and correct its answers.

    `now` has the decisions of `keep_earlier_entries`. An earlier entry only goes if this review hides its application.
    """
    hidden_before = HiddenEntries(earlier, shown)
    hidden_now = HiddenEntries(now, shown)
    written = set(_list_entries(earlier.decisions))

    def is_withheld(entry: str) -> bool:
        if entry in written:
            return hidden_now.is_belonging(entry) and not hidden_before.is_belonging(entry)
        return hidden_now.tells(entry)

    withheld = set(filter(is_withheld, _list_entries(decisions)))
    own_aliases = set(decisions.names.alias)
    host_aliases = set(decisions.domains.alias)
    # Listed under an alias, `ledger-crds` would show the namespace, the version and the commits of `ledger`.
    to_hide = withheld & _list_lone_names(shown)
    for group in groups:
        names = {name for name in group.answers if not withheld.isdisjoint((name, f"*/{name.partition('/')[2]}"))}
        group.decide("alias", names)
        group.decide("hide", names & to_hide)
        # Without an entry, the next review would ask about these again.
        if group.kind == "names" and decisions.names.others == "ask":
            own_aliases.update(map(now.alias_of, names - to_hide))
        host_aliases.update(now.alias_of(host) for host in names & group.on_internet)
    hidden_aliases = {*decisions.names.hide, *map(now.alias_of, to_hide)}
    decisions = _remove_entries(decisions, withheld)
    return replace(
        decisions,
        names=replace(decisions.names, alias=tuple(sorted(own_aliases)), hide=tuple(sorted(hidden_aliases))),
        domains=replace(decisions.domains, alias=tuple(sorted(host_aliases))),
    )


def _list_lone_names(shown: Collection[FactSet]) -> set[str]:
    """Return the names of applications, without those whose entry would also hide the others in a namespace."""
    every = list(list_applications(shown))
    return {each.name for each in every} - {each.namespace for each in every if each.namespace != each.name}


def _list_entries(decisions: Decisions) -> tuple[str, ...]:
    return (*decisions.names.publish, *decisions.domains.publish)


def _remove_entries(decisions: Decisions, entries: Collection[str]) -> Decisions:
    names = tuple(name for name in decisions.names.publish if name not in entries)
    domains = tuple(domain for domain in decisions.domains.publish if domain not in entries)
    return replace(
        decisions,
        names=replace(decisions.names, publish=names),
        domains=replace(decisions.domains, publish=domains),
    )
