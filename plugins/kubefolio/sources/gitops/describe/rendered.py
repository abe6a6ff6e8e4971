"""Parse an application's rendered manifests as a cluster's objects are parsed, for the reference lists."""

from collections import defaultdict
from collections.abc import Container, Iterator
from contextlib import suppress
from typing import Any

import msgspec
from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.quantity import parse_quantity
from kubefolio.facts.rendered import OBJECT_FIELDS, UNKNOWN_REPLICAS, CustomManifest, Rendered
from kubefolio.facts.security import SecretStore
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.values import mapping, mappings, nested, text
from kubefolio.facts.workloads import Workload
from kubefolio.integrations import INTEGRATIONS, KINDS, Kind
from kubefolio.integrations.kubernetes.own_pods import add_pod_details
from kubefolio.integrations.shared.manifest import parse_manifest
from kubefolio.sources.gitops.describe import volumes
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.follow.clusters import SECRET_TYPE
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart
from kubefolio.support.go_yaml import Plain

_KINDS = {(group, kind.name): kind for kind in KINDS if kind.field in OBJECT_FIELDS for group in kind.groups}
_STORES_IN_SETTINGS = [tool.declare_stores for tool in INTEGRATIONS if tool.declare_stores]


def read_rendered(build: RenderedFolder, place: ReleaseName) -> Rendered:
    """Return a build's manifests as facts, with the file of each. A chart that wasn't rendered is only counted."""
    objects = [obj for obj in build.objects if obj.name and not (obj.is_partial or obj.is_delivery)]
    facts = defaultdict[str, list[Any]](list)
    files = []
    autoscaled = _name_autoscaled(objects)
    for obj in (*objects, *_list_chart_schedules(build, place)):
        # `argocd cluster add` names a Secret after the cluster's address, which must stay out of the facts.
        if SECRET_TYPE in mapping(obj.metadata.get("labels")):
            continue
        namespace = place.of(obj).namespace
        files.append((text(obj.kind), text(namespace), text(obj.name), text(obj.file)))
        if kind := _KINDS.get((obj.group, obj.kind)):
            with suppress(ValueError):  # a malformed manifest only keeps its entry in `files`
                facts[kind.field].append(_parse(kind, obj, namespace, is_autoscaled=obj.name in autoscaled))
        if obj.kind != "PersistentVolumeClaim":
            claims = _list_created_claims(obj, place)
            facts["volume_claims"] += claims
            files += [(text("PersistentVolumeClaim"), claim.namespace, claim.name, text(obj.file)) for claim in claims]
    for obj, namespace in (*_list_embedded_stores(build, place), *_list_backup_stores(build, place)):
        kind = _KINDS[obj.group, obj.kind]
        facts[kind.field].append(_parse(kind, obj, namespace, is_autoscaled=False))
    embedded = list(_list_embedded_volumes(build))
    for obj in embedded:
        with suppress(ValueError):
            facts["volumes"].append(_parse(_KINDS["", obj.kind], obj, "", is_autoscaled=False))
    unrendered = sum(not chart.is_definitions for chart in build.unrendered)  # CRDs don't count
    # Kustomize adds a hash to the names of the ConfigMaps and Secrets that it generates.
    hashed = tuple((text(obj.kind), text(place.of(obj).namespace), text(obj.name)) for obj in objects if obj.is_hashed)
    parsed = {field: tuple(of_kind) for field, of_kind in facts.items()}
    return Rendered(tuple(files), unrendered, hashed, tuple(_list_claim_refs(objects + embedded)), **parsed)


def list_custom(
    unit: Obj, build: RenderedFolder, place: ReleaseName, groups: Container[str]
) -> Iterator[CustomManifest]:
    """Yield an application's objects in some API groups. An Argo CD or Flux object belongs to what it deploys."""
    for obj in (unit, *(obj for obj in build.objects if not obj.is_delivery)):
        if obj.group in groups and obj.name and not obj.is_partial:
            names = (obj.group, obj.kind, place.of(obj).namespace, obj.name, obj.file)
            group, kind, namespace, name, file = map(text, names)
            yield CustomManifest(group, kind, namespace, name, file, has_own_namespace=bool(obj.namespace))


def _list_claim_refs(objects: list[Obj]) -> Iterator[tuple[Untrusted, Untrusted, Untrusted]]:
    for obj in objects:
        if obj.kind == "PersistentVolume" and (claim := mapping(obj.spec.get("claimRef"))):
            yield text(obj.name), text(claim.get("namespace")), text(claim.get("name"))


def _list_embedded_volumes(build: RenderedFolder) -> Iterator[Obj]:
    """Yield each PersistentVolume that's written out in the values of a chart that wasn't rendered."""
    for chart in build.unrendered:
        if chart.name == app_template.CHART:
            bodies = app_template.list_raw_resources(chart.values, chart.full_name)
        else:
            bodies = filter(is_object, nested(chart.values))
        yield from (Obj(body, chart.file, 0) for body in bodies if body.get("kind") == "PersistentVolume")


def _list_embedded_stores(build: RenderedFolder, place: ReleaseName) -> Iterator[tuple[Obj, str]]:
    """Yield each secret store in the `extraObjects` of a chart that wasn't rendered, with its namespace."""
    for chart in build.unrendered:
        for body in mappings(chart.values.get("extraObjects")):
            obj = Obj(body, chart.file, 0)
            kind = _KINDS.get((obj.group, obj.kind))
            if kind and kind.fact is SecretStore:
                yield obj, place.of_chart(chart).of(obj).namespace


def _list_backup_stores(build: RenderedFolder, place: ReleaseName) -> Iterator[tuple[Obj, str]]:
    """Yield the backup stores that no manifest has, with their namespaces: those in a chart's values or in settings."""
    written = {(obj.group, obj.kind) for obj in build.objects}
    for chart in (*build.unrendered, *build.rendered):
        release = as_release(chart, chart.namespace or place.namespace)
        for body in find_chart(chart.name).list_backup_stores(release):
            store = Obj(body, chart.file, 0)
            # Even a rendered chart may leave the store to its pods.
            if chart in build.unrendered or (store.group, store.kind) not in written:
                yield store, store.namespace or release.namespace
    manifests = [obj.body for obj in build.objects]
    for declare_stores in _STORES_IN_SETTINGS:
        for body in declare_stores(manifests):
            store = Obj(body, "", 0)
            yield store, place.of(store).namespace


def _list_chart_schedules(build: RenderedFolder, place: ReleaseName) -> Iterator[Obj]:
    """Yield the backup schedules in the values of the charts that weren't rendered."""
    for chart in build.unrendered:
        release = as_release(chart, chart.namespace or place.namespace)
        for body in find_chart(chart.name).list_backup_schedules(release):
            yield Obj(body, chart.file, 0)


def _name_autoscaled(objects: list[Obj]) -> set[str]:
    """Return the names of the workloads whose replicas an autoscaler sets."""
    return {text(mapping(obj.spec["scaleTargetRef"]).get("name")) for obj in objects if "scaleTargetRef" in obj.spec}


def _list_created_claims(obj: Obj, place: ReleaseName) -> list[VolumeClaim]:
    """Return the PVCs that an object such as a StatefulSet creates, unless their names are only guessed."""
    return [claim for claim in volumes.claims([obj], (), place) if not claim.named_by]


def _parse(kind: Kind, obj: Obj, namespace: str, *, is_autoscaled: bool) -> object:
    """Return the fact of a manifest, without anything from its status, variables or arguments."""
    manifest = obj.body | {"metadata": obj.metadata | {"namespace": namespace}, "status": None}
    manifest = _drop_invalid_quantities(manifest)
    fact = parse_manifest(kind, manifest, text)
    if isinstance(fact, Workload):
        is_variable = is_autoscaled or isinstance(obj.spec.get("replicas"), str)
        return replace(fact, mentions=(), proxy=None, desired=UNKNOWN_REPLICAS if is_variable else fact.desired)
    return add_pod_details(fact, msgspec.json.encode(manifest)) if obj.kind == "Pod" else fact


def _drop_invalid_quantities(value: Plain, key: str = "") -> Plain:
    """Return a part of a manifest without amounts such as `${SIZE}`, each of which would cost the whole object."""
    if isinstance(value, list):
        return [_drop_invalid_quantities(item) for item in value]
    if not isinstance(value, dict):
        return value
    if key in ("requests", "limits", "capacity"):
        return {resource: amount for resource, amount in value.items() if _is_quantity(amount)}
    return {name: _drop_invalid_quantities(part, name) for name, part in value.items()}


def _is_quantity(amount: Plain) -> bool:
    try:
        parse_quantity(str(amount))
    except ValueError:
        return False
    return True
