"""Turn the clusters that `read.py` has read into the edition that a site shows, and that its scan checks against."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

import msgspec

from kubefolio.collect.edition import Edition, make_edition, make_redactor, write_aliases
from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.fallback import fall_back
from kubefolio.collect.reading.last_data import list_last_data
from kubefolio.collect.reading.late_metrics import LateMetrics
from kubefolio.collect.reading.losses import refuse_worse_site
from kubefolio.collect.reading.scan_names import add_scan_names
from kubefolio.collect.reading.snapshots import Snapshot
from kubefolio.collect.recording.recorder import Recorder
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.facts.software import Software
from kubefolio.measures import Catalogue
from kubefolio.model.zones import has_only_git
from kubefolio.privacy.redact import Redactor
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, ReportProblems, Severity


@frozen
class UnredactedCluster:
    """A cluster as it was read, with the older data that its pages or the scan need."""

    cluster: Cluster
    fallback: FactSet | None = None
    """The facts of its snapshot, if a live reading failed."""
    unshown_last_data: FactSet | None = None
    """Its facts completed from the last data, if the pages don't show that. The names in it must stay private too."""
    snapshot: Snapshot | None = None
    """Its snapshot, if the pages show that or the scan needs its names."""
    saved_in: Path | None = None
    """The file in which this build has saved its last data."""

    @property
    def fact_sets(self) -> tuple[FactSet, ...]:
        """Return the facts that pages may show: those that were read, and then the fallback snapshot's, if any."""
        return (self.cluster.facts, self.fallback) if self.fallback else (self.cluster.facts,)


def assemble_edition(
    clusters: list[UnredactedCluster],
    settings: Settings,
    *,
    catalogue: Catalogue,
    report: ReportProblems,
    policy: Policy,
    config_file: Path,
    records_history: bool,
    late_metrics: LateMetrics | None,
) -> Edition:
    """Return the edition of these clusters, with each cluster's history. A public edition is redacted.

    This empties `clusters`, so that the histories can use the memory of the private facts.

    Raises:
        SourceError: the facts are worse than those of the site that they'd replace.
    """
    redactor = None  # the private edition has none
    if settings.edition == "public":
        redactor = make_redactor(settings, _list_facts_with_names(clusters), report)
    edition = Edition(
        tuple(_prepare_cluster(unredacted, redactor, settings.software, report) for unredacted in clusters)
    )
    if redactor:
        edition = make_edition(edition.clusters, redactor)
        # Our catalogue's description of a listed program may name a hidden program, so it's reworded.
        edition = replace(edition, clusters=tuple(map(edition.reword, edition.clusters)))
    refuse_worse_site(edition.clusters, policy)

    if redactor and not edition.facts.example:  # the demo has none of the owner's names
        edition = _add_remembered_names(edition, settings, clusters, list_last_data(config_file, policy))
        write_aliases(settings, redactor, report)
        for notice in redactor.list_notices():
            report([Problem(Severity.ADVICE, notice, is_counted=False)])

    if late_metrics:  # a preview holds the private facts too, until its metrics have arrived
        late_metrics.end_reading()
    clusters.clear()
    recorder = Recorder(settings, edition, catalogue, report, config_file)
    edition = recorder.attach_histories(records=records_history and recorder.may_record(policy))
    if redactor:
        redactor.texts.free_memory()  # the redactor lives as long as the edition, whose `recall` uses it
        edition = _check_replaced_clusters(edition, settings, policy, report)
    return edition


def name_cluster(cluster_name: str, report: ReportProblems) -> ReportProblems:
    """Return a function that reports problems as those of one cluster. A site's only cluster has no name."""
    return lambda problems: report(replace(problem, cluster=cluster_name) for problem in problems)


def _list_facts_with_names(clusters: Sequence[UnredactedCluster]) -> tuple[FactSet, ...]:
    """Return all facts whose private names the redactor must know: what pages show, then last data that they don't."""
    shown: list[FactSet] = []
    unshown = []
    for unredacted in clusters:
        shown += unredacted.fact_sets
        if unredacted.unshown_last_data:
            unshown.append(unredacted.unshown_last_data)
    return (*shown, *unshown)


def _prepare_cluster(
    unredacted: UnredactedCluster,
    redactor: Redactor | None,
    owners_software: tuple[Software, ...],
    report: ReportProblems,
) -> Cluster:
    """Return a cluster as pages show it: redacted, completed from its fallback snapshot, and with the owner's software.

    `redactor` is None for the private edition. `owners_software` is what the options add to our software catalogue.
    """
    facts = unredacted.cluster.facts
    if redactor:
        facts = redactor.redact(facts)
    if fallback := unredacted.fallback:  # a live reading has failed
        if redactor:
            fallback = redactor.redact(fallback)
        facts = fall_back(facts, fallback, name_cluster(unredacted.cluster.name, report))
        facts = _take_derived_fields(facts, fallback)
    facts = msgspec.structs.replace(facts, software=(*owners_software, *facts.software))
    return replace(unredacted.cluster, facts=facts)


def _take_derived_fields(facts: FactSet, fallback: FactSet) -> FactSet:
    """Return the facts with the fields that were derived from those readings that a fallback snapshot has supplied.

    These fields are worked out from real names, before redaction. Live facts lack them where a reading has failed.
    """
    # The owner's `dependencies` only become edges if the applications that they name could be read.
    facts = msgspec.structs.replace(facts, stated_edges=facts.stated_edges or fallback.stated_edges)
    if facts.pods.origin.from_snapshot:  # the forecast says what a node's failure does to the pods
        facts = msgspec.structs.replace(facts, forecast=fallback.forecast)

    # Reference lists, software and short names describe what runs: the pods, or without a cluster, what Git declares.
    what_runs = facts.declared_applications if has_only_git(facts) else facts.pods
    if what_runs.origin.from_snapshot:
        facts = msgspec.structs.replace(
            facts, reference=fallback.reference, identities=fallback.identities, stems=fallback.stems
        )

    # Spellings lead from a real name in the owner's pages to an application's public name. The snapshot's only
    # count if applications come from it. They go first, since the last pair for a spelling wins.
    application_readings = pick(facts, (*APPLICATION_FIELDS, *WORKLOAD_FIELDS, "declared_applications"))
    if any(reading.origin.from_snapshot for reading in application_readings):
        facts = msgspec.structs.replace(facts, spellings=(*fallback.spellings, *facts.spellings))
    return facts


def _add_remembered_names(
    edition: Edition, settings: Settings, clusters: Sequence[UnredactedCluster], last_data_files: Iterable[Path]
) -> Edition:
    """Return an edition whose scan also looks for the private names in snapshots and in earlier builds' last data.

    The owner's pages may have a name that this build couldn't read, such as during an outage or after a rebuild.
    """
    sources_by_cluster = []
    for unredacted in clusters:
        sources = [Snapshot(unredacted.unshown_last_data or unredacted.cluster.facts)]
        if unredacted.snapshot:
            sources.append(unredacted.snapshot)
        sources_by_cluster.append(sources)
    just_saved = {unredacted.saved_in for unredacted in clusters}  # these files have nothing that the facts lack
    earlier_files = [file for file in last_data_files if file not in just_saved]
    return add_scan_names(edition, settings, sources_by_cluster, earlier_files)


def _check_replaced_clusters(edition: Edition, settings: Settings, policy: Policy, report: ReportProblems) -> Edition:
    """Warn if the published site is of another cluster than this build has read, as after a reinstallation.

    The owner's pages may still have private names of the former cluster. If neither the last data nor an encrypted
    snapshot has those, return an edition that admits that its scan only knows some names.
    """
    for cluster in edition.clusters:
        current_id = cluster_of(cluster.facts)
        if cluster.facts.example or not current_id:  # there's no real cluster's ID to compare
            continue
        # An empty ID means that nothing was recorded. With `rebuilt_from`, the owner has confirmed a rebuild.
        accepted_ids = {"", current_id, *settings.rebuilt_from}
        id_in_site = policy.ids_before.get(cluster.name, "")
        id_in_history = cluster.last_states[-1].cluster if cluster.last_states else ""
        if id_in_site not in accepted_ids:
            text = "this replaces the site of another cluster, and lacks the applications that only that one had"
            report([Problem(Severity.ADVICE, text, cluster=cluster.name, cause="takeover", is_counted=False)])
        former_ids = {id_in_site, id_in_history} - accepted_ids
        if edition.names_known == "all" and not former_ids <= edition.remembered_ids:
            edition = replace(edition, names_known="some")
    return edition
