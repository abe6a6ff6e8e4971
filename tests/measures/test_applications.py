"""Measures of one application."""

from dataclasses import replace

import pytest

from kubefolio.claims import check_claims, parse_ledger
from kubefolio.collect.read import read_example
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import rename
from kubefolio.measures import CATALOGUE, measure_all
from kubefolio.measures.fleet import measure_fleet
from kubefolio.model.applications import applications
from kubefolio.support.errors import LedgerError
from tests.scenarios import without


@pytest.fixture(scope="module")
def measured():
    return measure_all(read_example())


def judge(measured, measure, more=""):
    ledger = parse_ledger(f"- {{id: a, says: a, measure: {measure}, expect: '>= 0'{more}}}", "claims.yml")
    return check_claims(ledger, measured)[0]


def test_the_restarts_of_an_application_are_those_of_its_pods(measured):
    application = max(applications(read_example()), key=lambda known: sum(pod.restarts for pod in known.pods))
    restarts = measured[f"pods.restarts@{application.name}"].value

    assert 0 < restarts == sum(pod.restarts for pod in application.pods) <= measured["pods.restarts"].value


def test_the_deployments_of_all_applications_are_not_more_than_the_total(measured):
    counts = [measured[f"delivery.deployments@{known.name}"].value for known in applications(read_example())]

    assert 0 < sum(count for count in counts if isinstance(count, int)) <= measured["delivery.deployments"].value


def test_an_application_without_a_probed_host_has_no_uptime(measured):
    assert isinstance(measured["probes.availability.30d@loki"].value, Missing)


def test_unread_pods_are_not_zero_restarts():
    assert isinstance(measure_all(without(read_example(), "pods"))["pods.restarts@immich"].value, Missing)


def test_a_claims_window_chooses_the_measure_of_an_application(measured):
    verdict = judge(measured, "probes.availability@forgejo", ", window: 90d")

    assert verdict.taken.measure.id == "probes.availability.90d@forgejo"


def test_with_several_clusters_the_cluster_comes_first(measured):
    fleet = measure_fleet({"home": measured, "edge": measured})

    assert fleet["home/version@immich"].value == measured["version@immich"].value
    assert "version@immich" not in fleet


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("nodes.total@immich", "'nodes.total' isn't measured for one application. Remove '@immich'"),
        ("version", "'version' needs an application, as in version@grafana"),
        ("version@immich@", "'version@immich@' ends in '@'. Write version@immich"),
        ("pod.restarts@immich", "Did you mean 'pods.restarts@immich'?"),
    ],
)
def test_a_wrong_name_says_how_to_correct_it(measured, name, message):
    with pytest.raises(LedgerError) as error:
        judge(measured, name)

    assert str(error.value).endswith(message)


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("pods.restarts@immich", "needs a cluster, as in home/pods.restarts@immich"),
        ("version@immich", "needs a cluster, as in home/version@immich"),
        ("nodes.total@immich", "Remove '@immich'"),
        ("home/pods.restarts@", "'home/pods.restarts@' needs an application, as in home/pods.restarts@grafana"),
    ],
)
def test_with_several_clusters_a_name_that_lacks_a_part_is_refused(measured, name, message):
    with pytest.raises(LedgerError, match=message):
        judge(measure_fleet({"home": measured, "edge": measured}), name)


def test_the_history_keeps_the_mentioned_measures_under_public_names():
    mentioned = ("pods.running@immich", "pods.running@loki", "pods.running@nothing", "robin@example.org")
    state = take_state(read_example(), replace(CATALOGUE, mentioned=mentioned))
    shown = rename(state, lambda name: {"immich": "photos", "loki": ""}.get(name, name))

    assert [name for name in state.measures if "@" in name] == ["pods.running@immich", "pods.running@loki"]
    assert [name for name in shown.measures if "@" in name] == ["pods.running@photos"]
