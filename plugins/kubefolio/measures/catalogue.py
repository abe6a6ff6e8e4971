"""The measures, queries and charts of a build."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import field, replace
from functools import cached_property, partial

from kubefolio.facts.census import Census
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Query
from kubefolio.facts.past.history import NO_HISTORY, History
from kubefolio.measures import (
    backups,
    cluster,
    crowdsec,
    databases,
    delivery,
    dependencies,
    failure,
    gitops,
    promql,
    recovery,
    shipped,
    traffic,
    upgrades,
    usage,
)
from kubefolio.measures.applications import explain_unknown
from kubefolio.measures.availability import OBJECTIVES, Objective
from kubefolio.measures.availability.objective import PUBLIC_SERVICES
from kubefolio.measures.base import Measure, Unit
from kubefolio.measures.exporters import EXPORTERS
from kubefolio.measures.on_demand import OnDemand
from kubefolio.measures.standard.score import SCORER, Scorer
from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark


@frozen
class PlannedChart:
    """A chart that the owner adds."""

    query: Query
    title: str
    unit: Unit
    definition: str = ""


@frozen
class Catalogue:
    """All measures, queries and charts of a build."""

    scorer: Scorer = SCORER
    objectives: tuple[Objective, ...] = OBJECTIVES
    """What has an availability."""
    own_measures: tuple[Measure, ...] = ()
    own_queries: tuple[Query, ...] = ()
    """The owner's; one with the name of ours replaces it."""
    charts: tuple[PlannedChart, ...] = ()
    mentioned: tuple[str, ...] = ()
    """Names like `pods.restarts@immich` in the owner's files."""
    refer: Callable[[str], str] = field(default=str, compare=False)
    """Returns the public name of an application that the owner mentions."""
    kinds: tuple[str, ...] = ()
    """The full names in the option `kinds`. They have measures even if a snapshot lacks their counts."""
    census: Census | None = field(default=None, compare=False)
    """The cluster's software, as it was counted before redaction."""

    @cached_property
    def by_id(self) -> dict[str, Query]:
        of_objectives = (query for objective in self.objectives for query in objective.queries)
        of_exporters = (exporter.query for exporter in EXPORTERS)
        ours = (*promql.QUERIES, *shipped.QUERIES, *databases.QUERIES, *of_objectives, *of_exporters)
        return {query.id: query for query in (*ours, *self.own_queries)}

    @property
    def queries(self) -> tuple[Query, ...]:
        return tuple(self.by_id.values())

    @cached_property
    def measures(self) -> tuple[Measure, ...]:
        return self.list_measures(NO_HISTORY)

    def list_measures(self, past: History) -> tuple[Measure, ...]:
        """Return all measures for a cluster with this history. An owner's measure replaces ours of the same id."""
        # A module's MEASURES are what its `build_measures` returns by default, and only equal to themselves.
        is_default = self.objectives is OBJECTIVES and not past
        built_in = (
            *cluster.MEASURES,
            *backups.MEASURES,
            *dependencies.MEASURES,
            *failure.MEASURES,
            *gitops.MEASURES,
            *map(self._ask, usage.MEASURES),
            *map(self._ask, promql.MEASURES),
            *map(self._ask, crowdsec.MEASURES),
            *self.scorer.measures,
            *(measure for objective in self.objectives for measure in objective.measures),
            *(upgrades.build_measures(past) if past else upgrades.MEASURES),
            *(delivery.MEASURES if is_default else delivery.build_measures(self.objectives, past)),
            *map(self._ask, shipped.MEASURES),
            *(databases.build_measures(past) if past else databases.MEASURES),
            *(recovery.build_measures(past) if past else recovery.MEASURES),
            *traffic.MEASURES,
        )
        own_ids = {measure.id for measure in self.own_measures}
        kept = [measure for measure in built_in if measure.id not in own_ids]
        return (*kept, *self.own_measures)

    def _ask(self, measure: Measure) -> Measure:
        """Return one of our measures with the owner's query, if there is one."""
        query = self.by_id[measure.query.id] if measure.query else None
        if query is None or query is measure.query:
            return measure
        return replace(measure, query=query, compute=partial(measure.compute, query=query))  # type: ignore[call-arg]

    def check_badges(self, names: tuple[str, ...] | None) -> None:
        known = OnDemand(self.measures, FactSet(), kinds=self.kinds)
        for name in names or ():
            if name not in known:
                raise SettingsError(f"kubefolio: badges: {explain_unknown(name, known)}")

    def labelled_for(self, clusters: Iterable[FactSet]) -> Catalogue:
        """Rename "Public services" if probes count that aren't known to watch public ones."""
        if not any(map(_counts_other_services, clusters)):
            return self
        objectives = []
        for objective in self.objectives:
            is_ours = (objective.title, objective.promql) == (PUBLIC_SERVICES.title, PUBLIC_SERVICES.promql)
            objectives.append(replace(objective, title=mark("Monitored services")) if is_ours else objective)
        return replace(self, objectives=tuple(objectives))

    def with_targets(self, targets: Mapping[str, float]) -> Catalogue:
        """Set the availability that the owner wants, by objective."""
        objectives = tuple(
            replace(objective, target=targets.get(objective.id, objective.target)) for objective in self.objectives
        )
        return replace(self, objectives=objectives) if targets else self


def _counts_other_services(facts: FactSet) -> bool:
    results = [result for result in seen(facts.queries) if result.id.startswith(f"{PUBLIC_SERVICES.id}.")]
    is_public = any(result.uptime and result.uptime.is_public for result in results)
    return not is_public and any(result.series for result in results)
