"""Sum up a finished build."""

from __future__ import annotations

from kubefolio.collect.callbacks import Uncounted
from kubefolio.collect.policy import STRICT
from kubefolio.collect.reading.losses import list_readable_kinds, lists_nothing
from kubefolio.facts.factset import FactSet, cluster_of, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.pipeline.content import Content
from kubefolio.privacy.audit import withhold_audit
from kubefolio.publish.record import BuildRecord


def sum_up(content: Content) -> BuildRecord:
    """Return the record of a site that an engine has built."""
    clusters = [cluster for cluster in content.edition.clusters if not cluster.facts.example]
    shown = {
        cluster.name: cluster.facts if content.site.shows_audit else withhold_audit(cluster.facts)
        for cluster in clusters
    }
    missed = [verdict for verdict in content.prose.verdicts.values() if verdict.outcome == "fails"]
    return BuildRecord(
        # Without queries: the owner names them, and the gate doesn't scan the record.
        readable={name: list_readable_kinds(facts) for name, facts in shown.items()},
        claims_failed=sum(verdict.stops or verdict.claim.is_result for verdict in missed),
        sources_failed=sum(len(_find_failed_sources(cluster.facts)) for cluster in clusters),
        problems=len({problem.text for problem in content.log.reported if problem.stops(STRICT)}),
        warnings=sum(not isinstance(text, Uncounted) for text in content.log.list_warnings()),
        is_public=not content.site.is_private,
        is_site_starting=any(cluster.is_site_starting for cluster in clusters),
        cluster_ids={cluster.name: cluster_of(cluster.facts) for cluster in clusters},
    )


def _find_failed_sources(facts: FactSet) -> set[str]:
    sources = set[str]()
    for _, reading in readings(facts):
        if reading.origin.failure or is_failure(reading.value):
            sources.add(reading.origin.source)
    if any(result.from_snapshot or is_failure(result.series) for result in seen(facts.queries)):
        sources.add("prometheus")
    if lists_nothing(facts):
        sources.add("kubernetes")
    return sources
