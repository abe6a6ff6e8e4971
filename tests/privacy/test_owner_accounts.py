"""An owner's repository and images stay private even if our catalogue has an image from their account."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.repository import Repository
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.facts.software import list_publishers
from kubefolio.privacy.decisions import Choice
from tests.model.manifests import deployment, thing
from tests.model.running import argo_application, owned_by
from tests.privacy import public
from tests.scenarios.objects import found

ACCOUNT = "gabe565"
URL = f"https://github.com/{ACCOUNT}/home-ops"
OWN_IMAGE = deployment("shop/shop", f"ghcr.io/{ACCOUNT}/buoy:1.6.1")


def with_repository():
    repository = Repository("home-ops", "", "", None, 1, 1, remote=URL)
    return replace(read_objects([OWN_IMAGE]), repository=found(repository, source="gitops"))


def with_application_set():
    application = argo_application(source={"repoURL": URL, "path": "apps/shop"})
    application["metadata"]["ownerReferences"] = owned_by("ApplicationSet/apps")
    return read_objects([OWN_IMAGE, application])


def with_flux(url=URL, entries=()):
    source = thing("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system/flux-system", {"url": url})
    spec = {"path": "./apps", "sourceRef": {"kind": "GitRepository", "name": "flux-system"}}
    child = {"id": "flux-system_apps_kustomize.toolkit.fluxcd.io_Kustomization"}
    status = {"inventory": {"entries": [child, *entries]}}
    root = thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "flux-system/flux-system", spec, status=status)
    return read_objects([OWN_IMAGE, source, root])


def with_a_port():
    return with_flux(f"ssh://git@ssh.github.com:443/{ACCOUNT}/home-ops")


def after_flux_bootstrap():
    return with_flux(entries=[{"id": "flux-system_source-controller_apps_Deployment"}])


@pytest.mark.parametrize("read", [with_repository, with_application_set, with_flux, with_a_port, after_flux_bootstrap])
def test_the_account_of_the_gitops_repository_needs_approval(read):
    assert ACCOUNT in list_publishers()
    snapshot = encode_snapshot(public(read())).decode()
    assert ACCOUNT not in snapshot
    assert "buoy" not in snapshot
    approved = Choice(publish=(f"ghcr.io/{ACCOUNT}/buoy",))
    assert f"{ACCOUNT}/buoy" in encode_snapshot(public(read(), names=approved)).decode()


def test_an_application_from_a_projects_repository_does_not_make_its_account_the_owners():
    application = argo_application(source={"repoURL": f"https://github.com/{ACCOUNT}/buoy", "path": "deploy"})
    assert f"{ACCOUNT}/buoy" in encode_snapshot(public(read_objects([OWN_IMAGE, application]))).decode()
