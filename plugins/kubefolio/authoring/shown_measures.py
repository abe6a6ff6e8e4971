"""Of the measures that a page names, those that its readers get. Only those are taken out of a private audit.

Generated pages list such a measure, and they're made before the engine renders the owner's. So a page with conditions
is rendered once here, with the site's facts but without the owner's Python, to see which branches it takes.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from typing import Any

from jinja2 import ChainableUndefined, Environment, FunctionLoader, StrictUndefined
from jinja2.meta import find_undeclared_variables

from kubefolio.authoring.named_measures import find_measures, runs_macros
from kubefolio.authoring.written import split_front
from kubefolio.config.mkdocs_yml import read_language
from kubefolio.config.project import Project
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures.audit import is_about_what_runs
from kubefolio.rendering.macros.anchors import Anchors
from kubefolio.rendering.macros.jinja_extension import FactsExtension
from kubefolio.rendering.macros.pasted_code import PastedCode
from kubefolio.rendering.macros.variables import list_filters
from kubefolio.support.page_text import blank_todos

_SHOWN_FIELDS = ("title", "description")
"""The front matter that every theme shows. A project, an incident and the CV show all of theirs."""
_CONDITIONAL = re.compile(
    r"\{%[-+]?\s*(?:if|for|macro|call)\b.*\{%[-+]?\s*end(?:if|for|macro|call)\b.*?%\}"
    r"|\{%.*?%\}|\{\{(?:(?!\}\}).)*\b(?:if|and|or)\b.*?\}\}",
    re.DOTALL,
)
"""All that Jinja may leave out of a page, and perhaps more."""


class _Unset(ChainableUndefined):
    """A key that the page or the configuration lacks. It's false and empty, so it shows nothing."""

    def __call__(self, *_arguments: object, **_options: object) -> _Unset:  # type: ignore[override]
        return self


class _Unknown(_Unset, StrictUndefined):
    """What only the owner's macros define. It shows nothing either, but a condition on it raises an error."""

    def __str__(self) -> str:  # type: ignore[override]
        return ""


class _Link(str):
    """Stands for a measure in a page. Its `.text` shows the measure as well."""

    __slots__ = ()

    @property
    def text(self) -> str:
        return self


def find_shown_measures(
    page: str, project: Project, *, is_laid_out: bool, variables: Mapping[str, object] | None = None
) -> list[str]:
    """Return the measures that a page names, without those of the audit that it doesn't show.

    `variables` are those of the macros. Without them, no condition counts as met.
    """
    config = project.config
    engine = project.settings.engine
    named = find_measures(page, config, engine)
    if all(map(_is_public_anyway, named)):
        return named
    front, body = split_front(page)
    if runs_macros(config, front) and ("page.meta" in body or _CONDITIONAL.search(body)):
        body = _take_branches(blank_todos(body), front, project, variables)
    shown_front = (
        front if is_laid_out else {key: front[key] for key in (*_SHOWN_FIELDS, "render_macros") if key in front}
    )
    shown = find_measures(body, config, engine, front=shown_front)
    return [name for name in named if name in shown or _is_public_anyway(name)]


def _is_public_anyway(name: str) -> bool:
    return is_about_what_runs(parse_measure_name(name).id)


def _take_branches(body: str, front: dict[str, Any], project: Project, variables: Mapping[str, object] | None) -> str:
    """Return a page's Markdown as its macros leave it, with a link for each measure."""
    if variables is None:
        return _CONDITIONAL.sub("", body)
    environment = Environment(  # noqa: S701  # it's Markdown, and nobody gets it
        extensions=[FactsExtension, Anchors, PastedCode], loader=FunctionLoader(lambda _name: "")
    )
    environment.undefined = _Unset
    environment.filters |= list_filters(read_language(project.config))
    context = {**(project.config.get("extra") or {}), **front, **variables}
    context |= {
        "config": project.config,
        "extra": project.config.get("extra"),
        "page": defaultdict[str, object](_Unknown, meta=front),
    }
    # A tag, so that it's found in a code block too.
    context["measure"] = lambda name: _Link(f'{{{{ measure("{name}") }}}}')
    try:
        unknown = dict.fromkeys(find_undeclared_variables(environment.parse(body)), _Unknown())
        return environment.from_string(body).render(unknown | context)
    except Exception:  # noqa: BLE001  # it needs the owner's Python, or has a mistake that the engine reports
        return _CONDITIONAL.sub("", body)
