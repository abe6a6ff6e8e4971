"""How serious it is that a source failed or gave nothing. The history and the pages both depend on that."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from kubefolio.collect.edition import Edition
from kubefolio.collect.reading.losses import NOTHING_LISTED, is_locked_out
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import (
    REJECTED,
    failed_sources,
    is_failure,
    list_failed_queries,
    sum_up_by_cause,
    sum_up_problems,
)
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.model.zones import has_only_git
from kubefolio.rendering.components.unread import explain_no_applications
from kubefolio.support.problems import Problem, Severity

WITHOUT_CLUSTER = (
    "Where the cluster is out of reach, as in CI, add --from snapshot.age, or snapshot.json if you have that. "
    "To save that file while the cluster answers: kubefolio snapshot"
)
WITHOUT_ONE_CLUSTER = "Where one of the clusters is out of reach, as in CI, give it a 'snapshot' option to fall back on"


def judge_sources(edition: Edition) -> Iterator[Problem]:
    """Yield a problem for each cause of a failed reading, and for a Git repository without applications.

    A failure stops a strict build. A forbidden kind or a failed query doesn't, as long as another one can be read.
    """
    for cluster in edition.clusters:
        facts = cluster.facts
        severity_by_failure = dict.fromkeys(sum_up_problems(facts), Severity.FAULT)
        failed_queries = list_failed_queries(facts)
        has_answered_query = len(failed_queries) < len(seen(facts.queries))
        if has_answered_query:  # Prometheus works, so the lines about its failed queries become advice
            severity_by_failure |= dict.fromkeys(sum_up_by_cause(failed_queries), Severity.ADVICE)
        if is_locked_out(facts):  # the API server answers, but lets us list nothing
            severity_by_failure[NOTHING_LISTED] = Severity.FAULT
        summary = _advise_without_cluster(cluster)
        for failure, severity in severity_by_failure.items():
            yield Problem(severity, f"{failure}. To see why: kubefolio doctor", cluster=cluster.name, summary=summary)
    yield from judge_empty(edition)


def _advise_without_cluster(cluster: Cluster) -> str:
    """Return how to get a site while the API server can't be reached; an empty text if that isn't the problem."""
    facts = cluster.facts
    if "kubernetes" not in failed_sources(facts):
        return ""
    if facts.version.origin.from_dump:  # what failed is a file with kubectl's output, and not a server
        has_one_snapshot = facts.edition == "public" and not cluster.name and Path(ENCRYPTED_FILE).exists()
        return "Where that file is missing, as in CI, add --from snapshot.age" if has_one_snapshot else ""
    if is_failure(facts.version.value) and facts.version.value.code == REJECTED:  # the remedy is to log in again
        return ""
    if facts.edition == "private":
        return "While the cluster is down, the preview shows the last data that this computer read: kubefolio serve"
    if cluster.name:  # the site has several clusters, and each needs a separate snapshot
        return WITHOUT_ONE_CLUSTER
    return WITHOUT_CLUSTER


def judge_empty(edition: Edition) -> Iterator[Problem]:
    """Yield a warning, with the likely cause, for each cluster that is only read from Git and has no applications."""
    for cluster in edition.clusters:
        if has_only_git(cluster.facts) and _declares_no_application(cluster.facts):
            text = f"gitops: found no applications in the repository. {explain_no_applications(cluster.facts)}"
            yield Problem(Severity.ADVICE, text, cluster=cluster.name)


def _declares_no_application(facts: FactSet) -> bool:
    """Return whether the Git repository was read, and none of its entries counts as an application."""
    declared = facts.declared_applications.value
    if not isinstance(declared, tuple):  # it's Missing, which `judge_sources` reports if reading failed
        return False
    return not any(entry.is_application for entry in declared)
