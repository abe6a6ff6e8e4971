"""The lines of the owner's pages that disagree with their choices in `public.yml`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kubefolio.authoring.mentions import find_lines, find_mentions
from kubefolio.cli.terminal.output import ResultLine
from kubefolio.config.project import Project
from kubefolio.privacy.findings import conceal_in_path
from kubefolio.privacy.known import UNAPPROVED, KnownValue
from kubefolio.privacy.names import Names
from kubefolio.support.terminal import is_owners_terminal


def find_private_names(
    project: Project, known: Iterable[KnownValue], names: Names | None = None
) -> Iterator[ResultLine]:
    """Yield each line of the owner's pages with a name that `public.yml` keeps private. `names` knows the accepted."""
    private = [value for value in known if value.kind == "name" and value.origin != UNAPPROVED]
    problem = "has a name that your site keeps private"
    if not (names and private):
        step = "Change the sentence, or publish the name: kubefolio review --all"
        yield from (
            ResultLine("error", f"{problem}.\n{step}", "Names", *place) for place in find_lines(project, private)
        )
        return
    accepted = project.settings.decisions.text
    step = "Change the sentence, or if it's only a word there, accept it in a terminal: kubefolio review"
    mentions = find_mentions(project, private, names)
    in_paths = [] if is_owners_terminal() else [mention.name for mention in mentions if not mention.place.line]
    for name, place, _, entry, *_ in mentions:
        if place.file.endswith(".md") and place.line and entry not in accepted:
            word = f', "{name}"' if is_owners_terminal() else ""
            yield ResultLine(
                "error", f"{problem}{word}.\n{step}", "Names", conceal_in_path(place.file, in_paths), place.line
            )
