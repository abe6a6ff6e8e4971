"""Work out who can reach each route, Service, Gateway and node, using `reach`, and store that with the facts."""

from collections.abc import Callable
from typing import Any

from msgspec import structs

from kubefolio.facts.base import Reading, collect_origins
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import APPLICATION_FIELDS, ROUTE_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.integrations.cloudflare_tunnel import TUNNEL
from kubefolio.integrations.shared.addresses import PRIVATE
from kubefolio.model.reach.declared import as_cluster, locate_applications
from kubefolio.model.reach.suggestions import list_route_ways
from kubefolio.model.reach.survey import Survey

__all__ = [
    "PRIVATE",
    "TUNNEL",
    "has_only_git",
    "is_answered",
    "locate",
    "state_exposure",
    "survey_of",
]


def has_only_git(facts: FactSet) -> bool:
    """Return whether a repository is connected, but no cluster."""
    has_cluster = any(getattr(facts, field).was_asked for field in (*APPLICATION_FIELDS, *WORKLOAD_FIELDS))
    return facts.declared_applications.was_asked and not has_cluster


def state_exposure(facts: FactSet, stated: StatedExposure | None) -> FactSet:
    """Return the facts with the `exposure` option attached. A public snapshot keeps the exposure it was saved with."""
    if stated is None:
        return facts
    if facts.edition == "private":
        return structs.replace(facts, exposure=stated)
    if facts.is_exposure_complete is None and stated.is_complete and _may_have_been_saved_with(facts, stated):
        return structs.replace(facts, is_exposure_complete=True)
    return facts


def _may_have_been_saved_with(public: FactSet, stated: StatedExposure) -> bool:
    """Return False if the owner calls something public and a snapshot has nothing public: it's older than that."""
    ways = list_route_ways(public)
    ways += (way for service in seen(public.services) for way in service.ways)
    ways += (way for declared in seen(public.declared_applications) for way in declared.ways)
    ways += filter(None, (each.way for each in seen(public.nodes, *pick(public, WORKLOAD_FIELDS))))
    return not stated.internet or any(way.zone == "internet" for way in ways)


def is_answered(facts: FactSet) -> bool | None:
    """Return whether the owner has confirmed the list of ways in; None if a public snapshot didn't record that."""
    if facts.edition == "public":
        return facts.is_exposure_complete
    return facts.exposure is not None and facts.exposure.is_complete


@once
def survey_of(facts: FactSet) -> Survey:
    """Return the network paths into the cluster; without a connected cluster, the paths that Git declares."""
    with collect_origins():  # each way has its own reason; a gap here makes no total partial
        return Survey(as_cluster(facts) if has_only_git(facts) else facts)


@once
def locate(facts: FactSet) -> FactSet:
    """Return the facts with who can reach each route, Service, Gateway and node. Public snapshots have that already."""
    if has_only_git(facts):
        return _locate_in_git(facts)
    if facts.edition == "public":
        return facts
    survey = survey_of(facts)
    return structs.replace(
        facts,
        services=_locate_each(facts.services, survey.locate_service),
        gateways=_locate_each(facts.gateways, survey.locate_gateway),
        nodes=_locate_each(facts.nodes, survey.locate_node),
        **{field: _locate_each(getattr(facts, field), survey.locate_route) for field in ROUTE_FIELDS},
        **{field: _locate_each(getattr(facts, field), survey.locate_workload) for field in WORKLOAD_FIELDS},
    )


def _locate_each(reading: Reading[Any], locate_fact: Callable[[Any], Any]) -> Reading[Any]:
    located = tuple(map(locate_fact, seen(reading)))
    return Reading(located, reading.origin) if located else reading


def _locate_in_git(facts: FactSet) -> FactSet:
    applications = seen(facts.declared_applications)
    is_located = facts.edition == "public" and not any(application.network for application in applications)
    if is_located or not applications:
        return facts
    with collect_origins():  # a Gateway that Git may lack is no reason to doubt the number of applications
        located = tuple(locate_applications(facts, survey_of(facts)))
    return structs.replace(facts, declared_applications=Reading(located, facts.declared_applications.origin))
