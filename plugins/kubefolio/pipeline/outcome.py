"""Sum up a finished build."""

from __future__ import annotations

from collections.abc import Iterable

from kubefolio.collect.policy import STRICT, Policy
from kubefolio.collect.reading.losses import list_readable_kinds, lists_nothing
from kubefolio.facts.factset import FactSet, cluster_of, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.pipeline.alerts import is_missed
from kubefolio.pipeline.build import Build
from kubefolio.privacy.audit import withhold_audit
from kubefolio.publish.record import BuildRecord
from kubefolio.support.problems import Problem, Severity


def sum_up(build: Build) -> BuildRecord:
    """Return the record of a site that an engine has built."""
    clusters = [cluster for cluster in build.edition.clusters if not cluster.facts.example]
    shown = {
        cluster.name: cluster.facts if build.site.shows_audit else withhold_audit(cluster.facts) for cluster in clusters
    }
    return BuildRecord(
        # Without queries: the owner names them, and the gate doesn't scan the record.
        readable={name: list_readable_kinds(facts) for name, facts in shown.items()},
        claims_failed=sum(map(is_missed, build.prose.verdicts.values())),
        sources_failed=sum(len(_find_failed_sources(cluster.facts)) for cluster in clusters),
        problems=_count_problems(build.log.reported, build.policy),
        warnings=sum(problem.is_counted for problem in build.log.list_warnings()),
        is_public=not build.site.is_private,
        is_site_starting=any(cluster.is_site_starting for cluster in clusters),
        cluster_ids={cluster.name: cluster_of(cluster.facts) for cluster in clusters},
    )


def _count_problems(problems: Iterable[Problem], policy: Policy) -> int:
    """Return how many problems would stop a strict build, or need the owner although nobody watches this one."""
    texts = set()
    for problem in problems:
        is_neglected = problem.severity is Severity.UPKEEP and policy.is_unattended
        if is_neglected or STRICT.stops_at(problem):
            texts.add(problem.text)
    return len(texts)


def _find_failed_sources(facts: FactSet) -> set[str]:
    """Return the sources of which any reading or query failed, even if earlier data stands in for it."""
    sources = set[str]()
    for _, reading in readings(facts):
        if reading.origin.failure or is_failure(reading.value):
            sources.add(reading.origin.source)
    if any(result.from_snapshot or is_failure(result.series) for result in seen(facts.queries)):
        sources.add("prometheus")
    if lists_nothing(facts):  # this includes an API server that answers, but refuses every list
        sources.add("kubernetes")
    return sources
