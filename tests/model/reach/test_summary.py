"""The line on exposure that `kubefolio try` prints."""

from kubefolio.cli.try_ import show_exposure
from kubefolio.model.applications import applications
from tests.model.reach import TRAEFIK, cluster
from tests.scenarios import without


def test_unread_routes_are_not_reported_as_no_address(capsys):
    show_exposure(applications(without(cluster(TRAEFIK), "ingresses")))
    assert "Exposure is not known." in capsys.readouterr().out
