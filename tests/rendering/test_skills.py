"""Skills get the versions that run, whichever usual words the owner has for the software."""

import json

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config

from benchmarks.facts import read_objects
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.skills import list_skills, list_unmatched
from tests.claims.test_software import agent, node
from tests.comparisons import CASES
from tests.engines.sites import SmallSite
from tests.privacy import public

VERSIONS = {
    "Kubernetes": "1.34.6",
    "Talos Linux (immutable infrastructure)": "1.13.4",
    "Cilium CNI (eBPF)": "1.19.6",
    "Istio Service Mesh": "1.30.4",
    "Istio Ambient": "1.30.4",
    "Longhorn distributed storage": "1.11.3",
    "ArgoCD": "3.4.4",
}
WITHOUT_SOFTWARE = ["Kustomize", "ApplicationSets", "Sync Waves", "Zero Trust networking", "mTLS"]


def write_skills(*technologies):
    return [{"domain": "Platform", "technologies": technologies}]


def list_evidence(facts, *technologies, **options):
    page_data = PageData(facts, PageOptions(**options), is_handwritten=True)
    (skill,) = list_skills(page_data, write_skills(*technologies), "", lambda _path: None)
    return {evidence.name: evidence for evidence in skill.evidence}


@pytest.mark.comparison
@pytest.mark.parametrize("edition", [lambda facts: facts, public], ids=["private", "public"])
def test_each_technology_of_the_seed_that_runs_gets_its_version(edition):
    facts = edition(read_objects(json.loads((CASES / "stack.json").read_bytes())["items"]))
    technologies = [*VERSIONS, "Helm", "NetworkPolicies", *WITHOUT_SOFTWARE]

    evidence = list_evidence(facts, *technologies)

    assert len(evidence) == 14
    assert {name: evidence[name].value.lstrip("v").partition("-")[0] for name in VERSIONS} == VERSIONS
    assert all(evidence[name].link for name in VERSIONS)
    assert evidence["Helm"].value.endswith(" applications")
    assert list(list_unmatched(PageData(facts), write_skills(*technologies))) == WITHOUT_SOFTWARE


def test_a_near_match_gets_no_version():
    valkey = agent("redis", "valkey/valkey:9.0.1", namespace="redis")
    facts = read_objects([node(), *valkey, *agent("zebra", "r.example/zebra:2.1.0", namespace="zebra")])

    evidence = list_evidence(facts, "Talos", "Valkey", "Zebra", "Redis", "Valkey Sentinel", "Talos upgrades")

    assert [each.value for each in evidence.values()] == ["1.13.4", "9.0.1", "2.1.0", "", "", ""]


def test_a_product_does_not_get_the_version_of_its_helper():
    hubble = agent("hubble-ui", "quay.io/cilium/hubble-ui:v0.13.5")
    sops = agent("sops-secrets-operator", "isindir/sops-secrets-operator:0.17.0", namespace="sops")

    evidence = list_evidence(
        read_objects([node(), *hubble, *sops]), "Hubble", "Hubble UI", "SOPS", "SOPS Secrets Operator"
    )

    assert [each.value for each in evidence.values()] == ["", "v0.13.5", "", "0.17.0"]
    assert evidence["SOPS"].link


def test_policies_are_only_counted_if_the_audit_is_shown():
    metadata = {"name": "deny", "namespace": "default"}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata}
    facts = read_objects([node(), policy | {"spec": {"podSelector": {}}}])

    assert ">1<" in list_evidence(facts, "NetworkPolicies")["NetworkPolicies"].value
    assert not list_evidence(facts, "NetworkPolicies", has_private_audit=True)["NetworkPolicies"].value


def test_a_hidden_application_counts_for_helm():
    daemon_set, pod = agent("zebra", "r.example/zebra:2.1.0", namespace="zebra")
    daemon_set["metadata"]["labels"] |= {"helm.sh/chart": "zebra-1.0.0", "app.kubernetes.io/managed-by": "Helm"}
    facts = read_objects([node(), daemon_set, pod])

    for edition in (facts, public(facts, names=Choice(hide=("zebra",)))):
        assert list_evidence(edition, "Helm")["Helm"].value == "1 application"


@pytest.mark.slow
@pytest.mark.parametrize(("command", "is_named"), [("serve", True), ("build", False)])
def test_only_the_preview_names_a_skill_that_matches_nothing(tmp_path, caplog, command, is_named):
    site = SmallSite(tmp_path)
    site.configure()
    front = json.dumps({"skills": write_skills("Kubernetes", "Cillium")})
    site.write("docs/index.md", f'---\n{front}\n---\n{{{{ portfolio("skills") }}}}\n')
    config = load_config(str(tmp_path / "mkdocs.yml"))
    config.plugins.on_startup(command=command, dirty=False)

    build(config)

    assert ("get no version or link, which is fine unless one is misspelt: Cillium" in caplog.text) == is_named
