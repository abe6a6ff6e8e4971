"""Shared dependencies."""

from __future__ import annotations

from collections import Counter
from math import ceil

from markupsafe import Markup

from kubefolio.rendering.components.links import DEPENDENCIES
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.uses import link_some, link_target, name_role
from kubefolio.support.frozen import frozen

MAX_ROWS = 12
MAX_CELLS = 35
MAX_NAMED = 3


@frozen
class SharedRow:
    """Something that several applications use."""

    name: Markup
    role: str
    users: Markup
    count: int
    cells: int
    """One for each user, unless the first row has more users than there's room for."""


def list_shared(page_data: PageData) -> list[SharedRow]:
    """Return what has the most users."""
    groups = [edges for edges in map(page_data.dependencies.used_by, page_data.dependencies.targets) if len(edges) > 1]
    groups.sort(key=lambda edges: (-len(edges), edges[0].used.short_name))
    rows = []
    for edges in groups[:MAX_ROWS]:
        role, _count = Counter(map(name_role, edges)).most_common(1)[0]
        users = link_some(page_data, [edge.user for edge in edges], DEPENDENCIES, MAX_NAMED)
        cells = ceil(len(edges) * MAX_CELLS / max(MAX_CELLS, len(groups[0])))
        rows.append(SharedRow(link_target(page_data, edges[0].used, DEPENDENCIES), role, users, len(edges), cells))
    return rows
