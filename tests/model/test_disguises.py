"""Moving images, or wrapping workloads in an unknown operator, changes no verdict except to "not known"."""

import json
from functools import cache
from random import Random

import pytest

from benchmarks.facts import read_objects
from examples.homelab.world.objects import build_world
from kubefolio.facts.image import parse_image
from kubefolio.model.ownership import find_managed_workloads
from kubefolio.model.platform import platform
from kubefolio.model.security.pod_groups import list_all_pod_groups
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.statements import try_statements
from tests.model.manifests import service, thing
from tests.model.running import owned_by
from tests.model.upstream import AMBIENT, cilium, istio, longhorn, node, pod_spec, policy, running, shop, synced, velero
from tests.scenarios import SITE

NOT_KNOWN = (None, "unknown")
MIRRORS = (
    "harbor.example.com:5000/cache/{repository}",
    "example.com/{registry}/{repository}",
    "example.com/platform/{name}",
    "example.com/{flat}",
    "rancher/mirrored-{flat}",
    "cgr.dev/acme/{name}-fips",
    "mcr.microsoft.com/oss/{repository}-distroless",
)


def serve(name, image):
    return [*running("Deployment", f"media/{name}", pod_spec(image)), service(f"media/{name}")]


def build_cluster(network, neighbour):
    """Return a small cluster, in which one program beside the shop casts doubt on its exposure or its backup."""
    claim = thing("v1", "PersistentVolumeClaim", "shop/data", {"volumeName": "pv"}, status={"phase": "Bound"})
    return [
        node(),
        *longhorn(),
        *velero(),
        *synced("network", cilium(network)),
        thing("crd.projectcalico.org/v1", "GlobalNetworkPolicy", "/out", {"egress": [{"action": "Allow"}]}),
        *synced("flannel", running("DaemonSet", "kube-system/cni", pod_spec("flannel/flannel:v1"))),
        *synced("istio", istio(namespace="mesh")),
        *synced("shop", [*shop(AMBIENT), service("shop/shop"), claim, policy()]),
        *synced("helper", running("Deployment", "shop/helper", pod_spec(neighbour))),
        *synced(
            "media", [*serve("jellyfin", "jellyfin/jellyfin:10.11.0"), *serve("navidrome", "deluan/navidrome:0.58.0")]
        ),
        *running("Deployment", "sandbox/debug", pod_spec("busybox:1.37")),
    ]


def move_images(text, random):
    moved = {}

    def move(part):
        if isinstance(part.get("image"), str):
            image = parse_image(part["image"])
            flat = image.repository.replace("/", "-")
            parts = {"registry": image.registry or "docker.io", "repository": image.repository, "name": image.name}
            path = moved.setdefault(image.repository, random.choice(MIRRORS).format(flat=flat, **parts))
            part["image"] = f"{path}:{image.tag}"
        return part

    return json.loads(text, object_hook=move)


def wrap_workloads(text, random):
    """Give half of the workloads an owner of an unknown kind, which Argo CD lists in their place."""
    objects = json.loads(text)
    listed = {}
    for item in objects:
        if item["kind"] == "Application":
            listed |= {
                (part["kind"], part.get("namespace"), part["name"]): part for part in item["status"]["resources"]
            }
    for item in objects:
        metadata = item["metadata"]
        is_workload = item["kind"] in ("Deployment", "StatefulSet", "DaemonSet")
        if is_workload and not metadata.get("ownerReferences") and random.random() < 0.5:
            metadata["ownerReferences"] = owned_by(f"Widget/{metadata['name']}")
            metadata["ownerReferences"][0]["controller"] = random.choice([True, None])
            metadata.pop("annotations", None)
            key = (item["kind"], metadata["namespace"], metadata["name"])
            listed.get(key, {}).update(group="example.com", kind="Widget")
    return objects


def list_verdicts(objects):
    world = PageData(read_objects(objects), SITE)
    ownership = find_managed_workloads(world.facts)
    verdicts = {"enforced": platform(world.facts).enforces_policies}
    verdicts["all in Git"] = None if ownership.undecided else not ownership.unmanaged
    for statement, proof in try_statements(world):
        verdicts[statement.id] = getattr(proof, "state", None)
    for workload in list_all_pod_groups(world.facts):
        verdicts[workload.name, "mutual TLS"] = world.protection.encryption(workload).is_required
    for claim in world.facts.volume_claims.known:
        verdicts[claim.name, "backup"] = getattr(world.storage.of(claim).backed_up, "value", None)
    for application in world.applications:
        verdicts[application.name, "health"] = application.health.lower()
        verdicts[application.name, "version"] = application.version or None
        verdicts[application.name, "zone"] = application.zone
        for rule, finding in world.score(application).findings.items():
            verdicts[application.name, rule] = finding.outcome
    return verdicts


@cache
def list_original_verdicts(text):
    return list_verdicts(json.loads(text))


def list_changes(text, disguise, seed):
    before = list_original_verdicts(text)
    after = list_verdicts(disguise(text, Random(seed)))  # noqa: S311
    pairs = {name: (before.get(name, "no verdict"), after.get(name, "no verdict")) for name in before | after}
    return {name: (old, new) for name, (old, new) in pairs.items() if new != old and new not in NOT_KNOWN}


@pytest.mark.slow
@pytest.mark.parametrize("disguise", [move_images, wrap_workloads])
@pytest.mark.parametrize(
    ("network", "neighbour"),
    [
        ("quay.io/cilium/cilium:v1.19.6", "cloudflare/cloudflared:2026.7.3"),
        ("quay.io/calico/node:v3.30.0", "fosrl/newt:1.5.0"),
        ("antrea/antrea-agent-ubuntu:v2.4.0", "rclone/rclone:1.71"),
        ("cloudnativelabs/kube-router:v2.5.0", "restic/restic:0.18.0"),
    ],
)
def test_small_cluster_keeps_its_verdicts(disguise, network, neighbour):
    text = json.dumps(build_cluster(network, neighbour))
    for seed in range(12):
        assert list_changes(text, disguise, seed) == {}, f"seed {seed}"


@pytest.mark.slow
@pytest.mark.parametrize("disguise", [move_images, wrap_workloads])
def test_example_keeps_its_verdicts(disguise):
    text = json.dumps(build_world("0" * 40))
    for seed in range(4):
        assert list_changes(text, disguise, seed) == {}, f"seed {seed}"
