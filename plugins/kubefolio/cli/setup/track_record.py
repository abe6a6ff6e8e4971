"""The track record of a new site: `kubefolio init` adds the block, and asks since when a fork is the owner's."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta

import click

from kubefolio.cli.setup.questions import ask
from kubefolio.cli.setup.writers.starter import PROJECT
from kubefolio.cli.terminal.output import ResultLine, show
from kubefolio.sources.gitops.files import checkout
from kubefolio.sources.gitops.files.log_cache import LogCache
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.files.timeline import CommitTimeline, read_timeline
from kubefolio.support.errors import KubefolioError, SettingsError
from kubefolio.support.files import cache_folder

_SHORTEST = timedelta(days=181)
"""Six months."""
_DIAGRAM = '{{ portfolio("diagram", view="ways") }}\n'
_BLOCK = '{{ portfolio("track_record") }}\n'
_NEXT_OPTION = "      # Who you are."


def offer_track_record(files: dict[str, str], url: str, owner: str, *, asks: bool) -> dict[str, str]:
    """Return a new site's files with the block, or say why not: it takes six months of the owner's commits."""
    source = GitopsSettings(url=url)
    with_block = files | {PROJECT: files[PROJECT].replace(_DIAGRAM, f"{_DIAGRAM}\n{_BLOCK}", 1)}
    if not (asks or url.startswith("file:") or checkout.locate_store(source, cache_folder()).exists()):
        return with_block  # only a yes or a build contacts its server, and the block is true at any age
    timeline = _read(source, owner)
    if not (timeline and timeline.days):
        _explain_absence("no commits could be read from your repository")
        return files
    since = timeline.taken_over or timeline.days[0]
    if asks and timeline.taken_over:
        click.echo(f"\n  Others made the commits before {since}. Since when is this repository yours?", err=True)
        since = date.fromisoformat(ask("Yours since", str(since), _check_day))
        option = f"      track_record: {{since: {since}}}\n"
        with_block["mkdocs.yml"] = files["mkdocs.yml"].replace(_NEXT_OPTION, option + _NEXT_OPTION, 1)
    if timeline.days[-1] - max(since, timeline.days[0]) >= _SHORTEST:
        return with_block
    if timeline.is_shallow:
        _explain_absence("your clone is shallow. To get all commits, run this there: git fetch --unshallow")
    elif since == timeline.taken_over:
        _explain_absence(
            f"others made the commits before {since}, and yours span less than six months.\n"
            f"If they're all yours, set this option: track_record: {{since: {timeline.days[0]}}}"
        )
    else:
        _explain_absence("your commits span less than six months")
    return files


def _explain_absence(reason: str) -> None:
    text = f"Left the track record out, because {reason}\nTo add it, put this line on a page: {_BLOCK.strip()}"
    show([ResultLine("skipped", text)], err=True)


def _read(source: GitopsSettings, owner: str) -> CommitTimeline | None:
    """Return a repository's timeline; None if it can't be read, which a build reports."""
    try:
        with checkout.opened(source, cache_folder()) as opened:
            if opened.store is None:
                return None
            logs = LogCache(cache_folder(), source.ref)
            return read_timeline(opened.store, opened.repository.commit, datetime.now(UTC), owner, logs)
    except KubefolioError:
        return None


def _check_day(answer: str) -> str:
    try:
        return date.fromisoformat(answer).isoformat()
    except ValueError:
        raise SettingsError("Type a day, like 2024-06-01") from None
