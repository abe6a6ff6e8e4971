"""Make the texts of a named kind fit to be stored, even privately: short, and without credentials."""

import re
from functools import cache

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.named_kinds import LEFT_OUT, MAX_CELL, NamedKind
from kubefolio.facts.urls import strip_credentials, strip_credentials_in
from kubefolio.privacy.findings import CREDENTIALS
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.patterns import Patterns

_URL = re.compile(r"[a-zA-Z][a-zA-Z0-9+.-]*://\S+")


def clean_kind(kind: NamedKind) -> NamedKind:
    """Return a kind whose headings, cells and reasons are cleaned."""
    clean = cache(_clean_cell)  # most columns have few different texts
    rows = (replace(row, reason=clean(row.reason), cells=tuple(map(clean, row.cells))) for row in kind.rows)
    return replace(kind, columns=tuple(map(clean, kind.columns)), rows=tuple(rows))


def _clean_cell(text: str) -> Untrusted:
    """Return a text without the logins in its URLs. It's cut where a credential begins, or else at `MAX_CELL`."""
    kept = _drop_credentials(text)
    return Untrusted(kept if len(kept) <= MAX_CELL else kept[: MAX_CELL - 1] + LEFT_OUT)


def _drop_credentials(text: str) -> str:
    if _URL.fullmatch(text):  # its query may be a signature
        has_query = "?" in strip_credentials_in(text)
        text = strip_credentials(text) + (f"?{LEFT_OUT}" if has_query else "")
    text = strip_credentials_in(text)
    data = text.encode(errors="replace")
    starts = []
    for pattern, match in _compile_patterns().find(data, data.lower()):
        # A status such as `Secret db-2024 not found` is prose, but `password=hunter2` isn't.
        if pattern.kind in (*CREDENTIALS, "private-key") and (pattern.in_prose(match) or b"=" in match[0]):
            starts.append(match.start("value" if "value" in match.re.groupindex else 0))
    return data[: min(starts)].decode(errors="ignore") + LEFT_OUT if starts else text


@cache
def _compile_patterns() -> Patterns:
    return Patterns(Publisher(), facts=True)
