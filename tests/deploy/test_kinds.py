"""The chart's value `kinds`: `list` for those custom resources, and never for anything else."""

import pytest
import yaml

from kubefolio.facts.kind_names import BUILT_IN_GROUP
from kubefolio.sources.kubernetes.rbac import build_rules
from tests.deploy.rendered import CHART, render
from tests.real.servers.helm import HelmError

KINDS = ["virtualmachines.kubevirt.io", "verticalpodautoscalers.autoscaling.k8s.io", "no.1.5"]
"""YAML would take the last one's resource for a Boolean, and its group for a number."""


def find(manifests, kind):
    return [manifest for manifest in manifests if manifest["kind"] == kind]


@pytest.mark.parametrize("variant", ["live", "collector", "collector of a site"])
def test_the_role_may_also_list_the_named_kinds(variant):
    (role,) = find(render(variant, kinds=[*KINDS, KINDS[0]]), "ClusterRole")
    assert role["rules"] == build_rules(KINDS)
    assert role["rules"][len(build_rules()) :] == [
        {"apiGroups": ["1.5"], "resources": ["no"], "verbs": ["list"]},
        {"apiGroups": ["autoscaling.k8s.io"], "resources": ["verticalpodautoscalers"], "verbs": ["list"]},
        {"apiGroups": ["kubevirt.io"], "resources": ["virtualmachines"], "verbs": ["list"]},
    ]


def test_a_site_from_an_image_still_has_no_role():
    assert find(render("image", kinds=KINDS), "ClusterRole") == []


def test_a_collector_without_a_site_gets_the_option():
    (options,) = find(render("collector", kinds=KINDS), "ConfigMap")
    counts = [f"kinds.{kind}.{count}" for kind in sorted(KINDS) for count in ("total", "ready")]
    wanted = {"kinds": sorted(KINDS), "badges": counts}
    assert yaml.safe_load(options["data"]["mkdocs.yml"]) == {"plugins": [{"kubefolio": wanted}]}
    (options,) = find(render("collector"), "ConfigMap")
    assert list(options["data"]) == ["public.yml"]


@pytest.mark.parametrize("flags", [(), ("--skip-schema-validation",)])
@pytest.mark.parametrize(
    "entry",
    [
        "*",
        "*.kubevirt.io",
        "virtualmachines.*",
        "secrets",
        "secrets.",
        "secrets..",
        "deployments.apps",
        "virtualmachines/console.kubevirt.io",
        "secrets,topics.example.org",
        "topics.example.org\n",
        "clusterroles.rbac.authorization.k8s.io",
        "leases.v1.coordination.k8s.io",
        "flowschemas.flowcontrol.apiserver.k8s.io",
        "",
        7,
    ],
)
def test_what_is_no_custom_resource_is_refused(entry, flags):
    with pytest.raises(HelmError, match="kinds"):
        render("live", *flags, kinds=[KINDS[0], entry])


def test_the_chart_knows_the_same_built_in_groups_as_the_option():
    written = (CHART / "built-in-groups.txt").read_text().splitlines()[-1]
    assert written == BUILT_IN_GROUP.pattern, "run: make generated"
