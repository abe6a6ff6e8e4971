"""The parts of a measure's name."""

import pytest

from kubefolio.facts.measure_name import parse_measure_name


@pytest.mark.parametrize(
    ("name", "parts"),
    [
        ("nodes.total", ("", "nodes.total", "")),
        ("home/nodes.total", ("home", "nodes.total", "")),
        ("version@immich", ("", "version", "immich")),
        ("home/pods.restarts@immich", ("home", "pods.restarts", "immich")),
        ("scorecard.share@shop/pods.web", ("", "scorecard.share", "shop/pods.web")),
        ("home/pods.restarts@", ("", "home/pods.restarts@", "")),
        ("/version@immich", ("", "/version@immich", "")),
    ],
)
def test_a_name_has_a_cluster_an_id_and_an_application(name, parts):
    assert parse_measure_name(name) == parts
    assert str(parse_measure_name(name)) == name
