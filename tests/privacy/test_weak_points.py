"""With `gaps: hide`, no public file tells which application lacks a network policy or a backup."""

import random
from dataclasses import replace

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from tests.model.backup_objects import BOUND, NIGHT
from tests.model.manifests import deployment, service, thing
from tests.privacy import public
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

APPLICATIONS = ("gitea", "grafana", "immich", "mealie")


def claim(place, size, **metadata):
    spec = {"volumeName": place.partition("/")[2], "resources": {"requests": {"storage": size}}}
    return thing("v1", "PersistentVolumeClaim", place, spec, status=BOUND, **metadata)


def network_policy(name):
    spec = {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    return [thing("networking.k8s.io/v1", "NetworkPolicy", f"{name}/{name}", spec)]


def cilium_policy(name):
    return [thing("cilium.io/v2", "CiliumNetworkPolicy", f"{name}/{name}", {"endpointSelector": {}, "ingress": [{}]})]


def volsync(name):
    place = f"{name}/{name}"
    owner = {"apiVersion": "volsync.backube/v1alpha1", "kind": "ReplicationSource", "name": name, "controller": True}
    return [
        thing(owner["apiVersion"], owner["kind"], place, {"sourcePVC": name}, status={"lastSyncTime": NIGHT}),
        thing("external-secrets.io/v1", "ExternalSecret", f"{place}-restic"),
        claim(f"{name}/volsync-src-{name}-cache", "1Gi", ownerReferences=[owner]),
    ]


def k8up(name):
    snapshot = {"date": NIGHT, "paths": [f"/data/{name}"], "repository": "s3:https://s3.amazonaws.com/b"}
    return [thing("k8up.io/v1", "Schedule", f"{name}/{name}"), thing("k8up.io/v1", "Snapshot", f"{name}/a", snapshot)]


def list_managed(objects):
    for one in objects:
        if "ownerReferences" not in one["metadata"]:
            yield {"group": one["apiVersion"].rpartition("/")[0], "kind": one["kind"], **one["metadata"]}


def argo_cd(name, objects):
    spec = {"destination": {"name": "in-cluster", "namespace": name}, "source": {"repoURL": "https://github.com/a/b"}}
    status = {"sync": {"status": "Synced"}, "health": {"status": "Healthy"}, "resources": list(list_managed(objects))}
    return [thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec, status=status)]


def flux(name, objects):
    entries = [{"id": "{namespace}_{name}_{group}_{kind}".format(**one)} for one in list_managed(objects)]
    status = {"conditions": [{"type": "Ready", "status": "True"}], "inventory": {"entries": entries}}
    return [thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", f"flux-system/{name}", status=status)]


def by_hand(_name, _objects):
    return []


def render_cluster(deliver, protected, *, gaps):
    """Return the public files of a cluster; `protected` has the applications that each protection covers."""
    objects = [deployment("kube-system/cilium", "quay.io/cilium/cilium:v1.18.0")]
    for number, name in enumerate(APPLICATIONS):
        place = f"{name}/{name}"
        workload = deployment(place, f"{name}/{name}:1.0")
        workload["spec"]["template"]["spec"]["volumes"] = [{"persistentVolumeClaim": {"claimName": name}}]
        own = [workload, service(place), claim(place, f"{2**number}0Gi")]
        for protect, names in protected.items():
            own += protect(name) if name in names else []
        objects += [thing("v1", "Namespace", f"/{name}"), *own, *deliver(name, own)]
    site = replace(SITE, publishes_gaps=gaps == "publish")
    return {file.path: str(file.content) for file in render(public(read_objects(objects), gaps=gaps), site)}


@pytest.mark.parametrize("deliver", [argo_cd, flux, by_hand])
@pytest.mark.parametrize("protect", [network_policy, cilium_policy, volsync, k8up])
@pytest.mark.slow
def test_public_files_are_the_same_whichever_application_is_unprotected(deliver, protect):
    chance = random.Random(f"{deliver.__name__} {protect.__name__}")  # noqa: S311
    order = chance.sample(APPLICATIONS, len(APPLICATIONS))
    count = chance.randrange(1, len(APPLICATIONS))
    first, second = (
        render_cluster(deliver, {protect: names}, gaps="hide") for names in (order[:count], order[-count:])
    )
    assert first.keys() == second.keys()
    for path, text in first.items():
        assert text == second[path], path


@pytest.mark.parametrize("protect", [network_policy, volsync])
def test_published_gaps_tell_which_application_it_is(protect):
    first, second = (render_cluster(argo_cd, {protect: [name]}, gaps="publish") for name in APPLICATIONS[:2])
    assert first["applications/gitea/index.md"] != second["applications/gitea/index.md"]


@pytest.mark.slow
def test_no_page_of_the_demos_applications_changes_when_all_protection_goes():
    demo = read_example()
    fields = [field for field in demo.__struct_fields__ if "network_policies" in field or "backups" in field]
    applications = []
    for application in demo.argocd_applications.known:
        objects = tuple(one for one in application.objects if not one.kind.endswith(("Policy", "Backup")))
        applications.append(msgspec.structs.replace(application, objects=objects))
    values = {field: () for field in fields if hasattr(getattr(demo, field), "origin")}
    values["argocd_applications"] = tuple(applications)
    readings = {field: msgspec.structs.replace(getattr(demo, field), value=values[field]) for field in values}
    bare = msgspec.structs.replace(demo, **readings)
    before, after = (
        {file.path: file.content for file in render(public(facts), SITE) if file.path.startswith("applications/")}
        for facts in (demo, bare)
    )
    assert len(before) > 30
    assert [path for path in before if before[path] != after[path]] == []
