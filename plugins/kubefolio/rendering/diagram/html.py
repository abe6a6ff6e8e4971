"""Write a diagram as HTML, which `diagrams.css` lays out."""

from markupsafe import Markup

from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.links import relative
from kubefolio.rendering.diagram.layers import list_layers
from kubefolio.rendering.diagram.text import Box, Diagram
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.templating import fill_template, page_environment, remove_blank_lines


def write_html(diagram: Diagram, page_data: PageData, page: str) -> Markup:
    """Return a diagram for the page at this URL."""

    def link(box: Box) -> str:
        if box.application is None or ALIAS.search(box.application.name):
            return ""
        address = page_data.application_pages.get(box.application)  # a hidden one has none
        return relative(page, address) if address else ""

    template = page_environment("rendering/diagram").get_template("diagram.html.j2")
    html = fill_template(
        template,
        diagram=diagram,
        layers=list_layers(diagram),
        link=link,
        is_declared=not page_data.has_cluster,
        read_at=page_data.applications_checked_at,
    )
    return Markup(remove_blank_lines(html))  # noqa: S704  # everything printed was encoded
