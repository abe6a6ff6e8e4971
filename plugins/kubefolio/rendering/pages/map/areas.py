"""The zones of the map, side by side on a grid."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import chain

from kubefolio.facts.merge import missing_routes
from kubefolio.facts.network import ZONES, Zone
from kubefolio.model.exposure import is_only_entrance
from kubefolio.model.stack import GROUPS
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import (
    NAMES,
    MapArea,
    has_route_or_address,
    name_place,
    place_applications,
)
from kubefolio.rendering.pages.map.doors import Door, Doors, label_doors, name_main_doors
from kubefolio.rendering.pages.map.entries import MapEntry
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_number, tr, trn

COLUMNS = 12
MIN_COLUMNS = 3
_CARD_HEIGHT = 58
_LINE_HEIGHT = 32


@frozen
class MapGroup:
    """The entries of a zone that have the same purpose, entrance or environments."""

    name: str
    entries: list[MapEntry]
    has_cards: bool

    @property
    def height(self) -> int:
        """Pixels that it would need in a single column."""
        return len(self.entries) * (_CARD_HEIGHT if self.has_cards else _LINE_HEIGHT)


@frozen
class Area:
    """A zone with its doors, and the applications behind them."""

    zone: Zone
    name: str
    count: str
    doors: list[Door]
    groups: list[MapGroup]
    first_column: int
    columns: int
    gateways: int = 0
    """Those that face the internet. `count` includes them, unlike the measure `applications.internet`."""
    size: int = 0
    """`count` as a number."""
    note: str = ""
    """Why another page may have another number for the zone."""


def list_areas(page_data: PageData, entries: Sequence[MapEntry], doors: Doors, *, has_cards: bool) -> Iterator[Area]:
    """Yield the zones that have applications, the most open first."""
    applications = list(chain.from_iterable(entry.members for entry in entries))
    places = place_applications(applications, has_cluster=page_data.has_cluster)
    by_zone = _place(entries, places)
    groups: dict[Zone, list[MapGroup]] = {}
    listed = [entry.members[0] for entry in entries if entry.link]
    has_copies = len({(each.name, each.environments) for each in listed}) > len({each.name for each in listed})
    for zone, members in by_zone.items():
        if zone == "unknown" and doors[zone]:
            name_group = _name_entrances_and_environments if has_copies else _name_entrances
            groups[zone] = list(_group_by(name_group, members, has_cards=has_cards))
        elif has_copies:
            groups[zone] = list(_group_by(_name_environments, members, has_cards=has_cards and zone != "inside"))
        else:
            groups[zone] = list(_group_by_purpose(members, has_cards=has_cards))
    first_column = 1
    for zone, columns in _share_columns(groups).items():
        placed = [member for entry in by_zone[zone] for member in entry.members]
        gateways = sum(is_only_entrance(member.ways) for member in placed if member.zone == zone == "internet")
        yield Area(
            zone=zone,
            name=_name_area(page_data, zone, places[zone], doors),
            count=format_number(len(placed)),
            doors=label_doors(doors[zone], page_data.site.publisher),
            groups=groups[zone],
            first_column=first_column,
            columns=columns,
            gateways=gateways,
            size=len(placed),
            note=_explain_count(zone, places[zone], gateways),
        )
        first_column += columns


def _place(entries: Sequence[MapEntry], places: Mapping[Zone, MapArea]) -> dict[Zone, list[MapEntry]]:
    """Return where the entries are drawn: those without an address may be set apart from their zone."""
    sets_apart = "inside" in places and places["inside"].name != NAMES["inside"]
    by_zone: dict[Zone, list[MapEntry]] = {zone: [] for zone in ZONES}
    for entry in sorted(entries, key=lambda entry: ZONES.index(entry.zone)):
        is_apart = sets_apart and entry.zone == "unknown" and not any(map(has_route_or_address, entry.members))
        by_zone["inside" if is_apart else entry.zone].append(entry)
    return {zone: members for zone, members in by_zone.items() if members}


def _name_area(page_data: PageData, zone: Zone, place: MapArea, doors: Doors) -> str:
    if place.name == NAMES["unknown"] and not doors[zone] and missing_routes(page_data.facts):
        return tr("Not known: routes were not read")
    return name_place(page_data.site, zone, place)


def _explain_count(zone: Zone, place: MapArea, gateways: int) -> str:
    """Return which of a place's applications are gateways, or are listed as "Not known" on other pages."""
    if gateways:
        return trn("{count} is a gateway", "{count} are gateways", gateways)
    if place.name == NAMES[zone]:
        return ""
    unknown = sum(member.zone == "unknown" for member in place.members)
    if zone == "unknown":
        return trn("Who can reach it isn't known", "Who can reach them isn't known", unknown)
    if unknown == len(place.members):
        return tr("Exposure can't be ruled out")
    return tr("Exposure can't be ruled out for {count} of them", count=unknown)


def _group_by(
    name_group: Callable[[MapEntry], str], entries: Sequence[MapEntry], *, has_cards: bool
) -> Iterator[MapGroup]:
    by_name = defaultdict[str, list[MapEntry]](list)
    for entry in entries:
        by_name[name_group(entry)].append(entry)
    for name in sorted(by_name, key=lambda name: (not name, -len(by_name[name]), name)):
        yield MapGroup(name or tr("No exposure found"), by_name[name], has_cards=has_cards and bool(name))


def _name_environments(entry: MapEntry) -> str:
    names = entry.members[0].environments if entry.link else ()  # hidden applications are only counted
    if not names:
        return tr("Others")
    label = tr("Environment") if len(names) == 1 else tr("Environments")
    return f"{label}: {', '.join(names)}"


def _name_entrances(entry: MapEntry) -> str:
    if not entry.link and not entry.links:  # hidden applications are only counted
        return tr("Others")
    if all(is_only_entrance(member.ways) for member in entry.members):
        return tr("Gateways")
    if all(has_route_or_address(member) and not member.has_address for member in entry.members):
        return tr("Others")
    return name_main_doors(entry.members)


def _name_entrances_and_environments(entry: MapEntry) -> str:
    names = [_name_entrances(entry)]
    if entry.link and entry.members[0].environments:
        names.append(_name_environments(entry))
    return " · ".join(filter(None, names))


def _group_by_purpose(entries: Sequence[MapEntry], *, has_cards: bool) -> Iterator[MapGroup]:
    for key, name in GROUPS.items():
        if members := [entry for entry in entries if entry.group == key]:
            yield MapGroup(tr(name), members, has_cards=has_cards and key == "people")


def _share_columns(groups: Mapping[Zone, list[MapGroup]]) -> dict[Zone, int]:
    """Return the number of grid columns of each zone, by the height of its content."""
    heights = {zone: sum(group.height for group in groups[zone]) for zone in groups}
    columns = dict.fromkeys(groups, MIN_COLUMNS)
    while sum(columns.values()) < COLUMNS:
        tallest = max(columns, key=lambda zone: heights[zone] / columns[zone])
        columns[tallest] += 1
    return columns
