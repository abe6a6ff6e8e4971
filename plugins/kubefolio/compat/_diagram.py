"""The released text that stood in for a diagram without JavaScript. Diagrams are HTML now."""

from collections.abc import Iterator

from kubefolio.rendering.diagram.text import Diagram


def list_lines(diagram: Diagram) -> Iterator[str]:
    """Yield what a diagram shows, as plain text."""
    if diagram.title:
        yield diagram.title
    connected = {box for ends in diagram.arrows for box in ends}
    for chain, label in diagram.chains.items():
        if len(chain) > 1 or chain[0] not in connected:
            text = " → ".join(map(str, chain))
            yield f"{text} ({label})" if label else text
