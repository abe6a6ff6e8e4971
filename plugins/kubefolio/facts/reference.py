"""The reference lists as tables. `model.reference` fills them, from the real names.

Public facts lack the details that the tables are made from. With `reference: publish`, they have the tables instead.
The type of each value says what redaction does to it.
"""

from datetime import datetime
from typing import Literal

import msgspec

from kubefolio.facts.base import Cause, Partial
from kubefolio.facts.editions import AliasedHost, AliasedImage, Name, Private, Public
from kubefolio.facts.exposure import Zone

Audience = Literal["public", "audit", "private"]
"""Who may read a column, a row or a line. `audit` is for what names a weak point, and needs `gaps: publish`."""


class _Value(msgspec.Struct, frozen=True, array_like=True, tag=True, gc=False):
    """A value that isn't a plain name or a count."""


class Term(_Value, frozen=True):
    """A word that the owner didn't make up, such as a kind, a protocol or a time zone."""

    text: Public[str]


class Cron(_Value, frozen=True):
    """A schedule, as it's written."""

    text: Public[str]


class Code(_Value, frozen=True):
    """A text that's made of names and that people copy, such as a mount path."""

    text: Name[str]


class Address(_Value, frozen=True):
    """An IP address or a path on a server."""

    text: Private[str]


class ImageName(_Value, frozen=True):
    """The whole reference to a container image."""

    text: AliasedImage[str]


class Url(_Value, frozen=True):
    """A host, with as much of a URL as is known."""

    host: AliasedHost[str]
    path: Name[str] = ""
    scheme: Public[Literal["", "http", "https", "web"]] = ""
    """`web` if it's either of the two; empty if no browser can open it."""
    port: Public[int] = 0


class Amount(_Value, frozen=True):
    """A size, or a number of CPU cores."""

    number: Public[float]
    unit: Public[Literal["bytes", "cores"]]


class Moment(_Value, frozen=True):
    """A point in time."""

    at: Public[datetime]


class Reach(_Value, frozen=True):
    """Who can reach a host."""

    zone: Public[Zone]


Value = str | int | Term | Cron | Code | Address | ImageName | Url | Amount | Moment | Reach
"""A plain text is a name."""
ApplicationId = tuple[str, ...]
"""See `model.reference.scope.identify_application`."""


class Line(msgspec.Struct, frozen=True, omit_defaults=True, gc=False):
    """A line of a cell."""

    values: Name[tuple[Value, ...]] = ()
    form: Public[str] = ""
    """Our words in English, with `{0}` for the first value; empty for the values alone."""
    is_remark: Public[bool] = False
    audience: Public[Audience] = "public"
    applications: Name[tuple[ApplicationId, ...]] = ()
    """Set if the line is only about some of its row's applications."""


Cell = tuple[Line, ...]
FOLDED = 2


class Row(msgspec.Struct, frozen=True, omit_defaults=True):
    """A row, with the object that it's about."""

    cells: Public[tuple[Cell, ...]]
    namespace: Name[str] = ""
    name: Name[str] = ""
    applications: Name[tuple[ApplicationId, ...]] = ()
    file: Name[str] = ""
    audience: Public[Audience] = "public"
    environments: Name[tuple[str, ...]] = ()
    """Set if Git shows several."""
    rank: Public[int] = 0
    """Rows of a higher rank come later, and those of the rank `FOLDED` are folded away."""


class Gap(msgspec.Struct, frozen=True):
    """A kind that a table needs, and that wasn't read completely."""

    kind: Public[str]
    cause: Public[Cause]
    partial: Public[Partial | None] = None
    """Set if a part was read."""


class Table(msgspec.Struct, frozen=True, omit_defaults=True):
    """One of the lists, for a whole cluster."""

    key: Public[str]
    columns: Public[tuple[str, ...]]
    rows: Public[tuple[Row, ...]]
    gaps: Public[tuple[Gap, ...]] = ()
    lacks_details: Public[bool] = False
    """Whether it's from a snapshot that's older than the lists, or that was saved without them."""
    unrendered: Public[int] = 0
    """From Git alone, the number of charts and remote bases whose objects are missing."""
