"""The evidence page: every target, claim and measure on hand-written pages, with its source."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import chain

from markupsafe import Markup

from kubefolio.claims import ClaimResult
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import readings
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.history import History
from kubefolio.measures import Measurement
from kubefolio.privacy.gate import SIGNATURE
from kubefolio.rendering.components.diagnosis import hide_diagnosis
from kubefolio.rendering.components.encode import printable
from kubefolio.rendering.components.links import DATA, EVIDENCE, MEASURES, relative
from kubefolio.rendering.components.sparkline import Trends
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.components.verdict import anchor, format_target, is_unavailable, list_sources, word_verdict
from kubefolio.rendering.last_miss import describe_last_miss
from kubefolio.rendering.pages.base import File, Page, PageData, list_as_json
from kubefolio.rendering.pages.measures.view import read_promql
from kubefolio.rendering.pages.parts import Link
from kubefolio.rendering.result_days import read_days
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known


@frozen
class ClaimProof:
    """A claim or a measure with its evidence."""

    id: Markup
    title: str
    value: Markup
    """The measured value; empty if only the owner can vouch for it."""
    state: MarkedState | None
    """The verdict; None for a measure without a target."""
    target: str
    how: str
    """What was counted, or why it can't be measured."""
    source: str
    trend: tuple[str, Markup] | None = None
    """How its value changed, in words and as a drawing."""
    measure: str = ""
    """What the value counts, unless the title says so."""
    reason: str = ""
    """Why its value doesn't decide the verdict."""
    days: str = ""
    """On how many days a result reached its target."""
    last_miss: str = ""
    """What it showed before its data disappeared, if that was off target."""
    expression: str = ""
    """The PromQL or JMESPath of an owner's measure, since nothing checks the owner's description of it."""


@frozen
class EvidenceView:
    """Data of `page.md.j2`."""

    proofs: tuple[ClaimProof, ...]
    read_at: datetime | None
    further: list[Link]
    signed: bool
    is_chosen: bool = False
    """Whether the site has only the results that the owner chose."""


def build_pages(
    page_data: PageData, overview: str = "", pasts: Mapping[str, History] | None = None
) -> tuple[Page, ...]:
    """Return the page; with several clusters, the one about all of them has their `overview` and their `pasts`."""
    view = EvidenceView(
        proofs=tuple(_list_proofs(page_data, pasts or {})),
        read_at=page_data.checked_at,
        further=_list_further_pages(overview),
        signed=SIGNATURE in page_data.site.exceptions,
        is_chosen=not page_data.site.shows_audit,
    )
    title = tr("How the numbers are checked")
    description = tr("Where the numbers on this site come from.")
    return (Page(EVIDENCE, "evidence/page.md.j2", title, description, view, _needs(page_data)),)


def _list_further_pages(overview: str) -> list[Link]:
    if overview:
        return [Link(tr("All clusters"), relative(EVIDENCE, overview))]
    return [
        Link(tr("All measures"), relative(EVIDENCE, MEASURES)),
        Link(tr("When each source was read"), relative(EVIDENCE, DATA)),
    ]


def _list_proofs(page_data: PageData, pasts: Mapping[str, History]) -> Iterator[ClaimProof]:
    """Yield targets, then claims and results as the owner ordered them, then the other measures on their pages."""
    verdicts = [verdict for verdict in page_data.verdicts if not _is_unavailable_target(page_data, verdict, pasts)]
    verdicts.sort(key=lambda verdict: not verdict.claim.is_target)
    for verdict in verdicts:
        yield _prove_claim(page_data, verdict, pasts)
    judged = {verdict.claim.id for verdict in verdicts}
    for name in page_data.site.shown:
        if name in page_data.measured and name not in judged:
            yield _prove_measure(page_data, page_data.measured[name])


def _is_unavailable_target(page_data: PageData, verdict: ClaimResult, pasts: Mapping[str, History]) -> bool:
    taken = verdict.taken
    if not (verdict.claim.is_target and taken):
        return False
    past = pasts.get(parse_measure_name(taken.measure.id).cluster, page_data.site.past)
    return is_unavailable(taken.value) and not Trends(past).has_record(taken)


def _prove_claim(page_data: PageData, verdict: ClaimResult, pasts: Mapping[str, History]) -> ClaimProof:
    claim = verdict.claim
    state = word_verdict(verdict)
    if verdict.taken is None:
        return ClaimProof(anchor(claim.id), claim.sentence, Markup(), state, target="", how=claim.excuse, source="")
    measured = _prove_measure(page_data, verdict.taken)
    reason = tr_known(verdict.reason)
    is_missing = isinstance(verdict.taken.value, Missing)
    past = pasts.get(parse_measure_name(verdict.taken.measure.id).cluster, page_data.site.past)
    days = read_days(verdict, past) if claim.is_result else None
    return replace(
        measured,
        id=anchor(claim.id),
        title=claim.sentence,
        measure="" if claim.sentence == measured.title else measured.title,
        state=state,
        target=format_target(verdict),
        how=(reason or measured.how) if is_missing else measured.how,
        reason="" if is_missing else reason,
        days=days.summary if days else "",
        last_miss=describe_last_miss(verdict, past),
    )


def _prove_measure(page_data: PageData, taken: Measurement) -> ClaimProof:
    taken = taken if page_data.site.is_private else hide_diagnosis(taken)
    return ClaimProof(
        id=anchor(taken.measure.id),
        title=tr_known(taken.measure.title),
        value=printable(taken),
        state=None,
        target="",
        how=_explain(taken),
        source="" if is_unavailable(taken.value) else list_sources(taken),
        trend=page_data.trends.find(taken),
        expression=_find_expression(page_data, taken),
    )


def _find_expression(page_data: PageData, taken: Measurement) -> str:
    """Return how the owner computes a value. An expression without a value may ask for a name that's private."""
    if not taken.measure.is_owners or isinstance(taken.value, Missing):
        return ""
    return taken.measure.expression or read_promql(page_data, taken.measure.query)


def _explain(taken: Measurement) -> str:
    """Return what was counted; for a missing value, why it wasn't."""
    if isinstance(taken.value, Missing):
        return tr_known(taken.value.missing)
    how = f"{tr_known(taken.measure.definition)} {taken.note}".strip()
    if taken.total is None:
        return how
    return tr("{how} The total: {definition}", how=how, definition=tr_known(taken.total.measure.definition))


def build_files(page_data: PageData) -> tuple[File, ...]:
    """Return `evidence.json`."""
    return (File("evidence.json", list_as_json(page_data, "claims", map(_describe, page_data.verdicts))),)


def _needs(page_data: PageData) -> tuple[str, ...]:
    """Return the FactSet fields behind the measures of all claims."""
    origins = set(chain.from_iterable(verdict.origins for verdict in page_data.verdicts))
    return tuple(name for name, reading in readings(page_data.facts) if reading.origin in origins)


def _describe(verdict: ClaimResult) -> dict[str, object]:
    claim = verdict.claim
    taken = verdict.taken
    stated: dict[str, object] = {
        "id": claim.id,
        "says": claim.says,
        "verdict": verdict.outcome,
        "reason": verdict.reason or None,
        "severity": claim.severity,
        "owner": claim.owner or None,
        "file": claim.place.file,
        "line": claim.place.line,
    }
    if not taken:
        return stated
    total = {"total_measure": taken.total.measure.id, "total": taken.total.value} if taken.total else {}
    return stated | {
        "measure": taken.measure.id,
        "definition": taken.measure.definition,
        "unit": taken.measure.unit,
        "window": claim.window or taken.measure.window or None,
        "expected": claim.expect,
        "tolerance": claim.tolerance or None,
        "observed": None if isinstance(taken.value, Missing) else taken.value,
        "observed_text": replace(taken, total=None).text,  # as in facts.json
        "so_far": verdict.is_so_far,
        "observed_at": taken.observed_at,
        "sources": sorted({origin.source for origin in taken.origins}),
        "from_snapshot": any(origin.from_snapshot for origin in taken.origins),
        **total,
    }
