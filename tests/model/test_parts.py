"""A running Kustomization is divided as its folders in Git are."""

from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from kubefolio.model.software import our_software
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import thing
from tests.model.running import conditions
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.test_layouts import FLUX, deployment


def running(name, ready):
    spec = {"replicas": 1, "template": {"spec": {"containers": [{"name": name, "image": f"{name}:1.0"}]}}}
    status = {"replicas": 1, "updatedReplicas": 1, "readyReplicas": ready, "availableReplicas": ready}
    return thing("apps/v1", "Deployment", f"web/{name}", spec, status=status)


def test_each_folder_is_an_application_with_its_own_health(tmp_path):
    write(tmp_path, FLUX | {f"apps/{name}/all.yaml": deployment(name) for name in ("notes", "wiki", "unapplied")})
    inventory = {"entries": [{"id": f"web_{name}_apps_Deployment"} for name in ("notes", "wiki")]}
    status = conditions("Ready", "False") | {"inventory": inventory}
    step = thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "flux-system/apps", {"wait": True}, status=status)
    cluster = read_objects([step, running("notes", 1), running("wiki", 0)])
    declared = read(GitopsSettings(url=str(tmp_path)), None).declared

    notes, wiki = applications(replace(cluster, declared_applications=found(*declared)))

    assert (notes.name, notes.health, notes.images) == ("notes", "Healthy", ("notes:1.0",))
    assert wiki.health != "Healthy"
    assert notes.key != wiki.key


def test_an_application_is_not_taken_for_its_database():
    find = our_software().find
    assert find("family-site", ["postgresql"], ["acme/website:2", "postgres:17"]) is None
    assert find("orders", ["postgresql"], ["postgres:17", "busybox"]).id == "postgresql"
