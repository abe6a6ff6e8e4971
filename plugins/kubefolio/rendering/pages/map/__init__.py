"""The map of a cluster: who can reach which application, where it keeps its data, and on which nodes it runs."""

from kubefolio.rendering.pages.exposure import NAMES, list_access, list_guards, name_zone
from kubefolio.rendering.pages.map.drawing import draw_map
from kubefolio.rendering.pages.parts import format_size

__all__ = ["NAMES", "draw_map", "format_size", "list_access", "list_guards", "name_zone"]
