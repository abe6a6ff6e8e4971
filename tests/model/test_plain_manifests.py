"""What was applied by hand is compared with its manifests in Git."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.delivery.view import build_pages
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import deployment
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.yaml_text import dump_documents


@pytest.mark.parametrize(
    ("place", "image", "state", "heading"),
    [
        ("shop/basket", "acme/basket:1.5.0", "same", "1 of 1 application matches Git"),
        ("shop/basket", "acme/basket:1.4.0", "other", "0 of 1 application matches Git"),
        ("shop/basket", "acme/basket", "unknown", "Nothing was compared with Git"),
        ("staging/basket", "acme/basket:1.4.0", "", "Nothing here is deployed from Git"),
    ],
)
def test_a_workload_is_compared_with_the_manifest_of_its_namespace_and_name(tmp_path, place, image, state, heading):
    manifest = deployment(place, image)
    del manifest["status"]
    write(tmp_path, {"apps/basket/all.yaml": dump_documents([manifest])})
    declared = found(*read(GitopsSettings(url=str(tmp_path)), None).declared, source="gitops")
    cluster = read_objects([deployment("shop/basket", "acme/basket:1.5.0")])
    world = PageData(replace(cluster, declared_applications=declared))
    assert [condition.git for condition in world.conditions.values()] == [state]
    assert build_pages(world)[0].view.summary[0] == heading
