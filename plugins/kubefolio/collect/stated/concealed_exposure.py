"""Give an answer about exposure the form in which it's safe to commit."""

from __future__ import annotations

from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.collect.name_survey import NameSurvey, survey_names
from kubefolio.collect.options import PublishingOptions
from kubefolio.collect.site_key import refuse_foreign_key
from kubefolio.collect.stated.stated_exposure import list_names_of_ways, record_aliases
from kubefolio.facts.editions import Mark
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.model.reach.suggestions import SOME_SERVICE
from kubefolio.privacy.aliases import ALIAS, KEY, Aliases, has_key, read_key
from kubefolio.privacy.entry_aliases import change_entries, list_aliases
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import ignore

_OF_APPLICATIONS = ("service", "workload")


class Concealed(NamedTuple):
    """The option as it's written, and what its new aliases stand for."""

    option: StatedExposure
    name_by_alias: dict[str, str]


def conceal_exposure(stated: StatedExposure, shown: tuple[FactSet, ...], settings: PublishingOptions) -> Concealed:
    """Return the option with an alias for each host and name that isn't public, and with the key's fingerprint.

    Raises:
        SettingsError: this computer's key isn't the site's, or can't be saved.
    """
    if all(entry in ("*", "nodes", SOME_SERVICE) for entry in stated.entries):
        return Concealed(stated, {})
    refuse_foreign_key(settings, "exposure can't get its aliases")
    concealer = _Concealer(shown, settings)
    option = change_entries(stated, concealer.conceal)
    if not list_aliases(option):
        return Concealed(replace(option, key=""), {})
    if not has_key(settings.aliases):
        raise SettingsError(f"exposure needs an alias key, and none can be saved here. Set {KEY}")
    record_aliases(concealer.name_by_alias, concealer.key, settings.aliases)
    return Concealed(replace(option, key=Aliases(concealer.key, {}).identify_key()), concealer.name_by_alias)


class _Concealer:
    """Replaces the private parts of entries."""

    def __init__(self, shown: tuple[FactSet, ...], settings: PublishingOptions) -> None:
        self.survey: NameSurvey = survey_names(settings, shown)
        self.key = read_key(settings.aliases, ignore)
        self.name_by_alias: dict[str, str] = {}
        self._by_hand = set(settings.exposure.entries if settings.exposure else ())
        self._candidates = set(list_names_of_ways(*shown)) if self._by_hand else set()

    def conceal(self, entry: str) -> str:
        if entry in ("*", "nodes", SOME_SERVICE):
            return entry
        subject, at, entrance = entry.rpartition("@")
        kind, _, path = entrance.partition("/")
        if not path:
            return self._conceal_host(entry, entry)
        if "/" in subject:
            subject = self._conceal_path(subject, entry, is_application=True)
        elif subject:
            subject = self._conceal_host(subject, entry)
        path = self._conceal_path(path, entry, is_application=kind.lower() in _OF_APPLICATIONS)
        return f"{subject}{at}{kind}/{path}"

    def _conceal_host(self, host: str, entry: str) -> str:
        wildcard = "*." if host.startswith("*.") else ""
        name = host.removeprefix(wildcard)
        is_shown = self.survey.show_by_mark[Mark.HOST](name) == name
        return host if is_shown else wildcard + self._give_alias(name, entry, is_host=True)

    def _conceal_path(self, path: str, entry: str, *, is_application: bool) -> str:
        """An application's name needs an approval, even a common one: the owner may yet hide it in their review."""
        parts = []
        for name in path.split("/"):
            is_shown = self.survey.show_by_mark[Mark.NAME](name) == name
            lacks_approval = is_application and not self.survey.names.is_public(name)
            parts.append(name if is_shown and not lacks_approval else self._give_alias(name, entry))
        return "/".join(parts)

    def _give_alias(self, name: str, entry: str, *, is_host: bool = False) -> str:
        """Return a name's alias. What the owner wrote stays if no way in has it: no build could read its alias."""
        if ALIAS.search(name) or (entry in self._by_hand and name.lower() not in self._candidates):
            return name
        alias = Aliases(self.key, {}).code(name.lower(), kind="host" if is_host else "name")
        self.name_by_alias[alias] = name.lower()
        return alias
