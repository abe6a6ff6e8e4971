"""Where a site's repository has a real name that its pages replace by an alias."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path

from kubefolio.cli.options import CONFIG
from kubefolio.cli.terminal.output import Finding, shorten
from kubefolio.config.mkdocs_yml import find_options
from kubefolio.config.settings import Settings
from kubefolio.core.programs import run
from kubefolio.core.terminal import is_owners_terminal
from kubefolio.core.text import line_at
from kubefolio.facts.editions import Mark
from kubefolio.pipeline.own_pages.own_texts import INSTRUCTIONS, find_published_folders
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.findings import conceal_in_path
from kubefolio.privacy.names import Names, key_of, list_key_runs
from kubefolio.privacy.redact import Redactor
from kubefolio.privacy.unapproved import list_our_words
from kubefolio.scaffold.layout import read_if_there

_MOST_PLACES = 8
_APPLICATION = re.compile(r"(?:app:|apps/|@|(?:name|application)=)\W*([\w./-]+)|^applications:((?s:.*))")
"""Where a word can only mean an application."""


def warn_of_undone_aliases(settings: Settings, names: Names) -> Iterator[Finding]:
    """Yield one warning about the paths, links and options that name an application with an alias."""
    private = names.refused.intersection(map(key_of, names.list_titles()))
    places = []
    for file in _list_committed(settings) if private else ():
        in_path = sorted(_find_names(file, private))
        shown = file if is_owners_terminal() else conceal_in_path(file, in_path)
        if in_path:
            places.append(shown)
        for line, text in _list_instructions(file):
            if _find_names(text, private):
                places.append(f"{shown}:{line}")
    if places:
        listed = shorten(list(dict.fromkeys(places)), _MOST_PLACES)
        lines = (
            f"These have the real name of a private application, which undoes its alias in Git: {listed}.",
            "If the repository is public, remove the name there. Earlier commits keep it.",
        )
        yield Finding("warning", "\n".join(lines))


def warn_of_private_entries(settings: Settings, redactor: Redactor) -> Iterator[Finding]:
    """Yield a warning about the entries of `exposure` with a host or a name that the public site doesn't show."""
    entries: list[str] = []
    for cluster in map(settings.of_cluster, settings.clusters) if settings.clusters else [settings]:
        entries += cluster.exposure.entries if cluster.exposure else ()
    private = [entry for entry in dict.fromkeys(entries) if _has_private_part(entry, redactor)]
    if not private:
        return
    file = next((file for file, _ in find_options(CONFIG)), CONFIG)
    listed = ", ".join(private) if is_owners_terminal() else f"{len(private)} of its entries"
    lines = (
        f"The option exposure in {file} has names that your site keeps private: {listed}.",
        "If the repository is public, remove those entries before you push. Earlier commits keep them.",
    )
    yield Finding("warning", "\n".join(lines))


def _has_private_part(entry: str, redactor: Redactor) -> bool:
    """Return whether pages would replace a part of an entry like `a.example.com@gateway/edge/internal`."""
    for part in re.split("[@/]", entry):
        show = redactor.texts.by_mark[Mark.HOST if "." in part else Mark.NAME]
        if show(part) != part:
            return True
    return False


def _find_names(text: str, private: frozenset[str]) -> frozenset[str]:
    """Return the private names in a text. One that every site has, such as `notes`, must be used as a name."""
    used_as_names = " ".join(map("".join, _APPLICATION.findall(text)))
    unusual = private.intersection(list_key_runs(text)) - list_our_words()
    return unusual | private.intersection(list_key_runs(used_as_names))


def _list_committed(settings: Settings) -> list[str]:
    """Return the pages and settings that Git has, or would get from `git add`."""
    docs = find_published_folders(CONFIG)[0]
    paths = filter(
        None, (str(docs), str(CONFIG), FILE, settings.claims or "claims.yml", settings.measures, settings.standard)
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
