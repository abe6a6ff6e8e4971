"""The numbers of applications in the stack. They add up to those of the map's zones."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from kubefolio.facts.base import need
from kubefolio.model.applications import Application
from kubefolio.model.exposure import is_only_entrance
from kubefolio.rendering.diagram.text import Box
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import format_applications, has_route_or_address, name_place, place_applications
from kubefolio.support.language import tr, trn


def count_behind(page_data: PageData, ways_in: Sequence[tuple[list[Box], list[Application]]]) -> Iterator[list[Box]]:
    """Yield each way in with its number of applications, and then the same for each zone that has none.

    A zone's first way in also counts those of the zone that none of its ways leads to.
    """
    if not ways_in:  # the title has the only number
        return
    places = place_applications(need(page_data.all_applications), has_cluster=page_data.has_cluster)
    uncounted: dict[str, set[Application]] = {zone: set(place.members) for zone, place in places.items()}
    for way_in, reached in ways_in:
        uncounted.get(way_in[0].style, set()).difference_update(reached)
    above: set[Application] = set()
    for way_in, reached in ways_in:
        style = way_in[0].style
        others = uncounted.pop(style, set())
        count = format_applications(len(others.union(reached)))
        notes = (*_describe_others(others), *_describe_repeated(set(reached), style, above))
        yield [*way_in, Box((count, *notes), style, identity=tuple(way_in))]
        above.update(application for application in reached if application.zone == style)
    for zone, place in places.items():
        if zone in uncounted:
            style = "unknown" if any(member.zone == "unknown" for member in place.members) else zone
            source = Box((name_place(page_data.site, zone, place),), style, "outside")
            yield [source, Box((format_applications(len(place.members)),), style, identity=source)]


def _describe_others(others: Collection[Application]) -> Iterator[str]:
    """Yield why a way in doesn't lead to some of the applications that it counts."""
    gateways = sum(is_only_entrance(application.ways) for application in others)
    rest = [application for application in others if not is_only_entrance(application.ways)]
    if gateways:
        yield trn("{count} is a gateway", "{count} are gateways", gateways)
    if with_route := sum(map(has_route_or_address, rest)):
        yield trn("{count} is reached another way", "{count} are reached in other ways", with_route)
    if without_route := len(rest) - with_route:
        yield trn("{count} has no known route", "{count} have no known route", without_route)


def _describe_repeated(reached: set[Application], zone: str, above: set[Application]) -> Iterator[str]:
    """Yield how many of the applications behind a way in are counted elsewhere too."""
    zones = Counter(application.zone for application in reached if application.zone != zone)
    if zones["internet"]:
        yield tr("{count} also on the internet", count=zones["internet"])
    if zones["unknown"]:
        yield tr("{count} also with unknown exposure", count=zones["unknown"])
    if count := sum(application.zone == zone for application in reached & above):
        yield tr("{count} also counted above", count=count)
