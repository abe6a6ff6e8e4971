"""The matcher in plain Python, judged by `ahocorasick-rs`."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kubefolio.privacy.matcher import PrefixMatcher, build_matcher

PIECES = st.sampled_from([b"a", b"b", b"aaaaa", b".", b"(", b"\\", b"\n", b"\xff"])
NEEDLES = st.lists(st.lists(PIECES, min_size=1, max_size=4).map(b"".join), max_size=8)


def test_overlapping_and_repeated_needles_are_all_found():
    find = PrefixMatcher([b"node-10.lan", b"node-1", b"no", b"lan", b"no"])
    assert find(b"node-10.lan") == [(2, 0, 2), (4, 0, 2), (1, 0, 6), (0, 0, 11), (3, 8, 11)]


@settings(derandomize=True, deadline=None, database=None, max_examples=200)
@given(needles=NEEDLES, tail=st.lists(PIECES), are_few=st.booleans())
@pytest.mark.slow
def test_both_matchers_find_the_same_in_the_same_order(needles, tail, are_few):
    pytest.importorskip("ahocorasick_rs", reason="it has no wheel for this Python")
    text = b"".join(needles + tail)
    assert PrefixMatcher(needles)(text) == build_matcher(needles, are_few=are_few)(text)
