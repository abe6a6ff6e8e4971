"""Objects in a list share the work for equal fields, and still give the facts that each gives alone."""

from __future__ import annotations

from copy import deepcopy

import msgspec
import pytest

from benchmarks.world import build_world
from kubefolio.integrations import KINDS

PODS = next(kind for kind in KINDS if kind.field == "pods").shape


def decode(pods):
    return msgspec.json.decode(msgspec.json.encode(pods), type=list[PODS.wire])


@pytest.mark.parametrize(
    ("part", "change"),
    [
        ("spec", {"containers": [{"name": "main", "image": "other", "resources": {"requests": {"cpu": 2}}}]}),
        ("spec", {"containers": [{"name": "main", "image": "other", "resources": None}]}),
        ("spec", {"tolerations": [{"operator": "Exists"}], "affinity": None}),
        ("spec", {"volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]}),
        ("status", {"conditions": [{"type": "Ready", "status": "False"}]}),
        ("metadata", {"ownerReferences": None}),
    ],
)
def test_a_replica_that_differs_keeps_its_own_facts(part, change):
    *_, pod = (item for item in build_world(2) if item["kind"] == "Pod")
    pods = [deepcopy(pod) for _ in range(3)]
    pods[1][part] |= change
    before, changed, after = PODS.parse_all(decode(pods))
    assert [before, changed, after] == list(map(PODS.parse, decode(pods)))
    assert before == after != changed
