"""States."""

from __future__ import annotations

from kubefolio.measures import measure_all
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.pages.clusters.view import list_tiles
from tests.rendering.components.inert import take_apart
from tests.scenarios import scenario


def test_state_is_a_word_with_a_tone() -> None:
    parts = take_apart(MarkedState("Ready", "good").__html__())
    assert parts.text == "Ready"
    assert ("class", "kf-state kf-state--good") in parts.attributes


def test_unreported_state_is_unknown() -> None:
    assert take_apart(MarkedState("").__html__()).text == "Unknown"


def test_a_value_is_shown_with_its_total_unless_missing() -> None:
    for world, shown in (("healthy", True), ("missing", False)):
        assert any(whole for _, whole in list_tiles(measure_all(scenario(world)))) is shown
