"""Find backups and NFS shares in manifests and Helm values."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from msgspec import structs

from kubefolio.facts.backups import DeclaredBackup
from kubefolio.facts.grouping.members import WORKLOADS
from kubefolio.facts.repository import Chart
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, text
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.evidence import Manifest
from kubefolio.sources.gitops.describe.backup_jobs import (
    list_generated_backups,
    list_job_backups,
    list_sidecar_backups,
)
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.budget import take_assured
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart


def find_backups(
    objects: Sequence[Obj],
    values: Sequence[Any],
    charts: Iterable[Chart],
    place: ReleaseName,
    unrendered: Sequence[UnrenderedChart] = (),
) -> tuple[DeclaredBackup, ...]:
    """Return the backups that an application declares."""
    manifests = [to_manifest(obj, place) for obj in objects if "." in obj.group]
    for chart in charts:
        own_values = [known.values for known in unrendered if known.name == chart.name] or values
        manifests.extend(Manifest("", chart.name, text(place.namespace), text(place.name), part) for part in own_values)
    backups: list[DeclaredBackup] = []
    for manifest in manifests:
        backups.extend(take_assured(list_generated_backups(manifest)))
        for integration in INTEGRATIONS:
            declared = integration.declare_backups(manifest)
            backups.extend(structs.replace(backup, namespace=manifest.namespace) for backup in declared)
    backups.extend(take_assured(list_job_backups(objects, values, place)))
    backups.extend(list_sidecar_backups(objects, values, place))
    return tuple(dict.fromkeys(backups))


def to_manifest(obj: Obj, place: ReleaseName) -> Manifest:
    """Return an object as a `Manifest`, the form in which integrations read objects from Git."""
    spec = obj.body if obj.kind == "StorageClass" else obj.spec
    manifest = Manifest(obj.group, text(obj.kind), text(place.of(obj).namespace), text(place.fill(obj.name)), spec)
    return add_metadata(manifest, obj.metadata)


def add_metadata(manifest: Manifest, metadata: Body) -> Manifest:
    """Return a manifest with more labels and annotations."""
    labels = {**manifest.labels, **_read_texts(metadata, "labels")}
    annotations = {**manifest.annotations, **_read_texts(metadata, "annotations")}
    return replace(manifest, labels=labels, annotations=annotations)


def _read_texts(metadata: Body, field: str) -> dict[str, str]:
    return {string(key): string(value) for key, value in mapping(metadata.get(field)).items()}


def count_nfs_mounts(objects: Iterable[Obj], values: Iterable[Any]) -> int:
    """Return how many NFS shares an application's pods mount without a claim."""
    settings = [obj.spec for obj in objects if obj.kind in WORKLOADS]
    shares = set()
    for section in nested([*settings, *values]):
        for volume in (*mappings(section.get("volumes")), *mappings(section.get("extraVolumes"))):
            if "nfs" in volume:
                shares.add(_name_share(mapping(volume["nfs"]), string(volume.get("name"))))
        for name, volume in mapping(section.get("persistence")).items():
            share = mapping(volume if dotted(volume, "type") == "nfs" else dotted(volume, "volumeSpec.nfs"))
            if share and volume.get("enabled") is not False:
                shares.add(_name_share(share, name))
    return len(shares)


def _name_share(share: Body, volume: str) -> tuple[str, str]:
    return string(share.get("server")), string(share.get("path")) or volume
