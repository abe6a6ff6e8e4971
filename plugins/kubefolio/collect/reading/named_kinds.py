"""Fit the named kinds of saved facts to the option `kinds`, which may have changed since."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.kind_names import is_full_name, list_full_names
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.model.zones import has_only_git
from kubefolio.support.language import Message
from kubefolio.support.problems import ReportProblems


def select_named(saved: FactSet, entries: Sequence[str], report: ReportProblems) -> FactSet:
    """Return a snapshot's facts with the kinds in `entries`, the option `kinds`, and warn of each that it lacks.

    A public snapshot only has the kinds whose counts the site uses. It lacks the others on purpose.
    """
    if not entries:
        return replace(saved, named_kinds=()) if saved.named_kinds else saved
    from kubefolio.sources.named_kinds import label, list_warnings  # noqa: PLC0415  # few sites need it

    recorded = {kind.name: kind for kind in saved.named_kinds}
    if saved.edition == "public":
        entries = [entry for entry in entries if entry in recorded or not is_full_name(entry)]
    origin = Origin("gitops" if has_only_git(saved) else "kubernetes", "")
    named = []
    for name in list_full_names(entries):
        reason = Missing(Message("the snapshot was saved without {kind}", kind=label(name)), "not-recorded")
        named.append(recorded.get(name) or NamedKind(name, Reading(reason, origin)))
    kinds_by_name = {name: (kind.kind,) for name, kind in recorded.items() if kind.kind}
    report(list_warnings(entries, named, kinds_by_name))
    return replace(saved, named_kinds=tuple(named))


def complete_named(
    live: FactSet, saved: FactSet, choose: Callable[[Reading[Any], Reading[Any]], Reading[Any]]
) -> tuple[NamedKind, ...]:
    """Return the live named kinds, with the saved one in place of each that can't be read now.

    `choose` takes a kind's live and saved counts, and returns those to show. Saved counts come with the saved rows, so
    that the two agree.
    """
    recorded = {kind.name: kind for kind in saved.named_kinds}
    named = []
    for kind in live.named_kinds:
        counts = choose(kind.counts, recorded[kind.name].counts) if kind.name in recorded else kind.counts
        named.append(kind if counts is kind.counts else replace(recorded[kind.name], counts=counts))
    return tuple(named)
