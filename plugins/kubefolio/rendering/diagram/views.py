"""The four diagrams: the stack, the ways in, chosen applications with what they use, and the nodes.

They have no aliases and no health of applications, and only a site shows versions. So a README's only change with the
architecture, or when a node is down.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.cluster import Node
from kubefolio.facts.gaps import check_complete
from kubefolio.facts.merge import WORKLOAD_FIELDS, missing_routes
from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Dependency, Target
from kubefolio.model.dependencies.edges import is_telemetry
from kubefolio.model.platform import platform
from kubefolio.model.stack import KUBERNETES
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.icons import find_slug
from kubefolio.rendering.components.tone import NOT_READY
from kubefolio.rendering.diagram.counts import count_behind
from kubefolio.rendering.diagram.software import find_software, list_platform
from kubefolio.rendering.diagram.text import Box, Diagram
from kubefolio.rendering.diagram.ways import draw_paths, group_by_path
from kubefolio.rendering.pages.base import PageData, find_kubernetes_version
from kubefolio.rendering.pages.exposure import format_applications
from kubefolio.rendering.pages.parts import count_nodes, describe_capacity, format_more
from kubefolio.rendering.pages.uses import name_role
from kubefolio.support.language import format_number, tr
from kubefolio.support.versions import shorten_version

VIEWS = ("ways", "nodes", "stack")
_MAX_BOXES = 15
_MAX_NAMES = 5
"""In one box."""
_MAX_NODES = 8
_MAX_WAYS_OF_STACK = 3
_GIB = 2**30
_ON_EVERY_NODE = ("calico", "cilium", "flannel", "istio", "linkerd", "longhorn", "openebs", "rook-ceph")
_NONE_FOUND = Missing("none of these applications was found", "absent")
_NO_NODES = Missing("Git doesn't list nodes, and no cluster is connected", "not-configured")


def draw_diagram(page_data: PageData, view: str = "ways", names: Collection[str] = ()) -> Diagram:
    """Return one of `VIEWS`, or the diagram of the named applications; raise NotReadError if the facts lack it."""
    if view == "nodes":
        return _draw_nodes(page_data)
    running = find_software(page_data)
    if view == "stack":
        return _draw_stack(page_data, running)
    chosen = list(dict.fromkeys(each for name in names for home, each in page_data.find(name) if home is page_data))
    if chosen:
        return _fit(partial(_draw_chosen, page_data, chosen, running))
    if names:
        raise NotReadError(_NONE_FOUND)
    return _fit(partial(_draw_ways, page_data, running))


def _fit(draw: Callable[[int], Diagram]) -> Diagram:
    """Return the most detailed drawing that's small enough. Each keeps so many boxes of a sort, and groups the rest."""
    for detail in range(_MAX_BOXES, 0, -1):
        diagram = draw(detail)
        if len(diagram.boxes) <= _MAX_BOXES:
            break
    return diagram


def _draw_ways(page_data: PageData, running: Mapping[str, Box], detail: int) -> Diagram:
    diagram = Diagram(_count_cluster(page_data))
    above: set[Target] = set()
    for way_in, reached in draw_paths(page_data, running, group_by_path(need(page_data.applications)), detail):
        diagram.add(*way_in, replace(_box_some(reached, way_in[0].style, above), identity=tuple(way_in)))
        above.update(reached)
    if not diagram.chains:
        diagram.add(Box((tr("No route or port was found"), str(_box_some(need(page_data.applications)))), "unknown"))
    return diagram


def _count_cluster(page_data: PageData) -> str:
    applications = format_applications(len(need(page_data.all_applications)), is_partial=page_data.may_have_more)
    if page_data.measured["applications.total"].gap:
        return applications
    if page_data.facts.nodes.gap() or any(
        node.pool for node in page_data.facts.nodes.known
    ):  # a pool grows and shrinks
        return applications
    nodes = count_nodes(len(page_data.facts.nodes.known), len(list_nodes_down(page_data.facts)))
    return tr("{applications} on {nodes}", applications=applications, nodes=nodes)


def _draw_stack(page_data: PageData, running: Mapping[str, Box]) -> Diagram:
    diagram = Diagram(_count_cluster(page_data), is_stack=True)
    paths = group_by_path(need(page_data.all_applications))  # hidden ones count, as on the map
    main = {path: reached for path, reached in paths.items() if path.zone == "internet" or not path.is_port}
    for chain in count_behind(page_data, list(draw_paths(page_data, running, main or paths, _MAX_WAYS_OF_STACK))):
        diagram.add(*chain)
    if page_data.has_cluster and missing_routes(page_data.facts):
        diagram.add(Box((tr("Not known: routes were not read"),), "unknown", "outside"))
    for box in list_platform(running, diagram.boxes):
        diagram.add(box)
    if not diagram.chains:
        diagram.add(replace(_box_some(need(page_data.applications)), layer=tr("Applications")))
    if page_data.has_cluster:
        add_base(diagram, page_data)
    return diagram


def add_base(diagram: Diagram, page_data: PageData) -> None:
    """Add the nodes with their operating system and Kubernetes, and a dashed box for what wasn't read."""
    if any(getattr(page_data.facts, field).gap() for field in WORKLOAD_FIELDS):
        diagram.add(Box((tr("Not known"), tr("Some workloads were not read.")), "unknown", layer=tr("Platform")))
    if page_data.facts.nodes.gap():
        diagram.add(Box((tr("Nodes were not read."),), "unknown", "node"))
    else:
        for box in _list_nodes(page_data, has_names=False):
            diagram.add(box)
    version = shorten_version(find_kubernetes_version(page_data).text)
    diagram.software = (*_list_systems(page_data), Box((KUBERNETES,), icon=KUBERNETES, version=version))
    if distribution := platform(page_data.facts).distribution:
        diagram.software += (Box((distribution.name,), icon=find_slug(distribution.name)),)


def _draw_chosen(
    page_data: PageData, chosen: Sequence[Application], running: Mapping[str, Box], detail: int
) -> Diagram:
    edges = [edge for user in chosen for edge in page_data.dependencies.uses(user) if _is_drawn(edge, chosen)]
    edges.sort(key=lambda edge: (chosen.index(edge.user), if_public(edge.used.name), edge.kind))
    stores = {edge.used for edge in edges if edge.kind in ("database", "cache")}
    users = Counter(edge.used for edge in edges if edge.used not in chosen)
    boxes = _assign_boxes(chosen, detail, "chosen", stores)
    boxes |= _assign_boxes([used for used, _ in users.most_common()], detail, "", stores)
    diagram = Diagram()
    reaches = defaultdict[tuple[Box, ...], list[Target]](list)
    for way_in, reached in draw_paths(page_data, running, group_by_path(chosen), detail):
        for application in reached:
            diagram.add(*way_in, boxes[application])
            reaches[*way_in, boxes[application]].append(application)
    for edge in edges:
        user, used = boxes[edge.user], boxes[edge.used]
        has_role = edge.kind != "application" and used.identity is not None
        if user != used:
            diagram.add(user, used, label=name_role(edge).lower() if has_role else "")
            reaches[user, used].append(edge.used)
    diagram.chains = {_narrow_end(chain, reaches[chain]): label for chain, label in diagram.chains.items()}
    for application in chosen:
        diagram.add(boxes[application])
    return diagram


def _narrow_end(chain: tuple[Box, ...], reached: list[Target]) -> tuple[Box, ...]:
    """Return a chain whose last box, if several share it, has only the members that this chain leads to."""
    *start, end = chain
    if end.identity is not None:
        return chain
    some = _box_some(reached, end.style)
    return (*start, replace(end, members=some.members or (some,)))


def _is_drawn(edge: Dependency, chosen: Collection[Application]) -> bool:
    """Return whether an edge gets an arrow. What nearly everything uses gets none, and ways in have their own."""
    return edge.kind not in ("storage", "gateway") and (edge.used in chosen or not is_telemetry(edge))


def _assign_boxes(targets: Sequence[Target], detail: int, style: str, stores: Collection[Target]) -> dict[Target, Box]:
    """Give the first few with a public name a box each, and the others one together."""
    boxes = {}
    namesakes = Counter(target.short_name for target in targets)
    for target in [target for target in targets if if_public(target.name)][:detail]:
        namespace = if_public(target.namespace) if namesakes[target.short_name] > 1 else ""
        name = f"{namespace}/{target.short_name}" if namespace else target.short_name
        boxes[target] = replace(_box_one(target, name, style), shape="store" if target in stores else "plain")
    rest = [target for target in targets if target not in boxes]
    return boxes | dict.fromkeys(rest, _box_some(rest, style))


def _draw_nodes(page_data: PageData) -> Diagram:
    if not page_data.has_cluster:
        raise NotReadError(_NO_NODES)
    check_complete(page_data.facts.nodes)
    running = {} if isinstance(page_data.applications, Missing) else find_software(page_data)
    on_nodes = sorted((running[name] for name in _ON_EVERY_NODE if name in running), key=str)
    software = (*_list_systems(page_data), *on_nodes)
    diagram = Diagram(", ".join(map(str, software)), software=software)
    for box in _list_nodes(page_data, has_names=True):
        diagram.add(box)
    return diagram


def _list_systems(page_data: PageData) -> Iterator[Box]:
    for system in platform(page_data.facts).systems:
        yield Box((system.name,), icon=find_slug(system.name), version=shorten_version(*system.version.split(", ")))


class _NodeSort(NamedTuple):
    """What a node's box says, apart from its name."""

    is_worker: bool
    size: str
    is_down: bool

    @property
    def role(self) -> str:
        return tr("Worker") if self.is_worker else tr("Control plane")

    def draw(self, *headings: str, identity: object = None) -> Box:
        state = NOT_READY.words if self.is_down else ""
        lines = tuple(filter(None, (*headings, state, self.size)))
        return Box(lines, "down" if self.is_down else "", "node", identity, icon=KUBERNETES)


def _list_nodes(page_data: PageData, *, has_names: bool) -> Iterator[Box]:
    """Yield a box for each node; of many nodes, one for each role and size, and those that are down apart."""
    nodes = sorted((_classify(node), if_public(node.name)) for node in page_data.facts.nodes.known)
    if len(nodes) <= _MAX_NODES:
        for position, (sort, name) in enumerate(nodes):
            yield sort.draw(name if has_names else "", sort.role, identity=position)
        return
    sorts = Counter(sort for sort, _ in nodes)
    common = {sort for sort, _ in sorts.most_common(_MAX_NODES)}
    groups = Counter[_NodeSort]()
    for sort, count in sorts.items():
        groups[sort if sort in common else sort._replace(size=tr("Other sizes"))] += count
    for sort, count in groups.items():
        yield sort.draw(f"{count} \N{MULTIPLICATION SIGN} {sort.role}")


def _classify(node: Node) -> _NodeSort:
    return _NodeSort(not node.is_control_plane, describe_capacity([node], _format_memory), node.is_down)


def _format_memory(size: float) -> str:
    """Return whole GiB: a kernel's update changes the rest."""
    return f"{format_number(max(size / _GIB, 1))} GiB"


def _box_one(target: Target, name: str, style: str) -> Box:
    if isinstance(target, Application):
        return Box((name,), style, identity=target, icon=target.product, application=target)
    return Box((name,), style, identity=target)


def _box_some(targets: Iterable[Target], style: str = "", above: Collection[Target] = ()) -> Box:
    """Return one box that names a few, and counts the others. Those that a row `above` has too get a note."""
    distinct = dict.fromkeys(targets)
    by_name = {target.short_name: target for target in distinct if if_public(target.short_name)}
    names = sorted(by_name)
    if len(distinct) > _MAX_NAMES + 1:  # "1 more" takes the room of the name that it stands for
        names = names[:_MAX_NAMES]
    named = [by_name[name] for name in names]
    others = [target for target in distinct if target not in named]
    repeated = sum(target in above for target in others)
    notes = (tr("{count} counted twice", count=repeated),) if repeated else ()
    if not names:
        return Box((format_applications(len(distinct)), *notes), style)
    text = ", ".join(names)
    members = []
    for target in named:
        box = _box_one(target, target.short_name, style)
        members.append(replace(box, lines=(*box.lines, tr("counted twice"))) if target in above else box)
    if others:
        text = tr("{names} and {count} more", names=text, count=len(others))
        members.append(Box((format_more(len(others)), *notes), style))
    return Box((text,), style, members=tuple(members))
