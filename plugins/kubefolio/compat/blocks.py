"""The blocks of 0.1.0 whose content is on generated pages now."""

from collections.abc import Callable, Iterator, Mapping
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.compat.notice import notify_renamed
from kubefolio.config.mkdocs_yml import list_plugins, read_config
from kubefolio.core.errors import PageError
from kubefolio.core.files import package_path
from kubefolio.core.language import tr_known, use_language
from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.facts.past.history import describe
from kubefolio.rendering.markdown_extension import find
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.profile import Target
from kubefolio.rendering.portfolio.projects import read_status
from kubefolio.rendering.templates import environment

MAX_RECENT = 6
DEFAULT_PROOF = (
    "applications.healthy/applications.total",
    "probes.availability.30d",
    "gitops.share",
    "nodes.ready/nodes.total",
)


class Row(NamedTuple):
    """A row of a block's table."""

    heading: object
    value: object
    link: str = ""


def _list_stack(portfolio: Portfolio, _page: str) -> Iterator[Row]:
    for layer, parts in groupby(portfolio.world.stack, key=lambda part: part.layer):
        yield Row(tr_known(layer), ", ".join(f"{part.name} {part.version}".strip() for part in parts))


def _list_recent(portfolio: Portfolio, _page: str) -> Iterator[Row]:
    world = portfolio.world
    latest = []
    for history in seen(world.facts.history):
        latest += [changed for changed in history.applications if changed.last and changed.name in world.by_full_name]
    latest.sort(key=lambda changed: changed.last[0].committed_at, reverse=True)
    for changed in latest[:MAX_RECENT]:
        commit = changed.last[0]
        yield Row(commit.committed_at, f"{changed.name}: {commit.subject or commit.id[:7]}")


def _list_changes(portfolio: Portfolio, _page: str) -> Iterator[Row]:
    for at, changes in groupby(portfolio.world.site.past.changes, key=lambda change: change.at):
        yield Row(at, " ".join(map(describe, changes)))


def _list_applications(portfolio: Portfolio, page: str) -> Iterator[Row]:
    project = next((project for project in portfolio.projects if project.file == portfolio.current_file), None)
    if project is None:
        raise PageError(f"only a page in docs/{portfolio.profile.projects} has applications")
    parts = read_status(portfolio.world, project, page).parts
    if not isinstance(parts, Missing):
        yield from (Row(part.name, part.health, part.link) for part in parts)


OLD_BLOCKS: Mapping[str, tuple[Callable[[Portfolio, str], Iterator[Row]], str]] = {
    "stack": (_list_stack, "the 'runs' block"),
    "recent": (_list_recent, "the page delivery/index.md"),
    "changes": (_list_changes, "the page delivery/index.md"),
    "applications": (_list_applications, "the list at the end of a project's page"),
}
"""Name → its rows, and what replaces it."""


def render_block(portfolio: Portfolio, name: str, page: str, config: Path) -> Markup:
    """Return a block of this or an earlier release, for the page at this URL."""
    with use_language(portfolio.world.site.language):
        if name in OLD_BLOCKS:
            list_rows, successor = OLD_BLOCKS[name]
            notify_renamed(f"the '{name}' block", successor)
            return _render_table(list(list_rows(portfolio, page)))
        html = portfolio.block(name, page)
        if name == "hero" and (proof := list(_list_proof(portfolio, config))):
            return html + "\n" + _render_table(proof)
        return html


def _list_proof(portfolio: Portfolio, config: Path) -> Iterator[Row]:
    """Yield the numbers that `hero` used to show. They can't become targets: the owner set none."""
    plugins = list_plugins(read_config(config))
    options = plugins.get("kubefolio") or {}
    names = (options.get("portfolio") or {}).get("proof")
    if names is None and "kubefolio/portfolio" in plugins:
        names = DEFAULT_PROOF
    measured = portfolio.world.measured
    for name in names or ():
        measurements = []
        for part in dict.fromkeys(Target(str(name)).names):
            measurement = measured.get(part) or measured.get(f"{portfolio.profile.cluster}/{part}")
            measurements.append(measurement or find(measured, part, "measure", "Correct 'proof'"))
        title = tr_known(measurements[0].measure.title)
        yield Row(title, " / ".join(measurement.text for measurement in measurements))


def _render_table(rows: list[Row]) -> Markup:
    html = environment(package_path("compat")).get_template("block.html.j2").render(rows=rows)
    return Markup(html.strip())  # noqa: S704  # everything printed was encoded
