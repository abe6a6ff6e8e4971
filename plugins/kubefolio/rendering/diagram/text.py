"""Write a diagram as Mermaid's text, and as a list with the same content."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Literal

from kubefolio.core._frozen import frozen
from kubefolio.core._patterns import compile_later
from kubefolio.core.terminal import plain

_SHAPES = {"plain": '["{}"]', "outside": '(["{}"])', "store": '[("{}")]'}
_STYLES = {
    "internet": "stroke:#4a6cf7,stroke-width:2px",
    "network": "stroke:#c8681f,stroke-width:2px",
    "unknown": "stroke-dasharray:4",
    "chosen": "stroke-width:3px",
}
"""Only outlines have a colour, so that they work on any theme."""
_SYNTAX = compile_later(r"(?!(?<=\w)-(?=\w))[^\w ,]|_|(?<=direction) ")
"""What Mermaid, its Markdown or a macro could take for more than text, even between quotes."""
_PER_ROW = 4


@frozen
class Box:
    """A box. Equal ones are drawn once."""

    lines: tuple[str, ...]
    style: str = ""
    shape: Literal["plain", "outside", "store"] = "plain"
    identity: object = None
    """Tells it from others that look the same."""

    def __str__(self) -> str:
        return ": ".join(self.lines)


@dataclass
class Diagram:
    """Chains of boxes, with an arrow from each to the next."""

    title: str = ""
    """If set, a frame with it goes around all that's in the cluster."""
    chains: dict[tuple[Box, ...], str] = field(default_factory=dict)
    """Each with the label of its arrows."""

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
    lines = [_declare(box, ids[box]) for box in ids if box.shape == "outside"]
    inside = [_declare(box, ids[box]) for box in ids if box.shape != "outside"]
    if not diagram.arrows and len(ids) > 1:
        names = list(ids.values())
        inside += [" ~~~ ".join(names[first : first + _PER_ROW]) for first in range(0, len(names), _PER_ROW)]
    if diagram.title:
        framed = [f"  {line}" for line in ("direction LR", *inside)]
        inside = [f'subgraph cluster["{_escape(diagram.title)}"]', *framed, "end", "style cluster fill:none"]
    lines += inside
    lengths = _align_sources(diagram)
    for (start, end), label in diagram.arrows.items():
        length = lengths.get((start, end), 1)
        arrow = f"-{'.' * length}->" if start.style == "unknown" and start.shape == "outside" else f"-{'-' * length}>"
        text = f'|"{_escape(label)}"|' if label else ""
        lines.append(f"{ids[start]} {arrow}{text} {ids[end]}")
    for style, rules in _STYLES.items():
        if styled := [ids[box] for box in ids if box.style == style]:
            lines += [f"classDef {style} {rules}", f"class {','.join(styled)} {style}"]
    return "\n  ".join(["flowchart LR", *lines])


def list_lines(diagram: Diagram) -> Iterator[str]:
    """Yield what a diagram shows, for those who can't see it."""
    if diagram.title:
        yield diagram.title
    connected = {box for ends in diagram.arrows for box in ends}
    for chain, label in diagram.chains.items():
        if len(chain) > 1 or chain[0] not in connected:
            text = " → ".join(map(str, chain))
            yield f"{text} ({label})" if label else text


def _align_sources(diagram: Diagram) -> dict[tuple[Box, ...], int]:
    """Return how long the first arrow of each way in must be, so that all begin in one column."""
    ways = [chain for chain in diagram.chains if chain[0].shape == "outside"]
    longest = max(map(len, ways), default=0)
    return {chain[:2]: 1 + longest - len(chain) for chain in ways}


def _declare(box: Box, name: str) -> str:
    return name + _SHAPES[box.shape].format("<br>".join(map(_escape, box.lines)))


def _escape(text: str) -> str:
    return _SYNTAX.sub(lambda sign: f"#{ord(sign[0])};", plain(" ".join(text.split())))


def with_html_entities(text: str) -> str:
    """Return Mermaid's text with HTML's entities in place of its own, so that the gate can decode them."""
    return re.sub(r"(?<!&)#(\d+);", r"&#\1;", text)
