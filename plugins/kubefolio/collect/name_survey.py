"""The clusters' names with the owner's decisions, for commands that ask about names and publish no facts."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from kubefolio.collect.edition import Edition
from kubefolio.collect.options import PrivacyOptions
from kubefolio.collect.redactor import choose_key, make_redactor, read_decisions
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.known import KnownValue, ScanNames
from kubefolio.privacy.names import Names
from kubefolio.privacy.redact import Redactor
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import ReportProblems, ignore


@frozen
class NameSurvey:
    """What a public edition of some facts would keep private."""

    names: Names
    known_values: tuple[KnownValue, ...]
    """The private values that the scan would look for."""
    show_by_mark: Mapping[Mark, Callable[[str], str]]
    """For each kind of text, such as a host, the function that returns its public form."""
    shown: tuple[FactSet, ...]
    """The facts that have these names."""


def survey_names(settings: PrivacyOptions, shown: tuple[FactSet, ...], report: ReportProblems = ignore) -> NameSurvey:
    """Return the names in the facts of all clusters. This checks the alias key, and creates one if there's none."""
    redactor = make_redactor(settings, shown, report)
    return NameSurvey(redactor.names, redactor.known_values, redactor.texts.by_mark, shown)


def survey_for_scan(settings: PrivacyOptions, shown: tuple[FactSet, ...]) -> Edition:
    """Return an edition without facts, which knows what the scan looks for. This checks the alias key too."""
    redactor = make_redactor(settings, shown, ignore)
    return Edition((), redactor.known_values, redactor.names, hidden_software=redactor.hidden_software)


def list_scan_names(settings: PrivacyOptions, facts: FactSet) -> ScanNames:
    """Return the names in private facts that no page shows. This neither needs a key nor creates one."""
    decisions = read_decisions(settings)
    key = choose_key(settings, decisions, (), ignore)
    redactor = Redactor(decisions, key, (facts,), address=settings.address)
    without_facts = Edition((), redactor.known_values, redactor.names, hidden_software=redactor.hidden_software)
    return without_facts.export_names()


def survey_with_old_key(decisions: Decisions, old_key: bytes, facts: FactSet) -> tuple[Names, dict[str, str]]:
    """Return a cluster's names under a key that is being replaced, and the name behind each alias that it gave."""
    redactor = Redactor(decisions, old_key, (facts,))
    redactor.redact(facts)  # an alias only gets into the table when a text is redacted
    return redactor.names, redactor.aliases.table()
