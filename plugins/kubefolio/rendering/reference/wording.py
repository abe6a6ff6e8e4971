"""The lines of the reference lists as plain text and as HTML, in the site's language."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from datetime import UTC
from urllib.parse import quote

from kubefolio.facts.reference import (
    Address,
    Amount,
    Cell,
    Code,
    Cron,
    ImageName,
    Line,
    Moment,
    Reach,
    Term,
    Url,
    Value,
)
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.encode import MAX_CHARACTERS, encode, format_time
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.exposure import name_zone
from kubefolio.rendering.pages.parts import format_size
from kubefolio.support.language import day_and_month, localise, tr_known

_PLACEHOLDER = re.compile(r"\{([0-9])\}")
_HOST = re.compile(r"[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?")
_MONOSPACED = (Address, Code, Cron, ImageName)


def drop_repeats(cell: Cell) -> Iterator[Line]:
    """Yield the lines of a cell, and only one of those that say the same for several applications."""
    said = set()
    for line in cell:
        if line.is_remark or (line.form, line.values) not in said:
            yield line
        said.add((line.form, line.values))


def word_line(line: Line, site: PageOptions) -> str:
    """Return a line as plain text."""
    return _fill(line.form, [word_value(value, site) for value in line.values], str)


def render_line(line: Line, site: PageOptions) -> str:
    """Return a line as HTML. Its form is encoded too, since it may come from a snapshot."""
    return _fill(line.form, [render_value(value, site) for value in line.values], encode)


def _fill(form: str, values: list[str], escape: Callable[[str], str]) -> str:
    if not form:
        return " ".join(values)
    parts = _PLACEHOLDER.split(tr_known(form))
    parts[::2] = map(escape, parts[::2])
    parts[1::2] = [values[position] if position < len(values) else "" for position in map(int, parts[1::2])]
    return "".join(parts)


def word_value(value: Value, site: PageOptions) -> str:
    """Return a value as plain text."""
    if isinstance(value, (str, int)):
        return str(value)
    if isinstance(value, (Term, *_MONOSPACED)):
        return value.text
    if isinstance(value, Amount):
        return _word_amount(value)
    if isinstance(value, Reach):
        return name_zone(site, value.zone)
    if isinstance(value, Moment):
        time = value.at.astimezone(UTC)
        return f"{day_and_month(time)} {time:%Y, %H:%M} UTC"
    scheme = "http://" if _is_plain_http(value, site) else ""
    gap = "" if value.path[:1] in ("", "/") else " "  # before a pattern or an alias
    return f"{scheme}{_name_server(value)}{gap}{value.path}"


def render_value(value: Value, site: PageOptions) -> str:
    """Return a value as HTML."""
    if isinstance(value, Moment):
        return format_time(value.at)
    text = encode(word_value(value, site))
    if isinstance(value, _MONOSPACED):
        return f"<code>{text}</code>"
    if isinstance(value, Url) and (link := find_link(value, site)):
        return f'<a href="{encode(link)}" rel="noreferrer">{text}</a>'
    return text


def find_link(url: Url, site: PageOptions) -> str:
    """Return the address that a browser opens; empty for a wildcard, a variable, an alias or another protocol."""
    is_whole = _HOST.fullmatch(url.host) and url.path[:1] in ("", "/") and not ALIAS.search(f"{url.host}{url.path}")
    has_usual_scheme = not url.port
    if not (url.scheme and is_whole and (site.shows_gaps or has_usual_scheme)):
        return ""
    scheme = "http" if _is_plain_http(url, site) else "https"
    if scheme == "https" and "." not in url.host:  # its certificate is for the full name, as on a tailnet
        return ""
    link = f"{scheme}://{_name_server(url)}{quote(url.path, safe='/%', errors='replace')}"
    return link if len(link) <= MAX_CHARACTERS else ""


def _is_plain_http(url: Url, site: PageOptions) -> bool:
    """Return whether to say that a host lacks TLS, which is a part of the audit."""
    return url.scheme == "http" and site.shows_gaps


def _name_server(url: Url) -> str:
    return f"{url.host}:{url.port}" if url.port else url.host


def _word_amount(amount: Amount) -> str:
    """Return a size as every page does, and cores without rounding them, since `5m` is a usual request."""
    if amount.unit == "cores":
        return localise(f"{amount.number:g}\u00a0CPU")
    return format_size(amount.number)
