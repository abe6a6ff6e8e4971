"""Skills get the versions that run, whichever usual words the owner has for the software."""

import json

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config

from benchmarks.facts import read_objects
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
    "Longhorn distributed storage": "1.11.3",
    "ArgoCD": "3.4.4",
}
WITHOUT_SOFTWARE = ["Kustomize", "ApplicationSets", "Sync Waves", "Zero Trust networking", "mTLS", "NetworkPolicies"]


def write_skills(*technologies):
    return [{"domain": "Platform", "technologies": technologies}]


def list_evidence(facts, *technologies):
    (skill,) = list_skills(PageData(facts), write_skills(*technologies), "", lambda _path: None)
    return {evidence.name: evidence for evidence in skill.evidence}


@pytest.mark.comparison
@pytest.mark.parametrize("edition", [lambda facts: facts, public], ids=["private", "public"])
def test_each_technology_of_the_seed_that_runs_gets_its_version(edition):
    facts = edition(read_objects(json.loads((CASES / "stack.json").read_bytes())["items"]))
    technologies = [*VERSIONS, "Helm", *WITHOUT_SOFTWARE]

    evidence = list_evidence(facts, *technologies)

    assert len(evidence) == 13
    assert {name: evidence[name].value.lstrip("v").partition("-")[0] for name in VERSIONS} == VERSIONS
    assert all(evidence[name].link for name in VERSIONS)
    assert evidence["Helm"].value.endswith(" applications")
    assert list(list_unmatched(PageData(facts), write_skills(*technologies))) == WITHOUT_SOFTWARE


def test_a_near_match_gets_no_version():
    valkey = agent("redis", "valkey/valkey:9.0.1", namespace="redis")
    facts = read_objects([node(), *valkey, *agent("zebra", "r.example/zebra:2.1.0", namespace="zebra")])

    evidence = list_evidence(facts, "Talos", "Valkey", "Zebra", "Redis", "Valkey Sentinel", "Talos upgrades")

    assert [each.value for each in evidence.values()] == ["1.13.4", "9.0.1", "2.1.0", "", "", ""]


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

    assert ("match nothing in the cluster, so they get no version or link: Cillium" in caplog.text) == is_named
