"""Make the texts of a named kind fit to be stored, even privately: short, and without credentials."""

import re
from functools import cache

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.named_kinds import LEFT_OUT, MAX_CELL, NamedKind
from kubefolio.facts.urls import USERINFO, strip_credentials_in
from kubefolio.privacy.findings import CREDENTIALS
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.patterns import NAMES_NO_SECRET, Match, Pattern, Patterns

_URL = re.compile(r"[a-zA-Z][a-zA-Z0-9+.-]*://\S+")
_ADDRESS = re.compile(r"ssh://[\w.-]+@[^@?#\s]+|arn:aws[\w:/.-]+")
"""These only look as if they had credentials: `ssh://git@…` and `arn:aws:secretsmanager:…:secret:db-AbC123`."""
_QUERY = re.compile(r"([?#]).+")
"""It may be a signature."""


def clean_kind(kind: NamedKind) -> NamedKind:
    """Return a kind whose headings, cells and reasons are cleaned."""
    clean = cache(_clean_cell)  # most columns have few different texts
    rows = (replace(row, reason=clean(row.reason), cells=tuple(map(clean, row.cells))) for row in kind.rows)
    return replace(kind, columns=tuple(map(clean, kind.columns)), rows=tuple(rows))


def _clean_cell(text: str) -> Untrusted:
    """Return a text without the logins in its URLs. It's cut where a credential begins, or else at `MAX_CELL`."""
    kept = text if _ADDRESS.fullmatch(text) else _cut_at_credential(_drop_logins(text))
    return Untrusted(kept if len(kept) <= MAX_CELL else kept[: MAX_CELL - 1] + LEFT_OUT)


def _drop_logins(text: str) -> str:
    if _URL.fullmatch(text):
        text = _QUERY.sub(rf"\1{LEFT_OUT}", USERINFO.sub(r"\1", text))
    return strip_credentials_in(text)


def _cut_at_credential(text: str) -> str:
    data = text.encode(errors="replace")
    starts = []
    for pattern, match in _compile_patterns().find(data, data.lower()):
        if _is_credential(pattern, match):
            starts.append(match.start("value" if "value" in match.re.groupindex else 0))
    return data[: min(starts)].decode(errors="ignore") + LEFT_OUT if starts else text


def _is_credential(pattern: Pattern, match: Match) -> bool:
    if pattern.kind not in (*CREDENTIALS, "private-key"):
        return False
    if pattern.in_prose(match):
        return True
    # Prose lets a weak password pass, but `password=hunter2` is no prose. `secretName=tls-2024` is only a name.
    key = match.groupdict().get("key") or b""
    return b"=" in match[0] and not NAMES_NO_SECRET.search(key.decode())


@cache
def _compile_patterns() -> Patterns:
    return Patterns(Publisher(), facts=True)
