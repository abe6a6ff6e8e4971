"""Give each manifest to one unit, where a unit applies a folder again that its parent has applied already."""

from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubefolio.sources.gitops.delivery import Delivery, Node, name_destination
from kubefolio.sources.gitops.repository import Obj, dotted, string


def without_repeats(nodes: Sequence[Node], delivery: Delivery) -> Iterator[Node]:
    """Yield the nodes, parents first. What a child applies too is only the child's; in a cycle, the last one's."""
    by_key = {delivery.key_of(node.obj): node for node in nodes}
    positions = {node.obj.identity: position for position, node in reversed(list(enumerate(nodes)))}
    queue = deque(node for node in nodes if node.parent == "bootstrap")
    seen = {delivery.key_of(node.obj) for node in queue}
    while queue:
        node = queue.popleft()
        children = (by_key[key] for key in map(delivery.key_of, node.children) if key in by_key)
        later = [child for child in children if positions[child.obj.identity] > positions[node.obj.identity]]
        narrowed = _leave_to(later, node)
        yield narrowed
        for key in map(delivery.key_of, narrowed.children):
            if key in by_key and key not in seen:
                seen.add(key)
                queue.append(replace(by_key[key], parent=f"{node.obj.kind}/{node.obj.name}"))


def _leave_to(children: Sequence[Node], node: Node) -> Node:
    """Return a node without what these children apply, and a Kustomization without itself."""
    taken = {_locate(node.obj, node.obj)} if node.obj.kind == "Kustomization" else set()
    for child in children:
        if _locate(child.obj, node.obj) not in taken:  # of children that apply each other, one must stay
            taken |= {_locate(obj, child.obj) for obj in child.build.objects if obj.place != child.obj.place}
    objects = [obj for obj in node.build.objects if _locate(obj, node.obj) not in taken]
    kept = [obj for obj in node.children if _locate(obj, node.obj) not in taken]
    return replace(node, build=replace(node.build, objects=objects), children=kept)


def _locate(obj: Obj, unit: Obj) -> tuple[object, ...]:
    """Return where an object is written, and what a unit makes of it in which cluster."""
    namespace = obj.namespace or string(dotted(unit.spec, "destination.namespace"))
    kubeconfig = str(unit.spec.get("kubeConfig"))
    return obj.place, obj.kind, namespace, obj.name, name_destination(unit), kubeconfig
