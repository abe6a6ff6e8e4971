"""The ways in, as diagrams draw them: who comes, through which tunnel and which door."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from kubefolio.facts.exposure import ZONES, Hop, Way, Zone
from kubefolio.model.applications import Application
from kubefolio.model.software import index_gateway_software
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.diagram.software import CLOUDFLARE
from kubefolio.rendering.diagram.text import Box
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import find_tunnel, name_door, name_zone
from kubefolio.support.language import tr


class Path(NamedTuple):
    """A way in, as far as a diagram tells ways apart."""

    zone: Zone
    tunnel: str
    door: str
    is_port: bool = False
    """Whether it's a port of a Service or a node, with no proxy in front."""


def group_by_path(applications: Iterable[Application]) -> dict[Path, list[Application]]:
    """Return the applications that each path leads to."""
    paths = defaultdict[Path, list[Application]](list)
    for application in applications:
        for path in _index_ways(application):
            paths[path].append(application)
    return paths


def draw_paths(
    page_data: PageData, running: Mapping[str, Box], paths: dict[Path, list[Application]], detail: int
) -> Iterator[tuple[list[Box], list[Application]]]:
    """Yield the boxes of each path with what it leads to. Zones share no door: arrows would join what's apart."""
    for path, reached in _merge_paths(paths, detail).items():
        source = tr("Exposure unknown") if path.zone == "unknown" else name_zone(page_data.site, path.zone)
        boxes = [Box((source,), path.zone, "outside")]
        if path.tunnel:
            application = running["cloudflared"].application if "cloudflared" in running else None
            boxes.append(Box((path.tunnel,), path.zone, product=CLOUDFLARE, icon="cloudflare", application=application))
        if path.door:
            door = Box((path.door,), path.zone, identity=path.tunnel)
            if proxy := running.get(_find_proxy(page_data, path, reached)):
                door = replace(proxy, lines=door.lines, style=door.style, identity=door.identity, product=str(proxy))
            boxes.append(door)
        yield boxes, reached


def _find_proxy(page_data: PageData, path: Path, reached: list[Application]) -> str:
    """Return the ID of the software that a path's door is; nothing unless all evidence agrees."""
    if path.is_port:
        return ""
    by_gateway = index_gateway_software(page_data.facts)
    proxies = set()
    for application in reached:
        ways = _index_ways(application)
        gateways = {(hop.namespace, hop.name) for hop in ways.get(path, ()) if hop.kind == "Gateway"}
        if gateways and gateways <= by_gateway.keys():
            proxies |= {by_gateway[gateway] for gateway in gateways}
        elif [other for other in ways if not other.is_port] == [path]:  # an edge doesn't say which way it's on
            used = (edge.used for edge in page_data.dependencies.uses(application) if edge.reason == "gateway")
            proxies |= {proxy.software.id for proxy in used if isinstance(proxy, Application) and proxy.software}
    return proxies.pop() if len(proxies) == 1 else ""


def _index_ways(application: Application) -> dict[Path, list[Hop]]:
    hops = defaultdict[Path, list[Hop]](list)
    for way in application.ways:
        if way.through and way.zone != "inside" and not way.is_entrance:
            hops[_describe_way(way, application)] += way.hops
    # A door through which the internet reaches an application isn't drawn again for its doubtful hosts or ports.
    open_doors = {path.door for path in hops if path.zone == "internet"}
    return {path: steps for path, steps in hops.items() if path.zone != "unknown" or path.door not in open_doors}


def _merge_paths(paths: dict[Path, list[Application]], detail: int) -> dict[Path, list[Application]]:
    """Return the busiest paths, and one for the others of each zone; the most open first, and ports after proxies."""
    busiest = sorted(paths, key=lambda path: (-len(paths[path]), path))
    others = Counter(path.zone for path in busiest[detail:])
    merged = defaultdict[Path, list[Application]](list)
    for position, path in enumerate(busiest):
        is_shown = position < detail or others[path.zone] == 1
        shared = Path(path.zone, "", tr("{count} other entrances", count=others[path.zone]))
        merged[path if is_shown else shared] += paths[path]
    return dict(sorted(merged.items(), key=lambda entry: (ZONES.index(entry[0].zone), entry[0].is_port, entry[0])))


def _describe_way(way: Way, application: Application) -> Path:
    step = find_tunnel(way)
    tunnel = (if_public(step.name) or step.kind) if step else ""
    if tunnel and way.through == "tunnel":
        return Path(way.zone, tunnel, "")
    if way.through == "entrypoint":  # most routes are on several
        return Path(way.zone, tunnel, "Traefik")
    door = if_public(name_door(way, application).strip()) or tr("Gateway")
    return Path(way.zone, tunnel, door, way.through in ("service", "nodes"))
