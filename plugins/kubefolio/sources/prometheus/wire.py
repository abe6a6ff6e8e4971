"""The answers of Prometheus's HTTP API."""

import math
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import lru_cache
from itertools import groupby
from typing import Literal

import msgspec

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.metrics import Point, Query, Series
from kubefolio.facts.uptime import Span, Timeline, clip, join
from kubefolio.facts.urls import strip_credentials_in
from kubefolio.sources.http import UNREADABLE

NOT_PROMETHEUS = Missing("the response isn't from Prometheus", "failed")
_MAX_REASON = 300

Sample = tuple[float, str]
"""Unix time, and the value as text, which can be NaN or infinite."""
Labels = tuple[tuple[Untrusted, Untrusted], ...]


class SeriesWire(msgspec.Struct):
    """A series of a vector or a matrix."""

    metric: dict[str, str] = msgspec.field(default_factory=dict)
    value: Sample | None = None
    values: list[Sample] | None = None

    @property
    def samples(self) -> list[Sample]:
        """Its samples, oldest first."""
        return [self.value] if self.value else self.values or []

    def keep_labels(self, names: tuple[str, ...]) -> Labels:
        """Return the labels with these names, sorted."""
        kept = sorted(self.metric.keys() & names)
        return tuple((Untrusted(name), strip_credentials_in(self.metric[name])) for name in kept)


class DataWire(msgspec.Struct):
    """The result of a query."""

    result: list[SeriesWire]


class AnswerWire(msgspec.Struct, rename="camel"):
    """The answer to a query that succeeded."""

    status: Literal["success"]
    data: DataWire
    warnings: list[str] | None = None
    is_partial: bool = False
    """Set by a VictoriaMetrics cluster that lacks a storage node."""

    def list_doubts(self) -> tuple[Untrusted, ...]:
        """Return why the answer may be incomplete. Prometheus 2 also has advice on style among its warnings."""
        doubts = [warning for warning in self.warnings or () if not warning.startswith("PromQL info:")]
        if self.is_partial:
            doubts.append("a storage node didn't answer")
        return tuple(map(strip_credentials_in, doubts))


class _RawDataWire(msgspec.Struct):
    result: list[msgspec.Raw]


class _RawAnswerWire(AnswerWire):
    data: _RawDataWire  # type: ignore[assignment]


def split_answer(body: bytes) -> tuple[Iterator[SeriesWire], tuple[Untrusted, ...]]:
    """Return the series and doubts of an answer. Each series is decoded in its turn, since samples take much memory."""
    answer = msgspec.json.decode(body, type=_RawAnswerWire)
    series = (msgspec.json.decode(raw, type=SeriesWire) for raw in answer.data.result)
    return series, answer.list_doubts()


class _ErrorWire(msgspec.Struct, rename="camel"):
    error: str = ""
    error_type: str = ""
    message: str = ""
    """From the API server's proxy."""


def parse_answer(body: bytes, query: Query) -> tuple[tuple[Series, ...] | Missing, tuple[Untrusted, ...]]:
    """Return the series of an answer, sorted by their labels, and why they may be incomplete."""
    try:
        answer = msgspec.json.decode(body, type=AnswerWire)
        parsed = [Series(wire.keep_labels(query.labels), _parse_points(wire.samples)) for wire in answer.data.result]
    except UNREADABLE:
        return NOT_PROMETHEUS, ()
    return tuple(sorted(parsed, key=lambda series: series.labels)), answer.list_doubts()


def _parse_points(samples: list[Sample]) -> tuple[Point, ...]:
    """Return the points that are finite numbers, with twelve digits: Prometheus sums in no fixed order."""
    numbers = ((at, float(f"{float(text):.12g}")) for at, text in samples)
    return tuple(Point(_parse_time(at), value) for at, value in numbers if math.isfinite(value))


@lru_cache(maxsize=4096)
def _parse_time(unix_s: float) -> datetime:
    """Return one object for each time. All series of a query have the same steps."""
    return datetime.fromtimestamp(unix_s, UTC)


def parse_timeline(samples: list[Sample], minutes: range) -> Timeline:
    """Return the spans of samples that are a minute apart, or raise ValueError. NaN is unobserved."""
    spans: list[Span] = []
    # Minute less position is the same for all samples between two gaps.
    keys = [(at // 60 - index, text) for index, (at, text) in enumerate(samples)]
    position = 0
    for (offset, text), run in groupby(keys):
        start = int(offset) + position
        length = len(list(run))
        position += length
        if spans and start < spans[-1].end:
            raise ValueError("samples are out of order")
        if math.isfinite(value := float(text)):
            spans.append(Span(start, start + length, round(value, 9)))
    return clip(join(spans), minutes.start, minutes.stop)


def is_own_error(body: bytes) -> bool:
    """Return whether an error is in the format of Prometheus, and so isn't from a gateway in front of it."""
    try:
        return bool(msgspec.json.decode(body, type=_ErrorWire).error_type)
    except UNREADABLE:
        return False


def parse_reason(body: bytes) -> Untrusted:
    """Return the server's own words for an error, on one line."""
    try:
        wire = msgspec.json.decode(body, type=_ErrorWire)
        text = wire.error or wire.message
    except UNREADABLE:
        text = "" if body.lstrip().startswith(b"<") else body.decode(errors="replace")
    line = strip_credentials_in(" ".join(text.split()))
    if len(line) > _MAX_REASON:  # VictoriaMetrics repeats the query, and ends with the cause
        return Untrusted(f"…{line[-_MAX_REASON:]}")
    return line
