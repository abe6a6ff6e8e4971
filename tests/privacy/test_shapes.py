"""No shape of a name makes it public."""

import re

import pytest

from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.privacy.decisions import Choice
from tests.privacy import public, redactor
from tests.privacy.test_names import namespaces
from tests.scenarios.objects import claim, found, node, pod, workload

UID = "0426549a-0074-4a8f-a3b9-c778572dc17e"
SHAPES = ("krnch", "k42", "x42", "q", "1984", "3d", "cafe42", "bcdfghjk", "deadbeef1", "v8", "10gi", "r2d2", UID)
PUBLISHED = Choice(("example.org",))


@pytest.mark.parametrize("name", [*SHAPES, "krnch-api", "api-krnch", "grafana-k42", "zebra.k8s.io"])
def test_an_application_has_an_alias_whatever_its_name_looks_like(name):
    facts = FactSet(
        deployments=found(workload("Deployment", "default", name, f"ghcr.io/example/{name}:1.0")),
        pods=found(pod(f"{name}-7d9f8c6b5-x2x7z", "default")),
        volume_claims=found(claim("default", f"data-{name}")),
    )
    made = redactor(facts, domains=PUBLISHED)
    text = encode_snapshot(made.redact(facts)).decode() + made.texts.host(f"{name}.example.org")
    assert not re.search(rf"\b{name}\b", text)
    assert any(undecided.endswith(name) for undecided in made.names.list_undecided())
    assert public(namespaces(name)).namespaces.known[0].name == made.names.alias_of(name)
    assert public(facts, names=Choice((name,)), nodes="publish").pods == facts.pods


@pytest.mark.parametrize("name", ["krnch", "data-krnch", "k42", "cafe42"])
def test_other_objects_and_the_history_have_no_such_name(name):
    facts = FactSet(volume_claims=found(claim("default", name)))
    assert name.encode() not in encode_snapshot(public(facts))
    assert redactor().recall(name).startswith("name-")


@pytest.mark.parametrize("checksum", ["1a2b", "db6c2b6f"])
def test_longhorns_engine_image_is_no_name_of_the_owner(checksum):
    image = "longhornio/longhorn-engine:v1.11.3"
    engine = workload("DaemonSet", "longhorn-system", f"engine-image-ei-{checksum}", image)
    assert not redactor(FactSet(daemon_sets=found(engine))).names.list_undecided()


def test_what_kubernetes_appends_stays():
    facts = FactSet(pods=found(pod("cilium-x2x7z"), pod("backup-29391840-krnch")))
    assert public(facts, nodes="publish").pods == facts.pods


@pytest.mark.parametrize(
    "text", ["orders.acme.cert-manager.io", "1.42.0", "3.2.1-r0", "main@sha1:4f2a9c1", "10Gi", "ab" * 20]
)
def test_versions_commits_and_api_groups_stay(text):
    assert redactor(namespaces("42")).texts.name(text) == text


@pytest.mark.parametrize("name", ["thorin", "nas", "pi4", "loki", "thorin.lab.example.net", "pi-4.example.net"])
@pytest.mark.parametrize("mark", [Mark.README, Mark.MESSAGE])
def test_prose_has_the_alias_of_a_node(name, mark):
    texts = redactor(FactSet(nodes=found(node(name))), readmes="publish", commits="publish").texts
    word = name.partition(".")[0]
    sentence = "{0}: ssh root@{1}, /mnt/{1}/a, {1}_old, {1}-disk. Not un{2}."
    alias = texts.node(name)
    assert texts.by_mark[mark](sentence.format(word.title(), word, word)) == sentence.format(alias, alias, word)


def test_published_hosts_and_objects_have_the_alias_of_a_node():
    texts = redactor(FactSet(nodes=found(node("thorin"))), domains=PUBLISHED, objects="publish").texts
    alias = texts.node("thorin")
    assert texts.host("thorin.example.org") == f"{alias}.example.org"
    assert texts.name("thorin-disk") == f"{alias}-disk"


def test_a_word_that_means_something_else_here_stays():
    facts = FactSet(nodes=found(node("server"), node("loki")), namespaces=namespaces("loki").namespaces)
    assert redactor(facts).texts.prose("Loki is a server") == "Loki is a server"
