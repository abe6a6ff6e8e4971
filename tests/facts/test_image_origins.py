"""Software is recognised under any registry, mirror or variant."""

import pytest

from kubefolio.facts.image import is_image_of
from kubefolio.model.software import our_software


@pytest.mark.parametrize(
    ("image", "repository", "software"),
    [
        ("quay.io/cilium/cilium:v1.19.6@sha256:ff", "cilium/cilium", "cilium"),
        ("mcr.microsoft.com/containernetworking/cilium/cilium-distroless:v1.18", "cilium/cilium", "cilium"),
        ("rancher/mirrored-cilium-cilium:v1.18", "cilium/cilium", "cilium"),
        ("harbor.example.com:5000/quay.io/calico/node:v3", "calico/node", "calico"),
        ("cgr.dev/acme/calico-node-fips", "calico/node", "calico"),
        ("example.com/quay.io_calico_node", "calico/node", "calico"),
        ("registry.istio.io/release/ztunnel:1.30.4", "istio/ztunnel", "ztunnel"),
        ("registry.redhat.io/openshift-service-mesh/istio-pilot-rhel9", "istio/pilot", "istio"),
        ("rancher/mirrored-library-traefik:3", "traefik", "traefik"),
        ("rancher/hardened-flannel:v0.27", "flannel/flannel", "flannel"),
        ("example.com/longhorn-manager:v1.11", "longhornio/longhorn-manager", "longhorn"),
    ],
)
def test_copy_is_recognised(image, repository, software):
    assert is_image_of(image, "another/image", repository)
    assert our_software().of_image(image).id == software


@pytest.mark.parametrize(
    ("image", "repository"),
    [
        ("node:24", "calico/node"),
        ("quay.io/cilium/cilium-envoy:v1", "cilium/cilium"),
        ("traefik/whoami", "traefik"),
        ("example.com/errors-for-traefik", "traefik"),
        ("example.com/shop:traefik", "traefik"),
        ("metallb/controller", "ingress-nginx/controller"),
        ("", "traefik"),
    ],
)
def test_namesake_is_not_recognised(image, repository):
    assert not is_image_of(image, repository)


@pytest.mark.parametrize("name", ["notes", "homepage", "server", "webhook", "pilot", "operator"])
def test_own_software_is_not_taken_for_the_catalogues(name):
    assert our_software().of_image(f"example.com/me/{name}:1") is None
