"""A kustomization's resources that can't be read, and may have more applications."""

import pytest

from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.dependencies.worlds import application
from tests.sources.gitops.conftest import write
from tests.yaml_text import dump_documents

FLUX = """apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec: {path: ./apps, sourceRef: {kind: GitRepository, name: flux-system}}
"""


@pytest.mark.parametrize("root", [{}, {"clusters/home/apps.yaml": FLUX}], ids=["by hand", "Flux"])
@pytest.mark.parametrize(
    ("resource", "kinds"),
    [
        ("gone", ["unrendered"]),
        ("secret.yaml", []),
        ("https://git.example/acme/more//base", ["repository"]),
        ("https://git.example/acme/more//crds", []),
    ],
)
def test_a_missing_or_remote_resource_makes_the_list_incomplete(tmp_path, root, resource, kinds):
    files = {
        "apps/kustomization.yaml": f"resources: [wiki.yaml, '{resource}']",
        "apps/wiki.yaml": dump_documents(application("web/wiki")),
    }
    write(tmp_path, files | root)
    assert [part.kind for part in read(GitopsSettings(url=str(tmp_path)), None).repository.unread] == kinds
