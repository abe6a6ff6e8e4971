"""The path that the map shows for a chosen entry: from who can reach it down to its backup."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kubefolio.model.applications import Application
from kubefolio.model.data.storage import date_backups
from kubefolio.model.exposure import is_inferred, is_only_entrance
from kubefolio.model.verdict import Stated
from kubefolio.rendering.components.encode import format_time
from kubefolio.rendering.pages.application.storage import qualify_date
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import ExposedWay, list_guards, name_doors, name_reach
from kubefolio.rendering.pages.parts import describe_total_size, format_more
from kubefolio.rendering.pages.uses import name_target
from kubefolio.support.language import tr, trn

_MAX_NAMES = 2
"""Hosts or nodes that fit in a row."""


class PathStep(NamedTuple):
    """A row in the details of an entry."""

    label: str
    value: str
    note: str = ""


def list_steps(
    page_data: PageData, members: Sequence[Application], ways: Sequence[ExposedWay], hosts: Sequence[str]
) -> Iterator[PathStep]:
    """Yield who can reach an entry and how; for a single application, also how it runs and what it stores."""
    first = members[0]
    note = _explain_zone(page_data, members)
    yield PathStep(tr("Reachable from"), name_reach(page_data, first), note)
    if from_outside := [way for way in ways if way.zone != "inside"]:
        yield PathStep(tr("Exposed through"), name_doors(from_outside), ", ".join(hosts[:_MAX_NAMES]))
    if len(members) > 1:
        return
    yield from _list_use_steps(page_data, first)
    if not first.is_local:  # pods and volumes are only known in the cluster that was read
        return
    # Attackers could use a missing protection, so it's only named where the site shows such gaps.
    if page_data.site.shows_gaps and (guards := list_guards(page_data, first)) is not None:
        yield PathStep(tr("Protected by"), " + ".join(guards) or tr("None found"))
    yield from _list_pod_steps(first)
    if first.claims:
        yield from _list_storage_steps(page_data, first)


def _explain_zone(page_data: PageData, members: Sequence[Application]) -> str:
    """Return the note on who can reach an entry: why that is, or who says so. It may be empty."""
    if all(is_only_entrance(member.ways) for member in members):
        return tr("a gateway for other applications")
    if stated := [member for member in members if isinstance(member.exposure, Stated)]:
        is_indirect = any(is_inferred(member.ways) for member in stated)
        return tr("inferred from the owner's list") if is_indirect else tr("stated by the owner")
    zone = members[0].zone
    if page_data.has_cluster and zone == "unknown" and not any(member.has_address for member in members):
        return tr("no exposure found")
    return _explain_inside(members) if zone == "inside" else ""


def _explain_inside(members: Iterable[Application]) -> str:
    for member in members:
        if any(way.is_rejected for way in member.ways):
            return tr("no working route")
        if any(service.type in ("LoadBalancer", "NodePort") for service in member.services):
            return tr("a gateway for other applications")
    return tr("no route from outside")


def _list_use_steps(page_data: PageData, application: Application) -> Iterator[PathStep]:
    """Yield what it uses; its gateway and its storage have rows of their own."""
    edges = page_data.dependencies.uses(application)
    if names := [name_target(page_data, edge.used) for edge in edges if edge.kind not in ("gateway", "storage")]:
        rest = names[_MAX_NAMES:]
        yield PathStep(tr("Uses"), ", ".join(names[:_MAX_NAMES]), format_more(len(rest)) if rest else "")


def _list_pod_steps(application: Application) -> Iterator[PathStep]:
    if application.workloads and not application.pods:  # they may not have been read
        yield PathStep(tr("Runs as"), trn("{count} workload", "{count} workloads", len(application.workloads)))
        return
    yield PathStep(tr("Runs as"), trn("{count} pod", "{count} pods", len(application.pods)))
    nodes = sorted({pod.node for pod in application.pods if pod.node})
    if len(nodes) > _MAX_NAMES:
        yield PathStep(tr("Nodes"), trn("{count} node", "{count} nodes", len(nodes)))
    elif nodes:
        yield PathStep(tr("Nodes"), ", ".join(nodes))


def _list_storage_steps(page_data: PageData, application: Application) -> Iterator[PathStep]:
    claims = application.claims
    size = describe_total_size(page_data.facts, application)
    yield PathStep(tr("Storage"), size, trn("{count} volume", "{count} volumes", len(claims)))
    if not page_data.site.shows_gaps:
        return
    volumes = [page_data.storage.of(claim) for claim in claims]
    if last := date_backups(volumes):
        yield PathStep(tr("Last backup"), format_time(last), qualify_date(volumes))
    elif all(volume.lacks_backup for volume in volumes):
        yield PathStep(tr("Last backup"), tr("None"))
