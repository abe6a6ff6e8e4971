"""Tables of results as HTML: each row with today's value, its verdict and the last 30 days."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime

from markupsafe import Markup

from kubefolio.claims import Claim, ClaimResult
from kubefolio.claims.ledger import TypedTarget
from kubefolio.claims.results import (
    Columns,
    find_measure_name,
    find_units,
    is_checked_otherwise,
    read_target,
    strip_markup,
)
from kubefolio.facts.base import Missing
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.history import History
from kubefolio.measures import Measurement
from kubefolio.measures.traffic import describe_probe_share
from kubefolio.rendering.components.diagnosis import NO_DATA
from kubefolio.rendering.components.encode import encode, fill, render_measurement
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.components.verdict import evidence_of, state_of_verdict, word_verdict
from kubefolio.rendering.last_miss import describe_last_miss
from kubefolio.rendering.result_days import Days, read_days
from kubefolio.rendering.templates import environment
from kubefolio.support.errors import PageError
from kubefolio.support.files import package_path
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_percent, localise, tr, tr_known

_TABLE = re.compile(r"<table\b[^>]*>(?:(?!<table\b).)*?</table>", re.DOTALL)
_ROW = re.compile(r"<tr\b[^>]*>(.*?)</tr>", re.DOTALL)
_CELL = re.compile(r"<t[hd]\b[^>]*>(.*?)</t[hd]>", re.DOTALL)
_LINK = re.compile(r"""<a\s[^>]*?href=["']?result:[^>]*>(.*?)</a>""", re.DOTALL)
_FINAL_UNIT = re.compile(r" [^\d\s]+$")
_DECIMAL_POINT = re.compile(r"\.(?=\d)")
_NOTES = re.compile(r"(notes?|comments?|details?|notas?|comentarios?|detalles?)", re.IGNORECASE)
"""Headings that a note needn't repeat."""


@frozen
class ResultRow:
    """Data of a row in `results.html.j2`."""

    title: Markup
    notes: list[Markup]
    value: Markup
    target: str
    """In the owner's words."""
    state: MarkedState | None
    """None if the value is a claim or a measure without a verdict here."""
    reason: str = ""
    """Why we can't tell, unless the value's qualifier says so."""
    days: Days | None = None
    observed_at: datetime | None = None
    probe_share: float = 0
    last_miss: str = ""
    """What it showed before its data disappeared, if that was off target."""


@frozen
class ResultTables:
    """Renders the tables of results on a page."""

    verdicts: Collection[ClaimResult]
    pasts: Mapping[str, History]
    """The history of each cluster, by its name."""
    adapt: Callable[[str, str], str]
    page: str
    """The page's address."""
    path: str
    """Its file, below docs/."""

    def replace_tables(self, html: str) -> str:
        """Return the page's HTML with our table in place of each one that links to a result, or raise PageError."""
        return _TABLE.sub(self._render_table, html) if "result:" in html else html

    def _render_table(self, table: re.Match[str]) -> str:
        headings, *rows = [list(map(Markup, _CELL.findall(row))) for row in _ROW.findall(table[0])] or [[]]
        columns = Columns.find(headings, rows) if _LINK.search(table[0]) else None
        if columns is None or any(len(cells) != len(headings) for cells in rows):
            return table[0]
        read = [self._read_row(headings, cells, columns) for cells in rows]
        template = environment(package_path("rendering")).get_template("results.html.j2")
        has_days = any(row.days for row in read)
        measured_at = min((row.observed_at for row in read if row.observed_at), default=None)
        probe_share = max((row.probe_share for row in read), default=0)
        return template.render(
            what=headings[0],
            value=headings[columns.value],
            rows=read,
            has_days=has_days,
            measured_at=measured_at,
            probe_share=format_percent(probe_share, 0) if probe_share else "",
        )

    def _read_row(self, headings: Sequence[Markup], cells: Sequence[Markup], columns: Columns) -> ResultRow:
        value = cells[columns.value]
        target = "" if columns.target is None else strip_markup(cells[columns.target]).strip("-–—")  # noqa: RUF001
        target = _use_signs(target)
        notes = [_label(headings[index], cells[index]) for index in columns.notes if cells[index].strip(" -")]
        name = find_measure_name(value)
        if not name:
            state = None if is_checked_otherwise(value) else state_of_verdict("stated")
            return ResultRow(cells[0], notes, Markup(_LINK.sub(r"\1", value)), target, state)  # noqa: S704  # the page's own
        units = find_units(cells[0], headings[columns.target or 0], headings[columns.value])
        verdict = self._find_verdict(name, target, units)
        taken = verdict.taken
        assert taken  # noqa: S101  # it has a measure
        if strip_markup(beside := _LINK.sub("", value)):
            notes.append(Markup(beside))  # noqa: S704  # the page's own
        title = tr_known(taken.measure.title)
        if title.casefold() == strip_markup(cells[0]).casefold():  # the owner's may say more than is measured
            title = ""
        if subject := ", ".join(filter(None, (title, taken.scope))):
            notes.insert(0, encode(subject))
        words = _qualify(taken)
        qualifier = fill(" <small>{}</small>", encode(words)) if words else Markup()
        number = render_measurement(taken, encode(taken.amount) + qualifier)
        is_explained = words or taken.form == "range" or verdict.reason == NO_DATA
        link = fill('<a class="kf-fact" href="{}">{}</a>', evidence_of(verdict.claim.id, self.page), number)
        past = self.pasts.get(parse_measure_name(taken.measure.id).cluster, ())
        return ResultRow(
            title=cells[0],
            notes=notes,
            value=Markup(self.adapt(link, self.page)),  # noqa: S704  # it was HTML before
            target=_spell_target(verdict.claim, target, taken.measure.unit),
            state=word_verdict(verdict),
            reason="" if is_explained else tr_known(verdict.reason),
            observed_at=None if isinstance(taken.value, Missing) else taken.observed_at,
            days=read_days(verdict, past),
            probe_share=taken.probe_share,
            last_miss=describe_last_miss(verdict, past),
        )

    def _find_verdict(self, measure: str, target: str, units: Sequence[str]) -> ClaimResult:
        """Return the verdict of a row with this measure and target, if possible of one on this page."""
        rows = [verdict for verdict in self.verdicts if verdict.claim.is_result and verdict.claim.measure == measure]
        same = [verdict for verdict in rows if _has_target(verdict.claim, target)]
        if not same:
            raise PageError(f"result:{measure} isn't checked. Type its table in the page itself, without macros")
        same = [verdict for verdict in same if verdict.claim.place.file.endswith(f"/{self.path}")] or same
        # A footnote or a macro in a title can hide its unit from either the Markdown or the HTML.
        with_units = (verdict for verdict in same if verdict.claim.typed and verdict.claim.typed.units == units)
        return next(with_units, same[0])


def _qualify(taken: Measurement) -> str:
    """Return the words below a value. The note below the table tells of probes, but a range needs its reason."""
    if taken.qualifier != describe_probe_share(taken.probe_share):
        return taken.qualifier
    return tr("depending on whether automated checks count") if taken.form == "range" else ""


def _has_target(claim: Claim, target: str) -> bool:
    typed = claim.typed or TypedTarget(claim.expect)
    try:
        return typed.text == read_target(target)
    except ValueError:
        return False


def _spell_target(claim: Claim, typed: str, unit: str) -> str:
    """Return a target in the owner's words, with the direction and the unit that were read into it."""
    if claim.expects_all:
        return typed
    if claim.remark or (typed.lstrip(".")[:1].isdigit() and "+" not in typed):
        read = _use_signs(claim.expect)
        return read if unit == "text" else _DECIMAL_POINT.sub(localise("."), read)
    symbol = _FINAL_UNIT.search(claim.expect)
    return f"{typed}{symbol[0]}" if symbol and typed[-1].isdigit() else typed


def _use_signs(target: str) -> str:
    return target.replace(">=", "≥").replace("<=", "≤").replace("==", "=")


def _label(heading: Markup, note: Markup) -> Markup:
    return note if _NOTES.fullmatch(strip_markup(heading)) else fill("{}: {}", heading, note)
