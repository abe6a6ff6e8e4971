"""States as words with a tone (colour). The word is always shown, never the colour alone."""

from __future__ import annotations

from typing import Literal

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr_state

Tone = Literal["good", "warn", "bad", "quiet"]


@frozen
class MarkedState:
    """A state, shown as a word with a coloured mark."""

    text: str
    tone: Tone = "quiet"

    @property
    def words(self) -> str:
        """Return the word in the current language; API states without a translation stay as they are."""
        return tr_state(self.text or "Unknown")

    @property
    def is_trouble(self) -> bool:
        """Return whether the state is shown even where good ones are left out."""
        return self.tone in ("bad", "warn")

    def __html__(self) -> str:
        return str(fill('<span class="kf-state kf-state--{}">{}</span>', self.tone, encode(self.words)))


CORDONED = MarkedState("Cordoned", "warn")
NOT_READY = MarkedState("Not ready", "bad")


def node_state(node: Node) -> MarkedState:
    """Return the state of a node like kubectl: it isn't ready if its kubelet stopped reporting."""
    if node.is_down:
        return NOT_READY
    if isinstance(node.ready, Missing):
        return MarkedState("Unknown")
    for condition in node.conditions:
        if condition.type.endswith("Pressure") and condition.status == "True":  # the kubelet evicts pods
            return MarkedState(condition.type, "warn")
    return MarkedState("Ready", "good") if node.schedulable else CORDONED
