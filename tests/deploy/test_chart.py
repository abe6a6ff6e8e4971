"""The chart's manifests, as Helm renders them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from importlib.metadata import version
from typing import Any

import kubernetes_validate
import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import load_command, main
from kubefolio.cli.deploy.writers.routing import Routing
from kubefolio.cli.deploy.writers.values import DeployTarget, render_settings
from kubefolio.facts.factset import FactSet
from tests.deploy.rendered import (
    CHART,
    COLLECTOR,
    DEPLOY,
    EXAMPLE,
    NAME,
    VARIANTS,
    Manifest,
    containers_of,
    helm,
    pod_of,
    render,
    template_of,
    workloads_of,
)

CUSTOM = ("cilium.io", "gateway.networking.k8s.io", "monitoring.coreos.com", "security.istio.io", "traefik.io")
NEWEST, FLOOR = "1.34", "1.27"
GATEWAY = Routing({"gateway": {"enabled": True, "name": "public", "namespace": "gateway"}})


@pytest.fixture(scope="session", name="rendered")
def _rendered() -> dict[str, list[Manifest]]:
    return {name: render(name) for name in VARIANTS}


Rendered = dict[str, list[Manifest]]


def of_kind(manifests: list[Manifest], kind: str) -> list[Manifest]:
    return [one for one in manifests if one["kind"] == kind]


def mounts_of(container: Manifest) -> dict[str, Manifest]:
    return {one["name"]: one for one in container["volumeMounts"]}


@pytest.fixture(scope="module")
def _cached_schemas() -> Iterator[None]:
    """Keep the validator from parsing all of Kubernetes' definitions again for each manifest."""
    validator = kubernetes_validate.utils
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(validator, "schema_contents", cache(validator.schema_contents))
        yield


@pytest.mark.usefixtures("_cached_schemas")
@pytest.mark.parametrize("server", [FLOOR, NEWEST])
@pytest.mark.parametrize("name", VARIANTS)
def test_every_manifest_of_kubernetes_own_kinds_is_valid(rendered: Rendered, name: str, server: str) -> None:
    own = [one for one in rendered[name] if not one["apiVersion"].startswith(CUSTOM)]
    for manifest in own:
        kubernetes_validate.validate(manifest, server, strict=True)
    assert len(own) >= 4


def test_helm_lint_passes_and_the_chart_has_our_version() -> None:
    assert yaml.safe_load((CHART / "Chart.yaml").read_text())["appVersion"] == version("kubefolio")
    assert "0 chart(s) failed" in helm.lint(CHART, EXAMPLE)


@pytest.mark.parametrize("name", VARIANTS)
def test_pods_meet_the_restricted_pod_security_standard(rendered: Rendered, name: str) -> None:
    """See https://kubernetes.io/docs/concepts/security/pod-security-standards/."""
    for workload in workloads_of(rendered[name]):
        pod = pod_of(workload)
        assert not {"hostNetwork", "hostPID", "hostIPC", "hostUsers"} & pod.keys()
        assert pod["securityContext"]["runAsNonRoot"] is True
        assert pod["securityContext"]["runAsUser"] > 10_000
        assert pod["securityContext"]["seccompProfile"] == {"type": "RuntimeDefault"}
        kinds = {kind for volume in pod["volumes"] for kind in volume}
        assert kinds <= {"name", "emptyDir", "projected", "configMap", "secret", "persistentVolumeClaim"}
        for container in containers_of(workload):
            assert container["securityContext"] == {
                "allowPrivilegeEscalation": False,
                "readOnlyRootFilesystem": True,
                "capabilities": {"drop": ["ALL"]},
            }
            assert all("hostPort" not in port for port in container.get("ports", []))


@pytest.mark.parametrize("name", VARIANTS)
def test_every_container_has_resources_and_probes(rendered: Rendered, name: str) -> None:
    for workload in workloads_of(rendered[name]):
        for container in containers_of(workload):
            assert set(container["resources"]["requests"]) == set(container["resources"]["limits"]) == {"cpu", "memory"}
            probed = {"livenessProbe", "readinessProbe"} <= container.keys()
            assert probed is (workload["kind"] == "Deployment"), container["name"]


def test_custom_resources_apply_to_the_builder_and_nginx() -> None:
    more = {"limits": {"memory": "4Gi"}}
    for name, main_container in (("live", "builder"), ("image", "nginx"), ("collector", "collect")):
        (workload,) = workloads_of(render(name, resources=more))
        limits = {one["name"]: one["resources"]["limits"] for one in containers_of(workload)}
        assert [one for one, limit in limits.items() if limit["memory"] == "4Gi"] == [main_container]
        assert limits[main_container]["cpu"]


@pytest.mark.parametrize("name", ["live", "collector"])
def test_the_role_is_the_one_that_doctor_prints(rendered: Rendered, name: str, tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)  # in a site's folder, doctor adds that site's kinds
    printed = {one["kind"]: one for one in yaml.safe_load_all(CliRunner().invoke(main, ["doctor", "--rbac"]).output)}
    (role,), (binding,) = (of_kind(rendered[name], kind) for kind in ("ClusterRole", "ClusterRoleBinding"))
    assert role["rules"] == printed["ClusterRole"]["rules"], "run: make generated"
    assert binding["roleRef"]["name"] == role["metadata"]["name"]
    assert binding["subjects"] == [{"kind": "ServiceAccount", "name": NAME, "namespace": NAME}]


def test_a_site_from_an_image_has_no_role_and_no_egress(rendered: Rendered) -> None:
    kinds = {one["kind"] for one in rendered["image"]}
    assert kinds & {"ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"} == set()
    (policy,) = of_kind(rendered["image"], "NetworkPolicy")
    assert policy["spec"]["policyTypes"] == ["Ingress", "Egress"]
    assert "egress" not in policy["spec"]


def test_only_the_builder_has_the_token_and_nginx_only_reads(rendered: Rendered) -> None:
    (live,) = workloads_of(rendered["live"])
    mounts = {one["name"]: mounts_of(one) for one in containers_of(live) if "volumeMounts" in one}
    assert [name for name, found in mounts.items() if "token" in found] == ["builder"]
    assert mounts["nginx"]["site"]["readOnly"] is True
    assert mounts["builder"]["git"]["readOnly"] is True


def test_the_collector_container_with_the_token_cannot_push(rendered: Rendered) -> None:
    (job,) = workloads_of(rendered["collector"])
    fetch, collect, push = (mounts_of(one) for one in containers_of(job))
    assert collect.keys() == {"options", "snapshot", "collect-tmp", "token", "aliases", "git-read"}
    assert fetch.keys() == push.keys() == {"snapshot", "push-tmp", "git-push"}
    assert push["snapshot"]["readOnly"] is True


def test_a_sites_collector_pushes_from_a_container_without_the_token_or_the_clone(rendered: Rendered) -> None:
    (job,) = workloads_of(rendered["collector of a site"])
    fetch, collect, push = (mounts_of(one) for one in containers_of(job))
    assert fetch.keys() == {"site", "snapshot", "push-tmp", "git-push"}
    assert collect.keys() == {"site", "snapshot", "collect-tmp", "token", "aliases", "git-read"}
    assert push.keys() == {"snapshot", "push-tmp", "git-push"}
    assert collect["site"]["readOnly"] is True


def test_the_token_of_a_data_repository_is_in_no_container_with_the_site(rendered: Rendered) -> None:
    (job,) = workloads_of(rendered["collector with a data repository"])
    fetch, fetch_data, collect, push = (mounts_of(one) for one in containers_of(job))
    assert fetch.keys() == {"site", "snapshot", "push-tmp", "git-read"}
    assert fetch_data.keys() == push.keys() == {"snapshot", "push-tmp", "git-push"}
    assert "git-push" not in collect


def test_the_collector_has_no_concurrent_runs_and_a_deadline(rendered: Rendered) -> None:
    (job,) = workloads_of(rendered["collector"])
    assert job["spec"]["concurrencyPolicy"] == "Forbid"
    assert job["spec"]["jobTemplate"]["spec"]["activeDeadlineSeconds"] + job["spec"]["startingDeadlineSeconds"] < 3600


@pytest.mark.parametrize(
    ("name", "into", "out"),
    [
        ("start", {8080}, {53, 443, 6443, 16443, 9090}),
        ("live", {8080, 9113, 9180, 9181}, {53, 443, 6443, 16443}),
        ("image", {8080, 9113}, set()),
        ("collector", set(), {53, 443, 6443, 16443, 9090}),
        ("live with cilium", {8080, 9113, 9180, 9181}, set()),
        ("collector with cilium", set(), set()),
    ],
)
def test_network_policies_deny_by_default(rendered: Rendered, name: str, into: set[int], out: set[int]) -> None:
    (policy,) = of_kind(rendered[name], "NetworkPolicy")
    for direction, ports in (("ingress", into), ("egress", out)):
        assert {port["port"] for rule in policy["spec"].get(direction, ()) for port in rule.get("ports", ())} == ports
        peers = [peer for rule in policy["spec"].get(direction, ()) for peer in rule.get("to", ())]
        spaces = [peer["namespaceSelector"]["matchLabels"]["kubernetes.io/metadata.name"] for peer in peers]
        assert spaces == ["monitoring"] * (name == "live" and direction == "egress"), "that of Prometheus"


def test_cilium_policies_name_each_host(rendered: Rendered) -> None:
    (policy,) = of_kind(rendered["collector with cilium"], "CiliumNetworkPolicy")
    rules = policy["spec"]["egress"]
    assert [one["matchName"] for rule in rules for one in rule.get("toFQDNs", ())] == ["github.com", "git.example.net"]
    (policy,) = of_kind(rendered["live with cilium"], "CiliumNetworkPolicy")
    prometheus = {"toEndpoints": [{"matchLabels": {"k8s:io.kubernetes.pod.namespace": "monitoring"}}]}
    assert policy["spec"]["egress"][-1] == prometheus


@pytest.mark.parametrize("name", VARIANTS)
def test_selectors_find_the_pods_and_their_ports(rendered: Rendered, name: str) -> None:
    (workload,) = workloads_of(rendered[name])
    labels = template_of(workload)["metadata"]["labels"].items()
    found = [
        selector.get("matchLabels", selector)
        for one in rendered[name]
        for key in ("selector", "podSelector", "endpointSelector")
        if (selector := one.get("spec", {}).get(key))
    ]
    assert len(found) >= 1
    assert all(selector.items() <= labels for selector in found)
    names = {port["name"] for container in containers_of(workload) for port in container.get("ports", ())}
    monitors = of_kind(rendered[name], "PodMonitor")
    assert {end["port"] for one in monitors for end in one["spec"]["podMetricsEndpoints"]} <= names


@pytest.mark.parametrize(("name", "container"), [("live", "builder"), ("collector", "collect")])
def test_container_arguments_are_valid_options(rendered: Rendered, name: str, container: str) -> None:
    (workload,) = workloads_of(rendered[name])
    (ours,) = (one for one in containers_of(workload) if one["name"] == container)
    command, *options = ours["args"]
    known = {text for param in load_command(command).params for text in param.opts}
    assert {option.partition("=")[0] for option in options if option.startswith("-")} <= known
    assert CliRunner().invoke(main, [*ours["args"], "--help"]).exit_code == 0


MISTAKES: list[tuple[Manifest, str]] = [
    ({"mode": "static"}, "/mode"),
    ({"hots": "portfolio.example.net"}, "hots"),
    ({"host": "https://portfolio.example.net/"}, "/host"),
    ({"image": {"tag": "latest", "pullPolicy": "Always"}}, "pullPolicy"),
    ({"git": {"repository": "git@github.com:me/portfolio"}}, "/git/repository"),
    ({"replicaCount": "two"}, "/replicaCount"),
    ({"podMonitor": True}, "/podMonitor"),
    ({"host": ""}, "host:"),
    ({"git": {"repository": ""}}, "git.repository:"),
    ({"gateway": {"enabled": True, "name": ""}}, "gateway.name:"),
    ({"mode": "image", "image": {}}, "image.repository:"),
    ({"image": {}}, "image.repository:"),
    ({**COLLECTOR, "image": {}}, "image.repository:"),
    ({**COLLECTOR, "collector": {"repository": "https://git.example.net/me/snapshots"}}, "collector.cluster:"),
    ({**COLLECTOR, "collector": {**COLLECTOR["collector"], "site": "."}}, "collector.public:"),
    ({**COLLECTOR, "collector": {**COLLECTOR["collector"], "site": "$(id)"}}, "/collector/site"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("values", "key"), MISTAKES, ids=[key for _, key in MISTAKES])
def test_invalid_value_is_refused_with_its_key(values: dict[str, Any], key: str) -> None:
    with pytest.raises(helm.HelmError) as refused:
        render("live", **values)
    assert key in str(refused.value)


def test_the_example_is_what_init_writes_and_argo_cd_may_deploy_it(rendered: Rendered, *, update_golden: bool) -> None:
    target = DeployTarget("portfolio.example.net", FactSet(), GATEWAY)
    for path, text in render_settings(target, NAME, "https://github.com/example/portfolio").items():
        name = path.removeprefix("deploy/")
        written = text.replace("vendor/kubefolio", "deploy/chart")
        written = written.replace("ghcr.io/example/portfolio", "ghcr.io/example/portfolio-builder\n  tag: latest")
        if update_golden:
            (DEPLOY / name).write_text(written)
        assert (DEPLOY / name).read_text() == written, "pytest tests/deploy --update-golden writes it anew"
    application, project = yaml.safe_load_all((DEPLOY / "application.yaml").read_text())
    assert (DEPLOY.parent / application["spec"]["source"]["path"] / "Chart.yaml").exists()
    assert (DEPLOY.parent / application["spec"]["source"]["helm"]["valueFiles"][0].lstrip("/")).exists()
    used = {one["kind"] for name in VARIANTS for one in rendered[name] if "namespace" not in one["metadata"]}
    assert used < {one["kind"] for one in project["spec"]["clusterResourceWhitelist"]}
    refused = {one["kind"] for one in project["spec"]["namespaceResourceBlacklist"]}
    assert refused == {"Secret"}
    assert not refused & {one["kind"] for name in VARIANTS for one in rendered[name]}


def test_extra_manifests_are_deployed() -> None:
    sealed = {"apiVersion": "bitnami.com/v1alpha1", "kind": "SealedSecret", "metadata": {"name": "kubefolio-aliases"}}
    assert sealed in render("live", extraObjects=[sealed])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "on_one_node"),
    [
        ({"history": "mine", "replicaCount": 1}, True),
        ({"history": "mine"}, False),
        ({"persistence": {"enabled": True}}, True),
        ({"persistence": {"enabled": True, "accessMode": "ReadWriteMany"}}, False),
    ],
)
def test_pods_share_a_node_only_for_a_volume_that_needs_it(values, on_one_node):
    manifests = render("live", **values)
    (workload,) = workloads_of(manifests)
    assert ("affinity" in pod_of(workload)) is on_one_node
    assert bool(of_kind(manifests, "PodDisruptionBudget")) is not on_one_node
    assert bool(of_kind(manifests, "PersistentVolumeClaim")) is ("history" not in values)


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "rule"), [(1, "preferred"), (2, "required")])
def test_replicas_with_an_unshared_volume_are_never_parted(replicas, rule):
    (workload,) = workloads_of(render("live", persistence={"enabled": True}, replicaCount=replicas))
    assert list(pod_of(workload)["affinity"]["podAffinity"]) == [f"{rule}DuringSchedulingIgnoredDuringExecution"]
