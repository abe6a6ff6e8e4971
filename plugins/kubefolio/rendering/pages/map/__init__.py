"""The map of a cluster: who can reach which application, where it keeps its data, and on which nodes it runs."""

from kubefolio.rendering.pages.map.drawing import draw_map

__all__ = ["draw_map"]
