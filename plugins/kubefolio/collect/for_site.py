"""What an edition needs before pages can show it: the owner's software, and each cluster's history."""

from __future__ import annotations

from dataclasses import replace

import msgspec

from kubefolio.collect.edition import Edition
from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.losses import refuse_worse_site
from kubefolio.collect.recording.recorder import Recorder
from kubefolio.collect.wanted import Wanted
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import cluster_of
from kubefolio.facts.fleet import Cluster
from kubefolio.support.problems import Problem, ReportProblems, Severity


def prepare_for_site(
    edition: Edition, project: Project, wanted: Wanted, policy: Policy, report: ReportProblems
) -> Edition:
    """Return an edition as pages show it. If the policy allows, this adds each live cluster's state to its history.

    Raises:
        SourceError: the facts are worse than those of the site that they'd replace.
    """
    settings = project.settings
    clusters = tuple(_describe_software(cluster, edition, settings) for cluster in edition.clusters)
    edition = replace(edition, clusters=clusters)
    refuse_worse_site(edition.clusters, policy)

    recorder = Recorder(project, edition, wanted, report)
    if policy.leaves_traces:
        recorder.take_in_ignored_files()
    edition = recorder.attach_histories(records=policy.leaves_traces and recorder.may_record(policy))
    edition.free_memory()  # only now, since the history's names have just been redacted
    if settings.edition == "public":
        edition = _check_replaced_clusters(edition, settings, policy, report)
    return edition


def _describe_software(cluster: Cluster, edition: Edition, settings: Settings) -> Cluster:
    """Return a cluster with the software that the owner's options add to our catalogue."""
    facts = msgspec.structs.replace(cluster.facts, software=(*settings.software, *cluster.facts.software))
    # Our catalogue's description of a listed program may name a hidden program, so it's reworded.
    return edition.reword(replace(cluster, facts=facts))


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
