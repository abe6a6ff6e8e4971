"""Find what decides whether a backup copies a volume: its claim, its pods, its class, and the tool's settings."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubefolio.facts.backups import Scope, Trait, VolumeTraits
from kubefolio.facts.storage import VolumeClaim
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.decode import pairs
from kubefolio.integrations.evidence import Manifest
from kubefolio.sources.gitops.network import Place
from kubefolio.sources.gitops.repository import Body, Build, mapping, nested, text
from kubefolio.sources.gitops.storage import add_metadata, to_manifest

_CLAIM = "PersistentVolumeClaim"
_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
_BUILT_IN = frozenset({_CLAIM, "PersistentVolume", "Pod", "Deployment", "StatefulSet", "DaemonSet"})
"""Not Jobs: only the volumes of running pods are copied."""
_TOOLS = tuple(integration for integration in INTEGRATIONS if integration.backup_fields)


def find_volume_traits(build: Build, claims: Sequence[VolumeClaim], place: Place) -> tuple[VolumeTraits, ...]:
    """Return what an application says about the volumes of its claims, and about those of others."""
    manifests = [to_manifest(obj, place) for obj in build.objects if obj.kind in _BUILT_IN or "." in obj.group]
    manifests += [Manifest("", text(chart.name), text(""), text(""), chart.values) for chart in build.unrendered]
    subjects: list[VolumeTraits] = []
    for manifest in manifests:
        subjects.extend(_read_manifest(manifest, claims))
    written = {(subject.namespace, subject.name) for subject in subjects if subject.scope == "claim"}
    mounted = {(subject.namespace, subject.name) for subject in subjects if subject.scope == "pod"}
    for claim in claims:
        is_made_by_others = (claim.namespace, claim.name) not in written  # a chart or an operator, with its pod
        if is_made_by_others or (build.unrendered and (claim.namespace, claim.name) not in mounted):
            subjects.extend(_read_values(build, claim))
    return tuple(dict.fromkeys(subject for subject in subjects if subject.traits or subject.scope in ("claim", "pod")))


def _describe(scope: Scope, manifest: Manifest, name: str = "") -> VolumeTraits:
    traits: list[Trait] = []
    for integration in _TOOLS:
        traits.extend(integration.list_traits(manifest))
    if scope in ("claim", "pod"):
        return VolumeTraits(scope, manifest.namespace, text(name), tuple(traits), pairs(dict(manifest.labels)))
    return VolumeTraits(scope, name=text(name), traits=tuple(traits))


def _read_manifest(manifest: Manifest, claims: Sequence[VolumeClaim]) -> Iterator[VolumeTraits]:
    if manifest.kind == _CLAIM:
        yield _describe("claim", manifest, manifest.name)
    elif manifest.kind == "PersistentVolume":
        yield _describe("volume", manifest, manifest.name)
    elif manifest.kind == "StorageClass":
        yield _describe("class", manifest, manifest.name)
        if manifest.annotations.get(_DEFAULT_CLASS) == "true":
            yield _describe("class", manifest)
    elif manifest.kind == "Pod":
        yield from _read_mounts(manifest)
    else:
        yield _describe("cluster", manifest)
        for template in manifest.parts("template"):
            pod = _instantiate(template, "Pod")
            yield from _read_mounts(pod)
            yield from _read_claim_templates(manifest, pod, claims)


def _instantiate(template: Manifest, kind: str) -> Manifest:
    manifest = Manifest("", text(kind), template.namespace, text(template.get("metadata.name")), template.get("spec"))
    return add_metadata(manifest, mapping(template.get("metadata")))


def _read_mounts(pod: Manifest) -> Iterator[VolumeTraits]:
    for volume in pod.parts("volumes"):
        if claim := text(volume.get("persistentVolumeClaim.claimName")):
            yield _describe("pod", replace(pod, volume=text(volume.get("name"))), claim)


def _read_claim_templates(workload: Manifest, pod: Manifest, claims: Sequence[VolumeClaim]) -> Iterator[VolumeTraits]:
    for part in workload.parts("volumeClaimTemplates"):
        template = add_metadata(_instantiate(part, _CLAIM), {"labels": workload.get("selector.matchLabels")})
        for claim in claims:
            if claim.name.rpartition("-")[0] == f"{template.name}-{workload.name}":
                yield _describe("claim", template, claim.name)
                yield _describe("pod", replace(pod, volume=template.name), claim.name)


def _read_values(build: Build, claim: VolumeClaim) -> Iterator[VolumeTraits]:
    """Yield a claim and its pod as most charts would render them."""
    labels = {"app.kubernetes.io/instance": build.unrendered[0].release} if build.unrendered else {}
    pod = Manifest("", text("Pod"), claim.namespace, text(""), {}, labels)
    rendered = Manifest(
        "", text(_CLAIM), claim.namespace, claim.name, {"storageClassName": claim.storage_class}, labels
    )
    for section in nested([chart.values for chart in build.unrendered]):
        for metadata in _list_pod_metadata(section):
            pod = add_metadata(pod, metadata)
        persistence = mapping(section.get("persistence"))
        if persistence:
            rendered = add_metadata(rendered, persistence)
        for name, volume in persistence.items():
            if claim.name.endswith(f"-{name}") or claim.name == mapping(volume).get("existingClaim"):
                pod = replace(pod, volume=name)
                rendered = add_metadata(rendered, mapping(volume))
    yield _describe("claim", rendered, claim.name)
    yield _describe("pod", pod, claim.name)


def _list_pod_metadata(section: Body) -> Iterator[Body]:
    if "podLabels" in section or "podAnnotations" in section:
        yield {"labels": section.get("podLabels"), "annotations": section.get("podAnnotations")}
    yield from (mapping(section[key]) for key in ("defaultPodOptions", "pod") if key in section)
