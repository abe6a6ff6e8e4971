"""Unapproved names are shown as aliases."""

from __future__ import annotations

import html
from pathlib import Path

import msgspec
import pytest

from kubefolio.facts.base import NotReadError, Reading
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures.expression import parse_expression
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import EVERYTHING, Choice, Decisions, read_decisions, write_decisions
from kubefolio.privacy.review import list_groups, make_decisions
from kubefolio.rendering.components.diagnosis import hide_reason
from tests.privacy import public, redactor
from tests.rendering.single_cluster import render
from tests.scenarios import SITE, scenario
from tests.scenarios.objects import U, application, found, workload
from tests.scenarios.typewalk import fact_types, fill


def namespaces(*names: str) -> FactSet:
    every = (Namespace(U(name), U("Active"), U(""), U(""), U("")) for name in names)
    return msgspec.structs.replace(FactSet(), namespaces=found(*every))


def test_unapproved_names_are_in_no_public_snapshot_or_page() -> None:
    """The name is in every text field of every kind, alone and within other names."""
    texts = ("acme-interview", "data-acme-interview-0", "acme-interview-7d9f8c6b5-x2x7z", "for acme-interview only")
    facts = msgspec.structs.replace(
        scenario("healthy"),
        **{
            name: Reading(
                tuple(fill(kind, lambda text=text: text) for text in texts),  # type: ignore[misc]  # a default
                getattr(FactSet(), name).origin,
            )
            for name, kind in fact_types().items()
        },
    )
    seen = public(facts)
    assert b"acme" not in encode_snapshot(seen)
    assert [file.path for file in render(seen, SITE) if "acme" in file.path + str(file.content)] == []


DEFINED = """
architecture cluster commit container_runtime devices digest driver effect engine git_version health
id instance_type istio_dataplane istio_injection kernel_version kind kubelet_version
linkerd_injection marks message mode operator os_image phase pod_security promql protocol provider
provisioner reason reclaim_policy schedule scheme status sync task type types unknown
access_modes backup_tool blocks cron fingerprint gateways generators host_access max_unavailable method min_available
made_by missing month pod_deletion_policy roles root_access state storage target_kind tool
backup_schedules.volumes custom_resource_definitions.versions version.platform
cluster_versions.name cluster_versions.version
"""
"""Fields with texts that software or hardware defines, and nobody's names."""


def test_names_are_only_in_fields_that_software_defines() -> None:
    """A name without digits and dashes isn't searched for in texts, so its field has to be marked."""
    facts = {
        name: Reading((fill(kind, lambda: "smithers"),), getattr(FactSet(), name).origin)
        for name, kind in fact_types().items()
    }
    found = set[str]()

    def find(value: object, place: str, field: str) -> None:
        for key, part in value.items() if isinstance(value, dict) else ():
            find(part, place or key, key)
        for part in value if isinstance(value, list | tuple) else ():
            find(part, place, field)
        if value == "smithers":
            found.add(f"{place}.{field}" if f"{place}.{field}" in DEFINED else field)

    find(msgspec.to_builtins(public(msgspec.structs.replace(FactSet(), **facts))), "", "")
    assert found == set(DEFINED.split())


def test_names_in_reasons_branches_and_tags_are_private() -> None:
    step = redactor(FactSet()).texts.by_mark
    assert step[Mark.REASON]("a remote base isn't read: smith/web") == "a remote base isn't read"
    assert "smith" not in step[Mark.IMAGE]("ghcr.io/nova/web:smith") + step[Mark.URL]("smith")
    assert "smith" not in step[Mark.NAME]("smith.storageclass.storage.k8s.io/requests.storage")
    assert step[Mark.IMAGE]("docker.io/grafana/grafana:12.1-oddity") == "docker.io/grafana/grafana:12.1-oddity"


def test_names_in_queries_and_their_labels_are_private() -> None:
    series = (Series(((U("customer"), U("smith")), (U("code"), U("weird"))), ()),)
    asked = QueryResult("a", "sum by (customer) (rate(x{namespace=~'smith|web', mode=\"odd\"}[5m]))", series, 0, 0, ())
    (seen,) = public(msgspec.structs.replace(FactSet(), queries=found(asked))).queries.known
    assert "smith" not in str(seen)
    assert '|web\', mode="odd"}[5m]))' in seen.promql
    assert "weird" in str(seen.series)


@pytest.mark.parametrize(
    "text",
    [
        *("main@sha1:2f5c1d0e9b8a7f6e5d4c3b2a190817f6e5d4c3b2", "release/1.2", "refs/heads/develop", "4.19.0-rc.2"),
        *("18.6-standard-trixie", "5.1.2-ls23", "RELEASE.2024-11-21T17-21-54Z", "v1.31.3+rke2r1", ">=1.0.0 <2.0.0"),
        *("kubectl-client-side-apply", "python-urllib3", "agentpool", "requests.ephemeral-storage", "16Gi"),
    ],
)
def test_versions_branches_and_tools_keep_their_names(text: str) -> None:
    assert redactor(FactSet()).texts.by_mark[Mark.NAME](text) == text


def test_hidden_applications_are_counted_but_not_named() -> None:
    facts = scenario("healthy")
    code = redactor(facts).names.alias_of("web")
    seen = public(facts, names=Choice(hide=(code,), others="publish"))
    pages = {file.path: str(file.content) for file in render(seen, SITE)}
    assert len(applications(seen)) == len(applications(facts))
    assert [path for path, content in pages.items() if "hidden-" in path + content] == []
    assert "And 1 more, which isn't named here." in html.unescape(pages["applications/index.md"])


@pytest.mark.parametrize(
    "name",
    [
        *("monitoring", "cnpg-system", "kube-system", "immich", "home-assistant", "postgres-2", "argocd-repo-server"),
        *("grafana-7d9f8c6b5-x2x7z", "pvc-0426549a-0074-4a8f-a3b9-c778572dc17e"),
        *("gmp-system", "openshift-marketplace", "local-path", "websecure"),
    ],
)
def test_public_software_and_ordinary_words_keep_their_names(name: str) -> None:
    assert public(namespaces(name)).namespaces.known[0].name == name


@pytest.mark.parametrize(
    "name", ["acme-interview", "acme-wiki", "immich-for-smith", "sandbox", "ai-chat", "familie-müller"]
)
def test_the_owners_names_are_aliases_until_approved(name: str) -> None:
    assert public(namespaces(name)).namespaces.known[0].name.startswith("name-")
    assert public(namespaces(name), names=Choice((name,))).namespaces.known[0].name == name
    assert public(namespaces(name), names=Choice((f"{name[:4]}*",))).namespaces.known[0].name == name


def test_approving_two_names_does_not_approve_their_combination() -> None:
    seen = public(namespaces("ai", "sandbox", "ai-sandbox"), names=Choice(("ai", "sandbox")))
    assert [one.name.partition("-")[0] for one in seen.namespaces.known] == ["ai", "name", "sandbox"]


def test_aliases_of_related_objects_match_their_application() -> None:
    facts = msgspec.structs.replace(
        namespaces("acme"),
        argocd_applications=found(application("acme")),
        deployments=found(workload("Deployment", "acme", "acme-server")),
    )
    alias = public(facts).namespaces.known[0].name
    assert public(facts).argocd_applications.known[0].name == alias
    assert public(facts).deployments.known[0].name == f"{alias}-server"
    assert public(facts, names=Choice(("acme",))).deployments.known[0].name == "acme-server"


def test_a_longer_workload_name_keeps_the_alias_of_its_prefix() -> None:
    names = ("acme-watch", "acme")
    facts = FactSet(deployments=found(*(workload("Deployment", "default", name) for name in names)))
    web, watch = (one.name for one in public(facts).deployments.known)
    assert watch == f"{web}-watch"


def test_only_the_owners_images_need_approval() -> None:
    show = redactor(scenario("healthy")).texts.by_mark[Mark.IMAGE]
    assert show("quay.io/jetstack/cert-manager-webhook:v1.19") == "quay.io/jetstack/cert-manager-webhook:v1.19"
    assert "smith" not in show("ghcr.io/smith-family/diary:1.0") + show("ghcr.io/smith/immich-app/immich-server:v2")


def test_measures_of_private_names_are_missing_not_zero() -> None:
    count, facts = parse_expression("length(namespaces[?name=='acme'])"), namespaces("acme", "immich")
    assert (count(facts), count(public(facts, names=Choice(("acme",))))) == (1, 1)
    with pytest.raises(NotReadError, match="it asks for a name that isn't public"):
        count(public(facts))


def test_visitors_learn_that_a_measure_of_a_hidden_name_is_withheld() -> None:
    count = parse_expression("length(namespaces[?name=='acme'])")
    with pytest.raises(NotReadError) as raised:
        count(public(namespaces("acme", "immich"), names=Choice(hide=("acme",))))
    assert hide_reason(raised.value.missing).missing == "it asks for a name that isn't public"


def test_only_private_names_in_public_yml_fail_a_build() -> None:
    facts = namespaces("acme-interview", "smith", "nova-labs")
    names = redactor(facts).names
    hidden, kept = names.alias_of("smith"), names.alias_of("nova-labs")
    known = redactor(facts, names=Choice(alias=(kept,), hide=(hidden,))).known_values
    assert [one.value for one in known] == ["nova-labs", "smith"]


def test_the_whole_example_is_public() -> None:
    facts = scenario("healthy")
    assert public(facts, **msgspec.structs.asdict(EVERYTHING)).namespaces == facts.namespaces


def test_public_yml_round_trips_and_has_comments(tmp_path: Path) -> None:
    made = Decisions(
        "publish", Choice(("example.net",), others="alias"), Choice(("ai", "ghcr.io/example/*"), hide=("name-7dk2m9q",))
    )
    write_decisions(made, tmp_path)
    assert read_decisions(tmp_path) == made
    assert "# still counted, never named" in (tmp_path / "public.yml").read_text("utf-8")


def test_approved_images_hide_a_private_registry() -> None:
    facts = msgspec.structs.replace(
        FactSet(), deployments=found(workload("Deployment", "web", "web", "harbor.smith.lan/shop/checkout:1"))
    )
    names = redactor(facts).names
    groups = list_groups(names)
    groups[0].decide("publish", groups[0].answers)
    made = make_decisions(groups, names)
    assert made.names.publish == ("*/shop/checkout",)
    again = redactor(facts, **msgspec.structs.asdict(made))
    assert [one.new for one in list_groups(again.names)] == [frozenset()] * len(groups)
    assert again.redact(facts).deployments.known[0].containers[0].image.endswith(".example/shop/checkout:1")
