"""Find and fill the regions between `<!-- kubefolio: applications -->` and `<!-- /kubefolio -->`."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase

from kubefolio.model.reference import LISTINGS
from kubefolio.rendering.diagram.views import VIEWS
from kubefolio.rendering.reference.shown import list_titles
from kubefolio.support.frozen import frozen
from kubefolio.support.spelling import suggest, tidy
from kubefolio.support.text import Mistake, TextError, line_at

COLUMNS = {
    "applications": ("name", "purpose", "namespace", "version"),
    "platform": ("layer", "name", "purpose", "version"),
    "nodes": ("name", "role", "cpu", "memory", "system"),
    "hardware": ("name", "model", "quantity", "purpose"),
}
"""The tables, with their columns."""
START = "<!-- kubefolio: applications -->"
END = "<!-- /kubefolio -->"
_OPTIONS = ("exclude", "columns", "cluster")
_DIAGRAM_OPTIONS = ("applications", "view", "cluster")
_MARKER = re.compile(
    r"^\ufeff?(?P<indent>[ \t]*)<!--\s*(?:(?P<end>/\s*kubefolio)|kubefolio\s*:)(?P<words>[^>]*?)-->"
    r"(?P<rest>[^\r\n]*)(?P<newline>\r?\n)?",
    re.MULTILINE | re.IGNORECASE,
)


@frozen
class Request:
    """What a marker asks for."""

    table: str
    columns: tuple[str, ...]
    exclude: tuple[str, ...] = ()
    cluster: str = ""
    view: str = VIEWS[0]
    applications: tuple[str, ...] = ()
    """Like `view`, only for a diagram."""

    def excludes(self, *names: str) -> bool:
        """Return whether the owner leaves out something with these names."""
        return any(fnmatchcase(name.lower(), pattern) for name in names for pattern in self.exclude)


@frozen
class Region:
    """The lines between two markers."""

    request: Request
    line: int
    start: int
    end: int
    indent: str
    newline: str

    def format(self, table: str) -> str:
        """Return a table with the marker's indentation and line ends, between the empty lines that Markdown needs."""
        lines = ("", *table.splitlines(), "")
        return "".join(f"{self.indent}{line}".rstrip() + self.newline for line in lines)

    def has(self, table: str, markdown: str) -> bool:
        """Return whether this table is here already, also if a formatter has aligned its columns."""
        return _without_padding(markdown[self.start : self.end]) == _without_padding(table)


def _without_padding(table: str) -> list[str]:
    return re.sub(r"-{3,}", "---", table).replace("|", " | ").split()


def blank_fences(readme: str) -> str:
    """Return a README with spaces for its fenced code. GitHub and GitLab read CommonMark, unlike the site."""
    from markdown_it import MarkdownIt  # noqa: PLC0415  # slow to import

    lines = re.split(r"(?<=\n)|(?<=\r)(?!\n)", readme)
    for token in MarkdownIt().parse(readme.removeprefix("\ufeff")):
        if token.type == "fence" and token.map:
            fenced = slice(*token.map)
            lines[fenced] = [re.sub(".", " ", line) for line in lines[fenced]]
    return "".join(lines)


def find_regions(markdown: str) -> list[Region]:
    """Return the regions outside of code blocks, or raise TextError."""
    regions = []
    opening = None
    for marker in _MARKER.finditer(blank_fences(markdown)):
        line = line_at(markdown, marker.start())
        if marker["rest"].strip():
            raise TextError(Mistake(line, "put each marker on a line of its own"))
        if marker["end"] and opening:
            regions.append(_build_region(opening, marker))
            opening = None
        elif marker["end"]:
            raise TextError(Mistake(line, f"this region has no start. Add a line such as {START}"))
        elif opening:
            break
        else:
            opening = marker
    if opening:
        raise TextError(Mistake(line_at(markdown, opening.start()), f"this region has no end. Add the line {END}"))
    return regions


def _build_region(opening: re.Match[str], closing: re.Match[str]) -> Region:
    line = line_at(opening.string, opening.start())
    try:
        request = _parse_request(opening["words"])
    except ValueError as error:
        raise TextError(Mistake(line, str(error))) from error
    return Region(request, line, opening.end(), closing.start(), opening["indent"], opening["newline"])


def _parse_request(words: str) -> Request:
    compact = re.sub(r" ?([,=]) ?", r"\1", tidy(words).lower())
    table, *assignments = shlex.split(compact) or [""]
    _check_known("table", table, (*COLUMNS, *LISTINGS, "diagram"))
    known = _DIAGRAM_OPTIONS if table == "diagram" else _OPTIONS
    options: dict[str, tuple[str, ...]] = dict.fromkeys(known, ())
    for assignment in assignments:
        name, _, values = assignment.partition("=")
        if not values or values.startswith("["):
            example = "view=nodes" if name == "view" else f"{known[0]}=sonarr,radarr"
            raise ValueError(f"'{assignment}' isn't an option. Write it as in {example}")
        _check_known("option", name, known)
        options[name] += tuple(filter(None, values.split(",")))
    cluster = ",".join(options["cluster"])
    if table == "diagram":
        view = ",".join(options["view"]) or VIEWS[0]
        check_view(view, options["applications"])
        return Request(table, (), cluster=cluster, view=view, applications=options["applications"])
    for column in options["columns"]:
        _check_known("column", column, COLUMNS.get(table) or tuple(list_titles(table)))
    return Request(table, options["columns"] or COLUMNS.get(table, ()), options["exclude"], cluster)


def check_view(view: str, applications: Sequence[str]) -> None:
    """Raise ValueError unless there's such a diagram."""
    _check_known("view", view, VIEWS)
    if view != "ways" and applications:
        raise ValueError(f"the view '{view}' shows no applications. Remove 'view' or 'applications'")


def _check_known(kind: str, name: str, known: tuple[str, ...]) -> None:
    if name not in known:
        problem = suggest(kind, name, known)
        raise ValueError(problem if problem.endswith("?") else f"{problem}. Choose one of: {', '.join(known)}")


def fill_regions(markdown: str, tables: Mapping[Region, str]) -> str:
    """Return Markdown with these tables in their regions, and everything else as it was."""
    for region in sorted(tables, key=lambda region: region.start, reverse=True):
        markdown = markdown[: region.start] + region.format(tables[region]) + markdown[region.end :]
    return markdown
