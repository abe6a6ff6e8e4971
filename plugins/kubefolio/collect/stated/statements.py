"""Add to the facts what the owner states."""

from __future__ import annotations

from collections.abc import Sequence

from kubefolio.collect.options import Statements
from kubefolio.collect.stated.name_filter import NO_NAMES, NameFilter
from kubefolio.collect.stated.site_applications import mark_site_applications
from kubefolio.collect.stated.stated_applications import state_applications
from kubefolio.collect.stated.stated_dependencies import state_dependencies
from kubefolio.collect.stated.stated_exposure import add_exposure
from kubefolio.facts.factset import FactSet
from kubefolio.model.data.stated_backups import state_backups
from kubefolio.support.errors import SettingsError
from kubefolio.support.problems import ReportProblems, ignore


def add_statements(
    facts: FactSet,
    stated: Statements,
    *,
    may_be_old: bool = False,
    report: ReportProblems = ignore,
    is_unattended: bool = False,
    name_filter: NameFilter = NO_NAMES,
    earlier: Sequence[FactSet] = (),
) -> FactSet:
    """Return the facts with what the owner states in `mkdocs.yml`: applications, exposure, backups and dependencies.

    A wrong name in `dependencies` raises SettingsError, or is only reported if the build `is_unattended`. With
    `may_be_old`, an unknown name there is no mistake, since the application may be newer than the facts.
    The aliases in `exposure` may also mean the names in `earlier` facts, which stand in for failed readings.
    """
    facts = mark_site_applications(facts, stated.decisions.deployment)
    facts = state_applications(facts, stated.applications, report, name_filter, stated.cluster_names)
    try:
        facts = add_exposure(facts, stated, earlier)
    except SettingsError:
        if not may_be_old:  # old facts only give their names to the scan, or go with new ones that have passed
            raise
    facts = state_backups(facts, stated.backups)
    return state_dependencies(
        facts,
        stated.dependencies,
        may_be_old=may_be_old,
        report=report if is_unattended else None,
        name_filter=name_filter,
        clusters=stated.cluster_names,
    )
