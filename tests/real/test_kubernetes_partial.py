"""Limited rights, and objects that don't fit their schema: what can be read is shown, and marked as a part."""

import json

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.claims.check import check_claims
from kubefolio.claims.ledger import parse_ledger
from kubefolio.cli import main
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import list_permitted_namespaces, list_skipped
from kubefolio.facts.problems import list_problems
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.redact import Redactor
from kubefolio.rendering.components.notice import PageOptions, build_notices
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.delivery import view as delivery
from tests.real.conftest import pod
from tests.real.reading import look
from tests.real.servers import faults
from tests.real.servers.faults import Answer
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.real.test_kubernetes_forms import PODS, SOUND

OWN = "part-bakery"
SHARED = "part-dairy"
FOREIGN = "part-vault"
RBAC = "rbac.authorization.k8s.io"
VIEW = "system:aggregate-to-view"
"""The rules of the `view` role, which is empty without controllers."""


def binding(account, role, namespace=""):
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": {"name": f"part-{account}"} | ({"namespace": namespace} if namespace else {}),
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": OWN}],
    }


def deployment(name):
    template = {"metadata": {"labels": {"app": name}}, "spec": pod(name)["spec"]}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": name}, "spec": spec}


@pytest.fixture(scope="module")
def login(apiserver):
    """Return a function that returns the kubeconfig of an account.

    `viewer` may view everything, `member` two namespaces, and `browser` one, but also the names of all.
    """
    rules = [{"apiGroups": [""], "resources": ["namespaces"], "verbs": ["list"]}]
    objects = [
        {"apiVersion": f"{RBAC}/v1", "kind": "ClusterRole", "metadata": {"name": "part-names"}, "rules": rules},
        binding("viewer", VIEW),
        binding("member", "cluster-admin", OWN),
        binding("member", VIEW, SHARED),
        binding("browser", VIEW, SHARED),
        binding("browser", "part-names"),
    ]
    for name in (OWN, SHARED, FOREIGN):
        objects += [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, deployment(name)]
    apiserver.create_many(objects)
    return lambda account: apiserver.kubeconfig_for(f"{OWN}/{account}")


def read(kubeconfig, **settings):
    return FactSet(**look(kubeconfig, timeout_s=30.0, page_size=500, **settings).readings)


def publish(facts):
    return encode_snapshot(Redactor(Decisions(), b"k" * 32, [facts]).redact(facts))


@pytest.fixture(scope="module")
def own_part(login):
    return read(login("member"))


def test_a_service_account_gets_its_own_namespace(own_part):
    assert [workload.name for workload in own_part.deployments.known] == [OWN]
    assert own_part.deployments.gap(OWN) is None
    assert own_part.deployments.gap().cause == own_part.deployments.gap(FOREIGN).cause == "forbidden"
    assert own_part.nodes.is_forbidden
    assert own_part.namespaces.is_forbidden


def test_a_part_has_its_applications_but_none_is_inside_only(own_part):
    assert [(application.name, application.zone) for application in applications(own_part)] == [(OWN, "unknown")]


def test_the_view_role_gets_applications_without_the_kinds_of_argo_cd(login):
    facts = read(login("viewer"))
    assert facts.argocd_applications.is_forbidden
    assert {OWN, SHARED, FOREIGN} <= {application.name for application in applications(facts)}
    assert "a part of the cluster" in build_notices(facts, PageOptions())[0]


@pytest.mark.parametrize("expect", ["== 1", "== 3"])
def test_a_claim_about_a_partial_total_is_neither_met_nor_missed(expect, own_part):
    ledger = parse_ledger(
        f"- {{id: all, says: All of them, measure: applications.total, expect: '{expect}'}}", "claims.yml"
    )
    (verdict,) = check_claims(ledger, measure_all(own_part))
    assert verdict.taken.value == 1
    assert verdict.outcome == "cannot-tell"


def test_the_history_does_not_take_a_part_for_the_whole(own_part):
    state = take_state(own_part)
    assert list(state.applications) == [OWN]
    assert state.gaps["deployments"] == "some"
    assert "applications.total" not in state.measures


def test_a_part_does_not_show_that_nothing_comes_from_git(own_part):
    (page,) = delivery.build_pages(PageData(own_part, PageOptions()))
    assert "Argo CD and Flux weren't read" in repr(page.view)


def test_the_namespace_of_the_context_is_read(login):
    kubeconfig = login("member")
    document = yaml.safe_load(kubeconfig.read_text())
    document["contexts"][0]["context"]["namespace"] = SHARED
    kubeconfig.write_text(yaml.safe_dump(document))
    assert list_permitted_namespaces(read(kubeconfig)) == [OWN, SHARED]


def test_configured_namespaces_replace_the_search(login):
    assert list_permitted_namespaces(read(login("member"), fallback_namespaces=(SHARED, FOREIGN))) == [SHARED]


def test_permitted_namespaces_are_found_among_all(login, apiserver):
    kubeconfig = login("browser")
    listed = apiserver.kubectl("get", "deploy", "-n", SHARED, "-o=name", f"--kubeconfig={kubeconfig}").split()
    assert [f"deployment.apps/{workload.name}" for workload in read(kubeconfig).deployments.known] == listed != []


def test_the_public_site_says_that_it_is_a_part_without_naming_it(own_part):
    snapshot = publish(own_part)
    public = decode_snapshot(snapshot)
    assert b"bakery" not in snapshot
    assert public.deployments.gap(public.deployments.known[0].namespace) is None
    assert "a part of the cluster" in build_notices(public, PageOptions())[0]


def test_doctor_does_not_count_forbidden_nodes(login, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    environment = {"KUBECONFIG": str(login("member")), "KUBEFOLIO_FROM": "-"}
    output = " ".join(CliRunner().invoke(main, ["doctor"], env=environment, catch_exceptions=False).output.split())
    assert "nodes not known" in output
    assert f"only read in {OWN}" in output


@pytest.mark.parametrize(
    ("spec", "name"),
    [
        ({"containers": "hunter2"}, "bakery/oddity (spec.containers)"),
        ({"containers": [{"resources": {"requests": {"cpu": "hunter2"}}}]}, "bakery/oddity"),
    ],
)
def test_an_object_that_does_not_fit_is_named_and_the_others_are_read(spec, name, start_faulty_http, tmp_path):
    items = [pod("first"), {"metadata": {"namespace": "bakery", "name": "oddity"}, "spec": spec}, pod("last")]
    server = start_faulty_http(SOUND)
    server.faults.set(PODS, faults.reply(Answer(200, json.dumps({"items": items}).encode())))
    facts = read(write_kubeconfig(tmp_path / "kubeconfig", url=server.url, token="none"))
    assert [fact.name for fact in facts.pods.known] == ["first", "last"]
    assert [str(skipped) for skipped in list_skipped(facts)["pods"]] == [name]
    assert facts.pods.gap("default") is None
    assert facts.pods.gap("bakery").missing == "some pods don't fit their schema"
    assert list_problems(facts) == ()
    assert b"hunter2" not in encode_snapshot(facts)
    assert b"oddity" not in publish(facts)
    assert b"bakery" not in publish(facts)
