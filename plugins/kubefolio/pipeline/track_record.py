"""Add the track record to live facts. A past commit is read once: the cache and the history keep its sample."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta
from pathlib import Path
from zlib import crc32

import msgspec
from msgspec.structs import replace

from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.settings import Settings, TrackRecordSettings, choose_texts
from kubefolio.core.cache import read_cached, write_cached
from kubefolio.core.errors import SourceError
from kubefolio.core.files import cache_folder
from kubefolio.core.progress import report_progress
from kubefolio.facts.base import Origin
from kubefolio.facts.factset import FactSet, fields_of, forget_results
from kubefolio.facts.merge import seen
from kubefolio.facts.track_record import Sample, TrackRecord, recall_samples
from kubefolio.model.applications import Application
from kubefolio.model.track_record import take_sample
from kubefolio.pipeline.callbacks import Remark, Warn, ignore
from kubefolio.pipeline.edition import make_redactor
from kubefolio.pipeline.history import is_other_history, skim_history
from kubefolio.pipeline.live import list_gitops_readings
from kubefolio.privacy.aliases import is_hidden
from kubefolio.privacy.track_record import sum_decisions
from kubefolio.sources.gitops.files.checkout import locate_store
from kubefolio.sources.gitops.files.git import NOT_THERE, cache_name
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.files.timeline import Timeline, read_timeline

_MAX_PAST = 23
"""With the present, that's 24 commits."""
_STEPS = (1, 3, 6, 12)
"""Months between samples. Each divides the next, so a repository that gets older keeps samples that it has."""
_SHALLOW = (
    "track record: the block is empty, because the clone is shallow. Fetch all commits (in GitHub Actions, "
    "fetch-depth: 0), or commit the history.jsonl of a build that has them"
)
_YOUNG = "track record: the block stays empty until a whole calendar month lies between its start and the last commit"
_BLOCK = re.compile(rb"""portfolio\(\s*["']track_record["']""")


def wants_track_record(settings: Settings, config_file: Path) -> bool:
    """Return whether a site has the `track_record` option, or a page with the block."""
    if settings.track_record:
        return True
    if not config_file.is_file():
        return False
    docs = config_file.parent / str(read_config(config_file).get("docs_dir") or "docs")
    for page in docs.rglob("*.md"):
        with suppress(OSError):  # the engine reports it
            if _BLOCK.search(page.read_bytes()):
                return True
    return False


def add_track_record(facts: FactSet, settings: Settings, now: datetime, warn: Warn, *, reads_past: bool) -> FactSet:
    """Return the facts with their repository's track record; without `reads_past`, only of known samples."""
    source = settings.sources.gitops
    repository = next(iter(seen(facts.repository)), None)
    if source is None or repository is None or not repository.commit:
        return facts
    owner = str(choose_texts(settings.portfolio, "").get("name", ""))
    try:
        timeline = read_timeline(locate_store(source, cache_folder()), repository.commit, now, owner)
    except SourceError as error:
        warn(f"track record: {error}")
        return facts
    if not timeline.commits:
        return facts

    sampler = _Sampler(settings, source, timeline, _recall(facts, settings))
    days = _choose_days(sampler.find_start(warn), timeline.days[-1])
    if reads_past:
        sampler.read(repository.commit, days, warn)
    if len(days) <= 1:
        warn(_SHALLOW if timeline.is_shallow else _YOUNG)
    past = tuple(filter(None, map(sampler.find, days)))
    if past and timeline.is_shallow and past[0].day > timeline.days[0] and sampler.is_cut:
        past = (replace(past[0], is_cut=True), *past[1:])
    from_git = FactSet(**{field: getattr(facts, field) for field in fields_of("gitops")})
    record = TrackRecord(past, _take_sample(from_git, timeline.days[-1]), len(sampler.list_unread(days)))
    repositories = (replace(repository, track_record=record),)
    return replace(facts, repository=replace(facts.repository, value=repositories))


def describe_lacking_track_record(*, is_live: bool) -> str:
    """Return what to do for a site that has the block, and no track record."""
    if not is_live:
        return "track record: the snapshot has none. Save it again, with sources.gitops set: kubefolio snapshot"
    return "track record: there are no commits to read. Set sources.gitops to the URL or the top folder of a repository"


def _choose_days(start: date, end: date) -> list[date]:
    """Return the days of the samples: the first and last start of a month in a period, and evenly spaced ones."""
    before = start - timedelta(days=1)
    months = range(12 * before.year + before.month, 12 * end.year + end.month)
    for step in _STEPS:
        chosen = [month for month in months if month % step == 0 or month in (months[0], months[-1])]
        if len(chosen) <= _MAX_PAST:
            break
    return [date(month // 12, month % 12 + 1, 1) for month in chosen[-_MAX_PAST:]]


def _recall(facts: FactSet, settings: Settings) -> dict[date, Sample]:
    """Return the samples in the cluster's history."""
    past = skim_history(settings.history)
    if not past or is_other_history(past, facts, settings.rebuilt_from):
        return {}
    return {sample.day: sample for sample in recall_samples(past[-1].track_record or {})}


def _take_sample(facts: FactSet, day: date, hides: Callable[[Application], bool] = lambda _: False) -> Sample:
    sample = take_sample(facts, day, hides)
    forget_results(facts)
    return sample


class _Sampler:
    """Finds the sample of a day in the cache or the history, and reads those that neither has."""

    def __init__(
        self, settings: Settings, source: GitopsSettings, timeline: Timeline, recorded: Mapping[date, Sample]
    ) -> None:
        self._settings = settings
        self._options = settings.track_record or TrackRecordSettings()
        self._source = source
        self._timeline = timeline
        self._recorded = recorded
        self._file = cache_folder() / "gitops" / f"{cache_name(source.url)}.samples"
        self._cached = msgspec.msgpack.decode(read_cached(self._file) or b"\x80", type=dict[int, Sample])
        since = self._options.since or timeline.taken_over or date.min
        self.is_cut = since < timeline.days[0]
        """Whether commits before the clone's first one would count."""

    def find_start(self, warn: Warn) -> date:
        """Return the first day that counts, and ask for it if the repository may be a fork."""
        first = self._timeline.days[0] + timedelta(days=1)
        if self._timeline.is_shallow:
            first = min((first, *self._recorded))
        if self._options.since:
            return max(first, self._options.since)
        if taken_over := self._timeline.taken_over:
            warn(
                f"track record: others made the commits before {taken_over}, so it starts there. Say when the "
                f"repository became yours with this option: track_record: {{since: {taken_over}}}"
            )
            return taken_over + timedelta(days=1)
        return first

    def find(self, day: date) -> Sample | None:
        """Return a day's sample if it's known. Where a shallow clone has no commit, the history is taken on trust."""
        recorded = self._recorded.get(day)
        if not self._timeline.find_commit(day):
            return recorded
        key = self._make_key(day)
        if key in self._cached:
            return replace(self._cached[key], day=day)
        withheld_by = sum_decisions(self._settings.decisions) if self._settings.edition == "public" else 0
        if recorded and recorded.key == key and recorded.withheld_by in (0, withheld_by):
            return replace(recorded, is_cut=False)
        return None

    def _make_key(self, day: date) -> int:
        options = (self._source.path, self._source.environment, self._settings.decisions.names.hide)
        return crc32(repr((self._timeline.find_commit(day), options)).encode())

    def list_unread(self, days: Sequence[date]) -> list[date]:
        """Return the days that have a commit and no sample."""
        return [day for day in days if self._timeline.find_commit(day) and not self.find(day)]

    def read(self, head: str, days: Sequence[date], warn: Warn) -> None:
        """Read the commits that have no sample until the time is up, the newest first."""
        unread = {self._timeline.find_commit(day): day for day in reversed(self.list_unread(days))}
        if not unread:
            return
        warn(Remark(f"track record: reading past commits, {len(unread)} in all. Each is only read once"))
        deadline = time.monotonic() + self._options.timeout_s
        try:
            for sample in self._read_commits(head, unread):
                self._cached[sample.key] = sample
                write_cached(self._file, msgspec.msgpack.encode(self._cached))
                if time.monotonic() > deadline:
                    break
        except SourceError as error:
            warn(f"track record: {error}")
        if left := self.list_unread(days):
            warn(
                f"track record: {len(left)} of {len(days)} samples aren't read yet, and the next run continues with "
                "them. To allow more time, raise track_record.timeout_s"
            )

    def _read_commits(self, head: str, days: Mapping[str, date]) -> Iterator[Sample]:
        from kubefolio.sources.gitops.reader import open_past  # noqa: PLC0415  # slow to import

        with open_past(self._source, cache_folder(), head) as read_commit:
            for number, (commit, day) in enumerate(days.items(), start=1):
                report_progress(f"track record, commit {number} of {len(days)}")
                sample = Sample(day)
                try:
                    facts = FactSet(**list_gitops_readings(read_commit(commit), Origin("gitops", "")))  # type: ignore[arg-type]  # all are readings
                    sample = _take_sample(facts, day, self._choose_hidden(facts))
                except SourceError as error:
                    if error.reason != NOT_THERE:  # then the next run may succeed
                        raise
                yield replace(sample, key=self._make_key(day))

    def _choose_hidden(self, facts: FactSet) -> Callable[[Application], bool]:
        """Return whether `public.yml` hides an application of a past commit. Later, its name is no longer known."""
        if not self._settings.decisions.names.hide:
            return lambda _: False
        show = make_redactor(self._settings, (facts,), ignore).names.show
        return lambda application: is_hidden(show(application.name), show(application.namespace))
