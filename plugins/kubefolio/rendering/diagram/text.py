"""What a diagram is made of, and its text for Mermaid."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Literal

from kubefolio.model.applications import Application
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr
from kubefolio.support.terminal import plain

_SHAPES = {"plain": '["{}"]', "outside": '(["{}"])', "store": '[("{}")]', "node": '["{}"]'}
_STYLES = {
    "internet": "stroke:#4a6cf7,stroke-width:2px",
    "network": "stroke:#c8681f,stroke-width:2px",
    "unknown": "stroke-dasharray:4",
    "chosen": "stroke-width:3px",
    "down": "stroke:#d6334f,stroke-width:2px,stroke-dasharray:4",
}
"""Only outlines have a colour, so that they work on any theme."""
_SYNTAX = re.compile(r"(?!(?<=\w)-(?=\w))[^\w ,]|_|(?<=direction) ")
"""What Mermaid, its Markdown or a macro could take for more than text, even between quotes."""
_PER_ROW = 4
_PER_LAYER_ROW = 5


@frozen
class Box:
    """A box. Equal ones are drawn once."""

    lines: tuple[str, ...]
    style: str = ""
    shape: Literal["plain", "outside", "store", "node"] = "plain"
    identity: object = None
    """Tells it from others that look the same."""
    layer: str = ""
    """Where in the stack it is."""
    product: str = field(default="", compare=False)
    """The software behind a tunnel or a gateway."""
    icon: str = field(default="", compare=False)
    """Like the fields below, only for a site."""
    version: str = field(default="", compare=False)
    application: Application | None = field(default=None, compare=False)
    """What it links to."""
    members: tuple[Box, ...] = field(default=(), compare=False)
    """A box for each name in its text."""

    @property
    def texts(self) -> tuple[str, ...]:
        """Its product, and below it the lines that say something else."""
        lines = [line for line in self.lines if line.lower() != self.product.lower()]
        return tuple(dict.fromkeys(filter(None, (self.product, *lines))))

    def __str__(self) -> str:
        return ": ".join(self.lines)


@dataclass
class Diagram:
    """Chains of boxes, with an arrow from each to the next."""

    title: str = ""
    """If set, a frame with it goes around all that's in the cluster."""
    chains: dict[tuple[Box, ...], str] = field(default_factory=dict)
    """Each with the label of its arrows."""
    software: tuple[Box, ...] = ()
    """What the nodes run."""
    is_stack: bool = False

    def add(self, *boxes: Box, label: str = "") -> None:
        """Add a box, or several in a chain."""
        self.chains.setdefault(boxes, label)

    @property
    def boxes(self) -> list[Box]:
        """All boxes, in the order in which they were added."""
        return list(dict.fromkeys(box for chain in self.chains for box in chain))

    @property
    def arrows(self) -> dict[tuple[Box, Box], str]:
        """The ends and the label of each arrow."""
        return {ends: label for chain, label in self.chains.items() for ends in pairwise(chain)}


def write_mermaid(diagram: Diagram) -> str:
    """Return the text of a flowchart."""
    ids = {box: f"n{number}" for number, box in enumerate(diagram.boxes, 1)}
    lines = list(_write_layers(diagram, ids)) if diagram.is_stack else _write_boxes(diagram, ids)
    lengths = _align_sources(diagram)
    for (start, end), label in diagram.arrows.items():
        length = lengths.get((start, end), 1)
        arrow = f"-{'.' * length}->" if start.style == "unknown" and start.shape == "outside" else f"-{'-' * length}>"
        text = f'|"{_escape(label)}"|' if label else ""
        lines.append(f"{ids[start]} {arrow}{text} {ids[end]}")
    for style, rules in _STYLES.items():
        if styled := [ids[box] for box in ids if box.style == style]:
            lines += [f"classDef {style} {rules}", f"class {','.join(styled)} {style}"]
    return "\n  ".join(["flowchart TB" if diagram.is_stack else "flowchart LR", *lines])


def _write_boxes(diagram: Diagram, ids: dict[Box, str]) -> list[str]:
    outside = [_declare(box, ids[box], box.lines) for box in ids if box.shape == "outside"]
    inside = [_declare(box, ids[box], box.lines) for box in ids if box.shape != "outside"]
    if not diagram.arrows:
        inside += _line_up(list(ids.values()), _PER_ROW)
    return outside + (_frame("cluster", diagram.title, inside) if diagram.title else inside)


def _write_layers(diagram: Diagram, ids: dict[Box, str]) -> Iterator[str]:
    """Yield a frame for each layer, and the invisible links that put them below each other."""
    base = ", ".join(map(str, diagram.software)) or tr("Nodes")
    layers: dict[str, list[Box]] = {}
    for box in ids:
        layers.setdefault(base if box.shape == "node" else box.layer, []).append(box)
    frames = [f"layer{number}" for number in range(1, len(layers) + 1)]
    for frame, (title, boxes) in zip(frames, layers.items(), strict=True):
        lines = [_declare(box, ids[box], box.texts) for box in boxes]
        if title:
            lines += _line_up([ids[box] for box in boxes], _PER_LAYER_ROW)
        yield from _frame(frame, title or tr("Way in"), lines)
    yield from _line_up(frames, len(frames))


def _frame(name: str, title: str, lines: list[str]) -> list[str]:
    framed = [f"  {line}" for line in ("direction LR", *lines)]
    return [f'subgraph {name}["{_escape(title)}"]', *framed, "end", f"style {name} fill:none"]


def _line_up(names: list[str], per_row: int) -> list[str]:
    if len(names) <= 1:
        return []
    return [" ~~~ ".join(names[first : first + per_row]) for first in range(0, len(names), per_row)]


def _align_sources(diagram: Diagram) -> dict[tuple[Box, ...], int]:
    """Return how long the first arrow of each way in must be, so that all begin in one column."""
    ways = [chain for chain in diagram.chains if chain[0].shape == "outside"]
    longest = max(map(len, ways), default=0)
    return {chain[:2]: 1 + longest - len(chain) for chain in ways}


def _declare(box: Box, name: str, lines: tuple[str, ...]) -> str:
    return name + _SHAPES[box.shape].format("<br>".join(map(_escape, lines)))


def _escape(text: str) -> str:
    return _SYNTAX.sub(lambda sign: f"#{ord(sign[0])};", plain(" ".join(text.split())))


def with_html_entities(text: str) -> str:
    """Return Mermaid's text with HTML's entities in place of its own, so that the gate can decode them."""
    return re.sub(r"(?<!&)#(\d+);", r"&#\1;", text)
