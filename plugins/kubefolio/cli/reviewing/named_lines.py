"""The lines of the owner's pages that disagree with their choices in `public.yml`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kubefolio.authoring.mentions import (
    HAS_UNAPPROVED,
    TO_PUBLISH,
    find_lines,
    find_mentions,
    find_unapproved_lines,
)
from kubefolio.cli.terminal.output import Level, ResultLine
from kubefolio.collect.edition import Edition
from kubefolio.config.project import Project
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.findings import conceal_in_path
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.names import Names
from kubefolio.support.problems import Place
from kubefolio.support.terminal import is_owners_terminal


def find_private_names(
    project: Project, known: Iterable[KnownValue], names: Names | None = None
) -> Iterator[ResultLine]:
    """Yield each line of the owner's pages with a name that `public.yml` keeps private. `names` knows the accepted."""
    private = [value for value in known if value.kind == "name"]
    problem = f"has a name that {FILE} keeps private"
    if not (names and private):
        yield from _describe(find_lines(project, private), "error", problem)
        return
    accepted = project.settings.decisions.text
    step = "Change the sentence, or if it's only a word there, accept it in a terminal: kubefolio review"
    mentions = find_mentions(project, private, names)
    in_paths = [] if is_owners_terminal() else [mention.name for mention in mentions if not mention.place.line]
    for name, place, _, entry in mentions:
        if place.file.endswith(".md") and place.line and entry not in accepted:
            word = f', "{name}"' if is_owners_terminal() else ""
            yield ResultLine(
                "error", f"{problem}{word}.\n{step}", "Names", conceal_in_path(place.file, in_paths), place.line
            )


def find_unapproved_names(project: Project, edition: Edition) -> Iterator[ResultLine]:
    """Yield a warning for each line with a name that isn't published."""
    return _describe(find_unapproved_lines(project, edition), "warning", HAS_UNAPPROVED)


def _describe(places: Iterable[Place], level: Level, problem: str) -> Iterator[ResultLine]:
    return (ResultLine(level, f"{problem}.\n{TO_PUBLISH}", "Names", place.file, place.line) for place in places)
