"""A summary doesn't contradict the details on another page, and advice can be followed."""

import html

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Reading
from kubefolio.rendering.components.notice import PageOptions
from tests.model import reach
from tests.model.failure.test_storage_and_operators import LONGHORN, NODES, app, operated, owned_by, stored_app
from tests.model.manifests import thing
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_lists import read_rows
from tests.rendering.pages.test_troubles import SHOP, ago, record_of, show
from tests.scenarios import without


def read_page(objects, address):
    return html.unescape(show(read_objects(objects))[address])


def degraded_shop():
    status = {"state": "attached", "robustness": "degraded"}
    volume = thing("longhorn.io/v1beta2", "Volume", "longhorn-system/shop", {"numberOfReplicas": 3}, status=status)
    return [*NODES, *stored_app("shop", "attic", LONGHORN, replicas=["attic"]), volume]


@pytest.mark.parametrize(("hours_ago", "remarks"), [(5, ("A certificate has expired",)), (-5, ())])
def test_an_application_with_an_expired_certificate_is_not_all_good(hours_ago, remarks):
    shop = app("shop", "attic", volumes=[{"name": "tls", "secret": {"secretName": "tls"}}])
    status = {"notAfter": ago(hours_ago)}
    certificate = thing("cert-manager.io/v1", "Certificate", "shop/web", {"secretName": "tls"}, status=status)
    assert record_of([*NODES, *shop, certificate]).remarks == remarks


def test_a_degraded_volume_shows_in_the_private_list_and_fails_its_check():
    assert record_of(degraded_shop()).remarks == ("A volume lacks replicas", "No off-cluster backup")
    checks = read_page(degraded_shop(), "checks")
    assert "Fails for 1" in checks
    assert "1 fails" in checks
    published = show(public(read_objects(degraded_shop())), PageOptions())
    assert not any("lacks replicas" in page for page in published.values())


def test_a_successful_schedule_says_that_it_left_a_volume_out():
    status = {"phase": "Completed", "completionTimestamp": ago(3)}
    labels = {"velero.io/schedule-name": "nightly"}
    objects = [
        thing("v1", "PersistentVolumeClaim", "shop/data", {"volumeName": "data"}, status={"phase": "Bound"}),
        thing("velero.io/v1", "Schedule", "velero/nightly", {"schedule": "@daily"}),
        thing("velero.io/v1", "Backup", "velero/nightly-1", {"snapshotVolumes": False}, labels=labels, status=status),
    ]
    facts = read_objects(objects)
    assert "No backup" in read_rows(facts, "volumes")[0]
    assert "not all volumes have a backup" in read_rows(facts, "schedules")[0]
    assert "not all" not in read_rows(read_objects(objects[1:]), "schedules")[0]


def test_the_map_and_the_page_both_count_the_pods_of_an_operator():
    workload, own, operators = app("shop", "attic", "cellar")
    workload["spec"]["replicas"] = 1
    workload["status"] = {"replicas": 1, "readyReplicas": 1, "availableReplicas": 1, "updatedReplicas": 1}
    operators["metadata"]["ownerReferences"] = owned_by("Worker/shop")
    pages = show(read_objects([*NODES, workload, own, operators]))
    assert "2 pods" in read_texts(pages["architecture"], ".path dd")
    assert "1 workload" not in pages["architecture"]
    assert "2 of 2 pods ready" in pages["applications/shop"]


def test_a_database_only_moves_with_its_primary():
    objects = [*NODES, *app("cloudnative-pg", "shed"), *operated(app("web", "attic", "cellar"), "Cluster")]
    assert read_page(objects, "dependencies").count("only fails over if its primary is here") == 2


def test_advice_on_exposure_names_the_zones():
    page = read_page([*SHOP, reach.TUNNEL, reach.gateway(address=reach.HOME), reach.route()], "applications/shop")
    assert "with the line that this command prints" in page


def test_an_empty_reliability_page_tells_the_owner_what_to_do():
    queries = read_example().queries
    empty = tuple(msgspec.structs.replace(result, series=(), uptime=None) for result in queries.known)
    facts = msgspec.structs.replace(read_objects(SHOP), queries=Reading(empty, queries.origin))
    assert "run kubefolio doctor" in show(facts)["reliability"]


def test_without_the_api_servers_version_both_pages_give_that_of_the_nodes():
    facts = without(read_example(), "version", cause="not-dumped")
    (version,) = {node.kubelet_version for node in facts.nodes.known}
    pages = show(facts)
    for address in ("architecture", "delivery"):
        assert f"Kubernetes {version}" in " ".join(read_texts(pages[address], "section"))


def test_without_prometheus_no_link_promises_traffic():
    facts = without(read_objects(NODES), "queries", cause="not-configured")
    assert read_texts(show(facts)["reliability"], ".kf-sum a") == ["See also the Metrics page"]
