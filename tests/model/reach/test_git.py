"""Who can reach an application, from a repository alone."""

import pytest
import yaml

from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.model.zones import state_exposure
from kubefolio.pipeline.read import collect
from kubefolio.sources.gitops.settings import GitopsSettings
from tests.comparisons import CASES
from tests.model.manifests import thing
from tests.model.reach import HOME, HOST, OPEN, TUNNEL, ingress_route, shop
from tests.privacy import public
from tests.scenarios.moments import NOW
from tests.sources.gitops.conftest import write

HOMELABS = {
    "edgard+home-ops": None,
    "kyleseneker+homelab": StatedExposure(network=("*",)),
    "onedr0p+home-ops": None,
    "sholdee+home-ops": StatedExposure(internet=("gateway/external-gateway",)),
    "vehagn+homelab": None,
}
"""With the line that their owners would presumably write (model-labelled)."""


def read(folder):
    return collect(Settings(sources=SourcesSettings(gitops=GitopsSettings(url=str(folder)))), NOW)


def application(name, **values):
    chart = {"repoURL": "https://charts.example.org", "chart": name, "helm": {"valuesObject": values}}
    folder = {"repoURL": "https://git.example.org/infra", "path": name}
    spec = {"destination": {"namespace": name}, "sources": [chart, folder]}
    return thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec)


@pytest.mark.parametrize(
    ("host", "origin", "expected"),
    [
        (HOST, "https://traefik.traefik", "internet"),
        ("blog.example.com", "https://traefik.traefik", "network"),
        ("buy.example.org", "http://shop-web.shop.svc:8080", "internet"),
        ("blog.example.com", "unix:/socket", "unknown"),
    ],
)
def test_a_tunnel_in_front_of_charts(tmp_path, host, origin, expected):
    rules = yaml.safe_dump({"ingress": [{"hostname": host, "service": origin}, {"service": "http_status:404"}]})
    traefik = application("traefik", service={"annotations": {"lbipam.cilium.io/ips": HOME}})
    files = {
        "argocd/all.yaml": [application("shop"), application("tunnel"), traefik],
        "shop/route.yaml": [ingress_route()],
        "traefik/namespace.yaml": [thing("v1", "Namespace", "/traefik")],
        "tunnel/all.yaml": [TUNNEL, thing("v1", "ConfigMap", "tunnel/rules") | {"data": {"config.yaml": rules}}],
    }
    facts = read(write(tmp_path / "infra", {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))
    assert shop(facts).zone == expected
    saved = encode_snapshot(public(facts, names=OPEN))
    assert shop(decode_snapshot(saved)).zone == expected
    assert HOME.encode() not in saved


@pytest.mark.comparison
@pytest.mark.parametrize("name", HOMELABS)
def test_nine_of_ten_applications_with_a_route_have_a_zone(name):
    facts = state_exposure(read(CASES / "gitops" / name), HOMELABS[name])
    zones = [application.zone for application in applications(facts) if application.routes]
    assert zones.count("unknown") / len(zones) <= 0.1
