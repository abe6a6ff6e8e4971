"""A Longhorn volume without a usable replica is a failure."""

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.applications import applications
from tests.model.backup_lives import Life
from tests.privacy import public
from tests.rendering.pages.test_restoring import read_text, render_pages


@pytest.mark.parametrize(("robustness", "has_failed"), [("faulted", True), ("degraded", False), ("unknown", False)])
def test_a_faulted_volume_fails_its_application_even_while_the_pod_is_ready(robustness, has_failed):
    objects = Life("Longhorn", ["good"]).list_objects()
    next(each for each in objects if each["kind"] == "Volume")["status"]["robustness"] = robustness
    facts = read_objects(objects)
    for edition in (facts, public(facts)):
        assert [each.health for each in applications(edition)] == ["Degraded" if has_failed else "Healthy"]
    pages = render_pages(facts)
    assert ("orders-1 is lost, or has no usable replica" in read_text(pages["applications/shop"])) == has_failed
    assert ("shop/orders-1 Lost, or no usable replica" in read_text(pages["architecture"])) == has_failed
    assert ("A volume lacks replicas" in read_text(pages["applications/shop"])) == (robustness == "degraded")


def test_a_faulted_volume_in_an_older_snapshot_fails_its_application():
    document = msgspec.json.decode(encode_snapshot(read_objects(Life("Longhorn", ["good"]).list_objects())))
    (volume,) = document["longhorn_volumes"]["value"]
    del volume["is_faulted"]
    volume["robustness"] = "faulted"
    facts = decode_snapshot(msgspec.json.encode(document | {"schema": 11}))
    for edition in (facts, public(facts)):
        assert [each.health for each in applications(edition)] == ["Degraded"]
