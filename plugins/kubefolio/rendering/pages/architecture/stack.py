"""The stack below the map: with exact versions, and without the ways in and the nodes, which the map has."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from kubefolio.facts.base import Missing
from kubefolio.rendering.components.links import ARCHITECTURE
from kubefolio.rendering.diagram.html import write_html
from kubefolio.rendering.diagram.software import find_software, list_platform
from kubefolio.rendering.diagram.text import Diagram
from kubefolio.rendering.diagram.views import add_base
from kubefolio.rendering.pages.base import PageData


def draw_stack(page_data: PageData, versions: Mapping[str, str]) -> tuple[str, set[str]]:
    """Return the stack's HTML and the names of the software in it; `versions` are by those names."""
    running = {} if isinstance(page_data.applications, Missing) else find_software(page_data)
    for component in page_data.stack:
        if component.software and (box := running.get(component.software.id)):
            running[component.software.id] = replace(box, lines=(component.name,))

    base = Diagram()
    if page_data.has_cluster:
        add_base(base, page_data)
    unread = [box for box in base.boxes if box.style == "unknown"]
    on_nodes = [replace(box, shape="node") for box in base.software]
    diagram = Diagram(is_stack=True)
    for box in (*list_platform(running, ways_in=[]), *unread, *on_nodes):
        diagram.add(replace(box, version=versions.get(box.lines[0], box.version)))
    names = {box.lines[0] for box in diagram.boxes}
    return write_html(diagram, page_data, ARCHITECTURE) if names else "", names
