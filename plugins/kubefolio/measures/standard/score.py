"""Run all checks for all applications, and measure the results."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cached_property

import msgspec

from kubefolio.facts.base import UNREAD, Missing, NotReadError, Origins, Partial, collect_origins, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, known_workloads, seen
from kubefolio.measures.base import Measure, Value, share
from kubefolio.measures.standard.rules import RULES, Context, Finding, Outcome, Rule, Subject
from kubefolio.measures.standard.settings import Standard, Thresholds
from kubefolio.model.applications import Application, applications
from kubefolio.model.security.workload_security import Protection
from kubefolio.model.status.partial_look import find_unread_workload
from kubefolio.support.frozen import frozen
from kubefolio.support.language import Message, current_language

COUNTED: tuple[Outcome, ...] = ("pass", "fail")
"""Only these count for a share."""


@frozen
class Score:
    application: Application
    findings: Mapping[str, Finding]
    """By the check's ID."""

    def count(self, *outcomes: Outcome) -> int:
        return sum(finding.outcome in outcomes for finding in self.findings.values())

    @cached_property
    def counted(self) -> int:
        return self.count(*COUNTED)


@frozen
class Scorecard:
    """The results of all applications in this cluster."""

    rules: tuple[Rule, ...]
    scores: tuple[Score, ...]
    standard: Standard

    @cached_property
    def by_application(self) -> Mapping[Application, Score]:
        return {score.application: score for score in self.scores}

    def outcomes(self, rule: str) -> Mapping[Outcome, tuple[Score, ...]]:
        by_outcome: dict[Outcome, list[Score]] = defaultdict(list)
        for score in self.scores:
            by_outcome[score.findings[rule].outcome].append(score)
        return {outcome: tuple(scores) for outcome, scores in by_outcome.items()}


def list_rules(standard: Standard) -> tuple[Rule, ...]:
    """Return the checks that are on. The owner's thresholds are added to the text."""
    return tuple(_explain(rule, standard.of(rule.id)) for rule in RULES if rule.id not in standard.off)


def _explain(rule: Rule, thresholds: Thresholds) -> Rule:
    changed = msgspec.to_builtins(thresholds)
    if not changed:
        return rule
    told = ", ".join(
        f"{name}: {', '.join(value) if isinstance(value, tuple) else value}" for name, value in changed.items()
    )
    text = Message("{checked} Changed for this site: {thresholds}.", checked=Message(rule.checked), thresholds=told)
    return replace(rule, checked=text)


def score_all(facts: FactSet, standard: Standard) -> Scorecard:
    if not seen(*pick(facts, WORKLOAD_FIELDS)):
        known_workloads(facts)  # raises with the reason
    scored = [candidate for candidate in applications(facts) if candidate.is_local]
    tenants: dict[str, set[str]] = defaultdict(set)
    for application in scored:
        for running in (*application.workloads, *application.pods):
            tenants[running.namespace].add(application.name)
    context = Context(facts, Protection(facts), {place: frozenset(names) for place, names in tenants.items()})
    rules = list_rules(standard)
    scores = (
        Score(scored_application, _check(scored_application, context, rules, standard)) for scored_application in scored
    )
    return Scorecard(rules, tuple(scores), standard)


def _check(
    application: Application, context: Context, rules: tuple[Rule, ...], standard: Standard
) -> Mapping[str, Finding]:
    """Run all checks; an exemption replaces a failure."""
    findings = {}
    usual = Subject(application, context, Thresholds())  # shared, since it finds the workloads once
    changed = dict(standard.thresholds)
    gitops = application.gitops if application.workloads else None  # it doesn't list what operators create
    gap = find_unread_workload(application.namespace, gitops, context.facts)
    names = (application.name, *application.former_names)
    spellings = (*names, *(f"{application.namespace}/{name}" for name in names))
    for rule in rules:
        subject = replace(usual, thresholds=changed[rule.id]) if rule.id in changed else usual
        try:
            finding = rule.check(subject)
        except NotReadError as error:
            finding = Finding("unknown", error.missing.missing, error.missing.cause)
        settled = "pass" if rule.id == "metrics" else "fail"  # the outcome for which one workload is enough
        if gap and finding.outcome != settled:
            finding = Finding("unknown", gap.missing, gap.cause)
        exemptions = (standard.exemption(spelling, rule.id) for spelling in spellings)
        exempt = next(filter(None, exemptions), None) if finding.outcome == "fail" else None
        findings[rule.id] = Finding("exempt", exempt.reason) if exempt else finding
    return findings


class Scorer:
    """Checks all applications, and keeps the last result: measures and pages need the same one."""

    def __init__(self, standard: Standard) -> None:
        self.standard = standard
        self.rules = RULES
        self._last: tuple[FactSet, str, Scorecard, Origins] | None = None

    @cached_property
    def measures(self) -> tuple[Measure, ...]:
        return build_measures(self)

    def __call__(self, facts: FactSet) -> Scorecard:
        language = current_language().code
        if self._last is None or self._last[0] is not facts or self._last[1] != language:
            with collect_origins() as origins:
                self._last = (facts, language, score_all(facts, self.standard), origins)
        note_origins(*self._last[3])
        return self._last[2]


WHAT_COUNTS = Message(
    "Exemptions and checks that don't apply or have no result aren't counted, nor are app-of-apps parents and "
    "applications in other clusters."
)


def build_measures(scorer: Scorer) -> tuple[Measure, ...]:
    return (
        Measure(
            "scorecard.share",
            "Checks passed",
            Message("Share of all checks that applications pass. {how}", how=WHAT_COUNTS),
            lambda facts: _share(
                finding for score in _list_all_scores(scorer, facts) for finding in score.findings.values()
            ),
            "ratio",
        ),
        Measure(
            "scorecard.applications",
            "Applications passing all checks",
            "Applications that pass at least one check, and have none that fails or is undecided. An exemption isn't "
            "a failure.",
            lambda facts: sum(map(_passes, _list_all_scores(scorer, facts))),
        ),
        *(_measure_rule(scorer, rule) for rule in list_rules(scorer.standard)),
    )


def _measure_rule(scorer: Scorer, rule: Rule) -> Measure:
    return Measure(
        f"scorecard.{rule.id.replace('-', '_')}",
        Message("Check passed: {name}", name=Message(rule.title)),
        Message(
            "Share of the checked applications that pass, without exempt ones. {checked}", checked=Message(rule.checked)
        ),
        lambda facts: _share(score.findings[rule.id] for score in _list_all_scores(scorer, facts)),
        "ratio",
    )


def _list_all_scores(scorer: Scorer, facts: FactSet) -> tuple[Score, ...]:
    """Return the scores for a total, or raise NotReadError: an unread kind may hide the applications that fail."""
    known_workloads(facts)
    if gap := find_gap(facts.pods, tolerate=NEWER_KINDS):  # an operator's pods have no workload
        note_origins(msgspec.structs.replace(facts.pods.origin, partial=Partial(gap)))
    return scorer(facts).scores


def _check_known(findings: Iterable[Finding]) -> None:
    for finding in findings:
        if finding.cause in UNREAD:
            raise NotReadError(Missing(finding.detail, finding.cause))


def _passes(score: Score) -> bool:
    if not score.count("fail"):
        _check_known(score.findings.values())
    return score.count("pass") > 0 and not score.count("fail", "unknown")


def _share(findings: Iterable[Finding]) -> Value:
    """Return the share that passes; if nothing can be checked, the first reason."""
    all_findings = tuple(findings)
    _check_known(all_findings)
    passed, failed = (sum(finding.outcome == outcome for finding in all_findings) for outcome in COUNTED)
    undecided = [Missing(finding.detail, finding.cause) for finding in all_findings if finding.cause]
    return undecided[0] if undecided and not passed + failed else share(passed, passed + failed)


SCORER = Scorer(Standard())
"""With the default settings."""
