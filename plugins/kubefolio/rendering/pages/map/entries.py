"""What stands in the map's zones: applications, or their namespaces if there are many."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cached_property

from markupsafe import Markup

from kubefolio.facts.merge import seen
from kubefolio.facts.network import ZONES, Zone
from kubefolio.model.applications import Application, find_group
from kubefolio.model.software import describe
from kubefolio.rendering.components.encode import fill
from kubefolio.rendering.components.links import APPLICATIONS, relative
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import ExposedWay, list_access, list_hosts, name_reach, place_applications
from kubefolio.rendering.pages.map.doors import MAX_DOORS, Doors, name_main_doors
from kubefolio.rendering.pages.map.machines import find_machines, number_machines
from kubefolio.rendering.pages.map.request_path import PathStep, list_steps
from kubefolio.rendering.pages.parts import Link, format_more
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr

SQUARES = 8
"""Applications per row of squares."""
MAX_NAMESPACES = 60
"""Those with failing applications come first, then the largest. The others are counted by zone."""
MAX_NAMESPACES_AT_HOME = 24
"""On the home page of a large cluster, which stays as light as that of a small one."""
LARGE_CLUSTER = 300
MAX_LINKS = 10
MAX_SQUARES = 4 * SQUARES
_SQUARE_PITCH = 7
_WORST_FIRST = ("bad", "warn", "quiet", "good")


@frozen
class MapEntry:
    """An application, or a namespace if there are many."""

    id: str
    name: str
    zone: Zone
    group: str
    members: tuple[Application, ...]
    link: str
    """The application's page; empty for namespaces and hidden applications."""
    icon: str
    """Product name, for the icon."""
    note: str
    """Its host name, else its purpose."""
    door: int
    """Index of its Gateway, Ingress or Service in the zone."""
    nodes: str
    """Indexes of its nodes."""
    links: tuple[Link, ...]
    """Name and page of the first applications in a namespace."""
    path: tuple[PathStep, ...]
    states: tuple[MarkedState, ...]
    """Health of each of its applications."""
    rest: Link | None = None
    """Leads to the applications that `links` leaves out."""
    uses: str = ""
    """IDs of the entries that an application uses."""

    @property
    def square_count(self) -> int:
        """Number of squares that stand for its applications."""
        return min(len(self.members), MAX_SQUARES)

    @cached_property
    def state(self) -> MarkedState:
        """The worst state of its applications."""
        return min(self.states, key=lambda state: _WORST_FIRST.index(state.tone))

    @cached_property
    def unhealthy(self) -> int:
        """Number of its applications that fail."""
        return sum(map(_fails, self.members)) if self.state.text else 0  # hidden applications have no state

    def squares(self, start: int, stop: int) -> str:
        """Return the SVG path of the squares from `start` to `stop`."""
        path = ""
        for index in range(start, min(stop, MAX_SQUARES)):
            row, column = divmod(index, SQUARES)
            left = column * _SQUARE_PITCH
            path += f"M{left} {row * _SQUARE_PITCH}h5v5H{left}z"
        return path


def _fails(application: Application) -> bool:
    return application.health in ("Degraded", "Missing")


class EntryBuilder:
    """Builds the entries of the map on one page."""

    def __init__(self, page_data: PageData, page: str, doors: Doors) -> None:
        self._page_data = page_data
        self._page = page
        self._doors = doors
        self._machine_of = number_machines(seen(page_data.facts.nodes))
        places = place_applications((*page_data.conditions, *page_data.hidden), has_cluster=page_data.has_cluster)
        self._set_apart = {member for zone, place in places.items() for member in place.members if member.zone != zone}

    def build(self, *, by_namespace: bool) -> tuple[MapEntry, ...]:
        """Return all entries; hidden applications are only counted."""
        named = self._list_namespaces() if by_namespace else self._list_applications()
        return (*named, *self._count_hidden())

    def _list_applications(self) -> Iterator[MapEntry]:
        for application in self._page_data.conditions:
            link = self._link(application).address
            yield self._build_entry(self._identify(application), application.short_name, [application], link)

    def _list_namespaces(self) -> Iterator[MapEntry]:
        by_place = defaultdict(list)
        for application in self._page_data.conditions:
            doors = name_main_doors([application]) if application.zone == "unknown" else ""
            is_apart = application in self._set_apart
            by_place[ZONES.index(application.zone), application.namespace, doors, is_apart].append(application)
        places = sorted(by_place)
        ranked = sorted(places, key=lambda place: (not any(map(_fails, by_place[place])), -len(by_place[place])))
        is_brief = not self._page and len(self._page_data.conditions) > LARGE_CLUSTER
        shown = set(ranked[: MAX_NAMESPACES_AT_HOME if is_brief else MAX_NAMESPACES])
        others: list[Application] = []
        for number, place in enumerate(places):
            members = by_place[place]
            if place in shown:
                name = self._page_data.site.labels.of_namespace(members[0].namespace) or tr("several")
                yield self._build_group(fill("namespace-{}", number), name, members)
            else:
                others += members
        for key, members in self._split_by_place(others):
            yield self._build_group(fill("others-{}", key), format_more(len(members)), members)

    def _split_by_place(self, applications: Collection[Application]) -> Iterator[tuple[str, list[Application]]]:
        """Yield the applications that can share an entry, after a key for its ID. No entry spans two places."""
        for zone in ZONES:
            in_zone = [application for application in applications if application.zone == zone]
            if staying := [application for application in in_zone if application not in self._set_apart]:
                yield zone, staying
            if apart := [application for application in in_zone if application in self._set_apart]:
                yield f"{zone}-apart", apart

    def _build_group(self, id_: str, name: str, members: Iterable[Application]) -> MapEntry:
        failing_first = sorted(members, key=lambda member: (not _fails(member), member.short_name))
        return self._build_entry(id_, name, failing_first, link="")

    def _link_to_rest(self, count: int) -> Link | None:
        if count <= 0:
            return None
        return Link(format_more(count), relative(self._page, f"{self._page_data.root}{APPLICATIONS}"))

    def _count_hidden(self) -> Iterator[MapEntry]:
        for key, members in self._split_by_place(self._page_data.hidden):
            zone = members[0].zone
            yield MapEntry(
                id=f"more-{key}",
                name=format_more(len(members)),
                zone=zone,
                group="platform",
                members=tuple(members),
                link="",
                icon="",
                note="",
                door=0,
                nodes="",
                links=(),
                path=(PathStep(tr("Reachable from"), name_reach(self._page_data, members[0])),),
                states=(MarkedState(""),),
            )

    def _build_entry(self, id_: str, name: str, members: Sequence[Application], link: str) -> MapEntry:
        first = members[0]
        ways: list[ExposedWay] = []
        for member in members:
            ways.extend(list_access(member))
        ways_from_zone = [way for way in ways if way.zone == first.zone]
        hosts = list_hosts(ways_from_zone)
        group, _count = Counter(map(find_group, members)).most_common(1)[0]
        return MapEntry(
            id=id_,
            name=name,
            zone=first.zone,
            group=group,
            members=tuple(members),
            link=link,
            icon=first.product if link else "",
            note=hosts[0] if hosts else describe(first.software),
            door=self._number_door(ways_from_zone[0]) if ways_from_zone else 0,
            nodes=self._number_nodes(members),
            links=() if link else tuple(map(self._link, members[:MAX_LINKS])),
            rest=self._link_to_rest(len(members) - MAX_LINKS),
            uses=self._identify_used(first) if link else "",
            path=tuple(list_steps(self._page_data, members, ways, hosts)),
            states=tuple(self._page_data.conditions[member].state for member in members),
        )

    def _identify(self, application: Application) -> Markup:
        slug = self._page_data.application_pages[application].rstrip("/").rpartition("/")[2]
        return fill("app-{}", slug)

    def _identify_used(self, application: Application) -> str:
        targets = [edge.used for edge in self._page_data.dependencies.uses(application)]
        return Markup(" ").join(self._identify(target) for target in targets if isinstance(target, Application))

    def _link(self, application: Application) -> Link:
        return Link(application.short_name, relative(self._page, self._page_data.application_pages[application]))

    def _number_door(self, way: ExposedWay) -> int:
        doors = list(self._doors[way.zone])
        return min(doors.index(way.door), MAX_DOORS - 1) if doors else 0

    def _number_nodes(self, members: Iterable[Application]) -> str:
        numbers: set[int] = set()
        for member in members:
            numbers |= find_machines(member, self._machine_of)
        return " ".join(map(str, sorted(numbers)))
