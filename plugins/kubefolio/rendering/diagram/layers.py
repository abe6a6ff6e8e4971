"""Sort the boxes of a diagram into layers, for a site's HTML."""

from collections import defaultdict
from dataclasses import replace
from typing import Literal, NamedTuple

from kubefolio.rendering.diagram.text import Box, Diagram
from kubefolio.support.language import tr

_Kind = Literal["ways", "uses", "boxes", "nodes"]


class Layer(NamedTuple):
    """One layer of a diagram, with its heading and its boxes."""

    kind: _Kind
    name: str
    rows: list[list[list[Box]]]
    """A row has steps with arrows between them, and a step has boxes."""


def list_layers(diagram: Diagram) -> list[Layer]:
    """Return the layers, from the top. Chains that differ only in their last box share a row."""
    connected = {box for ends in diagram.arrows for box in ends}
    layers = defaultdict[tuple[_Kind, str], dict[tuple[Box, ...], list[Box]]](dict)
    for chain, label in diagram.chains.items():
        *start, end = chain
        if start or end not in connected:
            labelled = replace(end, lines=(*end.lines, label.capitalize())) if label else end
            layers[_choose_layer(chain)].setdefault(tuple(start), []).extend(end.members or [labelled])
    return [
        Layer(kind, name, [[*([box] for box in start), ends] for start, ends in rows.items()])
        for (kind, name), rows in layers.items()
    ]


def _choose_layer(chain: tuple[Box, ...]) -> tuple[_Kind, str]:
    first = chain[0]
    if first.shape == "outside":
        return "ways", tr("Way in")
    if len(chain) > 1:
        return "uses", tr("What uses what")
    if first.shape == "node":
        return "nodes", tr("Nodes")
    return "boxes", first.layer or tr("Applications")
