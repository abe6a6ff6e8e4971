"""Render the templates of pages. They are indented for the reader, and none of that reaches the page.

A line break in a template is dropped together with its indentation, so it never adds a gap between inline elements.
Write a space that matters within a line, or as `{{ space }}`. There are three exceptions:

- A blank line stays, since it separates blocks of Markdown.
- A line that opens a block, like `<p>` or `<li>`, stays a line, so that pages can be compared.
- A line that begins with an attribute continues its tag after a space.
"""

from __future__ import annotations

from functools import cache

from jinja2 import Environment, Template
from markupsafe import Markup

from kubefolio.rendering.template_compiler import JoinedLines
from kubefolio.rendering.templates import environment
from kubefolio.support.files import package_path


@cache
def page_environment(folder: str = "rendering/pages") -> Environment:
    """Return the sandbox for the templates in a folder of the package."""
    shared = environment(package_path(folder))
    joining = shared.overlay(trim_blocks=False, lstrip_blocks=False, extensions=[JoinedLines])
    joining.globals = {**shared.globals, "space": Markup(" "), "newline": Markup("\n")}
    return joining


def render_template(name: str, view: object) -> str:
    """Return a template below `pages/`, filled with its data."""
    return fill_template(page_environment().get_template(name), view=view).strip()


def fill_template(template: Template, **variables: object) -> str:
    """Return what `Template.render` does, and let go of the variables."""
    context = template.new_context(variables)
    try:
        return "".join(template.root_render_func(context))
    except Exception:  # noqa: BLE001  # Jinja raises it again, with the template's lines
        template.environment.handle_exception()
    finally:
        context.vars.clear()  # its macros refer back to it, so only a rare collection would free the data


def remove_blank_lines(html: str) -> str:
    """Return HTML that Markdown leaves alone: without blank lines and indentation."""
    lines = (line.strip() for line in html.splitlines())
    return "\n".join(line for line in lines if line)
