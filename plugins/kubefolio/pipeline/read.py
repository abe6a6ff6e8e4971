"""Read the facts of a site: from its sources, its snapshots or the example."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import chain
from pathlib import Path

import msgspec

from kubefolio.config.settings import Settings
from kubefolio.core.errors import SettingsError, SnapshotError
from kubefolio.core.files import find_asset
from kubefolio.core.frozen import frozen
from kubefolio.core.owner_file import read_duration
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster, find_twins, unread
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.facts.problems import SourceProblem, find_stand_ins, name_cluster
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.facts.software import Software
from kubefolio.measures import CATALOGUE, Catalogue
from kubefolio.model.zones import has_only_git
from kubefolio.pipeline.callbacks import Progress, Remark, Uncounted, Warn, ignore
from kubefolio.pipeline.edition import (
    Edition,
    make_name_filter,
    make_redactor,
    write_aliases,
)
from kubefolio.pipeline.options import CollectingOptions
from kubefolio.pipeline.policy import DEFAULT, Policy
from kubefolio.pipeline.reading.fallback import (
    fall_back,
    open_fallback,
    open_untracked,
)
from kubefolio.pipeline.reading.last_data import keep_last_data, recall_other_data
from kubefolio.pipeline.reading.live import read_sources
from kubefolio.pipeline.reading.losses import refuse_worse_site
from kubefolio.pipeline.reading.own_pods import finish_own_start
from kubefolio.pipeline.reading.track_record import add_track_record, advise_on_track_record
from kubefolio.pipeline.recording.recall import recall_uptime
from kubefolio.pipeline.recording.recorder import Recorder
from kubefolio.pipeline.recording.traffic import keep_traffic
from kubefolio.pipeline.stated.name_filter import ALL_NAMES, NameFilter
from kubefolio.pipeline.stated.stated_names import has_real_names
from kubefolio.pipeline.stated.statements import add_statements
from kubefolio.privacy.known import ScanNames
from kubefolio.privacy.redact import Redactor

NO_SNAPSHOT = Missing("the cluster's snapshot could not be read", "failed")
_OTHER_CLUSTER = Missing("its data is from another cluster", "failed")


@frozen
class _Unredacted:
    """A cluster as it was read."""

    cluster: Cluster
    fallback: FactSet | None
    """The facts of its snapshot, if something live failed."""
    last_data: tuple[FactSet, ...] = ()
    """What the site doesn't show during an outage. Its private names must still stay out of the owner's pages."""
    stored_names: ScanNames | None = None
    """From its encrypted snapshot."""

    @property
    def fact_sets(self) -> tuple[FactSet, ...]:
        return (self.cluster.facts, self.fallback) if self.fallback else (self.cluster.facts,)


def read_site(
    settings: Settings,
    now: datetime,
    progress: Progress = ignore,
    *,
    catalogue: Catalogue = CATALOGUE,
    warn: Warn = ignore,
    records: bool = False,
    policy: Policy = DEFAULT,
    config_file: Path = Path("mkdocs.yml"),
    with_track_record: bool = False,
) -> Edition:
    """Return the facts of a site: live, from a snapshot, live with a snapshot as the fallback, or the example's.

    If one of several clusters can't be read, its readings are Missing and the others are still read.

    Raises:
        SnapshotError: a required snapshot can't be read, or is of another cluster.
        SettingsError: a source's URL, a secret or the alias key is invalid, or two clusters are the same.
        SourceError: the facts are worse than those of the site that they'd replace.
    """
    names = tuple(settings.clusters) or ("",)
    subject = settings.portfolio.get("cluster") or names[0]
    read_cluster = partial(_read_cluster, catalogue=catalogue, warn=warn, policy=policy, config_file=config_file)
    read = [
        read_cluster(settings, name, now, progress, with_track_record=with_track_record and name == subject)
        for name in names
    ]
    _refuse_twins(read)
    if with_track_record and (advice := advise_on_track_record([unredacted.cluster for unredacted in read])):
        warn(advice)
    redactor = None
    if settings.edition == "public":
        fact_sets = chain.from_iterable(unredacted.fact_sets for unredacted in read)
        last_data = chain.from_iterable(unredacted.last_data for unredacted in read)
        redactor = make_redactor(settings, (*fact_sets, *last_data), warn)
    edition = Edition(tuple(_prepare(unredacted, redactor, settings.software, warn) for unredacted in read))
    stored_names = [unredacted.stored_names for unredacted in read if unredacted.stored_names]
    read.clear()  # the histories can use the memory of the private facts
    refuse_worse_site(edition.clusters, policy)

    if redactor:
        edition = Edition(
            edition.clusters, redactor.known_values, redactor.names, redactor.recall, redactor.hidden_software
        )
        for stored in stored_names:
            edition = edition.add_names(stored)
        if not edition.facts.example:
            write_aliases(settings, redactor, warn)
            for notice in redactor.list_notices():
                warn(Uncounted(notice))
    recorder = Recorder(settings, edition, catalogue, warn, config_file)
    edition = recorder.attach_histories(records=records and recorder.may_record(policy))
    if redactor:
        redactor.texts.free_memory()  # the edition keeps it, for `recall`
    return edition


def _refuse_twins(read: Sequence[_Unredacted]) -> None:
    for first, second in find_twins((unredacted.cluster.name, unredacted.fact_sets[-1]) for unredacted in read):
        text = f"{first} and {second} are the same cluster"
        raise SettingsError(f"clusters: {text}. Correct the context or snapshot of one")


def _prepare(read: _Unredacted, redactor: Redactor | None, software: tuple[Software, ...], warn: Warn) -> Cluster:
    """Return a cluster as the site shows it: redacted, completed from its snapshot, and with the owner's software."""
    facts = redactor.redact(read.cluster.facts) if redactor else read.cluster.facts
    if read.fallback:
        fallback = redactor.redact(read.fallback) if redactor else read.fallback
        facts = fall_back(facts, fallback, _prefix_warnings(read.cluster.name, warn))
        facts = msgspec.structs.replace(facts, stated_edges=facts.stated_edges or fallback.stated_edges)
        if facts.pods.origin.from_snapshot:
            facts = msgspec.structs.replace(facts, forecast=fallback.forecast)
        if (facts.declared_applications if has_only_git(facts) else facts.pods).origin.from_snapshot:
            facts = msgspec.structs.replace(facts, reference=fallback.reference, identities=fallback.identities)
        listing = pick(facts, (*APPLICATION_FIELDS, *WORKLOAD_FIELDS, "declared_applications"))
        if any(reading.origin.from_snapshot for reading in listing):  # of two pairs for a spelling, the last one counts
            facts = msgspec.structs.replace(facts, spellings=(*fallback.spellings, *facts.spellings))
    facts = msgspec.structs.replace(facts, software=(*software, *facts.software))
    return replace(read.cluster, facts=facts)


def choose_name_filter(settings: Settings, facts: FactSet, warn: Warn) -> NameFilter:
    """Return what keeps the names that this edition hides out of messages."""
    return make_name_filter(settings, facts, warn) if settings.edition == "public" else ALL_NAMES


def _read_cluster(
    settings: Settings,
    name: str,
    now: datetime,
    progress: Progress,
    *,
    catalogue: Catalogue,
    warn: Warn,
    policy: Policy,
    config_file: Path,
    with_track_record: bool,
) -> _Unredacted:
    """Read the cluster of this name; the only one has none."""
    own = settings.of_cluster(name) if name else settings
    warn = _prefix_warnings(name, warn)
    snapshot = None
    fallback = None
    history = ""
    last_data: tuple[FactSet, ...] = ()
    is_starting = False
    if own.sources.is_live:
        told: list[str] = []
        facts = collect(own, now, _prefix_warnings(name, progress), catalogue=catalogue, warn=told.append)
        if with_track_record:
            facts = add_track_record(facts, own, now, warn, reads_past=not (policy.is_first_page or policy.is_trial))
        if policy.stays_online and (started := finish_own_start(facts, now)):
            facts = started
            is_starting = True
        facts, last_data = _use_last_data(facts, own, config_file, policy, warn)
        summed_up = find_stand_ins(facts) if policy.is_serving else {}
        for text in told:
            warn(Remark(text) if isinstance(text, SourceProblem) and text.source in summed_up else text)
        if own.snapshot:
            with _reading_snapshot(warn, is_needed=not (name or policy.stays_online)):
                snapshot = open_fallback(Path(own.snapshot), facts, own.aliases)
                fallback = snapshot.facts if snapshot else None
    elif own.snapshot:
        facts = unread(NO_SNAPSHOT)
        with _reading_snapshot(warn, is_needed=not name):
            snapshot = open_untracked(Path(own.snapshot), own.aliases)
            facts = snapshot.facts
            history = snapshot.history
    else:
        facts = read_example()

    state = partial(add_statements, stated=own, is_unattended=policy.stays_online)
    facts = state(facts, warn=warn, name_filter=choose_name_filter(own, facts, warn))
    if fallback:
        fallback = state(fallback, may_be_old=True, name_filter=choose_name_filter(own, fallback, warn))
    cluster = Cluster(
        name,
        facts,
        read_duration(own.max_age),
        own.sources.is_live,
        is_site_starting=is_starting,
        has_real_names=has_real_names(facts),
        collected_history=history,
    )
    read = _Unredacted(cluster, fallback, last_data, snapshot.names if snapshot else None)
    if name:
        try:
            _refuse_other_cluster(name, settings.clusters[name].id, read.fact_sets)
        except SnapshotError as error:
            if not policy.stays_online:
                raise
            warn(str(error))
            return _Unredacted(replace(read.cluster, facts=unread(_OTHER_CLUSTER)), None)
    elif facts.edition == "public" and (settings.edition == "private" or not read.stored_names):
        consequence = ", so the private site shows no more" if settings.edition == "private" else ""
        warn(Remark(f"the snapshot has public data only{consequence}"))
    return read


def _use_last_data(
    live: FactSet, settings: Settings, config_file: Path, policy: Policy, warn: Warn
) -> tuple[FactSet, tuple[FactSet, ...]]:
    """Return the facts that a build with this policy shows, and the last data that only its gate needs."""
    completed = keep_last_data(live, settings, config_file, policy, warn)
    shown = completed if policy.shows_last_data else live
    if settings.edition == "private":
        return shown, ()
    unshown = list(recall_other_data(completed, settings, config_file, policy))
    if not policy.shows_last_data and find_stand_ins(completed):
        unshown.append(completed)
    return shown, tuple(add_statements(facts, settings, may_be_old=True, is_unattended=True) for facts in unshown)


@contextmanager
def _reading_snapshot(warn: Warn, *, is_needed: bool) -> Iterator[None]:
    """Only warn about a snapshot that can't be used, unless the site needs it."""
    try:
        yield
    except SnapshotError as error:
        if is_needed:
            raise
        warn(str(error))


def _prefix_warnings(cluster: str, tell: Warn) -> Warn:
    """Return a function that prefixes each warning with the cluster's name, if there are several clusters."""
    return (lambda text: tell(name_cluster(cluster, text))) if cluster else tell


def _refuse_other_cluster(name: str, id_: str, fact_sets: tuple[FactSet, ...]) -> None:
    for facts in fact_sets:
        if facts.example:
            raise SnapshotError(f"clusters: {name}: the snapshot is the demo's. Save your own: kubefolio snapshot")
        if id_ and (cluster := cluster_of(facts)) and cluster != id_:
            raise SnapshotError(
                f"clusters: {name}: the data is from the cluster {cluster}, not {id_}. Correct its source or 'id'"
            )


def collect(
    settings: CollectingOptions,
    now: datetime,
    progress: Progress = ignore,
    *,
    catalogue: Catalogue = CATALOGUE,
    warn: Warn = ignore,
) -> FactSet:
    """Read all live sources of a single cluster, as of `now`; a failed reading is Missing, with its reason."""
    recall = partial(recall_uptime, settings, warn) if settings.history else None
    facts = read_sources(
        settings.sources,
        catalogue,
        now,
        progress,
        warn,
        recall=recall,
        splits=settings.applications.splits,
        exposure=settings.exposure,
    )
    if recall and settings.edition == "private":
        keep_traffic(settings, facts)
    return facts


def read_example() -> FactSet:
    """Return the facts of the built-in example."""
    return read_snapshot(find_asset("example.json", "examples/homelab/snapshot.json"))
