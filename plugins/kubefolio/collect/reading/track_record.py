"""Add the track record to the live facts of a site that shows it.

Samples are a month apart in a young repository, and further apart in an old one. No charts are pulled for past commits.
A branch's changes count from their merge, and uncommitted ones don't count. A pod's first build, `kubefolio try` and
collectors read no past commits.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta

from msgspec.structs import replace

from kubefolio.collect.reading.sampler import Sampler
from kubefolio.collect.recording.history import is_other_history, skim_history
from kubefolio.config.settings import Settings, choose_texts
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import failed_sources
from kubefolio.facts.track_record import Sample, TrackRecord, recall_samples
from kubefolio.model.track_record import find_track_record
from kubefolio.sources.gitops.files.checkout import locate_store
from kubefolio.sources.gitops.files.log_cache import LogCache
from kubefolio.sources.gitops.files.timeline import read_timeline
from kubefolio.support.errors import SettingsError, SourceError
from kubefolio.support.files import cache_folder
from kubefolio.support.problems import Problem, ReportProblems, Severity

_MAX_PAST = 23
"""With the present, that's 24 commits."""
_STEPS = (1, 3, 6, 12)
"""Months between samples. Each divides the next, so a repository that gets older keeps samples that it has."""


def add_track_record(
    facts: FactSet, settings: Settings, now: datetime, report: ReportProblems, *, reads_past: bool
) -> FactSet:
    """Return the facts with their repository's track record; without `reads_past`, only of known samples."""
    source = settings.sources.gitops
    repository = next(iter(seen(facts.repository)), None)
    if source is None or repository is None or not repository.commit:
        return facts
    owner = str(choose_texts(settings.portfolio, "").get("name", ""))
    logs = LogCache(cache_folder(), source.ref)
    try:
        timeline = read_timeline(locate_store(source, cache_folder()), repository.commit, now, owner, logs)
        if not timeline.commits:
            return facts
        sampler = Sampler(settings, source, timeline, _recall(facts, settings), report)
        days = _choose_days(sampler.find_start(), timeline.days[-1])
        if reads_past:
            sampler.read(days)
        past = sampler.list_samples(days)
        present = sampler.take_present(facts, past, may_read=reads_past)
    except (SourceError, SettingsError) as error:  # the latter: hidden names need the alias key
        report([Problem(Severity.ADVICE, f"track record: {error}")])
        return facts
    repository = replace(repository, track_record=TrackRecord(past, present, len(sampler.list_unread(days))))
    return replace(facts, repository=replace(facts.repository, value=(repository,)))


def advise_on_track_record(clusters: Sequence[Cluster]) -> Iterator[Problem]:
    """Yield what to do for a site that has the block and no track record, unless a failure has said why."""
    for cluster in clusters:
        has_commits = cluster.is_live and any(repository.commit for repository in seen(cluster.facts.repository))
        if has_commits or find_track_record(cluster.facts) or failed_sources(cluster.facts):
            return
    if any(cluster.is_live for cluster in clusters):
        advice = "there are no commits to read. Set sources.gitops to the URL or the top folder of a repository"
    else:
        advice = "the snapshot has none. Save it again, with sources.gitops set: kubefolio snapshot"
    yield Problem(Severity.ADVICE, f"track record: {advice}")


def _choose_days(start: date, end: date) -> list[date]:
    """Return the days to sample between `start` and `end`, each the first of a month.

    They're the period's first and last such day, and evenly spaced ones between. Each costs reading a commit, so the
    spacing is the smallest that gives at most `_MAX_PAST` days.
    """
    before = start - timedelta(days=1)
    # Months are counted from January of the year 0. As `month` starts at 1, each bound is the month after its date.
    months = range(12 * before.year + before.month, 12 * end.year + end.month)
    for step in _STEPS:
        chosen = [month for month in months if month % step == 0 or month in (months[0], months[-1])]
        if len(chosen) <= _MAX_PAST:
            break
    return [date(month // 12, month % 12 + 1, 1) for month in chosen[-_MAX_PAST:]]


def _recall(facts: FactSet, settings: Settings) -> dict[date, Sample]:
    """Return the history's samples by day, which saves reading their commits; none if it's another cluster's."""
    past = skim_history(settings.history)
    if not past or is_other_history(past, facts, settings.rebuilt_from):
        return {}
    return {sample.day: sample for sample in recall_samples(past[-1].track_record or {})}
