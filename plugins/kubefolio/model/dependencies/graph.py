"""Sort a dependency graph that may have cycles."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping


def list_components[T](needs: Mapping[T, Collection[T]]) -> list[list[T]]:
    """Return a graph's strongly connected components, dependencies first (Kosaraju's algorithm)."""
    needed_by = defaultdict[T, list[T]](list)
    for node, targets in needs.items():
        for target in targets:
            needed_by[target].append(node)
    visited: set[T] = set()
    finished: list[T] = []
    for node in needs:
        finished.extend(_walk(node, needed_by, visited))
    assigned: set[T] = set()
    return [list(_walk(node, needs, assigned)) for node in reversed(finished) if node not in assigned]


def _walk[T](start: T, edges: Mapping[T, Collection[T]], visited: set[T]) -> Iterator[T]:
    """Yield the unvisited nodes that `start` reaches, in post-order, without recursion so that chains can be long."""
    if start in visited:
        return
    visited.add(start)
    stack = [(start, iter(edges.get(start, ())))]
    while stack:
        node, neighbours = stack[-1]
        following = next((neighbour for neighbour in neighbours if neighbour not in visited), None)
        if following is None:
            stack.pop()
            yield node
        else:
            visited.add(following)
            stack.append((following, iter(edges.get(following, ()))))
