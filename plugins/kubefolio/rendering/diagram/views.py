"""The three diagrams: the ways in, chosen applications with what they use, and the nodes.

They have no versions, health or aliases, so they only change with the architecture, and don't depend on the alias key.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from kubefolio.core.language import format_number, tr, trn
from kubefolio.core.spelling import suggest
from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.exposure import ZONES, Way, Zone
from kubefolio.facts.gaps import check_complete
from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Dependency, Target
from kubefolio.model.dependencies.edges import is_telemetry
from kubefolio.model.dependencies.evidence import is_tunnel_hop
from kubefolio.model.stack import SYSTEM
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.diagram.text import Box, Diagram
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.exposure import name_door, name_zone
from kubefolio.rendering.pages.parts import describe_capacity
from kubefolio.rendering.pages.uses import name_role

VIEWS = ("ways", "nodes")
_MAX_BOXES = 15
_MAX_NAMES = 5
"""In one box."""
_MAX_NODES = 8
_GIB = 2**30
_ON_EVERY_NODE = ("calico", "cilium", "flannel", "istio", "linkerd", "longhorn", "openebs", "rook-ceph")
_NONE_FOUND = Missing("none of these applications was found", "absent")
_NO_NODES = Missing("Git doesn't list nodes, and no cluster is connected", "not-configured")


class _Path(NamedTuple):
    """A way in, as far as a diagram tells ways apart."""

    zone: Zone
    tunnel: str
    door: str


def draw_diagram(world: World, view: str = "ways", names: Collection[str] = ()) -> Diagram:
    """Return one of `VIEWS`, or the diagram of the named applications; raise NotReadError if the facts lack it."""
    if view == "nodes":
        return _draw_nodes(world)
    visible = need(world.applications)
    chosen = list(dict.fromkeys(application for name in names for application in world.by_name.get(name, ())))
    if chosen:
        return _fit(partial(_draw_chosen, world, chosen, _group_by_path(chosen)))
    if names:
        raise NotReadError(_NONE_FOUND)
    return _fit(partial(_draw_ways, world, _group_by_path(visible)))


def list_unknown_names(world: World, names: Iterable[str]) -> Iterator[str]:
    """Yield a message for each name that no application has in this edition."""
    if isinstance(world.applications, Missing):
        return
    known = list(filter(if_public, world.by_name))
    for name in names:
        if name not in world.by_name:
            problem = suggest("application", name, known)
            yield problem if problem.endswith("?") else f"{problem}. Correct it, or publish it: kubefolio review --all"


def _fit(draw: Callable[[int], Diagram]) -> Diagram:
    """Return the most detailed drawing that's small enough. Each keeps so many boxes of a sort, and groups the rest."""
    for detail in range(_MAX_BOXES, 0, -1):
        diagram = draw(detail)
        if len(diagram.boxes) <= _MAX_BOXES:
            break
    return diagram


def _draw_ways(world: World, paths: dict[_Path, list[Application]], detail: int) -> Diagram:
    diagram = Diagram(_count_cluster(world))
    for path, reached in _merge_paths(paths, detail).items():
        diagram.add(*_draw_path(world, path), Box((_name_some(reached),), path.zone, identity=path))
    if not paths:
        diagram.add(Box((tr("No route or port was found"), _name_some(need(world.applications))), "unknown"))
    return diagram


def _count_cluster(world: World) -> str:
    applications = trn("{count} application", "{count} applications", len(need(world.all_applications)))
    if world.measured["applications.total"].gap:
        return tr("At least {applications}", applications=applications)
    if world.facts.nodes.gap() or any(node.pool for node in world.facts.nodes.known):  # a pool grows and shrinks
        return applications
    nodes = trn("{count} node", "{count} nodes", len(world.facts.nodes.known))
    return tr("{applications} on {nodes}", applications=applications, nodes=nodes)


def _group_by_path(applications: Iterable[Application]) -> dict[_Path, list[Application]]:
    paths = defaultdict[_Path, list[Application]](list)
    for application in applications:
        ways = [way for way in application.ways if way.through and way.zone != "inside" and not way.is_entrance]
        for path in {_describe_way(way, application) for way in ways}:
            paths[path].append(application)
    return paths


def _describe_way(way: Way, application: Application) -> _Path:
    tunnel = next((if_public(hop.name) or hop.kind for hop in way.hops if is_tunnel_hop(hop)), "")
    if tunnel and way.through == "tunnel":
        return _Path(way.zone, tunnel, "")
    if way.through == "entrypoint":  # most routes are on several
        return _Path(way.zone, tunnel, "Traefik")
    return _Path(way.zone, tunnel, if_public(name_door(way, application).strip()) or tr("Gateway"))


def _merge_paths(paths: dict[_Path, list[Application]], detail: int) -> dict[_Path, list[Application]]:
    """Return the busiest paths, and one for the others of each zone; the most open first."""
    busiest = sorted(paths, key=lambda path: (-len(paths[path]), path))
    others = Counter(path.zone for path in busiest[detail:])
    merged = defaultdict[_Path, list[Application]](list)
    for position, path in enumerate(busiest):
        is_shown = position < detail or others[path.zone] == 1
        shared = _Path(path.zone, "", tr("{count} other entrances", count=others[path.zone]))
        merged[path if is_shown else shared] += paths[path]
    return dict(sorted(merged.items(), key=lambda entry: (ZONES.index(entry[0].zone), entry[0])))


def _draw_path(world: World, path: _Path) -> Iterator[Box]:
    """Yield the boxes of a path. Zones share no door: arrows through it would join what's apart."""
    source = tr("Exposure unknown") if path.zone == "unknown" else name_zone(world.site, path.zone)
    yield Box((source,), path.zone, "outside")
    if path.tunnel:
        yield Box((path.tunnel,), path.zone)
    if path.door:
        yield Box((path.door,), path.zone, identity=path.tunnel)


def _draw_chosen(
    world: World, chosen: Sequence[Application], paths: dict[_Path, list[Application]], detail: int
) -> Diagram:
    edges = [edge for user in chosen for edge in world.dependencies.uses(user) if _is_drawn(edge, chosen)]
    edges.sort(key=lambda edge: (chosen.index(edge.user), if_public(edge.used.name), edge.kind))
    stores = {edge.used for edge in edges if edge.kind in ("database", "cache")}
    users = Counter(edge.used for edge in edges if edge.used not in chosen)
    boxes = _assign_boxes(chosen, detail, "chosen", stores)
    boxes |= _assign_boxes([used for used, _ in users.most_common()], detail, "", stores)
    diagram = Diagram()
    for path, reached in _merge_paths(paths, detail).items():
        for application in reached:
            diagram.add(*_draw_path(world, path), boxes[application])
    for edge in edges:
        user, used = boxes[edge.user], boxes[edge.used]
        has_role = edge.kind != "application" and used.identity is not None
        if user != used:
            diagram.add(user, used, label=name_role(edge).lower() if has_role else "")
    for application in chosen:
        diagram.add(boxes[application])
    return diagram


def _is_drawn(edge: Dependency, chosen: Collection[Application]) -> bool:
    """Return whether an edge gets an arrow. What nearly everything uses gets none, and ways in have their own."""
    return edge.kind not in ("storage", "gateway") and (edge.used in chosen or not is_telemetry(edge))


def _assign_boxes(targets: Sequence[Target], detail: int, style: str, stores: Collection[Target]) -> dict[Target, Box]:
    """Give the first few with a public name a box each, and the others one together."""
    boxes = {}
    namesakes = Counter(target.name for target in targets)
    for target in [target for target in targets if if_public(target.name)][:detail]:
        namespace = if_public(target.namespace) if namesakes[target.name] > 1 else ""
        name = f"{namespace}/{target.name}" if namespace else target.name
        boxes[target] = Box((name,), style, "store" if target in stores else "plain", target)
    rest = [target for target in targets if target not in boxes]
    return boxes | dict.fromkeys(rest, Box((_name_some(rest),), style))


def _draw_nodes(world: World) -> Diagram:
    if not world.has_cluster:
        raise NotReadError(_NO_NODES)
    check_complete(world.facts.nodes)
    systems = [part.name for part in world.stack if part.layer == SYSTEM]
    platform = sorted(part.name for part in world.stack if part.software and part.software.id in _ON_EVERY_NODE)
    diagram = Diagram(", ".join(filter(if_public, systems + platform)))
    nodes = sorted(
        (not node.is_control_plane, describe_capacity([node], _format_memory), if_public(node.name))
        for node in world.facts.nodes.known
    )
    roles = {False: tr("Control plane"), True: tr("Worker")}
    if len(nodes) <= _MAX_NODES:
        for position, (is_worker, size, name) in enumerate(nodes):
            diagram.add(Box(tuple(filter(None, (name, roles[is_worker], size))), identity=position))
        return diagram
    sorts = Counter((is_worker, size) for is_worker, size, _ in nodes)
    common = {sort for sort, _ in sorts.most_common(_MAX_NODES)}
    groups = Counter[tuple[bool, str]]()
    for (is_worker, size), count in sorts.items():
        groups[is_worker, size if (is_worker, size) in common else tr("Other sizes")] += count
    for (is_worker, size), count in groups.items():
        diagram.add(Box((f"{count} \N{MULTIPLICATION SIGN} {roles[is_worker]}", size)))
    return diagram


def _format_memory(size: float) -> str:
    """Return whole GiB: a kernel's update changes the rest."""
    return f"{format_number(max(size / _GIB, 1))} GiB"


def _name_some(targets: Iterable[Target]) -> str:
    distinct = set(targets)
    names = sorted({target.name for target in distinct if if_public(target.name)})[:_MAX_NAMES]
    if not names:
        return trn("{count} application", "{count} applications", len(distinct))
    if len(names) == len(distinct):
        return ", ".join(names)
    return tr("{names} and {count} more", names=", ".join(names), count=len(distinct) - len(names))


def if_public(text: str) -> str:
    """Return a text; nothing if it has an alias."""
    return "" if ALIAS.search(text) else text
