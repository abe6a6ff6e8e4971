"""Find the labels, annotations and settings that decide whether a backup tool copies a volume."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import reduce

from kubefolio.facts.backups import Scope, Trait, VolumeTraits
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.values import Body, dotted, mapping, nested, text
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.decode import pairs
from kubefolio.integrations.shared.evidence import Manifest
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.describe.storage import add_metadata, to_manifest
from kubefolio.sources.gitops.describe.volumes import ChartVolume, list_chart_volumes, list_operator_volumes
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart

_CLAIM = "PersistentVolumeClaim"
_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"
_BUILT_IN = frozenset({_CLAIM, "PersistentVolume", "Namespace", "Pod", "Deployment", "StatefulSet", "DaemonSet"})
"""The built-in kinds that can affect a volume's backup. Jobs can't: only volumes of running pods are copied."""
_TOOLS = tuple(integration for integration in INTEGRATIONS if integration.backup_fields)
_POD_METADATA = ("podMetadata", "defaultPodOptions", "pod", "podTemplate.metadata", "template.pod.metadata")
_ORDINAL = re.compile(r"-\d+(-wal)?$")

_Claims = defaultdict[tuple[str, str], list[VolumeClaim]]
"""PVCs by namespace and by name without the pod's ordinal: `data-db` for `data-db-0`."""


def find_volume_traits(
    build: RenderedFolder, claims: Sequence[VolumeClaim], place: ReleaseName
) -> tuple[VolumeTraits, ...]:
    """Return the backup-related labels and settings of an application's PVCs, pods, storage classes and tools."""
    manifests = [to_manifest(obj, place) for obj in build.objects if obj.kind in _BUILT_IN or "." in obj.group]
    by_stem: _Claims = defaultdict(list)
    for claim in claims:
        by_stem[claim.namespace, _ORDINAL.sub("", claim.name)].append(claim)
    subjects: list[VolumeTraits] = []
    volumes = {one.text("csi.volumeHandle"): one.name for one in manifests if one.kind == "PersistentVolume"}
    for manifest in manifests:
        if manifest.is_a("longhorn.io", "Volume"):
            subjects.append(_describe("volume", manifest, volumes.get(manifest.name, manifest.name)))
        else:
            subjects.extend(_read_manifest(manifest, by_stem))
    for obj in build.objects:
        subjects.extend(_read_operated_pods(obj, place.of(obj)))
    for chart in build.unrendered:
        subjects.extend(_read_chart(chart, claims, place.of_chart(chart)))
    known = {(subject.scope, subject.namespace, subject.name) for subject in subjects}
    for claim in claims:
        is_made_by_operator = ("claim", claim.namespace, claim.name) not in known
        if is_made_by_operator:
            subjects.append(_describe("claim", _as_manifest(claim), claim.name))
        if ("pod", claim.namespace, claim.name) not in known and (is_made_by_operator or build.unrendered):
            subjects.append(_describe("pod", Manifest("", text("Pod"), claim.namespace, text(""), {}), claim.name))
    return tuple(dict.fromkeys(subject for subject in subjects if subject.traits or subject.scope in ("claim", "pod")))


def describe_default_class(driver: str) -> VolumeTraits:
    """Return the backup-related settings of the default storage class, if this driver's chart creates that class."""
    return _describe(
        "class", Manifest("storage.k8s.io", text("StorageClass"), text(""), text(""), {"provisioner": driver})
    )


def _describe(scope: Scope, manifest: Manifest, name: str = "") -> VolumeTraits:
    traits: list[Trait] = []
    for integration in _TOOLS:
        traits.extend(integration.list_traits(manifest))
    if scope in ("claim", "pod"):
        return VolumeTraits(scope, manifest.namespace, text(name), tuple(traits), pairs(dict(manifest.labels)))
    return VolumeTraits(scope, name=text(name), traits=tuple(traits))


def _read_manifest(manifest: Manifest, claims: _Claims) -> Iterator[VolumeTraits]:
    if manifest.kind == _CLAIM:
        yield _describe("claim", manifest, manifest.name)
    elif manifest.kind == "PersistentVolume":
        yield _describe("volume", manifest, manifest.name)
    elif manifest.kind == "Namespace":
        yield _describe("namespace", manifest, manifest.name)
    elif manifest.kind == "StorageClass":
        yield _describe("class", manifest, manifest.name)
        if manifest.annotations.get(_DEFAULT_CLASS) == "true":
            yield _describe("class", manifest)
    elif manifest.kind == "Pod":
        yield from _read_mounts(manifest)
    else:
        yield _describe("cluster", manifest)
        yield from _read_inherited(manifest, claims)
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


def _read_claim_templates(workload: Manifest, pod: Manifest, claims: _Claims) -> Iterator[VolumeTraits]:
    for part in workload.parts("volumeClaimTemplates"):
        template = add_metadata(_instantiate(part, _CLAIM), {"labels": workload.get("selector.matchLabels")})
        for claim in claims[workload.namespace, f"{template.name}-{workload.name}"]:
            yield _describe("claim", template, claim.name)
            yield _describe("pod", replace(pod, volume=template.name), claim.name)


def _read_inherited(owner: Manifest, claims: _Claims) -> Iterator[VolumeTraits]:
    """Yield the backup-related settings of the PVCs and pods that get a custom resource's `inheritedMetadata`."""
    if metadata := mapping(owner.get("inheritedMetadata")):
        for claim in claims[owner.namespace, owner.name]:
            manifest = add_metadata(_as_manifest(claim), metadata)
            yield _describe("claim", manifest, claim.name)
            yield _describe("pod", replace(manifest, kind=text("Pod")), claim.name)


def _read_operated_pods(obj: Obj, place: ReleaseName) -> Iterator[VolumeTraits]:
    """Yield the backup-related settings of an operator's pods, if the custom resource sets their metadata."""
    pod = Manifest("", text("Pod"), text(place.namespace), text(""), {})
    for volume in list_operator_volumes(obj):
        described = reduce(add_metadata, _list_pod_metadata(volume), pod)
        if described != pod:
            yield _describe("pod", described, place.fill(volume.claim))


def _as_manifest(claim: VolumeClaim) -> Manifest:
    return Manifest("", text(_CLAIM), claim.namespace, claim.name, {"storageClassName": claim.storage_class})


def _read_chart(chart: UnrenderedChart, claims: Sequence[VolumeClaim], place: ReleaseName) -> Iterator[VolumeTraits]:
    """Yield the backup-related settings of an unrendered chart, and of the PVCs and pods that it probably creates."""
    yield _describe("cluster", Manifest("", text(chart.name), text(place.namespace), text(place.name), chart.values))
    for name, parameters in find_chart(chart.name).list_class_parameters(as_release(chart, place.namespace)):
        manifest = Manifest("storage.k8s.io", text("StorageClass"), text(""), text(""), {"parameters": parameters})
        yield _describe("class", manifest, name)
    label = chart.release if chart.name == app_template.CHART else chart.name
    labels = {"app.kubernetes.io/instance": chart.release, "app.kubernetes.io/name": label}
    by_name = {str(claim.name): claim for claim in claims}
    for volume in list_chart_volumes(chart):
        name = place.fill(volume.claim)
        pod = Manifest("", text("Pod"), text(place.namespace), text(""), {}, labels, volume=volume.name)
        yield _describe("pod", reduce(add_metadata, _list_pod_metadata(volume), pod), name)
        if name in by_name and not volume.settings.get("existingClaim"):
            metadata = [{"labels": labels}, *nested(volume.settings)]
            yield _describe("claim", reduce(add_metadata, metadata, _as_manifest(by_name[name])), name)


def _list_pod_metadata(volume: ChartVolume) -> Iterator[Body]:
    component = volume.component
    yield {"labels": component.get("podLabels"), "annotations": component.get("podAnnotations")}
    yield from (mapping(dotted(component, path)) for path in _POD_METADATA)
    controllers = mapping(component.get("controllers"))
    for name in mapping(volume.settings.get("advancedMounts")) or controllers:
        yield mapping(dotted(controllers.get(name), "pod"))
