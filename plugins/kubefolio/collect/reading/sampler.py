"""The samples of a track record. A past commit is read once: the cache and the history keep its sample."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from datetime import date, timedelta
from itertools import dropwhile
from typing import TYPE_CHECKING, Any
from zlib import crc32

import msgspec
from msgspec.structs import replace

from kubefolio.collect.reading.live import list_gitops_readings
from kubefolio.collect.redactor import make_redactor
from kubefolio.config.settings import Settings, TrackRecordSettings
from kubefolio.facts.base import Origin
from kubefolio.facts.factset import FactSet, fields_of, forget_results
from kubefolio.facts.track_record import Sample
from kubefolio.model.applications import Application
from kubefolio.model.track_record import take_sample
from kubefolio.privacy.track_record import sum_decisions
from kubefolio.sources.gitops.files.checkout import has_uncommitted_manifests
from kubefolio.sources.gitops.files.git import NOT_THERE, cache_name
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.files.timeline import CommitTimeline
from kubefolio.support.cache import read_cached, write_cached
from kubefolio.support.errors import SourceError
from kubefolio.support.files import cache_folder
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.progress import Wait, as_one_step

if TYPE_CHECKING:
    from kubefolio.sources.gitops.reader import GitopsFacts

_DAY = timedelta(days=1)
_PRESENT = "present"
"""The cache's key for the last commit. Past samples have their commit's ID."""
_SHALLOW = (
    "track record: samples are missing, because the clone is shallow. Fetch all commits (git.depth: 0 in the chart's "
    "values, fetch-depth: 0 on GitHub, GIT_DEPTH: 0 on GitLab), or commit the history.jsonl of a build that has them"
)
_YOUNG = "track record: the block stays empty until a whole calendar month lies between its start and the last commit"


def _sum(value: object) -> int:
    """Return a checksum that's the same in every run, unlike `hash`. A sample stores its commit and options as one."""
    return crc32(repr(value).encode())


class Sampler:
    """Finds the sample of a day in the cache or the history, and reads those that neither has."""

    def __init__(
        self,
        settings: Settings,
        source: GitopsSettings,
        timeline: CommitTimeline,
        recorded: Mapping[date, Sample],
        report: ReportProblems,
    ) -> None:
        """Take a repository's timeline, and the samples of the history."""
        self._settings = settings
        self._track = settings.track_record or TrackRecordSettings()
        self._source = source
        self._timeline = timeline
        self._report = report
        by_hand = source.applied_by_hand or ()
        self._options = _sum((source.path, source.environment, settings.decisions.names.hide, *by_hand))
        """A checksum of the options that change what a commit's sample has. Samples of other options aren't used."""
        self._recorded = {day: sample for day, sample in recorded.items() if sample.options == self._options}
        """The history's samples, by day."""
        self._file = cache_folder() / "gitops" / f"{cache_name(source.url)}-{self._options}.samples"
        encoded = read_cached(self._file) or b"\x80"  # an empty map in MessagePack
        self._cached = msgspec.msgpack.decode(encoded, type=dict[str, Sample])
        """The cache's samples, by commit ID."""

    def find_start(self) -> date:
        """Return the first day of the track record: the day after the first commit, or after the option `since`.

        If others made the first commits, as in a fork, their work isn't the owner's. Without `since`, the record then
        starts after the owner's first commit, and the owner is advised to set that option.
        """
        first = self._timeline.days[0] + _DAY
        if self._timeline.is_shallow:  # the history may go further back than the clone
            first = min((first, *self._recorded))
        if self._track.since:
            return max(first, self._track.since + _DAY)
        if taken_over := self._timeline.taken_over:
            text = (
                f"track record: others made the commits before {taken_over}, so it starts there. Say when the "
                f"repository became yours with this option: track_record: {{since: {taken_over}}}"
            )
            self._report([Problem(Severity.ADVICE, text)])
            return taken_over + _DAY
        return first

    def list_samples(self, days: Sequence[date]) -> tuple[Sample, ...]:
        """Return a sample for each of the `days`, from the first that has one. Later gaps get empty samples.

        It also warns if the clone is too shallow, or the repository too young, to have the commits.
        """
        timeline = self._timeline
        known = (self._find(day) or Sample(day) for day in days)
        samples = list(dropwhile(lambda sample: not sample.commit, known))
        lacks_commits = any(not (sample.commit or timeline.find_commit(sample.day)) for sample in samples)
        if len(days) <= 1 or lacks_commits:
            self._report([Problem(Severity.ADVICE, _SHALLOW if timeline.is_shallow else _YOUNG)])
        start = self._track.since or timeline.taken_over or date.min
        if samples and timeline.is_shallow and start < timeline.days[0] < samples[0].day:
            # The record only begins here because the clone lacks the earlier commits.
            samples[0] = replace(samples[0], is_cut=True)
        return tuple(samples)

    def take_present(self, facts: FactSet, past: Sequence[Sample], *, may_read: bool) -> Sample:
        """Return the sample of the last commit, with only the software that one of the `past` samples has too.

        It's cached until there's a new commit. `may_read` allows reading that commit from Git, which is needed if the
        `facts` have uncommitted changes.
        """
        day = self._timeline.days[-1]
        present = self._cached.get(_PRESENT)
        if present is None or present.commit != _sum(self._timeline.commits[-1]):
            present = self._sample_last_commit(facts, may_read=may_read) or Sample(day)
        known = {sighting.software for sample in past for sighting in sample.sightings}
        sightings = tuple(sighting for sighting in present.sightings if sighting.software in known)
        return Sample(day, is_complete=present.is_complete, sightings=sightings)

    def _sample_last_commit(self, facts: FactSet, *, may_read: bool) -> Sample | None:
        """Return the last commit's sample. It's taken from the facts, which saves reading the repository again.

        Uncommitted changes don't count. If there are any, the commit is treated like a past one: it's only read with
        `may_read`, and the result is None if it has no sample.
        """
        day = self._timeline.days[-1] + _DAY  # a sample is of the start of its day
        if has_uncommitted_manifests(self._source, cache_folder()):
            self.read([day] if may_read else [])
            return self._find(day)
        from_git = FactSet(**{field: getattr(facts, field) for field in fields_of("gitops")})
        present = take_sample(from_git, day, self._choose_hidden(from_git))
        present = replace(present, commit=_sum(self._timeline.commits[-1]))
        forget_results(from_git)
        self._keep(_PRESENT, present)
        return present

    def _keep(self, key: str, sample: Sample) -> None:
        """Add a sample to the cache, and write the file at once, so that an interrupted run loses none."""
        self._cached[key] = sample
        write_cached(self._file, msgspec.msgpack.encode(self._cached))

    def _find(self, day: date) -> Sample | None:
        """Return a day's sample from the cache or else the history; None if neither has a valid one.

        The history's sample must be of the same commit, and lack no software that today's `public.yml` might show.
        Where a shallow clone has no commit to compare, it's taken on trust.
        """
        recorded = self._recorded.get(day)
        commit = self._timeline.find_commit(day)
        if not commit:
            return recorded
        if commit in self._cached:
            return replace(self._cached[commit], day=day)
        # A sample's `withheld_by` is the checksum of the decisions that took software out of it, or 0 if none did.
        withheld_by = sum_decisions(self._settings.decisions) if self._settings.edition == "public" else 0
        if recorded and recorded.commit == _sum(commit) and recorded.withheld_by in (0, withheld_by):
            return replace(recorded, is_cut=False)
        return None

    def list_unread(self, days: Sequence[date]) -> list[date]:
        """Return the days that have a commit and no sample."""
        return [day for day in days if self._timeline.find_commit(day) and not self._find(day)]

    def read(self, days: Sequence[date]) -> None:
        """Read and cache the commits of the `days` that have no sample, the newest first.

        It stops after `track_record.timeout_s`, and the next run continues with the rest.
        """
        unread = {self._timeline.find_commit(day): day for day in reversed(self.list_unread(days))}
        if not unread:
            return
        from kubefolio.sources.gitops.reader import open_past  # noqa: PLC0415  # slow to import

        text = f"track record: reading past commits, {len(unread)} in all. Each is only read once"
        self._report([Problem(Severity.NOTE, text)])
        deadline = time.monotonic() + self._track.timeout_s
        with open_past(self._source, cache_folder(), self._timeline.commits[-1]) as read_commit:
            for number, (commit, day) in enumerate(unread.items(), start=1):
                with as_one_step(Wait(f"reading the track record, commit {number} of {len(unread)}")):
                    self._keep_sample(read_commit, commit, day)
                if number < len(unread) and time.monotonic() > deadline:
                    text = f"track record: {len(self.list_unread(days))} of {len(days)} samples aren't read yet"
                    advice = "the next run continues with them. To allow more time, raise track_record.timeout_s"
                    self._report([Problem(Severity.ADVICE, f"{text}, and {advice}")])
                    return

    def _keep_sample(self, read_commit: Callable[[str], GitopsFacts], commit: str, day: date) -> None:
        """Put a commit's sample into the cache, unless Git fails: then the next run tries again."""
        try:
            readings: dict[str, Any] = list_gitops_readings(read_commit(commit), Origin("gitops", ""))
        except SourceError as error:
            if error.reason != NOT_THERE:
                self._report([Problem(Severity.ADVICE, f"track record: the sample of {day} is left out: {error}")])
                return
            readings = {}  # the commit doesn't have the configured folder or environment, which no retry changes
        facts = FactSet(**readings)
        sample = take_sample(facts, day, self._choose_hidden(facts))
        forget_results(facts)
        self._keep(commit, replace(sample, commit=_sum(commit), options=self._options))

    def _choose_hidden(self, facts: FactSet) -> Callable[[Application], bool]:
        """Return a function that says whether `public.yml` hides an application in one commit's facts.

        That has to be decided while the commit is read, since its sample doesn't keep the application's name.
        """
        if not self._settings.decisions.names.hide:
            return lambda _: False
        names = make_redactor(self._settings, (facts,), ignore).names
        return lambda application: names.hides(application.namespace, application.name, *application.former_names)
