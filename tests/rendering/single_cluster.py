"""Render a single cluster."""

from __future__ import annotations

from kubefolio.claims import NO_CLAIMS, Ledger
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.pipeline import generate
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.diagram.html import write_html
from kubefolio.rendering.diagram.text import with_html_entities, write_mermaid
from kubefolio.rendering.diagram.views import VIEWS, draw_diagram
from kubefolio.rendering.pages.base import File, PageData


def render(facts: FactSet, site: PageOptions, ledger: Ledger = NO_CLAIMS) -> tuple[File, ...]:
    """Return every generated file about these facts."""
    return generate.render((Cluster("", facts, site.max_age, past=site.past),), site, ledger)


def render_diagrams(facts: FactSet, site: PageOptions) -> dict[str, str]:
    """Return all four diagrams, each for a site and for a README."""
    world = PageData(facts, site)
    diagrams = {view: draw_diagram(world, view) for view in VIEWS}
    diagrams["applications"] = draw_diagram(world, names=world.by_name)
    texts = {}
    for view, diagram in diagrams.items():
        texts[f"{view}.html"] = write_html(diagram, world, "")
        texts[f"{view}.mmd"] = with_html_entities(write_mermaid(diagram))
    return texts
