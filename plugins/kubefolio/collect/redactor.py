"""Set up a redactor with the owner's decisions and alias key. Only this package may use one."""

from __future__ import annotations

import secrets

import msgspec

from kubefolio.collect.options import PrivacyOptions, PublishingOptions
from kubefolio.collect.public_repository import list_published
from kubefolio.collect.reading.listed_values import find_private_values
from kubefolio.collect.stated.name_filter import NameFilter
from kubefolio.facts.factset import FactSet
from kubefolio.privacy.aliases import (
    ALIAS,
    EXAMPLE_KEY,
    has_key,
    read_key,
    read_table,
    table_path,
    write_table,
)
from kubefolio.privacy.decisions import EVERYTHING, Decisions
from kubefolio.privacy.key_check import check_key
from kubefolio.privacy.names import Names, key_of
from kubefolio.privacy.redact import Redactor
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import Problem, ReportProblems, Severity


def make_redactor(settings: PrivacyOptions, shown: tuple[FactSet, ...], report: ReportProblems) -> Redactor:
    """Return the redactor for these facts. All that's public comes through here, so the key is checked here.

    Raises:
        SettingsError: `private_values` or the key can't be read, or `public.yml` needs another key.
    """
    private_values = find_private_values(settings, report)
    if any(facts.example for facts in shown):
        return Redactor(EVERYTHING, EXAMPLE_KEY, shown, private_values)
    decisions = read_decisions(settings)
    key = choose_key(settings, decisions, shown, report)
    approved = () if settings.public else list_published(shown)
    redactor = Redactor(decisions, key, shown, private_values, approved, settings.address)
    check_key(redactor.names, shown, read_table(settings.aliases), report, settings.aliases)
    return redactor


def read_decisions(settings: PrivacyOptions) -> Decisions:
    """Return the owner's decisions, in which the site's own host is public."""
    decisions = settings.public or settings.presumed or Decisions()
    if not settings.address:
        return decisions
    names = msgspec.structs.replace(decisions.names, publish=(*decisions.names.publish, settings.address))
    return msgspec.structs.replace(decisions, names=names)


def choose_key(
    settings: PrivacyOptions, decisions: Decisions, shown: tuple[FactSet, ...], report: ReportProblems
) -> bytes:
    """Return the owner's key. If there's none and a new one would be of no use, return one that isn't saved."""
    has_private_facts = any(facts.edition == "private" for facts in shown)
    if has_key(settings.aliases) or (has_private_facts and not _needs_old_key(decisions)):
        return read_key(settings.aliases, report)
    return secrets.token_bytes(32)


def _needs_old_key(decisions: Decisions) -> bool:
    """Return whether `public.yml` lists a name by its alias, which no new key could match to that name."""
    return any(map(ALIAS.fullmatch, (*decisions.names.alias, *decisions.names.hide)))


def find_lasting_key(settings: PrivacyOptions, report: ReportProblems) -> bytes | None:
    """Return the key that later collections will have too. Only the public edition creates one."""
    may_create = settings.edition == "public" and not _needs_old_key(read_decisions(settings))
    if not (may_create or has_key(settings.aliases)):
        return None
    notices: list[Problem] = []
    key = read_key(settings.aliases, notices.extend)
    if not has_key(settings.aliases):  # the redactor says that it can't be saved
        return None
    report(notices)
    return key


def make_name_filter(settings: PublishingOptions, facts: FactSet, report: ReportProblems) -> NameFilter:
    """Return what keeps the private names of these facts out of messages about the owner's statements."""
    divided = msgspec.structs.replace(facts, splits=settings.applications.splits)

    def find_names() -> Names:
        """Return the names of these facts. That's slow, so it only happens if a message needs them."""
        redactor = make_redactor(settings, (divided,), report)
        redactor.record_spellings(divided)
        return redactor.names

    return NameFilter(find_names)


def write_aliases(settings: PrivacyOptions, redactor: Redactor, report: ReportProblems) -> None:
    """Write the owner's table of aliases; at the default path, a failure is only a warning."""
    try:
        write_table(_list_aliases(redactor), table_path(settings.aliases))
    except SettingsError as error:
        if settings.aliases.table:
            raise
        report([Problem(Severity.ADVICE, str(error))])


def _list_aliases(redactor: Redactor) -> dict[str, str]:
    """Return the aliases of the site with their names, and those that only `public.yml` has, for a change of key."""
    names = redactor.names
    table = redactor.aliases.table()
    shown = set(table.values())
    listed = names.private_aliases.union(names.decisions.domains.alias)
    for name in (*names.own, *names.found["hosts"]) if listed else ():
        if names.alias_of(name) in listed and key_of(name) not in shown and not ALIAS.search(name):
            table[names.alias_of(name)] = key_of(name)
    return table
