"""A statement about everything only fills gaps."""

import pytest

from kubefolio.facts.exposure import Way
from kubefolio.model.reach.statements import EVERYTHING, Statement


@pytest.mark.parametrize(("shown", "stated"), [("unknown", "network"), ("internet", "internet"), ("inside", "inside")])
def test_stating_that_everything_is_private_changes_no_known_zone(shown, stated):
    assert Statement(EVERYTHING, "network").apply(Way(shown, "service")).zone == stated
