"""The kinds that the owner names, from a dump, from Git and from saved facts."""

import json
import tarfile
from datetime import UTC, datetime

import pytest
import yaml

from kubefolio.collect.reading.completion import complete_from
from kubefolio.collect.reading.fallback import fall_back
from kubefolio.collect.reading.live import read_sources
from kubefolio.collect.reading.named_kinds import select_named
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.named_kinds import Counts
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot, write_snapshot
from kubefolio.measures import CATALOGUE
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.conversion import convert
from kubefolio.support.problems import ignore
from kubefolio.support.text import TextError
from tests.editions import read_site
from tests.reports import add_texts
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, kustomization, of_chart

GROUP = "queues.alder.example"
TOPICS = f"topics.{GROUP}"
NOW = datetime(2027, 1, 4, tzinfo=UTC)


def build_object(api_version, kind, name, namespace="", **fields):
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def custom(name, namespace="", kind="Topic", **fields):
    return build_object(f"{GROUP}/v1", kind, name, namespace, spec={"note": "quince"}, **fields)


def define(plural, kind, scope="Namespaced"):
    spec = {"group": GROUP, "names": {"kind": kind, "plural": plural}, "scope": scope}
    return build_object("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.{GROUP}", spec=spec)


def as_list(*items, **fields):
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items} | fields)


def deploy(name, namespace=""):
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": name, "image": f"acme/{name}:1"}]}}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": pod}
    return build_object("apps/v1", "Deployment", name, namespace, spec=spec)


CLUSTER = as_list(deploy("dns", "kube-system"), deploy("shop", "shop"))
UNREADY = custom("orders", "shop", status={"conditions": [{"type": "Ready", "status": "False", "reason": "NoBroker"}]})
BOTH = (UNREADY, custom("audit", "shop", status="Running"))
BUNDLE = "bundle/cluster-resources"


def read(sources, *kinds):
    told = []
    return read_sources(sources, CATALOGUE, NOW, ignore, add_texts(told), kinds=kinds), told


def read_dump(folder, files, *kinds):
    write(folder, {"all.json": CLUSTER} | files)
    return read(SourcesSettings(KubernetesSettings(dump=str(folder))), *kinds)


def read_git(folder, files, *kinds):
    texts = {name: text if isinstance(text, str) else yaml.safe_dump_all(text) for name, text in files.items()}
    return read(SourcesSettings(gitops=GitopsSettings(url=str(write(folder / "infra", texts)))), *kinds)


def list_names(kind):
    return [f"{row.namespace}/{row.name}" for row in kind.rows]


@pytest.mark.parametrize(
    "entry",
    [
        "secrets",
        "Secret",
        "cm",
        "v1/secrets",
        "secrets.v1",
        "deployments.apps",
        "apps/v1",
        "pods.metrics.k8s.io",
        "roles.rbac.authorization.k8s.io",
        "ingresses.v1.networking.k8s.io",
        "*.example.org",
        "../secrets",
    ],
)
def test_only_custom_resources_can_be_named(entry):
    with pytest.raises(TextError, match="kinds: "):
        convert({"clusters": {"home": {"kinds": [entry]}}}, Settings)


def test_a_cluster_has_the_sites_kinds_or_its_own():
    own = ["verticalpodautoscalers.autoscaling.k8s.io", "keycloaks.v1.edp.epam.com"]
    settings = convert({"kinds": [TOPICS], "clusters": {"a": {}, "b": {"kinds": []}, "c": {"kinds": own}}}, Settings)
    assert [list(settings.of_cluster(name).kinds) for name in "abc"] == [[TOPICS], [], own]


@pytest.mark.parametrize(
    "files",
    [
        {"more.json": as_list(*BOTH), "again.json": as_list(UNREADY)},
        {"more.yaml": yaml.safe_dump_all(BOTH)},
        {"raw.json": as_list(*({**each, "kind": None} for each in BOTH), apiVersion=f"{GROUP}/v1", kind="TopicList")},
        {f"{BUNDLE}/custom-resources/{TOPICS}/shop.json": json.dumps(BOTH)},
    ],
    ids=["overlapping files", "documents", "the server's list", "a support bundle"],
)
def test_a_dump_gives_rows_and_counts(tmp_path, files):
    facts, told = read_dump(tmp_path / "dump", files, TOPICS)
    (topics,) = facts.named_kinds
    assert not told
    assert [(row.name, row.ready, row.reason) for row in topics.rows] == [
        ("audit", "", ""),
        ("orders", "False", "NoBroker"),
    ]
    assert topics.counts.known == (Counts(2, with_condition=1),)
    assert b"quince" not in encode_snapshot(facts)
    assert decode_snapshot(encode_snapshot(facts)).named_kinds == facts.named_kinds
    with tarfile.open(tmp_path / "dump.tgz", "w:gz") as archive:
        archive.add(tmp_path / "dump", "dump")
    packed, _ = read(SourcesSettings(KubernetesSettings(dump=str(tmp_path / "dump.tgz"))), TOPICS)
    assert packed.named_kinds[0].rows == topics.rows


def test_naming_a_kind_changes_no_other_fact_of_a_dump(tmp_path):
    files = {"more.json": as_list(*BOTH, custom("far", "elsewhere"))}
    named, _ = read_dump(tmp_path, files, TOPICS)
    assert encode_snapshot(select_named(named, (), ignore)) == encode_snapshot(read_dump(tmp_path, files)[0])


@pytest.mark.parametrize(
    ("files", "entry", "line"),
    [
        ({}, TOPICS, f"kubectl get crds,{TOPICS} -A -o json"),
        ({"crds.json": as_list(define("topics", "Topic"))}, TOPICS, "the dump has no topics"),
        ({"crds.json": as_list(define("brokers", "Broker"))}, TOPICS, "does not serve topics"),
        ({"topics.json": as_list()}, "topics.other.example", "the dump has no topics"),
        ({"a.json": as_list(*BOTH)}, f"topic.{GROUP}", f"Did you mean {TOPICS}?"),
        ({"a.json": as_list(*BOTH)}, "topics.other.example", f"Did you mean {TOPICS}?"),
        ({"a.json": as_list(*BOTH), "topics.json": as_list(*BOTH)[:-9]}, TOPICS, "is damaged"),
    ],
)
def test_a_kind_that_a_dump_lacks_gets_one_line_and_is_never_0(tmp_path, files, entry, line):
    facts, told = read_dump(tmp_path, files, entry)
    (own,) = [text for text in told if text.startswith("kinds: ")]
    assert line in own
    assert isinstance(facts.named_kinds[0].counts.value, Missing)


def test_an_empty_list_in_a_file_of_its_name_is_0(tmp_path):
    facts, _ = read_dump(tmp_path, {f"{TOPICS}.json": as_list()}, TOPICS)
    assert facts.named_kinds[0].counts.known == (Counts(0),)


def test_a_dump_of_one_namespace_gives_a_partial_count(tmp_path):
    facts, _ = read_dump(tmp_path, {"all.json": as_list(deploy("shop", "shop"), *BOTH)}, TOPICS)
    assert facts.named_kinds[0].counts.origin.partial.namespaces == ("shop",)


def test_a_crd_tells_the_kind_of_an_irregular_plural(tmp_path):
    objects = [custom("jerry", kind="Mouse"), define("mice", "Mouse", "Cluster")]
    dumped, _ = read_dump(tmp_path / "dump", {"a.json": as_list(*objects)}, f"mice.{GROUP}")
    files = {"shop.yaml": application("shop", in_folder("shop")), "shop/all.yaml": [deploy("shop"), *objects]}
    in_git, _ = read_git(tmp_path, files, f"mice.{GROUP}")
    for (mice,) in (dumped.named_kinds, in_git.named_kinds):
        assert (mice.kind, mice.is_namespaced, list_names(mice)) == ("Mouse", False, ["/jerry"])


WRITTEN = [deploy("shop", "web"), custom("orders", "web")]
OVERLAY = "namespace: web\nnamePrefix: eu-\nresources: [all.yaml]\n"
CHART = {"shop/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n"}
TEMPLATE = yaml.safe_dump_all(WRITTEN).replace("orders", "{{ .Release.Name }}-orders")
BY_ARGO = {"root.yaml": application("shop", in_folder("shop"))}


@pytest.mark.parametrize(
    ("files", "name"),
    [
        ({"shop/all.yaml": WRITTEN}, "orders"),
        (BY_ARGO | {"shop/all.yaml": WRITTEN, "old/topic.yaml": [custom("undeployed", "web")]}, "orders"),
        (BY_ARGO | {"shop/all.yaml": WRITTEN, "shop/kustomization.yaml": OVERLAY}, "eu-orders"),
        (BY_ARGO | CHART | {"shop/templates/all.yaml": TEMPLATE}, "shop-orders"),
        ({"root.yaml": kustomization("apps", "./apps"), "apps/a.yaml": [*WRITTEN, deploy("wiki", "wiki")]}, "orders"),
    ],
    ids=["by hand", "Argo CD", "Kustomize", "a chart", "Flux"],
)
def test_git_gives_the_rows_of_what_it_deploys(tmp_path, files, name):
    facts, told = read_git(tmp_path, files, TOPICS)
    (topics,) = facts.named_kinds
    assert not told
    assert list_names(topics) == [f"web/{name}"]
    assert topics.counts.known == (Counts(1),)
    assert not topics.counts.gap()
    assert encode_snapshot(select_named(facts, (), ignore)) == encode_snapshot(read_git(tmp_path, files)[0])


def test_a_folder_of_nothing_but_a_named_kind_counts_if_git_is_applied_by_hand(tmp_path):
    files = {"shop/all.yaml": WRITTEN, "queues/all.yaml": [custom("audit")], "queues/kustomization.yaml": OVERLAY}
    facts, _ = read_git(tmp_path, files, TOPICS)
    assert list_names(facts.named_kinds[0]) == ["web/eu-audit", "web/orders"]


def test_a_chart_that_is_not_rendered_makes_gits_count_partial(tmp_path):
    files = BY_ARGO | {"shop/all.yaml": WRITTEN, "more.yaml": application("kafka", of_chart("kafka"))}
    facts, _ = read_git(tmp_path, files, TOPICS, "applications.argoproj.io")
    applications, topics = facts.named_kinds
    assert list_names(applications) == ["argocd/kafka", "argocd/shop"]
    assert topics.counts.gap()


def test_git_never_says_0_and_guesses_no_namespace(tmp_path):
    objects = [deploy("shop"), custom("jerry", kind="Mouse"), custom("all", kind="Mesh"), define("topics", "Topic")]
    facts, told = read_git(tmp_path, BY_ARGO | {"shop/all.yaml": objects}, f"meshes.{GROUP}", f"mice.{GROUP}", TOPICS)
    meshes, *others = facts.named_kinds
    assert list_names(meshes) == ["/all"]
    assert [type(kind.counts.value) for kind in others] == [Missing, Missing]
    assert len(told) == 2


def test_the_cache_of_parsed_files_loses_the_objects_of_a_named_kind(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    for kinds in ((), (TOPICS,), (TOPICS,)):
        read_git(tmp_path, BY_ARGO | {"shop/all.yaml": WRITTEN}, *kinds)
        cached = b"".join(file.read_bytes() for file in (tmp_path / "cache").rglob("*") if file.is_file())
        assert (b"quince" in cached) == (not kinds)


def test_a_snapshot_from_before_a_kind_was_named_says_so(tmp_path):
    saved, _ = read_dump(tmp_path, {"a.json": as_list(*BOTH)}, TOPICS)
    told = []
    (meshes,) = select_named(saved, [f"meshes.{GROUP}"], add_texts(told)).named_kinds
    assert meshes.counts.value.cause == "not-recorded"
    advice = "If a collector saves it, add the kind to its value 'kinds'. Or save it again: kubefolio snapshot"
    assert told == [f"kinds: the snapshot was saved without meshes ({GROUP}). {advice}"]


def test_saved_rows_stand_in_during_an_outage_with_their_own_date(tmp_path):
    saved, _ = read_dump(tmp_path / "dump", {"a.json": as_list(*BOTH)}, TOPICS)
    write_snapshot(saved, tmp_path / "last.json")
    down, told = read(SourcesSettings(KubernetesSettings(dump=str(tmp_path / "gone"))), f"meshes.{GROUP}", TOPICS)
    assert not [line for line in told if line.startswith("kinds: ")]
    from_last_data = complete_from(down, [tmp_path / "last.json"], ignore, accepts_loss=False)
    for meshes, topics in (from_last_data.named_kinds, fall_back(down, saved, ignore).named_kinds):
        assert meshes.counts.value.cause == "failed"
        assert topics.rows == saved.named_kinds[0].rows
        assert topics.counts.origin.from_snapshot
        assert topics.counts.origin.observed_at == saved.observed_at


def test_each_of_several_clusters_has_its_own_answer(tmp_path):
    write(tmp_path, {"home/all.json": CLUSTER, "home/more.json": as_list(*BOTH), "edge/all.json": CLUSTER})
    write_snapshot(read_dump(tmp_path / "old", {})[0], tmp_path / "old.json")
    clusters = {name: {"sources": {"kubernetes": {"dump": str(tmp_path / name)}}} for name in ("home", "edge")}
    clusters |= {name: {"snapshot": str(tmp_path / f"{name}.json")} for name in ("old", "lost")}
    settings = convert({"edition": "private", "kinds": [TOPICS], "clusters": clusters}, Settings)
    told = []
    edition = read_site(settings, NOW, report=add_texts(told), config_file=tmp_path / "mkdocs.yml")
    home, *others = (cluster.facts.named_kinds[0].counts.value for cluster in edition.clusters)
    assert home == (Counts(2, with_condition=1),)
    assert [missing.cause for missing in others] == ["not-dumped", "not-recorded", "failed"]
    assert [line.partition(":")[0] for line in told if ": kinds: " in line] == ["edge", "old"]
