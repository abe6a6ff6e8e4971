"""A manifest in Git means the same as the object in a cluster."""

import subprocess
import sys
from itertools import product

import pytest
from kubernetes.utils import parse_quantity as parse_like_the_client

from benchmarks.facts import read_objects
from kubefolio.facts.merge import known_routes
from kubefolio.facts.quantity import parse_quantity
from kubefolio.sources.gitops.describe.network import ReleaseName, routes
from kubefolio.sources.gitops.describe.volumes import claims
from kubefolio.sources.gitops.files.repository import Obj
from tests.model.manifests import thing

ROUTES = [
    thing("route.openshift.io/v1", "Route", "web/shop", {"host": "shop.example", "tls": {"termination": "edge"}}),
    thing("traefik.io/v1alpha1", "IngressRoute", "web/shop", {"routes": [{"match": "Host(`a`, `b`)"}], "tls": {}}),
    thing("networking.k8s.io/v1", "Ingress", "web/shop", annotations={"kubernetes.io/ingress.class": "nginx"}),
]


def from_git(find, manifest):
    return find([Obj(manifest, "shop.yaml", 1)], [], ReleaseName("shop", "web"))


@pytest.mark.parametrize("manifest", ROUTES, ids=lambda manifest: manifest["kind"])
def test_git_and_the_cluster_give_the_same_route(manifest):
    assert from_git(routes, manifest) == known_routes(read_objects([manifest]))


def test_a_kind_of_the_same_name_in_another_group_is_no_route():
    assert from_git(routes, thing("serving.knative.dev/v1", "Route", "web/shop")) == ()


@pytest.mark.parametrize("wrong", ["${PARENTS}", 7, 1.5, True, None, {"name": "lan"}, [None, "lan", []]], ids=str)
def test_a_value_of_the_wrong_type_costs_only_itself(wrong):
    spec = {"hostnames": ["shop.example", {}], "parentRefs": wrong, "rules": wrong}
    (route,) = from_git(routes, thing("gateway.networking.k8s.io/v1", "HTTPRoute", "web/shop", spec))
    assert route.hosts == ("shop.example",)
    assert route.parents == ()


@pytest.mark.parametrize("size", ["500k", "5e5", ".5M", 500_000, 5e5])
def test_git_knows_every_form_of_a_size(size):
    spec = {"resources": {"requests": {"storage": size}}}
    (claim,) = from_git(claims, thing("v1", "PersistentVolumeClaim", "web/data", spec))
    assert claim.requested_bytes == 500_000


def test_quantities_agree_with_the_kubernetes_client():
    numbers = ("0", "1", "+12", "-3", "1.5", ".25", "7.", "007", "9223372036854775807")
    suffixes = ("", *"numkMGTPE", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei", "e3", "E+6", "e-2")
    for number, suffix in product(numbers, suffixes):
        assert parse_quantity(number + suffix) == parse_like_the_client(number + suffix)


@pytest.mark.parametrize("text", ["1e999999999", "9" * 400], ids=["exponent", "digits"])
def test_absurd_quantities_are_refused(text):
    with pytest.raises(ValueError, match="quantity"):
        parse_quantity(text)


@pytest.mark.slow
def test_reading_git_does_not_import_the_kubernetes_client():
    script = """
import sys
from kubefolio.sources.gitops.describe import network, volumes
from kubefolio.sources.gitops import reader
(claim,) = volumes.claims([], [{"persistence": {"size": "1Ki"}}], network.ReleaseName("shop", "web"))
print(claim.requested_bytes, "kubernetes" in sys.modules)
"""
    assert subprocess.check_output([sys.executable, "-c", script], text=True).split() == ["1024", "False"]
