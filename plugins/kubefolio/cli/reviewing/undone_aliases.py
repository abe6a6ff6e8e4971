"""Where a site's repository has a real name that its pages replace by an alias."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator
from pathlib import Path

from kubefolio.authoring.own_texts import INSTRUCTIONS
from kubefolio.cli.deploy.writers.layout import read_if_there
from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import ResultLine, shorten
from kubefolio.collect.name_survey import NameSurvey
from kubefolio.collect.stated.concealed_exposure import conceal_exposure
from kubefolio.config.mkdocs_yml import find_options
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.editions import Mark
from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.reach.statements import format_stated
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.findings import conceal_in_path
from kubefolio.privacy.names import Names, key_of, list_key_runs
from kubefolio.privacy.unapproved import list_our_words
from kubefolio.support.programs import run
from kubefolio.support.terminal import is_owners_terminal
from kubefolio.support.text import line_at

_MOST_PLACES = 8
_APPLICATION = re.compile(r"(?:app:|apps/|@|(?:name|application)=)\W*([\w./-]+)|^applications:((?s:.*))")
"""Where a word can only mean an application."""
_VALUE = re.compile(r"""[^\s,"'\[\]{}]+""")


def warn_of_undone_aliases(project: Project, names: Names) -> Iterator[ResultLine]:
    """Yield one warning about the paths, links and options that name an application with an alias."""
    settings = project.settings
    private = _list_private_titles(names)
    # These have their own warning, which says what to write instead.
    entries = {entry for stated in _list_answers(settings) for entry in stated.entries}
    places = []
    for file in _list_committed(project) if private else ():
        in_path = sorted(_find_names(file, private))
        shown = file if is_owners_terminal() else conceal_in_path(file, in_path)
        if in_path:
            places.append(shown)
        for line, text in _list_instructions(file):
            others = _without(entries, text) if file.endswith((".yml", ".yaml")) else text
            if _find_names(others, private):
                places.append(f"{shown}:{line}")
    if places:
        listed = shorten(list(dict.fromkeys(places)), _MOST_PLACES)
        lines = [
            f"These have the real name of a private application, which undoes its alias in Git: {listed}.",
            "If the repository is public, remove the name there. Earlier commits keep it.",
        ]
        by_hand = settings.sources.gitops.applied_by_hand if settings.sources.gitops else None
        if any(_find_names(folder, private) for folder in by_hand or ()):
            lines.append("In applied_by_hand, name the folder above it, if you apply everything in that.")
        yield ResultLine("warning", "\n".join(lines))


def warn_of_private_entries(settings: Settings, survey: NameSurvey) -> Iterator[ResultLine]:
    """Yield a warning for each `exposure` with a host or a name that the public site doesn't show."""
    file = next((file for file, _ in find_options(CONFIG)), CONFIG)
    clusters = settings.list_clusters()
    for stated, cluster in {cluster.exposure: cluster for cluster in clusters}.items():
        private = _list_private_entries(stated, survey) if stated else []
        if not (stated and private):
            continue
        listed = ", ".join(private) if is_owners_terminal() else f"{len(private)} of its entries"
        lines = [f"The option exposure in {file} has names that your site keeps private: {listed}."]
        concealed = conceal_exposure(stated, survey.shown, cluster).option
        if left := _list_private_entries(concealed, survey):
            which = ", ".join(left) if is_owners_terminal() else len(left)
            lines.append(f"An alias needs the name of a way in. These entries have none: {which}.")
            lines.append("If the repository is public, replace them, and review again. Earlier commits keep them.")
        else:
            lines.append("If the repository is public, use this line instead. Earlier commits keep the names.")
            lines.append(format_stated(concealed))
        yield ResultLine("warning", "\n".join(lines))


def _list_private_entries(stated: StatedExposure, survey: NameSurvey) -> list[str]:
    titles = _list_private_titles(survey.names)
    entries = dict.fromkeys(stated.entries)
    return [entry for entry in entries if _has_private_part(entry, survey) or _find_names(ALIAS.sub("", entry), titles)]


def _list_private_titles(names: Names) -> frozenset[str]:
    return names.refused.intersection(map(key_of, names.list_titles()))


def _list_answers(settings: Settings) -> list[StatedExposure]:
    clusters = map(settings.of_cluster, settings.clusters) if settings.clusters else [settings]
    return [cluster.exposure for cluster in clusters if cluster.exposure]


def _without(entries: Collection[str], line: str) -> str:
    """Return a line of YAML without these values."""
    return _VALUE.sub(lambda value: "" if value[0] in entries else value[0], line)


def _has_private_part(entry: str, survey: NameSurvey) -> bool:
    """Return whether pages would replace a part of an entry like `a.example.com@gateway/edge/internal`."""
    for part in re.split("[@/]", entry):
        show = survey.show_by_mark[Mark.HOST if "." in part else Mark.NAME]
        if not ALIAS.search(part) and show(part) != part:
            return True
    return False


def _find_names(text: str, private: frozenset[str]) -> frozenset[str]:
    """Return the private names in a text. One that every site has, such as `notes`, must be used as a name."""
    used_as_names = " ".join(map("".join, _APPLICATION.findall(text)))
    unusual = private.intersection(list_key_runs(text)) - list_our_words()
    return unusual | private.intersection(list_key_runs(used_as_names))


def _list_committed(project: Project) -> list[str]:
    """Return the pages and settings that Git has, or would get from `git add`."""
    settings = project.settings
    paths = filter(
        None,
        (str(project.docs), str(CONFIG), FILE, settings.claims or "claims.yml", settings.measures, settings.standard),
    )
    files = []
    for path in paths:  # one by one, because Git refuses a path outside the repository
        listing = run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", os.path.relpath(path))
        files += [file for file in listing.split("\0") if Path(file).is_file()]
    return sorted(files)


def _list_instructions(file: str) -> Iterator[tuple[int, str]]:
    """Yield what addresses kubefolio in a file, by line. The scan never sees that, since it reaches no page."""
    if file.endswith(".md"):
        text = read_if_there(file)
        for match in INSTRUCTIONS.finditer(text):
            yield line_at(text, match.start()), match[0]
    elif file.endswith((".yml", ".yaml")):
        for number, line in enumerate(read_if_there(file).splitlines(), 1):
            yield number, line.partition("#")[0]
