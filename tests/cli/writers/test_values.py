"""The values that `init --deploy argocd` chooses for a cluster."""

from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.cli.deploy.add import TargetCluster, add_deploy
from kubefolio.cli.deploy.argocd import SiteApplication
from kubefolio.cli.deploy.values import check_values
from kubefolio.cli.deploy.writers.entrances import list_entrances
from kubefolio.cli.deploy.writers.routing import plan_routing
from kubefolio.cli.deploy.writers.values import DeployTarget, render_settings
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.config.settings import SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.model.manifests import deployment, service, thing
from tests.real.servers import helm

ADDRESS = "me.example.net"
ROUTE = {"entryPoints": ["web"], "routes": [{"match": "Host(`photos.example.net`)", "services": [{"name": "web"}]}]}
PROMETHEUS_IN_A_STRICT_MESH = (
    thing("v1", "Namespace", "/monitoring", labels={"istio.io/dataplane-mode": "ambient"}),
    service("monitoring/prometheus-operated", ports=[{"port": 9090}]),
    thing("security.istio.io/v1", "PeerAuthentication", "istio-system/default", {"mtls": {"mode": "STRICT"}}),
)


def gateway(place):
    spec = {"listeners": [{"name": "web", "protocol": "HTTP", "port": 80}]}
    return thing("gateway.networking.k8s.io/v1", "Gateway", place, spec, status={"addresses": [{"value": "10.0.0.9"}]})


def deploy(*objects, asks=False):
    """Deploy the site to a cluster with these objects, and return the warnings."""
    _, *warnings = add_deploy("argocd", ADDRESS, TargetCluster(read_objects(objects)), asks=asks)
    return "\n".join(warning.text for warning in warnings)


@pytest.mark.slow
def test_traefik_behind_a_tunnel_with_a_mesh_and_longhorn_needs_no_edit(site):
    warnings = deploy(
        *PROMETHEUS_IN_A_STRICT_MESH,
        deployment("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.0"),
        service("traefik/traefik"),
        thing("traefik.io/v1alpha1", "IngressRoute", "photos/web", ROUTE),
        thing("argoproj.io/v1alpha1", "AppProject", "argo-cd/default"),
        thing("storage.k8s.io/v1", "StorageClass", "/longhorn") | {"provisioner": "driver.longhorn.io"},
    )
    specs = {kind: manifest.get("spec") for kind, manifest in render_chart(site).items()}
    application, project = yaml.safe_load_all((site / "deploy/application.yaml").read_text())

    assert warnings == ""
    assert specs["IngressRoute"] == {
        "entryPoints": ["web"],
        "routes": [{"kind": "Rule", "match": f"Host(`{ADDRESS}`)", "services": [{"name": "me", "port": 80}]}],
    }
    assert specs["PeerAuthentication"]["mtls"] == {"mode": "PERMISSIVE"}
    assert specs["PersistentVolumeClaim"]["storageClassName"] == "longhorn"
    assert application["metadata"]["namespace"] == project["metadata"]["namespace"] == "argo-cd"
    assert "istio.io/dataplane-mode" in application["spec"]["syncPolicy"]["managedNamespaceMetadata"]["labels"]


def render_chart(site):
    text = helm.template(site / "vendor/kubefolio", read_config(site / "deploy/values.yaml"), name="me", namespace="me")
    return {manifest["kind"]: manifest for manifest in yaml.safe_load_all(text)}


@pytest.mark.slow
def test_the_route_has_the_class_and_annotations_of_its_model_in_a_dump(site, tmp_path):
    shared = {"external-dns.alpha.kubernetes.io/target": "edge.example.net"}
    shared["external-dns.kubernetes.io/target"] = "edge.example.net"
    shared["external-dns.kubernetes.io/cloudflare-proxied"] = "true"
    spec = ROUTE | {"ingressClassName": "outside"}
    model = thing("traefik.io/v1alpha1", "IngressRoute", "photos/web", spec, annotations=shared | {"login": "on"})
    dump = tmp_path / "dump.yaml"
    dump.write_text(yaml.safe_dump_all([service("photos/web"), model]))
    cluster = TargetCluster(read_objects([model]), KubernetesSettings(dump=str(dump)))
    add_deploy("argocd", ADDRESS, cluster, asks=False)
    route = render_chart(site)["IngressRoute"]
    assert (route["spec"]["ingressClassName"], route["metadata"]["annotations"]) == ("outside", shared)


def run_in(namespace, *, is_meshed):
    annotations = {"ambient.istio.io/redirection": "enabled"} if is_meshed else {}
    return thing("v1", "Pod", f"{namespace}/pod", {}, status={"phase": "Running"}, annotations=annotations)


@pytest.mark.parametrize(
    ("meshed", "is_scraped", "expected"),
    [
        ("edge monitoring tunnel", True, {"ambient": True, "permissive": False}),
        ("edge", False, {"ambient": True, "permissive": False}),
        ("edge", True, {"ambient": True, "permissive": True}),
        ("tunnel", False, {"ambient": True, "permissive": True}),
        ("", True, None),
    ],
)
@pytest.mark.usefixtures("site")
def test_behind_traefik_the_site_joins_the_mesh_and_is_only_an_exception_for_a_caller(meshed, is_scraped, expected):
    traefik = deployment("edge/traefik", "traefik:v3.7.0")
    traefik["spec"]["template"]["spec"]["containers"][0]["args"] = [
        "--entryPoints.web.address=:80",
        "--providers.kubernetescrd",
    ]
    facts = read_objects(
        [
            *PROMETHEUS_IN_A_STRICT_MESH[1:],
            *(run_in(name, is_meshed=name in meshed) for name in ("edge", "monitoring", "tunnel")),
            traefik,
            service("edge/traefik", ports=[{"port": 80}]),
            service("photos/web"),
            thing("traefik.io/v1alpha1", "IngressRoute", "photos/web", ROUTE),
        ]
    )
    monitors = replace(facts.pod_monitors, value=() if is_scraped else Missing("not installed", "absent"))
    facts = replace(facts, pod_monitors=monitors)
    routing = plan_routing(list_entrances(facts, ADDRESS)[0], ADDRESS, "me", None)
    sources = SourcesSettings(kubernetes=KubernetesSettings(tunnels=("http://cloudflared.tunnel.svc:2000",)))
    files = render_settings(
        DeployTarget(ADDRESS, facts, routing, sources), "me", "https://github.com/example/portfolio"
    )
    assert yaml.safe_load(files["deploy/values.yaml"]).get("istio") == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_meshed", "has_joined", "warns"), [(True, False, True), (True, True, False), (False, False, False)]
)
@pytest.mark.usefixtures("site")
def test_doctor_warns_of_a_tunnel_in_a_mesh_that_the_site_hasnt_joined(is_meshed, has_joined, warns):
    deploy(gateway("edge/main"))
    values = {"tunnels": ["http://cloudflared.tunnel.svc:2000"], "istio": {"ambient": has_joined}}
    Path("deploy/values.yaml").write_text(yaml.safe_dump(values))
    facts = read_objects([run_in("tunnel", is_meshed=is_meshed)])
    findings = check_values(SiteApplication("me", "argocd", "me", ""), facts, SourcesSettings(), None)
    warning = "the namespace tunnel is in Istio's ambient mesh. Set istio.ambient"
    assert (warning in [finding.text for finding in findings]) is warns


@pytest.mark.slow
def test_the_only_gateway_is_taken_and_later_changes_are_noticed(site):
    assert "Gateway" not in deploy(gateway("istio-ingress/main"))
    values = read_config(site / "deploy/values.yaml")
    assert values["gateway"] == {"enabled": True, "name": "main", "namespace": "istio-ingress"}
    warnings = deploy(gateway("edge/new"))
    assert "Gateway istio-ingress/main doesn't exist. The cluster has: Gateway edge/new" in warnings


@pytest.mark.slow
def test_the_owner_chooses_between_gateways(site):
    with CliRunner().isolation(input="B\n"):  # the end of the arrow key's sequence, and Enter
        deploy(gateway("edge/first"), gateway("edge/second"), asks=True)
    assert read_config(site / "deploy/values.yaml")["gateway"]["name"] == "second"


@pytest.mark.slow
@pytest.mark.usefixtures("site")
def test_a_guess_is_named_with_its_alternatives():
    warnings = deploy(gateway("edge/first"), gateway("edge/second"))
    assert "come through Gateway edge/first. The cluster also has: Gateway edge/second" in warnings


@pytest.mark.slow
def test_without_an_entrance_no_route_is_made_up(site):
    assert "point a tunnel at http://portfolio.portfolio.svc" in deploy()
    assert not read_config(site / "deploy/values.yaml")["gateway"]["enabled"]
