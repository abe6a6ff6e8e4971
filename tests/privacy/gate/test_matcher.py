"""The matcher finds every occurrence, in the order that the scan relies on."""

import pytest

from kubefolio.privacy.matcher import build_matcher


@pytest.mark.parametrize("are_few", [False, True])
def test_overlapping_and_repeated_needles_are_all_found(are_few):
    find = build_matcher([b"node-10.lan", b"node-1", b"no", b"lan", b"no"], are_few=are_few)
    assert find(b"node-10.lan") == [(2, 0, 2), (4, 0, 2), (1, 0, 6), (0, 0, 11), (3, 8, 11)]
