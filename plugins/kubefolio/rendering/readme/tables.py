"""The tables and diagrams, in GitHub's Markdown.

They have no times, health or aliases, so they only change with what's deployed, and don't depend on the alias key.
"""

from __future__ import annotations

import html
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.merge import seen
from kubefolio.measures.base import Unit, format_value
from kubefolio.model.applications import Application
from kubefolio.model.declared import PARTLY_READ
from kubefolio.model.reference import LISTINGS
from kubefolio.model.software import describe
from kubefolio.model.stack import GROUPS, KUBERNETES, LAYERS
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.hardware import list_devices
from kubefolio.rendering.components.version import label_version
from kubefolio.rendering.diagram.text import write_mermaid
from kubefolio.rendering.diagram.views import draw_diagram
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.readme.regions import Request
from kubefolio.rendering.reference.shown import list_titles, open_lists
from kubefolio.rendering.reference.wording import drop_repeats, word_line
from kubefolio.support.language import mark, tr, tr_known, trn
from kubefolio.support.terminal import plain

Row = Mapping[str, str]
"""Column → text."""

_TITLES = {
    "name": mark("Name"),
    "purpose": mark("Purpose"),
    "namespace": mark("Namespace"),
    "version": mark("Version"),
    "layer": mark("Layer"),
    "role": mark("Role"),
    "cpu": mark("CPU"),
    "memory": mark("Memory"),
    "system": mark("Operating system"),
    "model": mark("Model"),
    "quantity": mark("Quantity"),
}


def render_table(page_data: PageData, request: Request) -> str:
    """Return the Markdown of a region from public facts; raise NotReadError if they lack what it needs."""
    renderers = {
        "applications": _applications,
        "platform": _platform,
        "nodes": _nodes,
        "hardware": _hardware,
        "diagram": _diagram,
        **dict.fromkeys(LISTINGS, _reference_list),
    }
    table = renderers[request.table](page_data, request)
    if request.table in ("nodes", "hardware") or not page_data.is_partly_read:
        return table
    note = tr("This may be incomplete: a part of the repository wasn't read.")
    return f"{table}\n\n{note}"


def _applications(page_data: PageData, request: Request) -> str:
    rows = []
    unnamed = 0
    for application in _list_wanted(page_data, request):
        if _is_private(page_data, application):
            unnamed += 1
            continue
        rows.append(
            {
                "name": application.name,
                "purpose": describe(application.software),
                "namespace": if_public(application.namespace),
                "version": _describe_version(application),
            }
        )
    rows.sort(key=lambda row: tuple(row.values()))
    table = _format_table(rows, request)
    if not unnamed:
        return table
    note = trn("And {count} private application.", "And {count} private applications.", unnamed)
    return f"{table}\n\n{note}"


def _platform(page_data: PageData, request: Request) -> str:
    versions: dict[tuple[str, str, str], set[str]] = defaultdict(set)
    for application in _list_wanted(page_data, request):
        software = application.software
        if software and software.group != "people" and not _is_private(page_data, application):
            key = (GROUPS[software.group], software.name or software.id, describe(software))
            versions[key].add(_describe_version(application))
    for server in seen(page_data.facts.version):
        if not request.excludes(KUBERNETES):
            versions[KUBERNETES, KUBERNETES, ""].add(if_public(server.git_version))
    for part in page_data.stack:
        if not part.software and if_public(part.name) and not request.excludes(part.name):  # what nodes report
            versions[part.layer, part.name, ""].add(if_public(part.version))
    rows = []
    for layer, name, purpose in sorted(versions, key=lambda key: (-LAYERS.index(key[0]), key[1].lower())):
        version = ", ".join(sorted(versions[layer, name, purpose] - {""}))
        rows.append({"layer": tr_known(layer), "name": name, "purpose": purpose, "version": version})
    return _format_table(rows, request)


def _nodes(page_data: PageData, request: Request) -> str:
    if not page_data.has_cluster:
        advice = "Git doesn't list nodes. Add --from with a context or a snapshot, or use the table 'hardware'"
        raise NotReadError(Missing(advice, "not-configured"))
    _check_complete(page_data, "nodes.total")
    rows = [
        {
            "role": tr("Control plane") if node.is_control_plane else tr("Worker"),
            "name": if_public(node.name),
            "cpu": _format_amount(node.capacity.cpu_cores, "cores"),
            "memory": _format_amount(node.capacity.memory_bytes, "bytes"),
            "system": if_public(node.os_image),
        }
        for node in page_data.facts.nodes.known
        if not request.excludes(node.name)
    ]
    rows.sort(key=lambda row: tuple(row.values()))
    return _format_table(rows, request)


def _hardware(page_data: PageData, request: Request) -> str:
    devices = list_devices(page_data.site.hardware, page_data.site.cluster)
    if not devices:
        raise NotReadError(Missing("there's none yet. List it under 'hardware' in mkdocs.yml", "not-configured"))
    rows = [device._asdict() for device in devices if not request.excludes(device.name)]
    note = tr("Stated by the owner, not read from the cluster.")
    return f"{_format_table(rows, request)}\n\n{note}"


def _diagram(page_data: PageData, request: Request) -> str:
    if request.view != "nodes":
        _check_applications(page_data)
    return f"```mermaid\n{write_mermaid(draw_diagram(page_data, request.view, request.applications))}\n```"


def _reference_list(page_data: PageData, request: Request) -> str:
    """Return one of the reference lists, without the rows and lines that have an alias."""
    lists = open_lists(page_data)
    table = lists.tables.get(request.table)
    if table is None:
        raise NotReadError(Missing("this list isn't public. Add 'reference: publish' to public.yml", "withheld"))
    titles = list_titles(table.key)
    rows = []
    for row in table.rows:
        owners = sorted(application.name for application in lists.find_applications(row.applications))
        lines = {
            key: [word_line(line, page_data.site) for line in drop_repeats(cell)]
            for key, cell in zip(table.columns, row.cells, strict=True)
        }
        name = " ".join(lines[table.columns[0]])
        lines |= {"application": owners, "namespace": [row.namespace], "file": [row.file]}
        has_private_owner = owners and not any(map(if_public, owners))
        if if_public(name) and not has_private_owner and not request.excludes(row.name, row.namespace, *owners):
            rows.append({key: ", ".join(filter(if_public, lines.get(key, ()))) for key in titles})
    rows.sort(key=lambda row: tuple(row.values()))
    steady = [column.key for column in LISTINGS[table.key].columns if not column.is_status]
    markdown = _format_table(rows, replace(request, columns=request.columns or (*steady, "application")), titles)
    notes = " ".join((*lists.describe_gaps([table.key]), tr("What's private is left out.")))
    return f"{markdown}\n\n{_escape(notes)}"


def _check_applications(page_data: PageData) -> None:
    if not need(page_data.all_applications):
        raise NotReadError(Missing("no applications were found. Name your GitOps repository with --from", "absent"))


def _list_wanted(page_data: PageData, request: Request) -> list[Application]:
    _check_complete(page_data, "applications.total")
    _check_applications(page_data)
    wanted = []
    for application in need(page_data.all_applications):
        names = [*application.names, application.namespace, *application.former_names]
        if software := application.software:
            names += [software.name, f"group:{software.group}"]
        if not request.excludes(*names):
            wanted.append(application)
    return wanted


def _check_complete(page_data: PageData, measure: str) -> None:
    gap = page_data.measured[measure].gap
    if gap and gap != PARTLY_READ:  # `render_table` adds a note for that one
        raise NotReadError(gap)


def _is_private(page_data: PageData, application: Application) -> bool:
    return application in page_data.hidden or not if_public(application.name)


def _describe_version(application: Application) -> str:
    return if_public(label_version(application))


def _format_amount(amount: float | Missing, unit: Unit) -> str:
    return "" if isinstance(amount, Missing) else format_value(amount, unit)


def _format_table(rows: Sequence[Row], request: Request, titles: Mapping[str, str] = _TITLES) -> str:
    """Return a table without the columns that are empty."""
    filled = [column for column in request.columns if any(row[column] for row in rows)]
    columns = filled or request.columns
    lines = [_format_row(tr(titles[column]) for column in columns), _format_row("---" for _ in columns)]
    for row in rows:
        cells = [row[column] for column in columns]
        lines.append(_format_row(cells))
    return "\n".join(lines)


def _format_row(cells: Iterable[str]) -> str:
    return f"| {' | '.join(map(_escape, cells))} |"


def _escape(text: str) -> str:
    """Return text that isn't Markdown, HTML or a macro. Entities work in every dialect, and the gate decodes them."""
    line = html.escape(plain(" ".join(text.split())), quote=False)
    return re.sub(r"[\\`*_\[\]|{}~$]", lambda sign: f"&#{ord(sign[0])};", line)
