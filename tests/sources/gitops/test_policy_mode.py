"""Git shows whether Cilium is told to let all traffic through."""

import pytest

from tests.sources.gitops.manifests import kustomization, release


@pytest.mark.parametrize(
    ("chart", "values", "skips"),
    [
        ("cilium", "{policyAuditMode: true}", True),
        ("cilium", "{policyAuditMode: false, policyEnforcementMode: default}", False),
        ("cilium", "{policyEnforcementMode: never}", True),
        ("cilium", "{extraConfig: {policy-audit-mode: 'true'}}", True),
        ("other", "{policyAuditMode: true}", False),
    ],
)
def test_the_values_of_ciliums_chart_can_switch_policies_off(world, chart, values, skips):
    manifest = release("network", more=f"  values: {values}\n").replace("chart: web", f"chart: {chart}")
    facts = world({"apps/network.yaml": manifest})
    assert any(application.skips_policies for application in facts.declared) is skips


@pytest.mark.parametrize(("mode", "skips"), [("true", True), ("false", False)])
def test_ciliums_config_map_can_switch_policies_off(world, mode, skips):
    config = (
        f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: cilium-config}}\ndata: {{policy-audit-mode: '{mode}'}}\n"
    )
    facts = world({"k.yaml": kustomization("network", "./network"), "network/config.yaml": config})
    assert any(application.skips_policies for application in facts.declared) is skips
