"""Count a manifest only once if both an Application or Kustomization and one of its children apply it."""

from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kubefolio.facts.delivery import REMOTE
from kubefolio.facts.grouping.members import WORKLOADS
from kubefolio.facts.values import dotted, string
from kubefolio.sources.gitops.files.repository import Obj
from kubefolio.sources.gitops.follow.argocd import sources_of
from kubefolio.sources.gitops.follow.delivery import DeliveryNode, DeliveryTree, name_destination
from kubefolio.sources.gitops.render.operated import describes_program


class _Applied(NamedTuple):
    """The identity of a manifest as applied: its file and line, cluster, namespace, kind and name."""

    place: tuple[str, int]
    cluster: str
    namespace: str
    kind: str
    name: str
    paths: tuple[str, ...]
    """The paths that the manifest applies in turn, which a patch or a variable can make differ between copies."""


def without_repeats(nodes: Sequence[DeliveryNode], delivery: DeliveryTree) -> Iterator[DeliveryNode]:
    """Yield the rendered Argo CD and Flux objects, parents first, each without the manifests that a child applies."""
    by_key = {delivery.key_of(node.obj): node for node in nodes}
    queue = deque(node for node in nodes if node.parent == "bootstrap")
    queued = {delivery.key_of(node.obj) for node in queue}
    visited = set[tuple[str, ...]]()
    while queue:
        node = queue.popleft()
        visited.add(node.obj.identity)
        child_keys = (delivery.key_of(child) for child in node.children if child.identity not in visited)
        narrowed = _leave_to([by_key[key] for key in child_keys if key in by_key], node)
        yield narrowed
        for key in map(delivery.key_of, narrowed.children):
            if key in by_key and key not in queued:
                queued.add(key)
                queue.append(replace(by_key[key], parent=f"{node.obj.kind}/{node.obj.name}"))


def _leave_to(children: Sequence[DeliveryNode], node: DeliveryNode) -> DeliveryNode:
    """Return a rendered Application or Kustomization without the manifests that these children also apply.

    If it applies its own manifest, that's dropped too, except for an Argo CD app-of-apps without workloads.
    """
    unit = node.obj
    runs_something = node.build.unrendered or any(map(_is_program, node.build.objects))
    taken = {_as_applied(unit, unit)} if unit.kind == "Kustomization" or runs_something else set()
    for child in children:
        if _as_applied(child.obj, unit) in taken:
            continue  # of children that apply each other, one must stay
        contents = (obj for obj in child.build.objects if obj.place != child.obj.place)
        taken.update(_as_applied(obj, child.obj) for obj in contents)
    kept_objects = [obj for obj in node.build.objects if _as_applied(obj, unit) not in taken]
    kept_children = [obj for obj in node.children if _as_applied(obj, unit) not in taken]
    return replace(node, build=replace(node.build, objects=kept_objects), children=kept_children)


def _is_program(obj: Obj) -> bool:
    return obj.kind in WORKLOADS or describes_program(obj)


def _as_applied(obj: Obj, unit: Obj) -> _Applied:
    namespace = obj.namespace or string(dotted(unit.spec, "destination.namespace"))
    sources = (obj.spec, *sources_of(obj)) if obj.is_delivery else ()
    paths = tuple(string(source.get("path")) for source in sources)
    return _Applied(obj.place, _identify_cluster(unit), namespace, obj.kind, obj.name, paths)


def _identify_cluster(unit: Obj) -> str:
    """Return a key for the cluster that an Argo CD or Flux object deploys to. It may be a URL, so never show it."""
    name = name_destination(unit)
    if name == REMOTE:
        return string(dotted(unit.spec, "destination.server"))
    return name or str(unit.spec.get("kubeConfig"))
