"""Dumps as `kubectl cluster-info dump`, support bundles and scripts write them."""

import json
import shutil
import tarfile
from copy import deepcopy
from datetime import UTC, datetime

import msgspec
import pytest
import yaml

from benchmarks.facts import read_objects
from benchmarks.world import build_world
from kubefolio.cli.advice.dump import examine_dump
from kubefolio.config.environment import find_source
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes import dump_limits
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.reports import add_texts, fail_at_problem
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


def read(path, report=fail_at_problem, **options):
    settings = KubernetesSettings(dump=str(path), **options)
    return FactSet(**kubernetes.read(settings, datetime.now(UTC), lambda _: None, report))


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
    facts = read(save(tmp_path, BUNDLE | {"cluster-resources/ingress/shop.json": '{"it'}), add_texts(warnings))
    assert facts.ingresses.origin.partial.namespaces == ("kube-system",)
    assert facts.deployments.gap() is None
    assert ["ingress/shop.json: it isn't valid JSON" in warning for warning in warnings] == [True]


@pytest.mark.parametrize(("name", "text"), [("svc.json", "{"), ("more.yaml", yaml.safe_dump(as_list(SERVICE))[:-11])])
def test_a_damaged_file_costs_only_its_own_kind(tmp_path, name, text):
    warnings = []
    facts = read(save(tmp_path, {"all.json": as_list(SHOP, DNS, SERVICE), name: text}), warnings.extend)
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
        save(tmp_path, {"a.json": [SHOP] * 10, "b.json": [{}] * (dump_limits.MAX_OBJECTS - 9)}), add_texts(warnings)
    )
    assert facts.deployments.value.cause == "failed"
    assert ["more than 200,000 objects" in warning for warning in warnings] == [True]


def test_a_cut_off_archive_fails_with_one_line(tmp_path):
    shutil.make_archive(str(tmp_path / "bundle"), "gztar", save(tmp_path / "bundle", BUNDLE))
    archive = tmp_path / "bundle.tar.gz"
    archive.write_bytes(archive.read_bytes()[:-200])
    warnings = []
    assert read(archive, add_texts(warnings)).deployments.value.cause == "failed"
    assert warnings == ["kubernetes: bundle.tar.gz: the archive is damaged. Copy it again"]


def with_containers(name, *containers):
    return build_object("apps/v1", "Deployment", name, "shop") | {
        "spec": {"template": {"spec": {"containers": containers}}}
    }


def labelled(labels):
    return SHOP | {"spec": {"template": {"metadata": {"labels": labels}}}}


def many(api_version, kind, count):
    return [build_object(api_version, kind, f"n{number}", "shop") for number in range(count)]


ROUTE = build_object("gateway.networking.k8s.io/v1", "HTTPRoute", "shop", "shop")
WEB = {"labels": {"app": "web"}}
COSTLY = [
    ("objects", [{}] * 5000),
    ("workloads and applications", many("apps/v1", "Deployment", 600)),
    ("different images, hosts and URLs", [ROUTE | {"spec": {"hostnames": [f"h{number}" for number in range(1500)]}}]),
    ("different texts", [labelled({f"k{number}": f"v{number}" for number in range(5000)})]),
    ("words in names", [labelled({"app": "a-" * 11_000})]),
    ("values and lines in workloads", [with_containers("shop", {"args": ["\n" * 20_000]})]),
    (
        "selectors and what they may select",
        [*many("apps/v1", "Deployment", 200), *many("networking.k8s.io/v1", "NetworkPolicy", 600)],
    ),
    (
        "selectors and what they may select",
        [*many("v1", "Service", 400), *(pod | {"metadata": pod["metadata"] | WEB} for pod in many("v1", "Pod", 400))],
    ),
]


@pytest.mark.parametrize(("cause", "objects"), COSTLY, ids=[cause for cause, _ in COSTLY])
def test_a_dump_that_takes_too_much_work_is_refused_until_the_owner_allows_it(tmp_path, cause, objects):
    warnings = []
    dump = save(tmp_path, {"all.json": [SHOP, *objects]})
    assert read(dump, add_texts(warnings), max_work=1_000_000).deployments.value.cause == "failed"
    line = f"more than 1,000,000 units of work, mostly for its {cause}. Raise sources.kubernetes.max_work"
    assert [line in warning for warning in warnings] == [True]
    assert read(dump, max_work=2_000_000).deployments.known


def test_pods_in_any_order_and_beside_a_broken_one_keep_their_own_facts(tmp_path):
    broken, *pods = (deepcopy(item) for item in build_world(2) if item["kind"] == "Pod")
    pods[-1]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "2"
    pods.sort(key=lambda pod: pod["metadata"]["uid"])
    broken["status"] = {"conditions": "none"}
    alone = {pod for body in pods for pod in read_objects([body]).pods.value}
    assert set(read(save(tmp_path, {"a.json": pods})).pods.value) == alone
    beside = read(save(tmp_path, {"b.json": [broken]})).pods
    assert set(beside.value) == alone
    assert [skipped.name for skipped in beside.origin.partial.skipped] == [broken["metadata"]["name"]]


def test_escapes_in_json_hide_no_argument(tmp_path):
    agent = with_containers("agent", {"args": ["--enable-network-policy=true"]})
    facts = read(save(tmp_path, {"a.json": json.dumps(agent).replace("=", r"\u003d")}))
    assert [workload.enforces_policies for workload in facts.deployments.value] == [True]


def test_long_names_in_an_archive_count_as_work(tmp_path):
    with tarfile.open(tmp_path / "bundle.tar.gz", "w:gz") as archive:
        for number in range(200):
            archive.addfile(tarfile.TarInfo(f"{'a' * 3900}{number}"))
    warnings = []
    read(tmp_path / "bundle.tar.gz", add_texts(warnings), max_work=100_000)
    assert ["mostly for its files" in warning for warning in warnings] == [True]


def test_an_archive_with_many_global_attributes_is_refused(tmp_path):
    attributes = {f"key{number}": "" for number in range(33)}
    with tarfile.open(tmp_path / "bundle.tar.gz", "w:gz", pax_headers=attributes) as archive:
        archive.addfile(tarfile.TarInfo("a.json"))
    warnings = []
    read(tmp_path / "bundle.tar.gz", add_texts(warnings))
    assert warnings == ["kubernetes: bundle.tar.gz: the archive is damaged. Copy it again"]


@pytest.mark.parametrize(
    ("encoding", "problem"), [("utf-8", ""), ("utf-8-sig", ""), ("utf-16", ""), ("cp1252", "it isn't UTF-8 text")]
)
def test_a_name_with_an_accent_is_read_whole_or_the_file_is_refused(tmp_path, encoding, problem):
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}, "status": {"nodeInfo": {"osImage": "José"}}}
    (tmp_path / "dump.json").write_text(json.dumps(node, ensure_ascii=False), encoding)
    warnings = []
    facts = read(tmp_path / "dump.json", add_texts(warnings))
    if problem:
        assert problem in str(warnings[0])
    else:
        assert "José" in str(facts.nodes.value)


def test_a_pods_log_may_have_any_bytes(tmp_path):
    log = (
        b"\n==== START logs for container a of pod b/c ====\n\xe9\xff\n==== END logs for container a of pod b/c ====\n"
    )
    (tmp_path / "dump.txt").write_bytes(json.dumps(SHOP).encode() + log)
    assert len(read(tmp_path / "dump.txt").deployments.value) == 1
