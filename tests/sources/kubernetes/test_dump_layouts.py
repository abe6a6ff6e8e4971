"""Dumps as `kubectl cluster-info dump`, support bundles and scripts write them."""

import json
import shutil
from datetime import UTC, datetime

import msgspec
import pytest
import yaml

from benchmarks.facts import read_objects
from benchmarks.world import build_pod
from kubefolio.cli.dump import examine_dump
from kubefolio.config.environment import find_source
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes import dump_limits
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.sources.gitops.conftest import write
from tests.sources.kubernetes.test_dump import SHOP, as_list, build_object

DNS = SHOP | build_object("apps/v1", "Deployment", "dns", "kube-system")
SERVICE = build_object("v1", "Service", "shop", "shop")
CUSTOM = "cluster-resources/custom-resources"


def bare(body):
    return {key: value for key, value in body.items() if key not in ("kind", "apiVersion")}


def typed(api_version, kind, *items):
    return {"kind": f"{kind}List", "apiVersion": api_version, "items": list(map(bare, items)) or None}


def named(*names):
    return [{"metadata": {"name": name}} for name in names]


def save(folder, files):
    return write(folder, {name: body if isinstance(body, str) else json.dumps(body) for name, body in files.items()})


def read(path, warn=pytest.fail):
    return FactSet(**kubernetes.read(KubernetesSettings(dump=str(path)), datetime.now(UTC), lambda _: None, warn))


BUNDLE = {
    "version.yaml": "apiVersion: troubleshoot.sh/v1beta2\nkind: SupportBundle",
    "host-collectors/time.json": "{not JSON",
    "cluster-info/cluster_version.json": {"info": {"gitVersion": "v1.34.1"}},
    "cluster-resources/namespaces.json": typed("v1", "Namespace", *named("shop", "kube-system")),
    "cluster-resources/nodes-errors.json": ["nodes is forbidden"],
    "cluster-resources/deployments/shop.json": typed("apps/v1", "Deployment", SHOP),
    "cluster-resources/deployments/kube-system.json": [bare(DNS)],
    "cluster-resources/ingress/shop.json": typed("networking.k8s.io/v1", "Ingress"),
    "cluster-resources/ingress/kube-system.json": [],
    "cluster-resources/services/shop.json": typed("v1", "Service", SERVICE),
    "cluster-resources/services-errors.json": {"kube-system": "forbidden"},
    "cluster-resources/custom-resource-definitions.json": named(
        "certificates.cert-manager.io", "ingressroutes.traefik.io", "middlewares.traefik.io"
    ),
    f"{CUSTOM}/certificates.cert-manager.io/shop.json": [
        build_object("cert-manager.io/v1", "Certificate", "a", "shop")
    ],
    f"{CUSTOM}/custom-resources-errors.json": {"middlewares.traefik.io": "forbidden"},
}


@pytest.mark.parametrize("is_packed", [False, True])
def test_a_support_bundle_says_what_it_has_and_what_it_lacks(tmp_path, is_packed):
    path = save(tmp_path / "bundle", BUNDLE)
    if is_packed:
        path = shutil.make_archive(str(path), "gztar", tmp_path, "bundle")
    assert find_source(str(path), {})[0] == "dump"
    facts = read(path)
    assert facts.version.known[0].git_version == "v1.34.1"
    whole = (facts.deployments, facts.certificates, facts.ingresses, facts.ingress_routes)
    assert [(len(reading.known), reading.gap()) for reading in whole] == [(2, None), (1, None), (0, None), (0, None)]
    assert facts.services.origin.partial.namespaces == ("shop",)
    assert facts.nodes.value.cause == facts.middlewares.value.cause == "not-dumped"
    assert facts.http_routes.value.cause == "absent"


def test_a_bundle_of_chosen_namespaces_is_a_part_of_the_cluster(tmp_path):
    facts = read(save(tmp_path, BUNDLE | {"cluster-resources/namespaces.json": named("shop", "kube-system")}))
    assert facts.deployments.origin.partial.namespaces == ("kube-system", "shop")


def test_a_damaged_file_of_a_bundle_costs_one_namespace_of_one_kind(tmp_path):
    warnings = []
    facts = read(save(tmp_path, BUNDLE | {"cluster-resources/ingress/shop.json": '{"it'}), warnings.append)
    assert facts.ingresses.origin.partial.namespaces == ("kube-system",)
    assert facts.deployments.gap() is None
    assert ["ingress/shop.json: it isn't valid JSON" in warning for warning in warnings] == [True]


@pytest.mark.parametrize(("name", "text"), [("svc.json", "{"), ("more.yaml", yaml.safe_dump(as_list(SERVICE))[:-11])])
def test_a_damaged_file_costs_only_its_own_kind(tmp_path, name, text):
    warnings = []
    facts = read(save(tmp_path, {"all.json": as_list(SHOP, DNS, SERVICE), name: text}), warnings.append)
    assert facts.services.value.missing == "a file of the dump with services is damaged"
    assert "shop" in [application.name for application in applications(facts)]
    assert f"but no Secrets\n{name}: " in examine_dump(facts, "dump", warnings).text


def test_an_empty_list_means_none_if_its_kind_is_clear(tmp_path):
    empty = {"pvc.json": as_list(), "x.json": typed("batch/v1", "Job"), "gateways.json": as_list(), "pods.json": ""}
    facts = read(save(tmp_path, {"all.json": as_list(SHOP, DNS), **empty}))
    assert [(reading.value, reading.gap()) for reading in (facts.volume_claims, facts.jobs)] == [((), None)] * 2
    assert facts.gateways.value.cause == facts.pods.value.cause == "not-dumped"


def test_an_empty_list_of_one_namespace_says_nothing_about_others(tmp_path):
    facts = read(save(tmp_path, {"all.json": as_list(SHOP, DNS), "shop/ingresses.json": as_list()}))
    assert facts.ingresses.origin.partial.namespaces == ("shop",)


@pytest.mark.parametrize("encode", [json.dumps, yaml.safe_dump])
def test_nothing_in_a_pods_log_becomes_an_object(tmp_path, encode):
    title = "logs for container shop of pod shop/shop-1 ====\n"
    log = f"==== END {title}{encode(build_object('v1', 'Node', 'canary'))}\nno newline"
    text = f"{encode(as_list(SHOP))}\n==== START {title}{log}==== END {title}{encode(as_list(DNS))}"
    facts = read(save(tmp_path, {"dump.json": text}))
    assert len(facts.deployments.known) == 2
    assert b"canary" not in msgspec.json.encode(facts)


def test_without_nodes_the_date_is_the_last_that_an_object_saw(tmp_path):
    changed = SHOP | {"status": {"conditions": [{"type": "Available", "lastUpdateTime": "2025-06-03T10:00:00Z"}]}}
    certificate = build_object("cert-manager.io/v1", "Certificate", "a", status={"notAfter": "2025-09-01T00:00:00Z"})
    wrong_clock = build_object("v1", "Event", "a", lastTimestamp="2999-01-01T00:00:00Z")
    facts = read(save(tmp_path, {"all.json": as_list(changed, certificate, wrong_clock)}))
    assert facts.observed_at == datetime(2025, 6, 3, 10, tzinfo=UTC)


def test_limits_hold_for_all_files_together(tmp_path):
    warnings = []
    facts = read(
        save(tmp_path, {"a.json": [SHOP] * 10, "b.json": [{}] * (dump_limits.MAX_OBJECTS - 9)}), warnings.append
    )
    assert facts.deployments.value.cause == "failed"
    assert ["more than 200,000 objects" in warning for warning in warnings] == [True]


def test_a_cut_off_archive_fails_with_one_line(tmp_path):
    shutil.make_archive(str(tmp_path / "bundle"), "gztar", save(tmp_path / "bundle", BUNDLE))
    archive = tmp_path / "bundle.tar.gz"
    archive.write_bytes(archive.read_bytes()[:-200])
    warnings = []
    assert read(archive, warnings.append).deployments.value.cause == "failed"
    assert warnings == ["kubernetes: bundle.tar.gz: the archive is damaged. Copy it again"]


def with_containers(name, *containers):
    return build_object("apps/v1", "Deployment", name, "shop") | {
        "spec": {"template": {"spec": {"containers": containers}}}
    }


def labelled(labels):
    return SHOP | {"spec": {"template": {"metadata": {"labels": labels}}}}


def many(api_version, kind, count):
    return [build_object(api_version, kind, f"n{number}", "shop") for number in range(count)]


COSTLY = {
    "25,000 different images, hosts and URLs": lambda: [
        build_object("gateway.networking.k8s.io/v1", "HTTPRoute", "shop", "shop")
        | {"spec": {"hostnames": [f"h{number}" for number in range(25_001)]}}
    ],
    "250,000 different texts": lambda: [labelled({f"k{number}": f"v{number}" for number in range(125_001)})],
    "1,000,000 words in different texts": lambda: [labelled({"app": "a-" * 1_000_001})],
    "3,000,000 values and lines in workloads": lambda: [with_containers("shop", {"args": ["\n" * 1_600_000]})] * 2,
    "2,000,000 pairs of a workload and a network policy of its namespace": lambda: [
        *many("apps/v1", "Deployment", 1000),
        *many("networking.k8s.io/v1", "NetworkPolicy", 2001),
    ],
}


@pytest.mark.parametrize("limit", COSTLY)
def test_a_small_dump_that_would_take_minutes_is_refused_in_one_line(tmp_path, limit):
    warnings = []
    facts = read(save(tmp_path, {"all.json": COSTLY[limit]()}), warnings.append)
    assert facts.deployments.value.cause == "failed"
    assert [f"more than {limit}. Save fewer namespaces, or read" in warning for warning in warnings] == [True]


def test_pods_in_any_order_and_beside_a_broken_one_keep_their_own_facts(tmp_path):
    pods = [build_pod(number % 3, number, 0) for number in range(9)]
    pods[4]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "2"
    broken = build_pod(0, 9, 0) | {"status": {"conditions": "none"}}
    alone = {pod for body in pods for pod in read_objects([body]).pods.value}
    assert set(read(save(tmp_path, {"a.json": pods})).pods.value) == alone
    beside = read(save(tmp_path, {"b.json": [broken]})).pods
    assert set(beside.value) == alone
    assert [skipped.name for skipped in beside.origin.partial.skipped] == [broken["metadata"]["name"]]


def test_escapes_in_json_hide_no_argument(tmp_path):
    agent = with_containers("agent", {"args": ["--enable-network-policy=true"]})
    facts = read(save(tmp_path, {"a.json": json.dumps(agent).replace("=", r"\u003d")}))
    assert [workload.enforces_policies for workload in facts.deployments.value] == [True]
