"""Record the reference lists for public facts, without what's private whoever it's about."""

import re

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.reference import Cell, Code, Table, Url, Value
from kubefolio.model.reference import LISTINGS, list_tables

_TOKEN = re.compile(r"(?<![a-zA-Z0-9])[0-9a-fA-F][0-9a-fA-F-]{11,}")
"""A hash or a UUID. In a name it's harmless, but in a URL's path it may be all that guards a webhook."""


def record_reference(facts: FactSet) -> tuple[Table, ...]:
    """Return the lists without their private rows, columns and lines. The names in them still need their aliases."""
    return tuple(map(_record_table, list_tables(facts)))


def _record_table(table: Table) -> Table:
    shown = {column.key for column in LISTINGS[table.key].columns if column.audience != "private"}
    rows = []
    for row in table.rows:
        if row.audience == "private":
            continue
        cells = (_record_cell(cell) if key in shown else () for key, cell in zip(table.columns, row.cells, strict=True))
        rows.append(replace(row, cells=tuple(cells)))
    return replace(table, rows=tuple(rows))


def _record_cell(cell: Cell) -> Cell:
    lines = (line for line in cell if line.audience != "private")
    return tuple(replace(line, values=tuple(map(_drop_tokens, line.values))) for line in lines)


def _drop_tokens(value: Value) -> Value:
    if isinstance(value, Url) and _TOKEN.search(value.path):
        return replace(value, path=_TOKEN.sub("…", value.path), scheme="")
    if isinstance(value, Code) and "/" in value.text:
        return Code(_TOKEN.sub("…", value.text))
    return value
