"""Take hidden applications out of the reference lists of public facts."""

from collections.abc import Callable, Container, Iterable

import msgspec
from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.reference import ApplicationId, Cell, Line, Row
from kubefolio.model.reference import LISTINGS
from kubefolio.model.reference.scope import index_listed
from kubefolio.privacy.aliases import ALIAS, is_hidden


def withhold_hidden_rows(public: FactSet, is_in_hidden_place: Callable[[Row], bool] = lambda _row: False) -> FactSet:
    """Return facts whose lists have nothing of hidden applications, in an order that hints at no real name."""
    if not public.reference:
        return public
    listed = index_listed(public)

    def may_show(line: Line) -> bool:
        is_of_listed = not line.applications or any(owner in listed for owner in line.applications)
        return is_of_listed and not is_hidden(_spell(line.values))

    tables = []
    for table in public.reference:
        essential = [column.key for column in LISTINGS[table.key].columns if column.is_essential]
        positions = [position for position, key in enumerate(table.columns) if key in essential]
        candidates = (row for row in table.rows if row.applications or not is_in_hidden_place(row))
        rows = filter(None, (_withhold_from_row(row, listed, positions, may_show) for row in candidates))
        tables.append(replace(table, rows=tuple(sorted(rows, key=_spell))))
    return replace(public, reference=tuple(tables))


def _withhold_from_row(
    row: Row, listed: Container[ApplicationId], essential: Iterable[int], may_show: Callable[[Line], bool]
) -> Row | None:
    """Return the part of a row that's about listed applications, or about none; None if nothing is left."""
    owners = _sort_listed(row.applications, listed)
    if is_hidden(row.namespace, row.name) or (row.applications and not owners):
        return None
    cells = tuple(_sort_by_alias(filter(may_show, cell), listed) for cell in row.cells)
    for position in essential:
        if row.cells[position] and all(line.is_remark for line in cells[position]):
            return None
    is_shared_with_hidden = len(owners) < len(row.applications)
    file = "" if is_shared_with_hidden or ALIAS.search(row.file) else row.file
    return replace(row, cells=cells, applications=owners, file=file)


def _sort_by_alias(cell: Iterable[Line], listed: Container[ApplicationId]) -> Cell:
    lines = [replace(line, applications=_sort_listed(line.applications, listed)) for line in cell]
    is_in_order_of_names = any(line.applications for line in lines)
    return tuple(sorted(lines, key=_spell) if is_in_order_of_names else lines)


def _sort_listed(owners: Iterable[ApplicationId], listed: Container[ApplicationId]) -> tuple[ApplicationId, ...]:
    return tuple(sorted(owner for owner in owners if owner in listed))


def _spell(part: object) -> str:
    return msgspec.json.encode(part).decode()
