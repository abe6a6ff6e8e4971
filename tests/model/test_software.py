"""Detection of software by name, chart and image."""

from __future__ import annotations

from typing import get_args

import msgspec
import pytest

from kubefolio.facts.software import Group, Software
from kubefolio.model.software import SoftwareCatalogue, describe, our_software, plain, read_rows, software_catalogue
from kubefolio.support.language import use_language
from tests.scenarios import scenario

OURS = SoftwareCatalogue(read_rows())


def test_software_has_a_purpose_in_both_languages_and_unique_names() -> None:
    names = [plain(name) for row in read_rows() for name in {plain(row.id), *map(plain, row.aliases)}]
    assert len(names) == len(set(names))
    assert {row.group for row in read_rows()} <= set(get_args(Group))
    assert all(row.name and 0 < len(row.what) <= 40 and 0 < len(row.que) <= 40 for row in read_rows())


@pytest.mark.parametrize(
    ("name", "charts", "images", "expected"),
    [
        ("Argo CD", (), (), "argo-cd"),
        ("media-jellyfin", (), (), "jellyfin"),
        ("photos", ("immich",), (), "immich"),
        ("photos", ("app-template",), ("ghcr.io/immich-app/immich-server:v2",), "immich"),
        ("monitoring", ("grafana", "kube-prometheus-stack"), (), "kube-prometheus-stack"),
        ("tools", (), ("grafana/grafana:1", "vaultwarden/server:1"), None),
        ("payroll", (), ("acme/payroll:2", "mediawiki:1.39"), None),
        ("radarr-4k", (), ("acme/radarr:5",), "radarr"),
        ("harbor-secrets", (), (), None),
        ("gitea", (), ("acme/gitea-actions-runner:1",), None),
        ("blackbox", (), ("acme/blackbox:main",), None),
        ("blackbox", (), ("prom/blackbox-exporter:v1",), "blackbox-exporter"),
        ("metallb-staging", (), (), "metallb"),
        ("pihole-exporter", (), ("python:3.12",), None),
        ("homepage", ("homepage",), ("acme/homepage:1",), None),
        ("homepage", ("homepage",), ("gethomepage/homepage:1",), "homepage"),
        ("shop", ("nginx",), ("acme/storefront:1",), None),
        ("shop", (), ("acme/storefront:1", "cloudflare/cloudflared:1"), None),
        ("shop", (), ("acme/shop/metrics-server:1",), None),
        ("spoolman-sync", (), ("acme/printer-spoolman:1",), None),
        ("renovate", ("renovate-operator",), (), "renovate-operator"),
        ("keycloak", (), ("keycloak/keycloak-operator:26",), "keycloak-operator"),
        ("keycloak", (), ("keycloak/keycloak-operator:26", "keycloak/keycloak:26"), "keycloak"),
        ("temporal-web", (), ("temporalio/ui:2",), "temporal-ui"),
        ("nfs-provisioner", ("csi-driver-nfs",), (), "csi-driver-nfs"),
        ("infisical", ("secrets-operator",), (), "infisical-secrets-operator"),
        ("istio-edge", ("gateway",), (), "istio-gateway"),
        ("metrics", ("bitnamicharts/thanos",), (), "thanos"),
        ("unifi-dns", ("external-dns",), (), "external-dns-unifi"),
        ("drone-maps", ("drone-maps",), (), None),
        ("loki-explorer", (), ("acme/loki-explorer-api:1",), None),
        ("loki-crds", ("loki-crds",), (), "loki"),
        ("velero-monitoring", (), (), None),
        ("kafdrop", (), (), "kafdrop"),
        ("mqtt", ("emqx",), (), "emqx"),
        ("shop-database", ("psmdb-db",), (), "percona-mongodb"),
        ("kong-gateway-operator", ("gateway-operator",), (), "kong-gateway-operator"),
        ("matterbridge", (), ("42wim/matterbridge:1.26",), "matterbridge-chat"),
        ("matterbridge", (), ("luligu/matterbridge:3",), "matterbridge"),
        ("heimdall", (), ("ghcr.io/dadrus/heimdall:0.16",), "heimdall-proxy"),
        ("gatekeeper", (), ("quay.io/gogatekeeper/gatekeeper:3",), "gogatekeeper"),
        ("gatekeeper", (), ("openpolicyagent/gatekeeper:v3",), "gatekeeper"),
        ("olm", (), ("fosrl/olm:1",), "pangolin-olm"),
        ("dns-admin", (), ("poweradmin/poweradmin:4",), "poweradmin"),
        ("streams", (), ("apache/flink-kubernetes-operator:1",), "flink-operator"),
        ("directory", (), ("ghcr.io/goauthentik/ldap:2025.8",), "authentik-outpost"),
        ("lokifish", (), (), None),
        ("<script>", (), (), None),
        ("", (), (), None),
    ],
)
def test_software_is_detected_by_the_most_reliable_evidence(
    name: str, charts: tuple[str, ...], images: tuple[str, ...], expected: str | None
) -> None:
    row = OURS.find(name, charts, images, "media-")
    assert (row.id if row else None) == expected


@pytest.mark.parametrize(
    ("image", "expected"),
    [
        ("docker.io/traefik:v3.5.3", "traefik"),
        ("rancher/mirrored-library-traefik:2.10.7", "traefik"),
        ("rancher/mirrored-coredns-coredns:1.10.1", "coredns"),
        ("rancher/mirrored-metrics-server:v0.7.0", "metrics-server"),
        ("602401143452.dkr.ecr.eu-west-1.amazonaws.com/eks/coredns:v1.12.4-eksbuild.1", "coredns"),
        ("quay.io/prometheus-operator/prometheus-operator:v0.86.2", "prometheus-operator"),
        ("mirror.example:5000/cache/argoproj/argocd@sha256:00", "argo-cd"),
        ("example.org/notgrafana/grafana-sidecar:1", None),
        ("", None),
    ],
)
def test_image_is_recognised_from_any_registry(image: str, expected: str | None) -> None:
    row = OURS.of_image(image)
    assert (row.id if row else None) == expected


def test_owner_adds_software_and_replaces_ours() -> None:
    own = (Software("shop", what="Sells shoes"), Software("immich", what="Our photos"))
    catalogue = software_catalogue(msgspec.structs.replace(scenario("empty"), software=own))
    found = (catalogue.find(name, (), ()) for name in ("shop", "immich", "jellyfin"))
    assert [row.what for row in found if row] == ["Sells shoes", "Our photos", "Films, series and music"]


def test_purpose_is_in_the_language_of_the_site() -> None:
    assert describe(OURS.by_name["immich"]) == "Photos and videos"
    with use_language("es"):
        assert describe(OURS.by_name["immich"]) == "Fotos y vídeos"
        assert describe(Software("shop", what="Sells shoes")) == "Sells shoes"


@pytest.mark.parametrize(
    ("images", "expected"),
    [
        (["ghcr.io/open-webui/open-webui:v0.9.4", "ghcr.io/me/rag-api:1"], "open-webui"),
        (["ghcr.io/me/storefront:1", "filebrowser/filebrowser:v2"], None),
        (["ghcr.io/me/site:1", "syncthing/syncthing:2"], None),
    ],
)
def test_a_sidecar_does_not_name_the_owners_program(images, expected):
    software = our_software().find("zorg", [], images, is_ordered=True)
    assert (software and software.id) == expected
    assert our_software().find("zorg", [], sorted(images, reverse=True)) is None
    assert our_software().find("zorg", [], sorted(images)) is None
